//! Finds the fields that a server-side apply cannot remove, because another manager owns them too.

use serde_json::Value as Json;

use super::conflicts::{FIRST_MANAGER, find_applier, list_managers};
use super::merge::{entries_by_key, is_opaque, keyed_entries, merge_key};
use super::populated::POPULATED_FIELDS;
use crate::base::deployment::ApplyMode;
use crate::base::model::cursor::Cursor;
use crate::base::model::path::FieldPath;
use crate::base::revisions::Revisions;

/// A field or list entry that only the old manifest has, and that stays.
pub(crate) struct SharedRemoval<'t> {
    /// Where it is once it is added to the new manifest.
    pub path: FieldPath,
    /// The path, with names in place of indexes.
    pub label: String,
    pub value: Cursor<'t>,
    pub manager: &'t str,
}

pub(crate) fn find_shared_removals<'t>(
    stored: Cursor<'t>,
    manifests: Revisions<Cursor<'t>>,
    mode: ApplyMode,
) -> Vec<SharedRemoval<'t>> {
    let mut removals = Vec::new();
    // A deployer that patches an object, as Helm 3 does, removes a field whoever owns it.
    let Some(applier) = find_applier(stored).filter(|_| mode.is_server_side()) else {
        return removals;
    };
    let is_taken_over = |manager: &str| {
        [applier, FIRST_MANAGER, "kubectl-client-side-apply"].contains(&manager)
            || mode == ApplyMode::Flux && manager.starts_with("kubectl")
    };
    let managers = list_managers(stored).into_iter();
    let owners =
        managers.map(|entry| (entry.field("manager").string().value, entry.field("fieldsV1")));
    let root = OwnedValue {
        path: FieldPath::default(),
        label: String::new(),
        old: manifests.old,
        stored: Some(stored),
        new: Some(manifests.new),
        owners: owners.filter(|(manager, _)| !is_taken_over(manager)).collect(),
    };
    root.field("spec").collect(&mut removals);
    removals
}

/// One value of the old manifest.
struct OwnedValue<'t> {
    path: FieldPath,
    label: String,
    old: Cursor<'t>,
    stored: Option<Cursor<'t>>,
    new: Option<Cursor<'t>>,
    /// The other managers, each with the part of its `fieldsV1` for this value.
    owners: Vec<(&'t str, Cursor<'t>)>,
}

impl<'t> OwnedValue<'t> {
    fn find_owners(&self, step: &str) -> Vec<(&'t str, Cursor<'t>)> {
        let owners = self.owners.iter().map(|(manager, fields)| (*manager, fields.field(step)));
        owners.filter(|(_, fields)| fields.is_set()).collect()
    }

    fn field(&self, name: &str) -> Self {
        Self {
            path: self.path.clone().field(name),
            label: if self.label.is_empty() {
                name.to_owned()
            } else {
                format!("{}.{name}", self.label)
            },
            old: self.old.field(name),
            stored: self.stored.map(|stored| stored.field(name)).filter(|stored| stored.is_set()),
            new: self.new.map(|new| new.field(name)).filter(|new| new.is_set()),
            owners: self.find_owners(&format!("f:{name}")),
        }
    }

    /// Whether the stored object has every scalar of the old manifest. It may add defaults.
    fn is_unchanged(&self) -> bool {
        let names = self.old.map(|name, _| *name).value;
        if names.is_empty() {
            return self.stored.is_some_and(|stored| stored.same_as(self.old));
        }
        names.iter().all(|name| self.field(name).is_unchanged())
    }

    fn collect(self, out: &mut Vec<SharedRemoval<'t>>) {
        let name = self.path.last_name();
        // These fields are removed from a manifest in order to leave them to Gardener.
        let is_handed_over =
            name == "version" || POPULATED_FIELDS.iter().any(|field| field.path == self.label);
        if self.owners.is_empty() || is_handed_over {
            return;
        }
        let Some(new) = self.new else {
            let owns_value = |(_, fields): &&(&str, Cursor<'_>)| {
                fields.field(".").is_set() || fields.map(|_, _| ()).is_empty()
            };
            if let Some(&(manager, _)) = self.owners.iter().find(owns_value) {
                let value = self.stored.filter(|_| !self.is_unchanged()).unwrap_or(self.old);
                out.push(SharedRemoval { path: self.path, label: self.label, value, manager });
            }
            return;
        };
        if let Some(key) = merge_key(name) {
            self.collect_entries(new, key, out);
        }
        if !is_opaque(name) {
            for name in self.old.map(|name, _| *name).value {
                self.field(name).collect(out);
            }
        }
    }

    fn collect_entries(
        &self,
        new: Cursor<'t>,
        key: &'static str,
        out: &mut Vec<SharedRemoval<'t>>,
    ) {
        let wanted = entries_by_key(new, key);
        let stored = self.stored.map(|stored| entries_by_key(stored, key));
        let mut length = new.list(|_| ()).len();
        for (_, name, old) in keyed_entries(self.old, key) {
            let found = wanted.get(*name);
            let count = out.len();
            let entry = Self {
                path: self.path.clone().index(found.map_or(length, |(index, _)| *index)),
                label: format!("{}[{}]", self.label, *name),
                old,
                stored: stored.as_ref().and_then(|entries| Some(entries.get(*name)?.1)),
                new: found.map(|(_, entry)| *entry),
                owners: self.find_owners(&format!("k:{{\"{key}\":{}}}", Json::from(*name))),
            };
            entry.collect(out);
            length += usize::from(found.is_none() && out.len() > count);
        }
    }
}
