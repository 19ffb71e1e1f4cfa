//! Decided by:
//!
//! - [`cpcap_gardener::shoot::pipeline::reject_worker_removal`]
//! - [`cpcap_gardener::shoot::versions::update::validate`]

use crate::rules::FindingBuilder;
use crate::rules::shoot::view::ErrorView;

rule! {
    name: "shoot/workers-come-or-go",
    summary: "An update adds worker pools to a workerless Shoot, or removes all worker pools.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    role: Update,
    check: ShootError,
}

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
