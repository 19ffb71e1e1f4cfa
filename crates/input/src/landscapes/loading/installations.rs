//! Tells the installations of Argo CD in one repository apart.

use std::collections::{BTreeSet, HashMap};

use cpcap_base::source::units::UnitId;

use crate::landscapes::loading::loaded::{LoadedSources, LoadedUnit};

/// What a root deploys to one cluster, in one revision.
pub(crate) struct RootOutput {
    pub root: String,
    pub destination: Option<String>,
    pub is_head: bool,
    pub loaded: LoadedSources,
}

pub(crate) fn list_object_units(loaded: &LoadedSources) -> impl Iterator<Item = &LoadedUnit> {
    let units = loaded.units.iter().map(|unit| &**unit);
    units.filter(|unit| !unit.apply.members.is_empty())
}

/// Returns the roots that belong to separate installations of Argo CD, whose names for clusters
/// mean different things. One installation cannot have two Applications with the same name.
pub(crate) fn find_separate_roots(outputs: &[RootOutput]) -> BTreeSet<String> {
    let mut owners: HashMap<(bool, &str, &UnitId), (&String, &LoadedUnit)> = HashMap::new();
    let mut separate = BTreeSet::new();
    for output in outputs {
        let Some(destination) = &output.destination else {
            continue;
        };
        for unit in list_object_units(&output.loaded) {
            let key = (output.is_head, destination.as_str(), &unit.apply.id);
            let (root, other) = *owners.entry(key).or_insert((&output.root, unit));
            if *root != output.root && other.apply.definition != unit.apply.definition {
                separate.extend([root.clone(), output.root.clone()]);
            }
        }
    }
    separate
}
