//! Merges lists by key, keeping the parent's order, appending new entries and recording origins.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::model::cloudprofile::{
    ExpirableVersion, MachineImage, MachineImageVersion, MachineType, VolumeType,
};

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
        Self {
            source,
            filled: false,
        }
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

/// Merges one list into another by key. For duplicates in the parent, the last entry wins and takes
/// the position of the first. Duplicates in the child are applied cumulatively.
fn merge<'c, 't: 'c, T: Clone + 'c, S>(
    list: &mut Vec<T>,
    child: &'c [T],
    key: impl Fn(&T) -> &'t str,
    sources: &mut Vec<S>,
    provenance: impl Fn(&T, EntryProvenance) -> S,
    mut combine: impl FnMut(&mut T, &mut S, &'c T),
    append: bool,
) {
    last_of_each(list, &key);
    *sources = list
        .iter()
        .map(|entry| provenance(entry, EntryProvenance::Parent))
        .collect();
    let mut places: BTreeMap<&str, usize> = list
        .iter()
        .enumerate()
        .map(|(at, entry)| (key(entry), at))
        .collect();
    for entry in child {
        let known = places
            .get(key(entry))
            .and_then(|at| list.get_mut(*at).zip(sources.get_mut(*at)));
        match known {
            Some((known, source)) => combine(known, source, entry),
            None if append => {
                places.insert(key(entry), list.len());
                list.push(entry.clone());
                sources.push(provenance(entry, EntryProvenance::Child));
            }
            None => {}
        }
    }
    // A landscape keeps hundreds of merged lists in memory.
    list.shrink_to_fit();
}

fn last_of_each<'t, T>(list: &mut Vec<T>, key: impl Fn(&T) -> &'t str) {
    let keys: BTreeSet<&str> = list.iter().map(&key).collect();
    if keys.len() == list.len() {
        return;
    }
    let mut places: BTreeMap<&str, usize> = BTreeMap::new();
    for entry in std::mem::take(list) {
        let at = *places.entry(key(&entry)).or_insert(list.len());
        match list.get_mut(at) {
            Some(known) => *known = entry,
            None => list.push(entry),
        }
    }
}

/// Merges the Kubernetes versions. `child` is `None` if `spec.kubernetes` is unset, in which case
/// the parent's list is unchanged, including duplicates.
pub(super) fn kubernetes<'t>(
    list: &mut Vec<ExpirableVersion<'t>>,
    child: Option<&[ExpirableVersion<'t>]>,
    sources: &mut MergeProvenance,
) {
    let Some(child) = child else {
        sources.kubernetes = vec![MergedEntry::new(EntryProvenance::Parent); list.len()];
        return;
    };
    let combine = |known: &mut ExpirableVersion<'t>,
                   entry: &mut MergedEntry,
                   version: &ExpirableVersion<'t>| {
        known.expiration_date = version.expiration_date;
        entry.source.adjust();
    };
    merge(
        list,
        child,
        |version| version.version.value,
        &mut sources.kubernetes,
        |_, source| MergedEntry::new(source),
        combine,
        false,
    );
}

pub(super) fn machine_images<'t>(
    list: &mut Vec<MachineImage<'t>>,
    child: &[MachineImage<'t>],
    sources: &mut MergeProvenance,
) {
    let provenance = |image: &MachineImage<'t>, source| ImageEntry {
        source,
        versions: vec![MergedEntry::new(source); image.versions.len()],
    };
    let combine =
        |known: &mut MachineImage<'t>, entry: &mut ImageEntry, image: &MachineImage<'t>| {
            entry.source.adjust();
            if image.update_strategy.is_some() {
                known.update_strategy = image.update_strategy;
            }
            let before = std::mem::take(&mut entry.versions);
            versions(
                &mut known.versions.value,
                &image.versions,
                &mut entry.versions,
            );
            if entry.source == EntryProvenance::Child {
                entry
                    .versions
                    .iter_mut()
                    .for_each(|version| version.source = EntryProvenance::Child);
            } else {
                // Preserve the changes made by an earlier entry with the same name.
                for (now, before) in entry
                    .versions
                    .iter_mut()
                    .zip(before)
                    .filter(|(now, _)| now.source == EntryProvenance::Parent)
                {
                    *now = before;
                }
            }
        };
    merge(
        list,
        child,
        |image| image.name.value,
        &mut sources.machine_images,
        provenance,
        combine,
        true,
    );
}

fn versions<'t>(
    list: &mut Vec<MachineImageVersion<'t>>,
    child: &[MachineImageVersion<'t>],
    sources: &mut Vec<MergedEntry>,
) {
    let combine = |known: &mut MachineImageVersion<'t>,
                   entry: &mut MergedEntry,
                   version: &MachineImageVersion<'t>| {
        if says_more_than_a_date(version) {
            *known = version.clone();
            entry.source.replace();
        } else {
            known.expirable.expiration_date = version.expirable.expiration_date;
            entry.source.adjust();
        }
    };
    merge(
        list,
        child,
        |version| version.version().value,
        sources,
        |_, source| MergedEntry::new(source),
        combine,
        true,
    );
}

/// Whether an override sets a field that makes it replace the parent's version entirely.
#[must_use]
pub fn says_more_than_a_date(version: &MachineImageVersion<'_>) -> bool {
    let text = |text: Option<&str>| text.is_some_and(|text| !text.is_empty());
    !version.architectures.is_empty()
        || !version.capability_flavors.is_empty()
        || !version.cri.is_empty()
        || text(version.kubelet_version_constraint.value)
        || text(version.expirable.classification.value)
}

pub(super) fn machine_types<'t>(
    list: &mut Vec<MachineType<'t>>,
    child: &[MachineType<'t>],
    sources: &mut MergeProvenance,
) {
    let combine = |known: &mut MachineType<'t>, entry: &mut MergedEntry, new: &MachineType<'t>| {
        known.clone_from(new);
        entry.source.replace();
    };
    merge(
        list,
        child,
        |known| known.name.value,
        &mut sources.machine_types,
        |_, source| MergedEntry::new(source),
        combine,
        true,
    );
}

pub(super) fn volume_types<'t>(
    list: &mut Vec<VolumeType<'t>>,
    child: &[VolumeType<'t>],
    sources: &mut MergeProvenance,
) {
    let combine = |known: &mut VolumeType<'t>, entry: &mut MergedEntry, new: &VolumeType<'t>| {
        known.clone_from(new);
        entry.source.replace();
    };
    merge(
        list,
        child,
        |known| known.name.value,
        &mut sources.volume_types,
        |_, source| MergedEntry::new(source),
        combine,
        true,
    );
}
