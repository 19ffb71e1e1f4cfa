//! Sets apart the changes that only take an image from machine types that could not boot it.

use std::collections::{HashMap, HashSet};

use super::causes::ProfileComparison;
use super::{Impact, ImpactKind};
use crate::base::revisions::Revisions;
use crate::gardener::flavor_map::comparison::{EditTrust, MapComparison, MappedPair};
use crate::gardener::shoot::ImageVersion;

/// Marks the repairs. A change that is one for only some of its machine types is split.
pub(super) fn mark_repairs<'a>(
    comparison: ProfileComparison<'_, 'a>,
    trust: EditTrust,
    changes: &mut Vec<Impact<'a>>,
) {
    if !changes.iter().any(may_repair) {
        return;
    }
    let profiles = Revisions::new(comparison.old, comparison.new);
    let maps = comparison.maps.for_revisions(profiles);
    let comparison = MapComparison { maps, trust };
    let mut known = HashMap::new();
    let mut is_repair = |machine_type: &str, version: (&'a str, &'a str)| {
        let pairs = profiles.map(|profile| {
            let machine = *profile.machines.get(machine_type)?;
            Some(MappedPair { machine, version: *profile.versions.get(&version)? })
        });
        pairs.transpose().is_some_and(|pairs| {
            let key = Revisions::from_fn(|side| {
                let machine = &profiles[side].matcher.machines()[pairs[side].machine];
                (machine.class, maps[side].hardware_group(machine), pairs[side].version)
            });
            *known
                .entry((key.old, key.new))
                .or_insert_with(|| comparison.compare(pairs).is_repair())
        })
    };
    let mut parts = Vec::new();
    for change in changes.iter_mut().filter(|change| may_repair(change)) {
        let (repaired, others): (Vec<&str>, Vec<&str>) = change
            .machine_types
            .iter()
            .partition(|name| change.images.iter().all(|version| is_repair(name, *version)));
        if others.is_empty() {
            change.is_repair = true;
        } else if !repaired.is_empty() {
            change.machine_types = others;
            parts.push(Impact { machine_types: repaired, is_repair: true, ..change.clone() });
        }
    }
    changes.append(&mut parts);
}

/// Lists the machine types for which a change to `version` is a repair.
pub(super) fn list_repaired<'a>(
    changes: &[Impact<'a>],
    version: ImageVersion<'_>,
) -> HashSet<&'a str> {
    let mut repaired = HashSet::new();
    for change in changes {
        if change.is_repair && change.images.contains(&version) {
            repaired.extend(&change.machine_types);
        }
    }
    repaired
}

fn may_repair(change: &Impact<'_>) -> bool {
    matches!(change.kind(), ImpactKind::Incompatible | ImpactKind::Flavor | ImpactKind::Artifact)
        && !change.machine_types.is_empty()
        && !change.images.is_empty()
}
