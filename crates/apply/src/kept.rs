//! The fields of an existing object that its deployer leaves at their stored values.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::path::{FieldPath, PathStep};
use cpcap_base::source::Sources;
use cpcap_gardener::apply::{FieldOverlay, merge_key};
use serde_json::Value as Json;

/// The kept fields of one object, as parsed JSON pointers.
#[derive(Debug, Default)]
pub struct KeptFields(Vec<Vec<String>>);

impl KeptFields {
    pub fn new(pointers: &[String]) -> Self {
        let parse = |pointer: &String| {
            let segments = pointer.strip_prefix('/')?.split('/');
            let unescape = |segment: &str| segment.replace("~1", "/").replace("~0", "~");
            Some(segments.map(unescape).collect())
        };
        Self(pointers.iter().filter_map(parse).collect())
    }

    pub fn for_object(manifest: &DecodedObject<'_>, sources: &Sources) -> Self {
        let found = manifest.membership(sources);
        let mut kept =
            found.map_or_else(Self::default, |found| Self::new(&found.member.kept_fields));
        if let Some(feature) = &manifest.source.helm_feature {
            kept.0.extend(Self::new(&feature.kept_fields).0);
        }
        kept
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether `path` is a kept field, or is inside one.
    pub fn contains(&self, path: &[PathStep]) -> bool {
        let matches = |(segment, step): (&String, &PathStep)| match step.position() {
            Some(index) => selects_item(segment, index),
            None => step.name() == Some(segment),
        };
        self.0
            .iter()
            .any(|pointer| pointer.len() <= path.len() && pointer.iter().zip(path).all(matches))
    }

    /// Makes `overlay` give the kept fields of `manifest` their `stored` values, and returns the
    /// paths at which the two differ.
    pub fn restore(
        &self,
        overlay: &mut FieldOverlay,
        stored: Cursor<'_>,
        manifest: Cursor<'_>,
    ) -> Vec<FieldPath> {
        let stored = to_json(stored);
        let written = to_json(manifest);
        let mut values = Vec::new();
        for pointer in &self.0 {
            let root = KeptValue { path: FieldPath::default(), stored: &stored, written: &written };
            root.collect(pointer, &mut values);
        }
        values.retain(|value| value.stored != value.written);
        for value in &values {
            overlay.retain(|path| !path.starts_with(value.path.steps()));
            match value.stored {
                Json::Null => overlay.remove(value.path.clone()),
                stored => overlay.replace(value.path.clone(), value.written, stored.clone()),
            }
        }
        values.into_iter().map(|value| value.path).collect()
    }
}

fn selects_item(segment: &str, index: usize) -> bool {
    segment == "*" || segment.parse() == Ok(index)
}

fn to_json(object: Cursor<'_>) -> Json {
    let node = object.node();
    node.map_or(Json::Null, |node| object.tree().to_json(node))
}

/// One value in the stored object and in the manifest. `path` refers to the manifest.
struct KeptValue<'j> {
    path: FieldPath,
    stored: &'j Json,
    written: &'j Json,
}

impl KeptValue<'_> {
    /// Adds the values at `pointer`. A list item that is new has no stored values to keep.
    fn collect(self, pointer: &[String], values: &mut Vec<Self>) {
        let Some((segment, rest)) = pointer.split_first() else {
            return values.push(self);
        };
        let Json::Array(items) = self.written else {
            let field = Self {
                path: self.path.field(segment),
                stored: &self.stored[segment],
                written: &self.written[segment],
            };
            if field.stored.is_null() && field.written.is_null() {
                return;
            }
            return field.collect(rest, values);
        };
        let key = merge_key(self.path.last_name());
        let stored_items = self.stored.as_array().map_or(&[][..], Vec::as_slice);
        for (index, written) in items.iter().enumerate() {
            let stored = match key.filter(|key| !written[*key].is_null()) {
                Some(key) => stored_items.iter().find(|item| item[key] == written[key]),
                None => stored_items.get(index),
            };
            if let Some(stored) = stored
                && selects_item(segment, index)
            {
                let item = Self { path: self.path.clone().index(index), stored, written };
                item.collect(rest, values);
            }
        }
    }
}
