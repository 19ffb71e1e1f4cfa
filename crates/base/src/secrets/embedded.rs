//! Reads the YAML and JSON documents in strings.

use serde_json::Value;

use crate::yaml;

/// Replaces each string that is a map by its content.
pub(super) fn parse_embedded(value: Value) -> Value {
    match value {
        Value::String(text) if text.contains('\n') || text.starts_with('{') => {
            let content = match yaml::read(&text).as_slice() {
                [document] if document.problems.is_empty() => document.to_json(),
                _ => None,
            };
            content.filter(Value::is_object).unwrap_or(Value::String(text))
        }
        Value::Array(items) => items.into_iter().map(parse_embedded).collect(),
        Value::Object(fields) => {
            fields.into_iter().map(|(key, item)| (key, parse_embedded(item))).collect()
        }
        value => value,
    }
}
