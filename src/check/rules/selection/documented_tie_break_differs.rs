use crate::check::rules::{FindingBuilder, ProfileView, Reporter, messages};
use crate::gardener::capability::SelectionOutcome;

use super::classes::ProfileClasses;
use super::names;
use super::unexpected_selection::{SelectionGroup, UnexpectedSelections};

rule!(
    "selection/documented-tie-break-differs",
    Selection,
    Warning,
    Effective(check),
    "Gardener selects a different flavor than the operator guide's tie-breaker predicts."
);

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some(kinds) =
        ProfileClasses::with_vocabulary(view).map(|kinds| kinds.without_workers(view))
    else {
        return;
    };
    let mut selections = UnexpectedSelections::default();
    for version in kinds.versions() {
        selections.add(&kinds, version, |machine| {
            let answer = kinds
                .matcher
                .answer_of_classes(machine.class, version.class);
            match (&answer.selected, &answer.documented) {
                (SelectionOutcome::One(selected), SelectionOutcome::One(documented))
                    if selected != documented =>
                {
                    Some((*selected, *documented))
                }
                _ => None,
            }
        });
    }
    for group in selections.groups(&kinds) {
        reporter.report(report(&kinds, &group));
    }
}

fn report<'a>(kinds: &ProfileClasses<'a>, group: &SelectionGroup<'a>) -> FindingBuilder {
    let selection = group.selection;
    let (because, help) = match group.deciding(kinds) {
        Some(bit) => {
            let (value, capability) = (
                messages::quoted(bit.value),
                messages::quoted(bit.capability),
            );
            (
                format!(
                    ". The selected flavor wins because its {capability} capability also \
                     includes {value}"
                ),
                format!(
                    "list {value} for {capability} in both flavors, or move that value to a \
                     separate flavor"
                ),
            )
        }
        None => (
            String::new(),
            "make the flavors' value lists for each capability identical or disjoint".to_owned(),
        ),
    };
    let message = format!(
        "for {}, {} get{} {}, but the operator guide predicts {}{because}",
        names::versions(&group.versions),
        names::machine_types(&group.machines),
        names::verb(&group.machines),
        names::flavor(selection.winner),
        names::flavor(selection.loser),
    );
    group
        .report(kinds, message, "the operator guide predicts this flavor")
        .help(help)
}
