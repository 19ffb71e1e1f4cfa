//! Finds the regions and machine classes for which an admitted image version has no provider image.

use std::cell::{Cell, OnceCell};
use std::collections::{BTreeMap, HashMap, HashSet};

use crate::gardener::capability::CapabilityRow;
use crate::gardener::matching::{
    IndexedImageVersion, IndexedMachineType, PairVerdict, RegionAvailability,
};
use crate::gardener::merge::DEFAULT_ARCHITECTURE;
use crate::gardener::provider::lookup::{AbsentEntry, Catalog, NoArtifact};
use crate::linter::rules::ProviderConfigView;
use crate::linter::rules::provider::COMPARISONS;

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

/// The representative of a class of equivalent machine types.
struct MachineRepresentative<'a> {
    machine: &'a IndexedMachineType<'a, 'a>,
    row: OnceCell<CapabilityRow<'a>>,
}

/// The affected machine classes, by regions and cause.
pub(super) type FailedLookups<'a> = BTreeMap<(Vec<&'a str>, LookupFailureKind), Vec<usize>>;

/// Looks up the provider images of one version after another, within a comparison budget.
pub(super) struct LookupChecker<'c, 'a> {
    view: &'c ProviderConfigView<'a>,
    catalog: &'c Catalog<'c, 'a>,
    availability: RegionAvailability<'a>,
    /// One usable machine type of each class.
    classes: Vec<MachineRepresentative<'a>>,
    regions: Vec<&'a str>,
    budget: Cell<usize>,
}

impl<'c, 'a> LookupChecker<'c, 'a> {
    pub(super) fn new(view: &'c ProviderConfigView<'a>, catalog: &'c Catalog<'c, 'a>) -> Self {
        let mut seen = HashSet::new();
        let classes = view
            .matcher
            .machines()
            .iter()
            .filter(|machine| machine.is_usable() && seen.insert(machine.class))
            .map(|machine| MachineRepresentative { machine, row: OnceCell::new() });
        Self {
            view,
            catalog,
            availability: RegionAvailability::new(view.matcher),
            classes: classes.collect(),
            regions: view.lookup_regions(catalog),
            budget: Cell::new(COMPARISONS),
        }
    }

    /// Returns the failed lookups of a version, or `None` if the budget is exhausted.
    pub(super) fn find_failures(
        &self,
        version: &IndexedImageVersion<'_, 'a>,
    ) -> Option<FailedLookups<'a>> {
        let matcher = self.view.matcher;
        let admitted = self
            .classes
            .iter()
            .filter(|class| matcher.verdict(class.machine, version) == PairVerdict::Fits);
        let image = *version.image.name;
        let name = *version.version.version();
        let failures = if self.catalog.is_by_flavor() {
            self.check_flavors(image, name, admitted)?
        } else {
            self.check_entries(image, name, admitted)
        };
        (self.budget.get() > 0).then_some(failures)
    }

    fn spend(&self, comparisons: usize) {
        self.budget.update(|budget| budget.saturating_sub(comparisons));
    }

    /// Spends the cost of scanning a version's mappings once per region.
    fn spend_scan(&self, image: &str, version: &str) {
        self.spend(self.regions.len() * (1 + self.catalog.mappings(image, version)));
    }

    /// The lookup for providers that do not select by flavor.
    fn check_entries<'s>(
        &'s self,
        image: &str,
        version: &str,
        admitted: impl Iterator<Item = &'s MachineRepresentative<'a>>,
    ) -> FailedLookups<'a> {
        let mut by_architecture: HashMap<&str, Vec<Option<LookupFailureKind>>> = HashMap::new();
        let mut failures = FailedLookups::new();
        for MachineRepresentative { machine, .. } in admitted {
            let architecture = machine.architecture.unwrap_or(DEFAULT_ARCHITECTURE);
            let causes = by_architecture.entry(architecture).or_insert_with(|| {
                self.spend_scan(image, version);
                let causes = self.regions.iter().map(|region| {
                    let result = self.catalog.lookup_without_flavors(
                        image,
                        version,
                        region,
                        architecture,
                    )?;
                    classify_failure(&result.err()?)
                });
                causes.collect()
            });
            self.spend(self.regions.len());
            let mut by_cause: BTreeMap<LookupFailureKind, Vec<&str>> = BTreeMap::new();
            for (region, cause) in self.regions.iter().zip(causes) {
                if let Some(cause) = *cause
                    && self.availability.is_available(machine.class, region)
                {
                    by_cause.entry(cause).or_default().push(region);
                }
            }
            for (cause, regions) in by_cause {
                let classes = failures.entry((regions, cause)).or_default();
                classes.push(machine.class);
            }
        }
        failures
    }

    fn check_flavors<'s>(
        &'s self,
        image: &str,
        version: &str,
        admitted: impl Iterator<Item = &'s MachineRepresentative<'a>>,
    ) -> Option<FailedLookups<'a>> {
        self.spend_scan(image, version);
        if self.budget.get() == 0 {
            return None;
        }
        let mut failures = FailedLookups::new();
        let artifacts = self.catalog.regional_artifacts(image, version, &self.regions);
        for MachineRepresentative { machine, row } in admitted {
            let row = row.get_or_init(|| {
                let architecture = machine.architecture.unwrap_or(DEFAULT_ARCHITECTURE);
                self.catalog.machine_row(machine.machine_type, architecture)
            });
            for group in artifacts.alike() {
                self.spend(1 + group.regions.len());
                let error = artifacts.in_alike(group, row).err();
                // Another rule reports a selected flavor that has no architecture.
                let is_reported =
                    |kind: &LookupFailureKind| *kind != LookupFailureKind::NoArchitecture;
                let Some(cause) = error.as_ref().and_then(classify_failure).filter(is_reported)
                else {
                    continue;
                };
                let is_available =
                    |region: &&str| self.availability.is_available(machine.class, region);
                let regions: Vec<_> = group.regions.iter().copied().filter(is_available).collect();
                if !regions.is_empty() {
                    let classes = failures.entry((regions, cause)).or_default();
                    classes.push(machine.class);
                }
            }
        }
        Some(failures)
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
