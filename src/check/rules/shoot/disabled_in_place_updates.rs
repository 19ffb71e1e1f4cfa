use crate::check::rules::{FindingBuilder, ShootView};
use crate::gardener::shoot::ShootError;

rule!(
    "shoot/disabled-in-place-updates",
    Static,
    Error,
    Fault,
    "A worker pool uses in-place updates while their feature gate is disabled."
);

pub(in crate::check::rules) fn report(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
) -> FindingBuilder {
    let message = format!(
        "{} uses in-place updates, but the feature gate `InPlaceNodeUpdates` is disabled",
        view.describe_pool(fault)
    );
    let help = "use `AutoRollingUpdate`. If your Gardener installation enables the gate, pass \
                `--feature-gate InPlaceNodeUpdates=true`";
    ShootView::report(fault, message).help(help)
}
