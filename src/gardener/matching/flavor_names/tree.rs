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

use super::formatter::NameFormatter;
use crate::base::grouping::group_by_key;
use crate::base::model::cloudprofile::Capabilities;
use crate::gardener::capability::{ARCHITECTURE, BitLayout, CapabilityRow, traits};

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
                let values = |flavor: usize| self.layout.values(self.rows[flavor], capability);
                let parts =
                    group_by_key(flavors.into_iter().map(|flavor| (values(flavor), flavor)));
                let ordinary = if is_architecture {
                    None
                } else {
                    self.find_ordinary(&parts, capability, prefers_neutral)
                };
                for (index, (_, flavors)) in parts.into_iter().enumerate() {
                    if Some(index) != ordinary {
                        flavors.iter().for_each(|flavor| selections[*flavor].push(capability));
                    }
                    if flavors.len() > 1 {
                        groups.push(flavors);
                    }
                }
            }
        }
        selections.iter_mut().for_each(|capabilities| capabilities.sort_unstable());
        selections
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
        let list_architectures = |row| architecture.map(|index| layout.values(row, index));
        let is_detail = |index: &usize| Some(*index) != architecture && !layout.is_feature(*index);
        let details: Vec<usize> = (0..layout.capabilities()).filter(is_detail).collect();
        let keyed =
            self.rows.iter().zip(0..).map(|(row, flavor)| (list_architectures(row), flavor));
        for (_, flavors) in group_by_key(keyed).into_iter().filter(|(_, own)| own.len() > 1) {
            let mut counts: HashMap<&str, usize> = HashMap::new();
            for row in flavors.iter().map(|flavor: &usize| self.rows[*flavor]) {
                let stated = details.iter().filter_map(|index| {
                    Some(layout.values(row, *index))
                        .filter(|values| *values != layout.defined_values(*index))
                });
                for value in stated.flatten() {
                    *counts.entry(value).or_default() += 1;
                }
            }
            for flavor in flavors {
                let selection = &mut selections[flavor];
                let is_bare = selection.iter().all(|index| Some(*index) == architecture);
                let is_long = selection.iter().filter(|index| is_detail(index)).count() > 1;
                let unique = details.iter().copied().find(|index| {
                    let [value] = layout.values(self.rows[flavor], *index)[..] else {
                        return false;
                    };
                    let rank = layout.defined_values(*index).iter().position(|own| *own == value);
                    let is_better =
                        is_long && selection.contains(index) || is_bare && rank > Some(0);
                    is_better && counts.get(value) == Some(&1) && formatter.is_clear(value)
                });
                if let Some(unique) = unique {
                    selection.retain(|index| !is_detail(index));
                    selection.push(unique);
                    selection.sort_unstable();
                }
            }
        }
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
        let omitted = self.layout.values(&self.layout.row(&Capabilities::new()), capability);
        let is_absence =
            |index: usize| matches!(groups[index].0[..], [only] if traits::is_absence(only));
        let uses = |index: usize| {
            groups[index].1.iter().map(|flavor| self.versions[*flavor].len()).sum::<usize>()
        };
        let rank = |index: &usize| {
            (groups[*index].1.len(), uses(*index), is_absence(*index), Reverse(&groups[*index].0))
        };
        let indices = || 0..groups.len();
        if !prefers_neutral {
            return indices().max_by_key(rank);
        }
        let is_indifferent =
            |index: usize| groups[index].0 == omitted && self.is_established(&groups[index].1);
        let neutral = indices().filter(|index| is_absence(*index) || is_indifferent(*index));
        neutral.max_by_key(rank).or_else(|| self.find_normal(groups, capability))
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
        let is_stated = |(values, _): &FlavorGroup<'t>| *values != defined;
        let preferred = defined.iter().find_map(|value| {
            groups.iter().position(|group| is_stated(group) && group.0.contains(value))
        })?;
        let measure = |(values, flavors): &FlavorGroup<'t>| {
            let breadth = if *values == defined { 0 } else { values.len() };
            let counts = self.count_by_version(flavors).into_iter().map(|(_, count)| count);
            (counts.max(), breadth)
        };
        let own = measure(&groups[preferred]);
        let mut others = groups.iter().enumerate().filter(|(index, _)| *index != preferred);
        others.all(|(_, group)| measure(group) < own).then_some(preferred)
    }
}
