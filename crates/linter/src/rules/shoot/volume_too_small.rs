//! Decided by [`cpcap_gardener::shoot::admission::pool::PoolAdmission::validate_volume`].

use cpcap_base::source::Span;

use crate::rules::shoot::view::ErrorView;
use crate::rules::{FindingBuilder, messages};

rule! {
    name: "shoot/volume-too-small",
    summary: "A root volume is smaller than its machine type or volume type requires.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
    reads: Lookup { spec: &[], pool: &["machine", "volume"] },
}

pub(crate) fn report(
    view: &ErrorView<'_>,
    minimum: &str,
    span: Span,
    by_machine_type: bool,
) -> Option<FindingBuilder> {
    let worker = view.pool()?;
    let required_by = if by_machine_type {
        format!("machine type {}", messages::quoted(*worker.machine_type))
    } else {
        format!("volume type {}", messages::quoted(worker.volume_type().map_or("", |name| *name)))
    };
    let message = format!(
        "a root volume of {} is too small: {required_by} needs at least {}",
        view.quoted_value(),
        messages::quoted(minimum)
    );
    let report = view.report(message).help(format!("write `size: {minimum}` or more"));
    let report = view.suggest_value(report, Some(minimum));
    Some(view.label_in_profile(report, span, "minimum size"))
}
