//! Finds the fields that differ between two renders of the same input, such as a generated password.

use std::collections::BTreeSet;

use cpcap_base::model::path::extend_pointer;
use serde_json::Value;

use super::outcome::parse_objects;

/// The JSON pointers of the fields, each with the kind of its object.
#[derive(Clone, Default)]
pub struct VolatileFields(BTreeSet<(String, String)>);

impl VolatileFields {
    /// Adds the fields in which two renders of a manifest differ.
    pub fn learn(&mut self, first: &str, second: &str) {
        if first == second {
            return;
        }
        for (first, second) in parse_objects(first).iter().zip(&parse_objects(second)) {
            let mut pointers = Vec::new();
            find_differences(first, second, "", &mut pointers);
            let kind = first["kind"].as_str().unwrap_or_default();
            self.0.extend(pointers.into_iter().map(|pointer| (kind.to_owned(), pointer)));
        }
    }

    pub fn extend(&mut self, other: Self) {
        self.0.extend(other.0);
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn affects(&self, object: &Value) -> bool {
        self.0.iter().any(|(kind, _)| object["kind"] == *kind)
    }

    /// Gives the fields in the text `after` the values that they have in the text `before`.
    pub fn restore(&self, before: &str, after: &str) -> String {
        let mut restored = after.to_owned();
        for (before, after) in parse_objects(before).iter().zip(parse_objects(after)) {
            for (_, pointer) in self.0.iter().filter(|(kind, _)| before["kind"] == *kind) {
                if let [Some(Value::String(old)), Some(Value::String(new))] =
                    [before, &after].map(|object| object.pointer(pointer))
                    && !new.is_empty()
                {
                    restored = restored.replacen(new, old, 1);
                }
            }
        }
        restored
    }

    pub fn erase(&self, object: &mut Value) {
        for (kind, pointer) in &self.0 {
            if object["kind"] == *kind
                && let Some(field) = object.pointer_mut(pointer)
            {
                *field = Value::Null;
            }
        }
    }
}

fn find_differences(first: &Value, second: &Value, pointer: &str, found: &mut Vec<String>) {
    match (first, second) {
        _ if first == second => {}
        (Value::Object(entries), Value::Object(others)) if entries.keys().eq(others.keys()) => {
            for (key, value) in entries {
                find_differences(value, &second[key], &extend_pointer(pointer, key), found);
            }
        }
        (Value::Array(items), Value::Array(others)) if items.len() == others.len() => {
            for (index, item) in items.iter().enumerate() {
                find_differences(item, &others[index], &format!("{pointer}/{index}"), found);
            }
        }
        _ => found.push(pointer.to_owned()),
    }
}
