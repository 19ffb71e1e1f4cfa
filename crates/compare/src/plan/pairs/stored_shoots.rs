//! Supplies the impact analysis with Shoots as the API server sees them, where the manifests alone
//! would be misleading.

use std::collections::HashMap;

use cpcap_analysis::landscape::pairing::ObjectId;
use cpcap_analysis::landscape::{DecodedObject, Landscape};
use cpcap_apply::{ApplyRequest, Simulation};
use cpcap_base::model::object::ObjectKind;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::apply::has_unresolved_versions;

/// The same Shoots in the same order, as they are stored and with their new manifests merged in.
pub(crate) struct SimulatedShoots<T> {
    pub stored: T,
    pub merged: T,
}

/// Each update as the API server sees it, from the stored to the merged Shoot, by its new manifest.
pub(crate) type StoredShoots<'a> = HashMap<ObjectId<'a>, Revisions<&'a DecodedObject<'a>>>;

/// Selects the Shoots that were exported, or that change and retain a default which affects impacts.
pub(crate) fn select_shoots<'a>(
    simulation: &Simulation<'a>,
    is_updated: impl Fn(usize) -> bool,
) -> Vec<ApplyRequest<'a>> {
    let requests = simulation.objects.iter().map(|object| object.request);
    requests
        .filter(|request| request.manifest.object.kind == ObjectKind::Shoot)
        .filter(|request| {
            simulation.export(request.id).is_some()
                || is_updated(request.id) && relies_on_defaults(request.manifest)
        })
        .collect()
}

fn relies_on_defaults(shoot: &DecodedObject<'_>) -> bool {
    let spec = shoot.cursor().field("spec");
    let auto_update = spec.field("maintenance").field("autoUpdate");
    let workers = spec.field("provider").field("workers");
    has_unresolved_versions(shoot.cursor())
        || !spec.field("cloudProfile").is_set()
        || auto_update.is_set() && !auto_update.field("kubernetesVersion").is_set()
        || workers
            .list(|worker| worker.field("machine").field("architecture").is_set())
            .contains(&false)
}

pub(crate) fn index_shoots<'a>(shoots: &'a SimulatedShoots<Landscape<'a>>) -> StoredShoots<'a> {
    let pairs = shoots.stored.items.iter().zip(&shoots.merged.items);
    pairs.map(|(stored, merged)| (merged.object_id(), Revisions::new(stored, merged))).collect()
}
