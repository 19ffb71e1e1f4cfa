//! Describes changed fields by their old and new value.

use serde_json::Value;

use super::ReportEntry;
use super::context::ReportContext;
use super::entry::EntrySubject;
use super::flavor_edits::{describe_flavor_edit, name_edited_version};
use super::messages::{MAX_NAMES, object_title};
use crate::analysis::messages::{group_by_key, join_truncated};
use crate::base::revisions::Revisions;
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
    let items = context.assessment.items.iter().enumerate();
    let fields = items.filter_map(|(index, item)| {
        let ItemContent::Field(object, field) = item.content else {
            return None;
        };
        let key = match field.split_at_entry().filter(|_| !context.expand) {
            Some((list, _, suffix)) => Ok((
                list,
                suffix,
                field.values.as_ref().map(|value| value.as_ref().map(Value::to_string)),
            )),
            None => Err(index),
        };
        Some(((item.category, object.item.name_at(), key), (object, field)))
    });
    let groups = group_by_key(fields).into_iter();
    groups
        .map(|((category, ..), group)| {
            let (object, first) = group[0];
            let fields: Vec<&FieldEdit> = group.iter().map(|(_, field)| *field).collect();
            let path = combine_paths(&fields);
            let text = match name_edited_version(&path).zip(describe_flavor_edit(first)) {
                Some((version, edit)) => format!("{version}: {edit}"),
                None => format!("{path}{}", describe_values(first)),
            };
            ReportEntry {
                location: context.location(Some(first.place)),
                edits: fields.iter().copied().map(EditKey::for_field).collect(),
                subject: EntrySubject::if_unique(object),
                ..ReportEntry::new(category, object_title(&object, context.sources), text)
            }
        })
        .collect()
}

/// Returns `workers[a, b].priority` for the same field in several entries of a list.
fn combine_paths(fields: &[&FieldEdit]) -> String {
    let parts: Vec<_> = fields.iter().filter_map(|field| field.split_at_entry()).collect();
    let [(list, _, suffix), _, ..] = parts[..] else {
        return fields[0].path.clone();
    };
    let names: Vec<&str> = parts.iter().map(|(_, name, _)| *name).collect();
    format!("{list}[{}].{suffix}", join_truncated(&names, MAX_NAMES - 1, MAX_NAMES))
}

/// Returns `: evaluation → production`.
fn describe_values(field: &FieldEdit) -> String {
    if field.is_reordering() {
        return ": reordered".to_owned();
    }
    let Revisions { old, new } = printable_values(field).map(|value| match value? {
        Value::String(text) if !text.is_empty() => Some(text),
        value => Some(value.to_string()),
    });
    if old.is_none() && new.is_none() {
        return String::new();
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
    format!(": {old} → {new}")
}

/// Cuts a long value down to the part that starts at `skipped` characters.
fn shorten_value(text: &str, skipped: usize) -> String {
    let length = text.chars().count();
    let start = skipped.min(length.saturating_sub(MAX_VALUE_CHARS));
    let part = text.chars().skip(start).take(MAX_VALUE_CHARS);
    let part: String = part.map(|c| if c == '\n' { ' ' } else { c }).collect();
    let mark = |is_cut| if is_cut { "…" } else { "" };
    format!("{}{part}{}", mark(start > 0), mark(start + MAX_VALUE_CHARS < length))
}

/// Returns the old and the new value without credentials.
pub(super) fn printable_values(field: &FieldEdit) -> Revisions<Option<Value>> {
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
            fields.iter_mut().for_each(|(key, item)| hide_secrets(key, item));
        }
        _ => {}
    }
}
