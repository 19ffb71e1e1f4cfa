//! Finds the changed fields that no change describes, and tells whether their effect is analyzed.

use std::collections::{BTreeMap, HashSet};

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::join_truncated;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_base::config::Preview;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::edit_path::EditPath;
use cpcap_base::model::path::{FieldPath, PathStep};
use cpcap_base::pairing::{PairedMember, pair_by_key};
use cpcap_base::revisions::{Revisions, Side};
use cpcap_base::secrets::ValueContext;
use cpcap_base::source::{FileId, Place};
use cpcap_base::yaml::NodeValue;
use cpcap_gardener::apply::field_at;
use cpcap_gardener::provider::setting_lists::to_json;

use crate::impact::{Impact, ImpactKind};
use crate::plan::fields::field_classes::is_routine;
use crate::plan::fields::unoffered_regions::find_removed_regions;
use crate::plan::{ChangedObject, FieldEdit};

/// How the report accounts for a changed field. `[]` marks a list of named entries, whose
/// additions and removals are described. Any other field is not analyzed.
struct FieldTable {
    /// An [`Impact`](crate::impact::Impact) describes the edit.
    described: &'static [&'static str],
    /// The effect is analyzed, and the edit is listed with both values.
    listed: &'static [&'static str],
}

const PROFILE_FIELDS: FieldTable = FieldTable {
    described: &[
        "spec.controlPlane.allowZonePinning",
        "spec.kubernetes.versions",
        "spec.limits.maxNodesTotal",
        "spec.machineCapabilities",
        "spec.machineImages[].versions[].classification",
        "spec.machineImages[].versions[].expirationDate",
        "spec.machineImages[].versions[].kubeletVersionConstraint",
        "spec.machineImages[].versions[].lifecycle",
        "spec.machineTypes[].cpu",
        "spec.machineTypes[].gpu",
        "spec.machineTypes[].memory",
        "spec.machineTypes[].storage.minSize",
        "spec.machineTypes[].storage.size",
        "spec.machineTypes[].storage.type",
        "spec.machineTypes[].usable",
        "spec.regions[].accessRestrictions",
        "spec.regions[].zones",
        "spec.type",
        "spec.volumeTypes",
    ],
    listed: &[
        "metadata.labels",
        "spec.machineImages",
        "spec.machineTypes[].architecture",
        "spec.machineTypes[].capabilities",
        "spec.parent",
        "spec.providerConfig.apiVersion",
        "spec.providerConfig.kind",
    ],
};

/// Described only for the providers that cpcap knows.
const PROVIDER_IMAGES: &str = "spec.providerConfig.machineImages";

const SHOOT_FIELDS: FieldTable = FieldTable {
    described: &[
        "spec.cloudProfile",
        "spec.cloudProfileName",
        "spec.kubernetes.version",
        "spec.maintenance.autoUpdate",
        "spec.provider.workers[].kubernetes.version",
        "spec.provider.workers[].machine.architecture",
        "spec.provider.workers[].machine.image.name",
        "spec.provider.workers[].machine.image.version",
        "spec.provider.workers[].machine.type",
        "spec.provider.workers[].volume.type",
        "spec.provider.workers[].zones",
        "spec.region",
    ],
    // `field_classes` decides on each of the other fields.
    listed: &["metadata.labels", "spec.controlPlane.zones", "spec.hibernation.schedules"],
};

/// The parts of an object that its author sets.
const AUTHORED_FIELDS: [&str; 5] = [
    "metadata.annotations",
    "metadata.finalizers",
    "metadata.labels",
    "metadata.ownerReferences",
    "spec",
];

/// Sets the edited fields in `details`, whose changes are known. `items` are two revisions of a
/// Shoot, or of a profile if its new effective `profile` is given.
pub(crate) fn add_field_edits(
    object: &mut ChangedObject<'_>,
    items: Revisions<&DecodedObject<'_>>,
    profile: Option<&EffectiveProfile<'_>>,
) {
    let table = profile.map_or(SHOOT_FIELDS, |_| PROFILE_FIELDS);
    let mut described = table.described.to_vec();
    if profile.is_some_and(|profile| profile.artifacts.is_some()) {
        described.push(PROVIDER_IMAGES);
    }
    let mut finder =
        FieldFinder { described, listed: table.listed, file: items.new.file, fields: Vec::new() };
    let roots = AUTHORED_FIELDS.map(|path| {
        let values = items.map(|item| field_at(item.cursor(), path));
        (path, values)
    });
    for (path, values) in roots {
        finder.find_sections(values, path, &ValuePath::new(path));
    }
    finder.find_shadowed_sysctls(items);
    finder.mark_unknown_fields(items);
    let fields = std::mem::take(&mut finder.fields).into_iter();
    (object.other_edits, object.unanalyzed) = fields.partition(|field| {
        !field.is_unknown_field
            && (finder.is_listed(&field.section) || (profile.is_none() && is_routine(field)))
    });
    let mut kinds = object.impacts.iter().map(Impact::kind);
    if kinds.any(|kind| kind == ImpactKind::Format) {
        // A migration rewrites every machine type and image version, and is one change.
        object.other_edits.clear();
    } else if object.impacts.is_empty() && object.other_edits.is_empty() {
        // An edit without an effect, such as a reordering, is still named.
        let unanalyzed: HashSet<_> = object.unanalyzed.iter().map(|edit| &edit.path).collect();
        for (path, values) in roots {
            finder.find_values(values, path, &ValuePath::new(path));
        }
        finder.fields.retain(|edit| !unanalyzed.contains(&edit.path));
        object.other_edits = finder.fields;
        if let Some(profile) = profile {
            combine_removed_regions(&mut object.other_edits, items, profile);
        }
    }
}

/// Replaces the edits to the provider images with one, if they only drop regions that are not offered.
fn combine_removed_regions(
    edits: &mut Vec<FieldEdit>,
    items: Revisions<&DecodedObject<'_>>,
    profile: &EffectiveProfile<'_>,
) {
    const MAX_LISTED: usize = 3;
    let is_about_images = |edit: &FieldEdit| edit.path.is_within(PROVIDER_IMAGES);
    let Some(first) = edits.iter().position(is_about_images) else {
        return;
    };
    let images = items.map(|item| to_json(field_at(item.cursor(), PROVIDER_IMAGES)));
    let Some(regions) = find_removed_regions(images, &profile.profile) else {
        return;
    };
    let mut edit = edits.remove(first);
    let regions = join_truncated(&regions, MAX_LISTED, MAX_LISTED);
    edit.path = EditPath::new(PROVIDER_IMAGES).entry("*").field("regions").entry(&regions);
    let removed = "provider images in regions that the profile does not offer";
    edit.values = Revisions::new(Some(removed.into()), None);
    edits.retain(|edit| !is_about_images(edit));
    edits.insert(first, edit);
}

/// Lists every value that differs between two manifests.
pub(crate) fn list_value_edits(old: &DecodedObject<'_>, new: &DecodedObject<'_>) -> Vec<FieldEdit> {
    let mut finder =
        FieldFinder { described: Vec::new(), listed: &[], file: new.file, fields: Vec::new() };
    for path in AUTHORED_FIELDS {
        let values = Revisions::new(old, new).map(|item| field_at(item.cursor(), path));
        finder.find_values(values, path, &ValuePath::new(path));
    }
    finder.fields
}

/// A path, with what it says about the secrecy of its value.
#[derive(Default)]
struct ValuePath {
    steps: EditPath,
    context: ValueContext,
}

impl ValuePath {
    /// `fields` must be fields of the API, which hold no secret.
    fn new(fields: &str) -> Self {
        Self { steps: EditPath::new(fields), context: ValueContext::default() }
    }

    fn field(&self, name: &str, maps: Revisions<Cursor<'_>>) -> Self {
        Self { steps: self.steps.field(name), context: self.context.enter_field(name, maps) }
    }

    fn entry(&self, name: &str) -> Self {
        Self { steps: self.steps.entry(name), context: self.context }
    }
}

struct FieldFinder {
    described: Vec<&'static str>,
    listed: &'static [&'static str],
    file: FileId,
    fields: Vec<FieldEdit>,
}

impl FieldFinder {
    fn is_listed(&self, pattern: &str) -> bool {
        let mut suffixes = self.listed.iter().filter_map(|field| pattern.strip_prefix(field));
        suffixes.any(|suffix| suffix.is_empty() || suffix.starts_with(['.', '[']))
    }

    /// A pool's first `sysctls` replace those of `workersSettings` as a whole, so it loses the others.
    fn find_shadowed_sysctls(&mut self, items: Revisions<&DecodedObject<'_>>) {
        let providers = items.map(|item| item.cursor().field("spec").field("provider"));
        let shared = providers.old.field("workersSettings").field("sysctls");
        for (name, pools) in pair_entries(providers.map(|provider| provider.field("workers"))) {
            let Revisions { old, new } = pools.map(|pool| pool.field("sysctls"));
            if !pools.old.is_set() || old.is_set() || new.map(|_, _| ()).is_empty() {
                continue;
            }
            for (key, values) in pair_fields(Revisions::new(shared, new)) {
                if !values.new.is_set() && values.old.is_set() {
                    let pool = ValuePath::new("spec.provider.workers").entry(name);
                    let path = pool.field("sysctls", pools).field(key, Revisions::new(shared, new));
                    let values = Revisions::new(values.old, new.field(key));
                    self.add(values, "spec.provider.workers[].sysctls", &path);
                }
            }
        }
    }

    /// Marks the edits of fields that cpcap does not know, and adds those in described sections.
    fn mark_unknown_fields(&mut self, items: Revisions<&DecodedObject<'_>>) {
        let mut edits: BTreeMap<EditPath, FieldEdit> = BTreeMap::new();
        let known = std::mem::take(&mut self.fields);
        for side in Side::BOTH {
            for (field, _) in items[side].unchecked_fields(Preview::default()) {
                let roots = items.map(DecodedObject::cursor);
                if field.path.after(["spec"]).is_some()
                    && let Some((values, path)) = pair_values(roots, side, &field.path)
                {
                    self.find_values(values, &field.path.pattern().to_string(), &path);
                }
            }
        }
        for mut edit in std::mem::replace(&mut self.fields, known) {
            edit.is_unknown_field = true;
            edits.insert(edit.path.clone(), edit);
        }
        if edits.is_empty() {
            return;
        }
        for known in &mut self.fields {
            // A list without names is one edit, which includes those of its entries.
            let count = edits.len();
            while let Some((path, _)) = edits.range(&known.path..).next()
                && path.starts_with(&known.path)
            {
                edits.remove(&path.clone());
            }
            known.is_unknown_field = edits.len() < count;
        }
        self.fields.extend(edits.into_values());
    }

    /// Descends through the fields that the table divides. `pattern` is `path` without names.
    fn find_sections(&mut self, values: Revisions<Cursor<'_>>, pattern: &str, path: &ValuePath) {
        if self.described.contains(&pattern) || values.old.same_as(values.new) {
            return;
        }
        let continues_with = |separator: char| {
            let fields = self.described.iter().chain(self.listed);
            let mut suffixes = fields.filter_map(|field| field.strip_prefix(pattern));
            suffixes.any(|suffix| suffix.starts_with(separator))
        };
        if continues_with('[') {
            let pattern = format!("{pattern}[]");
            for (name, entries) in pair_entries(values) {
                if entries.iter().all(|entry| entry.is_set()) {
                    self.find_sections(entries, &pattern, &path.entry(name));
                }
            }
        } else if continues_with('.') {
            for (name, fields) in pair_fields(values) {
                self.find_sections(fields, &format!("{pattern}.{name}"), &path.field(name, values));
            }
        } else {
            self.find_values(values, pattern, path);
        }
    }

    /// Adds the innermost values that differ.
    fn find_values(&mut self, values: Revisions<Cursor<'_>>, section: &str, path: &ValuePath) {
        let Revisions { old, new } = values;
        if old.same_as(new) {
            return;
        }
        let count = self.fields.len();
        let are = |kind| values.iter().all(|value| value.value() == kind || !value.is_set());
        if are(NodeValue::Mapping) {
            // The header of an added or removed extension config is no setting of its own.
            let is_config = !path.steps.is_entry()
                && path.steps.list_fields().last().is_some_and(|name| name.ends_with("Config"));
            let has_header = old.is_set() != new.is_set() && is_config;
            for (name, fields) in pair_fields(values) {
                if has_header && matches!(name, "apiVersion" | "kind") {
                    continue;
                }
                self.find_values(fields, section, &path.field(name, values));
            }
        } else if are(NodeValue::Sequence) && values.into_iter().all(has_named_entries) {
            for (name, entries) in pair_entries(values) {
                let path = path.entry(name);
                if entries.iter().all(|entry| entry.is_set()) {
                    self.find_values(entries, section, &path);
                } else {
                    self.add(entries, section, &path);
                }
            }
        }
        if self.fields.len() == count {
            self.add(values, section, path);
        }
    }

    fn add(&mut self, values: Revisions<Cursor<'_>>, section: &str, path: &ValuePath) {
        self.fields.push(FieldEdit {
            is_unknown_field: false,
            section: section.to_owned(),
            path: path.steps.clone(),
            context: path.context.for_values(values),
            place: Place { file: self.file, span: values.new.at() },
            values: values.map(|value| {
                if !value.is_set() {
                    return None;
                }
                let node = value.node()?;
                Some(value.tree().to_json(node))
            }),
        });
    }
}

/// Follows a path of the revision `side` in both, and names list entries as in a report. Returns
/// `None` within an added or removed entry.
fn pair_values<'t>(
    mut values: Revisions<Cursor<'t>>,
    side: Side,
    path: &FieldPath,
) -> Option<(Revisions<Cursor<'t>>, ValuePath)> {
    let mut label = ValuePath::default();
    for step in path.steps() {
        match step {
            PathStep::Name(name) => {
                label = label.field(name, values);
                values = values.map(|value| value.field(name));
            }
            PathStep::Index(index) => {
                let lists = values.map(|list| list.list(|entry| entry).value);
                let mut name = entry_name(*lists[side].get(*index)?).to_owned();
                let entries = if values.into_iter().all(has_named_entries) {
                    lists.map(|list| list.into_iter().find(|entry| entry_name(*entry) == name))
                } else {
                    name = index.to_string();
                    lists.map(|list| list.get(*index).copied())
                };
                values = entries.transpose()?;
                label = label.entry(&name);
            }
        }
    }
    Some((values, label))
}

/// A cursor for a value that `parent` lacks.
fn absent_value(parent: Cursor<'_>) -> Cursor<'_> {
    parent.field("\0")
}

/// Pairs the fields of two maps.
fn pair_fields(maps: Revisions<Cursor<'_>>) -> BTreeMap<&str, Revisions<Cursor<'_>>> {
    pair_members(maps, |map| map.map(|name, value| (*name, value)).value)
}

/// Pairs the entries of two lists by name.
fn pair_entries(lists: Revisions<Cursor<'_>>) -> BTreeMap<&str, Revisions<Cursor<'_>>> {
    pair_members(lists, |list| list.list(|entry| (entry_name(entry), entry)).value)
}

/// Pairs the members of two collections in alphabetical order. A missing member is an unset value.
fn pair_members<'t>(
    parents: Revisions<Cursor<'t>>,
    list_members: fn(Cursor<'t>) -> Vec<(&'t str, Cursor<'t>)>,
) -> BTreeMap<&'t str, Revisions<Cursor<'t>>> {
    let absent = parents.map(absent_value);
    let pairing = pair_by_key(&list_members(parents.old), &list_members(parents.new));
    let mut pairs = BTreeMap::new();
    for PairedMember { key, old, new } in pairing.members {
        pairs.insert(key, Revisions::new(old.unwrap_or(absent.old), new));
    }
    for (key, old) in pairing.removed {
        pairs.insert(key, Revisions::new(old, absent.new));
    }
    pairs
}

/// Whether every entry of a list has a name of its own.
fn has_named_entries(list: Cursor<'_>) -> bool {
    let mut seen = HashSet::new();
    list.list(entry_name).value.into_iter().all(|name| !name.is_empty() && seen.insert(name))
}

fn entry_name(entry: Cursor<'_>) -> &str {
    let name = ["name", "version", "key", "type", "region"]
        .into_iter()
        .find_map(|key| *entry.field(key).optional_string());
    name.unwrap_or_default()
}
