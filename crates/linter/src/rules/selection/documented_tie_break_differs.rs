use cpcap_gardener::capability::SelectionOutcome;

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages};

use super::classes::ProfileClasses;
use super::names;
use super::unexpected_selection::{SelectionGroup, group_selections};

rule! {
    name: "selection/documented-tie-break-differs",
    summary: "Gardener selects a different flavor than the operator guide's tie-breaker predicts.",
    since: "0.1.0",
    origin: Selection,
    severity: Warning,
    verdict: Mistake(WrongValue),
    check: Effective(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some(classes) = ProfileClasses::without_workers(view) else {
        return;
    };
    let groups = group_selections(&classes, |machine, version| {
        let result = classes.matcher.answer_of_classes(machine.id, version.id);
        match (&result.selected, &result.documented) {
            (SelectionOutcome::One(selected), SelectionOutcome::One(documented))
                if selected != documented =>
            {
                Some((*selected, *documented))
            }
            _ => None,
        }
    });
    for group in groups {
        reporter.report(report(&classes, &group));
    }
}

fn report<'a>(classes: &ProfileClasses<'a>, group: &SelectionGroup<'a>) -> FindingBuilder {
    let (explanation, help) = match group.deciding(classes) {
        Some(bit) => {
            let value = messages::quoted(bit.value);
            let capability = messages::quoted(bit.capability);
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
        "{}, but the operator guide predicts {}{explanation}",
        group.describe_selection(classes),
        names::format_flavor(classes.matcher, group.selection.version, group.selection.loser)
    );
    let summary = format!(
        "{}, although the operator guide predicts another",
        group.describe_selection(classes)
    );
    group
        .report(classes, message, "the operator guide predicts this flavor")
        .summary(summary)
        .help(help)
}
