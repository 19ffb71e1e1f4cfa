//! Describes the changes of availability in several zones as one edit.

use std::collections::BTreeSet;

use cpcap_analysis::messages::{join_truncated, pluralize};
use cpcap_compare::impact::{Impact, ImpactCause, ImpactEntryKind, ImpactKind};

use super::messages::MAX_NAMES;

/// Whether a change to a profile makes types available or unavailable in a zone.
pub(super) fn changes_availability(impact: &Impact<'_>) -> bool {
    impact.list() == Some(ImpactEntryKind::Zone)
        && (impact.kind() == ImpactKind::Changed || is_withdrawal(impact))
}

fn is_withdrawal(impact: &Impact<'_>) -> bool {
    impact.causes.first() == Some(&ImpactCause::UnavailableInZone)
}

/// Returns `now available in 36 zones of 12 regions: m7i.large`, and the same for withdrawn types.
pub(super) fn describe_availability(impacts: &[&Impact<'_>]) -> String {
    let (withdrawn, added): (Vec<_>, Vec<_>) =
        impacts.iter().copied().partition(|impact| is_withdrawal(impact));
    let clauses: Vec<String> = [("no longer available", withdrawn), ("now available", added)]
        .into_iter()
        .filter(|(_, impacts)| !impacts.is_empty())
        .map(|(state, impacts)| format!("{state} in {}", describe_scope(&impacts)))
        .collect();
    clauses.join("; ")
}

fn describe_scope(impacts: &[&Impact<'_>]) -> String {
    let entries = impacts.iter().filter_map(|impact| impact.entry.as_ref());
    let zones = BTreeSet::from_iter(entries.map(|entry| (entry.of, &*entry.name)));
    let regions = BTreeSet::from_iter(zones.iter().map(|(region, _)| *region));
    let types = BTreeSet::from_iter(
        impacts.iter().flat_map(|impact| impact.machine_types.iter().chain(&impact.volume_types)),
    );
    let pairs: usize =
        impacts.iter().map(|impact| impact.machine_types.len() + impact.volume_types.len()).sum();
    let qualifier = if pairs < types.len() * zones.len() { "some of " } else { "" };
    let zones = match zones.first() {
        Some((_, zone)) if zones.len() == 1 => format!("zone {zone}"),
        _ => pluralize(zones.len(), "zone"),
    };
    let regions = match regions.first() {
        Some(&region) if regions.len() == 1 => region.to_owned(),
        _ => pluralize(regions.len(), "region"),
    };
    format!("{qualifier}{zones} of {regions}: {}", join_truncated(types, MAX_NAMES - 1, MAX_NAMES))
}
