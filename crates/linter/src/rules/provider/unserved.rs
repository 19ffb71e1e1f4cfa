//! Finds the regions and machine classes for which an admitted image version has no provider image.

use std::cell::Cell;
use std::collections::BTreeMap;

use cpcap_gardener::flavor_map::{FlavorMap, MapCell};
use cpcap_gardener::matching::{MachineClass, MachineClassId, PairVerdict};
use cpcap_gardener::provider::lookup::{AbsentEntry, Catalog, NoArtifact};

use crate::rules::ProviderConfigView;
use crate::rules::provider::COMPARISONS;

/// The reason for a failed lookup, by which findings are grouped.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum LookupFailureKind {
    Absent,
    NoRegions,
    Region,
    Incompatible,
    EmptyReference,
    NoArchitecture,
}

/// The affected machine classes, by regions and cause.
pub(super) type FailedLookups<'a> =
    BTreeMap<(Vec<&'a str>, LookupFailureKind), Vec<MachineClassId>>;

/// Looks up the provider images of one version after another, within a comparison budget.
pub(super) struct LookupChecker<'c, 'a> {
    map: FlavorMap<'c, 'a>,
    catalog: &'c Catalog<'c, 'a>,
    classes: Vec<MachineClass<'c, 'a>>,
    budget: Cell<usize>,
}

impl<'c, 'a> LookupChecker<'c, 'a> {
    pub(super) fn new(view: &'c ProviderConfigView<'a>, catalog: &'c Catalog<'c, 'a>) -> Self {
        Self {
            map: view.flavor_map(catalog),
            catalog,
            classes: view.matcher.list_usable_classes(),
            budget: Cell::new(COMPARISONS),
        }
    }

    /// Returns the failed lookups of the version at `index`, or `None` if the budget is exhausted.
    pub(super) fn find_failures(&self, index: usize) -> Option<FailedLookups<'a>> {
        let matcher = self.map.matcher;
        let version = &matcher.versions()[index];
        let region_count = self.map.regions().len();
        let mappings = self.catalog.mappings(*version.image.name, *version.version.version());
        self.spend(region_count * (1 + mappings))?;
        let mut failures = FailedLookups::new();
        for class in &self.classes {
            if matcher.verdict(class.first, version) == PairVerdict::Fits {
                self.spend(1 + region_count)?;
                for failure in self.list_failures(class.id, index) {
                    failures.entry(failure).or_default().push(class.id);
                }
            }
        }
        Some(failures)
    }

    /// Returns `None` if this exhausts the budget.
    fn spend(&self, comparisons: usize) -> Option<()> {
        self.budget.update(|budget| budget.saturating_sub(comparisons));
        (self.budget.get() > 0).then_some(())
    }

    fn list_failures(
        &self,
        class: MachineClassId,
        version: usize,
    ) -> Vec<(Vec<&'a str>, LookupFailureKind)> {
        let is_by_flavor = self.catalog.is_by_flavor();
        let mut failures: Vec<(Vec<&str>, LookupFailureKind)> = Vec::new();
        let cell = self.map.cell(class, version);
        for (regions, outcome) in cell.into_iter().flat_map(MapCell::outcomes) {
            let Some(cause) = outcome.missing().and_then(classify_failure) else {
                continue;
            };
            // Another rule reports a selected flavor that has no architecture.
            if is_by_flavor && cause == LookupFailureKind::NoArchitecture {
                continue;
            }
            let regions = regions.iter().copied();
            let offered = regions.filter(|region| self.map.is_offered(class, region));
            // Without flavors, each region is a class of its own.
            match failures.iter_mut().find(|(_, known)| !is_by_flavor && *known == cause) {
                Some((known, _)) => known.extend(offered),
                None => failures.push((offered.collect(), cause)),
            }
        }
        failures.retain(|(regions, _)| !regions.is_empty());
        failures
    }
}

/// Classifies a failed lookup. Returns `None` if another rule reports the failure.
fn classify_failure(error: &NoArtifact) -> Option<LookupFailureKind> {
    Some(match error {
        NoArtifact::Absent(AbsentEntry::Region { elsewhere: false }) => {
            LookupFailureKind::NoRegions
        }
        NoArtifact::Absent(AbsentEntry::Region { .. }) => LookupFailureKind::Region,
        NoArtifact::Absent(_) => LookupFailureKind::Absent,
        NoArtifact::Incompatible { .. } => LookupFailureKind::Incompatible,
        NoArtifact::Nameless(_) => LookupFailureKind::EmptyReference,
        NoArtifact::NoArchitecture(_) => LookupFailureKind::NoArchitecture,
        NoArtifact::Ambiguous(_) | NoArtifact::UnknownMachineType => return None,
        // The image may still exist in the cloud.
        NoArtifact::Elsewhere => return None,
    })
}
