//! Decided by [`cpcap_gardener::shoot::statics::counts::validate_budgets`].

use cpcap_gardener::shoot::RolloutBudgetError;

use crate::rules::FindingBuilder;
use crate::rules::shoot::view::ErrorView;

rule! {
    name: "shoot/bad-rollout-budget",
    summary: "A worker pool has an invalid `maxSurge` or `maxUnavailable`.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
}

pub(crate) fn report(
    view: &ErrorView<'_>,
    name: &str,
    reason: RolloutBudgetError,
) -> FindingBuilder {
    let pool = view.describe_pool();
    let (message, help) = match reason {
        RolloutBudgetError::Malformed => (
            format!("`{name}` of {pool} is neither a number of nodes nor a percentage"),
            "use a non-negative number or percentage, such as `1` or `10%`",
        ),
        RolloutBudgetError::TooMuch => {
            (format!("`{name}` of {pool} exceeds 100%"), "write at most `100%`")
        }
        RolloutBudgetError::Manual => (
            format!("{pool} is updated manually, so `{name}` is not allowed"),
            "remove `maxSurge` and `maxUnavailable`, or use `AutoInPlaceUpdate`",
        ),
        RolloutBudgetError::BothZero => (
            format!(
                "`maxSurge` and `maxUnavailable` of {pool} are both zero, so no node could ever \
                 be replaced"
            ),
            "set at least one of them to 1 or more; rolling updates default to `maxSurge: 1` and \
             `maxUnavailable: 0`",
        ),
    };
    view.report(message).help(help)
}
