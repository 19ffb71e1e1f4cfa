//! Merges export files, so that each object counts once and their order does not matter.

use std::cmp::Ordering;
use std::collections::HashMap;
use std::fmt;
use std::hash::{DefaultHasher, Hash, Hasher as _};

use cpcap_base::deployment::OwnedObjectKey;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::object::{ObjectKind, qualified_name};
use cpcap_base::sort::StableSort as _;
use cpcap_base::yaml::{self, NodeId, NodeValue, Tree};

use super::section::ExportSection;
use super::unused_fields::{ROTATION, UNUSED_FIELDS};
use super::{Export, ExportFile, ExportWarning, ExportedObject, NEIGHBOR_KINDS, StoredObject};

/// What tells the copies of an object apart. The fields are in order of preference for a copy.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct ObjectState {
    generation: Option<i64>,
    resource_version: Option<u128>,
    /// Server-side apply needs them, and kubectl hides them by default.
    has_managed_fields: bool,
    uid: Option<u64>,
}

impl ObjectState {
    pub(super) fn read(object: Cursor<'_>) -> Self {
        let metadata = object.field("metadata");
        Self {
            generation: *metadata.field("generation").integer(),
            resource_version: metadata.field("resourceVersion").string().parse().ok(),
            has_managed_fields: metadata.field("managedFields").is_set(),
            uid: metadata.field("uid").optional_string().map(hash),
        }
    }

    fn is_newer_than(&self, other: &Self) -> bool {
        let by_version = compare_known(self.resource_version, other.resource_version);
        let by_generation = compare_known(self.generation, other.generation);
        by_generation.then(by_version).is_gt() && by_version.is_ge()
    }
}

fn compare_known<T: Ord>(one: Option<T>, other: Option<T>) -> Ordering {
    let both = one.zip(other);
    both.map_or(Ordering::Equal, |(one, other)| one.cmp(&other))
}

impl StoredObject {
    fn describe(&self) -> String {
        let name = qualified_name(&self.key.namespace, &self.key.name);
        format!("{} {name}", self.key.kind)
    }

    /// Fails unless this copy can stand in for `other`. Returns whether it is newer, not just equal.
    fn replaces(&self, other: &Self) -> Result<bool, ConflictReason> {
        if compare_known(self.state.uid, other.state.uid).is_ne() {
            return Err(ConflictReason::DifferentUid);
        }
        if self.state.is_newer_than(&other.state) {
            return Ok(true);
        }
        if self.hash_content() == other.hash_content() {
            Ok(false)
        } else {
            Err(ConflictReason::UnknownAge)
        }
    }

    /// A hash that is the same in YAML and JSON, and for any order of keys.
    fn hash_content(&self) -> u64 {
        let ignored = [UNUSED_FIELDS, &[ROTATION, &["metadata", "uid"]]].concat();
        let documents = yaml::read(self.text.as_str());
        let tree = documents.first().map(|document| &document.tree);
        tree.and_then(|tree| Some(hash_node(tree, tree.root()?, &ignored))).unwrap_or_default()
    }
}

fn hash(value: impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}

/// Hashes a value without the `ignored` paths. An empty map counts as absent, like null.
fn hash_node(tree: &Tree<'_>, node: NodeId, ignored: &[&[&str]]) -> u64 {
    match tree.value(node) {
        NodeValue::Null | NodeValue::Invalid => 0,
        NodeValue::Bool(value) => hash(value),
        NodeValue::Int(value) => hash(value),
        NodeValue::Float(value) => hash(value.to_bits()),
        NodeValue::String(value) => hash(value),
        NodeValue::Sequence => {
            tree.items(node).iter().fold(1, |sum, item| hash((sum, hash_node(tree, *item, &[]))))
        }
        NodeValue::Mapping => tree.entries(node).fold(0, |sum, entry| {
            let key = tree.key(entry.key);
            let below = ignored.iter().filter_map(|path| path.strip_prefix(&[key]));
            let below: Vec<_> = below.collect();
            if below.iter().any(|path| path.is_empty()) {
                return sum;
            }
            match hash_node(tree, entry.value, &below) {
                0 => sum,
                value => sum.wrapping_add(hash((key, value))),
            }
        }),
    }
}

#[derive(Clone, Copy, Debug)]
enum ConflictReason {
    DifferentUid,
    UnknownAge,
}

/// Two copies of an object, neither of which is known to replace the other.
#[derive(Debug)]
pub struct ConflictingCopies {
    object: String,
    locations: String,
    reason: ConflictReason,
}

impl ConflictingCopies {
    fn new(one: &ObjectCopy, other: &ObjectCopy, names: &[&str], reason: ConflictReason) -> Self {
        let locate = |copy: &ObjectCopy| (names[copy.file], copy.object.line);
        let one_at = locate(one);
        let other_at = locate(other);
        let first = one_at.min(other_at);
        let second = one_at.max(other_at);
        Self {
            object: one.object.describe(),
            locations: format!("{}:{} and {}:{}", first.0, first.1, second.0, second.1),
            reason,
        }
    }
}

impl fmt::Display for ConflictingCopies {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let reason = match self.reason {
            ConflictReason::DifferentUid => {
                "their UIDs differ, so it was recreated or they are from different gardens"
            }
            ConflictReason::UnknownAge => {
                "`generation` and `resourceVersion` do not show which is newer"
            }
        };
        write!(
            f,
            "{} has conflicting copies at {}: {reason}; use only the current export of one garden",
            self.object, self.locations
        )
    }
}

impl std::error::Error for ConflictingCopies {}

/// The revisions of the objects in some exports.
#[derive(Default)]
pub struct KnownRevisions(HashMap<OwnedObjectKey, ObjectState>);

impl KnownRevisions {
    pub fn add(&mut self, file: &ExportFile) {
        for object in &file.objects {
            let known = self.0.entry(object.key.clone()).or_insert(object.state);
            *known = object.state.max(*known);
        }
    }
}

impl ExportFile {
    /// Describes an object that would be lost if the file were read like manifests, where the last
    /// copy in a file wins and the `preferred` ones win over that.
    pub fn find_hidden_copy(&self, preferred: &KnownRevisions) -> Option<String> {
        let mut last = HashMap::new();
        let hidden = self.objects.iter().rev().find(|object| {
            let later = *last.entry(&object.key).or_insert(*object);
            let is_newer = |other: &ObjectState| {
                other.uid == object.state.uid && object.state.is_newer_than(other)
            };
            !std::ptr::eq(later, *object) && later.replaces(object).is_err()
                || preferred.0.get(&object.key).is_some_and(is_newer)
        })?;
        Some(format!("{} at line {}", hidden.describe(), hidden.line))
    }
}

/// An object, and the index of its file.
struct ObjectCopy {
    file: usize,
    object: StoredObject,
}

/// What one file contributes.
#[derive(Default)]
struct FileResult {
    objects: Vec<StoredObject>,
    warnings: Vec<ExportWarning>,
    has_profile_or_shoot: bool,
    has_neighbor: bool,
    outdated: usize,
}

/// Keeps the newest copy of each object, and sorts the objects of each file as kubectl does.
/// Returns one export for each file, in the same order.
pub fn merge_files(files: Vec<(&str, ExportFile)>) -> Result<Vec<Export>, ConflictingCopies> {
    let mut names = Vec::new();
    let mut results = Vec::new();
    let mut copies = Vec::new();
    for (file, (name, ExportFile { objects, warnings })) in files.into_iter().enumerate() {
        let kinds = || objects.iter().map(|object| object.key.kind);
        names.push(name);
        results.push(FileResult {
            warnings,
            has_profile_or_shoot: kinds().any(|kind| ObjectKind::from_name(kind).is_some()),
            has_neighbor: kinds().any(|kind| NEIGHBOR_KINDS.contains(&kind)),
            ..FileResult::default()
        });
        copies.extend(objects.into_iter().map(|object| ObjectCopy { file, object }));
    }
    // The newest copy comes first. Of equal ones that is the last by name, as for dated files.
    copies.stable_sort_by(|a, b| {
        let rank = |copy: &ObjectCopy| (copy.object.state, names[copy.file], copy.object.line);
        let by_name = a.object.sort_key().cmp(&b.object.sort_key());
        by_name.then_with(|| rank(b).cmp(&rank(a)))
    });
    let mut kept: Vec<ObjectCopy> = Vec::new();
    for copy in copies {
        let competitors = kept.iter().rev();
        let competitors =
            competitors.take_while(|competitor| competitor.object.key == copy.object.key);
        let outcomes: Vec<_> = competitors
            .map(|competitor| (competitor, competitor.object.replaces(&copy.object)))
            .collect();
        if let Some(is_outdated) = outcomes.iter().find_map(|(_, outcome)| outcome.ok()) {
            results[copy.file].outdated += usize::from(is_outdated);
            continue;
        }
        for (competitor, outcome) in outcomes {
            // Files of plain manifests may describe different landscapes, so both copies remain,
            // and whatever depends on the difference is unknown.
            let is_exported = competitor.object.state.uid.and(copy.object.state.uid).is_some();
            if let Err(reason) = outcome
                && (is_exported || competitor.file == copy.file)
                && !NEIGHBOR_KINDS.contains(&copy.object.key.kind)
            {
                return Err(ConflictingCopies::new(&copy, competitor, &names, reason));
            }
        }
        kept.push(copy);
    }
    for ObjectCopy { file, object } in kept {
        results[file].objects.push(object);
    }
    // Other kinds may be exported to a file of their own.
    let has_objects = results.iter().any(|result| result.has_profile_or_shoot);
    for result in &mut results {
        if !(result.has_profile_or_shoot || result.has_neighbor && has_objects) {
            result.warnings.push(ExportWarning::NoObjects);
        }
    }
    Ok(results.into_iter().map(FileResult::into_export).collect())
}

impl FileResult {
    fn into_export(mut self) -> Export {
        if let count @ 1.. = self.outdated {
            self.warnings.push(ExportWarning::OutdatedCopies { count });
        }
        let is_replaced = self.has_profile_or_shoot && self.objects.is_empty();
        let mut shoots = Vec::new();
        let mut profiles = Vec::new();
        let mut objects = Vec::new();
        for StoredObject { key, state, text, .. } in self.objects {
            let identity = state.uid.unwrap_or_else(|| hash(text.as_str()));
            if key.is_shoot() {
                shoots.push(text);
            } else {
                profiles.push(text);
            }
            if ObjectKind::from_name(key.kind).is_some() {
                objects.push(ExportedObject { key, identity });
            }
        }
        Export {
            shoots: ExportSection::new(shoots),
            profiles: ExportSection::new(profiles),
            objects,
            warnings: self.warnings,
            is_replaced,
        }
    }
}
