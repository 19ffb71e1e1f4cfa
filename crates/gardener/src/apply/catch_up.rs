//! Works out the edits of a manifest that an older export does not show yet.
//!
//! A difference may also be drift, which must stay visible. Versions only rise, and for other fields
//! `managedFields` and the annotation of client-side apply tell who wrote the stored value.

use std::collections::HashMap;

use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::duration::Duration;
use cpcap_base::model::path::{FieldPath, Path};
use cpcap_base::model::quantity::Quantity;
use cpcap_base::model::version::Version;
use cpcap_base::yaml::NodeValue;
use serde_json::Value as Json;

use super::controller_edits::ControllerEdit;
use crate::apply::merge::{entries_by_key, is_opaque, keyed_entries, merge_key};
use crate::apply::overlay::FieldOverlay;
use crate::apply::ownership::{FieldOwners, LAST_APPLIED};

/// The lists of a Shoot to which admission adds entries.
const EXTENDED_LISTS: [&str; 3] = ["extensions", "resources", "tolerations"];

/// One value in each form of an object.
#[derive(Clone, Copy)]
pub struct ObjectForms<'t> {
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
pub struct PendingEdits {
    /// The edits to the export.
    pub overlay: FieldOverlay,
    /// Whether a version or a list entry differs. Other values may only have been normalized.
    pub is_outdated: bool,
    /// Whether the change restores a stored value, so that the order of deployment matters.
    pub is_reverted: bool,
    /// The edited fields of a changed Shoot whose stored values may be drift instead.
    pub unattributed: Vec<FieldPath>,
}

/// Compares an exported object with its manifest in the base. The `drifted` fields stay as exported.
pub fn find_pending_edits(
    object: ObjectForms<'_>,
    is_shoot: bool,
    drifted: &[ControllerEdit],
) -> PendingEdits {
    let drifted: Vec<_> =
        drifted.iter().flat_map(ControllerEdit::list_paths).map(FieldPath::pattern).collect();
    let owners = FieldOwners::for_spec(object.stored);
    let knows_writers = owners.includes_deployer() || object.recorded.is_some();
    let find = |only_untouched| {
        let mut finder = EditFinder {
            is_shoot,
            only_untouched,
            drifted: &drifted,
            may_hide_drift: is_shoot && object.changed.is_some() && !knows_writers,
            edits: PendingEdits::default(),
        };
        finder.compare_fields(object.field("spec"), &owners, &Path::new("spec"), true);
        finder.edits
    };
    let mut edits = find(false);
    if is_shoot && edits.is_reverted {
        edits = PendingEdits { is_reverted: true, ..find(true) };
    }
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

    fn is_touched(self) -> bool {
        self.changed.is_some_and(|value| !value.same_as(self.base))
    }

    fn is_restored(self) -> bool {
        self.changed.is_some_and(|value| value.same_as(self.stored))
    }
}

struct EditFinder<'d> {
    /// The patterns of the fields that Gardener has changed.
    drifted: &'d [FieldPath],
    is_shoot: bool,
    /// Whether the values that the change edits stay as exported.
    only_untouched: bool,
    /// Whether applying the change would overwrite values whose writer is unknown.
    may_hide_drift: bool,
    edits: PendingEdits,
}

impl EditFinder<'_> {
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
                && !self.skips(value)
                && !self.has_drifted(&path.field(name))
                && value
                    .recorded
                    .map_or_else(|| owners.field(name).is_deployed_field(), Cursor::is_set)
            {
                self.edits.is_reverted |= value.is_restored();
                self.edits.overlay.remove(path.field(name).into());
            }
        }
        for name in list_keys(map.base) {
            let value = map.field(name);
            let path = path.field(name);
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
            } else if !self.skips(value)
                && !self.has_drifted(&path)
                && !owners.is_foreign()
                && !is_dropped(value, &owners)
            {
                let is_extended = EXTENDED_LISTS.contains(&name);
                if !is_stored_form(&to_json(value.stored), &to_json(value.base), is_extended) {
                    self.record_unattributed(&path);
                }
                self.replace(value, &path);
            }
        }
    }

    /// Maintenance raises the versions of a Shoot, and nothing lowers them.
    fn compare_versions(&mut self, owner: ObjectForms<'_>, path: &Path<'_>) {
        let name = owner.field("name");
        let version = owner.field("version");
        let parse = |value| {
            let text = *Cursor::string(value);
            if text.split('.').count() >= 3 { Version::parse(text) } else { None }
        };
        let is_pending = match (parse(version.stored), parse(version.base)) {
            (_, Some(_)) if !name.base.same_as(name.stored) => true,
            (Some(stored), Some(base)) => stored < base,
            (None, Some(_)) => true,
            (_, None) => false,
        };
        if is_pending && !self.skips(version) && !self.skips(name) {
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
        let stored = entries_by_key(list.stored, key);
        let base = entries_by_key(list.base, key);
        let recorded = list.recorded.map(|list| entries_by_key(list, key));
        let changed = list.changed.map(|list| entries_by_key(list, key));
        let forms = |name: &str| ObjectForms {
            stored: find_entry(&stored, name).unwrap_or(absent),
            recorded: recorded.as_ref().map(|entries| find_entry(entries, name).unwrap_or(absent)),
            base: find_entry(&base, name).unwrap_or(absent),
            changed: changed.as_ref().map(|entries| find_entry(entries, name).unwrap_or(absent)),
        };
        for (index, name, _) in keyed_entries(list.stored, key) {
            let entry = forms(*name);
            let path = path.index(index);
            let owners = owners.entry(key, *name);
            if entry.base.is_set() {
                self.compare_fields(entry, &owners, &path, true);
            } else if !self.skips(entry)
                && entry.recorded.map_or_else(|| owners.is_deployed_entry(), Cursor::is_set)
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
                && !self.skips(entry)
                && !entry.recorded.is_some_and(Cursor::is_set)
                && !owners.entry(key, *name).includes_deployer()
            {
                self.edits.is_outdated = true;
                self.record_unattributed(path);
                self.replace(entry, &path.index(length));
                length += 1;
            }
        }
    }

    /// Whether Gardener has changed a value, or something inside it.
    fn has_drifted(&self, path: &Path<'_>) -> bool {
        let is_inside =
            |field: &FieldPath| field.below(&FieldPath::from(*path).pattern()).is_some();
        self.drifted.iter().any(is_inside)
    }

    fn skips(&self, value: ObjectForms<'_>) -> bool {
        self.only_untouched && value.is_touched()
    }

    fn record_unattributed(&mut self, path: &Path<'_>) {
        if self.may_hide_drift {
            self.edits.unattributed.push(path.into());
            self.edits.unattributed.dedup();
        }
    }

    fn replace(&mut self, value: ObjectForms<'_>, path: &Path<'_>) {
        self.edits.is_reverted |= value.is_restored();
        let stored = to_json(value.stored);
        let base = to_json(value.base);
        self.edits.overlay.replace(path.into(), &stored, base);
    }
}

/// Whether the API server omits a value that was deployed.
fn is_dropped(value: ObjectForms<'_>, owners: &FieldOwners<'_>) -> bool {
    !value.stored.is_set() && (owners.includes_deployer() || is_zero(&to_json(value.base)))
}

fn is_zero(value: &Json) -> bool {
    match value {
        Json::Null => true,
        Json::Bool(flag) => !flag,
        Json::Number(number) => number.as_u64() == Some(0),
        Json::String(text) => text.is_empty(),
        Json::Array(items) => items.is_empty(),
        Json::Object(fields) => fields.is_empty(),
    }
}

/// Whether `stored` is `written` with defaults, and with normalized quantities and durations.
fn is_stored_form(stored: &Json, written: &Json, is_extended: bool) -> bool {
    let matches = |stored: &Json, written: &Json| is_stored_form(stored, written, false);
    match (stored, written) {
        (Json::Null, written) => is_zero(written),
        (Json::Object(stored), Json::Object(written)) => written
            .iter()
            .all(|(name, value)| matches(stored.get(name).unwrap_or(&Json::Null), value)),
        (Json::Array(stored), Json::Array(written)) if is_extended => {
            written.iter().all(|entry| stored.iter().any(|other| matches(other, entry)))
        }
        (Json::Array(stored), Json::Array(written)) => {
            stored.len() == written.len()
                && stored.iter().zip(written).all(|(stored, written)| matches(stored, written))
        }
        (Json::String(stored), Json::String(_) | Json::Number(_)) => {
            let written = written.as_str().map_or_else(|| written.to_string(), str::to_owned);
            *stored == written
                || Quantity::parse(stored).is_ok_and(|stored| {
                    Quantity::parse(&written).is_ok_and(|written| stored == written)
                })
                || Duration::parse(stored).is_ok_and(|stored| {
                    Duration::parse(&written).is_ok_and(|written| stored == written)
                })
        }
        _ => stored == written,
    }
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
