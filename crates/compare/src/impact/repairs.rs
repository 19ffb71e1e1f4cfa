//! Sets apart the changes that only take an image from machine types that could not boot it.

use std::collections::{HashMap, HashSet};

use cpcap_base::revisions::Revisions;
use cpcap_gardener::flavor_map::comparison::{EditTrust, MapComparison, MappedPair};
use cpcap_gardener::shoot::ImageVersion;

use super::causes::ProfileComparison;
use super::{Impact, ImpactKind};

/// Marks the repairs. A change that is one for only some of its machine types is split.
pub(super) fn mark_repairs<'a>(
    comparison: ProfileComparison<'_, 'a>,
    trust: EditTrust,
    impacts: &mut Vec<Impact<'a>>,
) {
    if !impacts.iter().any(may_repair) {
        return;
    }
    let profiles = Revisions::new(comparison.old, comparison.new);
    let maps = comparison.maps.for_revisions(profiles);
    let comparison = MapComparison { maps, trust };
    let mut known = HashMap::new();
    let mut is_repair = |machine_type: &str, version: (&'a str, &'a str)| {
        let pairs = profiles.map(|profile| {
            let machine = profile.matcher.find_machine(machine_type)?;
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
    for impact in impacts.iter_mut().filter(|impact| may_repair(impact)) {
        let (repaired, others): (Vec<&str>, Vec<&str>) = impact
            .machine_types
            .iter()
            .partition(|name| impact.images.iter().all(|version| is_repair(name, *version)));
        if others.is_empty() {
            impact.is_repair = true;
        } else if !repaired.is_empty() {
            impact.machine_types = others;
            parts.push(Impact { machine_types: repaired, is_repair: true, ..impact.clone() });
        }
    }
    impacts.append(&mut parts);
}

/// Lists the machine types for which a change to `version` is a repair.
pub(super) fn list_repaired<'a>(
    impacts: &[Impact<'a>],
    version: ImageVersion<'_>,
) -> HashSet<&'a str> {
    let mut repaired = HashSet::new();
    for impact in impacts {
        if impact.is_repair && impact.images.contains(&version) {
            repaired.extend(&impact.machine_types);
        }
    }
    repaired
}

fn may_repair(impact: &Impact<'_>) -> bool {
    matches!(impact.kind(), ImpactKind::Incompatible | ImpactKind::Flavor | ImpactKind::Artifact)
        && !impact.machine_types.is_empty()
        && !impact.images.is_empty()
}
