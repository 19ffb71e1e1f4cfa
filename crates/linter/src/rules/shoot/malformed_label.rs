//! Decided by:
//!
//! - [`cpcap_gardener::shoot::statics::settings::validate_labels`]
//! - [`cpcap_gardener::shoot::statics::settings::validate_taints`]

use cpcap_base::model::name::NameFault;

use crate::rules::FindingBuilder;
use crate::rules::shoot::view::ErrorView;

rule! {
    name: "shoot/malformed-label",
    summary: "A worker pool has an invalid label, annotation or taint.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
    reads: Pool(&[]),
}

pub(crate) fn report_key(view: &ErrorView<'_>, noun: &str, reason: &NameFault) -> FindingBuilder {
    let article = if noun == "annotation" { "an" } else { "a" };
    let message =
        format!("{} is not valid as {article} {noun} key: it {reason}", view.quoted_value());
    view.report(message).help(
        "use up to 63 letters, digits, `-`, `_` and `.`, starting and ending with a letter or \
         digit, optionally prefixed with a domain and `/`",
    )
}

pub(crate) fn report_value(view: &ErrorView<'_>, reason: &NameFault) -> FindingBuilder {
    let message = format!("the value {} is invalid: it {reason}", view.quoted_value());
    view.report(message).help(
        "use up to 63 letters, digits, `-`, `_` and `.`, starting and ending with a letter or \
         digit. An empty value is also valid",
    )
}

pub(crate) fn report_too_long(view: &ErrorView<'_>, bytes: usize) -> FindingBuilder {
    let message = format!(
        "the annotations of {} total {bytes} bytes, which exceeds the limit of 262144",
        view.describe_pool()
    );
    view.report(message).help("keep large data in a ConfigMap or outside of the cluster")
}

pub(crate) fn report_reserved_taint(view: &ErrorView<'_>) -> FindingBuilder {
    let message = format!(
        "Gardener sets the taint {} itself while a node is not ready yet",
        view.quoted_value()
    );
    view.report(message)
        .help("remove it; to keep pods away from the pool, choose another key")
        .removable_item()
}
