//! The table of the Shoot fields whose change reaches the nodes.
//!
//! Versions, sizes, operations and profile fields are compared in `compare`.

use serde_json::Value as Json;

use super::change::NodeEffect::{self, Replace, RestartKubelet, Unknown, Update};
use super::state::PoolView;
use super::values;
use crate::base::model::cursor::Cursor;
use Section::{Cluster, Kubelet, Pool};

/// Where the path of a trigger starts.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Section {
    /// The Shoot's `spec`.
    Cluster,
    Pool,
    /// The pool's effective kubelet settings.
    Kubelet,
}

/// The old and the new revision of a pool.
#[derive(Clone, Copy)]
pub(super) struct PoolPair<'s, 'a> {
    pub old: PoolView<'s, 'a>,
    pub new: PoolView<'s, 'a>,
    pub provider: &'a str,
    /// The new Kubernetes minor version. If it changed, the pool is updated in any case.
    pub minor: u64,
}

pub(super) struct Trigger {
    pub section: Section,
    /// Empty for the whole section.
    pub path: &'static str,
    pub effect: NodeEffect,
    pub applies: fn(&PoolPair<'_, '_>) -> bool,
    /// Reduces the field to what Gardener compares.
    pub value: fn(Cursor<'_>, &PoolView<'_, '_>) -> Json,
}

const fn row(
    section: Section,
    path: &'static str,
    effect: NodeEffect,
    applies: fn(&PoolPair<'_, '_>) -> bool,
    value: fn(Cursor<'_>, &PoolView<'_, '_>) -> Json,
) -> Trigger {
    Trigger { section, path, effect, applies, value }
}

const LOCAL_DNS: &str = "systemComponents.nodeLocalDNS.enabled";
const INFRASTRUCTURE: &str = "provider.infrastructureConfig";

#[rustfmt::skip]
pub(super) const TRIGGERS: &[Trigger] = &[
    // Core Gardener
    row(Pool, "machine.type", Replace, is_rolling, values::as_written),
    row(Pool, "volume.size", Replace, is_rolling, values::as_written),
    row(Pool, "volume.type", Replace, is_rolling, values::as_written),
    row(Pool, "cri.name", Replace, is_rolling, values::cri_name),
    row(Kubelet, "kubeReserved", Update, |pair| !reserves_for_system(pair), values::kube_reserved),
    row(Kubelet, "", Update, reserves_for_system, values::total_reserved),
    row(Kubelet, "evictionHard", Update, always, values::without_nulls),
    row(Kubelet, "cpuManagerPolicy", Update, always, values::as_written),
    row(Cluster, LOCAL_DNS, Replace, changes_dns_flag, values::as_flag),
    row(Cluster, "kubernetes.kubeProxy", Replace, |pair| changes_dns_flag(pair) && changes_ipvs(pair), values::kube_proxy),

    // Providers
    row(Pool, "volume.encrypted", Update, |pair| pair.provider == "aws", values::as_written),
    row(Pool, "dataVolumes", Replace, |pair| rolls_on(pair, "aws"), values::aws_data_volumes),
    row(Pool, "dataVolumes", Replace, |pair| rolls_on(pair, "azure"), values::azure_data_volumes),
    row(Pool, "dataVolumes", Replace, |pair| rolls_on(pair, "gcp"), values::gcp_data_volumes),
    row(Pool, "providerConfig", Replace, |pair| rolls_on(pair, "aws") && !compares_json(pair), values::aws_config),
    row(Pool, "providerConfig", Replace, |pair| rolls_on(pair, "azure") && !compares_json(pair), values::azure_config),
    row(Pool, "providerConfig", Replace, |pair| rolls_on(pair, "gcp") && !compares_json(pair), values::gcp_config),
    row(Pool, "providerConfig", Replace, |pair| is_rolling(pair) && compares_json(pair), values::config_as_json),
    row(Pool, "providerConfig", Replace, |pair| rolls_on(pair, "openstack"), values::openstack_config),
    row(Cluster, "provider.infrastructureConfig.identity", Replace, |pair| rolls_on(pair, "azure"), values::azure_identity),
    row(Pool, "providerConfig", Unknown, has_unknown_provider, values::as_written),
    row(Pool, "dataVolumes", Unknown, has_unknown_provider, values::without_empty),
    row(Pool, "volume.encrypted", Unknown, has_unknown_provider, values::as_written),
    row(Cluster, INFRASTRUCTURE, Unknown, has_unknown_provider, values::as_written),

    // Changes that keep the nodes
    row(Kubelet, "", RestartKubelet, always, values::other_kubelet_settings),
    row(Pool, "labels", RestartKubelet, always, values::kubelet_labels),
    row(Pool, "taints", RestartKubelet, always, values::without_empty),
    row(Pool, "systemComponents", RestartKubelet, always, values::system_components),
    row(Pool, "cri.containerRuntimes", RestartKubelet, always, values::without_empty),
    row(Pool, "caBundle", RestartKubelet, always, values::as_written),
    row(Cluster, LOCAL_DNS, RestartKubelet, always, values::as_flag),
    row(Cluster, "kubernetes.kubeControllerManager.nodeMonitorGracePeriod", RestartKubelet, always, values::grace_period),
];

fn always(_: &PoolPair<'_, '_>) -> bool {
    true
}

fn is_rolling(pair: &PoolPair<'_, '_>) -> bool {
    !pair.new.state.is_in_place()
}

fn rolls_on(pair: &PoolPair<'_, '_>, provider: &str) -> bool {
    pair.provider == provider && is_rolling(pair)
}

fn has_unknown_provider(pair: &PoolPair<'_, '_>) -> bool {
    !matches!(pair.provider, "aws" | "azure" | "gcp" | "openstack")
}

/// Whether the extension compares `providerConfig` as JSON instead of field by field.
fn compares_json(pair: &PoolPair<'_, '_>) -> bool {
    match pair.provider {
        "aws" => pair.minor < 34,
        "azure" | "gcp" => pair.minor < 35,
        _ => false,
    }
}

fn reserves_for_system(pair: &PoolPair<'_, '_>) -> bool {
    [pair.old, pair.new].iter().any(|pool| pool.kubelet().field("systemReserved").is_set())
}

/// From Kubernetes 1.34, node-local DNS is switched without a rollout, except with IPVS.
fn changes_dns_flag(pair: &PoolPair<'_, '_>) -> bool {
    let [old, new] = [pair.old, pair.new].map(|pool| {
        *pool.shoot.spec(LOCAL_DNS).boolean() == Some(true) && (pair.minor < 34 || uses_ipvs(&pool))
    });
    is_rolling(pair) && old != new
}

fn changes_ipvs(pair: &PoolPair<'_, '_>) -> bool {
    pair.minor >= 34 && uses_ipvs(&pair.old) != uses_ipvs(&pair.new)
}

fn uses_ipvs(pool: &PoolView<'_, '_>) -> bool {
    let proxy = pool.shoot.spec("kubernetes.kubeProxy");
    proxy.field("enabled").boolean().unwrap_or(true) && *proxy.field("mode").string() == "IPVS"
}
