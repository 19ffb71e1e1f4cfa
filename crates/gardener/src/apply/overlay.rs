//! The difference between a manifest and the object that the API server holds for it.

use std::collections::BTreeMap;

use cpcap_base::model::path::{FieldPath, PathStep};
use cpcap_base::yaml::{NodeId, YamlDocument};
use serde_json::Value as Json;

/// Values that are added to, replaced in or removed from a manifest. List indexes refer to the
/// manifest.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct FieldOverlay(BTreeMap<FieldPath, Option<Json>>);

/// Sets each field that has a value, and removes the others.
impl Extend<(FieldPath, Option<Json>)> for FieldOverlay {
    fn extend<I: IntoIterator<Item = (FieldPath, Option<Json>)>>(&mut self, edits: I) {
        for (path, value) in edits {
            match value {
                Some(value) => self.set(path, value),
                None => self.remove(path),
            }
        }
    }
}

impl FieldOverlay {
    /// Sets a scalar, or adds a collection that the manifest does not have.
    pub fn set(&mut self, path: FieldPath, value: Json) {
        match value {
            Json::Object(fields) if !fields.is_empty() => {
                for (name, value) in fields {
                    self.set(path.clone().field(&name), value);
                }
            }
            Json::Array(items) if !items.is_empty() => {
                for (index, item) in items.into_iter().enumerate() {
                    self.set(path.clone().index(index), item);
                }
            }
            leaf => {
                self.0.insert(path, Some(leaf));
            }
        }
    }

    /// Turns `old`, the value at `path`, into `new`.
    pub fn replace(&mut self, path: FieldPath, old: &Json, new: Json) {
        match (old, new) {
            (old, new) if *old == new => {}
            (Json::Object(old), Json::Object(new)) => {
                for name in old.keys().filter(|name| !new.contains_key(*name)) {
                    self.remove(path.clone().field(name));
                }
                for (name, value) in new {
                    let old = old.get(&name).unwrap_or(&Json::Null);
                    self.replace(path.clone().field(&name), old, value);
                }
            }
            (Json::Array(old), Json::Array(new)) => {
                for index in new.len()..old.len() {
                    self.remove(path.clone().index(index));
                }
                for (index, item) in new.into_iter().enumerate() {
                    let old = old.get(index).unwrap_or(&Json::Null);
                    self.replace(path.clone().index(index), old, item);
                }
            }
            (_, new) => self.set(path, new),
        }
    }

    /// Keeps only the changes whose path `is_kept`.
    pub fn retain(&mut self, is_kept: impl Fn(&[PathStep]) -> bool) {
        self.0.retain(|path, _| is_kept(path.steps()));
    }

    /// Removes a field or a list entry.
    pub fn remove(&mut self, path: FieldPath) {
        self.0.insert(path, None);
    }

    /// Takes back the change at `path`.
    pub fn reset(&mut self, path: &FieldPath) {
        self.0.remove(path);
    }

    /// Whether the object equals its manifest.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The paths of all changed values, in sorted order.
    pub fn paths(&self) -> impl Iterator<Item = &FieldPath> {
        self.0.keys()
    }

    /// Builds a document whose root is the manifest at `object` with these changes.
    #[must_use]
    pub fn apply_to<'s>(
        &self,
        document: &YamlDocument<'_>,
        text: &'s str,
        object: NodeId,
    ) -> YamlDocument<'s> {
        let edits: Vec<_> =
            self.0.iter().map(|(path, value)| (path.steps(), value.as_ref())).collect();
        YamlDocument {
            index: document.index,
            span: document.span,
            tree: document.tree.edited_copy(text, object, &edits),
            problems: Vec::new(),
            json: document.json,
            incomplete: false,
            quick: document.quick,
        }
    }
}
