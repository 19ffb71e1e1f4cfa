//! Where each object is in the order of a deployment, and what has to be applied before it.

use std::collections::{HashMap, HashSet};

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::deployment::{ApplyMode, OwnedObjectKey};
use cpcap_base::finding::Finding;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::Sources;
use cpcap_base::source::units::{ApplyUnit, Membership, UnitId};

/// Where an object is in the order of a deployment.
#[derive(Clone, Copy)]
pub(super) struct Slot<'a> {
    /// The objects without a unit are applied together.
    pub unit: Option<&'a ApplyUnit>,
    pub wave: i64,
    pub has_dry_run: bool,
}

impl<'a> Slot<'a> {
    pub(super) fn new(key: &OwnedObjectKey, sources: &'a Sources) -> Self {
        let units = &sources.units;
        let found = units.new.find(key);
        let found = found.or_else(|| units.old.as_ref()?.find(key));
        Self {
            unit: found.map(|found| found.unit),
            wave: found.map_or(0, |Membership { member, .. }| member.wave),
            has_dry_run: sources.apply_mode(|| key.clone()) == ApplyMode::Flux,
        }
    }

    pub(super) fn id(self) -> Option<&'a UnitId> {
        self.unit.map(|unit| &unit.id)
    }

    /// Whether a failed dry run of either object keeps both from being applied.
    pub(super) fn shares_dry_run(self, other: Self) -> bool {
        self.has_dry_run && other.has_dry_run && self.id() == other.id()
    }
}

/// Tells which rejected objects keep a change from being deployed.
pub struct DeploymentPath<'a> {
    sources: &'a Sources,
    /// For each unit, the last wave that has to succeed.
    last_waves: HashMap<Option<&'a UnitId>, i64>,
}

impl<'a> DeploymentPath<'a> {
    pub fn new(changed: &[&DecodedObject<'_>], sources: &'a Sources) -> Self {
        let mut last_waves = HashMap::new();
        let mut seen = HashSet::new();
        let mut require = |id, wave: i64| {
            let last = last_waves.entry(id).or_insert(wave);
            *last = wave.max(*last);
        };
        for item in changed {
            let slot = Slot::new(&item.object.owned_key(), sources);
            if slot.has_dry_run {
                require(slot.id(), slot.wave);
            } else {
                require(slot.id(), slot.wave.saturating_sub(1));
            }
            if let Some(unit) = slot.unit.filter(|unit| seen.insert(&unit.id)) {
                for dependency in sources.units.new.list_dependencies(unit) {
                    require(Some(&dependency.id), i64::MAX);
                }
            }
        }
        Self { sources, last_waves }
    }

    /// Whether the object of a `rejection` has to be applied before a changed one is.
    pub fn includes(&self, rejection: &Finding) -> bool {
        let subject = &rejection.subject;
        let kind = ObjectKind::from_name(subject.kind());
        let namespace = if kind.is_some_and(ObjectKind::namespaced) {
            subject.namespace.clone().unwrap_or_default()
        } else {
            String::new()
        };
        let key = OwnedObjectKey {
            kind: kind.map_or("", ObjectKind::as_str),
            namespace,
            name: subject.name.clone().unwrap_or_default(),
        };
        let slot = Slot::new(&key, self.sources);
        let last = self.last_waves.get(&slot.id());
        last.is_some_and(|last| slot.wave <= *last) && !self.sources.units.withholds_updates(&key)
    }
}
