//! The values of a manifest that could not be read.

use std::collections::BTreeMap;

use cpcap_base::model::path::{FieldPath, PathStep};

/// Identifies the values of a manifest that could not be read.
pub trait UnknownValues {
    /// Whether the value at `path`, or one of its ancestors, is unknown.
    fn covers(&self, path: &FieldPath) -> bool;
    /// Whether any part of the value at `path` is unknown.
    fn touches(&self, path: &FieldPath) -> bool;
    /// Lists the unknown values. The empty path means the whole manifest.
    fn list_paths(&self) -> Vec<&FieldPath>;
}

/// The paths of the unknown values as a tree. A check follows it step by step beside the manifest,
/// and so builds no path for a field that it only reads.
#[derive(Default)]
pub(super) struct UnknownTree<'a> {
    pub is_unknown: bool,
    fields: BTreeMap<&'a str, Self>,
    items: BTreeMap<usize, Self>,
}

impl<'a> UnknownTree<'a> {
    pub(super) fn new(values: &'a dyn UnknownValues) -> Self {
        let mut root = Self::default();
        for path in values.list_paths() {
            let node = path.steps().iter().fold(&mut root, |node, step| match step {
                PathStep::Name(name) => node.fields.entry(name).or_default(),
                PathStep::Index(index) => node.items.entry(*index).or_default(),
            });
            node.is_unknown = true;
        }
        root
    }

    /// Returns `None` if all of the field is known.
    pub(super) fn field(&self, name: &str) -> Option<&Self> {
        if self.is_unknown { Some(self) } else { self.fields.get(name) }
    }

    /// Returns `None` if all of the item is known.
    pub(super) fn item(&self, index: usize) -> Option<&Self> {
        if self.is_unknown { Some(self) } else { self.items.get(&index) }
    }
}
