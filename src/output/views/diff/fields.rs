//! Describes changed fields by their old and new value.

use serde_json::Value;

use super::ReportEntry;
use super::context::ReportContext;
use super::entry::EntrySubject;
use super::messages::object_title;
use crate::ops::assessment::{EditKey, ItemContent};
use crate::ops::diff::FieldEdit;

/// Longer values, such as certificates, are shortened.
const MAX_VALUE_CHARS: usize = 60;
/// The characters shown before the first difference of two long values.
const LEADING_CHARS: usize = 10;
/// The endings of keys whose values are never printed.
const SECRET_KEYS: [&str; 4] = ["secret", "password", "token", "privatekey"];
const HIDDEN: &str = "(hidden)";

pub(super) fn list_entries(context: ReportContext<'_>) -> Vec<ReportEntry> {
    let fields = (context.assessment.items.iter()).filter_map(|item| match item.content {
        ItemContent::Field(object, field) => {
            let title = object_title(&object, context.sources);
            Some(ReportEntry {
                location: context.location(Some(field.place)),
                edits: vec![EditKey::for_field(field)],
                subject: EntrySubject::if_unique(object),
                ..ReportEntry::new(item.category, &title, describe_field(field))
            })
        }
        _ => None,
    });
    fields.collect()
}

/// Returns `spec.purpose: evaluation → production`.
fn describe_field(field: &FieldEdit) -> String {
    if field.is_reordering() {
        return format!("{}: reordered", field.path);
    }
    let [old, new] = printable_values(field).map(|value| match value? {
        Value::String(text) if !text.is_empty() => Some(text),
        value => Some(value.to_string()),
    });
    if old.is_none() && new.is_none() {
        return field.path.clone();
    }
    let common = old.iter().zip(&new).map(|(old, new)| {
        let pairs = old.chars().zip(new.chars());
        pairs.take_while(|(old, new)| old == new).count()
    });
    let skipped = common.sum::<usize>().saturating_sub(LEADING_CHARS);
    let [old, new] = [old, new].map(|text| match text {
        None => "unset".to_owned(),
        Some(text) => shorten_value(&text, skipped),
    });
    format!("{}: {old} → {new}", field.path)
}

/// Cuts a long value down to the part that starts at `skipped` characters.
fn shorten_value(text: &str, skipped: usize) -> String {
    let length = text.chars().count();
    let start = skipped.min(length.saturating_sub(MAX_VALUE_CHARS));
    let part = text.chars().skip(start).take(MAX_VALUE_CHARS);
    let part: String = part.map(|c| if c == '\n' { ' ' } else { c }).collect();
    let mark = |is_cut| if is_cut { "…" } else { "" };
    format!(
        "{}{part}{}",
        mark(start > 0),
        mark(start + MAX_VALUE_CHARS < length)
    )
}

/// Returns the old and the new value without credentials.
pub(super) fn printable_values(field: &FieldEdit) -> [Option<Value>; 2] {
    field.values.clone().map(|value| {
        let mut value = value?;
        hide_secrets(&field.path, &mut value);
        Some(value)
    })
}

fn hide_secrets(key: &str, value: &mut Value) {
    let lowercase = key.to_ascii_lowercase();
    match value {
        Value::String(text) if SECRET_KEYS.iter().any(|end| lowercase.ends_with(end)) => {
            HIDDEN.clone_into(text);
        }
        Value::Array(items) => items.iter_mut().for_each(|item| hide_secrets(key, item)),
        Value::Object(fields) => {
            (fields.iter_mut()).for_each(|(key, item)| hide_secrets(key, item));
        }
        _ => {}
    }
}
