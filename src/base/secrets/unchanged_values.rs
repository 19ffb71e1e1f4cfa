//! Hides the values that a change does not edit, unless there is a reason to show them.

use std::collections::HashSet;

use serde_json::Value;

use super::HIDDEN;
use super::embedded::parse_embedded;
use super::forms::is_harmless;
use super::known_fields::is_gardener_field;
use super::unknown_values::{FileKind, find_unknown_values};

/// The scalars of a value and the lines of its texts, each with the keys that lead to it.
type Parts = HashSet<(Vec<String>, String)>;

/// Hides the unknown parts of `value` that `other` has too. `keys` lead to both.
pub(super) fn hide_unchanged(value: &mut Value, other: &Value, keys: &[String]) {
    let mut parts = Parts::new();
    collect_parts(&parse_embedded(other.clone()), &mut keys.to_vec(), &mut parts);
    hide_parts(value, &mut keys.to_vec(), &parts);
}

fn collect_parts(value: &Value, keys: &mut Vec<String>, parts: &mut Parts) {
    match value {
        Value::Object(fields) => {
            for (key, field) in fields {
                keys.push(key.clone());
                collect_parts(field, keys, parts);
                keys.pop();
            }
        }
        Value::Array(items) => items.iter().for_each(|item| collect_parts(item, keys, parts)),
        Value::String(text) => {
            parts.extend(text.lines().map(|line| (keys.clone(), line.to_owned())));
        }
        scalar => drop(parts.insert((keys.clone(), scalar.to_string()))),
    }
}

fn hide_parts(value: &mut Value, keys: &mut Vec<String>, parts: &Parts) {
    match value {
        Value::Object(fields) => {
            for (key, field) in fields {
                keys.push(key.clone());
                hide_parts(field, keys, parts);
                keys.pop();
            }
        }
        Value::Array(items) => items.iter_mut().for_each(|item| hide_parts(item, keys, parts)),
        _ if is_gardener_field(keys.iter().rev().map(String::as_str)) => {}
        Value::String(text) if text.contains('\n') || text.starts_with('{') => {
            *text = hide_in_text(text, keys, parts);
        }
        scalar => {
            let text = scalar.as_str().map_or_else(|| scalar.to_string(), str::to_owned);
            // Two addresses can differ in nothing but their hidden parts.
            let is_shown = is_harmless(&text) || text.contains(HIDDEN);
            if !is_shown && parts.contains(&(keys.clone(), text)) {
                *scalar = HIDDEN.into();
            }
        }
    }
}

/// A text keeps its notation unless it is a document with a hidden value.
fn hide_in_text(text: &str, keys: &mut Vec<String>, parts: &Parts) -> String {
    let document = parse_embedded(text.into());
    if document.is_object() {
        let mut hidden = document.clone();
        hide_parts(&mut hidden, keys, parts);
        return if hidden == document { text.to_owned() } else { hidden.to_string() };
    }
    let mut hidden = String::new();
    for line in text.split_inclusive('\n') {
        let content = line.trim_end_matches(['\n', '\r']);
        let mut end = 0;
        if parts.contains(&(keys.clone(), content.to_owned())) {
            for range in find_unknown_values(content, 0..content.len(), FileKind::Other) {
                hidden.extend([content.get(end..range.start).unwrap_or_default(), HIDDEN]);
                end = range.end;
            }
        }
        hidden += line.get(end..).unwrap_or_default();
    }
    hidden
}
