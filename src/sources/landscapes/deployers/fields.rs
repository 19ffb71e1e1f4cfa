//! Turns each field that a deployer does not list into a gap.

use serde_json::{Value, json};

use crate::sources::landscapes::content::string_at;
use crate::sources::landscapes::deployers::unit::{GapScope, UnitGap};

/// Returns a gap for each field in the `spec` of `object` that is neither understood nor irrelevant.
///
/// `known` has paths such as `sourceRef.name`, each of which covers everything below it. Lists are
/// transparent, and the last segment may have alternatives, as in `dependsOn.name|namespace`.
pub(crate) fn find_unknown_fields(object: &Value, file: &str, known: &[&str]) -> Vec<UnitGap> {
    let mut gaps = Vec::new();
    let mut pending = vec![(String::new(), &object["spec"])];
    while let Some((parent, value)) = pending.pop() {
        if let Value::Array(items) = value {
            pending.extend(items.iter().map(|item| (parent.clone(), item)));
        }
        for (key, value) in value.as_object().into_iter().flatten() {
            let is_known = |path: &&str| {
                let keys = path
                    .strip_prefix(&parent)
                    .filter(|rest| !rest.contains('.'));
                keys.is_some_and(|keys| keys.split('|').any(|known| known == key))
            };
            let prefix = format!("{parent}{key}.");
            if known.iter().any(|path| path.starts_with(&prefix)) {
                pending.push((prefix, value));
            } else if !value.is_null() && !known.iter().any(is_known) {
                gaps.push(unsupported_field(
                    object,
                    file,
                    &format!("{parent}{key}"),
                    value,
                ));
            }
        }
    }
    gaps
}

/// Returns the gap for the field at `path` in the `spec` of `object`.
pub(crate) fn unsupported_field(object: &Value, file: &str, path: &str, value: &Value) -> UnitGap {
    let (kind, name) = (
        string_at(object, "/kind"),
        string_at(object, "/metadata/name"),
    );
    UnitGap {
        file: file.to_owned(),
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
