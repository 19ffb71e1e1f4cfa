use crate::check::rules::{Report, ShootView};
use crate::gardener::shoot::Fault;

rule!(
    "shoot/workerless-setting",
    Static,
    Error,
    Fault,
    "A workerless Shoot has a setting that requires worker pools."
);

pub(in crate::check::rules) fn report(fault: &Fault<'_>, name: &str) -> Report {
    let message = format!("`{name}` is not allowed in a Shoot without worker pools");
    ShootView::report(fault, message)
        .needs("spec.provider.workers")
        .help("remove it, or add a worker pool under `provider.workers`")
}
