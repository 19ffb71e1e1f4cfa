//! The tables of the Shoot fields whose change reaches the nodes. Each provider's module adds its own.
//!
//! Versions, sizes, operations and profile fields are compared in `compare`.

use serde_json::Value as Json;

use super::change::NodeEffect::{self, Replace, RestartKubelet, Unknown, Update};
use super::state::PoolView;
use super::values;
use crate::provider::node_rules::{NodeRules, NodeTrigger, TriggerField};
use Section::{Cluster, Kubelet, Pool};
use cpcap_base::model::cursor::Cursor;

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
    /// `None` if cpcap does not know the provider.
    pub rules: Option<&'static NodeRules>,
    /// The new Kubernetes minor version. If it changed, the pool is updated in any case.
    pub minor: u64,
}

#[derive(Clone, Copy)]
pub(super) struct Trigger {
    pub section: Section,
    /// Empty for the whole section.
    pub path: &'static str,
    pub effect: NodeEffect,
    applies: fn(&PoolPair<'_, '_>) -> bool,
    value: TriggerValue,
}

#[derive(Clone, Copy)]
enum TriggerValue {
    Core(fn(Cursor<'_>, &PoolView<'_, '_>) -> Json),
    Provider(fn(Cursor<'_>) -> Json),
}

const fn row(
    section: Section,
    path: &'static str,
    effect: NodeEffect,
    applies: fn(&PoolPair<'_, '_>) -> bool,
    value: fn(Cursor<'_>, &PoolView<'_, '_>) -> Json,
) -> Trigger {
    Trigger { section, path, effect, applies, value: TriggerValue::Core(value) }
}

const LOCAL_DNS: &str = "systemComponents.nodeLocalDNS.enabled";
const INFRASTRUCTURE: &str = "provider.infrastructureConfig";

#[rustfmt::skip]
const CORE: &[Trigger] = &[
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
];

#[rustfmt::skip]
const UNKNOWN_PROVIDER: &[Trigger] = &[
    row(Pool, "providerConfig", Unknown, always, values::as_written),
    row(Pool, "dataVolumes", Unknown, always, values::without_empty),
    row(Pool, "volume.encrypted", Unknown, always, values::as_written),
    row(Cluster, INFRASTRUCTURE, Unknown, always, values::as_written),
];

/// The changes that keep the nodes.
#[rustfmt::skip]
const RESTARTS: &[Trigger] = &[
    row(Kubelet, "", RestartKubelet, always, values::other_kubelet_settings),
    row(Pool, "labels", RestartKubelet, always, values::kubelet_labels),
    row(Pool, "taints", RestartKubelet, always, values::without_empty),
    row(Pool, "systemComponents", RestartKubelet, always, values::system_components),
    row(Pool, "cri.containerRuntimes", RestartKubelet, always, values::without_empty),
    row(Pool, "caBundle", RestartKubelet, always, values::as_written),
    row(Cluster, LOCAL_DNS, RestartKubelet, always, values::as_flag),
    row(Cluster, "kubernetes.kubeControllerManager.nodeMonitorGracePeriod", RestartKubelet, always, values::grace_period),
];

/// Returns the triggers that apply to a pool: those of Gardener and of its provider.
pub(super) fn list_triggers(pair: PoolPair<'_, '_>) -> Vec<Trigger> {
    let mut triggers = CORE.to_vec();
    match pair.rules.and_then(|rules| rules.triggers) {
        Some(provider_triggers) => {
            // A version that cannot be read counts as the newest.
            let minor = pair.minor.min(u64::MAX - 1);
            let applicable =
                provider_triggers.iter().filter(|trigger| trigger.minors.contains(&minor));
            triggers.extend(applicable.map(Trigger::from_provider));
        }
        None => triggers.extend_from_slice(UNKNOWN_PROVIDER),
    }
    triggers.extend_from_slice(RESTARTS);
    triggers.retain(|trigger| (trigger.applies)(&pair));
    triggers
}

impl Trigger {
    fn from_provider(trigger: &NodeTrigger) -> Self {
        let value = TriggerValue::Provider(trigger.value);
        match trigger.field {
            TriggerField::Pool(path) => {
                Self { section: Pool, path, effect: Replace, applies: is_rolling, value }
            }
            TriggerField::UpdatablePool(path) => {
                Self { section: Pool, path, effect: Update, applies: always, value }
            }
            TriggerField::Cluster(path) => {
                Self { section: Cluster, path, effect: Replace, applies: is_rolling, value }
            }
        }
    }

    /// Reduces the field to what Gardener compares.
    pub(super) fn reduce(&self, field: Cursor<'_>, pool: &PoolView<'_, '_>) -> Json {
        match self.value {
            TriggerValue::Core(reduce) => reduce(field, pool),
            TriggerValue::Provider(reduce) => reduce(field),
        }
    }
}

fn always(_: &PoolPair<'_, '_>) -> bool {
    true
}

fn is_rolling(pair: &PoolPair<'_, '_>) -> bool {
    !pair.new.state.is_in_place()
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
