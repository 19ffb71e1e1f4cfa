use crate::base::source::Span;
use crate::check::rules::{FindingBuilder, ShootView};
use crate::gardener::shoot::ShootError;

rule!(
    "shoot/bad-node-count",
    Static,
    Error,
    Fault,
    "A worker pool's `minimum` or `maximum` is negative, or `minimum` exceeds `maximum`.",
    reads: Pool(&["minimum", "maximum"])
);

pub(in crate::check::rules) fn negative(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    name: &str,
) -> FindingBuilder {
    let message = format!("the `{name}` of {} is negative", view.describe_pool(fault));
    ShootView::report(fault, message).help("set a node count of 0 or more")
}

pub(in crate::check::rules) fn swapped(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    minimum: i64,
    at: Span,
) -> FindingBuilder {
    let message = format!(
        "the `maximum` of {} is below its `minimum` of {minimum}",
        view.describe_pool(fault)
    );
    let report = ShootView::report(fault, message).help(format!(
        "raise `maximum` to {minimum} or more, or lower `minimum`"
    ));
    report.also(at, "the minimum")
}
