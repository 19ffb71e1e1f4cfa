//! Groups machine types and image versions that have the same results, so that a command needs to
//! look at only one member of each group.

use std::collections::BTreeMap;
use std::sync::Arc;

use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::time::Time;

use super::{IndexedImageVersion, IndexedMachineType, Matcher};
use crate::capability::CapabilityRow;

/// Identifies the machine types of one matcher that have equal effective capabilities.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MachineClassId(pub(super) usize);

/// Identifies the image versions of one matcher that have equal flavors.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct VersionClassId(pub(super) usize);

impl MachineClassId {
    /// The position in a list that has an entry for each class.
    pub(crate) fn index(self) -> usize {
        self.0
    }
}

/// The positions of some machine types or versions, by class.
pub(super) type ClassMembers = Vec<Arc<[usize]>>;

/// The members of a class.
pub struct Class<'m, T, Id> {
    /// The `class` of all members. Classes that were split by a further key share it.
    pub id: Id,
    pub first: &'m T,
    /// The members, as indices into the matcher's list. Never empty.
    pub indices: Arc<[usize]>,
    entries: &'m [T],
}

pub type MachineClass<'m, 't> = Class<'m, IndexedMachineType<'m, 't>, MachineClassId>;
pub type VersionClass<'m, 't> = Class<'m, IndexedImageVersion<'m, 't>, VersionClassId>;

impl<'m, T, Id> Class<'m, T, Id> {
    pub fn members(&self) -> impl Iterator<Item = &'m T> + Clone {
        self.indices.iter().map(|index| &self.entries[*index])
    }
}

impl<'m, 't> MachineClass<'m, 't> {
    pub fn names(&self) -> impl Iterator<Item = &'t str> + Clone {
        self.members().map(|machine| *machine.machine_type.name)
    }
}

impl<'a, 't> Matcher<'a, 't> {
    /// Groups the machine types at `indices` by class and by `split`, in order of first appearance.
    #[doc(hidden)]
    pub fn classify_machine_types<K: Ord>(
        &self,
        indices: impl IntoIterator<Item = usize>,
        mut split: impl FnMut(usize) -> K,
    ) -> Vec<MachineClass<'_, 't>> {
        let machines = self.machines();
        classify(machines, indices, |index| (machines[index].class, split(index)))
    }

    /// Groups the versions at `indices` by class and by `split`, in order of first appearance.
    #[doc(hidden)]
    pub fn classify_versions<K: Ord>(
        &self,
        indices: impl IntoIterator<Item = usize>,
        mut split: impl FnMut(usize) -> K,
    ) -> Vec<VersionClass<'_, 't>> {
        let versions = self.versions();
        classify(versions, indices, |index| (versions[index].class, split(index)))
    }

    /// Returns the classes of all machine types, ordered by ID.
    #[doc(hidden)]
    pub fn list_machine_classes(&self) -> Vec<MachineClass<'_, 't>> {
        self.build_classes(&self.list_members(|_| true))
    }

    /// Returns the classes of the machine types that new worker pools can use, ordered by ID.
    #[doc(hidden)]
    pub fn list_usable_classes(&self) -> Vec<MachineClass<'_, 't>> {
        let list = || self.list_members(IndexedMachineType::is_usable);
        self.build_classes(self.usable_members.get_or_init(list))
    }

    /// Returns the classes of the other machine types, ordered by ID.
    #[doc(hidden)]
    pub fn list_unusable_classes(&self) -> Vec<MachineClass<'_, 't>> {
        let list = || self.list_members(|machine| !machine.is_usable());
        self.build_classes(self.unusable_members.get_or_init(list))
    }

    fn list_members(&self, filter: fn(&IndexedMachineType<'a, 't>) -> bool) -> ClassMembers {
        let mut members = vec![Vec::new(); self.machine_classes()];
        for (index, machine) in self.machines.iter().enumerate() {
            if filter(machine) {
                members[machine.class.0].push(index);
            }
        }
        members.into_iter().map(Arc::from).collect()
    }

    /// Leaves out the classes without members.
    fn build_classes(&self, members: &ClassMembers) -> Vec<MachineClass<'_, 't>> {
        let machines = self.machines();
        let classes = self.machine_class_ids().zip(members).filter_map(|(id, indices)| {
            Some(Class {
                id,
                first: &machines[*indices.first()?],
                indices: Arc::clone(indices),
                entries: machines,
            })
        });
        classes.collect()
    }

    /// Returns the classes of the versions that have not expired, ordered by ID.
    #[doc(hidden)]
    pub fn list_unexpired_classes(&self, now: Time) -> Vec<VersionClass<'_, 't>> {
        let versions = self.versions();
        let members = self.unexpired_members.get_or_compute(now, || {
            let mut members = vec![Vec::new(); self.version_classes()];
            for (index, version) in versions.iter().enumerate() {
                if self.current(index, now) != Classification::Expired {
                    members[version.class.0].push(index);
                }
            }
            members.into_iter().map(Arc::from).collect()
        });
        let classes = members.into_iter().filter_map(|indices| {
            let first = &versions[*indices.first()?];
            Some(Class { id: first.class, first, indices, entries: versions })
        });
        classes.collect()
    }

    /// Returns the flavors of one version of each class.
    #[doc(hidden)]
    pub fn list_distinct_flavors(&self) -> impl Iterator<Item = &CapabilityRow<'t>> {
        self.version_classes.iter().flat_map(|index| self.versions[*index].flavors.iter())
    }

    #[doc(hidden)]
    pub fn machine_class_ids(&self) -> impl Iterator<Item = MachineClassId> + use<> {
        (0..self.machine_classes()).map(MachineClassId)
    }

    /// Returns the first machine type of a class.
    #[doc(hidden)]
    pub fn representative(&self, class: MachineClassId) -> &IndexedMachineType<'_, 't> {
        &self.machines[self.machine_classes[class.0]]
    }

    /// Returns the usable machine types of some classes, in profile order.
    #[doc(hidden)]
    pub fn list_usable_members(
        &self,
        classes: &[MachineClassId],
    ) -> Vec<&IndexedMachineType<'_, 't>> {
        let mut is_wanted = vec![false; self.machine_classes()];
        for class in classes {
            is_wanted[class.0] = true;
        }
        let machines = self.machines().iter();
        machines.filter(|machine| is_wanted[machine.class.0] && machine.is_usable()).collect()
    }

    /// Returns the names of the machine types at `indices`, in profile order.
    #[doc(hidden)]
    pub fn merge_names(&self, mut indices: Vec<usize>) -> Vec<&'t str> {
        indices.sort_unstable();
        indices.into_iter().map(|index| *self.machines[index].machine_type.name).collect()
    }

    /// Returns the index of a version in [`Self::versions`].
    #[doc(hidden)]
    pub fn position_of(&self, version: &IndexedImageVersion<'_, '_>) -> usize {
        self.range_of(version.image_index).start + version.version_index
    }
}

fn classify<T, Id: Copy + Ord, K: Ord>(
    entries: &[T],
    indices: impl IntoIterator<Item = usize>,
    mut key: impl FnMut(usize) -> (Id, K),
) -> Vec<Class<'_, T, Id>> {
    // There are few classes, so looking each entry up is faster than sorting them all.
    let mut numbers = BTreeMap::new();
    let mut groups: Vec<(Id, Vec<usize>)> = Vec::new();
    for index in indices {
        let number = *numbers.entry(key(index)).or_insert_with_key(|(id, _)| {
            groups.push((*id, Vec::new()));
            groups.len() - 1
        });
        groups[number].1.push(index);
    }
    groups
        .into_iter()
        .map(|(id, indices)| Class {
            id,
            first: &entries[indices[0]],
            indices: indices.into(),
            entries,
        })
        .collect()
}
