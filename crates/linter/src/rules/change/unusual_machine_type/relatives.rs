//! Finds the existing machine types that a new one should resemble.

use cpcap_gardener::flavor_map::families::{Kinship, has_gpus};
use cpcap_gardener::matching::IndexedMachineType;
use cpcap_gardener::provider::machine_names::MachineName;

use super::FamilyComparison;

/// Machine types that a new one is compared with.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Relatives {
    /// Indices into the matcher's machine types. Never empty.
    pub members: Vec<usize>,
    pub relation: Relation,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Relation {
    SameGeneration,
    /// Another generation need not support the same versions.
    OtherGeneration,
    /// They have the same architecture, and their names the same words for hardware, such as `metal`.
    SameHardwareWords,
    /// They have the same architecture, and like the new type do or do not have GPUs.
    SameGpus,
}

impl<'t> FamilyComparison<'_, 't> {
    /// Prefers the existing machine types of the same generation, then those that are added with it.
    pub(super) fn find_relatives(&self, index: usize) -> Option<Relatives> {
        let select_existing = |members: &[usize]| -> Vec<usize> {
            members.iter().copied().filter(|member| !self.is_added(*member)).collect()
        };
        let (close, distant): (Vec<_>, Vec<_>) = self
            .families
            .list_groups(index)
            .partition(|(kinship, ..)| *kinship <= Kinship::Generation);
        for (_, _, members) in &close {
            let members = select_existing(members);
            if !members.is_empty() {
                return Some(Relatives { members, relation: Relation::SameGeneration });
            }
        }
        let class = self.machine(index).class;
        if let Some((_, _, siblings)) = close.iter().find(|(_, _, members)| members.len() > 2) {
            let mut members = siblings.to_vec();
            members.retain(|member| self.machine(*member).class != class);
            if members.len() + 1 == siblings.len() {
                return Some(Relatives { members, relation: Relation::SameGeneration });
            }
        }
        let find_existing = |wanted: Kinship| {
            let group = distant.iter().find(|(kinship, ..)| *kinship == wanted);
            group.map(|(_, _, members)| select_existing(members)).unwrap_or_default()
        };
        let mut members = find_existing(Kinship::Family);
        let series = find_existing(Kinship::Series);
        if members.is_empty() && !self.is_typical_of(index, &series)
            || series.is_empty() && self.has_precedent_in_lineage(index)
        {
            return None;
        }
        members.extend(series);
        members.sort_unstable();
        members.dedup();
        Some(Relatives { members, relation: Relation::OtherGeneration })
    }

    /// Whether an existing type of the previous or a later generation has the same capabilities, as
    /// `m6i.large` has for `m5.large`.
    fn has_precedent_in_lineage(&self, index: usize) -> bool {
        let provider = *self.matcher.profile().provider_type;
        let lineage =
            |index| MachineName::parse(provider, *self.machine(index).machine_type.name).lineage();
        let Some((letters, generation)) = lineage(index) else {
            return false;
        };
        let machine = self.machine(index);
        let words = self.families.list_hardware_words(machine);
        self.list_existing(machine).into_iter().any(|other| {
            self.machine(other).class == machine.class
                && lineage(other).is_some_and(|(other_letters, other_generation)| {
                    other_letters == letters && other_generation >= generation.saturating_sub(1)
                })
                && self.families.list_hardware_words(self.machine(other)) == words
        })
    }

    /// Finds what the first type of a new family can be compared with.
    pub(super) fn find_same_hardware(&self, index: usize) -> Option<Relatives> {
        let machine = self.machine(index);
        let mut members = self.list_existing(machine);
        members.retain(|member| has_gpus(self.machine(*member)) == has_gpus(machine));
        let words = self.families.list_hardware_words(machine);
        let mut namesakes = members.clone();
        namesakes.retain(|member| {
            !words.is_empty() && self.families.list_hardware_words(self.machine(*member)) == words
        });
        if namesakes.is_empty() || namesakes.len() == members.len() {
            (members.len() > 1).then_some(Relatives { members, relation: Relation::SameGpus })
        } else {
            Some(Relatives { members: namesakes, relation: Relation::SameHardwareWords })
        }
    }

    /// Lists the machine types that the base has for the architecture of `machine`.
    pub(super) fn list_existing(&self, machine: &IndexedMachineType<'_, 't>) -> Vec<usize> {
        let is_alike = |index: &usize| {
            self.machine(*index).architecture == machine.architecture && !self.is_added(*index)
        };
        (0..self.matcher.machines().len()).filter(is_alike).collect()
    }

    /// Whether a series alone says what a new member should get: its members agree, and no other
    /// machine type with the new one's last word has the new one's capabilities.
    fn is_typical_of(&self, index: usize, series: &[usize]) -> bool {
        let machine = self.machine(index);
        let last_word =
            |index: usize| self.machine(index).machine_type.name.rsplit(['.', '-', '_']).next();
        let has_precedent = (0..self.matcher.machines().len()).any(|other| {
            self.machine(other).class == machine.class
                && !self.is_added(other)
                && last_word(other) == last_word(index)
        });
        let agree = self.versions.iter().all(|version| {
            let mut results =
                series.iter().map(|member| self.result(self.machine(*member), version).image);
            results.next().is_some_and(|first| results.all(|result| result == first))
        });
        series.len() > 1 && agree && !has_precedent
    }

    fn is_added(&self, index: usize) -> bool {
        self.added.contains(*self.machine(index).machine_type.name)
    }
}
