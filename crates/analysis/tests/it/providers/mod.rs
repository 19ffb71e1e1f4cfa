//! One module per provider, with a test for each rule in `docs/gardener/providers/README.md` and
//! the provider pages. Their tables refer to the tests by name.

mod alicloud;
mod aws;
mod azure;
mod equinixmetal;
mod gcp;
mod hcloud;
mod headers;
mod ionos;
mod ironcore;
mod ironcore_metal;
mod kubevirt;
mod local;
mod metal;
mod openstack;
mod run;
mod stackit;
mod vsphere;

use cpcap_gardener::provider::fault::WebhookError;

/// The `machineCapabilities` that most tests use.
pub const VOCABULARY: &str = "  machineCapabilities: \
    [{name: architecture, values: [amd64, arm64]}, {name: boot, values: [uefi, bios]}]\n";

/// The validating webhook's errors for a CloudProfile, as sorted `type field` strings. `core` is
/// the content of `spec`, and `config` that of `providerConfig` without its header.
#[track_caller]
pub fn validator(provider: &str, core: &str, config: &str) -> Vec<String> {
    run::on_profile(provider, core, config, |profile| {
        sorted(&profile.faults().unwrap_or_else(|error| panic!("{error:?}")))
    })
}

/// The errors of the validating webhook for a NamespacedCloudProfile under a parent.
#[track_caller]
pub fn child_validator(
    provider: &str,
    parent_core: &str,
    parent_config: &str,
    core: &str,
    config: &str,
) -> Vec<String> {
    run::on_child(provider, [parent_core, core], [parent_config, config], |child| {
        sorted(&child.faults().unwrap_or_else(|error| panic!("{error:?}")))
    })
}

fn sorted(problems: &[WebhookError<'_>]) -> Vec<String> {
    let mut found: Vec<String> = problems
        .iter()
        .map(|problem| format!("{} {}", problem.what.error().as_str(), problem.field))
        .collect();
    found.sort();
    found
}
