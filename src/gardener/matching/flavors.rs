//! Determines which compatible machine types select a flavor and which prefer a different one.

use super::{IndexedImageVersion, Matcher, PairVerdict};
use crate::gardener::capability::{Bit, CapabilityRow, SelectionOutcome};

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

impl<'a, 't> Matcher<'a, 't> {
    /// Returns the selection outcomes of a flavor, ignoring machine types that no Shoot can use.
    #[must_use]
    pub fn flavor_use(
        &self,
        version: &IndexedImageVersion<'a, 't>,
        flavor: usize,
    ) -> FlavorUse<'t> {
        let mut found = FlavorUse::default();
        let Some(own) = version.flavors.get(flavor) else {
            return found;
        };
        for (at, machine) in self.machines().iter().enumerate() {
            let is_usable = *machine.machine_type.usable != Some(false);
            let compatible = || self.layout().compatible(&machine.row, own);
            if !is_usable || self.verdict(machine, version) != PairVerdict::Fits || !compatible() {
                continue;
            }
            match &self.answer(machine, version).selected {
                SelectionOutcome::Nothing => {}
                SelectionOutcome::One(winner) if *winner == flavor => found.wins.push(at),
                SelectionOutcome::One(winner) => {
                    match found.loses.iter_mut().find(|loss| loss.winner == *winner) {
                        Some(known) => known.machines.push(at),
                        None => found.loses.push(OutrankedFlavor {
                            winner: *winner,
                            deciding: version
                                .flavors
                                .get(*winner)
                                .and_then(|winner| self.layout().deciding(winner, own)),
                            machines: vec![at],
                        }),
                    }
                }
                SelectionOutcome::Ambiguous(tied) => {
                    match found.ties.iter_mut().find(|(flavors, _)| flavors == tied) {
                        Some((_, machines)) => machines.push(at),
                        None => found.ties.push((tied.clone(), vec![at])),
                    }
                }
            }
        }
        found
    }

    /// Finds the index of a flavor with the given row, preferring the one at `near`.
    #[must_use]
    pub fn flavor_with(
        &self,
        version: &IndexedImageVersion<'a, 't>,
        row: &CapabilityRow<'t>,
        near: usize,
    ) -> Option<usize> {
        let has = |at: &usize| version.flavors.get(*at) == Some(row);
        Some(near)
            .filter(has)
            .or_else(|| (0..version.flavors.len()).find(|at| has(at)))
    }
}
