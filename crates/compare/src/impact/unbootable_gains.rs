//! Sets apart the pairs that Gardener begins to admit although they do not boot.

use std::collections::HashMap;

use cpcap_analysis::messages::answers::describe_conflict;
use cpcap_base::grouping::group_by_key;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::flavor_map::{Answer, FlavorMap};
use cpcap_gardener::shoot::ImageVersion;

use super::causes::ProfileComparison;
use super::{FlavorEffect, FlavorMove, Impact, ImpactKind, ProfileRevision};

/// Splits each change that makes pairs compatible by the answers of the new flavor map.
pub(super) fn mark_unbootable_gains<'a>(
    ProfileComparison { old, new, maps, .. }: ProfileComparison<'_, 'a>,
    impacts: &mut Vec<Impact<'a>>,
) {
    let mut known = HashMap::new();
    let mut find_reason = |machine_type: &str, version: ImageVersion<'a>| {
        let map = maps.for_provider_images(Revisions::new(old, new)).new;
        let machine = &new.matcher.machines()[new.matcher.find_machine(machine_type)?];
        let key = (machine.class, map.hardware_group(machine), version);
        let explain = || explain_boot_failure(map, new, machine_type, version);
        known.entry(key).or_insert_with(explain).clone()
    };
    for impact in std::mem::take(impacts) {
        if impact.kind() != ImpactKind::Compatible {
            impacts.push(impact);
            continue;
        }
        let mut parts = Vec::new();
        for &version in &impact.images {
            let answers =
                impact.machine_types.iter().map(|&name| (find_reason(name, version), name));
            parts.extend(group_by_key(answers).into_iter().map(|group| (group, version)));
        }
        for ((reason, machine_types), images) in group_by_key(parts) {
            let mut part = Impact { machine_types, images, ..impact.clone() };
            if let Some(reason) = reason {
                part.flavor = Some(FlavorEffect::Moved(FlavorMove::Unbootable(reason)));
            }
            impacts.push(part);
        }
    }
}

/// Returns why a pair that Gardener admits does not boot. `map` is that of `profile`.
pub(super) fn explain_boot_failure<'a>(
    map: &FlavorMap<'_, 'a>,
    profile: &ProfileRevision<'a>,
    machine_type: &str,
    version: ImageVersion<'a>,
) -> Option<String> {
    let machine = &profile.matcher.machines()[profile.matcher.find_machine(machine_type)?];
    match map.answer_if_compatible(machine, *profile.versions.get(&version)?)? {
        Answer::Doubtful(conflict) => Some(describe_conflict(&conflict)),
        _ => None,
    }
}
