//! Decided by:
//!
//! - [`cpcap_gardener::shoot::admission::validate_kubernetes_version`]
//! - [`cpcap_gardener::shoot::admission::validate`]

use crate::rules::shoot::versions;
use crate::rules::shoot::view::ErrorView;
use crate::rules::{FindingBuilder, messages};

rule! {
    name: "shoot/unknown-kubernetes-version",
    summary: "A Shoot uses a Kubernetes version that is not in the profile.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
    reads: Lookup { spec: &["spec.kubernetes"], pool: &["kubernetes"] },
}

pub(crate) fn report(view: &ErrorView<'_>, supported: &[&str]) -> FindingBuilder {
    let owner = view.pool_suffix();
    let message = format!(
        "{} does not have the Kubernetes version {}{owner}",
        view.profile_name(),
        view.quoted_value()
    );
    let usable = versions::list_usable(view);
    let intended =
        messages::unique_closest_match(view.value(), usable.iter().map(|entry| *entry.version));
    let help = versions::describe_choices(view, supported);
    let report = view.report(message).help(format!("{}{help}", messages::did_you_mean(intended)));
    view.propose_reference(report, intended)
}

pub(crate) fn report_malformed(view: &ErrorView<'_>) -> FindingBuilder {
    let message = format!(
        "{} is not a version, so cpcap did not check the worker pools",
        view.quoted_value()
    );
    view.report(message).help("write a full version, such as `1.33.1`")
}
