//! Reduces each trigger field to the value that Gardener compares.

use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::duration::Duration;
use cpcap_base::model::quantity::Quantity;
use serde_json::{Map, Value as Json, json};

use super::state::PoolView;
use crate::provider::node_rules::{prune_empty, to_json};

const RESOURCES: [&str; 4] = ["cpu", "memory", "pid", "ephemeralStorage"];
const RESERVED_DEFAULTS: [(&str, &str); 3] = [("cpu", "80m"), ("memory", "1Gi"), ("pid", "20k")];

/// Kubelet settings that are triggers of their own, or that have no effect.
const SEPARATE_KUBELET_SETTINGS: [&str; 6] = [
    "kubeReserved",
    "systemReserved",
    "evictionHard",
    "cpuManagerPolicy",
    "imageMinimumGCAge",
    "imageMaximumGCAge",
];

/// The `kubernetes.io` labels that kubelet may set, besides those in its two namespaces.
const KUBELET_LABELS: [&str; 10] = [
    "kubernetes.io/arch",
    "kubernetes.io/hostname",
    "kubernetes.io/os",
    "beta.kubernetes.io/arch",
    "beta.kubernetes.io/instance-type",
    "beta.kubernetes.io/os",
    "failure-domain.beta.kubernetes.io/region",
    "failure-domain.beta.kubernetes.io/zone",
    "topology.kubernetes.io/region",
    "topology.kubernetes.io/zone",
];

pub(super) fn as_written(field: Cursor<'_>, _: &PoolView<'_, '_>) -> Json {
    to_json(field)
}

pub(super) fn without_empty(field: Cursor<'_>, _: &PoolView<'_, '_>) -> Json {
    prune_empty(to_json(field))
}

/// Unlike [`without_empty`], distinguishes an empty section from none.
pub(super) fn without_nulls(field: Cursor<'_>, _: &PoolView<'_, '_>) -> Json {
    let mut value = to_json(field);
    if let Json::Object(fields) = &mut value {
        fields.retain(|_, value| !value.is_null());
    }
    value
}

pub(super) fn as_flag(field: Cursor<'_>, _: &PoolView<'_, '_>) -> Json {
    field.boolean().unwrap_or(false).into()
}

pub(super) fn cri_name(field: Cursor<'_>, _: &PoolView<'_, '_>) -> Json {
    field.optional_string().unwrap_or("containerd").into()
}

pub(super) fn kube_proxy(proxy: Cursor<'_>, _: &PoolView<'_, '_>) -> Json {
    json!({
        "enabled": proxy.field("enabled").boolean().unwrap_or(true),
        "mode": proxy.field("mode").optional_string().unwrap_or("IPTables"),
    })
}

pub(super) fn system_components(section: Cursor<'_>, _: &PoolView<'_, '_>) -> Json {
    json!({"allow": section.field("allow").boolean().unwrap_or(!section.is_set())})
}

/// Kubelet derives its reporting interval from the period, up to a limit.
pub(super) fn grace_period(period: Cursor<'_>, _: &PoolView<'_, '_>) -> Json {
    const SECOND: i64 = 1_000_000_000;
    let nanoseconds = period.duration().map_or(40 * SECOND, Duration::nanoseconds);
    format!("{}s", nanoseconds.min(46 * SECOND) as f64 / SECOND as f64).into()
}

/// Quantities in canonical form. Only the cluster-wide section is defaulted.
pub(super) fn kube_reserved(reserved: Cursor<'_>, pool: &PoolView<'_, '_>) -> Json {
    let mut fields = Map::new();
    if !pool.has_own_kubelet() {
        fields.extend(RESERVED_DEFAULTS.map(|(name, value)| (name.to_owned(), value.into())));
    } else if !reserved.is_set() {
        return Json::Null;
    }
    for name in RESOURCES {
        if let Some(quantity) = reserved.field(name).quantity().value {
            fields.insert(name.to_owned(), quantity.to_string().into());
        }
    }
    fields.into()
}

/// The sums of `kubeReserved` and `systemReserved`, as a list because no single field has them.
pub(super) fn total_reserved(kubelet: Cursor<'_>, pool: &PoolView<'_, '_>) -> Json {
    let reserved = kube_reserved(kubelet.field("kubeReserved"), pool);
    let totals = RESOURCES.map(|name| {
        let kube = reserved[name].as_str().and_then(|text| Quantity::parse(text).ok());
        let system = kubelet.field("systemReserved").field(name).quantity().value;
        let parts = kube.iter().chain(&system).filter_map(Quantity::nano_units);
        parts.fold(0, i128::saturating_add).to_string()
    });
    json!({"kubeReserved": totals})
}

/// The settings that only restart kubelet. Those that spell out a default are left out.
pub(super) fn other_kubelet_settings(kubelet: Cursor<'_>, _: &PoolView<'_, '_>) -> Json {
    let pulls_in_parallel = kubelet.field("maxParallelImagePulls").integer().unwrap_or(0) > 1;
    let is_default = |name: &str, field: Cursor<'_>| match name {
        "maxPods" => *field.integer() == Some(110),
        "imageGCHighThresholdPercent" => *field.integer() == Some(50),
        "imageGCLowThresholdPercent" => *field.integer() == Some(40),
        "failSwapOn" | "cpuCFSQuota" => *field.boolean() == Some(true),
        "serializeImagePulls" => *field.boolean() == Some(!pulls_in_parallel),
        _ => false,
    };
    let settings = kubelet
        .map(|name, field| (*name, field))
        .value
        .into_iter()
        .filter(|(name, field)| {
            !SEPARATE_KUBELET_SETTINGS.contains(name) && !is_default(name, *field)
        })
        .map(|(name, field)| {
            // An export spells `4m` as `4m0s`.
            let duration = field.duration().map(|value| value.to_string().into());
            (name, duration.unwrap_or_else(|| to_json(field)))
        });
    prune_empty(settings.collect())
}

/// The labels that kubelet sets itself. The others are set through the API server.
pub(super) fn kubelet_labels(labels: Cursor<'_>, _: &PoolView<'_, '_>) -> Json {
    let is_set_by_kubelet = |key: &str| {
        let namespace = key.split_once('/').map_or("", |(namespace, _)| namespace);
        let is_in = |domain: &str| {
            let subdomain = namespace.strip_suffix(domain);
            subdomain.is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
        };
        !is_in("kubernetes.io") && !is_in("k8s.io")
            || is_in("kubelet.kubernetes.io")
            || is_in("node.kubernetes.io")
            || KUBELET_LABELS.contains(&key)
    };
    let labels = labels.map(|key, value| (*key, *value.string())).value;
    let labels = labels.into_iter().filter(|(key, _)| is_set_by_kubelet(key));
    labels.collect()
}
