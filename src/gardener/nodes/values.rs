//! Reduces each trigger field to the value that Gardener compares.

use serde_json::{Map, Value as Json, json};

use super::state::PoolView;
use crate::base::model::cursor::Cursor;
use crate::base::model::duration::Duration;
use crate::base::model::quantity::Quantity;
use crate::base::sort::StableSort as _;
use crate::gardener::apply::field_at;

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

fn to_json(field: Cursor<'_>) -> Json {
    let node = field.node();
    node.map_or(Json::Null, |node| field.tree().to_json(node))
}

/// Removes nulls, empty lists and empty maps from the maps in `value`.
fn prune_empty(value: Json) -> Json {
    match value {
        Json::Object(fields) => {
            let fields = fields.into_iter().map(|(key, value)| (key, prune_empty(value)));
            let fields: Map<_, _> = fields.filter(|(_, value)| !value.is_null()).collect();
            (!fields.is_empty()).then_some(fields).into()
        }
        Json::Array(items) if items.is_empty() => Json::Null,
        Json::Array(items) => items.into_iter().map(prune_empty).collect(),
        scalar => scalar,
    }
}

/// Removes the field at a JSON pointer's `parent`.
fn remove_field(value: &mut Json, parent: &str, key: &str) {
    if let Some(Json::Object(fields)) = value.pointer_mut(parent) {
        fields.remove(key);
    }
}

fn entries_mut<'j>(
    config: &'j mut Json,
    list: &str,
) -> impl Iterator<Item = &'j mut Map<String, Json>> + use<'j> {
    let items = config.get_mut(list).and_then(Json::as_array_mut);
    items.into_iter().flatten().filter_map(Json::as_object_mut)
}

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
        let own = reserved[name].as_str().and_then(|text| Quantity::parse(text).ok());
        let system = kubelet.field("systemReserved").field(name).quantity().value;
        let parts = own.iter().chain(&system).filter_map(Quantity::nano_units);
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

fn data_volumes(volumes: Cursor<'_>, fields: &[&str], sorts_by_name: bool) -> Json {
    let mut volumes = volumes.list(|volume| volume).value;
    if sorts_by_name {
        volumes.stable_sort_by_key(|volume| *volume.field("name").string());
    }
    let select = |volume: Cursor<'_>| -> Json {
        fields.iter().map(|name| to_json(volume.field(name))).collect()
    };
    (!volumes.is_empty()).then(|| volumes.into_iter().map(select).collect::<Json>()).into()
}

pub(super) fn aws_data_volumes(volumes: Cursor<'_>, _: &PoolView<'_, '_>) -> Json {
    data_volumes(volumes, &["size", "type", "encrypted"], false)
}

pub(super) fn azure_data_volumes(volumes: Cursor<'_>, _: &PoolView<'_, '_>) -> Json {
    data_volumes(volumes, &["size", "type"], true)
}

pub(super) fn gcp_data_volumes(volumes: Cursor<'_>, _: &PoolView<'_, '_>) -> Json {
    data_volumes(volumes, &["name", "size", "type"], true)
}

pub(super) fn azure_identity(identity: Cursor<'_>, _: &PoolView<'_, '_>) -> Json {
    let fields = ["name", "resourceGroup"].map(|name| (name, to_json(identity.field(name))));
    prune_empty(fields.into_iter().collect())
}

/// A worker config as extensions compare it for older Kubernetes versions.
pub(super) fn config_as_json(config: Cursor<'_>, _: &PoolView<'_, '_>) -> Json {
    let mut value = to_json(config);
    remove_field(&mut value, "/nodeTemplate", "virtualCapacity");
    if value["nodeTemplate"].as_object().is_some_and(Map::is_empty) {
        remove_field(&mut value, "", "nodeTemplate");
    }
    value
}

/// The values in a worker config. The `sections` count even if they are empty.
fn config_values(config: Cursor<'_>, sections: &[&str], adjust: fn(&mut Json)) -> Json {
    let mut value = to_json(config);
    remove_field(&mut value, "", "apiVersion");
    remove_field(&mut value, "", "kind");
    remove_field(&mut value, "/nodeTemplate", "virtualCapacity");
    let capacity = field_at(config, "nodeTemplate.capacity");
    if let Some(Json::Object(amounts)) = value.pointer_mut("/nodeTemplate/capacity") {
        for (name, amount) in amounts {
            let quantity = capacity.field(name).quantity().value;
            if let Some(units) = quantity.as_ref().and_then(Quantity::nano_units) {
                *amount = units.to_string().into();
            }
        }
    }
    adjust(&mut value);
    let mut fields = match prune_empty(value) {
        Json::Object(fields) => fields,
        _ => Map::new(),
    };
    for section in sections.iter().filter(|name| config.field(name).is_set()) {
        fields.entry(*section).or_insert_with(|| json!({}));
    }
    fields.into()
}

pub(super) fn aws_config(config: Cursor<'_>, _: &PoolView<'_, '_>) -> Json {
    config_values(config, &[], |value| {
        for interface in entries_mut(value, "networkInterfaces") {
            interface.remove("description");
            interface.entry("type").or_insert("interface".into());
            interface.entry("deviceIndex").or_insert(0.into());
        }
    })
}

pub(super) fn azure_config(config: Cursor<'_>, _: &PoolView<'_, '_>) -> Json {
    config_values(config, &["diagnosticsProfile"], |value| {
        if let Some(Json::Object(profile)) = value.get_mut("diagnosticsProfile") {
            profile.entry("enabled").or_insert(false.into());
        }
    })
}

pub(super) fn gcp_config(config: Cursor<'_>, _: &PoolView<'_, '_>) -> Json {
    config_values(config, &["volume", "bootVolume"], |value| {
        for volume in entries_mut(value, "dataVolumes") {
            volume.remove("storagePool");
        }
    })
}

pub(super) fn openstack_config(config: Cursor<'_>, _: &PoolView<'_, '_>) -> Json {
    let groups = config.field("additionalSecurityGroups");
    let mut groups = groups.list(|group| *group.string()).value;
    groups.sort_unstable();
    let labels = config.field("machineLabels").list(|label| label).value;
    let mut labels: Vec<_> = labels
        .into_iter()
        .filter(|label| *label.field("triggerRollingOnUpdate").boolean() == Some(true))
        .map(|label| ["name", "value"].map(|name| *label.field(name).string()))
        .collect();
    labels.sort_unstable();
    json!({
        "serverGroup": {"policy": to_json(field_at(config, "serverGroup.policy"))},
        "additionalSecurityGroups": groups,
        "machineLabels": labels,
    })
}
