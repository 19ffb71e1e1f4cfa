//! Decided by [`cpcap_gardener::shoot::admission::validate_node_limit`].

use cpcap_base::source::Span;

use crate::rules::FindingBuilder;
use crate::rules::shoot::view::ErrorView;

rule! {
    name: "shoot/node-limit-exceeded",
    summary: "A Shoot's worker pools need more nodes than the profile allows.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
}

pub(crate) fn report(view: &ErrorView<'_>, minimum: i64, limit: i64, span: Span) -> FindingBuilder {
    let message = format!(
        "the pool minimums add up to {minimum} nodes, but {} allows {limit} per Shoot",
        view.profile_name()
    );
    let help = "lower the `minimum` of one or more pools; their `maximum` values do not count \
                towards the limit";
    let report = view.report(message).help(help);
    view.label_in_profile(report, span, "the limit")
}
