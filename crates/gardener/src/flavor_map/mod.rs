//! The flavor map: which flavor and provider image each class of machine types gets, for each image
//! version and class of regions.
//!
//! `matching` groups machine types and versions into classes, and knows the flavor that a class
//! prefers. This module adds the regions, in which a provider extension can only select a flavor that
//! has a provider image. Everything is computed when it is first needed, and once per class.
//! `answer` combines both into the one result that every command shows.
//!
//! Most mistakes that the API server accepts are a difference between two slices of the map: a version
//! and its predecessor (`succession`, `shared_images`), a machine type and its `families`, or two
//! revisions of the profile (`comparison`, `losses`).

mod answer;
mod availability;
pub mod comparison;
mod conflict_groups;
mod conflicts;
pub mod families;
pub mod kubelets;
pub mod losses;
mod replacements;
pub mod shared_images;
mod slice;
pub mod succession;
pub mod versions;

use std::cell::{OnceCell, RefCell};
use std::rc::Rc;

use cpcap_base::grouping::group_by_key;
use foldhash::HashMap;

use crate::capability::CapabilityRow;
use crate::hardware::{BootIndex, ImageFact};
use crate::image_selection::Fallback;
use crate::matching::{IndexedMachineType, MachineClassId, Matcher, VersionClass};
use crate::merge::DEFAULT_ARCHITECTURE;
use crate::provider::lookup::{Catalog, NoArtifact};
use crate::provider::part::Undecodable;

pub use answer::{Answer, Mismatch, MissingImage, Tie};
use availability::RegionAvailability;
pub use conflicts::HardwareConflict;
use conflicts::ImageKey;
use kubelets::AllowedKubernetes;
pub use replacements::Replacement;
pub use slice::MapCell;
use slice::VersionSlice;

/// The answers for one profile. A version is its position in the matcher's list.
pub struct FlavorMap<'m, 't> {
    pub matcher: &'m Matcher<'m, 't>,
    catalog: Option<&'m Catalog<'m, 't>>,
    decode_error: Option<&'m Undecodable>,
    boot_index: Option<&'m BootIndex>,
    regions: Vec<&'t str>,
    availability: OnceCell<RegionAvailability<'t>>,
    /// The capabilities of each machine class as the provider extension reads them.
    provider_rows: Vec<OnceCell<CapabilityRow<'t>>>,
    /// By version. A map that is built for one worker pool never allocates them.
    slices: OnceCell<Vec<OnceCell<VersionSlice<'m, 't>>>>,
    /// By version.
    kubelets: OnceCell<Vec<AllowedKubernetes<'m, 't>>>,
    image_facts: RefCell<HashMap<ImageKey<'t>, Rc<[ImageFact]>>>,
}

/// What is known about a profile besides its capabilities. `EffectiveProfile::evidence` builds it.
#[derive(Clone, Copy)]
pub struct MapEvidence<'m, 't> {
    /// `None` if the provider images are not known.
    pub catalog: Option<&'m Catalog<'m, 't>>,
    /// Why the extension cannot read any provider image.
    pub decode_error: Option<&'m Undecodable>,
    /// `None` if the answers only say what Gardener does.
    pub boot_index: Option<&'m BootIndex>,
}

impl<'m, 't> MapEvidence<'m, 't> {
    /// For callers that read the selected flavors and provider images, and never an [`Answer`].
    pub fn for_selection(catalog: Option<&'m Catalog<'m, 't>>) -> Self {
        Self { catalog, decode_error: None, boot_index: None }
    }
}

/// Lists all regions of a matcher's profile.
pub fn list_regions<'t>(matcher: &Matcher<'_, 't>) -> Vec<&'t str> {
    matcher.profile().regions.iter().map(|region| *region.name).collect()
}

/// What a class of machine types gets in a class of regions.
#[derive(Clone, Debug)]
pub enum RegionalOutcome {
    /// The provider image of the preferred flavor.
    Preferred,
    /// The provider image of a less preferred flavor.
    Fallback(Fallback),
    Missing(NoArtifact),
}

/// A [`RegionalOutcome`], reduced to what it means for a compatible version.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RegionalResult {
    Preferred,
    Fallback(Fallback),
    NoImage,
}

impl RegionalOutcome {
    pub fn missing(&self) -> Option<&NoArtifact> {
        match self {
            Self::Missing(reason) => Some(reason),
            Self::Preferred | Self::Fallback(_) => None,
        }
    }

    /// Whether there is a provider image, or may be one outside the profile.
    pub fn may_exist(&self) -> bool {
        self.missing().is_none_or(|reason| *reason == NoArtifact::Elsewhere)
    }

    fn result(&self) -> RegionalResult {
        match self {
            Self::Fallback(fallback) => RegionalResult::Fallback(*fallback),
            // A tie is a property of the flavors, and not of a region.
            Self::Preferred | Self::Missing(NoArtifact::Elsewhere | NoArtifact::Ambiguous(_)) => {
                RegionalResult::Preferred
            }
            Self::Missing(_) => RegionalResult::NoImage,
        }
    }
}

impl<'m, 't> FlavorMap<'m, 't> {
    /// `regions` may be empty if the map is only asked about worker pools, which have their own.
    pub fn new(
        matcher: &'m Matcher<'m, 't>,
        evidence: MapEvidence<'m, 't>,
        regions: Vec<&'t str>,
    ) -> Self {
        let MapEvidence { catalog, decode_error, boot_index } = evidence;
        Self {
            matcher,
            catalog,
            decode_error,
            boot_index,
            regions,
            availability: OnceCell::new(),
            provider_rows: vec![OnceCell::new(); matcher.machine_classes()],
            slices: OnceCell::new(),
            kubelets: OnceCell::new(),
            image_facts: RefCell::default(),
        }
    }

    pub fn regions(&self) -> &[&'t str] {
        &self.regions
    }

    /// Returns the provider images of a version for a machine class, unless they are not known. The
    /// version need not be compatible.
    pub fn cell(&self, class: MachineClassId, version: usize) -> Option<MapCell<'_, 'm, 't>> {
        let catalog = self.catalog?;
        let versions = self.matcher.versions();
        let entry = &versions[version];
        let slices = self.slices.get_or_init(|| versions.iter().map(|_| OnceCell::new()).collect());
        let slice = slices[version]
            .get_or_init(|| VersionSlice::new(self.matcher, catalog, entry, &self.regions));
        let row = self.provider_rows[class.index()].get_or_init(|| {
            let machine = self.matcher.representative(class);
            let architecture = machine.architecture.unwrap_or(DEFAULT_ARCHITECTURE);
            catalog.machine_row(machine.machine_type, architecture)
        });
        Some(slice.cell(class, row))
    }

    /// Whether some zone of a region offers a machine type of the class. If none does, the class
    /// needs no provider image there.
    pub fn is_offered(&self, class: MachineClassId, region: &str) -> bool {
        let availability = self.availability.get_or_init(|| RegionAvailability::new(self.matcher));
        availability.is_available(class, region)
    }

    /// Groups the regions that offer a class by what it gets there. The result is empty if the
    /// version is incompatible, or if all regions have the preferred flavor.
    pub fn list_regional_results(
        &self,
        class: MachineClassId,
        version: usize,
    ) -> Vec<(RegionalResult, Vec<&'t str>)> {
        let version_class = self.matcher.versions()[version].class;
        if !self.matcher.answer_of_classes(class, version_class).compatible {
            return Vec::new();
        }
        let Some(cell) = self.cell(class, version) else {
            return Vec::new();
        };
        if cell.outcomes().all(|(_, outcome)| outcome.result() == RegionalResult::Preferred) {
            return Vec::new();
        }
        let results = cell.outcomes().flat_map(|(regions, outcome)| {
            regions.iter().map(|region| (outcome.result(), *region))
        });
        group_by_key(results.filter(|(_, region)| self.is_offered(class, region)))
    }

    /// Returns the flavor that a class gets: the one that all regions with a provider image fall back
    /// to, or else the preferred one. There is none if the flavors tie.
    pub(crate) fn used_flavor(&self, class: MachineClassId, version: usize) -> Option<usize> {
        let mut results = self.list_regional_results(class, version);
        results.retain(|(result, _)| *result != RegionalResult::NoImage);
        if let [(RegionalResult::Fallback(fallback), _)] = results[..] {
            return Some(fallback.used);
        }
        let machine = self.matcher.representative(class);
        self.matcher.preferred_flavor(machine, &self.matcher.versions()[version]).parts().0
    }

    /// Groups the versions at `indices` in which every class gets the same flavor in every region, and
    /// each of `machines` the same answer.
    pub fn classify_versions(
        &self,
        indices: impl IntoIterator<Item = usize>,
        machines: &[&IndexedMachineType<'_, 't>],
    ) -> Vec<VersionClass<'m, 't>> {
        self.matcher.classify_versions(indices, |version| {
            let mut regional = Vec::new();
            for class in self.matcher.machine_class_ids() {
                let results = self.list_regional_results(class, version);
                if !results.is_empty() {
                    regional.push((class, results));
                }
            }
            let answers: Vec<_> = machines
                .iter()
                .map(|machine| self.answer_if_compatible(machine, version))
                .collect();
            (regional, answers)
        })
    }
}
