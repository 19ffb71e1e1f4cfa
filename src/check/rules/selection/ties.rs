//! Flavors of a version that selection cannot choose between.

use std::collections::BTreeMap;

use crate::gardener::capability::SelectionOutcome;
use crate::gardener::matching::IndexedImageVersion;

use super::classes::{EquivalenceClass, ProfileClasses};

/// The groups of flavors with equal rows.
pub(super) fn identical_flavors(version: &IndexedImageVersion<'_, '_>) -> Vec<Vec<usize>> {
    let mut groups: BTreeMap<&[u64], Vec<usize>> = BTreeMap::new();
    for (index, row) in version.flavors.iter().enumerate() {
        groups.entry(row.preference()).or_default().push(index);
    }
    groups
        .into_values()
        .filter(|group| group.len() > 1)
        .collect()
}

/// Returns the groups of ambiguous flavors, with the usable machine classes that select them.
pub(super) fn selected_ties<'a>(
    kinds: &ProfileClasses<'a>,
    version: &EquivalenceClass<&IndexedImageVersion<'a, 'a>>,
) -> BTreeMap<&'a [usize], Vec<usize>> {
    let mut groups: BTreeMap<&[usize], Vec<usize>> = BTreeMap::new();
    for machine in kinds.machines() {
        if let SelectionOutcome::Ambiguous(group) = kinds.selected(machine, version) {
            groups.entry(group).or_default().push(machine.class);
        }
    }
    groups
}
