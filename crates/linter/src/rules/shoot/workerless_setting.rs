//! Decided by:
//!
//! - [`cpcap_gardener::shoot::statics::validate_provider`]
//! - [`cpcap_gardener::shoot::validation::table::FieldRequirement::check`]

use crate::rules::FindingBuilder;
use crate::rules::shoot::view::ErrorView;

rule! {
    name: "shoot/workerless-setting",
    summary: "A workerless Shoot has a setting that requires worker pools.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
}

pub(crate) fn report(view: &ErrorView<'_>, name: &str) -> FindingBuilder {
    let message = format!("`{name}` is not allowed in a Shoot without worker pools");
    view.report(message)
        .needs("spec.provider.workers")
        .help("remove it, or add a worker pool under `provider.workers`")
}
