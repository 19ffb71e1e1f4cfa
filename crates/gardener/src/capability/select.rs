//! Selects one of several compatible flavors. Implements both Gardener's algorithm and the
//! different one described in the operator guide (`docs/gardener/capabilities.md#selection`).

use crate::capability::row::{Bit, BitLayout, CapabilityRow};

/// The result of flavor selection, as indices into the candidate list.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum SelectionOutcome {
    Nothing,
    One(usize),
    /// These flavors are tied. Admission does not detect this, but it fails at run time.
    Ambiguous(Vec<usize>),
}

impl SelectionOutcome {
    /// Returns the selected candidate and the tied candidates.
    #[must_use]
    pub fn parts(&self) -> (Option<usize>, &[usize]) {
        match self {
            Self::Nothing => (None, &[]),
            Self::One(index) => (Some(*index), &[]),
            Self::Ambiguous(indices) => (None, indices),
        }
    }
}

/// A selection result and the steps that led to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FlavorSelection<'t> {
    pub compatible: Vec<usize>,
    /// The elimination steps in order, omitting values that eliminate no candidate.
    pub steps: Vec<EliminationStep<'t>>,
    pub selected: SelectionOutcome,
}

/// An elimination step, which drops the candidates that lack a value that others have.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EliminationStep<'t> {
    /// The capability and its value.
    pub bit: Bit<'t>,
    pub kept: Vec<usize>,
    pub dropped: Vec<usize>,
}

/// Selects the highest-ranked compatible row without recording the steps.
#[must_use]
pub fn choose_flavor<'t>(
    layout: &BitLayout<'t>,
    machine: &CapabilityRow<'t>,
    candidates: &[CapabilityRow<'t>],
) -> SelectionOutcome {
    let mut best: Vec<usize> = Vec::new();
    for (index, row) in candidates.iter().enumerate() {
        if !layout.compatible(machine, row) {
            continue;
        }
        match best.first().map(|first| candidates[*first].preference().cmp(row.preference())) {
            Some(std::cmp::Ordering::Greater) => {}
            Some(std::cmp::Ordering::Equal) => best.push(index),
            Some(std::cmp::Ordering::Less) | None => best = vec![index],
        }
    }
    to_outcome(best)
}

/// Selects a flavor and records every elimination step.
#[must_use]
pub fn select<'t>(
    layout: &BitLayout<'t>,
    machine: &CapabilityRow<'t>,
    candidates: &[CapabilityRow<'t>],
) -> FlavorSelection<'t> {
    eliminate_candidates(layout, machine, candidates, false)
}

/// Selects a flavor as the operator guide describes, which is not how Gardener behaves. Only each
/// candidate's most preferred value is compared, and the first capability that differs decides.
#[must_use]
pub fn select_as_documented<'t>(
    layout: &BitLayout<'t>,
    machine: &CapabilityRow<'t>,
    candidates: &[CapabilityRow<'t>],
) -> SelectionOutcome {
    documented_steps(layout, machine, candidates).selected
}

/// Applies the operator guide's algorithm and records every elimination step.
pub(crate) fn documented_steps<'t>(
    layout: &BitLayout<'t>,
    machine: &CapabilityRow<'t>,
    candidates: &[CapabilityRow<'t>],
) -> FlavorSelection<'t> {
    eliminate_candidates(layout, machine, candidates, true)
}

/// Eliminates the compatible candidates value by value. With `only_best_values`, each capability is
/// decided by the best value that any remaining candidate has.
fn eliminate_candidates<'t>(
    layout: &BitLayout<'t>,
    machine: &CapabilityRow<'t>,
    candidates: &[CapabilityRow<'t>],
    only_best_values: bool,
) -> FlavorSelection<'t> {
    let compatible: Vec<usize> = (0..candidates.len())
        .filter(|index| layout.compatible(machine, &candidates[*index]))
        .collect();
    let mut remaining = compatible.clone();
    let mut steps = Vec::new();
    let mut decided = None;
    for (position, bit) in layout.bits() {
        if remaining.len() < 2 {
            break;
        }
        if only_best_values && decided == Some(bit.capability) {
            continue;
        }
        let (kept, dropped): (Vec<usize>, Vec<usize>) =
            remaining.iter().partition(|index| candidates[**index].has(position));
        if kept.is_empty() {
            continue;
        }
        decided = Some(bit.capability);
        if !dropped.is_empty() {
            remaining.clone_from(&kept);
            steps.push(EliminationStep { bit, kept, dropped });
        }
    }
    FlavorSelection { compatible, steps, selected: to_outcome(remaining) }
}

fn to_outcome(remaining: Vec<usize>) -> SelectionOutcome {
    match remaining[..] {
        [] => SelectionOutcome::Nothing,
        [index] => SelectionOutcome::One(index),
        _ => SelectionOutcome::Ambiguous(remaining),
    }
}
