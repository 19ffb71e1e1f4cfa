use crate::check::rules::{FindingBuilder, Reporter, SuppressionView};
use crate::check::suppress::SuppressionScope;

rule!(
    "suppression/missing-reason",
    Input,
    Note,
    Silence(check),
    "A suppression comment has no reason.",
    Part
);

fn check(view: &SuppressionView<'_>, reporter: &mut Reporter<'_>) {
    let silence = view.silence;
    if silence.fault.is_some()
        || !silence.reason.is_empty()
        || matches!(silence.reach, SuppressionScope::Object { .. })
    {
        return;
    }
    let message = "the suppression has no reason, so it is unclear when it can be removed";
    reporter.report(
        FindingBuilder::new(silence.place.span, "", message)
            .help("write the reason after the closing bracket"),
    );
}
