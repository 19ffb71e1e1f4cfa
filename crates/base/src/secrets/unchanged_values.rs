//! Hides the values that a change does not edit, unless there is a reason to show them. Those in a map
//! or list that is added, removed or renamed as a whole count as not edited.

use std::collections::HashSet;

use serde_json::Value;

use super::HIDDEN;
use super::embedded::parse_embedded;
use super::forms::is_harmless;
use super::known_fields::is_gardener_field;
use super::unknown_values::{FileKind, find_unknown_values};
use crate::model::cursor::Cursor;
use crate::revisions::Revisions;

/// The scalars of a value and the lines of its texts, each with the keys that lead to it.
type Parts = HashSet<(Vec<String>, String)>;

/// Whether only one revision has the map with `key`, or the other has its value under another key.
pub(super) fn is_unedited(key: &str, maps: Revisions<Cursor<'_>>) -> bool {
    let (map, other) = match maps.map(|map| map.field(key).is_set()) {
        Revisions { old: true, new: false } => (maps.old, maps.new),
        Revisions { old: false, new: true } => (maps.new, maps.old),
        _ => return false,
    };
    let value = map.field(key);
    let renames = other.map(|name, field| field.same_as(value) && !map.field(*name).is_set());
    !other.is_set() || renames.value.contains(&true)
}

/// Hides the unknown parts of `value` that `other` has too, or lacks as a whole. `keys` lead to both.
pub(super) fn hide_unchanged(value: &mut Value, other: &Value, keys: &[String]) {
    let mut parts = Parts::new();
    let other = parse_embedded(other.clone());
    collect_parts(&other, &mut keys.to_vec(), &mut parts);
    collect_wholes(&parse_embedded(value.clone()), &other, &mut keys.to_vec(), &mut parts);
    hide_parts(value, &mut keys.to_vec(), &parts);
}

/// Collects the parts of the maps, lists and texts in `value` that have no counterpart in `other`.
fn collect_wholes(value: &Value, other: &Value, keys: &mut Vec<String>, parts: &mut Parts) {
    match (value, other) {
        (Value::Object(fields), Value::Object(_)) => {
            for (key, field) in fields {
                keys.push(key.clone());
                collect_wholes(field, &other[key], keys, parts);
                keys.pop();
            }
        }
        (Value::Array(items), Value::Array(others)) => {
            for (index, item) in items.iter().enumerate() {
                let other = if items.len() == others.len() { &others[index] } else { &Value::Null };
                collect_wholes(item, other, keys, parts);
            }
        }
        (Value::Object(_) | Value::Array(_), _) => collect_parts(value, keys, parts),
        (Value::String(text), Value::Null) if text.contains('\n') => {
            collect_parts(value, keys, parts);
        }
        _ => {}
    }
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
