//! Flavors that no machine type selects, and why.

use std::collections::HashSet;

use cpcap_gardener::capability::{CapabilityRow, SelectionOutcome};
use cpcap_gardener::matching::IndexedImageVersion;

use super::classes::{ProfileClasses, VersionClass};
use super::ties;

/// The reason why selection never chooses a flavor. Equal causes are one finding.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum UnselectedReason<'a> {
    /// No machine type has any of its values for this capability.
    Value(&'a str, Vec<&'a str>),
    /// Each value has its machine types, but no machine type has them all.
    Combination(&'a CapabilityRow<'a>),
    /// Selection always prefers these flavors.
    Outranked(&'a CapabilityRow<'a>, Vec<&'a CapabilityRow<'a>>),
    /// Only unusable machine types, such as this one, select it. Existing pools still need it.
    OnlyUnusable(&'a str),
}

/// A flavor that selection never chooses.
#[derive(Clone, Copy)]
pub(super) struct UnselectedFlavor<'a> {
    pub(super) version: &'a IndexedImageVersion<'a, 'a>,
    /// The flavor's index.
    pub(super) flavor: usize,
    /// A flavor that wins instead.
    pub(super) winner: Option<usize>,
}

/// Returns the flavors of a version class that are never selected, each with a flavor that wins
/// instead.
pub(super) fn unselected_flavors<'a>(
    classes: &ProfileClasses<'a>,
    class: &VersionClass<'a>,
) -> Vec<(UnselectedReason<'a>, usize, Option<usize>)> {
    let mut chosen = HashSet::new();
    for machine in classes.machines() {
        match classes.selected(machine, class) {
            SelectionOutcome::Nothing => {}
            SelectionOutcome::One(flavor) => {
                chosen.insert(*flavor);
            }
            SelectionOutcome::Ambiguous(flavors) => chosen.extend(flavors.iter().copied()),
        }
    }
    // `selection/version-without-machine-type` reports versions with no compatible flavor.
    if chosen.is_empty() || chosen.len() == class.first.flavors.len() {
        return Vec::new();
    }
    // Identical flavors have their own rules.
    chosen.extend(ties::identical_flavors(class.first).into_iter().flatten());
    let mut unselected = Vec::new();
    for (index, row) in class.first.flavors.iter().enumerate() {
        if chosen.contains(&index) || !classes.is_valid_flavor(class.first, index) {
            continue;
        }
        let unusable = classes.unusable().iter().copied().find(|machine| {
            let answer = classes.matcher.answer_of_classes(machine.class, class.id);
            matches!(answer.selected, SelectionOutcome::One(flavor) if flavor == index)
        });
        if let Some(machine) = unusable {
            let reason = UnselectedReason::OnlyUnusable(*machine.machine_type.name);
            unselected.push((reason, index, None));
            continue;
        }
        let compatible: Vec<_> = classes
            .machines()
            .iter()
            .filter(|machine| classes.is_compatible(machine.first, row))
            .collect();
        let mut winners: Vec<usize> = Vec::new();
        for machine in &compatible {
            let winner = match classes.selected(machine, class) {
                SelectionOutcome::Nothing => continue,
                SelectionOutcome::One(winner) => *winner,
                SelectionOutcome::Ambiguous(winners) => {
                    winners.first().copied().unwrap_or_default()
                }
            };
            if !winners.contains(&winner) {
                winners.push(winner);
            }
        }
        if let Some(winner) = winners.first().copied() {
            let rows =
                winners.iter().filter_map(|winner| class.first.flavors.get(*winner)).collect();
            unselected.push((UnselectedReason::Outranked(row, rows), index, Some(winner)));
        } else if compatible.is_empty()
            && !classes
                .machines()
                .iter()
                .any(|machine| classes.may_be_compatible(machine.first, class.first, index))
        {
            unselected.push((
                explain_incompatibility(classes, class.first, index, row),
                index,
                None,
            ));
        }
    }
    unselected
}

fn explain_incompatibility<'a>(
    classes: &ProfileClasses<'a>,
    version: &'a IndexedImageVersion<'a, 'a>,
    flavor: usize,
    row: &'a CapabilityRow<'a>,
) -> UnselectedReason<'a> {
    let layout = classes.matcher.layout();
    let mut machines = classes.machines().iter();
    let mut common =
        machines.next().map_or_else(Vec::new, |machine| layout.clashes(&[&machine.first.row, row]));
    for machine in machines {
        let clashes = layout.clashes(&[&machine.first.row, row]);
        common.retain(|capability| clashes.contains(capability));
    }
    match (common.first(), version.version.capability_flavors.get(flavor)) {
        (Some(capability), Some(written)) => {
            let capability = layout.name(*capability);
            UnselectedReason::Value(
                capability,
                classes.matcher.values(&written.capabilities, capability).values,
            )
        }
        _ => UnselectedReason::Combination(row),
    }
}
