//! Resolves a worker's image reference from its machine type and region
//! (`docs/gardener/providers/README.md#worker-image-lookup`). Provider flavors are selected by the
//! same algorithm as those in `spec.machineImages`.

pub(crate) mod architectures;
mod artifact;
mod offers;
mod strategy;

use std::collections::{BTreeMap, BTreeSet};

use crate::base::model::cloudprofile::{CloudProfile, MachineType};
use crate::base::model::cursor::Spanned;
use crate::gardener::capability::{
    ARCHITECTURE, BitLayout, CapabilityRow, RowCache, SelectionOutcome, Vocabulary,
    WorkerRequirements, choose_flavor,
};
use crate::gardener::provider::Provider;
pub use crate::gardener::provider::candidate::{
    FlavorCandidate, by_architecture, flavors, legacy_format,
};
use crate::gardener::provider::config::{ProviderImages, ProviderVersion};

pub use artifact::{AbsentEntry, Artifact, MissingArtifact, NoArtifact};
pub use offers::{EquivalentRegions, RegionalArtifacts};
pub use strategy::{
    ARCHITECTURE_ONLY, ArtifactLookup, EntrySelection, FindAmongEntries, FindInEntry,
    LookupStrategy,
};

/// A `providerConfig` indexed for image lookups.
#[derive(Debug)]
pub struct Catalog<'a, 't> {
    provider: &'static Provider,
    core: &'a CloudProfile<'t>,
    vocabulary: Vocabulary<'t>,
    /// Whether the profile defines no capabilities.
    legacy: bool,
    layout: BitLayout<'t>,
    /// Entries by image name, then by occurrence of that image in source order, then by version.
    images: BTreeMap<&'t str, Vec<BTreeMap<&'t str, Vec<&'a ProviderVersion<'t>>>>>,
    machine_types: BTreeMap<&'t str, &'a MachineType<'t>>,
    /// The worker pool's requirements, if known.
    demand: Option<WorkerRequirements>,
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
        let own = Vocabulary::new(&core.machine_capabilities);
        let legacy = own.is_empty();
        let vocabulary = if legacy {
            strategy::builtin_vocabulary(provider.lookup.vocabulary)
        } else {
            own
        };
        let mut images: BTreeMap<&str, Vec<BTreeMap<&str, Vec<&ProviderVersion<'t>>>>> =
            BTreeMap::new();
        // Region-specific image lists take precedence.
        for image in config.of_regions.iter().chain(config.images.iter()) {
            let mut versions: BTreeMap<&str, Vec<&ProviderVersion<'t>>> = BTreeMap::new();
            for version in image.versions.iter() {
                versions.entry(*version.version).or_default().push(version);
            }
            images.entry(*image.name).or_default().push(versions);
        }
        let mut machine_types = BTreeMap::new();
        for machine_type in core.machine_types.iter() {
            machine_types
                .entry(*machine_type.name)
                .or_insert(machine_type);
        }
        let layout = BitLayout::new(&vocabulary);
        Self {
            provider,
            core,
            vocabulary,
            legacy,
            layout,
            images,
            machine_types,
            demand: None,
            is_for_bastion: false,
        }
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

    #[must_use]
    pub fn row(&self, candidate: &FlavorCandidate<'_, 't>) -> CapabilityRow<'t> {
        self.layout.row(&candidate.capabilities)
    }

    #[must_use]
    pub fn provider(&self) -> &'static Provider {
        self.provider
    }

    /// Resolves an image version for a machine type name, region and worker pool architecture.
    ///
    /// # Errors
    /// Fails if no image reference can be resolved.
    pub fn find(
        &self,
        image: &str,
        version: &str,
        region: &str,
        machine_type: &str,
        architecture: &'t str,
    ) -> Result<Artifact<'t>, NoArtifact> {
        self.answer(
            (image, version),
            region,
            self.machine_types.get(machine_type).copied(),
            architecture,
            self.demand,
        )
    }

    /// Resolves an image version for a worker pool. Its requirements apply only if worker
    /// capabilities are defined.
    ///
    /// # Errors
    /// Returns the lookup error and its effect on admission.
    pub fn find_for(
        &self,
        (image, version): (&str, &str),
        region: &str,
        machine_type: &str,
        architecture: &'t str,
        demand: WorkerRequirements,
    ) -> Result<Artifact<'t>, MissingArtifact> {
        let found = self.answer(
            (image, version),
            region,
            self.machine_types.get(machine_type).copied(),
            architecture,
            Some(demand),
        );
        found.map_err(|why| MissingArtifact::new(why, self.provider))
    }

    /// Applies a worker pool's requirements to subsequent lookups.
    #[must_use]
    pub fn for_worker(mut self, demand: WorkerRequirements) -> Self {
        self.demand = Some(demand);
        self
    }

    /// Switches to bastion lookups, which ignore the architecture of the resolved image.
    #[must_use]
    pub fn for_bastion(mut self) -> Self {
        self.is_for_bastion = true;
        self
    }

    /// Resolves an image version for one of the profile's machine types.
    ///
    /// # Errors
    /// Fails if no image reference can be resolved.
    pub fn for_machine_type(
        &self,
        image: &str,
        version: &str,
        region: &str,
        machine_type: &MachineType<'t>,
        architecture: &'t str,
    ) -> Result<Artifact<'t>, NoArtifact> {
        self.answer(
            (image, version),
            region,
            Some(machine_type),
            architecture,
            self.demand,
        )
    }

    /// Implements all lookups. `machine_type` is `None` if it is not in the profile.
    fn answer(
        &self,
        (image, version): (&str, &str),
        region: &str,
        machine_type: Option<&MachineType<'t>>,
        architecture: &'t str,
        demand: Option<WorkerRequirements>,
    ) -> Result<Artifact<'t>, NoArtifact> {
        if let Some(found) = self.lookup_without_flavors(image, version, region, architecture) {
            return found.map(|found| self.artifact_without_flavors(&found));
        }
        let machine_type = machine_type.ok_or(NoArtifact::UnknownMachineType)?;
        let candidates = self
            .candidates(image, version, region)
            .map_err(NoArtifact::Absent)?;
        self.select(
            &candidates,
            &self.requested_row(machine_type, architecture, demand),
        )
    }

    /// Whether the provider uses flavor selection. If not, call `unchosen` instead of `candidates`
    /// and `select`.
    #[must_use]
    pub fn is_by_flavor(&self) -> bool {
        self.provider.lookup.is_by_flavor()
    }

    /// Performs a lookup that is independent of the machine type, because the provider has no
    /// flavors or uses the first match for this profile. Returns `None` if flavor selection is
    /// required.
    #[must_use]
    pub fn lookup_without_flavors(
        &self,
        image: &str,
        version: &str,
        region: &str,
        architecture: &str,
    ) -> Option<Result<FlavorCandidate<'a, 't>, NoArtifact>> {
        let found = match self.provider.lookup.way {
            LookupStrategy::Elsewhere => Some(Err(NoArtifact::Elsewhere)),
            LookupStrategy::Entries(choose) => {
                choose(&self.all_entries(image, version), region, architecture)
            }
            LookupStrategy::Flavors => {
                let direct = self.direct()?;
                let mut entries = self.entries(image, version).flatten();
                entries.find_map(|entry| direct(entry, region)).map(Ok)
            }
        };
        let absent = || Err(NoArtifact::Absent(self.absent(image, version)));
        Some(found.unwrap_or_else(absent))
    }

    /// Converts a result of `unchosen` to an image reference, ignoring its capabilities.
    #[must_use]
    pub fn artifact_without_flavors(&self, found: &FlavorCandidate<'_, 't>) -> Artifact<'t> {
        Artifact {
            capabilities: Vec::new(),
            ..self.artifact(found)
        }
    }

    /// Whether image references are regional.
    #[must_use]
    pub fn is_regional(&self) -> bool {
        self.provider.fields.in_region.is_some()
    }

    /// Whether image references are independent of the machine type.
    #[must_use]
    pub fn is_direct(&self) -> bool {
        self.direct().is_some()
    }

    fn direct(&self) -> Option<FindInEntry> {
        self.provider.lookup.direct.filter(|_| self.legacy)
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
        let mut found = Vec::new();
        for entries in self.entries(image, version) {
            let mut entries = entries.iter().copied();
            let decides = match lookup.entries {
                EntrySelection::Merged => {
                    entries.for_each(|entry| (lookup.candidates)(entry, region, &mut found));
                    None
                }
                EntrySelection::First => entries.next(),
                EntrySelection::FirstInAFormat => {
                    entries.find(|entry| !entry.flavors.is_empty() || !entry.regions.is_empty())
                }
            };
            if let Some(entry) = decides {
                // This entry is used even if it has no mapping for the region.
                (lookup.candidates)(entry, region, &mut found);
                return Ok(found);
            }
            if !found.is_empty() {
                return Ok(found);
            }
        }
        Err(self.absent(image, version))
    }

    /// Whether a version's flavors are known to be distinct in every region. This cannot be
    /// determined if legacy entries are involved.
    #[must_use]
    pub fn all_differ(&self, image: &str, version: &str, rows: &mut RowCache<'_, 'a, 't>) -> bool {
        let mut known: Vec<usize> = Vec::new();
        self.entries(image, version).flatten().all(|entry| {
            !entry.flavors.is_empty()
                && entry.flavors.iter().all(|flavor| {
                    let number = rows.number(&flavor.capabilities.value);
                    let is_new = !known.contains(&number);
                    known.push(number);
                    is_new
                })
        })
    }

    /// Determines which `providerConfig` entry is missing after a failed lookup.
    #[must_use]
    pub fn absent(&self, image: &str, version: &str) -> AbsentEntry {
        if !self.images.contains_key(image) {
            return AbsentEntry::Image;
        }
        let mut entries = self.entries(image, version).flatten().peekable();
        if entries.peek().is_none() {
            return AbsentEntry::Version;
        }
        AbsentEntry::Region {
            elsewhere: entries.any(|entry| entry.mappings().next().is_some()),
        }
    }

    /// Returns a version's entries for each occurrence of the image.
    fn entries(
        &self,
        image: &str,
        version: &str,
    ) -> impl Iterator<Item = &[&'a ProviderVersion<'t>]> {
        let images = self.images.get(image).map_or(&[][..], Vec::as_slice);
        images
            .iter()
            .filter_map(move |versions| versions.get(version).map(Vec::as_slice))
    }

    /// Counts a version's region mappings.
    #[must_use]
    pub fn mappings(&self, image: &str, version: &str) -> usize {
        self.entries(image, version)
            .flatten()
            .map(|entry| entry.mappings().count())
            .sum()
    }

    fn all_entries(&self, image: &str, version: &str) -> Vec<&'a ProviderVersion<'t>> {
        self.entries(image, version).flatten().copied().collect()
    }

    /// Returns the distinct regions in which an image version is mapped.
    #[must_use]
    pub fn named_regions(&self, image: &str, version: &str) -> Vec<&'t str> {
        let entries = self.all_entries(image, version);
        regions_of(&entries)
    }

    /// Encodes a machine type's capabilities, using the pool's architecture as a fallback.
    #[must_use]
    pub fn machine_row(
        &self,
        machine_type: &MachineType<'t>,
        architecture: &'t str,
    ) -> CapabilityRow<'t> {
        self.requested_row(machine_type, architecture, self.demand)
    }

    fn requested_row(
        &self,
        machine_type: &MachineType<'t>,
        architecture: &'t str,
        demand: Option<WorkerRequirements>,
    ) -> CapabilityRow<'t> {
        let row = self.own_row(machine_type, architecture);
        match demand {
            Some(demand) => row.common(&self.layout.machine_row(&demand.capabilities())),
            None => row,
        }
    }

    fn own_row(&self, machine_type: &MachineType<'t>, architecture: &'t str) -> CapabilityRow<'t> {
        let written = &machine_type.capabilities;
        if !self.provider.lookup.completes_machine_types
            || written
                .iter()
                .any(|capability| *capability.name == ARCHITECTURE)
        {
            return self.layout.machine_row(written);
        }
        let value = match self.vocabulary.architectures() {
            [single] => *single,
            _ => Spanned::new(architecture, machine_type.at),
        };
        let mut completed = written.value.clone();
        completed.push(crate::gardener::merge::architecture_only(value));
        self.layout.machine_row(&completed)
    }

    /// Selects the flavor for a machine type.
    ///
    /// # Errors
    /// Fails unless selection yields exactly one usable flavor.
    fn select(
        &self,
        candidates: &[FlavorCandidate<'a, 't>],
        machine: &CapabilityRow<'t>,
    ) -> Result<Artifact<'t>, NoArtifact> {
        let rows: Vec<CapabilityRow<'t>> = candidates
            .iter()
            .map(|candidate| self.row(candidate))
            .collect();
        self.settle(
            candidates,
            &rows,
            machine,
            &choose_flavor(&self.layout, machine, &rows),
        )
        .map(|chosen| self.artifact(chosen))
    }

    /// Converts a selection result to the selected candidate or a lookup error.
    fn settle<'c>(
        &self,
        candidates: &'c [FlavorCandidate<'a, 't>],
        rows: &[CapabilityRow<'t>],
        machine: &CapabilityRow<'t>,
        selected: &SelectionOutcome,
    ) -> Result<&'c FlavorCandidate<'a, 't>, NoArtifact> {
        let chosen = match selected {
            SelectionOutcome::Nothing => {
                let fails = |(candidate, row): (&FlavorCandidate<'_, '_>, &CapabilityRow<'t>)| {
                    let clashes = self.layout.clashes(&[machine, row]);
                    (
                        candidate.at,
                        clashes
                            .into_iter()
                            .map(|index| self.layout.name(index).to_owned())
                            .collect(),
                    )
                };
                return Err(NoArtifact::Incompatible {
                    flavors: candidates.iter().zip(rows).map(fails).collect(),
                });
            }
            SelectionOutcome::Ambiguous(indices) => {
                return Err(NoArtifact::Ambiguous(
                    indices.iter().map(|index| candidates[*index].at).collect(),
                ));
            }
            SelectionOutcome::One(index) => &candidates[*index],
        };
        let has_architecture = chosen
            .capabilities
            .iter()
            .any(|capability| *capability.name == ARCHITECTURE && !capability.values.is_empty());
        if self.provider.lookup.needs_architecture && !self.is_for_bastion && !has_architecture {
            return Err(NoArtifact::NoArchitecture(chosen.at));
        }
        let nameless = || self.names(chosen).iter().all(|(_, value)| value.is_empty());
        if self.provider.lookup.needs_name && nameless() {
            Err(NoArtifact::Nameless(chosen.at))
        } else {
            Ok(chosen)
        }
    }

    /// Returns a flavor's reference fields and their values.
    #[must_use]
    pub fn names(&self, chosen: &FlavorCandidate<'_, 't>) -> Vec<(&'static str, Spanned<&'t str>)> {
        let fields = &self.provider.fields;
        let named = || {
            chosen
                .references
                .iter()
                .map(|reference| (reference.field, reference.value))
                .collect()
        };
        match (chosen.region, fields.in_region, fields.references) {
            // An empty reference is ignored if there is a fallback.
            (Some(region), Some(field), references)
                if references.is_empty() || !region.reference.is_empty() =>
            {
                vec![(field, region.reference)]
            }
            (_, _, [field]) if chosen.references.is_empty() => {
                vec![(*field, Spanned::new("", chosen.at))]
            }
            _ => named(),
        }
    }

    /// Builds the image reference of a flavor.
    #[must_use]
    pub fn artifact(&self, chosen: &FlavorCandidate<'_, 't>) -> Artifact<'t> {
        Artifact {
            fields: self.names(chosen),
            skip_marketplace_agreement: chosen.skip_marketplace_agreement,
            capabilities: chosen.capabilities.clone().into_owned(),
            flavor: chosen.flavor,
            at: chosen.at,
        }
    }
}

/// A lookup result shared by several regions.
#[derive(Clone, Debug)]
pub struct InRegions<'r, 't> {
    pub regions: Vec<&'r str>,
    pub found: Result<Artifact<'t>, NoArtifact>,
}

/// Returns the distinct regions listed in the entries.
fn regions_of<'t>(entries: &[&ProviderVersion<'t>]) -> Vec<&'t str> {
    let mut known = BTreeSet::new();
    entries
        .iter()
        .flat_map(|entry| entry.mappings())
        .map(|mapping| *mapping.name)
        .filter(|name| known.insert(*name))
        .collect()
}

// Names from earlier releases.
#[doc(hidden)]
pub use self::{
    AbsentEntry as Absent, ArtifactLookup as Lookup, EntrySelection as Entries,
    EquivalentRegions as Alike, FindAmongEntries as Choose, FindInEntry as Direct,
    FlavorCandidate as Candidate, LookupStrategy as Way, MissingArtifact as Missing,
    RegionalArtifacts as Offers,
};
