//! Decided by:
//!
//! - [`cpcap_gardener::shoot::statics::pool::validate_volume_size`]
//! - [`cpcap_gardener::shoot::statics::pool::validate_volumes`]

use crate::rules::shoot::view::ErrorView;
use crate::rules::{FindingBuilder, messages};

rule! {
    name: "shoot/malformed-volume",
    summary: "A worker pool has an invalid volume size or references an unknown volume.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
    reads: Pool(&[]),
}

pub(crate) fn report_size(view: &ErrorView<'_>) -> FindingBuilder {
    let message = format!(
        "invalid volume size {}: it must be a whole number of gibibytes",
        view.quoted_value()
    );
    view.report(message).help("use a size such as `50Gi`")
}

pub(crate) fn report_unknown_name(view: &ErrorView<'_>, names: &[&str]) -> FindingBuilder {
    let help = if names.is_empty() {
        "remove the field: the pool has no data volumes".to_owned()
    } else {
        let near =
            messages::did_you_mean(messages::closest_matches(view.value(), names.iter().copied()));
        format!("{near}available: {}", messages::quoted_list(names.iter().copied()))
    };
    let message = format!("{} has no data volume {}", view.describe_pool(), view.quoted_value());
    let report = view.report(message).help(help);
    if names.is_empty() {
        return report.removable();
    }
    view.suggest_closest(report, names.iter().copied())
}
