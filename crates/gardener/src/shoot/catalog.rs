//! Indexes the entries of a profile once, for all Shoots that use it.

use std::collections::BTreeMap;
use std::hash::Hash;
use std::sync::OnceLock;

use cpcap_base::memo::Memo;
use cpcap_base::model::cloudprofile::{CloudProfile, ExpirableVersion, Region, VolumeType, Zone};
use cpcap_base::model::constraint::Constraint;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::shoot::{Shoot, Worker};
use cpcap_base::model::time::Time;
use cpcap_base::model::version;
use cpcap_base::release::{Behavior, GardenerRelease};
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Span;
use foldhash::HashMap;

use crate::capability::WorkerRequirements;
use crate::hardware::BootIndex;
use crate::matching::{
    IndexedImageVersion, IndexedMachineType, MachineClassId, Matcher, PairVerdict,
};
use crate::provider::lookup::Catalog;

/// Lookup tables for an effective profile at a given time. The first of duplicate names wins.
#[derive(Debug)]
pub struct ProfileCatalog<'a> {
    pub matcher: &'a Matcher<'a, 'a>,
    /// The kind and name of the profile.
    pub identity: CatalogIdentity<'a>,
    pub now: Time,
    pub(super) release: GardenerRelease,
    images: HashMap<&'a str, usize>,
    versions: HashMap<(&'a str, &'a str), usize>,
    volume_types: HashMap<&'a str, usize>,
    regions: HashMap<&'a str, usize>,
    kubernetes: HashMap<&'a str, usize>,
    /// Kubelet constraints by image version index. `None` if the constraint does not parse.
    constraints: BTreeMap<usize, Option<Constraint>>,
    /// The Kubernetes versions that are active.
    active: Vec<&'a ExpirableVersion<'a>>,
    boot_index: OnceLock<BootIndex>,
    /// Whether a pool may be unbootable, by machine type class, hardware group and version.
    boot_conflicts: Memo<(MachineClassId, usize, usize), bool>,
    /// The machine types that resemble an unknown name.
    similar_machines: Memo<String, Vec<usize>>,
    /// The index of `providerConfig`, if the caller has built one.
    pub provider_images: Option<&'a Catalog<'a, 'a>>,
}

/// Identifies a profile.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CatalogIdentity<'a> {
    pub kind: ObjectKind,
    pub name: &'a str,
    /// The name of the CloudProfile, or of the parent of a NamespacedCloudProfile.
    pub family: &'a str,
}

impl<'a> ProfileCatalog<'a> {
    #[must_use]
    pub fn new(matcher: &'a Matcher<'a, 'a>, identity: CatalogIdentity<'a>, now: Time) -> Self {
        Self::for_release(GardenerRelease::ASSUMED, matcher, identity, now)
    }

    /// Like [`Self::new`], for admission by a given Gardener release.
    pub fn for_release(
        release: GardenerRelease,
        matcher: &'a Matcher<'a, 'a>,
        identity: CatalogIdentity<'a>,
        now: Time,
    ) -> Self {
        // Dates have a resolution of one second, so this makes the expiration date inclusive.
        let now = if release.has(Behavior::UsableAtExpirationDate) {
            now
        } else {
            Time::from_unix(now.unix().saturating_add(1))
        };
        let profile = matcher.profile();
        let versions = matcher.versions();
        let key = |version: &IndexedImageVersion<'a, 'a>| {
            (*version.image.name, *version.version.version())
        };
        let constraints = versions.iter().enumerate().filter_map(|(index, version)| {
            let constraint = version.version.kubelet_version_constraint.value?;
            Some((index, Constraint::parse(constraint).ok()))
        });
        Self {
            matcher,
            identity,
            now,
            release,
            images: index_by_key(profile.machine_images.iter().map(|image| *image.name)),
            versions: index_by_key(versions.iter().map(key)),
            volume_types: index_by_key(
                profile.volume_types.iter().map(|volume_type| *volume_type.name),
            ),
            regions: index_by_key(profile.regions.iter().map(|region| *region.name)),
            kubernetes: index_by_key(
                profile.kubernetes_versions.iter().map(|version| *version.version),
            ),
            constraints: constraints.collect(),
            boot_index: OnceLock::new(),
            boot_conflicts: Memo::with_capacity(versions.len() * matcher.machines().len()),
            similar_machines: Memo::unbounded(),
            provider_images: None,
            active: profile
                .kubernetes_versions
                .iter()
                .filter(|version| version.classification_at(now).is_active())
                .collect(),
        }
    }

    #[must_use]
    pub fn profile(&self) -> &'a CloudProfile<'a> {
        self.matcher.profile()
    }

    /// Whether a pool may be unbootable. `compute` runs once for all equivalent machine types, which
    /// spares most pools the lookup of their provider image.
    pub fn may_be_unbootable(
        &self,
        boot_index: &BootIndex,
        machine: &IndexedMachineType<'_, '_>,
        version: usize,
        compute: &dyn Fn() -> bool,
    ) -> bool {
        let key = (machine.class, boot_index.group(machine), version);
        self.boot_conflicts.get_or_compute(key, compute)
    }

    /// Returns the index of a machine type.
    #[must_use]
    pub fn machine(&self, name: &str) -> Option<usize> {
        self.matcher.find_machine(name)
    }

    #[must_use]
    pub fn machine_at(&self, index: usize) -> &'a IndexedMachineType<'a, 'a> {
        &self.matcher.machines()[index]
    }

    /// Looks up a machine type.
    pub fn find_machine(&self, name: &str) -> Option<&'a IndexedMachineType<'a, 'a>> {
        self.machine(name).map(|index| self.machine_at(index))
    }

    /// Runs `search` once for each unknown `name`, because many Shoots have the same typo.
    pub fn list_similar_machines(
        &self,
        name: &str,
        search: impl FnOnce() -> Vec<&'a str>,
    ) -> Vec<&'a str> {
        let indexes = self.similar_machines.get_or_compute(name.to_owned(), || {
            search().into_iter().filter_map(|name| self.machine(name)).collect()
        });
        indexes.into_iter().map(|index| *self.machine_at(index).machine_type.name).collect()
    }

    /// Returns the index of an image.
    #[must_use]
    pub fn image(&self, name: &str) -> Option<usize> {
        self.images.get(name).copied()
    }

    /// Calls `build` only for the first Shoot of the profile.
    pub fn boot_index(&self, build: impl FnOnce() -> BootIndex) -> &BootIndex {
        self.boot_index.get_or_init(build)
    }

    pub fn image_names(&self) -> impl Iterator<Item = &'a str> + use<'a> {
        self.profile().machine_images.iter().map(|image| *image.name)
    }

    /// Returns the matcher's index of an image version, by exact string match.
    #[must_use]
    pub fn version(&self, image: &str, version: &str) -> Option<usize> {
        self.versions.get(&(image, version)).copied()
    }

    #[must_use]
    pub fn version_at(&self, index: usize) -> &'a IndexedImageVersion<'a, 'a> {
        &self.matcher.versions()[index]
    }

    /// Returns the matcher's indexes of all versions of an image.
    pub(crate) fn versions_of(&self, image: &str) -> impl Iterator<Item = usize> {
        self.image(image).map_or(0..0, |image| self.matcher.range_of(image))
    }

    /// Looks up a volume type.
    #[must_use]
    pub fn volume_type(&self, name: &str) -> Option<&'a VolumeType<'a>> {
        self.volume_types.get(name).map(|index| &self.profile().volume_types[*index])
    }

    /// Looks up a region.
    #[must_use]
    pub fn region(&self, name: &str) -> Option<&'a Region<'a>> {
        self.regions.get(name).map(|index| &self.profile().regions[*index])
    }

    /// Looks up a Kubernetes version by exact string match.
    #[must_use]
    pub fn kubernetes(&self, version: &str) -> Option<&'a ExpirableVersion<'a>> {
        self.kubernetes.get(version).map(|index| &self.profile().kubernetes_versions[*index])
    }

    /// The active Kubernetes versions, in the order of the profile.
    #[must_use]
    pub fn active_kubernetes(&self) -> &[&'a ExpirableVersion<'a>] {
        &self.active
    }

    /// Whether any image version has a `kubeletVersionConstraint`.
    pub(super) fn has_constraints(&self) -> bool {
        !self.constraints.is_empty()
    }

    /// The kubelet constraint of an image version. `Some(None)` if it does not parse.
    pub(crate) fn constraint(&self, version: usize) -> Option<Option<&Constraint>> {
        self.constraints.get(&version).map(Option::as_ref)
    }

    /// The versions of an image that a defaulted pool could use now, newest first.
    #[must_use]
    pub fn compatible_versions(
        &self,
        shoot: &Shoot<'_>,
        worker: &Worker<'_>,
        image: usize,
    ) -> Vec<&'a str> {
        let machine = self.find_machine(*worker.machine_type);
        let requirements = WorkerRequirements::of(worker, *shoot.provider.provider_type);
        let kubelet = worker.kubernetes_version().unwrap_or(shoot.kubernetes_version);
        let kubelet = version::Version::parse(kubelet.value);
        let mut versions: Vec<(Option<version::Version<'a>>, &'a str)> = Vec::new();
        for index in self.matcher.range_of(image) {
            let candidate = self.version_at(index);
            let architecture =
                worker.architecture.is_some_and(|name| candidate.architectures.contains(&name));
            let is_compatible = machine.is_none_or(|machine| {
                self.matcher.verdict_for(machine, candidate, requirements) == PairVerdict::Fits
            });
            let in_place = !candidate.refuses_update_strategy(Some(requirements));
            let has_runtimes = worker.cri.as_ref().is_none_or(|cri| {
                let offered = candidate.version.cri.iter().find(|entry| *entry.name == *cri.name);
                offered.is_some_and(|offered| {
                    cri.container_runtimes.iter().all(|runtime| {
                        offered
                            .container_runtimes
                            .iter()
                            .any(|name| name.value == *runtime.runtime_type)
                    })
                })
            });
            let constraint = self.constraint(index).flatten();
            let kubelet = constraint.is_none_or(|constraint| {
                kubelet.as_ref().is_none_or(|kubelet| constraint.check(kubelet))
            });
            let is_active = self.matcher.current(index, self.now).is_active();
            if architecture && is_compatible && in_place && has_runtimes && kubelet && is_active {
                let name = *candidate.version.version();
                versions.push((version::Version::parse(name), name));
            }
        }
        versions.stable_sort_by(|a, b| b.0.cmp(&a.0));
        versions.into_iter().map(|(_, name)| name).collect()
    }

    /// Those of `zones` in which a machine type is unavailable, with their locations in the
    /// profile.
    pub(crate) fn zones_without_machine_type<'z>(
        &self,
        region: Option<&'a Region<'a>>,
        zones: impl Iterator<Item = &'z str>,
        machine_type: &str,
    ) -> Vec<(&'a str, Span)> {
        find_unavailable_zones(region, zones, |zone| {
            zone.unavailable_machine_types
                .iter()
                .find(|name| name.value == machine_type)
                .map(|name| name.span)
        })
    }

    /// Those of `zones` in which a volume type is unavailable, with their locations in the profile.
    pub(crate) fn zones_without_volume_type<'z>(
        &self,
        region: Option<&'a Region<'a>>,
        zones: impl Iterator<Item = &'z str>,
        volume_type: &str,
    ) -> Vec<(&'a str, Span)> {
        find_unavailable_zones(region, zones, |zone| {
            zone.unavailable_volume_types
                .iter()
                .find(|name| name.value == volume_type)
                .map(|name| name.span)
        })
    }
}

fn find_unavailable_zones<'a, 'z>(
    region: Option<&'a Region<'a>>,
    zones: impl Iterator<Item = &'z str>,
    lacks: impl Fn(&'a Zone<'a>) -> Option<Span>,
) -> Vec<(&'a str, Span)> {
    let Some(region) = region else {
        return Vec::new();
    };
    let find = |name: &str| {
        region
            .zones
            .iter()
            .filter(|zone| *zone.name == name)
            .find_map(|zone| Some((*zone.name, lacks(zone)?)))
    };
    zones.filter_map(find).collect()
}

/// Maps each key to the index of its first occurrence.
pub(super) fn index_by_key<K: Eq + Hash>(keys: impl Iterator<Item = K>) -> HashMap<K, usize> {
    let mut indexes = HashMap::default();
    indexes.reserve(keys.size_hint().0);
    for (index, key) in keys.enumerate() {
        indexes.entry(key).or_insert(index);
    }
    indexes
}
