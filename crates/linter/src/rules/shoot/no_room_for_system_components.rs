//! Decided by [`cpcap_gardener::shoot::statics::system::validate`].

use cpcap_base::model::path::FieldPath;

use crate::rules::shoot::view::ErrorView;
use crate::rules::{FindingBuilder, ShootView, messages};

rule! {
    name: "shoot/no-room-for-system-components",
    summary: "A Shoot's worker pools cannot run its system components.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
}

pub(crate) fn report_no_pool(view: &ErrorView<'_>) -> Option<FindingBuilder> {
    let message = "no worker pool can run system components such as cluster DNS: each pool \
         disallows them or has `maximum: 0`";
    let help = "set `systemComponents.allow: true` on a pool whose `maximum` is above 0. Note \
     that `systemComponents: {}` means `allow: false`";
    is_certain(view).then(|| view.report(message).help(help))
}

pub(crate) fn report_too_few_nodes(
    view: &ErrorView<'_>,
    zones: usize,
    pools: &[&str],
) -> Option<FindingBuilder> {
    let pools_named = if pools.len() == 1 {
        view.describe_pool()
    } else {
        format!("none of the pools {}", messages::quoted_list(pools.iter().copied()))
    };
    let verb = if pools.len() == 1 { "cannot" } else { "can" };
    let message = format!(
        "{pools_named} {verb} have a node in each of the {zones} zones, but system components \
         spread over all zones"
    );
    let help = format!(
        "raise a pool's `maximum` to at least {zones}, use fewer zones, or allow system \
         components on another pool"
    );
    is_certain(view).then(|| view.report(message).help(help))
}

/// Whether all pool fields were decoded. An undecodable one could be the real cause.
fn is_certain(view: &ShootView<'_>) -> bool {
    let is_pool_field = |field: &FieldPath| field.after(["spec", "provider", "workers"]).is_some();
    !view.item.shape.iter().any(|problem| is_pool_field(&problem.field))
}
