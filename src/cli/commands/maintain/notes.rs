//! Says on stderr what a forecast leaves out or assumes.

use std::collections::HashMap;

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::{DecodedObject, Landscape};
use cpcap_analysis::messages;
use cpcap_analysis::namesakes::{advise_key, find_unknown_key, find_unmatched_shoots};
use cpcap_analysis::uses::has_pending_entries;
use cpcap_base::grouping::group_by_key;
use cpcap_host::Io;
use cpcap_input::runner::LoadedInputs;
use cpcap_ops::maintain::MaintenanceForecast;
use cpcap_ops::maintain::SimulatedShoot;

use super::args::MaintainArgs;

pub(super) fn warn_about_context_shoots(
    args: &MaintainArgs,
    loaded: &LoadedInputs<'_>,
    context: &Landscape<'_>,
    io: &mut Io<'_>,
) {
    let is_shoot = |item: &&DecodedObject<'_>| item.body.profile().is_none();
    let left_out = context.items.iter().filter(is_shoot).count();
    let is_about_fleet = (args.summary || !args.context.with.is_empty()) && !loaded.is_limited;
    if left_out > 0 && is_about_fleet && !args.shoots.is_set() {
        io.complain(&format!(
            "note: left out {} from --with or the settings; pass Shoots as paths or with --stored",
            messages::pluralize(left_out, "Shoot")
        ));
    }
}

pub(super) fn warn_about_unmatched_shoots(snapshot: &Snapshot<'_>, io: &mut Io<'_>) {
    let unmatched = find_unmatched_shoots(snapshot.input, snapshot.context, &[], snapshot.sources);
    let manifests = unmatched.iter().map(|shoot| shoot.manifest);
    let manifests = manifests.map(|manifest| (find_unknown_key(manifest), manifest));
    for (key, shoots) in group_by_key(manifests) {
        let names = shoots.iter().map(|shoot| messages::describe_object(shoot));
        io.complain(&format!(
            "warning: without the {key}, cpcap cannot match {} with the live Shoots, so the \
             same Shoot may count twice; {}",
            messages::join_truncated(names, 3, 3),
            advise_key(shoots[0], snapshot.sources)
        ));
    }
}

/// Maintenance updates the running Shoot, so its forecast may change once the manifest is applied.
pub(super) fn warn_about_pending_manifests(landscape: &Landscape<'_>, io: &mut Io<'_>) {
    let manifests: HashMap<_, _> =
        landscape.other_forms().iter().map(|item| (item.key(), item)).collect();
    let pending = landscape.items.iter().filter(|stored| {
        let manifest = manifests.get(&stored.key());
        manifest.is_some_and(|manifest| has_pending_entries(manifest, stored))
    });
    let names: Vec<String> = pending.map(messages::describe_object).collect();
    if !names.is_empty() {
        io.complain(&format!(
            "note: the forecast starts from the live state, which differs from the manifest in \
             versions or worker pools for {}",
            messages::join_truncated(&names, 3, 3)
        ));
    }
}

/// `kubectl apply` keeps a defaulted `kubernetesVersion: true` that no manifest ever mentioned.
pub(super) fn warn_about_retained_auto_update(forecast: &MaintenanceForecast<'_>, io: &mut Io<'_>) {
    let uncertain = forecast.shoots.iter().filter(|SimulatedShoot { item, .. }| {
        item.shoot().is_some_and(|shoot| {
            shoot.auto_update.as_ref().is_some_and(|settings| settings.kubernetes_version.is_none())
        })
    });
    let names: Vec<String> =
        uncertain.map(|SimulatedShoot { item, .. }| messages::describe_object(item)).collect();
    if !names.is_empty() {
        io.complain(&format!(
            "note: `autoUpdate` omits `kubernetesVersion` in {}; assuming false, but the live \
             value is true if the Shoot was created without `autoUpdate`",
            messages::join_truncated(&names, 3, 3)
        ));
    }
}
