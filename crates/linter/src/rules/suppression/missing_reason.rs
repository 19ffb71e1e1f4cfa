use crate::rules::{FindingBuilder, Reporter, SuppressionView};
use crate::suppress::SuppressionScope;

rule! {
    name: "suppression/missing-reason",
    summary: "A suppression comment has no reason.",
    since: "0.1.0",
    origin: Input,
    severity: Note,
    check: Silence(check),
    scope: Part,
}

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
