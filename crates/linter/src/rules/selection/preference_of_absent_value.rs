use cpcap_gardener::capability::{CapabilityRow, SelectionOutcome, choose_flavor};
use cpcap_gardener::matching::{IndexedImageVersion, IndexedMachineType};

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages};

use super::classes::ProfileClasses;
use super::names;
use super::unexpected_selection::{SelectionGroup, group_selections};

rule! {
    name: "selection/preference-of-absent-value",
    summary: "A flavor is preferred because of a value that the machine type does not support.",
    since: "0.1.0",
    origin: Selection,
    severity: Note,
    check: Effective(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some(classes) = ProfileClasses::without_workers(view) else {
        return;
    };
    let groups =
        group_selections(&classes, |machine, version| match classes.selected(machine, version) {
            SelectionOutcome::One(selected) => {
                other_choice(&classes, machine.first, version.first, *selected)
                    .map(|other| (*selected, other))
            }
            SelectionOutcome::Nothing | SelectionOutcome::Ambiguous(_) => None,
        });
    for group in groups {
        reporter.report(report(&classes, &group));
    }
}

/// Returns a flavor that would win or tie if only the machine type's values were considered.
fn other_choice<'a>(
    classes: &ProfileClasses<'a>,
    machine: &IndexedMachineType<'a, 'a>,
    version: &IndexedImageVersion<'a, 'a>,
    selected: usize,
) -> Option<usize> {
    let compatible = |row: &&CapabilityRow<'a>| classes.is_compatible(machine, row);
    // Preference matters only with at least two compatible flavors.
    version.flavors.iter().filter(compatible).nth(1)?;
    let rows: Vec<CapabilityRow<'_>> =
        version.flavors.iter().map(|row| row.common(&machine.row)).collect();
    match choose_flavor(classes.matcher.layout(), &machine.row, &rows) {
        SelectionOutcome::Nothing => None,
        SelectionOutcome::One(other) => (other != selected).then_some(other),
        SelectionOutcome::Ambiguous(others) => others.into_iter().find(|other| *other != selected),
    }
}

fn report<'a>(classes: &ProfileClasses<'a>, group: &SelectionGroup<'a>) -> FindingBuilder {
    // The machine type cannot have the deciding value, or the restricted comparison would have the
    // same result.
    let explanation = group.deciding(classes).map_or_else(String::new, |bit| {
        let lack = if group.machines.len() == 1 {
            "the machine type does"
        } else {
            "the machine types do"
        };
        format!(
            ". The selected flavor wins because its {} capability includes {}, although {lack} \
             not support that value",
            messages::quoted(bit.capability),
            messages::quoted(bit.value),
        )
    });
    let message = format!(
        "{} instead of {}{explanation}",
        group.describe_selection(classes),
        names::format_flavor(classes.matcher, group.selection.version, group.selection.loser)
    );
    let report = group.report(classes, message, "this flavor is also compatible");
    report.help(
        "to use the other flavor, restrict the selected flavor so that it no longer matches the \
         machine type",
    )
}
