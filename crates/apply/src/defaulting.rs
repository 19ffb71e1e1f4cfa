//! The second step of an apply: working out the object that would be stored.

use std::collections::HashSet;
use std::sync::Arc;

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::{DecodedObject, Landscape, ObjectSpec};
use cpcap_analysis::merged::visit_merged;
use cpcap_analysis::resolution::effective_profile::{
    SHOOT_RELEVANT_FIELDS, first_unreadable_field,
};
use cpcap_analysis::resolution::extension::ProfileExtension;
use cpcap_analysis::uses::in_use::has_full_versions;
use cpcap_base::config::Settings;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::shoot::Shoot;
use cpcap_gardener::apply::{
    FieldOverlay, add_profile_defaults, add_shoot_defaults, remove_dropped_versions,
};
use cpcap_gardener::merge::{DroppedVersions, PreviousState};
use cpcap_gardener::shoot::unmanaged::{ImagePolicy, read_shoot};
use cpcap_gardener::shoot::{self, ProfileAvailability, ProfileCatalog, ShootRequest};

use crate::object::{MaterializedObjects, MergedRequest, StoredObject};
use crate::store::Store;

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
        let requests: Vec<_> = requests.iter().zip(&input.items).collect();
        let overlays = visit_merged(
            [&snapshot],
            &requests,
            |(_, item)| [find_readable_profile(&snapshot, item)],
            |[profile], group| {
                let matcher = profile.map(|profile| profile.matcher(settings.preview));
                let catalog = profile
                    .zip(matcher.as_ref())
                    .map(|(profile, matcher)| profile.admission_catalog(matcher, settings.now));
                let default = |(request, item): &&(&MergedRequest<'_>, &DecodedObject<'_>)| {
                    let mut overlay = request.object.overlay_copy();
                    let previous = request.previous.as_ref();
                    if let Some(catalog) = &catalog {
                        let previous = previous.map(|content| content.cursor());
                        default_shoot(&mut overlay, item, previous, catalog);
                    } else if item.body.profile().is_some() {
                        let previous = previous.map(|content| content.item());
                        default_profile(
                            &mut overlay,
                            item,
                            previous.as_ref(),
                            already_exist,
                            settings,
                        );
                    }
                    overlay
                };
                group.iter().map(default).collect()
            },
        );
        let mut distinct: HashSet<Arc<FieldOverlay>> = HashSet::new();
        let mut defaulted = Vec::with_capacity(requests.len());
        for ((request, _), overlay) in requests.into_iter().zip(overlays) {
            let overlay = distinct.get(&overlay).cloned().unwrap_or_else(|| {
                let overlay = Arc::new(overlay);
                distinct.insert(Arc::clone(&overlay));
                overlay
            });
            defaulted.push(StoredObject { overlay: Some(overlay), ..request.object.clone() });
        }
        defaulted
    }
}

/// The profile of a Shoot, provided that it is unambiguous and both can be read.
pub(super) fn find_readable_profile<'a>(
    snapshot: &Snapshot<'a>,
    item: &'a DecodedObject<'a>,
) -> Option<&'a DecodedObject<'a>> {
    if !item.is_shoot() {
        return None;
    }
    let profile = snapshot.locate_shoot_profile(item).ok()?;
    profile.find_unreadable(SHOOT_RELEVANT_FIELDS).is_none().then_some(profile.item)
}

fn default_shoot<'a>(
    overlay: &mut FieldOverlay,
    item: &'a DecodedObject<'a>,
    previous: Option<Cursor<'a>>,
    catalog: &ProfileCatalog<'a>,
) {
    let sent = read_shoot(item.cursor(), item.release());
    let mut stored = match previous {
        Some(previous) if needs_previous(&sent) => {
            default_update(&sent, &Shoot::read(previous), catalog)
        }
        _ => shoot::default_shoot(&sent, ProfileAvailability::Offer(catalog)).shoot,
    };
    let images = ImagePolicy::of(item.cursor(), item.release());
    for (pool, written) in stored.workers.value.iter_mut().zip(sent.workers.iter()) {
        if !images.defaults_image_of(written) {
            pool.image = written.image;
        }
    }
    add_shoot_defaults(overlay, &sent, &stored, catalog);
}

/// Whether an update is defaulted differently from a create, which is much cheaper to compute.
fn needs_previous(shoot: &Shoot<'_>) -> bool {
    shoot.cloud_profile_name.is_some() || !has_full_versions(shoot)
}

fn default_update<'a>(
    sent: &Shoot<'a>,
    previous: &Shoot<'a>,
    catalog: &ProfileCatalog<'a>,
) -> Shoot<'a> {
    let profile = ProfileAvailability::Offer(catalog);
    let request = ShootRequest { profile, old: Some((previous, profile)), create: false };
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
