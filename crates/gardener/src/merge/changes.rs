//! Computes how a NamespacedCloudProfile changes its parent, matching entries by name.

use std::collections::BTreeMap;

use serde_json::{Map, Value as Json};

use crate::merge::{EntryProvenance, ImageEntry, MergeProvenance, MergedEntry};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OverrideKind {
    /// The entry does not exist in the parent.
    Added,
    /// The parent's entry is partially overridden.
    Adjusted,
    /// The parent's entry is replaced entirely.
    Replaced,
}

/// A changed field. A missing value on one side means that it was added or removed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldChange {
    /// The path in the entry, such as `storage.size`.
    pub field: String,
    pub from: Option<Json>,
    /// The merged value.
    pub to: Option<Json>,
}

/// A list entry specified by the NamespacedCloudProfile.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EntryOverride {
    /// The entry's name or version.
    pub name: String,
    pub how: OverrideKind,
    /// The fields that differ from the parent's entry. Empty for an added entry.
    pub fields: Vec<FieldChange>,
    /// The versions of an image.
    pub versions: Vec<EntryOverride>,
}

/// The addition to the CA bundle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CaBundleAddition {
    /// The number of added certificates.
    pub added: usize,
    /// The number of certificates in the parent.
    pub parent: usize,
    /// Whether concatenation corrupts the bundle (see [`run_together`]).
    pub torn: bool,
}

/// Whether concatenating two CA bundles corrupts them. If the parent's bundle lacks a trailing
/// newline, two lines are joined and the adjacent certificates become unreadable.
#[must_use]
pub fn run_together(parent: &str, child: &str) -> bool {
    let first = child.lines().next().unwrap_or_default();
    !parent.is_empty() && !parent.ends_with('\n') && !first.trim_ascii().is_empty()
}

/// All changes that a NamespacedCloudProfile makes to its parent.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ProfileOverrides {
    /// The changed lists of the spec, by path.
    pub lists: Vec<(&'static str, Vec<EntryOverride>)>,
    pub limits: Vec<FieldChange>,
    pub bundle: Option<CaBundleAddition>,
    /// Kubernetes versions that the merge ignores because they are not in the parent.
    pub ignored: Vec<String>,
}

impl ProfileOverrides {
    /// Compares the merged spec with that of an empty NamespacedCloudProfile. `kubernetes` lists
    /// the Kubernetes versions in the NamespacedCloudProfile.
    #[must_use]
    pub fn new<'n>(
        alone: &Map<String, Json>,
        merged: &Map<String, Json>,
        sources: &MergeProvenance,
        kubernetes: impl Iterator<Item = &'n str>,
    ) -> Self {
        let kubernetes_versions = |spec| read_list(spec, "kubernetes", Some("versions"));
        let known = index_by_key(kubernetes_versions(alone), "version");
        let ignored =
            kubernetes.filter(|version| !known.contains_key(version)).map(str::to_owned).collect();
        let both = |name| [alone, merged].map(|spec| read_list(spec, name, None));
        let versions = [alone, merged].map(kubernetes_versions);
        let lists = [
            ("kubernetes.versions", compare_entries(versions, &sources.kubernetes, "version")),
            ("machineImages", compare_images(both("machineImages"), &sources.machine_images)),
            ("machineTypes", compare_entries(both("machineTypes"), &sources.machine_types, "name")),
            ("volumeTypes", compare_entries(both("volumeTypes"), &sources.volume_types, "name")),
        ];
        let mut limits = Vec::new();
        collect_differences("", alone.get("limits"), merged.get("limits"), &mut limits);
        Self {
            lists: lists.into_iter().filter(|(_, changes)| !changes.is_empty()).collect(),
            limits,
            bundle: compare_bundles(alone, merged),
            ignored,
        }
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.lists.is_empty()
            && self.limits.is_empty()
            && self.bundle.is_none()
            && self.ignored.is_empty()
    }
}

fn read_list<'m>(spec: &'m Map<String, Json>, name: &str, inner: Option<&str>) -> &'m [Json] {
    let value =
        spec.get(name).and_then(|value| inner.map_or(Some(value), |inner| value.get(inner)));
    value.and_then(Json::as_array).map_or(&[], Vec::as_slice)
}

fn read_key<'j>(entry: &'j Json, key: &str) -> &'j str {
    entry.get(key).and_then(Json::as_str).unwrap_or_default()
}

/// Indexes entries by key. The last duplicate wins, as in the merge.
fn index_by_key<'j>(list: &'j [Json], key: &str) -> BTreeMap<&'j str, &'j Json> {
    list.iter().map(|entry| (self::read_key(entry, key), entry)).collect()
}

fn to_override_kind(source: EntryProvenance) -> Option<OverrideKind> {
    match source {
        EntryProvenance::Parent => None,
        EntryProvenance::Child => Some(OverrideKind::Added),
        EntryProvenance::Adjusted => Some(OverrideKind::Adjusted),
        EntryProvenance::Replaced => Some(OverrideKind::Replaced),
    }
}

fn compare_entries(
    [before, after]: [&[Json]; 2],
    sources: &[MergedEntry],
    name: &str,
) -> Vec<EntryOverride> {
    let known = index_by_key(before, name);
    let changes = after.iter().zip(sources).filter_map(|(entry, source)| {
        let how = to_override_kind(source.source)?;
        let mut fields = Vec::new();
        if how != OverrideKind::Added
            && let Some(before) = known.get(read_key(entry, name))
        {
            collect_differences("", Some(before), Some(entry), &mut fields);
        }
        Some(EntryOverride {
            name: read_key(entry, name).to_owned(),
            how,
            fields,
            versions: Vec::new(),
        })
    });
    changes.collect()
}

fn compare_images([before, after]: [&[Json]; 2], sources: &[ImageEntry]) -> Vec<EntryOverride> {
    let known = index_by_key(before, "name");
    let changes = after.iter().zip(sources).filter_map(|(image, entry)| {
        let name = read_key(image, "name");
        let how = to_override_kind(entry.source)?;
        let before = if how == OverrideKind::Added { None } else { known.get(name) };
        let mut fields = Vec::new();
        if let Some(before) = before {
            let [before, after] = [*before, image].map(without_versions);
            collect_differences("", Some(&before), Some(&after), &mut fields);
        }
        let versions = [before.copied(), Some(image)].map(|image| {
            let versions = image.and_then(|image| image["versions"].as_array());
            versions.map_or(&[][..], Vec::as_slice)
        });
        Some(EntryOverride {
            name: name.to_owned(),
            how,
            fields,
            versions: compare_entries(versions, &entry.versions, "version"),
        })
    });
    changes.collect()
}

fn without_versions(image: &Json) -> Json {
    let mut image = image.clone();
    if let Some(map) = image.as_object_mut() {
        map.remove("versions");
    }
    image
}

/// Collects the fields that differ between two values. Lists are compared atomically.
fn collect_differences(
    path: &str,
    before: Option<&Json>,
    after: Option<&Json>,
    changes: &mut Vec<FieldChange>,
) {
    if before == after {
        return;
    }
    let object = |side: Option<&Json>| match side {
        None => Some(Map::new()),
        Some(value) => value.as_object().cloned(),
    };
    if let (Some(old), Some(new)) = (object(before), object(after)) {
        let names = old.keys().chain(new.keys().filter(|name| !old.contains_key(*name)));
        for name in names {
            let inner = if path.is_empty() { name.clone() } else { format!("{path}.{name}") };
            collect_differences(&inner, old.get(name), new.get(name), changes);
        }
        return;
    }
    changes.push(FieldChange { field: path.to_owned(), from: before.cloned(), to: after.cloned() });
}

fn compare_bundles(
    alone: &Map<String, Json>,
    merged: &Map<String, Json>,
) -> Option<CaBundleAddition> {
    let text = |spec: &Map<String, Json>| {
        spec.get("caBundle").and_then(Json::as_str).unwrap_or_default().to_owned()
    };
    let before = text(alone);
    let after = text(merged);
    let certificates = |text: &str| text.matches("-----BEGIN CERTIFICATE-----").count();
    let parent = certificates(&before);
    let total = certificates(&after);
    let added = after.strip_prefix(before.as_str()).unwrap_or_default();
    (before != after).then(|| CaBundleAddition {
        added: total.saturating_sub(parent),
        parent,
        torn: run_together(&before, added),
    })
}
