//! Finds the values that keep a machine type from running an image version.

use std::cmp::Reverse;

use super::{CapabilityConflict, IndexedImageVersion, IndexedMachineType, Matcher};
use crate::capability::worker::Requirement;
use crate::capability::{ARCHITECTURE, WorkerRequirements};

/// Why no flavor of a version is compatible with a machine type. Flavors for other architectures play
/// no part.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Incompatibility<'t> {
    /// The version has no flavor for the architecture, or the machine type has no architecture.
    Architecture(Option<&'t str>),
    /// One capability rules out every flavor.
    Value { architecture: Option<&'t str>, capability: &'t str, values: Vec<&'t str> },
    /// Each value has some flavor, but no flavor has all of them.
    Combination { nearest: String, conflicts: Vec<ValueConflict<'t>> },
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ValueConflict<'t> {
    pub capability: &'t str,
    pub flavor: Vec<&'t str>,
    pub machine: Vec<&'t str>,
}

impl<'t> Matcher<'_, 't> {
    /// Explains an incompatible pair.
    #[doc(hidden)]
    pub fn explain_incompatibility(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        version: &IndexedImageVersion<'_, 't>,
    ) -> Incompatibility<'t> {
        let layout = &self.layout;
        let candidates = self.list_conflicts(machine, version);
        let Some((nearest, conflicts)) = self.find_nearest(&candidates) else {
            return Incompatibility::Architecture(machine.architecture);
        };
        for &capability in conflicts {
            if candidates.iter().all(|(_, conflicts)| conflicts.contains(&capability)) {
                return Incompatibility::Value {
                    architecture: machine.architecture,
                    capability: layout.name(capability),
                    values: layout.values(&machine.row, capability),
                };
            }
        }
        let conflicts = conflicts.iter().map(|&capability| ValueConflict {
            capability: layout.name(capability),
            flavor: layout.values(&version.flavors[*nearest], capability),
            machine: layout.values(&machine.row, capability),
        });
        Incompatibility::Combination {
            nearest: self.flavor_name(version, *nearest).to_owned(),
            conflicts: conflicts.collect(),
        }
    }

    /// Returns the fewest requirements of a pool that keep it from using a version. Empty unless the
    /// machine type itself has a flavor.
    #[doc(hidden)]
    pub fn list_unmet_requirements(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        version: &IndexedImageVersion<'_, 't>,
        demand: WorkerRequirements,
    ) -> Vec<Requirement> {
        if !self.is_compatible(machine, version)
            || self.answer_for(machine, version, demand).compatible
        {
            return Vec::new();
        }
        let flavors = self.reasons_for(machine, version, demand).flavors;
        let unmet = flavors.iter().filter_map(|conflicts| find_requirements(conflicts, demand));
        unmet.min_by_key(Vec::len).unwrap_or_default()
    }

    /// Returns the flavor for the machine type's architecture that comes closest to being compatible.
    #[doc(hidden)]
    pub fn find_nearest_flavor(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        version: &IndexedImageVersion<'_, 't>,
    ) -> Option<usize> {
        self.find_nearest(&self.list_conflicts(machine, version)).map(|(index, _)| *index)
    }

    /// Returns the flavors for the machine type's architecture, each with its conflicting capabilities.
    fn list_conflicts(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        version: &IndexedImageVersion<'_, 't>,
    ) -> Vec<(usize, Vec<usize>)> {
        if self.vocabulary.is_empty() {
            return Vec::new();
        }
        let architecture = self.layout.position(ARCHITECTURE);
        let conflicts = version.flavors.iter().map(|row| self.layout.clashes(&[&machine.row, row]));
        conflicts
            .enumerate()
            .filter(|(_, conflicts)| architecture.is_none_or(|index| !conflicts.contains(&index)))
            .collect()
    }

    /// Of the flavors with the fewest conflicts, takes one for the same optional features, and then the
    /// one whose conflicts have the lowest priority.
    fn find_nearest<'c>(
        &self,
        candidates: &'c [(usize, Vec<usize>)],
    ) -> Option<&'c (usize, Vec<usize>)> {
        candidates.iter().min_by_key(|(_, conflicts)| {
            let features = conflicts.iter().filter(|index| self.layout.is_feature(**index));
            (conflicts.len(), features.count(), Reverse(conflicts))
        })
    }
}

/// Returns what a pool requires of each conflicting capability, or `None` if it leaves one of them open.
fn find_requirements(
    conflicts: &[CapabilityConflict<'_>],
    demand: WorkerRequirements,
) -> Option<Vec<Requirement>> {
    conflicts
        .iter()
        .map(|conflict| demand.values().find(|(name, _)| *name == conflict.capability))
        .collect()
}
