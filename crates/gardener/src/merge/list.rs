//! Merges lists by key, keeping the parent's order, appending new entries and recording origins.

use std::collections::{HashMap, HashSet};
use std::hash::Hash;

use cpcap_base::model::cloudprofile::{
    CloudProfile, ExpirableVersion, MachineImage, MachineImageVersion,
};
use cpcap_base::model::shared_list::{Named, SharedList};
use cpcap_base::release::GardenerRelease;

use super::lifecycle::override_version;

/// The origin of a merged entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryProvenance {
    /// Defined only in the parent.
    Parent,
    /// Defined only in the NamespacedCloudProfile.
    Child,
    /// Defined in the parent, with an expiration date, update strategy or versions from the
    /// NamespacedCloudProfile.
    Adjusted,
    /// Defined in the NamespacedCloudProfile, replacing the parent's entry with the same key.
    Replaced,
}

/// The provenance of a merged list entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MergedEntry {
    pub source: EntryProvenance,
    /// Whether the merge defaulted the legacy architectures.
    pub filled: bool,
}

/// The provenance of a merged image.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImageEntry {
    pub source: EntryProvenance,
    pub versions: Vec<MergedEntry>,
}

/// The provenance of all entries, in lists parallel to those of the merged profile.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MergeProvenance {
    /// `kubernetes.versions`
    pub kubernetes: Vec<MergedEntry>,
    pub machine_images: Vec<ImageEntry>,
    pub machine_types: Vec<MergedEntry>,
    pub volume_types: Vec<MergedEntry>,
}

impl MergedEntry {
    fn new(source: EntryProvenance) -> Self {
        Self { source, filled: false }
    }
}

impl EntryProvenance {
    /// Marks the entry as partially overridden.
    fn adjust(&mut self) {
        if *self == Self::Parent {
            *self = Self::Adjusted;
        }
    }

    /// Marks the entry as replaced.
    fn replace(&mut self) {
        if *self != Self::Child {
            *self = Self::Replaced;
        }
    }
}

/// Merges `child` into `list` by key, and returns the provenance of each entry. For duplicates in
/// the parent, the last entry wins. Duplicates in the child are applied cumulatively.
fn merge_by_key<'c, T: Named + 'c, P>(
    list: &mut SharedList<T>,
    child: impl IntoIterator<Item = &'c T>,
    list_provenance: impl Fn(&SharedList<T>) -> Vec<P>,
    new_provenance: impl Fn(&T) -> P,
    override_entry: impl Fn(&mut T, &mut P, &T),
) -> Vec<P> {
    if list.has_duplicates() {
        keep_last_duplicates(list.to_mut(), |entry| entry.name().to_owned());
    }
    let mut provenance = list_provenance(list);
    for entry in child {
        if let Some(index) = list.position(entry.name()) {
            override_entry(list.edit(index), &mut provenance[index], entry);
        } else {
            list.push(entry.clone());
            provenance.push(new_provenance(entry));
        }
    }
    provenance
}

/// Like [`merge_by_key`], for entries that have no lists of their own.
fn merge_entries<'c, T: Named + 'c>(
    list: &mut SharedList<T>,
    child: impl IntoIterator<Item = &'c T>,
    override_entry: impl Fn(&mut T, &mut MergedEntry, &T),
) -> Vec<MergedEntry> {
    let inherit =
        |list: &SharedList<T>| vec![MergedEntry::new(EntryProvenance::Parent); list.len()];
    merge_by_key(list, child, inherit, |_| MergedEntry::new(EntryProvenance::Child), override_entry)
}

/// Merges into one of the short lists, which a project copies.
fn merge_into_copy<T: Named, R>(
    list: &mut Vec<T>,
    merge: impl FnOnce(&mut SharedList<T>) -> R,
) -> R {
    let mut merged = SharedList::from(std::mem::take(list));
    let provenance = merge(&mut merged);
    *list = std::mem::take(merged.to_mut());
    provenance
}

/// Deduplicates by key, keeping the last entry at the position of the first.
pub(crate) fn keep_last_duplicates<T, K: Hash + Eq>(list: &mut Vec<T>, key: impl Fn(&T) -> K) {
    let keys: HashSet<K> = list.iter().map(&key).collect();
    if keys.len() == list.len() {
        return;
    }
    let mut positions: HashMap<K, usize> = HashMap::new();
    for entry in std::mem::take(list) {
        let index = *positions.entry(key(&entry)).or_insert(list.len());
        match list.get_mut(index) {
            Some(earlier) => *earlier = entry,
            None => list.push(entry),
        }
    }
}

/// Merges the lists of a NamespacedCloudProfile into `profile`. `None` stands for an empty one.
pub(super) fn merge_lists<'t>(
    profile: &mut CloudProfile<'t>,
    child: Option<&CloudProfile<'t>>,
    release: GardenerRelease,
) -> MergeProvenance {
    let kubernetes = &mut profile.kubernetes_versions.value;
    MergeProvenance {
        kubernetes: match child.filter(|child| child.has_kubernetes) {
            Some(child) => merge_into_copy(kubernetes, |list| {
                merge_kubernetes_versions(list, &child.kubernetes_versions, release)
            }),
            // The parent's list is unchanged, including duplicates.
            None => vec![MergedEntry::new(EntryProvenance::Parent); kubernetes.len()],
        },
        machine_images: merge_into_copy(&mut profile.machine_images.value, |list| {
            merge_images(list, child.map_or(&[][..], |child| &child.machine_images), release)
        }),
        machine_types: replace_by_name(
            &mut profile.machine_types.value,
            child.iter().flat_map(|child| child.machine_types.iter()),
        ),
        volume_types: merge_into_copy(&mut profile.volume_types.value, |list| {
            replace_by_name(list, child.iter().flat_map(|child| child.volume_types.iter()))
        }),
    }
}

/// Overrides expiration dates and lifecycles. Versions that the parent lacks are ignored.
fn merge_kubernetes_versions<'t>(
    list: &mut SharedList<ExpirableVersion<'t>>,
    child: &[ExpirableVersion<'t>],
    release: GardenerRelease,
) -> Vec<MergedEntry> {
    let key = |version: &ExpirableVersion<'t>| *version.version;
    let in_parent: HashSet<&str> = list.iter().map(key).collect();
    merge_entries(
        list,
        child.iter().filter(|entry| in_parent.contains(key(entry))),
        |merged, provenance, version| {
            override_version(merged, version, release);
            provenance.source.adjust();
        },
    )
}

fn merge_images<'t>(
    list: &mut SharedList<MachineImage<'t>>,
    child: &[MachineImage<'t>],
    release: GardenerRelease,
) -> Vec<ImageEntry> {
    let new_provenance = |image: &MachineImage<'t>, source| ImageEntry {
        source,
        versions: vec![MergedEntry::new(source); image.versions.len()],
    };
    let inherit = |list: &SharedList<_>| {
        list.iter().map(|image| new_provenance(image, EntryProvenance::Parent)).collect()
    };
    let add = |image: &_| new_provenance(image, EntryProvenance::Child);
    merge_by_key(list, child, inherit, add, |merged, provenance, image| {
        merge_image(merged, provenance, image, release);
    })
}

fn merge_image<'t>(
    merged: &mut MachineImage<'t>,
    provenance: &mut ImageEntry,
    image: &MachineImage<'t>,
    release: GardenerRelease,
) {
    provenance.source.adjust();
    if image.update_strategy.is_some() {
        merged.update_strategy = image.update_strategy;
    }
    let mut versions = merge_image_versions(&mut merged.versions.value, &image.versions, release);
    if provenance.source == EntryProvenance::Child {
        versions.fill(MergedEntry::new(EntryProvenance::Child));
    }
    // Preserve the changes made by an earlier entry with the same name.
    for (version, earlier) in versions.iter_mut().zip(&provenance.versions) {
        if version.source == EntryProvenance::Parent {
            *version = *earlier;
        }
    }
    provenance.versions = versions;
}

fn merge_image_versions<'t>(
    list: &mut SharedList<MachineImageVersion<'t>>,
    child: &SharedList<MachineImageVersion<'t>>,
    release: GardenerRelease,
) -> Vec<MergedEntry> {
    merge_entries(list, child, |merged, provenance, version| {
        if replaces_parent_version(version) {
            *merged = version.clone();
            provenance.source.replace();
        } else {
            override_version(&mut merged.expirable, &version.expirable, release);
            provenance.source.adjust();
        }
    })
}

/// Whether an override sets a field that makes it replace the parent's version entirely.
#[must_use]
pub fn replaces_parent_version(version: &MachineImageVersion<'_>) -> bool {
    let is_set = |text: Option<&str>| text.is_some_and(|text| !text.is_empty());
    !version.architectures.is_empty()
        || !version.capability_flavors.is_empty()
        || !version.cri.is_empty()
        || is_set(version.kubelet_version_constraint.value)
        || is_set(version.expirable.classification.value)
}

/// Merges a list whose entries are replaced as a whole.
pub(crate) fn replace_by_name<'c, T: Named + 'c>(
    list: &mut SharedList<T>,
    child: impl IntoIterator<Item = &'c T>,
) -> Vec<MergedEntry> {
    merge_entries(list, child, |merged, provenance, entry| {
        merged.clone_from(entry);
        provenance.source.replace();
    })
}
