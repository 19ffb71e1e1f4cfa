//! The second step of an apply: working out the object that would be stored.

use std::collections::HashSet;
use std::sync::Arc;

use crate::analysis::Snapshot;
use crate::analysis::landscape::{DecodedObject, Landscape, ObjectSpec};
use crate::analysis::resolution::effective_profile::{
    SHOOT_RELEVANT_FIELDS, first_unreadable_field,
};
use crate::analysis::resolution::extension::ProfileExtension;
use crate::analysis::uses::in_use::has_full_versions;
use crate::apply::object::{MaterializedObjects, MergedRequest, StoredObject};
use crate::apply::store::Store;
use crate::base::config::Settings;
use crate::base::model::object::ObjectKind;
use crate::base::model::shoot::Shoot;
use crate::gardener::apply::{
    FieldOverlay, add_profile_defaults, add_shoot_defaults, remove_dropped_versions,
};
use crate::gardener::merge::{DroppedVersions, PreviousState};
use crate::gardener::shoot::unmanaged::{ImagePolicy, read_shoot};
use crate::gardener::shoot::{self, ProfileAvailability, ProfileCatalog, ShootRequest};
use crate::linter::lint;

impl<'a> Store<'a> {
    /// Defaults each request. Objects that `already_exist` keep their expired versions.
    pub(super) fn with_defaults(
        &self,
        requests: &[MergedRequest<'a>],
        already_exist: bool,
    ) -> Vec<StoredObject<'a>> {
        let is_shoot = |request: &MergedRequest<'a>| request.object.kind() == ObjectKind::Shoot;
        let profiles = if requests.iter().any(is_shoot) {
            self.profiles()
        } else {
            MaterializedObjects::default()
        };
        let profiles = profiles.landscape();
        let settings = self.settings;
        let input = Landscape::from_objects(requests.iter().map(|request| request.content.item()));
        let snapshot = Snapshot::new(&input, &profiles, self.sources, &settings.provider_rules);
        let matchers = snapshot.referred().matchers(settings.preview);
        let catalogs = lint::build_catalogs(&matchers, settings.now);
        let mut overlays: HashSet<Arc<FieldOverlay>> = HashSet::new();
        let mut defaulted = Vec::with_capacity(requests.len());
        for (request, item) in requests.iter().zip(&input.items) {
            let mut overlay = request.object.overlay_copy();
            if item.body.profile().is_some() {
                let previous = request.previous.as_ref().map(|content| content.item());
                default_profile(&mut overlay, item, previous.as_ref(), already_exist, settings);
            } else if let Some(catalog) =
                readable_profile(&snapshot, item).and_then(|index| catalogs.get(&index))
            {
                let sent = read_shoot(item.cursor(), item.release());
                let mut stored = match &request.previous {
                    Some(previous) if needs_previous(&sent) => {
                        default_update(&sent, &Shoot::read(previous.cursor()), catalog, settings)
                    }
                    _ => shoot::default_shoot(&sent, ProfileAvailability::Offer(catalog)).shoot,
                };
                let images = ImagePolicy::of(item.cursor(), item.release());
                for (pool, written) in stored.workers.value.iter_mut().zip(sent.workers.iter()) {
                    if !images.defaults_image_of(written) {
                        pool.image = written.image;
                    }
                }
                add_shoot_defaults(&mut overlay, &sent, &stored, catalog);
            }
            let overlay = overlays.get(&overlay).cloned().unwrap_or_else(|| {
                let overlay = Arc::new(overlay);
                overlays.insert(Arc::clone(&overlay));
                overlay
            });
            defaulted.push(StoredObject { overlay: Some(overlay), ..request.object.clone() });
        }
        defaulted
    }
}

/// The index of a Shoot's profile, provided that it is unambiguous and both can be read.
pub(super) fn readable_profile<'a>(
    snapshot: &Snapshot<'a>,
    shoot: &DecodedObject<'a>,
) -> Option<usize> {
    snapshot.require_unambiguous(shoot).ok()?;
    let (index, profile) = snapshot.referred().of(shoot)?;
    let is_readable = first_unreadable_field(shoot).is_none()
        && profile.as_ref().ok()?.unread(SHOOT_RELEVANT_FIELDS).is_none();
    is_readable.then_some(index)
}

/// Whether an update is defaulted differently from a create, which is much cheaper to compute.
fn needs_previous(shoot: &Shoot<'_>) -> bool {
    shoot.cloud_profile_name.is_some() || !has_full_versions(shoot)
}

fn default_update<'a>(
    sent: &Shoot<'a>,
    previous: &Shoot<'a>,
    catalog: &ProfileCatalog<'a>,
    settings: &Settings,
) -> Shoot<'a> {
    let profile = ProfileAvailability::Offer(catalog);
    let request = ShootRequest {
        profile,
        old: Some((previous, profile)),
        create: false,
        gates: settings.gates,
    };
    shoot::admit_shoot(sent, request).shoot
}

fn default_profile<'a>(
    overlay: &mut FieldOverlay,
    item: &'a DecodedObject<'a>,
    previous: Option<&DecodedObject<'_>>,
    already_exists: bool,
    settings: &Settings,
) {
    if first_unreadable_field(item).is_some() {
        return;
    }
    let previous = previous.and_then(|item| item.body.profile());
    match &item.body {
        ObjectSpec::CloudProfile(written) => {
            let mut sent = (**written).clone();
            if let Some(extension) =
                ProfileExtension::new(item, *written.provider_type, &settings.provider_rules)
            {
                extension.mutate(&mut sent);
            }
            let had_capabilities =
                previous.is_some_and(|profile| !profile.machine_capabilities.is_empty());
            add_profile_defaults(overlay, &sent, had_capabilities);
            if previous.is_none() && !already_exists {
                remove_dropped_versions(overlay, &DroppedVersions::on_create(&sent, settings.now));
            }
        }
        ObjectSpec::NamespacedCloudProfile(child) if previous.is_some() || !already_exists => {
            let before = previous.map_or(PreviousState::Nothing, PreviousState::Stored);
            remove_dropped_versions(
                overlay,
                &DroppedVersions::for_namespaced(&child.spec, before, settings.now),
            );
        }
        ObjectSpec::NamespacedCloudProfile(_) | ObjectSpec::Shoot(_) => {}
    }
}
