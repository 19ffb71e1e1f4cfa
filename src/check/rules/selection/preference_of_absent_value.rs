use crate::check::rules::{ProfileView, Report, Reporter, messages};
use crate::gardener::capability::{Row, Selected, choose};
use crate::gardener::matching::{Machine, Version};

use super::duel::{Duels, Group};
use super::kinds::Kinds;
use super::names;

rule!(
    "selection/preference-of-absent-value",
    Selection,
    Note,
    Effective(check),
    "A flavor is preferred because of a value that the machine type does not support."
);

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some(kinds) = Kinds::with_vocabulary(view).map(|kinds| kinds.without_workers(view)) else {
        return;
    };
    let mut duels = Duels::default();
    for version in kinds.versions() {
        duels.add(&kinds, version, |machine| {
            match kinds.selected(machine, version) {
                Selected::One(selected) => {
                    other_choice(&kinds, machine.first, version.first, *selected)
                        .map(|other| (*selected, other))
                }
                Selected::Nothing | Selected::Ambiguous(_) => None,
            }
        });
    }
    for group in duels.groups(&kinds) {
        reporter.report(report(&kinds, &group));
    }
}

/// Returns a flavor that would win or tie if only the machine type's values were considered.
fn other_choice<'a>(
    kinds: &Kinds<'a>,
    machine: &Machine<'a, 'a>,
    version: &Version<'a, 'a>,
    selected: usize,
) -> Option<usize> {
    let fits = |row: &&Row<'a>| kinds.fits(machine, row);
    // Preference matters only with at least two compatible flavors.
    version.flavors.iter().filter(fits).nth(1)?;
    let rows: Vec<Row<'_>> = version
        .flavors
        .iter()
        .map(|row| row.common(&machine.row))
        .collect();
    match choose(kinds.matcher.layout(), &machine.row, &rows) {
        Selected::Nothing => None,
        Selected::One(other) => (other != selected).then_some(other),
        Selected::Ambiguous(others) => others.into_iter().find(|other| *other != selected),
    }
}

fn report<'a>(kinds: &Kinds<'a>, group: &Group<'a>) -> Report {
    let duel = group.duel;
    // The machine type cannot have the deciding value, or the restricted comparison would have the
    // same result.
    let because = group.deciding(kinds).map_or_else(String::new, |bit| {
        let lack = if group.machines.len() == 1 {
            "the machine type does"
        } else {
            "the machine types do"
        };
        format!(
            ": it lists {} for {}, which {lack} not have",
            messages::quoted(bit.value),
            messages::quoted(bit.capability)
        )
    });
    let message = format!(
        "{} select{} {} of {} rather than {}{because}",
        names::machine_types(&group.machines),
        names::verb(&group.machines),
        names::flavor(duel.winner),
        names::versions(&group.versions),
        names::flavor(duel.loser),
    );
    group.report(kinds, message, "also compatible").help(
        "to select the other flavor, remove the machine type's values from the winning one; the \
         machine type determines only compatibility, while preference considers all of a \
         flavor's values",
    )
}
