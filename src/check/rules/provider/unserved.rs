//! Finds the regions and machine classes for which an admitted image version has no provider image.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

use crate::check::rules::ProviderConfigView;
use crate::check::rules::provider::availability::RegionAvailability;
use crate::gardener::capability::CapabilityRow;
use crate::gardener::matching::{IndexedImageVersion, IndexedMachineType, PairVerdict};
use crate::gardener::merge::DEFAULT_ARCHITECTURE;
use crate::gardener::provider::lookup::{AbsentEntry, Catalog, NoArtifact};

/// The reason for a failed lookup, by which findings are grouped.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum LookupFailureKind {
    Absent,
    Unnamed,
    Region,
    Incompatible,
    Nameless,
    NoArchitecture,
}

/// The representative of a class of equivalent machine types.
pub(super) struct MachineRepresentative<'a> {
    machine: &'a IndexedMachineType<'a, 'a>,
    row: OnceCell<CapabilityRow<'a>>,
}

/// The affected machine classes, by regions and cause.
pub(super) type FailedLookups<'a> = BTreeMap<(Vec<&'a str>, LookupFailureKind), Vec<usize>>;

/// Returns the failed lookups of a version. `left` is the remaining comparison budget; if it
/// reaches zero, the result is incomplete.
pub(super) fn find<'a>(
    view: &ProviderConfigView<'a>,
    catalog: &Catalog<'_, 'a>,
    version: &IndexedImageVersion<'_, 'a>,
    available: &RegionAvailability<'_>,
    classes: &[MachineRepresentative<'a>],
    left: &mut usize,
) -> FailedLookups<'a> {
    let find = if catalog.is_by_flavor() {
        by_flavor
    } else {
        by_entry
    };
    find(view, catalog, version, available, classes, left)
}

/// The regions for which provider images are looked up.
fn regions<'a>(view: &ProviderConfigView<'a>, catalog: &Catalog<'_, 'a>) -> Vec<&'a str> {
    if catalog.is_regional() {
        view.whole
            .regions
            .iter()
            .map(|region| *region.name)
            .collect()
    } else {
        vec![""]
    }
}

/// One usable machine type of each class.
pub(super) fn classes<'a>(view: &ProviderConfigView<'a>) -> Vec<MachineRepresentative<'a>> {
    let mut seen = BTreeSet::new();
    let machines = view.matcher.machines().iter();
    machines
        .filter(|machine| {
            machine.machine_type.usable.value != Some(false) && seen.insert(machine.class)
        })
        .map(|machine| MachineRepresentative {
            machine,
            row: OnceCell::new(),
        })
        .collect()
}

/// The classes for which the API server admits a version.
fn admitted<'c, 'a>(
    view: &ProviderConfigView<'a>,
    classes: &'c [MachineRepresentative<'a>],
    version: &IndexedImageVersion<'_, 'a>,
) -> impl Iterator<Item = &'c MachineRepresentative<'a>> {
    let matcher = view.matcher;
    let compatible = move |class: &&MachineRepresentative<'_>| {
        matcher.verdict(class.machine, version) == PairVerdict::Fits
    };
    classes.iter().filter(compatible)
}

/// The lookup for providers that do not select by flavor.
fn by_entry<'a>(
    view: &ProviderConfigView<'a>,
    catalog: &Catalog<'_, 'a>,
    version: &IndexedImageVersion<'_, 'a>,
    available: &RegionAvailability<'_>,
    classes: &[MachineRepresentative<'a>],
    left: &mut usize,
) -> FailedLookups<'a> {
    let (image, name) = (*version.image.name, *version.version.version());
    let all = regions(view, catalog);
    let scanned = 1 + catalog.mappings(image, name);
    let mut answers: BTreeMap<&str, Vec<Option<LookupFailureKind>>> = BTreeMap::new();
    let mut failing = FailedLookups::new();
    for MachineRepresentative { machine, .. } in admitted(view, classes, version) {
        let architecture = machine.architecture.unwrap_or(DEFAULT_ARCHITECTURE);
        let causes = answers.entry(architecture).or_insert_with(|| {
            *left = left.saturating_sub(scanned * all.len());
            all.iter()
                .map(|region| {
                    let found = catalog.lookup_without_flavors(image, name, region, architecture);
                    found.and_then(|found| cause(&found.map(|_| ())))
                })
                .collect()
        });
        *left = left.saturating_sub(all.len());
        let mut by_cause: BTreeMap<LookupFailureKind, Vec<&str>> = BTreeMap::new();
        for (region, cause) in all.iter().zip(causes) {
            if let Some(cause) = cause.filter(|_| available.in_region(machine.class, region)) {
                by_cause.entry(cause).or_default().push(region);
            }
        }
        for (cause, regions) in by_cause {
            failing
                .entry((regions, cause))
                .or_default()
                .push(machine.class);
        }
    }
    failing
}

/// Classifies a failed lookup. Returns `None` on success, or if another rule reports the failure.
fn cause(answer: &Result<(), NoArtifact>) -> Option<LookupFailureKind> {
    match answer {
        Err(NoArtifact::Absent(AbsentEntry::Region { elsewhere: false })) => {
            Some(LookupFailureKind::Unnamed)
        }
        Err(NoArtifact::Absent(AbsentEntry::Region { .. })) => Some(LookupFailureKind::Region),
        Err(NoArtifact::Absent(_)) => Some(LookupFailureKind::Absent),
        Err(NoArtifact::Incompatible { .. }) => Some(LookupFailureKind::Incompatible),
        Err(NoArtifact::Nameless(_)) => Some(LookupFailureKind::Nameless),
        Err(NoArtifact::NoArchitecture(_)) => Some(LookupFailureKind::NoArchitecture),
        Ok(()) | Err(NoArtifact::Ambiguous(_) | NoArtifact::UnknownMachineType) => None,
        // The image may still exist in the cloud.
        Err(NoArtifact::Elsewhere) => None,
    }
}

fn by_flavor<'a>(
    view: &ProviderConfigView<'a>,
    catalog: &Catalog<'_, 'a>,
    version: &IndexedImageVersion<'_, 'a>,
    available: &RegionAvailability<'_>,
    classes: &[MachineRepresentative<'a>],
    left: &mut usize,
) -> FailedLookups<'a> {
    let (image, name) = (*version.image.name, *version.version.version());
    let all = regions(view, catalog);
    let mut failing = FailedLookups::new();
    *left = left.saturating_sub(all.len() * (1 + catalog.mappings(image, name)));
    if *left == 0 {
        return failing;
    }
    let artifacts = catalog.regional_artifacts(image, name, &all);
    for MachineRepresentative { machine, row } in admitted(view, classes, version) {
        let row = row.get_or_init(|| {
            let architecture = machine.architecture.unwrap_or(DEFAULT_ARCHITECTURE);
            catalog.machine_row(machine.machine_type, architecture)
        });
        for alike in artifacts.alike() {
            *left = left.saturating_sub(1 + alike.regions.len());
            let answer = artifacts.in_alike(alike, row);
            // Another rule reports a flavor that is chosen and does not state its architecture.
            let Some(cause) =
                cause(&answer).filter(|cause| *cause != LookupFailureKind::NoArchitecture)
            else {
                continue;
            };
            let regions: Vec<&str> = alike
                .regions
                .iter()
                .copied()
                .filter(|region| available.in_region(machine.class, region))
                .collect();
            if regions.is_empty() {
                continue;
            }
            failing
                .entry((regions, cause))
                .or_default()
                .push(machine.class);
        }
    }
    failing
}
