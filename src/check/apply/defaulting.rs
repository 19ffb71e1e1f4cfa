//! The second step of an apply: working out the object that would be stored.

use std::collections::HashSet;
use std::sync::Arc;

use crate::analysis::Snapshot;
use crate::analysis::landscape::{Body, Item, Landscape};
use crate::analysis::resolution::provided::Provided;
use crate::analysis::resolution::usable::{DECISIVE, first_unread};
use crate::base::config::Settings;
use crate::base::model::shoot::Shoot;
use crate::base::source::Sources;
use crate::check::apply::object::{MergedRequest, StoredObject};
use crate::gardener::apply::{
    FieldOverlay, add_profile_defaults, add_shoot_defaults, remove_dropped_versions,
};
use crate::gardener::merge::{Before, Dropped};
use crate::gardener::shoot::{self, Known, Offer, Request};

/// Defaults each request. Objects that `already_exist` keep their expired versions.
pub(super) fn default_objects<'a>(
    requests: &[MergedRequest<'a>],
    profiles: &Landscape<'_>,
    already_exist: bool,
    sources: &Sources,
    settings: &Settings,
) -> Vec<StoredObject<'a>> {
    let input = Landscape::from_objects(requests.iter().map(|request| request.content.item()));
    let snapshot = Snapshot::new(&input, profiles, sources, &settings.provider_rules);
    let matchers = snapshot.referred().matchers(settings.preview);
    let offers = crate::check::lint::offers(&matchers, settings.now);
    let mut overlays: HashSet<Arc<FieldOverlay>> = HashSet::new();
    let mut defaulted = Vec::with_capacity(requests.len());
    for (request, item) in requests.iter().zip(&input.items) {
        let mut overlay = request.object.overlay_copy();
        if item.body.profile().is_some() {
            let previous = request.previous.as_ref().map(|content| content.item());
            default_profile(
                &mut overlay,
                item,
                previous.as_ref(),
                already_exist,
                settings,
            );
        } else if let Some(offer) =
            readable_profile(&snapshot, item).and_then(|index| offers.get(&index))
        {
            let (sent, profile) = (Shoot::read(item.cursor()), Known::Offer(offer));
            let stored = match &request.previous {
                Some(previous) if needs_previous(&sent) => {
                    default_update(&sent, &Shoot::read(previous.cursor()), offer, settings)
                }
                _ => shoot::stored(&sent, profile).shoot,
            };
            add_shoot_defaults(&mut overlay, &sent, &stored, offer);
        }
        let overlay = overlays.get(&overlay).cloned().unwrap_or_else(|| {
            let overlay = Arc::new(overlay);
            overlays.insert(Arc::clone(&overlay));
            overlay
        });
        defaulted.push(StoredObject {
            overlay: Some(overlay),
            ..request.object.clone()
        });
    }
    defaulted
}

/// The index of a Shoot's profile, provided that it is unambiguous and both can be read.
pub(super) fn readable_profile<'a>(snapshot: &Snapshot<'a>, shoot: &Item<'a>) -> Option<usize> {
    snapshot.require_unambiguous(shoot).ok()?;
    let (index, profile) = snapshot.referred().of(shoot)?;
    let is_readable =
        first_unread(shoot).is_none() && profile.as_ref().ok()?.unread(DECISIVE).is_none();
    is_readable.then_some(index)
}

/// Whether an update is defaulted differently from a create, which is much cheaper to compute.
fn needs_previous(shoot: &Shoot<'_>) -> bool {
    shoot.cloud_profile_name.is_some() || !crate::analysis::uses::in_use::names_all(shoot)
}

fn default_update<'a>(
    sent: &Shoot<'a>,
    previous: &Shoot<'a>,
    offer: &Offer<'a>,
    settings: &Settings,
) -> Shoot<'a> {
    let profile = Known::Offer(offer);
    let request = Request {
        profile,
        old: Some((previous, profile)),
        create: false,
        gates: settings.gates,
    };
    shoot::judge(sent, request).shoot
}

fn default_profile<'a>(
    overlay: &mut FieldOverlay,
    item: &'a Item<'a>,
    previous: Option<&Item<'_>>,
    already_exists: bool,
    settings: &Settings,
) {
    if first_unread(item).is_some() {
        return;
    }
    let previous = previous.and_then(|item| item.body.profile());
    match &item.body {
        Body::CloudProfile(written) => {
            let mut sent = (**written).clone();
            if let Some(extension) =
                Provided::new(item, *written.provider_type, &settings.provider_rules)
            {
                extension.mutate(&mut sent);
            }
            let had_capabilities =
                previous.is_some_and(|profile| !profile.machine_capabilities.is_empty());
            add_profile_defaults(overlay, &sent, had_capabilities);
            if previous.is_none() && !already_exists {
                remove_dropped_versions(overlay, &Dropped::on_create(&sent, settings.now));
            }
        }
        Body::NamespacedCloudProfile(child) if previous.is_some() || !already_exists => {
            let before = previous.map_or(Before::Nothing, Before::Stored);
            remove_dropped_versions(
                overlay,
                &Dropped::of_namespaced(&child.spec, before, settings.now),
            );
        }
        Body::NamespacedCloudProfile(_) | Body::Shoot(_) => {}
    }
}
