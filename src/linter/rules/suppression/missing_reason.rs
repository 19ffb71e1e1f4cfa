use crate::linter::rules::{FindingBuilder, Reporter, SuppressionView};
use crate::linter::suppress::SuppressionScope;

rule!(
    "suppression/missing-reason",
    Input,
    Note,
    Silence(check),
    "A suppression comment has no reason.",
    Part
);

fn check(view: &SuppressionView<'_>, reporter: &mut Reporter<'_>) {
    let suppression = view.silence;
    if suppression.fault.is_some()
        || !suppression.reason.is_empty()
        || matches!(suppression.reach, SuppressionScope::Object { .. })
    {
        return;
    }
    let message = "the suppression has no reason, so it is unclear when it can be removed";
    reporter.report(
        FindingBuilder::new(suppression.place.span, "", message)
            .help("write the reason after the closing bracket"),
    );
}
