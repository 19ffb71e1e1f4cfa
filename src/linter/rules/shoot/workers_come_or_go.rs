use crate::linter::rules::FindingBuilder;
use crate::linter::rules::shoot::view::ErrorView;

rule!(
    "shoot/workers-come-or-go",
    Static,
    Error,
    Fault,
    "An update adds worker pools to a workerless Shoot, or removes all worker pools."
);

pub(crate) fn report(view: &ErrorView<'_>, now: bool, mutator: bool) -> FindingBuilder {
    let mut message = if now {
        "worker pools cannot be added to an existing workerless Shoot".to_owned()
    } else {
        "an existing Shoot with worker pools cannot become workerless".to_owned()
    };
    if mutator {
        message.push_str(" (the API server fails with an internal error)");
    }
    view.report(message)
        .help("create a new Shoot; to remove all nodes temporarily, use hibernation")
}
