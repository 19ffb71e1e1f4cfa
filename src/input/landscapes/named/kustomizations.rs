//! Reads from a kustomization whether it is worth building for a named file.

use serde_json::Value;

use crate::base::source::Source;
use crate::input::landscapes::files::content::{list_at, parse_documents};

/// The fields of a kustomization that leave its resources as they are.
const LISTING_FIELDS: [&str; 5] = ["apiVersion", "kind", "metadata", "resources", "bases"];

pub(super) fn changes_objects(kustomization: &str) -> bool {
    let documents = parse_documents(kustomization);
    let mut fields = documents.iter().filter_map(Value::as_object).flat_map(|map| map.keys());
    fields.any(|field| !LISTING_FIELDS.contains(&field.as_str()))
}

/// Whether the `replacements` of a kustomization may copy a value from an object in `input`.
pub(super) fn is_replacement_source(input: &Source, kustomization: &str) -> bool {
    let documents = parse_documents(kustomization);
    documents.iter().flat_map(|document| list_at(document, "/replacements")).any(|replacement| {
        // A replacement in a file of its own is not read. It usually copies from a ConfigMap.
        let kind = replacement["source"]["kind"].as_str().unwrap_or("ConfigMap");
        let name = replacement["source"]["name"].as_str();
        parse_documents(input.text()).iter().any(|object| {
            let written = object["metadata"]["name"].as_str().unwrap_or_default();
            object["kind"] == kind && name.is_none_or(|name| name.contains(written))
        })
    })
}
