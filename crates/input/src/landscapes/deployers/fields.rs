//! Selects and edits the fields of a deployer's objects.

use serde_json::{Map, Value, json};

use crate::landscapes::files::content::list_at;

/// Removes the field at a JSON pointer. An item of a list becomes null.
pub(crate) fn remove_field(object: &mut Value, pointer: &str) {
    let (parent, key) = pointer.rsplit_once('/').unwrap_or_default();
    if let Some(Value::Object(entries)) = object.pointer_mut(parent) {
        entries.remove(&key.replace("~1", "/").replace("~0", "~"));
    } else if let Some(item) = object.pointer_mut(pointer) {
        *item = Value::Null;
    }
}

/// Returns the entries of `object` that have one of `keys` and are not empty, or else null.
pub(crate) fn select_fields(object: &Value, keys: &[&str]) -> Value {
    let mut selected = Value::Null;
    for key in keys {
        if ![Value::Null, json!({}), json!([])].contains(&object[key]) {
            selected[*key] = object[key].clone();
        }
    }
    selected
}

/// Adds `items` to the list at `key`. `object` must be a map or null.
pub(crate) fn append(object: &mut Value, key: &str, items: impl Iterator<Item = Value>) {
    let existing = list_at(&object[key], "").iter().cloned();
    let items: Vec<Value> = existing.chain(items).collect();
    if !items.is_empty() {
        object[key] = items.into();
    }
}

/// Adds `entries` to the map at `key`. `object` must be a map or null.
pub(crate) fn insert_entries(object: &mut Value, key: &str, entries: Map<String, Value>) {
    let mut merged = object[key].as_object().cloned().unwrap_or_default();
    merged.extend(entries);
    object[key] = merged.into();
}
