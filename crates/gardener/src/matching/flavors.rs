//! Determines which compatible machine types select a flavor and which prefer a different one.

use super::{IndexedImageVersion, Matcher, PairVerdict};
use crate::capability::{Bit, CapabilityRow, SelectionOutcome};

/// The selection outcomes for the machine types that are compatible with a flavor.
#[derive(Clone, Debug, Default)]
pub struct FlavorUse<'t> {
    /// The indices of the machine types that select this flavor.
    pub wins: Vec<usize>,
    /// The machine types that select a different flavor, grouped by that flavor.
    pub loses: Vec<OutrankedFlavor<'t>>,
    /// The machine types with an ambiguous selection, grouped by the tied flavors. The tie either
    /// includes this flavor or outranks it.
    pub ties: Vec<(Vec<usize>, Vec<usize>)>,
}

/// Machine types that select a different flavor.
#[derive(Clone, Debug)]
pub struct OutrankedFlavor<'t> {
    /// The index of the selected flavor.
    pub winner: usize,
    /// The preferred value that only the selected flavor has.
    pub deciding: Option<Bit<'t>>,
    /// The machine type indices.
    pub machines: Vec<usize>,
}

impl FlavorUse<'_> {
    fn add_tie(&mut self, tied: &[usize], machine: usize) {
        match self.ties.iter_mut().find(|(flavors, _)| flavors.as_slice() == tied) {
            Some((_, machines)) => machines.push(machine),
            None => self.ties.push((tied.to_vec(), vec![machine])),
        }
    }
}

impl<'a, 't> Matcher<'a, 't> {
    /// Returns the selection outcomes of a flavor, ignoring machine types that no Shoot can use.
    #[must_use]
    pub fn flavor_use(
        &self,
        version: &IndexedImageVersion<'a, 't>,
        flavor: usize,
    ) -> FlavorUse<'t> {
        let mut usage = FlavorUse::default();
        let Some(row) = version.flavors.get(flavor) else {
            return usage;
        };
        for (index, machine) in self.machines().iter().enumerate() {
            if !machine.is_usable()
                || self.verdict(machine, version) != PairVerdict::Fits
                || !self.layout().compatible(&machine.row, row)
            {
                continue;
            }
            match self.preferred_flavor(machine, version) {
                SelectionOutcome::Nothing => {}
                SelectionOutcome::One(winner) if *winner == flavor => usage.wins.push(index),
                SelectionOutcome::One(winner) => {
                    match usage.loses.iter_mut().find(|loss| loss.winner == *winner) {
                        Some(loss) => loss.machines.push(index),
                        None => usage.loses.push(OutrankedFlavor {
                            winner: *winner,
                            deciding: version
                                .flavors
                                .get(*winner)
                                .and_then(|winner| self.layout().deciding(winner, row)),
                            machines: vec![index],
                        }),
                    }
                }
                SelectionOutcome::Ambiguous(tied) => usage.add_tie(tied, index),
            }
        }
        usage
    }

    /// Finds the index of a flavor with the given row, preferring the one at `near`.
    #[must_use]
    #[doc(hidden)]
    pub fn flavor_with(
        &self,
        version: &IndexedImageVersion<'a, 't>,
        row: &CapabilityRow<'t>,
        near: usize,
    ) -> Option<usize> {
        if version.flavors.get(near) == Some(row) {
            return Some(near);
        }
        version.flavors.iter().position(|flavor| flavor == row)
    }
}
