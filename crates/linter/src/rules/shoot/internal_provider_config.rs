//! Decided by [`cpcap_gardener::shoot::admission::reject_internal_version`].

use crate::rules::FindingBuilder;
use crate::rules::shoot::view::ErrorView;

rule! {
    name: "shoot/internal-provider-config",
    summary: "A provider-specific section of a Shoot uses an internal API version.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
}

pub(crate) fn report(view: &ErrorView<'_>) -> FindingBuilder {
    let message = format!("{} is an internal API version", view.quoted_value());

    view.report(message)
        .help("write a version that the provider extension publishes, such as `v1alpha1`")
}
