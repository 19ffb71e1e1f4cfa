use crate::check::rules::{FindingBuilder, ShootView, messages};
use crate::gardener::shoot::ShootError;

rule!(
    "provider/unsupported-pool-setting",
    Provider,
    Error,
    Fault,
    "A worker pool has a setting that the provider extension does not support."
);

pub(in crate::check::rules) fn field(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    field: &str,
) -> FindingBuilder {
    let why = format!(
        "{} sets `{field}`, which the extension does not support",
        view.describe_pool(fault)
    );
    report(fault, &why).help(format!("remove `{field}`"))
}

pub(in crate::check::rules) fn zones(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    zones: usize,
) -> FindingBuilder {
    let (pool, policy) = (view.describe_pool(fault), messages::quoted(fault.value));
    report(
        fault,
        &format!("{pool} is in {zones} zones, but the extension allows only one zone with server group policy {policy}"),
    )
    .help("create a pool for each zone, or choose another policy")
}

fn report(fault: &ShootError<'_>, why: &str) -> FindingBuilder {
    ShootView::report(
        fault,
        format!("{why}. The extension's webhook rejects the Shoot"),
    )
}
