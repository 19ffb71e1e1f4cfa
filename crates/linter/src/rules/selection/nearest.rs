//! Finds the closest incompatible pair, which best explains why nothing is compatible.

use cpcap_gardener::capability::ARCHITECTURE;
use cpcap_gardener::matching::{CapabilityConflict, IndexedImageVersion, IndexedMachineType};

use super::classes::ProfileClasses;

/// An incompatible machine type and flavor.
pub(super) struct ClosestMismatch<'a> {
    pub(super) machine: &'a IndexedMachineType<'a, 'a>,
    pub(super) version: &'a IndexedImageVersion<'a, 'a>,
    /// The flavor's index.
    pub(super) flavor: usize,
    pub(super) conflicts: Vec<CapabilityConflict<'a>>,
}

/// The conflicting capabilities and values. Equal conflicts share a finding.
pub(super) type MismatchKey<'a> = Vec<(&'a str, Vec<&'a str>, Vec<&'a str>)>;

impl<'a> ClosestMismatch<'a> {
    /// Returns the first pair with the fewest conflicts, if possible of one architecture.
    pub(super) fn find(
        classes: &ProfileClasses<'a>,
        machines: impl Iterator<Item = &'a IndexedMachineType<'a, 'a>>,
        flavors: &(impl Iterator<Item = (&'a IndexedImageVersion<'a, 'a>, usize)> + Clone),
    ) -> Option<Self> {
        let layout = classes.matcher.layout();
        let architecture = layout.position(ARCHITECTURE);
        let mut best: Option<(
            (bool, usize),
            &IndexedMachineType<'_, '_>,
            &IndexedImageVersion<'_, '_>,
            usize,
        )> = None;
        for machine in machines {
            for (version, flavor) in flavors.clone() {
                let Some(row) = version.flavors.get(flavor) else {
                    continue;
                };
                let clashes = layout.clashes(&[&machine.row, row]);
                let is_foreign = architecture.is_some_and(|index| clashes.contains(&index));
                let distance = (is_foreign, clashes.len());
                if best.is_none_or(|best| distance < best.0) {
                    best = Some((distance, machine, version, flavor));
                }
            }
        }
        let (_, machine, version, flavor) = best?;
        let clashes = classes.matcher.reasons(machine, version).flavors.into_iter().nth(flavor)?;
        Some(Self { machine, version, flavor, conflicts: clashes })
    }

    /// The key by which findings are grouped.
    pub(super) fn cause(&self) -> MismatchKey<'a> {
        self.conflicts
            .iter()
            .map(|clash| {
                (clash.capability, clash.machine.values.clone(), clash.flavor.values.clone())
            })
            .collect()
    }
}

/// All flavors of some versions.
pub(super) fn list_flavors<'k, 'a: 'k>(
    versions: impl Iterator<Item = &'a IndexedImageVersion<'a, 'a>> + Clone + 'k,
) -> impl Iterator<Item = (&'a IndexedImageVersion<'a, 'a>, usize)> + Clone + 'k {
    versions.flat_map(|version| (0..version.flavors.len()).map(move |flavor| (version, flavor)))
}
