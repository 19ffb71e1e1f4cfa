use crate::check::rules::{FindingBuilder, ShootView};
use crate::gardener::shoot::ShootError;

rule!(
    "shoot/workerless-setting",
    Static,
    Error,
    Fault,
    "A workerless Shoot has a setting that requires worker pools."
);

pub(in crate::check::rules) fn report(fault: &ShootError<'_>, name: &str) -> FindingBuilder {
    let message = format!("`{name}` is not allowed in a Shoot without worker pools");
    ShootView::report(fault, message)
        .needs("spec.provider.workers")
        .help("remove it, or add a worker pool under `provider.workers`")
}
