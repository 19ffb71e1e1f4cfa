//! Finds the Gardener objects in rendered output that reading YAML and JSON files would miss.

use std::path::Path;

use serde_json::Value;

use crate::base::model::object::{DocumentContent, GROUP, ObjectKind, classify_document};
use crate::base::yaml::{self, YamlDocument};

/// Returns whether a file without a YAML or JSON extension is a manifest. One with another
/// extension may be a log or a script, so it must have a Gardener object as a document.
pub(super) fn is_manifest(path: &Path, text: &str) -> bool {
    text.contains(GROUP)
        && (path.extension().is_none()
            || yaml::read(text)
                .iter()
                .any(|document| has_object(document, text)))
}

fn has_object(document: &YamlDocument<'_>, text: &str) -> bool {
    let contents = classify_document(&document.tree, text);
    let is_object = |content: &DocumentContent<'_>| matches!(content, DocumentContent::Object(_));
    document.readable() && contents.iter().any(is_object)
}

/// Returns whether a document that is no Kubernetes object holds a Gardener object, as the maps
/// that Jsonnet writes do.
pub(super) fn has_nested_object(text: &str) -> bool {
    let hides_object = |document: &YamlDocument<'_>| {
        let tree = &document.tree;
        tree.root().is_some_and(|root| {
            document.readable()
                && tree.get(root, "kind").is_none()
                && !has_object(document, text)
                && contains_object(&tree.to_json(root))
        })
    };
    text.contains(GROUP) && yaml::read(text).iter().any(hides_object)
}

fn contains_object(value: &Value) -> bool {
    match value {
        Value::Array(items) => items.iter().any(contains_object),
        Value::Object(entries) => {
            let field = |key: &str| value[key].as_str().unwrap_or_default();
            let is_object = field("apiVersion").starts_with(GROUP)
                && ObjectKind::from_name(field("kind")).is_some()
                && entries.contains_key("spec");
            is_object || entries.values().any(contains_object)
        }
        _ => false,
    }
}
