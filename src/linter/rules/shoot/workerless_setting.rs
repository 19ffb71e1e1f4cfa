use crate::linter::rules::FindingBuilder;
use crate::linter::rules::shoot::view::ErrorView;

rule!(
    "shoot/workerless-setting",
    Static,
    Error,
    Fault,
    "A workerless Shoot has a setting that requires worker pools."
);

pub(crate) fn report(view: &ErrorView<'_>, name: &str) -> FindingBuilder {
    let message = format!("`{name}` is not allowed in a Shoot without worker pools");
    view.report(message)
        .needs("spec.provider.workers")
        .help("remove it, or add a worker pool under `provider.workers`")
}
