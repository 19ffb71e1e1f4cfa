//! Models the API server's preparation step, which applies defaults and drops inactive versions.

use std::collections::{BTreeSet, HashSet};

use cpcap_base::model::cloudprofile::{CloudProfile, ExpirableVersion};
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::time::Time;

#[derive(Clone, Copy, Debug)]
pub enum PreviousState<'a, 't> {
    /// The stored object is unknown, so the new object is used as written.
    Unknown,
    /// There is no stored object: this is a create request.
    Nothing,
    /// The stored object after defaulting.
    Stored(&'a CloudProfile<'t>),
}

/// The entries dropped during preparation, as indices into the original profile.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DroppedVersions {
    /// Inactive Kubernetes versions.
    pub kubernetes: Vec<usize>,
    /// Inactive image versions, as (image, version) indices.
    pub versions: Vec<(usize, usize)>,
    /// NamespacedCloudProfile images with no versions and an unset or empty update strategy.
    pub images: Vec<usize>,
}

impl DroppedVersions {
    /// Finds the entries dropped when a CloudProfile is created: inactive Kubernetes versions and
    /// expired image versions. Image versions that are not yet available are kept.
    #[must_use]
    pub fn on_create(profile: &CloudProfile<'_>, now: Time) -> Self {
        Self::from_predicate(profile, |image, version| {
            let current = version.classification_at(now);
            match image {
                None => current.is_active(),
                Some(_) => current != Classification::Expired,
            }
        })
    }

    /// Finds the entries dropped from a NamespacedCloudProfile: newly added inactive versions and
    /// empty images.
    #[must_use]
    pub fn for_namespaced(
        profile: &CloudProfile<'_>,
        before: PreviousState<'_, '_>,
        now: Time,
    ) -> Self {
        let stored = StoredVersionIndex::new(before);
        let mut dropped =
            Self::from_predicate(profile, |image, version| stored.keeps(image, version, now));
        for (position, image) in profile.machine_images.iter().enumerate() {
            let until = |last: usize| {
                dropped.versions.partition_point(|(image_index, _)| *image_index < last)
            };
            let is_empty = image.versions.len() == until(position + 1) - until(position);
            let strategy = image.update_strategy;
            if is_empty && strategy.is_none_or(str::is_empty) {
                dropped.images.push(position);
            }
        }
        dropped
    }

    /// Collects the versions for which `keeps` is false. Its image argument is `None` for
    /// Kubernetes.
    fn from_predicate(
        profile: &CloudProfile<'_>,
        keeps: impl Fn(Option<&str>, &ExpirableVersion<'_>) -> bool,
    ) -> Self {
        let mut dropped = Self::default();
        for (index, version) in profile.kubernetes_versions.iter().enumerate() {
            if !keeps(None, version) {
                dropped.kubernetes.push(index);
            }
        }
        for (position, image) in profile.machine_images.iter().enumerate() {
            for (index, version) in image.versions.iter().enumerate() {
                if !keeps(Some(*image.name), &version.expirable) {
                    dropped.versions.push((position, index));
                }
            }
        }
        dropped
    }

    /// Removes the dropped entries from the profile.
    pub fn take_from(&self, profile: &mut CloudProfile<'_>) {
        remove_indices(&mut profile.kubernetes_versions.value, self.kubernetes.iter().copied());
        for image_versions in self.versions.chunk_by(|a, b| a.0 == b.0) {
            if let Some(image) = profile.machine_images.value.get_mut(image_versions[0].0) {
                let removed = image_versions.iter().map(|(_, index)| *index);
                remove_indices(image.versions.value.to_mut(), removed);
            }
        }
        remove_indices(&mut profile.machine_images.value, self.images.iter().copied());
    }

    /// Whether any version is dropped.
    #[must_use]
    pub fn has_versions(&self) -> bool {
        !self.kubernetes.is_empty() || !self.versions.is_empty()
    }

    /// Returns the (image, version) index pairs. The image is `None` for Kubernetes.
    pub fn positions(&self) -> impl Iterator<Item = (Option<usize>, usize)> {
        let kubernetes = self.kubernetes.iter().map(|index| (None, *index));
        kubernetes.chain(self.versions.iter().map(|(position, index)| (Some(*position), *index)))
    }

    /// Returns the dropped versions of the original profile, in source order.
    pub fn versions_of<'p, 't>(
        &self,
        written: &'p CloudProfile<'t>,
    ) -> impl Iterator<Item = DroppedVersion<'p, 't>> {
        self.positions().filter_map(|(position, index)| {
            let image = match position {
                Some(position) => Some((position, written.machine_images.get(position)?)),
                None => None,
            };
            let version = match image {
                Some((_, image)) => &image.versions.get(index)?.expirable,
                None => written.kubernetes_versions.get(index)?,
            };
            Some(DroppedVersion {
                image: image.map(|(position, image)| (position, *image.name)),
                index,
                version,
            })
        })
    }
}

/// Removes the elements at the given indices.
pub(super) fn remove_indices<T>(list: &mut Vec<T>, positions: impl Iterator<Item = usize>) {
    let removed: HashSet<usize> = positions.collect();
    let mut position = 0..;
    list.retain(|_| position.next().is_none_or(|position| !removed.contains(&position)));
}

/// A version that preparation drops.
#[derive(Clone, Copy, Debug)]
pub struct DroppedVersion<'p, 't> {
    /// The image's index and name, or `None` for Kubernetes.
    pub image: Option<(usize, &'t str)>,
    /// The index in the version list.
    pub index: usize,
    pub version: &'p ExpirableVersion<'t>,
}

impl DroppedVersion<'_, '_> {
    /// Returns the field path of the version list.
    #[must_use]
    pub fn list(&self) -> FieldPath {
        version_list(self.image.map(|(position, _)| position))
    }
}

/// Returns the field path of an image's versions, or of the Kubernetes versions for `None`.
#[must_use]
pub fn version_list(image: Option<usize>) -> FieldPath {
    match image {
        None => FieldPath::from("spec.kubernetes.versions"),
        Some(position) => FieldPath::from("spec.machineImages").index(position).field("versions"),
    }
}

/// Defaults `usable` to true for machine types and volume types, as the API server does.
pub fn apply_defaults(profile: &mut CloudProfile<'_>) {
    for machine_type in profile.machine_types.value.to_mut() {
        machine_type.usable.value.get_or_insert(true);
    }
    for volume_type in &mut profile.volume_types.value {
        volume_type.usable.value.get_or_insert(true);
    }
}

/// The previously stored versions, keyed by image name (`None` for Kubernetes).
struct StoredVersionIndex<'a> {
    keeps_all: bool,
    versions: BTreeSet<(Option<&'a str>, &'a str)>,
}

impl<'a> StoredVersionIndex<'a> {
    fn new(before: PreviousState<'a, '_>) -> Self {
        let mut versions = BTreeSet::new();
        if let PreviousState::Stored(profile) = before {
            for version in profile.kubernetes_versions.iter() {
                versions.insert((None, *version.version));
            }
            for image in profile.machine_images.iter() {
                for version in image.versions.iter() {
                    versions.insert((Some(*image.name), *version.version()));
                }
            }
        }
        Self { keeps_all: matches!(before, PreviousState::Unknown), versions }
    }

    fn keeps(&self, image: Option<&str>, version: &ExpirableVersion<'_>, now: Time) -> bool {
        self.keeps_all
            || version.classification_at(now).is_active()
            || self.versions.contains(&(image, *version.version))
    }
}
