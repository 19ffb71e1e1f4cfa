//! Decided by:
//!
//! - [`cpcap_gardener::provider::metal::shoots::check_pools`]
//! - [`cpcap_gardener::provider::openstack::shoots::check_server_group`]

use cpcap_base::message::Message;
use cpcap_gardener::shoot::ShootError;

use crate::rules::{FindingBuilder, ShootView, messages};

rule! {
    name: "provider/unsupported-pool-setting",
    summary: "A worker pool has a setting that the provider extension does not support.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    check: ShootError,
}

pub(in crate::rules) fn report_field(
    view: &ShootView<'_>,
    error: &ShootError<'_>,
    field: &str,
) -> FindingBuilder {
    let problem = format!(
        "{} sets `{field}`, which the extension does not support",
        view.describe_pool(error)
    );
    report(error, &problem).help(format!("remove `{field}`"))
}

pub(in crate::rules) fn report_zones(
    view: &ShootView<'_>,
    error: &ShootError<'_>,
    zones: usize,
) -> FindingBuilder {
    let pool = view.describe_pool(error);
    let policy = messages::quoted(error.value);
    let problem = format!(
        "{pool} is in {zones} zones, but the extension allows only one zone with server group \
         policy {policy}"
    );
    report(error, &problem).help("create a pool for each zone, or choose another policy")
}

fn report(error: &ShootError<'_>, problem: &str) -> FindingBuilder {
    ShootView::report(
        error,
        Message::new(problem).explain("The extension's webhook rejects the Shoot"),
    )
}
