//! Splits the groups of machine types and of versions whose members do not all boot alike.

use std::collections::HashMap;

use cpcap_base::grouping::group_by_key;
use cpcap_gardener::hardware::BootIndex;
use cpcap_gardener::matching::{ImageAnswer, MachineGroup, VersionGroup};

use super::mapped::MappedResult;
use super::query::QueryResult;

/// Which groups of a result are split by hardware conflicts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HardwareSplit {
    /// The groups say only what Gardener does.
    Nothing,
    /// For callers that ask about each version. They read the groups of versions only to say why
    /// none is available, so only those of such images are split too.
    MachineTypes,
    MachineTypesAndVersions,
}

impl HardwareSplit {
    fn includes(self, image: &ImageAnswer<'_, '_, '_>) -> bool {
        self == Self::MachineTypesAndVersions || image.fitting.is_empty()
    }
}

impl QueryResult<'_, '_, '_> {
    pub(super) fn split_by_hardware(&mut self, boot_index: &BootIndex, split: HardwareSplit) {
        if split == HardwareSplit::Nothing {
            return;
        }
        let groups = std::mem::take(&mut self.answers.machines);
        let map = MappedResult::new(self, Some(boot_index)).map;
        let images = groups.iter().flat_map(|group| &group.images);
        let version_groups =
            images.filter(|image| split.includes(image)).flat_map(|image| &image.groups);
        let version_numbers = GroupNumbers::new(
            version_groups.flat_map(|group| &group.versions).copied().collect(),
            &|indices| map.group_versions_by_conflicts(indices),
        );
        let machine_numbers = GroupNumbers::new(
            groups.iter().flat_map(|group| &group.machines).copied().collect(),
            &|indices| map.group_machines_by_conflicts(indices),
        );
        drop(map);
        for mut group in groups {
            for image in group.images.iter_mut().filter(|image| split.includes(image)) {
                version_numbers.split_versions(image);
            }
            for machines in machine_numbers.split(&group.machines) {
                self.answers.machines.push(MachineGroup { machines, ..group.clone() });
            }
        }
    }
}

/// A number for some machine types or versions, by their index.
struct GroupNumbers(HashMap<usize, usize>);

impl GroupNumbers {
    fn new(mut indices: Vec<usize>, compute: &dyn Fn(&[usize]) -> Vec<usize>) -> Self {
        indices.sort_unstable();
        indices.dedup();
        let numbers = compute(&indices);
        Self(indices.into_iter().zip(numbers).collect())
    }

    fn split_versions(&self, image: &mut ImageAnswer<'_, '_, '_>) {
        for VersionGroup { versions, verdict } in std::mem::take(&mut image.groups) {
            let parts = self.split(&versions);
            image.groups.extend(parts.map(|versions| VersionGroup { versions, verdict }));
        }
    }

    fn split(&self, indices: &[usize]) -> impl Iterator<Item = Vec<usize>> {
        let parts = group_by_key(indices.iter().map(|index| (self.0[index], *index)));
        parts.into_iter().map(|(_, indices)| indices)
    }
}
