//! Resolves a worker's image reference from its machine type and region
//! (`docs/gardener/providers/README.md#worker-image-lookup`).
//!
//! [`Catalog`] indexes `providerConfig`, and lists the candidates of an image version in a region.
//! `resolve` selects one of them for a machine type, and `offers` does so for many regions at once.
//! `strategy` describes how the providers differ.

pub mod architectures;
mod artifact;
pub mod cloud_syntax;
mod offers;
pub mod references;
mod resolve;
pub(crate) mod shared_names;
mod strategy;
pub mod syntax;

use std::collections::{BTreeMap, HashSet};

use cpcap_base::model::cloudprofile::{CloudProfile, MachineType};

use crate::capability::{BitLayout, CapabilityRow, RowCache, Vocabulary, WorkerRequirements};
use crate::provider::Provider;
use crate::provider::config::{ProviderImage, ProviderImages, ProviderVersion};

pub use crate::provider::candidate::FlavorCandidate;
pub(crate) use crate::provider::candidate::{by_architecture, flavors, legacy_format};

pub use artifact::{AbsentEntry, Artifact, MissingArtifact, NoArtifact};
pub use offers::InRegions;
pub(crate) use offers::{EquivalentRegions, RegionalArtifacts};
pub use strategy::EntrySelection;
pub(crate) use strategy::{ArtifactLookup, FindInEntry, LookupStrategy};

/// A `providerConfig` indexed for image lookups.
#[derive(Debug)]
pub struct Catalog<'a, 't> {
    provider: &'static Provider,
    core: &'a CloudProfile<'t>,
    config: &'a ProviderImages<'t>,
    vocabulary: Vocabulary<'t>,
    /// Whether the profile defines no capabilities.
    legacy: bool,
    layout: BitLayout<'t>,
    /// Each occurrence of an image name, in source order.
    images: BTreeMap<&'t str, Vec<&'a ProviderImage<'t>>>,
    /// The worker pool's requirements, if known.
    requirements: Option<WorkerRequirements>,
    /// Whether the lookup is for a bastion rather than a worker pool.
    is_for_bastion: bool,
}

impl<'a, 't> Catalog<'a, 't> {
    /// Indexes a defaulted and canonicalised profile and its `providerConfig`.
    #[must_use]
    pub fn new(
        provider: &'static Provider,
        core: &'a CloudProfile<'t>,
        config: &'a ProviderImages<'t>,
    ) -> Self {
        let defined = Vocabulary::new(&core.machine_capabilities);
        let legacy = defined.is_empty();
        let vocabulary =
            if legacy { strategy::builtin_vocabulary(provider.lookup.vocabulary) } else { defined };
        let mut images: BTreeMap<_, Vec<_>> = BTreeMap::new();
        // Region-specific image lists take precedence.
        for image in config.of_regions.iter().chain(config.images.iter()) {
            images.entry(*image.name).or_default().push(image);
        }
        let layout = BitLayout::new(&vocabulary);
        Self {
            provider,
            core,
            config,
            vocabulary,
            legacy,
            layout,
            images,
            requirements: None,
            is_for_bastion: false,
        }
    }

    /// Returns the `providerConfig`, if the provider has image references that apply to every region.
    pub(crate) fn global_config(&self) -> Option<&'a ProviderImages<'t>> {
        (!self.provider.fields.references.is_empty()).then_some(self.config)
    }

    #[must_use]
    pub fn core(&self) -> &'a CloudProfile<'t> {
        self.core
    }

    /// Returns the profile's capability definitions, or the provider's defaults for a legacy
    /// profile.
    #[must_use]
    pub fn vocabulary(&self) -> &Vocabulary<'t> {
        &self.vocabulary
    }

    pub(crate) fn row(&self, candidate: &FlavorCandidate<'_, 't>) -> CapabilityRow<'t> {
        self.layout.row(&candidate.capabilities)
    }

    #[must_use]
    pub fn provider(&self) -> &'static Provider {
        self.provider
    }

    /// Applies a worker pool's requirements to subsequent lookups.
    #[must_use]
    pub fn for_worker(mut self, demand: WorkerRequirements) -> Self {
        self.requirements = Some(demand);
        self
    }

    /// Switches to bastion lookups, which ignore the architecture of the resolved image.
    #[must_use]
    pub fn for_bastion(mut self) -> Self {
        self.is_for_bastion = true;
        self
    }

    /// Whether the provider uses flavor selection. If not, [`Self::lookup_without_flavors`] gives
    /// the result.
    #[must_use]
    pub fn is_by_flavor(&self) -> bool {
        self.provider.lookup.is_by_flavor()
    }

    /// Whether image references are regional.
    #[must_use]
    pub fn is_regional(&self) -> bool {
        self.provider.fields.in_region.is_some()
    }

    /// Whether image references are independent of the machine type.
    #[must_use]
    pub fn is_direct(&self) -> bool {
        self.direct_lookup().is_some()
    }

    fn direct_lookup(&self) -> Option<FindInEntry> {
        if self.legacy { self.provider.lookup.direct } else { None }
    }

    /// Returns the flavors of an image version that are available in a region.
    ///
    /// # Errors
    /// Fails if `providerConfig` has no matching entry.
    pub fn candidates(
        &self,
        image: &str,
        version: &str,
        region: &str,
    ) -> Result<Vec<FlavorCandidate<'a, 't>>, AbsentEntry> {
        let lookup = &self.provider.lookup;
        let mut candidates = Vec::new();
        for mut entries in self.entries(image, version) {
            let only_entry = match lookup.entries {
                EntrySelection::Merged => {
                    entries.for_each(|entry| (lookup.candidates)(entry, region, &mut candidates));
                    None
                }
                EntrySelection::First => entries.next(),
                EntrySelection::FirstInAFormat => {
                    entries.find(|entry| !entry.flavors.is_empty() || !entry.regions.is_empty())
                }
            };
            if let Some(entry) = only_entry {
                (lookup.candidates)(entry, region, &mut candidates);
            }
            // A single entry is final even if it has no mapping for the region.
            if only_entry.is_some() || !candidates.is_empty() {
                return Ok(candidates);
            }
        }
        Err(self.absent(image, version))
    }

    /// Whether the nodes of a machine type get accelerated networking with a provider image.
    pub(crate) fn accelerates(
        &self,
        machine_type: &MachineType<'t>,
        artifact: &Artifact<'t>,
    ) -> bool {
        let accelerates = self.provider.accelerates;
        accelerates
            .is_some_and(|accelerates| accelerates(self.core, self.config, machine_type, artifact))
    }

    /// Whether `providerConfig` has the legacy flag `acceleratedNetworking` for a machine type.
    pub(crate) fn lists_as_accelerated(&self, machine_type: &str) -> bool {
        let mut entries = self.config.machine_types.iter();
        entries.any(|entry| {
            *entry.name == machine_type && entry.accelerated_networking.value == Some(true)
        })
    }

    /// Whether a version's flavors are known to be distinct in every region. This cannot be
    /// determined if legacy entries are involved.
    #[must_use]
    pub fn all_differ(&self, image: &str, version: &str, rows: &mut RowCache<'_, 'a, 't>) -> bool {
        let mut seen: Vec<usize> = Vec::new();
        self.entries(image, version).flatten().all(|entry| {
            !entry.flavors.is_empty()
                && entry.flavors.iter().all(|flavor| {
                    let row_id = rows.number(&flavor.capabilities.value);
                    let is_new = !seen.contains(&row_id);
                    seen.push(row_id);
                    is_new
                })
        })
    }

    /// Determines which `providerConfig` entry is missing after a failed lookup.
    pub(crate) fn absent(&self, image: &str, version: &str) -> AbsentEntry {
        if !self.images.contains_key(image) {
            return AbsentEntry::Image;
        }
        let mut entries = self.entries(image, version).flatten().peekable();
        if entries.peek().is_none() {
            return AbsentEntry::Version;
        }
        AbsentEntry::Region { elsewhere: entries.any(|entry| entry.mappings().next().is_some()) }
    }

    /// Returns a version's entries for each occurrence of the image.
    fn entries(
        &self,
        image: &str,
        version: &str,
    ) -> impl Iterator<Item = impl Iterator<Item = &'a ProviderVersion<'t>>> {
        let images = self.images.get(image).map_or(&[][..], Vec::as_slice);
        let entries = images.iter().map(move |image| image.versions.find_all(version));
        entries.filter(|entries| entries.clone().next().is_some())
    }

    /// Counts a version's region mappings.
    #[must_use]
    pub fn mappings(&self, image: &str, version: &str) -> usize {
        self.entries(image, version).flatten().map(|entry| entry.mappings().count()).sum()
    }

    /// Returns the distinct regions in which an image version is mapped.
    pub(crate) fn named_regions(&self, image: &str, version: &str) -> Vec<&'t str> {
        let mut seen = HashSet::new();
        let mut regions = Vec::new();
        // Most flavors list the same regions in the same order, which saves hashing their names.
        let mut expected = 0;
        for mapping in self.entries(image, version).flatten().flat_map(ProviderVersion::mappings) {
            let name = *mapping.name;
            if regions.get(expected) == Some(&name) {
                expected = (expected + 1) % regions.len();
            } else if seen.insert(name) {
                regions.push(name);
            }
        }
        regions
    }
}
