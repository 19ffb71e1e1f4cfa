//! Compares an override with its stored version, after converting both to the parent's format.

use std::collections::BTreeSet;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::model::canonical::{self, SerializationPurpose};
use cpcap_base::model::cloudprofile::{Capability, MachineImageVersion};
use cpcap_base::model::schema;
use cpcap_base::release::Behavior;
use serde_json::{Map, Value as Json};

/// The immutable fields in which two versions differ: the stored one and the
/// new one, both in the format of the parent. Absent and empty lists differ. Architectures that
/// follow from flavors have no order.
pub(super) fn find_changed_fields(
    old: (&DecodedObject<'_>, &MachineImageVersion<'_>),
    new: (&DecodedObject<'_>, &MachineImageVersion<'_>),
    capabilities: bool,
) -> Vec<&'static str> {
    let root = schema::root("NamespacedCloudProfile");
    let Some(version_type) = root.and_then(|root| root.at(&["spec", "machineImages", "versions"]))
    else {
        return Vec::new();
    };
    let written = |(item, version): (&DecodedObject<'_>, &MachineImageVersion<'_>)| {
        let node = version.expirable.node;
        node.map_or_else(Map::new, |node| {
            canonical::object_to_json(
                &item.document.tree,
                node,
                version_type,
                SerializationPurpose::Compare,
            )
        })
    };
    let mut old_map = written(old);
    let mut new_map = written(new);
    let written_architectures =
        [&old_map, &new_map].iter().all(|map| has_elements(map.get("architectures")));
    if capabilities {
        normalize_flavors(&mut old_map, old.1);
        normalize_flavors(&mut new_map, new.1);
    } else {
        old_map.remove("capabilityFlavors");
        new_map.remove("capabilityFlavors");
        if !written_architectures {
            normalize_architectures(&mut old_map, old.1);
            normalize_architectures(&mut new_map, new.1);
        }
    }
    let mutable: &[&str] = if new.0.release().has(Behavior::LifecycleOverrides) {
        &["expirationDate", "lifecycle"]
    } else {
        &["expirationDate"]
    };
    let names =
        version_type.fields.iter().map(|field| field.name).filter(|name| !mutable.contains(name));
    names.filter(|name| old_map.get(*name) != new_map.get(*name)).collect()
}

fn has_elements(list: Option<&Json>) -> bool {
    list.and_then(Json::as_array).is_some_and(|items| !items.is_empty())
}

/// Flavors that were written, else those that follow from the architectures.
fn normalize_flavors(map: &mut Map<String, Json>, version: &MachineImageVersion<'_>) {
    if has_elements(map.get("capabilityFlavors")) {
        return;
    }
    map.remove("capabilityFlavors");
    let entry = |capability: &Capability<'_>| {
        let values = capability.values.iter().map(|value| Json::from(value.value)).collect();
        ((*capability.name).to_owned(), Json::Array(values))
    };
    let derived = version
        .capability_flavors
        .iter()
        .map(|flavor| Json::Object(flavor.capabilities.iter().map(entry).collect()));
    let derived: Vec<Json> = derived.collect();
    if !derived.is_empty() {
        map.insert("capabilityFlavors".to_owned(), Json::Array(derived));
    }
}

/// The architectures as a set.
fn normalize_architectures(map: &mut Map<String, Json>, version: &MachineImageVersion<'_>) {
    let set: BTreeSet<&str> = version.architectures.iter().map(|value| value.value).collect();
    map.remove("architectures");
    if !set.is_empty() {
        map.insert("architectures".to_owned(), set.into_iter().map(Json::from).collect());
    }
}
