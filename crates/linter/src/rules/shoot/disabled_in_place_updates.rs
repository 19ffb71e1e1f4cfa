//! Decided by [`cpcap_gardener::shoot::statics::pool::validate_strategy`].

use crate::rules::FindingBuilder;
use crate::rules::shoot::view::ErrorView;

rule! {
    name: "shoot/disabled-in-place-updates",
    summary: "A worker pool uses in-place updates while their feature gate is disabled.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
}

pub(crate) fn report(view: &ErrorView<'_>) -> FindingBuilder {
    let message = format!(
        "{} uses in-place updates, but the feature gate `InPlaceNodeUpdates` is disabled",
        view.describe_pool()
    );
    let help = "use `AutoRollingUpdate`. If your Gardener installation enables the gate, pass \
                `--feature-gate InPlaceNodeUpdates=true`";
    view.report(message).help(help)
}
