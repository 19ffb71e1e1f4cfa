//! Names a flavor by the values that distinguish it, and an incompatibility by the missing values.

use std::collections::{BTreeSet, HashMap, HashSet};

use crate::base::model::cloudprofile::Capabilities;
use crate::gardener::capability::ARCHITECTURE;
use crate::gardener::matching::{IndexedImageVersion, IndexedMachineType, Matcher};
use crate::ops::table::FlavorText;

/// The capabilities by which the flavors of a profile are named.
pub(super) struct FlavorNames<'m, 't> {
    matcher: &'m Matcher<'m, 't>,
    capabilities: Vec<&'t str>,
}

impl<'m, 't> FlavorNames<'m, 't> {
    /// Prefers the capabilities that decide between the flavors of one version and architecture.
    /// Without any, it takes those that differ between versions, and then the architecture.
    pub(super) fn new(matcher: &'m Matcher<'m, 't>) -> Self {
        let layout = matcher.layout();
        let mut within_versions = BTreeSet::new();
        let mut between_versions = BTreeSet::new();
        let mut first_of_profile = None;
        let mut classes = HashSet::new();
        for version in matcher.versions().iter().filter(|version| classes.insert(version.class)) {
            let mut first_by_architecture = HashMap::new();
            for (flavor, row) in version.version.capability_flavors.iter().zip(&version.flavors) {
                let architecture = list_values(matcher, &flavor.capabilities, ARCHITECTURE);
                let first = first_by_architecture.entry(architecture).or_insert(row);
                within_versions.extend(layout.differing(first, row));
                between_versions.extend(layout.differing(first_of_profile.get_or_insert(row), row));
            }
        }
        let capabilities = [within_versions, between_versions]
            .into_iter()
            .map(|indices| {
                let names = indices.into_iter().map(|index| layout.name(index));
                names.filter(|name| *name != ARCHITECTURE).collect::<Vec<_>>()
            })
            .find(|names| !names.is_empty())
            .unwrap_or_else(|| vec![ARCHITECTURE]);
        Self { matcher, capabilities }
    }

    /// Names a flavor by the capabilities that it restricts, or else by the first one.
    pub(super) fn name(
        &self,
        version: &IndexedImageVersion<'_, 't>,
        index: usize,
    ) -> FlavorText<'t> {
        let flavor = &version.version.capability_flavors[index].capabilities;
        let (restricted, mut unrestricted): (FlavorText<'t>, FlavorText<'t>) = self
            .capabilities
            .iter()
            .map(|name| (*name, list_values(self.matcher, flavor, name)))
            .partition(|(name, values)| {
                *values != list_values(self.matcher, &Capabilities::new(), name)
            });
        unrestricted.truncate(1);
        if restricted.is_empty() { unrestricted } else { restricted }
    }
}

/// Returns the values of a capability after defaulting, most preferred first.
pub(super) fn list_values<'t>(
    matcher: &Matcher<'_, 't>,
    capabilities: &Capabilities<'t>,
    name: &str,
) -> Vec<&'t str> {
    let mut own = BTreeSet::from_iter(matcher.values(capabilities, name).values);
    let mut values = matcher.values(&Capabilities::new(), name).values;
    values.retain(|value| own.remove(value));
    values.extend(own);
    values
}

/// Returns the values of a machine type that an incompatible version lacks: those of one
/// capability if that rules out every flavor, and otherwise the combination.
pub(super) fn find_missing_values<'t>(
    matcher: &Matcher<'_, 't>,
    machine: &IndexedMachineType<'_, 't>,
    version: &IndexedImageVersion<'_, 't>,
) -> FlavorText<'t> {
    let layout = matcher.layout();
    let conflicts: Vec<Vec<usize>> = version
        .flavors
        .iter()
        .map(|flavor| layout.clashes(&[&machine.row, flavor]))
        .filter(|indices| indices.iter().all(|index| layout.name(*index) != ARCHITECTURE))
        .collect();
    let Some(first) = conflicts.first().filter(|_| !matcher.vocabulary().is_empty()) else {
        return Vec::from_iter(machine.architecture.map(|name| (ARCHITECTURE, vec![name])));
    };
    let shared = first.iter().find(|index| conflicts.iter().all(|other| other.contains(index)));
    let indices = match shared {
        Some(index) => BTreeSet::from([index]),
        None => conflicts.iter().flatten().collect(),
    };
    indices
        .into_iter()
        .map(|index| layout.name(*index))
        .map(|name| (name, list_values(matcher, &machine.machine_type.capabilities, name)))
        .collect()
}
