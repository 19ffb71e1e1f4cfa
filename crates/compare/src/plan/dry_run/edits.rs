//! Lists the objects of all kinds that a change adds, modifies or removes.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use cpcap_analysis::landscape::{DecodedObject, ParsedFile};
use cpcap_analysis::neighbors::object::{
    CREDENTIALS_BINDING, InputObject, SECRET_BINDING, list_objects,
};
use cpcap_base::deployment::{ApplyMode, OwnedObjectKey};
use cpcap_base::finding::Subject;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::pairing::subtract;
use cpcap_base::source::Place;
use cpcap_base::source::units::UnitId;
use serde_json::Value as Json;

use crate::plan::pairing::PairedRevisions;

/// An added, modified or removed object.
pub(super) struct ObjectEdit<'a> {
    /// The new manifest, or the old one if the object is removed.
    pub object: InputObject<'a>,
    pub old: Option<InputObject<'a>>,
    pub is_removed: bool,
    pub subject: Arc<Subject>,
    pub mode: ApplyMode,
    pub unit: Option<&'a UnitId>,
    /// Set for profiles and Shoots.
    pub simulated: Option<SimulatedObject<'a>>,
}

#[derive(Clone, Copy)]
pub(super) struct SimulatedObject<'a> {
    /// The position of its pair.
    pub id: usize,
    pub item: &'a DecodedObject<'a>,
    pub old: Option<&'a DecodedObject<'a>>,
    /// The object in the cluster.
    pub stored: Option<&'a DecodedObject<'a>>,
}

impl<'a> ObjectEdit<'a> {
    pub(super) fn describe(&self) -> String {
        format!("{} {}", self.object.kind, self.object.qualified())
    }

    pub(super) fn name_place(&self) -> Place {
        self.simulated.map_or_else(|| self.object.name_place(), |found| found.item.name_at())
    }

    pub(super) fn is_binding(&self) -> bool {
        self.object.is_neighbor && matches!(self.object.kind, CREDENTIALS_BINDING | SECRET_BINDING)
    }

    /// Whether more changes than labels, annotations and descriptions.
    pub(super) fn is_effective(&self) -> bool {
        self.is_removed
            || self.old.is_none_or(|old| !self.object.list_effective_edits(old).is_empty())
    }

    /// Whether Flux dry-runs both objects before it applies either.
    pub(super) fn shares_dry_run(&self, other: &Self) -> bool {
        self.mode == ApplyMode::Flux && other.mode == ApplyMode::Flux && self.unit == other.unit
    }

    /// Whether the manifest has the name of another object, and can mean that object.
    pub(super) fn refers_to(&self, other: InputObject<'_>) -> bool {
        let object = self.object;
        if !self.is_binding() {
            return ["", object.namespace].contains(&other.namespace)
                && list_strings(object.get("spec")).contains(&other.name);
        }
        let mut references = object.get("quotas").list(|quota| quota).value;
        references.extend([object.get("credentialsRef"), object.get("secretRef")]);
        references.iter().any(|reference| {
            let namespace = reference.field("namespace").optional_string().value;
            *reference.field("name").string() == other.name
                && ["", namespace.unwrap_or(object.namespace)].contains(&other.namespace)
        })
    }

    /// Lists the strings below a field that occur more often than before.
    pub(super) fn list_added_values(&self, path: &str) -> Vec<&'a str> {
        subtract(&self.list_new_values(path), &self.list_old_values(path))
    }

    /// Lists the strings below a field that occur less often than before.
    pub(super) fn list_freed_values(&self, path: &str) -> Vec<&'a str> {
        subtract(&self.list_old_values(path), &self.list_new_values(path))
    }

    fn list_old_values(&self, path: &str) -> Vec<&'a str> {
        self.old.map(|old| list_strings(old.get(path))).unwrap_or_default()
    }

    fn list_new_values(&self, path: &str) -> Vec<&'a str> {
        if self.is_removed { Vec::new() } else { list_strings(self.object.get(path)) }
    }
}

/// Lists the changed profiles and Shoots, and then the other kinds.
pub(super) fn list_edits<'a>(paired: &PairedRevisions<'a>) -> Vec<ObjectEdit<'a>> {
    let mut edits = Vec::new();
    for (id, pair) in paired.pairs.iter().enumerate() {
        if !pair.is_selected_change() {
            continue;
        }
        let Some(item) = pair.item() else {
            continue;
        };
        let stored = paired.exports.iter().find(|other| other.key() == item.key());
        let key = item.object.owned_key();
        let units = &paired.sources.units;
        let membership = units.new.find(&key).or_else(|| units.old.as_ref()?.find(&key));
        edits.push(ObjectEdit {
            object: item.into(),
            old: pair.old.map(InputObject::from),
            is_removed: pair.new.is_none(),
            subject: Arc::clone(item.subject()),
            mode: item.apply_mode(paired.sources),
            unit: membership.map(|found| &found.unit.id),
            simulated: Some(SimulatedObject { id, item, old: pair.old, stored }),
        });
    }

    let identify = |object: InputObject<'a>| (object.kind, object.namespace, object.name);
    let base: HashMap<_, _> =
        list_other_kinds(paired.old.files).map(|object| (identify(object), object)).collect();
    let mut seen = HashSet::new();
    for object in list_other_kinds(paired.new.files) {
        let old = base.get(&identify(object)).copied();
        seen.insert(identify(object));
        if old.is_none_or(|old| !old.has_same_content(object)) {
            edits.push(describe_other_kind(object, old, paired));
        }
    }
    for old in list_other_kinds(paired.old.files).filter(|old| seen.insert(identify(*old))) {
        edits.push(ObjectEdit { is_removed: true, ..describe_other_kind(old, Some(old), paired) });
    }
    edits
}

fn list_other_kinds<'a>(files: &'a [ParsedFile<'a>]) -> impl Iterator<Item = InputObject<'a>> {
    files.iter().flat_map(list_objects).filter(|object| {
        ObjectKind::from_name(object.kind).is_none()
            && !object.name.is_empty()
            && !object.source.is_stored()
    })
}

fn describe_other_kind<'a>(
    object: InputObject<'a>,
    old: Option<InputObject<'a>>,
    paired: &PairedRevisions<'a>,
) -> ObjectEdit<'a> {
    let sources = paired.sources;
    let companion = find_companion(object, paired);
    let membership = companion.as_ref().and_then(|key| sources.units.new.find(key));
    ObjectEdit {
        object,
        old,
        is_removed: false,
        subject: object.subject(),
        mode: companion.map_or(sources.deployment().apply_mode, |key| sources.apply_mode(|| key)),
        unit: membership.map(|found| &found.unit.id),
        simulated: None,
    }
}

/// Finds a profile or Shoot in the unit of an object. Units have no other kinds as members.
fn find_companion<'a>(
    object: InputObject<'a>,
    paired: &PairedRevisions<'a>,
) -> Option<OwnedObjectKey> {
    let companion = paired.new.items().find(|item| {
        let other = InputObject::from(*item);
        !other.source.is_stored()
            && (object.is_deployed_with(other) || object.shares_directory(other))
    });
    companion.map(|item| item.object.owned_key())
}

pub(super) fn to_json(object: InputObject<'_>) -> Json {
    let root = object.cursor();
    root.node().map_or(Json::Null, |node| root.tree().to_json(node))
}

/// Lists the string values in and below a field.
pub(super) fn list_strings(field: Cursor<'_>) -> Vec<&str> {
    let mut strings = Vec::new();
    let mut pending = vec![field];
    while let Some(field) = pending.pop() {
        strings.extend(*field.optional_string());
        pending.extend(field.map(|_, value| value).value);
        pending.extend(field.list(|item| item).value);
    }
    strings
}
