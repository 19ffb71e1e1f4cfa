//! Decided by [`cpcap_gardener::shoot::statics::counts::validate`].

use cpcap_base::source::Span;

use crate::rules::FindingBuilder;
use crate::rules::shoot::view::ErrorView;

rule! {
    name: "shoot/bad-node-count",
    summary: "A worker pool's `minimum` or `maximum` is negative, or `minimum` exceeds `maximum`.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
    reads: Pool(&["minimum", "maximum"]),
}

pub(crate) fn report_negative(view: &ErrorView<'_>, name: &str) -> FindingBuilder {
    let message = format!("the `{name}` of {} is negative", view.describe_pool());
    view.report(message).help("set a node count of 0 or more")
}

pub(crate) fn report_maximum_below_minimum(
    view: &ErrorView<'_>,
    minimum: i64,
    span: Span,
) -> FindingBuilder {
    let message =
        format!("the `maximum` of {} is below its `minimum` of {minimum}", view.describe_pool());
    let report = view
        .report(message)
        .help(format!("raise `maximum` to {minimum} or more, or lower `minimum`"));
    report.also(span, "the minimum")
}
