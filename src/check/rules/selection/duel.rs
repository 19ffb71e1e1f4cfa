//! Shared code for rules about an unexpected choice between two flavors.

use std::collections::BTreeMap;

use crate::base::ordering::Order as _;
use crate::check::rules::{Report, messages};
use crate::gardener::capability::{Bit, Row};
use crate::gardener::matching::{Machine, Version};

use super::kinds::{Kind, Kinds};
use super::names;

/// A flavor that is selected, and the one that might be expected.
#[derive(Clone, Copy)]
pub(super) struct Duel<'a> {
    pub(super) version: &'a Version<'a, 'a>,
    pub(super) winner: usize,
    pub(super) loser: usize,
}

/// Unexpected selections, grouped by flavor pair and machine classes.
#[derive(Default)]
pub(super) struct Duels<'a> {
    found: BTreeMap<(Rows<'a>, Vec<usize>), Vec<Duel<'a>>>,
}

type Rows<'a> = (Option<&'a Row<'a>>, Option<&'a Row<'a>>);

/// Unexpected selections that share one finding.
pub(super) struct Group<'a> {
    pub(super) duel: Duel<'a>,
    pub(super) versions: Vec<&'a Version<'a, 'a>>,
    pub(super) machines: Vec<&'a Machine<'a, 'a>>,
}

impl<'a> Duels<'a> {
    /// Adds the selections for one version class. For a machine class, `expected` returns the
    /// selected and the expected flavor if they differ.
    pub(super) fn add(
        &mut self,
        kinds: &Kinds<'a>,
        version: &Kind<&'a Version<'a, 'a>>,
        mut expected: impl FnMut(&Kind<&'a Machine<'a, 'a>>) -> Option<(usize, usize)>,
    ) {
        let mut pairs: BTreeMap<(usize, usize), Vec<usize>> = BTreeMap::new();
        for machine in kinds.machines() {
            if let Some(pair) = expected(machine) {
                pairs.entry(pair).or_default().push(machine.class);
            }
        }
        let flavors = &version.first.flavors;
        for ((winner, loser), machines) in pairs {
            let duels = self
                .found
                .entry(((flavors.get(winner), flavors.get(loser)), machines))
                .or_default();
            duels.extend(version.all.iter().map(|version| Duel {
                version,
                winner,
                loser,
            }));
        }
    }

    pub(super) fn groups(self, kinds: &Kinds<'a>) -> impl Iterator<Item = Group<'a>> {
        self.found
            .into_iter()
            .filter_map(|((_, machines), mut duels)| {
                duels.order_by_key(|duel| duel.version.version.at());
                let versions = duels.iter().map(|duel| duel.version).collect();
                Some(Group {
                    duel: *duels.first()?,
                    versions,
                    machines: kinds.machines_of(&machines),
                })
            })
    }
}

impl<'a> Group<'a> {
    /// The value that decides: the winner lists it and the loser does not.
    pub(super) fn deciding(&self, kinds: &Kinds<'a>) -> Option<Bit<'a>> {
        let row = |flavor| self.duel.version.flavors.get(flavor);
        kinds
            .matcher
            .layout()
            .deciding(row(self.duel.winner)?, row(self.duel.loser)?)
    }

    /// Starts a report at the selected flavor.
    pub(super) fn report(&self, kinds: &Kinds<'a>, message: String, loser: &str) -> Report {
        let Duel {
            version,
            winner,
            loser: index,
        } = self.duel;
        let mut report = Report::new(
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
                format!(" and has {}", names::list(&values))
            });
            report = report.also(
                machine.machine_type.name.span,
                format!("is compatible with both{has}"),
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
