//! Ranks the versions that advice can name instead of one that is absent or does not run.

use std::cmp::Reverse;

use cpcap_base::hardware_words::IN_PLACE;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::time::Time;
use cpcap_base::model::version::Version;
use cpcap_base::sort::StableSort as _;

use super::FlavorMap;
use crate::capability::variants::VariantKeywords;
use crate::hardware::BOOT_PROPERTIES;
use crate::matching::{IndexedMachineType, Matcher};

#[derive(Clone, Copy, Debug)]
pub struct Replacement {
    /// An index into the matcher's list.
    pub version: usize,
    /// Whether it is built for other hardware than the requested version, as far as their suffixes tell.
    pub is_other_variant: bool,
}

/// A dropped feature weighs more than an added one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct FeatureDifferences {
    dropped: usize,
    added: usize,
    /// Whether only one of the versions is a build for in-place updates.
    in_place: bool,
}

impl<'t> FlavorMap<'_, 't> {
    /// Sorts versions of an image by how well they replace the `requested` version or prefix. Those of
    /// the same variant come first.
    pub fn rank_replacements(
        &self,
        machine: Option<&IndexedMachineType<'_, 't>>,
        mut versions: Vec<usize>,
        requested: &str,
        now: Time,
    ) -> Vec<Replacement> {
        sort_nearest_first(self.matcher, &mut versions, requested, now);
        let keywords = VariantKeywords::new(self.matcher.profile());
        let mut ranked = Vec::with_capacity(versions.len());
        for version in versions {
            ranked.push((self.compare_features(machine, version, requested, &keywords), version));
        }
        ranked.stable_sort_by_key(|(differences, _)| *differences);
        ranked
            .into_iter()
            .map(|(differences, version)| Replacement {
                version,
                is_other_variant: differences.dropped + differences.added > 0,
            })
            .collect()
    }

    /// Compares the features that the suffix of a version names with those of the `requested` one.
    fn compare_features(
        &self,
        machine: Option<&IndexedMachineType<'_, 't>>,
        version: usize,
        requested: &str,
        keywords: &VariantKeywords,
    ) -> FeatureDifferences {
        let name = *self.matcher.versions()[version].version.version();
        let values =
            machine.map_or_else(Vec::new, |machine| self.list_flavor_values(machine, version));
        let mut dropped = keywords.list_missing_features(name, &values, requested);
        let mut added = keywords.list_missing_features(requested, &[], name);
        let in_place = dropped.remove(IN_PLACE) || added.remove(IN_PLACE);
        // What the machine type is known to need outranks what was requested.
        if let Some(machine) = machine {
            dropped.retain(|feature| self.has_feature(machine, feature) != Some(false));
            added.retain(|feature| self.has_feature(machine, feature) != Some(true));
        }
        FeatureDifferences { dropped: dropped.len(), added: added.len(), in_place }
    }

    /// Returns the values that the preferred flavor of a machine type states.
    fn list_flavor_values(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        version: usize,
    ) -> Vec<&'t str> {
        let entry = &self.matcher.versions()[version];
        let (flavor, _) = self.matcher.preferred_flavor(machine, entry).parts();
        let flavor = flavor.and_then(|index| entry.version.capability_flavors.get(index));
        let capabilities = flavor.into_iter().flat_map(|flavor| &flavor.capabilities);
        capabilities
            .flat_map(|capability| capability.values.iter())
            .map(|value| value.value)
            .collect()
    }

    /// Whether a machine type has the feature that a suffix names, if that is known.
    fn has_feature(&self, machine: &IndexedMachineType<'_, 't>, feature: &str) -> Option<bool> {
        let facts = &self.boot_index?.limits(machine).facts;
        BOOT_PROPERTIES.iter().find_map(|row| {
            let value = row.feature.read_keyword(feature)?;
            let fact = facts.iter().find(|fact| fact.property == row.property)?;
            Some(fact.supported.iter().any(|supported| supported == value))
        })
    }
}

/// Sorts the indices of an image's versions by how well they replace the `requested` version or prefix.
/// Previews come last. Otherwise, more leading numbers in common are better, and then an upgrade.
fn sort_nearest_first(
    matcher: &Matcher<'_, '_>,
    versions: &mut Vec<usize>,
    requested: &str,
    now: Time,
) {
    let requested = list_numbers(requested);
    matcher.sort_newest_first(versions);
    let mut ranked: Vec<(usize, usize)> = versions.drain(..).enumerate().collect();
    let count = ranked.len();
    ranked.stable_sort_by_key(|&(age, index)| {
        let numbers = list_numbers(*matcher.versions()[index].version.version());
        let shared =
            numbers.iter().zip(&requested).take_while(|(number, wanted)| number == wanted).count();
        let is_preview = matcher.current(index, now) == Classification::Preview;
        let is_downgrade = numbers < requested;
        (is_preview, Reverse(shared), is_downgrade, if is_downgrade { age } else { count - age })
    });
    versions.extend(ranked.into_iter().map(|(_, index)| index));
}

/// Returns the major, minor and patch number. An invalid version counts as the highest.
fn list_numbers(text: &str) -> [u64; 3] {
    Version::parse(text).map_or([u64::MAX; 3], |number| [number.major, number.minor, number.patch])
}
