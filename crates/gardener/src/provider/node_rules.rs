//! What a provider extension adds to the hash of a worker pool, and whether it updates nodes in place
//! (`docs/reference/nodes.md`).

use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::quantity::Quantity;
use cpcap_base::sort::StableSort as _;
use serde_json::{Map, Value as Json, json};

pub(crate) struct NodeRules {
    pub in_place: InPlaceSupport,
    /// `None` if they are not known. An edit to the provider's settings may then replace the nodes.
    pub triggers: Option<&'static [NodeTrigger]>,
    /// Whether a pool is replaced when its subnet or the profile's fault domain count changes.
    pub uses_fault_domains: bool,
}

/// What the worker controller does with a pool that asks for updates in place.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum InPlaceSupport {
    Supported,
    /// It replaces the nodes, as for any other pool.
    Ignored,
    Unknown,
}

/// A field of a Shoot whose change replaces the nodes.
pub(crate) struct NodeTrigger {
    pub field: TriggerField,
    /// The Kubernetes minor versions to which it applies.
    pub minors: std::ops::Range<u64>,
    /// Reduces the field to what the extension compares.
    pub value: fn(Cursor<'_>) -> Json,
}

#[derive(Clone, Copy)]
pub(crate) enum TriggerField {
    /// A dotted path below a pool. The webhook does not let a pool that is updated in place change it.
    Pool(&'static str),
    /// The same for a field that such a pool can change.
    UpdatablePool(&'static str),
    /// A dotted path below the Shoot's `spec`.
    Cluster(&'static str),
}

impl NodeRules {
    pub(super) const UNKNOWN: Self =
        Self { in_place: InPlaceSupport::Unknown, triggers: None, uses_fault_domains: false };
}

impl NodeTrigger {
    pub(super) const fn new(field: TriggerField, value: fn(Cursor<'_>) -> Json) -> Self {
        Self { field, minors: 0..u64::MAX, value }
    }

    /// Compares a pool's `providerConfig` as JSON before Kubernetes 1.`minor`.
    pub(super) const fn for_json_config(minor: u64) -> Self {
        Self {
            field: TriggerField::Pool("providerConfig"),
            minors: 0..minor,
            value: config_as_json,
        }
    }

    /// Compares it field by field from Kubernetes 1.`minor` on.
    pub(super) const fn for_config_values(minor: u64, value: fn(Cursor<'_>) -> Json) -> Self {
        Self { field: TriggerField::Pool("providerConfig"), minors: minor..u64::MAX, value }
    }
}

pub(crate) fn to_json(field: Cursor<'_>) -> Json {
    let node = field.node();
    node.map_or(Json::Null, |node| field.tree().to_json(node))
}

/// Removes nulls, empty lists and empty maps from the maps in `value`.
pub(crate) fn prune_empty(value: Json) -> Json {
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

pub(super) fn entries_mut<'j>(
    config: &'j mut Json,
    list: &str,
) -> impl Iterator<Item = &'j mut Map<String, Json>> + use<'j> {
    let items = config.get_mut(list).and_then(Json::as_array_mut);
    items.into_iter().flatten().filter_map(Json::as_object_mut)
}

pub(super) fn reduce_data_volumes(
    volumes: Cursor<'_>,
    fields: &[&str],
    sorts_by_name: bool,
) -> Json {
    let mut volumes = volumes.list(|volume| volume).value;
    if sorts_by_name {
        volumes.stable_sort_by_key(|volume| *volume.field("name").string());
    }
    let select = |volume: Cursor<'_>| -> Json {
        fields.iter().map(|name| to_json(volume.field(name))).collect()
    };
    (!volumes.is_empty()).then(|| volumes.into_iter().map(select).collect::<Json>()).into()
}

/// A worker config as extensions compare it for older Kubernetes versions.
fn config_as_json(config: Cursor<'_>) -> Json {
    let mut value = to_json(config);
    remove_field(&mut value, "/nodeTemplate", "virtualCapacity");
    if value["nodeTemplate"].as_object().is_some_and(Map::is_empty) {
        remove_field(&mut value, "", "nodeTemplate");
    }
    value
}

/// The values in a worker config. The `sections` count even if they are empty.
pub(super) fn reduce_config(config: Cursor<'_>, sections: &[&str], adjust: fn(&mut Json)) -> Json {
    let mut value = to_json(config);
    remove_field(&mut value, "", "apiVersion");
    remove_field(&mut value, "", "kind");
    remove_field(&mut value, "/nodeTemplate", "virtualCapacity");
    let capacity = config.field("nodeTemplate").field("capacity");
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
