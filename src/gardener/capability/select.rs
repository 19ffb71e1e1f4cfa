//! Selection: which one of several compatible flavors is taken, step by step, and by the rule that
//! the operator guide describes instead (`docs/gardener/capabilities.md#selection`).

use crate::gardener::capability::row::{Bit, BitLayout, CapabilityRow};

/// Which candidate a selection takes. Numbers are positions in the list of candidates.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SelectionOutcome {
    Nothing,
    One(usize),
    /// Selection cannot choose between these flavors: an error at run time that no admission
    /// reports.
    Ambiguous(Vec<usize>),
}

impl SelectionOutcome {
    /// The candidate that is taken, and those that it cannot choose between.
    #[must_use]
    pub fn parts(&self) -> (Option<usize>, &[usize]) {
        match self {
            Self::Nothing => (None, &[]),
            Self::One(one) => (Some(*one), &[]),
            Self::Ambiguous(several) => (None, several),
        }
    }
}

/// A selection with its reasons.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FlavorSelection<'t> {
    pub compatible: Vec<usize>,
    /// The eliminations, in order; values that eliminate nobody are left out.
    pub steps: Vec<EliminationStep<'t>>,
    pub selected: SelectionOutcome,
}

/// One elimination: some candidates list the value, those that do not drop out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EliminationStep<'t> {
    /// The capability and its value.
    pub bit: Bit<'t>,
    pub kept: Vec<usize>,
    pub dropped: Vec<usize>,
}

/// The outcome alone: the compatible row that is the largest binary number.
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
        match best
            .first()
            .map(|first| candidates[*first].preference().cmp(row.preference()))
        {
            Some(std::cmp::Ordering::Greater) => {}
            Some(std::cmp::Ordering::Equal) => best.push(index),
            Some(std::cmp::Ordering::Less) | None => best = vec![index],
        }
    }
    outcome(best)
}

/// The selection with every elimination, as the page walks it.
#[must_use]
pub fn select<'t>(
    layout: &BitLayout<'t>,
    machine: &CapabilityRow<'t>,
    candidates: &[CapabilityRow<'t>],
) -> FlavorSelection<'t> {
    let compatible: Vec<usize> = (0..candidates.len())
        .filter(|index| layout.compatible(machine, &candidates[*index]))
        .collect();
    let mut left = compatible.clone();
    let mut steps = Vec::new();
    for (at, bit) in layout.bits() {
        if left.len() < 2 {
            break;
        }
        let (kept, dropped): (Vec<usize>, Vec<usize>) =
            left.iter().partition(|index| candidates[**index].has(at));
        if !kept.is_empty() && !dropped.is_empty() {
            left.clone_from(&kept);
            steps.push(EliminationStep { bit, kept, dropped });
        }
    }
    FlavorSelection {
        compatible,
        steps,
        selected: outcome(left),
    }
}

/// The order of the operator guide: compare the most preferred value of each candidate, capability
/// by capability; the first capability in which they differ decides. Gardener does not do so.
#[must_use]
pub fn select_as_documented<'t>(
    layout: &BitLayout<'t>,
    machine: &CapabilityRow<'t>,
    candidates: &[CapabilityRow<'t>],
) -> SelectionOutcome {
    documented_steps(layout, machine, candidates).selected
}

/// The selection that the operator guide describes, with every elimination.
#[must_use]
pub fn documented_steps<'t>(
    layout: &BitLayout<'t>,
    machine: &CapabilityRow<'t>,
    candidates: &[CapabilityRow<'t>],
) -> FlavorSelection<'t> {
    let compatible: Vec<usize> = (0..candidates.len())
        .filter(|index| layout.compatible(machine, &candidates[*index]))
        .collect();
    let mut left = compatible.clone();
    let mut steps = Vec::new();
    let mut decided = None;
    for (at, bit) in layout.bits() {
        // The first value of a capability that somebody lists is the best of all; the rest of the
        // capability does not count.
        if left.len() < 2 || decided == Some(bit.capability) {
            continue;
        }
        let (kept, dropped): (Vec<usize>, Vec<usize>) =
            left.iter().partition(|index| candidates[**index].has(at));
        if kept.is_empty() {
            continue;
        }
        decided = Some(bit.capability);
        if !dropped.is_empty() {
            left.clone_from(&kept);
            steps.push(EliminationStep { bit, kept, dropped });
        }
    }
    FlavorSelection {
        compatible,
        steps,
        selected: outcome(left),
    }
}

fn outcome(left: Vec<usize>) -> SelectionOutcome {
    match left[..] {
        [] => SelectionOutcome::Nothing,
        [one] => SelectionOutcome::One(one),
        _ => SelectionOutcome::Ambiguous(left),
    }
}
