//! Selects and edits the fields of a deployer's objects, and finds those that it does not list.

use serde_json::{Map, Value, json};

use crate::input::landscapes::deployers::unit::{GapScope, UnitGap};
use crate::input::landscapes::files::content::{list_at, string_at};

/// Returns a gap for each field in the `spec` of `object` that is neither understood nor irrelevant.
pub(crate) fn find_unknown_fields(object: &Value, file: &str, known: &[&str]) -> Vec<UnitGap> {
    list_unknown_fields(&object["spec"], known)
        .into_iter()
        .map(|(path, value)| unsupported_field(object, file, &path, value))
        .collect()
}

/// Returns the path of one field of `value` that is not among the `known` ones.
pub(crate) fn find_unknown_field(value: &Value, known: &[&str]) -> Option<String> {
    list_unknown_fields(value, known).pop().map(|(path, _)| path)
}

/// `known` has paths such as `sourceRef.name`, each of which covers everything below it. Lists are
/// transparent, and the last segment may have alternatives, as in `dependsOn.name|namespace`.
fn list_unknown_fields<'v>(root: &'v Value, known: &[&str]) -> Vec<(String, &'v Value)> {
    let mut unknown = Vec::new();
    let mut pending = vec![(String::new(), root)];
    while let Some((parent, value)) = pending.pop() {
        if let Value::Array(items) = value {
            pending.extend(items.iter().map(|item| (parent.clone(), item)));
        }
        for (key, value) in value.as_object().into_iter().flatten() {
            let is_known = |path: &&str| {
                let keys = path.strip_prefix(&parent).filter(|rest| !rest.contains('.'));
                keys.is_some_and(|keys| keys.split('|').any(|known| known == key))
            };
            let prefix = format!("{parent}{key}.");
            if known.iter().any(|path| path.starts_with(&prefix)) {
                pending.push((prefix, value));
            } else if !value.is_null() && !known.iter().any(is_known) {
                unknown.push((format!("{parent}{key}"), value));
            }
        }
    }
    unknown
}

/// Returns the gap for the field at `path` in the `spec` of `object`.
pub(crate) fn unsupported_field(object: &Value, file: &str, path: &str, value: &Value) -> UnitGap {
    let kind = string_at(object, "/kind");
    let name = string_at(object, "/metadata/name");
    UnitGap {
        file: file.to_owned(), line: None,
        problem: format!(
            "sets `spec.{path}` of the {kind} `{name}`, and cpcap does not know its effect"
        ),
        help: "correct the field if it is misspelled, or render the objects and use `cpcap check --rendered`"
            .to_owned(),
        cause: json!([kind, path, value]),
        scope: GapScope::Objects,
    }
}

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

/// Merges maps recursively. Anything else in `other` replaces what `values` has.
pub(crate) fn merge(values: &mut Value, other: &Value) {
    match (values, other) {
        (Value::Object(entries), Value::Object(others)) => {
            for (key, other) in others {
                merge(entries.entry(key).or_insert(Value::Null), other);
            }
        }
        (values, _) => values.clone_from(other),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::find_unknown_fields;

    #[test]
    fn reports_the_outermost_field_that_is_not_listed() {
        let object = json!({"spec": {
            "path": "a",
            "values": {"anything": 1},
            "dependsOn": [{"name": "a"}, {"name": "b", "when": {"ready": true}}],
            "name": "c",
            "unset": null,
        }});
        let known = ["path|values", "dependsOn.name|namespace"];
        let gaps = find_unknown_fields(&object, "", &known);
        let paths: Vec<_> = gaps.iter().map(|gap| &gap.cause[1]).collect();
        assert_eq!(paths, ["name", "dependsOn.when"]);
    }
}
