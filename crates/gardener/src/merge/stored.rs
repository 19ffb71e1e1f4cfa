//! Renders a NamespacedCloudProfile as the API server stores it.

use std::collections::HashMap;

use cpcap_base::model::canonical::{self, SerializationPurpose};
use cpcap_base::model::schema;
use serde_json::{Map, Value as Json};

use crate::merge::prepare::remove_indices;
use crate::merge::{DroppedVersions, RawObject};

/// Renders a defaulted NamespacedCloudProfile as JSON, without the dropped entries. If `dropped` is
/// `None`, preparation is skipped and empty lists are kept.
#[must_use]
pub fn stored(
    object: RawObject<'_>,
    dropped: Option<&DroppedVersions>,
    purpose: SerializationPurpose,
) -> Map<String, Json> {
    let Some(root) = schema::root("NamespacedCloudProfile") else {
        return Map::new();
    };
    let mut map = canonical::object_to_json(object.tree, object.node, root, purpose);
    if let Some(Json::Object(spec)) = map.get_mut("spec") {
        if let Some(dropped) = dropped {
            remove_dropped(spec, dropped);
        }
        apply_defaults(spec);
    }
    map
}

fn apply_defaults(spec: &mut Map<String, Json>) {
    for list in ["machineTypes", "volumeTypes"] {
        for entry in list_mut(spec, list).into_iter().flatten().filter_map(Json::as_object_mut) {
            entry.entry("usable").or_insert(Json::Bool(true));
        }
    }
}

/// Removes the dropped entries and empty lists.
fn remove_dropped(spec: &mut Map<String, Json>, dropped: &DroppedVersions) {
    if let Some(kubernetes) = spec.get_mut("kubernetes").and_then(Json::as_object_mut)
        && let Some(versions) = list_mut(kubernetes, "versions")
    {
        remove_indices(versions, dropped.kubernetes.iter().copied());
        if versions.is_empty() {
            kubernetes.remove("versions");
        }
    }
    let Some(images) = list_mut(spec, "machineImages") else {
        return;
    };
    let mut removed: HashMap<usize, Vec<usize>> = HashMap::new();
    for (image, version) in &dropped.versions {
        removed.entry(*image).or_default().push(*version);
    }
    for (index, image) in images
        .iter_mut()
        .enumerate()
        .filter_map(|(index, image)| Some((index, image.as_object_mut()?)))
    {
        let Some(versions) = list_mut(image, "versions") else {
            continue;
        };
        remove_indices(versions, removed.get(&index).into_iter().flatten().copied());
        if versions.is_empty() {
            // This field is serialized even when unset.
            image.insert("versions".to_owned(), Json::Null);
        }
    }
    remove_indices(images, dropped.images.iter().copied());
    if images.is_empty() {
        spec.remove("machineImages");
    }
}

fn list_mut<'m>(map: &'m mut Map<String, Json>, name: &str) -> Option<&'m mut Vec<Json>> {
    map.get_mut(name)?.as_array_mut()
}
