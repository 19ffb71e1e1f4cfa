//! Splits the classes of the map, whose members can differ in their real hardware.

use foldhash::{HashMap, HashMapExt as _, HashSet, HashSetExt as _};

use super::{Answer, FlavorMap, HardwareConflict};
use crate::matching::IndexedMachineType;

impl<'t> FlavorMap<'_, 't> {
    /// Numbers the machine types at `indices`, so that those of a class that have the same conflicts
    /// get the same number. A class whose members have equal hardware needs no answers.
    pub fn group_machines_by_conflicts(&self, indices: &[usize]) -> Vec<usize> {
        let machines = indices.iter().map(|index| &self.matcher.machines()[*index]);
        let mut hardware_counts = vec![0; self.matcher.machine_classes()];
        for machine in self.list_distinct_hardware(machines.clone().collect()) {
            hardware_counts[machine.class.index()] += 1;
        }
        let mut distinct = Vec::new();
        let mut by_hardware = HashMap::new();
        let mut numbers = Vec::with_capacity(indices.len());
        for machine in machines {
            if hardware_counts[machine.class.index()] == 1 {
                numbers.push(0);
                continue;
            }
            let number = by_hardware
                .entry((machine.class, self.hardware_group(machine)))
                .or_insert_with(|| intern(&mut distinct, self.list_machine_conflicts(machine)));
            numbers.push(*number);
        }
        numbers
    }

    /// Numbers the versions at `indices`, so that those with the same conflicts get the same number.
    pub fn group_versions_by_conflicts(&self, indices: &[usize]) -> Vec<usize> {
        if indices.len() < 2 {
            return vec![0; indices.len()];
        }
        let machines = self.list_distinct_hardware(self.matcher.machines().iter().collect());
        let mut distinct = Vec::new();
        let mut numbers = Vec::with_capacity(indices.len());
        for &version in indices {
            let conflicts =
                machines.iter().map(|machine| self.find_pair_conflict(machine, version));
            numbers.push(intern(&mut distinct, conflicts.collect()));
        }
        numbers
    }

    /// Keeps one machine type for each class and hardware group.
    fn list_distinct_hardware<'m>(
        &self,
        mut machines: Vec<&'m IndexedMachineType<'m, 't>>,
    ) -> Vec<&'m IndexedMachineType<'m, 't>> {
        let mut seen = HashSet::new();
        machines.retain(|machine| seen.insert((machine.class, self.hardware_group(machine))));
        machines
    }

    fn list_machine_conflicts(&self, machine: &IndexedMachineType<'_, 't>) -> Conflicts {
        let versions = 0..self.matcher.versions().len();
        versions.map(|version| self.find_pair_conflict(machine, version)).collect()
    }

    fn find_pair_conflict(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        version: usize,
    ) -> Option<HardwareConflict> {
        match self.answer_if_compatible(machine, version)? {
            Answer::Doubtful(conflict) => Some(conflict),
            _ => None,
        }
    }
}

/// The conflicts of a machine type with each version, or of a version with each machine type.
type Conflicts = Vec<Option<HardwareConflict>>;

fn intern(values: &mut Vec<Conflicts>, value: Conflicts) -> usize {
    if let Some(index) = values.iter().position(|existing| *existing == value) {
        return index;
    }
    values.push(value);
    values.len() - 1
}
