use crate::base::source::Span;
use crate::check::rules::{FindingBuilder, ShootView};
use crate::gardener::shoot::ShootError;

rule!(
    "shoot/node-limit-exceeded",
    Admission,
    Error,
    Fault,
    "A Shoot's worker pools need more nodes than the profile allows."
);

pub(in crate::check::rules) fn report(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    minimum: i64,
    limit: i64,
    at: Span,
) -> FindingBuilder {
    let message = format!(
        "the pool minimums add up to {minimum} nodes, but {} allows {limit} per Shoot",
        view.profile_name()
    );
    let help = "lower the `minimum` of one or more pools; their `maximum` values do not count \
                towards the limit";
    let report = ShootView::report(fault, message).help(help);
    view.label_in_profile(report, at, "the limit")
}
