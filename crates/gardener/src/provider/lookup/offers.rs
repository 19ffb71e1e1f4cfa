//! Batched image lookups. A version's regional candidates are computed once and reused for all
//! machine types, with the same results as individual lookups.

use std::collections::HashMap;

use cpcap_base::model::cloudprofile::MachineType;
use smallvec::SmallVec;

use crate::capability::{CapabilityRow, RowCache, SelectionOutcome, choose_flavor};
use crate::provider::lookup::artifact::is_same_result;
use crate::provider::lookup::{Artifact, Catalog, FlavorCandidate, NoArtifact};

/// Whether a region has candidates and, for each, the number of its row and whether it lacks a name.
type RegionKey = (bool, SmallVec<(usize, bool), 8>);

/// A version's lookup candidates in several regions.
#[derive(Debug)]
pub(crate) struct RegionalArtifacts<'c, 'a, 't, 'r> {
    catalog: &'c Catalog<'a, 't>,
    image: &'c str,
    version: &'c str,
    regions: Vec<&'r str>,
    /// Groups of equivalent regions. Empty if flavor selection does not apply.
    groups: Vec<EquivalentRegions<'a, 't, 'r>>,
}

/// Regions with equal flavors, so a machine type selects the same flavor in all of them.
#[derive(Debug)]
pub(crate) struct EquivalentRegions<'a, 't, 'r> {
    pub regions: Vec<&'r str>,
    /// The indices of these regions in the requested list.
    positions: Vec<usize>,
    rows: Vec<CapabilityRow<'t>>,
    /// The candidates per region, or just the result if it is independent of the machine type.
    flavors: Vec<Result<Vec<FlavorCandidate<'a, 't>>, NoArtifact>>,
}

/// A lookup result shared by several regions.
#[derive(Clone, Debug)]
pub struct InRegions<'r, 't> {
    pub regions: Vec<&'r str>,
    pub found: Result<Artifact<'t>, NoArtifact>,
}

impl<'a, 't> Catalog<'a, 't> {
    /// Precomputes a version's candidates for the given regions.
    pub(crate) fn regional_artifacts<'c, 'r>(
        &'c self,
        image: &'c str,
        version: &'c str,
        regions: &[&'r str],
    ) -> RegionalArtifacts<'c, 'a, 't, 'r> {
        let mut alike: Vec<EquivalentRegions<'a, 't, 'r>> = Vec::new();
        let mut by_rows: HashMap<RegionKey, usize> = HashMap::new();
        let mut previous = None;
        let mut row_cache = RowCache::new(&self.layout);
        let grouped_regions = if self.is_by_flavor() { regions } else { &[] };
        for (position, region) in grouped_regions.iter().enumerate() {
            let flavors = match self.lookup_without_flavors(image, version, region, "") {
                Some(result) => result.map(|flavor| vec![flavor]),
                None => self.candidates(image, version, region).map_err(NoArtifact::Absent),
            };
            let candidates = flavors.as_deref().unwrap_or_default();
            // Most regions are like the previous one, which saves computing their key.
            let is_repeated = |index: &usize| {
                let known = alike[*index].flavors.last().and_then(|known| known.as_ref().ok());
                flavors.is_ok() && known.is_some_and(|known| has_same_flavors(known, candidates))
            };
            let index = previous.filter(is_repeated).unwrap_or_else(|| {
                let key = candidates
                    .iter()
                    .map(|flavor| (flavor.number(&mut row_cache), has_empty_reference(flavor)));
                *by_rows.entry((flavors.is_ok(), key.collect())).or_insert_with(|| {
                    alike.push(EquivalentRegions {
                        regions: Vec::new(),
                        positions: Vec::new(),
                        rows: self.encode_candidates(image, version, candidates),
                        flavors: Vec::new(),
                    });
                    alike.len() - 1
                })
            });
            previous = Some(index);
            let group = &mut alike[index];
            group.regions.push(region);
            group.positions.push(position);
            group.flavors.push(flavors);
        }
        RegionalArtifacts {
            catalog: self,
            image,
            version,
            regions: regions.to_vec(),
            groups: alike,
        }
    }

    /// Resolves an image in several regions, grouping equal results in order of first occurrence.
    #[must_use]
    pub fn by_region<'r>(
        &self,
        image: &str,
        version: &str,
        machine_type: &MachineType<'t>,
        architecture: &'t str,
        regions: &[&'r str],
    ) -> Vec<InRegions<'r, 't>> {
        if !self.is_regional() {
            let found = self.for_machine_type(image, version, "", machine_type, architecture);
            return vec![InRegions { regions: regions.to_vec(), found }];
        }
        InRegions::group(regions.iter().map(|region| {
            (*region, self.for_machine_type(image, version, region, machine_type, architecture))
        }))
    }
}

fn has_empty_reference(candidate: &FlavorCandidate<'_, '_>) -> bool {
    candidate.region.is_some_and(|region| region.reference.is_empty())
}

/// Whether the candidates of two regions come from the same entries of `capabilityFlavors`.
fn has_same_flavors<'t>(
    left: &[FlavorCandidate<'_, 't>],
    right: &[FlavorCandidate<'_, 't>],
) -> bool {
    left.len() == right.len()
        && left.iter().zip(right).all(|(left, right)| {
            std::ptr::eq(&*left.capabilities, &*right.capabilities)
                && has_empty_reference(left) == has_empty_reference(right)
        })
}

impl<'r, 't> InRegions<'r, 't> {
    /// Groups the regions that have equal results, in order of first occurrence.
    pub(crate) fn group(
        results: impl Iterator<Item = (&'r str, Result<Artifact<'t>, NoArtifact>)>,
    ) -> Vec<Self> {
        let mut groups: Vec<Self> = Vec::new();
        for (region, found) in results {
            match groups.iter_mut().find(|group| is_same_result(&group.found, &found)) {
                Some(group) => group.regions.push(region),
                None => groups.push(Self { regions: vec![region], found }),
            }
        }
        groups
    }
}

impl<'a, 't> EquivalentRegions<'a, 't, '_> {
    /// Returns the first region's candidate for one of [`Self::rows`].
    pub(crate) fn first_candidate(&self, row: usize) -> Option<&FlavorCandidate<'a, 't>> {
        self.flavors.first()?.as_ref().ok()?.get(row)
    }

    /// The flavors that have a provider image in these regions.
    pub(crate) fn rows(&self) -> &[CapabilityRow<'t>] {
        &self.rows
    }
}

impl<'a, 't, 'r> RegionalArtifacts<'_, 'a, 't, 'r> {
    /// Resolves a machine type's image in each region. Results carry the region index and are
    /// unordered.
    pub(crate) fn of(
        &self,
        machine_type: &MachineType<'t>,
        architecture: &'t str,
        mut visit: impl FnMut(usize, Result<&FlavorCandidate<'a, 't>, NoArtifact>),
    ) {
        if !self.catalog.is_by_flavor() {
            for (position, region) in self.regions.iter().enumerate() {
                let result = self.catalog.lookup_without_flavors(
                    self.image,
                    self.version,
                    region,
                    architecture,
                );
                if let Some(result) = result {
                    let result = result.as_ref().map_err(Clone::clone);
                    visit(position, result.and_then(|found| self.catalog.require_reference(found)));
                }
            }
            return;
        }
        let machine = self.catalog.machine_row(machine_type, architecture);
        for alike in &self.groups {
            let outcome = self.select_flavor(alike, &machine);
            for (position, flavors) in alike.positions.iter().zip(&alike.flavors) {
                visit(*position, self.resolve_outcome(alike, flavors, &machine, &outcome));
            }
        }
    }

    /// Returns the groups of equivalent regions, which are empty if flavor selection does not
    /// apply.
    pub(crate) fn alike(&self) -> &[EquivalentRegions<'a, 't, 'r>] {
        &self.groups
    }

    /// Converts a result of [`Self::select_flavor`] to the candidate in the group's first region.
    pub(crate) fn resolve_first<'o>(
        &self,
        alike: &'o EquivalentRegions<'a, 't, 'r>,
        machine: &CapabilityRow<'t>,
        outcome: &SelectionOutcome,
    ) -> Result<&'o FlavorCandidate<'a, 't>, NoArtifact> {
        self.resolve_outcome(alike, &alike.flavors[0], machine, outcome)
    }

    /// Selects among [`EquivalentRegions::rows`].
    pub(crate) fn select_flavor(
        &self,
        alike: &EquivalentRegions<'a, 't, 'r>,
        machine: &CapabilityRow<'t>,
    ) -> SelectionOutcome {
        if self.catalog.is_direct() {
            SelectionOutcome::One(0)
        } else {
            choose_flavor(&self.catalog.layout, machine, &alike.rows)
        }
    }

    fn resolve_outcome<'o>(
        &self,
        alike: &EquivalentRegions<'a, 't, 'r>,
        flavors: &'o Result<Vec<FlavorCandidate<'a, 't>>, NoArtifact>,
        machine: &CapabilityRow<'t>,
        outcome: &SelectionOutcome,
    ) -> Result<&'o FlavorCandidate<'a, 't>, NoArtifact> {
        let selected = match flavors {
            Ok(flavors) if self.catalog.is_direct() => flavors.first().ok_or(NoArtifact::Elsewhere),
            Ok(flavors) => self.catalog.resolve_outcome(flavors, &alike.rows, machine, outcome),
            Err(error) => Err(error.clone()),
        };
        self.catalog.require_reference(selected?)
    }
}
