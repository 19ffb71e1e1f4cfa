//! Decides whether an edit to a Shoot's `spec` is routine, or is shown for review.
//!
//! Labels, the user's own annotations, schedules, the sizes and machines of pools, and ordinary
//! tuning are routine. Hibernation hours may move by up to three hours. Removals, feature gates,
//! authentication, networks, credentials, most of `providerConfig` and the annotations of Gardener
//! or a deployer are shown for review.

mod conditions;
mod table;
#[cfg(test)]
mod tests;

use std::collections::{BTreeSet, HashMap};
use std::sync::LazyLock;

use serde_json::Value;

use crate::plan::FieldEdit;
use conditions::Condition;
use cpcap_base::model::edit_path::EditPath;
use cpcap_base::revisions::Revisions;

/// The old and the new value of a field. `None` if it is not set.
type Values<'v> = Revisions<Option<&'v Value>>;

#[derive(Clone, Copy)]
enum FieldClass {
    /// No valid value disturbs a workload.
    Harmless,
    /// The forecast, the node plan or a hazard rule reports what an edit does.
    Examined,
    /// An edit is harmless if it meets the condition, and is shown for review otherwise.
    HarmlessIf(Condition),
    /// An edit is shown for review, unless the node plan or a hazard rule explains it. Only this
    /// class may stand for a whole section.
    Review,
}

/// By path, without the names of list entries.
static CLASSES: LazyLock<HashMap<String, FieldClass>> = LazyLock::new(|| {
    let mut classes = HashMap::new();
    for (section, rows) in table::SECTIONS {
        for (class, fields) in *rows {
            classes.extend(fields.iter().map(|field| (format!("{section}.{field}"), *class)));
        }
    }
    classes
});

/// Whether the edit is harmless, or its effect is reported.
pub(crate) fn is_routine(edit: &FieldEdit) -> bool {
    let values = edit.values.as_ref().map(Option::as_ref);
    if let Some((name, field)) = edit.path.split_entry("spec.extensions") {
        return is_routine_extension_edit(name, &field, values);
    }
    let path = edit.path.without_entries();
    edit.is_reordering() && table::UNORDERED_LISTS.contains(&path.as_str())
        || table::REDUCIBLE_LISTS.contains(&path.as_str()) && Condition::Reduced.is_met(values)
        || are_routine(&path, values)
}

impl FieldEdit {
    /// Returns what a reviewer has to verify before Gardener accepts this edit to a Shoot.
    pub fn find_prerequisite(&self) -> Option<&'static str> {
        self.values.new.as_ref()?;
        let row = table::PREREQUISITES.iter().find(|(section, _)| self.path.is_within(section));
        row.map(|(_, prerequisite)| *prerequisite)
    }
}

fn is_routine_extension_edit(name: &str, field: &EditPath, values: Values<'_>) -> bool {
    let is_additive = table::ADDITIVE_EXTENSIONS.contains(&name);
    match field.list_fields()[..] {
        [] => is_additive && values.new.is_some_and(|entry| entry["disabled"] != true),
        ["disabled"] => is_additive && Condition::Becomes("false").is_met(values),
        ["providerConfig", "caches" | "issuers"] => {
            is_additive && Condition::Extended.is_met(values)
        }
        _ => false,
    }
}

/// Returns the class of the field, or of the innermost map or section that has one.
fn find_class(mut path: &str) -> Option<FieldClass> {
    loop {
        if let Some(class) = CLASSES.get(path) {
            return Some(*class);
        }
        path = path.rsplit_once('.')?.0;
    }
}

fn are_routine(path: &str, values: Values<'_>) -> bool {
    match find_class(path) {
        _ if !values.is_changed() => true,
        Some(FieldClass::Harmless | FieldClass::Examined) => true,
        Some(FieldClass::HarmlessIf(condition)) => condition.is_met(values),
        Some(FieldClass::Review) => false,
        None => are_parts_routine(path, values),
    }
}

/// An edit to a whole section or list is routine if that of each of its leaves is.
fn are_parts_routine(path: &str, values: Values<'_>) -> bool {
    let present = || values.into_iter().flatten();
    if present().all(Value::is_array) {
        let length = present().filter_map(Value::as_array).map(Vec::len).max().unwrap_or(0);
        return (0..length).all(|index| are_routine(path, values.map(|list| list?.get(index))));
    }
    let keys: BTreeSet<_> =
        present().filter_map(Value::as_object).flat_map(serde_json::Map::keys).collect();
    present().all(Value::is_object)
        && keys
            .iter()
            .all(|key| are_routine(&format!("{path}.{key}"), values.map(|map| map?.get(key))))
}
