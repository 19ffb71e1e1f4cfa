//! Finds unreadable fields that leave it unknown whether an object uses a profile entry. Only
//! relevant fields count: a pool's zones do not matter when a Kubernetes version is removed.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::path::{FieldPath, PathStep};
use cpcap_base::model::shape::ShapeKind;
use cpcap_base::model::spelling::differs_by_one_typo;
use cpcap_base::source::Place;
use cpcap_base::yaml::NodeId;
use serde_json::Value as Json;

use crate::landscape::{DecodedObject, ObjectSpec};
use crate::resolution::effective_profile::relevant_fields;
use crate::uses::EntryKind;
use crate::uses::version_prefixes::{is_malformed_image_version, is_malformed_version};

const KUBERNETES: &[&str] =
    &["spec.kubernetes.version", "spec.provider.workers[].kubernetes.version"];
const IMAGE: &[&str] = &["spec.provider.workers[].machine.image.name"];
const IMAGE_VERSION: &[&str] = &[
    "spec.provider.workers[].machine.image.name",
    "spec.provider.workers[].machine.image.version",
];
const MACHINE: &[&str] =
    &["spec.provider.workers[].machine.type", "spec.provider.workers[].machine.architecture"];
const VOLUME: &[&str] =
    &["spec.provider.workers[].volume.type", "spec.provider.workers[].volume.size"];
const NODES: &[&str] = &["spec.provider.workers[].minimum"];

const VERSIONS: &str = "spec.kubernetes.versions[].version";
const IMAGES: &str = "spec.machineImages[].name";
const IMAGE_VERSIONS: &str = "spec.machineImages[].versions[].version";
const TYPES: &str = "spec.machineTypes[].name";
const VOLUME_TYPES: &str = "spec.volumeTypes[].name";
const VOCABULARY: &str = "spec.machineCapabilities";

/// The fields by which an object refers to a profile.
const REFERENCES: [&str; 5] = [
    "spec.cloudProfile.kind",
    "spec.cloudProfile.name",
    "spec.cloudProfileName",
    "spec.parent.kind",
    "spec.parent.name",
];

/// The Shoot and profile fields that must be readable to determine an entry's users.
#[derive(Clone, Debug, Default)]
pub struct RequiredFields(BTreeSet<&'static str>);

impl RequiredFields {
    /// The fields needed to find the users of one kind of entry.
    pub(crate) fn of(kind: EntryKind) -> Self {
        let (shoots, profiles): (_, &[&str]) = match kind {
            EntryKind::KubernetesVersion => (KUBERNETES, &[VERSIONS]),
            EntryKind::MachineImage => (IMAGE, &[IMAGES]),
            EntryKind::ImageVersion => (IMAGE_VERSION, &[IMAGES, IMAGE_VERSIONS]),
            EntryKind::MachineType => (&MACHINE[..1], &[TYPES]),
            EntryKind::VolumeType => (&VOLUME[..1], &[VOLUME_TYPES]),
        };
        Self(shoots.iter().chain(profiles).copied().collect())
    }

    /// The fields needed to find the objects that a profile update could break.
    #[must_use]
    pub fn for_change(old: &DecodedObject<'_>, new: &DecodedObject<'_>) -> Self {
        let [before, after] = [old, new].map(|item| {
            let spec = item.cursor().field("spec").node();
            spec.map_or(Json::Null, |spec| item.document.tree.to_json(spec))
        });
        let is_child = new.object.kind == ObjectKind::NamespacedCloudProfile;
        let old = &before;
        let new = &after;
        let differs = |field: &str| old.get(field) != new.get(field);
        let has =
            |field: &str| old.get(field).or(new.get(field)).is_some_and(|value| !value.is_null());
        let capabilities = is_child || has("machineCapabilities");
        let mut required = Self::default();
        if has_removed_entry(
            &summarize_kubernetes_versions(old),
            &summarize_kubernetes_versions(new),
        ) {
            required.add(&[KUBERNETES, &[VERSIONS]]);
        }
        let images = summarize_image_versions(old);
        let after = summarize_image_versions(new);
        if has_removed_entry(&images, &after) {
            required.add(&[IMAGE_VERSION, &[IMAGES, IMAGE_VERSIONS]]);
        }
        if has_modified_entry(&images, &after) {
            required.add(&[IMAGE_VERSION, MACHINE, KUBERNETES, &[IMAGES, IMAGE_VERSIONS]]);
        }
        let compatibility = ["capabilities", "architecture"];
        let [types, after] =
            [old, new].map(|side| summarize_list(side, "machineTypes", &compatibility));
        if has_modified_entry(&types, &after) || capabilities && has_removed_entry(&types, &after) {
            required.add(&[MACHINE, IMAGE_VERSION, &[TYPES]]);
        }
        for (field, properties) in [("machineTypes", "storage"), ("volumeTypes", "minSize")] {
            if has_modified_entry(
                &summarize_list(old, field, &[properties]),
                &summarize_list(new, field, &[properties]),
            ) {
                required.add(&[&MACHINE[..1], VOLUME, &[TYPES, VOLUME_TYPES]]);
            }
        }
        if differs("machineCapabilities") {
            required.add(&[MACHINE, IMAGE_VERSION, &[VOCABULARY, IMAGES, IMAGE_VERSIONS]]);
        }
        if differs("limits") {
            required.add(&[NODES]);
        }
        if differs("type") {
            required.add(&[&["spec.provider.type"]]);
        }
        required
    }

    fn add(&mut self, fields: &[&[&'static str]]) {
        self.0.extend(fields.iter().copied().flatten());
    }

    /// Whether no field is needed, because the update cannot break any user.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The first needed field that is unreadable, malformed or missing in an object.
    #[must_use]
    pub fn first_of(&self, item: &DecodedObject<'_>) -> Option<FieldPath> {
        let needs =
            |fields: &[&'static str]| fields.last().is_some_and(|field| self.0.contains(field));
        find_unreadable(item, self.0.iter().copied())
            .or_else(|| find_malformed_version(item, needs(KUBERNETES), needs(IMAGE_VERSION)))
            .or_else(|| {
                find_missing_field(item, needs(IMAGE_VERSION) || needs(IMAGE), needs(&MACHINE[..1]))
            })
    }
}

/// Finds a missing field that every stored Shoot has. The manifest cannot reflect the stored value.
fn find_missing_field(item: &DecodedObject<'_>, images: bool, types: bool) -> Option<FieldPath> {
    if item.object.kind != ObjectKind::Shoot || !(images || types) {
        return None;
    }
    let provider = item.cursor().field("spec").field("provider");
    if !provider.is_set() {
        return Some(FieldPath::from("spec.provider"));
    }
    let workers = provider.field("workers").list(|worker| worker);
    workers.iter().enumerate().find_map(|(index, worker)| {
        let machine_type = worker.field("machine").field("type");
        let is_empty = !machine_type.is_set() || *machine_type.optional_string() == Some("");
        let path = FieldPath::from("spec.provider.workers").index(index);
        (types && is_empty).then(|| path.field("machine").field("type"))
    })
}

/// Finds a Kubernetes or image version that is neither a version nor a prefix, such as a
/// placeholder.
fn find_malformed_version(
    item: &DecodedObject<'_>,
    kubernetes: bool,
    images: bool,
) -> Option<FieldPath> {
    if item.object.kind != ObjectKind::Shoot {
        return None;
    }
    let spec = item.cursor().field("spec");
    let is_malformed = |parent: Cursor<'_>, is_invalid: fn(&str) -> bool| {
        let written = parent.field("version").optional_string();
        written.is_some_and(is_invalid)
    };
    if kubernetes && is_malformed(spec.field("kubernetes"), is_malformed_version) {
        return Some(FieldPath::from("spec.kubernetes.version"));
    }
    let workers = spec.field("provider").field("workers").list(|worker| worker);
    workers.iter().enumerate().find_map(|(index, worker)| {
        let pool = || FieldPath::from("spec.provider.workers").index(index);
        if kubernetes && is_malformed(worker.field("kubernetes"), is_malformed_version) {
            return Some(pool().field("kubernetes").field("version"));
        }
        let image = worker.field("machine").field("image");
        let is_malformed = images && is_malformed(image, is_malformed_image_version);
        is_malformed.then(|| pool().field("machine").field("image").field("version"))
    })
}

/// The path of an object's profile reference, if it is unreadable or invalid.
#[must_use]
pub fn unreadable_reference(item: &DecodedObject<'_>) -> Option<FieldPath> {
    let fields = match item.object.kind {
        ObjectKind::CloudProfile => &[][..],
        ObjectKind::NamespacedCloudProfile => &REFERENCES[3..],
        ObjectKind::Shoot => &REFERENCES[..3],
    };
    find_unreadable(item, fields.iter().copied()).or_else(|| invalid_reference(item))
}

/// The path of a missing profile reference, or of its invalid kind. The stored object must have a
/// valid reference, so it could point to any profile.
#[must_use]
pub fn invalid_reference(item: &DecodedObject<'_>) -> Option<FieldPath> {
    match &item.body {
        ObjectSpec::CloudProfile(_) => None,
        ObjectSpec::NamespacedCloudProfile(child) => {
            let is_named = !child.parent.name.is_empty();
            (!is_named).then(|| FieldPath::from(REFERENCES[4]))
        }
        ObjectSpec::Shoot(None) => Some(FieldPath::from("spec.cloudProfile")),
        ObjectSpec::Shoot(Some(reference)) if reference.object_kind().is_none() => {
            Some(FieldPath::from(REFERENCES[0]))
        }
        ObjectSpec::Shoot(Some(reference)) => {
            reference.name.is_empty().then(|| FieldPath::from(REFERENCES[1]))
        }
    }
}

/// Whether an object is fully readable, decodes strictly, and has a valid reference and versions.
#[must_use]
pub fn is_fully_readable(item: &DecodedObject<'_>) -> bool {
    item.unread.is_empty()
        && item.shape.is_empty()
        && find_malformed_version(item, true, true).is_none()
        && invalid_reference(item).is_none()
        && find_missing_field(item, true, true).is_none()
}

/// The first relevant field that is unreadable and differs from the other revision. An unchanged
/// template expression is not a change.
#[must_use]
pub fn changed_unreadable_field(
    item: &DecodedObject<'_>,
    other: Option<&DecodedObject<'_>>,
) -> Option<FieldPath> {
    let unchanged: HashSet<(FieldPath, &str)> =
        other.map(unreadable_values).into_iter().flatten().collect();
    let relevant = relevant_fields(item);
    let is_relevant = |path: &FieldPath| {
        let overlaps = |field: &'static str| {
            let field = FieldPath::from(field);
            path.below(&field).is_some() || field.below(path).is_some()
        };
        relevant
            .iter()
            .copied()
            .chain(["metadata.name", "metadata.namespace", "spec.providerConfig"])
            .any(overlaps)
    };
    if item.unread.is_incomplete() && other.is_none_or(|other| !other.unread.is_incomplete()) {
        return Some(FieldPath::from("spec"));
    }
    let values = item.unread.values().filter(|path| is_relevant(path));
    let mut new = values.filter(|path| !unchanged.contains(&(path.pattern(), text_at(item, path))));
    new.next().cloned()
}

/// Whether two revisions of a Shoot differ in a field that is resolved against the profile.
#[must_use]
pub fn needs_revalidation(old: &DecodedObject<'_>, new: &DecodedObject<'_>) -> bool {
    relevant_fields(new).iter().any(|field| {
        let [before, after] = [old, new].map(|item| {
            let value = field.split('.').fold(item.cursor(), Cursor::field);
            value.node().map(|node| item.document.tree.to_json(node))
        });
        before != after
    })
}

/// The first unreadable field among those that admission checks on every Shoot update.
#[must_use]
pub fn unreadable_update_field(shoot: &DecodedObject<'_>) -> Option<FieldPath> {
    let region = &["spec.region"][..];
    let fields = [&REFERENCES[..3], region, KUBERNETES, IMAGE_VERSION, MACHINE].concat();
    find_unreadable(shoot, fields.into_iter())
}

/// Names an unreadable field in a message, or returns "all" if parsing stopped before it.
#[must_use]
pub fn field_label(item: &DecodedObject<'_>, path: &FieldPath) -> String {
    if is_truncated(item, path) { "all".to_owned() } else { path.to_string() }
}

/// The location of a field or its nearest ancestor, or of the syntax error that precedes it.
#[must_use]
pub fn field_location(item: &DecodedObject<'_>, path: &FieldPath) -> Place {
    let problems = &item.document.problems;
    let broken = problems.iter().find(|problem| problem.kind.rejects());
    let span = match broken {
        Some(problem) if is_truncated(item, path) => problem.span,
        _ => item.document.tree.span(node_at(item, path)),
    };
    Place { file: item.file, span }
}

/// Whether a field is unknown only because parsing stopped early.
fn is_truncated(item: &DecodedObject<'_>, path: &FieldPath) -> bool {
    let matches = |unreadable: &FieldPath| {
        unreadable.below(path).is_some() || path.below(unreadable).is_some()
    };
    item.unread.is_incomplete() && !item.unread.values().any(matches)
}

fn node_at(item: &DecodedObject<'_>, path: &FieldPath) -> NodeId {
    let tree = &item.document.tree;
    let mut node = item.object.node;
    for step in path.steps() {
        let Some(next) = step.node(tree, node) else {
            break;
        };
        node = next;
    }
    node
}

fn text_at<'t>(item: &DecodedObject<'t>, path: &FieldPath) -> &'t str {
    let span = item.document.tree.span(node_at(item, path));
    item.text.get(span.range()).unwrap_or_default()
}

/// The unreadable fields and their source text.
fn unreadable_values<'t>(item: &DecodedObject<'t>) -> BTreeSet<(FieldPath, &'t str)> {
    let values = item.unread.values();
    values.map(|path| (path.pattern(), text_at(item, path))).collect()
}

fn find_unreadable(
    item: &DecodedObject<'_>,
    mut fields: impl Iterator<Item = &'static str>,
) -> Option<FieldPath> {
    let typos: Vec<(&[PathStep], &str)> = item
        .shape
        .iter()
        .filter_map(|problem| match &problem.kind {
            ShapeKind::UnknownField { name, .. } => {
                let (_, owner) = problem.field.steps().split_last()?;
                Some((owner, name.as_str()))
            }
            _ => None,
        })
        .collect();
    if item.unread.is_empty() && typos.is_empty() {
        return None;
    }
    let search = FieldSearch { item, typos };

    fields.find_map(|field| {
        let parts: Vec<&str> = field.split('.').collect();
        search.find_below(item.cursor(), FieldPath::ROOT, &parts)
    })
}

struct FieldSearch<'i, 't> {
    item: &'i DecodedObject<'t>,
    /// The unknown fields, as parent path and key.
    typos: Vec<(&'i [PathStep], &'i str)>,
}

impl<'t> FieldSearch<'_, 't> {
    /// Follows the remaining `parts` of a pattern to the first unreadable value. `workers[]`
    /// matches every pool.
    fn find_below(&self, cursor: Cursor<'t>, path: FieldPath, parts: &[&str]) -> Option<FieldPath> {
        let Some((part, rest)) = parts.split_first() else {
            return self.item.unread.hides(&path).then_some(path);
        };
        let name = part.trim_end_matches("[]");
        let value = cursor.field(name);
        let is_typo = |(owner, written): &(&[PathStep], &str)| {
            // The field may be present under a misspelled name.
            *owner == path.steps() && differs_by_one_typo(written, name)
        };
        let is_misspelled = self.typos.iter().any(is_typo);
        let path = path.field(name);
        if !value.is_set() && (is_misspelled || self.item.unread.is_incomplete()) {
            return Some(path);
        }
        if name == *part {
            return self.find_below(value, path, rest);
        }
        let elements = value.list(|element| element).value;
        if self.item.unread.is_incomplete() {
            return Some(path);
        }
        if elements.is_empty() {
            return self.item.unread.hides(&path).then_some(path);
        }
        elements
            .into_iter()
            .enumerate()
            .find_map(|(index, element)| self.find_below(element, path.clone().index(index), rest))
    }
}

/// Maps entry names to the properties that users depend on. Dates are excluded.
type EntrySummaries = BTreeMap<String, String>;

/// Whether any entry exists only in the old revision.
fn has_removed_entry(old: &EntrySummaries, new: &EntrySummaries) -> bool {
    old.keys().any(|name| !new.contains_key(name))
}

/// Whether any entry exists in both revisions with different properties.
fn has_modified_entry(old: &EntrySummaries, new: &EntrySummaries) -> bool {
    old.iter().any(|(name, properties)| new.get(name).is_some_and(|now| now != properties))
}

fn json_items<'j>(object: &'j Json, field: &str) -> &'j [Json] {
    object[field].as_array().map_or(&[], Vec::as_slice)
}

fn summarize_fields(entry: &Json, fields: &[&str]) -> String {
    let values = fields.iter().map(|field| entry[*field].to_string());
    values.collect::<Vec<_>>().join(" ")
}

fn summarize_kubernetes_versions(spec: &Json) -> EntrySummaries {
    json_items(&spec["kubernetes"], "versions")
        .iter()
        .map(|entry| (summarize_fields(entry, &["version"]), String::new()))
        .collect()
}

fn summarize_image_versions(spec: &Json) -> EntrySummaries {
    let fields = ["architectures", "capabilityFlavors", "cri", "kubeletVersionConstraint"];
    let per_image = |image| {
        let name = summarize_fields(image, &["name"]);
        let entry = move |entry| {
            let version = summarize_fields(entry, &["version"]);
            (format!("{name} {version}"), summarize_fields(entry, &fields))
        };
        json_items(image, "versions").iter().map(entry)
    };
    json_items(spec, "machineImages").iter().flat_map(per_image).collect()
}

/// Summarises a list of named entries by the given properties.
fn summarize_list(spec: &Json, field: &str, properties: &[&str]) -> EntrySummaries {
    let entry = |entry| (summarize_fields(entry, &["name"]), summarize_fields(entry, properties));
    json_items(spec, field).iter().map(entry).collect()
}
