//! Finds the fields in which a server-side apply conflicts with another field manager.

use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::path::FieldPath;
use cpcap_base::yaml::NodeValue;
use serde_json::Value as Json;

use super::merge::is_opaque;
use super::ownership::{IDENTIFYING_FIELDS, PATCHING_DEPLOYERS};

/// Owns the fields of an object that predates `managedFields`. kubectl takes them over.
pub(super) const FIRST_MANAGER: &str = "before-first-apply";

/// A field that a manifest sets to another value than its owner has.
pub struct FieldConflict<'t> {
    pub path: FieldPath,
    pub manager: &'t str,
    pub wanted: Cursor<'t>,
    pub stored: Cursor<'t>,
}

pub(super) fn list_managers(stored: Cursor<'_>) -> Vec<Cursor<'_>> {
    let managers = stored.field("metadata").field("managedFields");
    managers.list(|manager| manager).value
}

/// Whether an entry of `managedFields` comes from the server-side apply of a complete manifest.
fn is_applier(entry: Cursor<'_>) -> bool {
    let spec = entry.field("fieldsV1").field("f:spec");
    *entry.field("operation").string() == "Apply"
        && (*entry.field("manager").string() == "kubectl"
            || IDENTIFYING_FIELDS.iter().any(|name| spec.field(name).is_set()))
}

/// Returns the field manager under which a deployer last applied the object.
pub fn find_applier(stored: Cursor<'_>) -> Option<&str> {
    let appliers = list_managers(stored).into_iter().filter(|entry| is_applier(*entry));
    let latest = appliers.max_by_key(|entry| entry.field("time").string().value)?;
    latest.field("manager").optional_string().value
}

/// Compares a manifest with the fields of the stored object that a deployer does not own.
pub fn find_conflicts<'t>(stored: Cursor<'t>, manifest: Cursor<'t>) -> Vec<FieldConflict<'t>> {
    let mut conflicts = Vec::new();
    for entry in list_managers(stored) {
        let manager = entry.field("manager").string().value;
        if is_applier(entry) || PATCHING_DEPLOYERS.contains(&manager) || manager == FIRST_MANAGER {
            continue;
        }
        for section in ["metadata", "spec"] {
            let field = FieldConflict {
                path: section.into(),
                manager,
                wanted: manifest.field(section),
                stored: stored.field(section),
            };
            let owned = entry.field("fieldsV1").field(&format!("f:{section}"));
            field.compare(owned, &mut conflicts);
        }
    }
    conflicts
}

impl<'t> FieldConflict<'t> {
    /// `owned` is the part of `fieldsV1` that belongs to this field.
    fn compare(self, owned: Cursor<'t>, out: &mut Vec<Self>) {
        if !owned.is_set() || !self.wanted.is_set() || !self.stored.is_set() {
            return;
        }
        let members = owned.map(|step, owned| (step.value, owned)).value;
        if members.is_empty() {
            if self.differs() && out.iter().all(|conflict| conflict.path != self.path) {
                out.push(self);
            }
            return;
        }
        for (step, owned) in members {
            if let Some(child) = self.descend(step) {
                child.compare(owned, out);
            }
        }
    }

    /// Follows a step of `fieldsV1`: `f:NAME` for a field, or `k:JSON` for a list entry.
    fn descend(&self, step: &str) -> Option<Self> {
        let path = self.path.clone();
        let manager = self.manager;
        if let Some(name) = step.strip_prefix("f:") {
            return Some(Self {
                path: path.field(name),
                manager,
                wanted: self.wanted.field(name),
                stored: self.stored.field(name),
            });
        }
        let key: Json = serde_json::from_str(step.strip_prefix("k:")?).ok()?;
        let key = key.as_object()?;
        let find = |list: Cursor<'t>| {
            let mut entries = list.list(|entry| entry).value.into_iter().enumerate();
            entries.find(|(_, entry)| {
                key.iter().all(|(name, value)| *value == *entry.field(name).string())
            })
        };
        let (index, wanted) = find(self.wanted)?;
        let (_, stored) = find(self.stored)?;
        Some(Self { path: path.index(index), manager, wanted, stored })
    }

    /// Owning a map says nothing about its fields, unless the API server treats it as one value.
    fn differs(&self) -> bool {
        let wanted = self.wanted;
        let stored = self.stored;
        let is_same_amount = wanted.duration().is_some()
            && *wanted.duration() == *stored.duration()
            || wanted.quantity().is_some() && *wanted.quantity() == *stored.quantity();
        let is_map = wanted.value() == NodeValue::Mapping && !is_opaque(self.path.last_name());
        let is_text = self.path.after(["metadata"]).is_some();
        !is_map && !wanted.same_as(stored) && (is_text || !is_same_amount)
    }
}
