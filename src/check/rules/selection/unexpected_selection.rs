//! Shared code for rules about an unexpected choice between two flavors.

use std::collections::BTreeMap;

use crate::check::rules::{FindingBuilder, messages};
use crate::gardener::capability::{Bit, CapabilityRow};
use crate::gardener::matching::{IndexedImageVersion, IndexedMachineType};

use super::classes::{EquivalenceClass, ProfileClasses};
use super::names;

/// A flavor that is selected, and the one that might be expected.
#[derive(Clone, Copy)]
pub(super) struct UnexpectedSelection<'a> {
    pub(super) version: &'a IndexedImageVersion<'a, 'a>,
    pub(super) winner: usize,
    pub(super) loser: usize,
}

/// Unexpected selections, grouped by flavor pair and machine classes.
#[derive(Default)]
pub(super) struct UnexpectedSelections<'a> {
    found: BTreeMap<(FlavorPair<'a>, Vec<usize>), Vec<UnexpectedSelection<'a>>>,
}

type FlavorPair<'a> = (Option<&'a CapabilityRow<'a>>, Option<&'a CapabilityRow<'a>>);

/// Unexpected selections that share one finding.
pub(super) struct SelectionGroup<'a> {
    pub(super) selection: UnexpectedSelection<'a>,
    pub(super) versions: Vec<&'a IndexedImageVersion<'a, 'a>>,
    pub(super) machines: Vec<&'a IndexedMachineType<'a, 'a>>,
}

impl<'a> UnexpectedSelections<'a> {
    /// Adds the selections for one version class. For a machine class, `expected` returns the
    /// selected and the expected flavor if they differ.
    pub(super) fn add(
        &mut self,
        kinds: &ProfileClasses<'a>,
        version: &EquivalenceClass<&'a IndexedImageVersion<'a, 'a>>,
        mut expected: impl FnMut(
            &EquivalenceClass<&'a IndexedMachineType<'a, 'a>>,
        ) -> Option<(usize, usize)>,
    ) {
        let mut pairs: BTreeMap<(usize, usize), Vec<usize>> = BTreeMap::new();
        for machine in kinds.machines() {
            if let Some(pair) = expected(machine) {
                pairs.entry(pair).or_default().push(machine.class);
            }
        }
        let flavors = &version.first.flavors;
        for ((winner, loser), machines) in pairs {
            let selections = self
                .found
                .entry(((flavors.get(winner), flavors.get(loser)), machines))
                .or_default();
            selections.extend(version.all.iter().map(|version| UnexpectedSelection {
                version,
                winner,
                loser,
            }));
        }
    }

    pub(super) fn groups(
        self,
        kinds: &ProfileClasses<'a>,
    ) -> impl Iterator<Item = SelectionGroup<'a>> {
        self.found
            .into_iter()
            .filter_map(|((_, machines), mut selections)| {
                selections.sort_by_key(|selection| selection.version.version.at());
                let versions = selections
                    .iter()
                    .map(|selection| selection.version)
                    .collect();
                Some(SelectionGroup {
                    selection: *selections.first()?,
                    versions,
                    machines: kinds.machines_of(&machines),
                })
            })
    }
}

impl<'a> SelectionGroup<'a> {
    /// The value that decides: the winner lists it and the loser does not.
    pub(super) fn deciding(&self, kinds: &ProfileClasses<'a>) -> Option<Bit<'a>> {
        let row = |flavor| self.selection.version.flavors.get(flavor);
        kinds
            .matcher
            .layout()
            .deciding(row(self.selection.winner)?, row(self.selection.loser)?)
    }

    /// Starts a report at the selected flavor.
    pub(super) fn report(
        &self,
        kinds: &ProfileClasses<'a>,
        message: String,
        loser: &str,
    ) -> FindingBuilder {
        let UnexpectedSelection {
            version,
            winner,
            loser: index,
        } = self.selection;
        let mut report = FindingBuilder::new(
            names::flavor_span(version, winner),
            names::flavor_path(version, winner),
            message,
        )
        .also(names::flavor_span(version, index), loser);
        if let Some(machine) = self.machines.first() {
            let capabilities = &machine.machine_type.capabilities;
            let values = self
                .deciding(kinds)
                .map(|bit| kinds.matcher.values(capabilities, bit.capability));
            let has = values.map_or_else(String::new, |values| {
                format!(" and supports {}", names::list(&values))
            });
            report = report.also(
                machine.machine_type.name.span,
                format!("this machine type matches both flavors{has}"),
            );
        }
        let definition = self
            .deciding(kinds)
            .and_then(|bit| kinds.matcher.vocabulary().get(bit.capability));
        match definition {
            Some(definition) => report.also(
                definition.values_at,
                format!(
                    "the order of preference of {}",
                    messages::quoted(*definition.name)
                ),
            ),
            None => report,
        }
    }
}
