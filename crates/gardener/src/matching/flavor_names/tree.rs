//! Chooses the capabilities that name each flavor.
//!
//! The name starts with the architecture. The flavors of an architecture are then split by one
//! capability after another until each stands alone. Optional features, such as an accelerator, come
//! first, and then the other capabilities in the order of `machineCapabilities`. Every
//! split adds the flavor's values to its name, except in the one group that is the ordinary case.
//! Two flavors part at some split, so their names differ. A value that only one flavor has can stand
//! for several splits.

use std::cmp::Reverse;
use std::collections::HashMap;

use cpcap_base::grouping::group_by_key;
use cpcap_base::model::cloudprofile::Capabilities;

use super::formatter::NameFormatter;
use crate::capability::{ARCHITECTURE, BitLayout, CapabilityRow, traits};

/// The distinct flavors of a profile.
pub(super) struct FlavorTree<'m, 't> {
    pub layout: &'m BitLayout<'t>,
    pub rows: Vec<&'m CapabilityRow<'t>>,
    /// The versions that have each flavor.
    pub versions: Vec<Vec<usize>>,
    /// The image of each version.
    pub images: Vec<usize>,
}

/// Flavors that have the same values of one capability.
type FlavorGroup<'t> = (Vec<&'t str>, Vec<usize>);

impl<'t> FlavorTree<'_, 't> {
    /// Returns the capabilities that name each flavor. Without `prefers_neutral`, the largest group
    /// of a split is always the ordinary one, so n flavors need at most log₂ n besides the architecture.
    pub(super) fn select_capabilities(&self, prefers_neutral: bool) -> Vec<Vec<usize>> {
        let architecture = self.layout.position(ARCHITECTURE);
        let (features, others): (Vec<_>, Vec<_>) = (0..self.layout.capabilities())
            .filter(|index| Some(*index) != architecture)
            .partition(|index| self.layout.is_feature(*index));
        let mut selections = vec![Vec::new(); self.rows.len()];
        let mut groups = vec![Vec::from_iter(0..self.rows.len())];
        for capability in architecture.into_iter().chain(features).chain(others) {
            let is_architecture = Some(capability) == architecture;
            for flavors in std::mem::take(&mut groups) {
                let parts = self.split_by_values(flavors, capability);
                let ordinary = if is_architecture {
                    None
                } else {
                    self.find_ordinary(&parts, capability, prefers_neutral)
                };
                for (index, (_, flavors)) in parts.into_iter().enumerate() {
                    if Some(index) != ordinary {
                        for &flavor in &flavors {
                            selections[flavor].push(capability);
                        }
                    }
                    if flavors.len() > 1 {
                        groups.push(flavors);
                    }
                }
            }
        }
        for capabilities in &mut selections {
            capabilities.sort_unstable();
        }
        selections
    }

    fn split_by_values(&self, flavors: Vec<usize>, capability: usize) -> Vec<FlavorGroup<'t>> {
        group_by_key(
            flavors
                .into_iter()
                .map(|flavor| (self.layout.values(self.rows[flavor], capability), flavor)),
        )
    }

    /// Names a flavor after a value that no other one of its architecture has, if that shortens its
    /// name, or shows that it is not the ordinary one.
    pub(super) fn prefer_unique_values(
        &self,
        selections: &mut [Vec<usize>],
        formatter: &NameFormatter<'_, 't>,
    ) {
        let layout = self.layout;
        let architecture = layout.position(ARCHITECTURE);
        let details: Vec<usize> = (0..layout.capabilities())
            .filter(|index| Some(*index) != architecture && !layout.is_feature(*index))
            .collect();
        let by_architecture =
            group_by_key(self.rows.iter().enumerate().map(|(flavor, row)| {
                (architecture.map(|index| layout.values(row, index)), flavor)
            }));
        for (_, flavors) in by_architecture {
            if flavors.len() < 2 {
                continue;
            }
            let counts = self.count_stated_values(&flavors, &details);
            for flavor in flavors {
                let selection = &mut selections[flavor];
                if let Some(unique) =
                    self.find_unique_detail(flavor, selection, &details, &counts, formatter)
                {
                    selection.retain(|index| !details.contains(index));
                    selection.push(unique);
                    selection.sort_unstable();
                }
            }
        }
    }

    /// Counts how often `flavors` have each value of `capabilities`. A flavor that has all values of a
    /// capability states none of them.
    fn count_stated_values(
        &self,
        flavors: &[usize],
        capabilities: &[usize],
    ) -> HashMap<&'t str, usize> {
        let mut counts: HashMap<&'t str, usize> = HashMap::new();
        for &flavor in flavors {
            for &capability in capabilities {
                let values = self.layout.values(self.rows[flavor], capability);
                if values == self.layout.defined_values(capability) {
                    continue;
                }
                for value in values {
                    *counts.entry(value).or_default() += 1;
                }
            }
        }
        counts
    }

    /// Finds the one of `details` whose value names a flavor better than its `selection` does. Details
    /// are the capabilities other than the architecture and optional features.
    fn find_unique_detail(
        &self,
        flavor: usize,
        selection: &[usize],
        details: &[usize],
        counts: &HashMap<&'t str, usize>,
        formatter: &NameFormatter<'_, 't>,
    ) -> Option<usize> {
        let layout = self.layout;
        let is_bare = selection.iter().all(|index| layout.name(*index) == ARCHITECTURE);
        let is_long = selection.iter().filter(|index| details.contains(*index)).count() > 1;
        for &detail in details {
            let values = layout.values(self.rows[flavor], detail);
            let [value] = values[..] else {
                continue;
            };
            let rank = layout.defined_values(detail).iter().position(|defined| *defined == value);
            let is_better = is_long && selection.contains(&detail) || is_bare && rank > Some(0);
            if is_better && counts.get(value) == Some(&1) && formatter.is_clear(value) {
                return Some(detail);
            }
        }
        None
    }

    /// Finds the group whose values are left out of its names: one that lacks the feature, or else the
    /// one that a profile treats as the normal case. A slip in one version thus renames no other flavor.
    fn find_ordinary(
        &self,
        groups: &[FlavorGroup<'t>],
        capability: usize,
        prefers_neutral: bool,
    ) -> Option<usize> {
        if groups.len() == 1 {
            return Some(0);
        }
        if !prefers_neutral {
            return (0..groups.len()).max_by_key(|index| self.rank_group(&groups[*index]));
        }
        let omitted = self.layout.values(&self.layout.row(&Capabilities::new()), capability);
        let neutral = (0..groups.len()).filter(|index| {
            let (values, flavors) = &groups[*index];
            lacks_feature(values) || *values == omitted && self.is_established(flavors)
        });
        neutral
            .max_by_key(|index| self.rank_group(&groups[*index]))
            .or_else(|| self.find_normal(groups, capability))
    }

    /// The more ordinary a group is, the higher it ranks.
    fn rank_group<'g>(
        &self,
        (values, flavors): &'g FlavorGroup<'t>,
    ) -> (usize, usize, bool, Reverse<&'g [&'t str]>) {
        let uses = flavors.iter().map(|flavor| self.versions[*flavor].len()).sum();
        (flavors.len(), uses, lacks_feature(values), Reverse(values.as_slice()))
    }

    /// Returns each version that has some of `flavors`, with their number.
    fn count_by_version(&self, flavors: &[usize]) -> Vec<(usize, usize)> {
        let versions = flavors.iter().flat_map(|flavor| &self.versions[*flavor]);
        let groups = group_by_key(versions.map(|version| (*version, ()))).into_iter();
        groups.map(|(version, members)| (version, members.len())).collect()
    }

    /// Whether most versions of some image have one of `flavors`.
    fn is_established(&self, flavors: &[usize]) -> bool {
        let versions = self.count_by_version(flavors).into_iter();
        let by_image = group_by_key(versions.map(|(version, _)| (self.images[version], ())));
        by_image.iter().any(|(image, members)| {
            2 * members.len() > self.images.iter().filter(|other| *other == image).count()
        })
    }

    /// Finds the group that has the most preferred value, if it also has more flavors per version than
    /// any other, or more values than any other.
    fn find_normal(&self, groups: &[FlavorGroup<'t>], capability: usize) -> Option<usize> {
        let defined = self.layout.defined_values(capability);
        let preferred = defined.iter().find_map(|value| {
            groups.iter().position(|(values, _)| *values != defined && values.contains(value))
        })?;
        let extent = self.measure_group(&groups[preferred], defined);
        for (index, group) in groups.iter().enumerate() {
            if index != preferred && self.measure_group(group, defined) >= extent {
                return None;
            }
        }
        Some(preferred)
    }

    /// Returns the most flavors that a group has in one version, and the number of values that it states.
    fn measure_group(
        &self,
        (values, flavors): &FlavorGroup<'t>,
        defined: &[&'t str],
    ) -> (Option<usize>, usize) {
        let breadth = if *values == defined { 0 } else { values.len() };
        let counts = self.count_by_version(flavors).into_iter().map(|(_, count)| count);
        (counts.max(), breadth)
    }
}

/// Whether the only value says that a feature is absent.
fn lacks_feature(values: &[&str]) -> bool {
    matches!(values, [only] if traits::is_absence(only))
}
