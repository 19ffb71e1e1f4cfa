//! Flavors of a version that selection cannot choose between.

use std::collections::BTreeMap;

use cpcap_base::source::Span;
use cpcap_gardener::capability::SelectionOutcome;
use cpcap_gardener::matching::{IndexedImageVersion, MachineClassId};

use crate::rules::{FindingBuilder, ProfileView};

use super::classes::{ProfileClasses, VersionClass};
use super::names;

/// The groups of flavors with equal rows.
pub(super) fn identical_flavors(version: &IndexedImageVersion<'_, '_>) -> Vec<Vec<usize>> {
    let mut groups: BTreeMap<&[u64], Vec<usize>> = BTreeMap::new();
    for (index, row) in version.flavors.iter().enumerate() {
        groups.entry(row.preference()).or_default().push(index);
    }
    groups.into_values().filter(|group| group.len() > 1).collect()
}

/// Returns the groups of ambiguous flavors, with the usable machine classes that select them.
pub(super) fn selected_ties<'a>(
    classes: &ProfileClasses<'a>,
    version: &VersionClass<'a>,
) -> BTreeMap<&'a [usize], Vec<MachineClassId>> {
    let mut groups: BTreeMap<&[usize], Vec<MachineClassId>> = BTreeMap::new();
    for machine in classes.machines() {
        if let SelectionOutcome::Ambiguous(group) = classes.selected(machine, version) {
            groups.entry(group).or_default().push(machine.id);
        }
    }
    groups
}

/// Starts a finding at the last flavor of a tied `group`. `machine` is a machine type that selects
/// the group.
pub(super) fn report_tie(
    view: &ProfileView<'_>,
    version: &IndexedImageVersion<'_, '_>,
    group: &[usize],
    machine: Option<Span>,
    message: String,
) -> FindingBuilder {
    let first = group.first().copied().unwrap_or_default();
    let last = group.last().copied().unwrap_or_default();
    names::report_flavor(version, last, message)
        .also(
            names::flavor_span(version, first),
            "this flavor has the same values after defaulting",
        )
        .maybe_also(machine, "this machine type matches both flavors")
        .also(
            view.profile.machine_capabilities.span,
            "no defined capability distinguishes the flavors",
        )
}
