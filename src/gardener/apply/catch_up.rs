//! Works out the edits of a manifest that an older export does not show yet.
//!
//! A difference may also be drift, which must stay visible. Versions only rise, and for other fields
//! `managedFields` and the annotation of client-side apply tell who wrote the stored value.

use std::collections::HashMap;

use serde_json::Value as Json;

use crate::base::model::cursor::Cursor;
use crate::base::model::path::Path;
use crate::base::model::version::Version;
use crate::base::yaml::NodeValue;
use crate::gardener::apply::merge::{
    LAST_APPLIED, entries_by_key, is_opaque, keyed_entries, merge_key,
};
use crate::gardener::apply::overlay::FieldOverlay;
use crate::gardener::apply::ownership::FieldOwners;

/// One value in each form of an object.
#[derive(Clone, Copy)]
pub(crate) struct ObjectForms<'t> {
    pub stored: Cursor<'t>,
    /// The manifest that client-side apply recorded in the stored object.
    pub recorded: Option<Cursor<'t>>,
    /// The manifest before the change.
    pub base: Cursor<'t>,
    /// The manifest after the change, if that modifies it.
    pub changed: Option<Cursor<'t>>,
}

/// What deploying the base does to an exported object.
#[derive(Debug, Default)]
pub(crate) struct PendingEdits {
    /// The edits to the export.
    pub overlay: FieldOverlay,
    /// Whether a version or a list entry differs. Other values may only have been normalized.
    pub is_outdated: bool,
    /// Whether the change restores a stored value, so that the order of deployment matters.
    pub is_reverted: bool,
}

/// Compares an exported object with its manifest in the base.
pub(crate) fn find_pending_edits(object: ObjectForms<'_>, is_shoot: bool) -> PendingEdits {
    let owners = FieldOwners::for_spec(object.stored);
    let knows_writers = owners.includes_deployer() || object.recorded.is_some();
    let mut finder = EditFinder {
        is_shoot,
        // The report must show everything that applying a changed Shoot may overwrite.
        only_versions: is_shoot && object.changed.is_some() && !knows_writers,
        edits: PendingEdits::default(),
    };
    finder.compare_fields(object.field("spec"), &owners, &Path::new("spec"), true);
    let mut edits = finder.edits;
    if object.recorded.is_some() && !edits.overlay.is_empty() {
        let metadata = Path::new("metadata");
        let annotations = metadata.field("annotations");
        edits.overlay.remove(annotations.field(LAST_APPLIED).into());
    }
    edits
}

impl ObjectForms<'_> {
    fn field(self, name: &str) -> Self {
        Self {
            stored: self.stored.field(name),
            recorded: self.recorded.map(|object| object.field(name)),
            base: self.base.field(name),
            changed: self.changed.map(|object| object.field(name)),
        }
    }

    /// Whether the stored value was written after the base's.
    fn was_deployed(self) -> bool {
        self.recorded.is_some_and(|value| value.same_as(self.base))
    }

    fn is_restored(self) -> bool {
        self.changed.is_some_and(|value| value.same_as(self.stored))
    }
}

struct EditFinder {
    is_shoot: bool,
    only_versions: bool,
    edits: PendingEdits,
}

impl EditFinder {
    fn compare_fields(
        &mut self,
        map: ObjectForms<'_>,
        owners: &FieldOwners<'_>,
        path: &Path<'_>,
        merges_lists: bool,
    ) {
        if map.base.value() != NodeValue::Mapping || map.base.same_as(map.stored) {
            return;
        }
        for name in list_keys(map.stored) {
            let value = map.field(name);
            if !value.base.is_set()
                && !self.only_versions
                && value
                    .recorded
                    .map_or_else(|| owners.field(name).is_deployed_field(), Cursor::is_set)
            {
                self.edits.is_reverted |= value.is_restored();
                self.edits.overlay.remove(path.field(name).into());
            }
        }
        for name in list_keys(map.base) {
            let (value, path) = (map.field(name), path.field(name));
            if !value.base.is_set() || value.base.same_as(value.stored) || value.was_deployed() {
                continue;
            }
            let owners = owners.field(name);
            let both_are = |kind| value.base.value() == kind && value.stored.value() == kind;
            let key = merge_key(name).filter(|key| {
                merges_lists
                    && both_are(NodeValue::Sequence)
                    && keyed_entries(value.stored, key).next().is_some()
            });
            if let Some(key) = key {
                self.compare_entries(value, key, &owners, &path);
            } else if is_opaque(name) && owners.is_foreign() {
            } else if both_are(NodeValue::Mapping) && (self.is_shoot || !is_opaque(name)) {
                self.compare_fields(value, &owners, &path, merges_lists && !is_opaque(name));
            } else if self.is_shoot && merges_lists && name == "version" {
                self.compare_versions(map, &path);
            } else if !self.only_versions && !owners.is_foreign() && !is_dropped(value, &owners) {
                self.replace(value, &path);
            }
        }
    }

    /// Maintenance raises the versions of a Shoot, and nothing lowers them.
    fn compare_versions(&mut self, owner: ObjectForms<'_>, path: &Path<'_>) {
        let (name, version) = (owner.field("name"), owner.field("version"));
        let parse = |value| {
            let text = *Cursor::string(value);
            Version::parse(text).filter(|_| text.split('.').count() >= 3)
        };
        let is_pending = match (parse(version.stored), parse(version.base)) {
            (_, Some(_)) if !name.base.same_as(name.stored) => !self.only_versions,
            (Some(stored), Some(base)) => stored < base,
            (None, Some(_)) => !self.only_versions,
            (_, None) => false,
        };
        if is_pending {
            self.edits.is_outdated = true;
            self.replace(version, path);
        }
    }

    fn compare_entries(
        &mut self,
        list: ObjectForms<'_>,
        key: &'static str,
        owners: &FieldOwners<'_>,
        path: &Path<'_>,
    ) {
        let absent = list.stored.field("");
        let (stored, base) = (
            entries_by_key(list.stored, key),
            entries_by_key(list.base, key),
        );
        let recorded = list.recorded.map(|list| entries_by_key(list, key));
        let changed = list.changed.map(|list| entries_by_key(list, key));
        let forms = |name: &str| ObjectForms {
            stored: find_entry(&stored, name).unwrap_or(absent),
            recorded: recorded
                .as_ref()
                .map(|entries| find_entry(entries, name).unwrap_or(absent)),
            base: find_entry(&base, name).unwrap_or(absent),
            changed: changed
                .as_ref()
                .map(|entries| find_entry(entries, name).unwrap_or(absent)),
        };
        for (index, name, _) in keyed_entries(list.stored, key) {
            let (entry, path) = (forms(*name), path.index(index));
            let owners = owners.entry(key, *name);
            if entry.base.is_set() {
                self.compare_fields(entry, &owners, &path, true);
            } else if !self.only_versions
                && entry
                    .recorded
                    .map_or_else(|| owners.is_deployed_entry(), Cursor::is_set)
            {
                self.edits.is_outdated = true;
                self.edits.is_reverted |= entry.changed.is_some_and(Cursor::is_set);
                self.edits.overlay.remove(path.into());
            }
        }
        let mut length = list.stored.list(|_| ()).len();
        for (_, name, _) in keyed_entries(list.base, key) {
            let entry = forms(*name);
            if !entry.stored.is_set()
                && !self.only_versions
                && !entry.recorded.is_some_and(Cursor::is_set)
                && !owners.entry(key, *name).includes_deployer()
            {
                self.edits.is_outdated = true;
                self.replace(entry, &path.index(length));
                length += 1;
            }
        }
    }

    fn replace(&mut self, value: ObjectForms<'_>, path: &Path<'_>) {
        self.edits.is_reverted |= value.is_restored();
        let (stored, base) = (to_json(value.stored), to_json(value.base));
        self.edits.overlay.replace(path.into(), &stored, base);
    }
}

/// Whether the API server omits a value that was deployed.
fn is_dropped(value: ObjectForms<'_>, owners: &FieldOwners<'_>) -> bool {
    let is_zero = || match to_json(value.base) {
        Json::Null => true,
        Json::Bool(flag) => !flag,
        Json::Number(number) => number.as_u64() == Some(0),
        Json::String(text) => text.is_empty(),
        Json::Array(items) => items.is_empty(),
        Json::Object(fields) => fields.is_empty(),
    };
    !value.stored.is_set() && (owners.includes_deployer() || is_zero())
}

fn list_keys(map: Cursor<'_>) -> Vec<&str> {
    map.map(|name, _| *name).value
}

fn find_entry<'t>(
    entries: &HashMap<&'t str, (usize, Cursor<'t>)>,
    name: &str,
) -> Option<Cursor<'t>> {
    entries.get(name).map(|(_, entry)| *entry)
}

fn to_json(value: Cursor<'_>) -> Json {
    let node = value.node();
    node.map_or(Json::Null, |node| value.tree().to_json(node))
}
