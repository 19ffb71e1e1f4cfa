//! Records the objects for which the simulation, and not `lint`, says what the API server does.

use std::collections::{HashMap, HashSet};

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::FileId;
use cpcap_gardener::apply::{ShootVersions, is_exported};
use cpcap_linter::lint::Decision;
use cpcap_linter::rules::change::removed_in_use;

use crate::kept::KeptFields;
use crate::object::{ApplyRequest, object_name};
use crate::passes::SimulatedObject;
use crate::simulation::{ObjectChange, Simulation};
use crate::store::{ApplyStatus, Store};

/// Identifies a manifest without borrowing it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ManifestId(FileId, usize, FieldPath);

impl ManifestId {
    pub fn new(manifest: &DecodedObject<'_>) -> Self {
        let (file, document, item) = manifest.object_id();
        Self(file, document, item.clone())
    }
}

pub type Decisions = HashMap<ManifestId, Decision>;

/// `changes` are those that were simulated.
pub fn list_decisions<'a>(simulation: &Simulation<'a>, changes: &[ObjectChange<'a>]) -> Decisions {
    let results = &simulation.objects;
    let mut decisions = Decisions::new();
    let profiles: Vec<_> = results
        .iter()
        .filter(|result| !result.is_shoot() && changes[result.request.id].is_changed)
        .collect();
    for result in results.iter().filter(|result| changes[result.request.id].is_changed) {
        // Only `lint` has then seen the object together with the new profiles.
        let precedes_profile = || {
            profiles.iter().any(|profile| {
                profile.request.kind() < result.request.kind()
                    && (profile.is_rejected() || profile.pass > result.pass)
            })
        };
        let exists = simulation.before.get(result.request.id).is_some();
        let decision = match result.status {
            ApplyStatus::Unchanged if result.is_shoot() => Decision::NoRequest,
            ApplyStatus::Unchanged => continue,
            _ if !(exists && result.is_shoot()) && precedes_profile() => continue,
            _ if exists && has_assumed_versions(result, &simulation.before) => {
                Decision::AssumedUpdate
            }
            _ if exists => Decision::Update,
            _ => Decision::Create,
        };
        decisions.insert(ManifestId::new(result.request.manifest), decision);
    }
    let kept: HashSet<_> = profiles
        .iter()
        .filter(|profile| {
            profile.findings.iter().any(|error| error.rule == removed_in_use::RULE.name)
        })
        .map(|profile| object_name(profile.request.manifest))
        .collect();
    for (id, change) in changes.iter().enumerate() {
        if let Some(manifest) = change.new
            && !change.is_changed
            && manifest.object.kind == ObjectKind::NamespacedCloudProfile
            && (ApplyRequest { id, manifest }).refers_to_any(&kept)
        {
            decisions.insert(ManifestId::new(manifest), Decision::ParentKept);
        }
    }
    decisions
}

/// Whether only its old manifest says which versions a Shoot runs, and the request sends them.
fn has_assumed_versions(result: &SimulatedObject<'_>, before: &Store<'_>) -> bool {
    let ApplyRequest { id, manifest } = result.request;
    if !result.is_shoot()
        || before.export(id).is_some()
        || before.get(id).is_some_and(|stored| is_exported(stored.base.cursor()))
    {
        return false;
    }
    let kept = KeptFields::for_object(manifest, before.sources);
    let versions = ShootVersions::read(manifest.cursor());
    !versions.fields.iter().any(|field| kept.contains(field.path().steps()))
}
