//! What an edit of the input does to the rendered objects.

use std::collections::BTreeMap;

use cpcap_base::model::object::ObjectKind;
use cpcap_base::yaml;
use serde_json::Value;

/// The answer of a renderer, without the fields that vary from run to run. Of the answers for several
/// sources, the greatest counts.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outcome {
    Same,
    /// A limit was reached, or a renderer could not run.
    Undetermined,
    /// A source no longer renders.
    Broken,
    Different(ChangedFields),
}

impl Outcome {
    pub fn is_different(&self) -> bool {
        matches!(self, Self::Different(_))
    }

    /// Whether the output depends on what was edited.
    pub fn has_effect(&self) -> bool {
        matches!(self, Self::Different(_) | Self::Broken)
    }
}

/// A scalar or an empty collection in an object.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Field {
    /// The kind of the object, and the keys. It has no indexes, since an edit can shift a list.
    pub path: Vec<String>,
    pub text: String,
    pub is_string: bool,
}

impl Field {
    /// The nearest key.
    pub fn key(&self) -> &str {
        self.path[1..].last().map_or("", String::as_str)
    }

    /// Whether it is in a profile or a Shoot.
    pub(super) fn is_gardener(&self) -> bool {
        ObjectKind::from_name(&self.path[0]).is_some()
    }
}

/// The fields that only one of two renders has, once for each occurrence.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct ChangedFields {
    pub removed: Vec<Field>,
    pub added: Vec<Field>,
}

impl ChangedFields {
    pub fn between(before: &[Value], after: &[Value]) -> Self {
        let mut counts: BTreeMap<Field, isize> = BTreeMap::new();
        for (objects, sign) in [(before, -1), (after, 1)] {
            for object in objects {
                visit_objects(object, &mut |field| *counts.entry(field).or_default() += sign);
            }
        }
        let mut changed = Self::default();
        for (field, count) in counts {
            let list = if count < 0 { &mut changed.removed } else { &mut changed.added };
            list.extend(std::iter::repeat_n(field, count.unsigned_abs()));
        }
        changed
    }

    pub(super) fn is_empty(&self) -> bool {
        self.removed.is_empty() && self.added.is_empty()
    }

    pub(super) fn retain(&mut self, is_kept: fn(&Field) -> bool) {
        self.removed.retain(is_kept);
        self.added.retain(is_kept);
    }
}

fn visit_objects(object: &Value, visit: &mut dyn FnMut(Field)) {
    let kind = object["kind"].as_str().unwrap_or_default();
    match object["items"].as_array() {
        Some(items) if kind.ends_with("List") => {
            items.iter().for_each(|item| visit_objects(item, visit));
        }
        _ => visit_fields(object, &mut vec![kind.to_owned()], visit),
    }
}

fn visit_fields(value: &Value, path: &mut Vec<String>, visit: &mut dyn FnMut(Field)) {
    match value {
        Value::Array(items) if !items.is_empty() => {
            items.iter().for_each(|item| visit_fields(item, path, visit));
        }
        Value::Object(entries) if !entries.is_empty() => {
            for (key, item) in entries {
                path.push(key.clone());
                visit_fields(item, path, visit);
                path.pop();
            }
        }
        Value::String(text) => {
            visit(Field { path: path.clone(), text: text.clone(), is_string: true });
        }
        _ => visit(Field { path: path.clone(), text: value.to_string(), is_string: false }),
    }
}

/// Parses rendered text. A document that is not valid YAML becomes a string.
pub fn parse_objects(text: &str) -> Vec<Value> {
    let mut objects = Vec::new();
    for document in yaml::read(text) {
        if !document.readable() {
            objects.push(text.get(document.span.range()).into());
        } else {
            objects.extend(document.to_json().filter(|object| !object.is_null()));
        }
    }
    objects
}
