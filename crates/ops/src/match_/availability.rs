//! Decides whether a machine can start in the requested regions.

use cpcap_gardener::flavor_map::MapCell;
use cpcap_gardener::matching::{BastionSelection, MachineGroup, regions_without_machine_type};
use cpcap_gardener::provider::lookup::NoArtifact;

use super::mapped::MappedResult;
use super::query::QueryResult;

impl QueryResult<'_, '_, '_> {
    /// Returns whether a new worker pool can use any requested combination, or whether the bastion
    /// can start.
    pub(crate) fn any_compatible(&self) -> bool {
        MappedResult::new(self, None).any_compatible()
    }
}

impl<'v> MappedResult<'v> {
    pub(crate) fn any_compatible(&self) -> bool {
        if let Some(bastion) = &self.bastion {
            return self.can_start_bastion(bastion);
        }
        self.answers.machines.iter().any(|group| self.compatible_versions(group).next().is_some())
    }

    /// Returns the versions that are compatible with a machine type group, in image order.
    pub fn compatible_versions(
        &self,
        group: &MachineGroup<'_, '_, '_>,
    ) -> impl Iterator<Item = usize> {
        let compatible = group.images.iter().flat_map(|image| image.fitting.iter().copied());
        compatible.filter(|version| self.can_start(group.machines[0], *version))
    }

    /// Returns whether a compatible version can start in a requested region.
    pub fn can_start(&self, machine: usize, version: usize) -> bool {
        if !self.in_regions {
            return true;
        }
        let outcomes = self.cell(machine, version).into_iter().flat_map(MapCell::outcomes);
        let results = outcomes.map(|(regions, outcome)| (regions, outcome.may_exist()));
        self.has_usable_region(machine, &results.collect::<Vec<_>>())
    }

    /// Returns whether a bastion can start in any requested region. Unknown artifacts are assumed to
    /// exist.
    pub fn can_start_bastion(&self, bastion: &BastionSelection<'_>) -> bool {
        self.resolve_bastion(bastion).is_some_and(|resolved| {
            let results = resolved.artifacts.iter().map(|regional| {
                let may_exist = matches!(regional.found, Ok(_) | Err(NoArtifact::Elsewhere));
                (regional.regions.as_slice(), may_exist)
            });
            self.has_usable_region(resolved.machine, &results.collect::<Vec<_>>())
        })
    }

    /// Returns the requested regions in which no zone offers the machine type.
    pub fn regions_without_type(&self, machine: usize) -> Vec<&'v str> {
        let name = *self.matcher.machines()[machine].machine_type.name;
        regions_without_machine_type(self.matcher.profile(), name)
            .map(|region| *region.name)
            .filter(|region| self.regions.contains(region))
            .collect()
    }

    /// Returns whether a requested region has both the machine type and an artifact. Unknown artifacts
    /// are assumed to exist. `results` says for groups of regions whether they may have one.
    fn has_usable_region(&self, machine: usize, results: &[(&[&str], bool)]) -> bool {
        // Without `--region`, an empty region list is a validation error that `lint` reports.
        if self.regions.is_empty() && self.in_regions {
            return false;
        }
        let without_type = self.regions_without_type(machine);
        match self.artifacts {
            Some(lookup) if lookup.undecodable.is_some() => false,
            Some(_) if !results.is_empty() => results
                .iter()
                .any(|(regions, may_exist)| *may_exist && offers_type(regions, &without_type)),
            _ => offers_type(self.regions, &without_type),
        }
    }
}

/// Whether one of `regions` offers a machine type that the regions in `without_type` lack.
fn offers_type(regions: &[&str], without_type: &[&str]) -> bool {
    regions.is_empty() || regions.iter().any(|region| !without_type.contains(region))
}
