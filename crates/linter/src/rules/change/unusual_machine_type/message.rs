//! Describes how a new machine type differs from its relatives.

use cpcap_analysis::messages::machine_types::MachineTypeList;
use cpcap_analysis::messages::{image_version, join_with_and, pluralize, quoted};
use cpcap_base::grouping::group_by_key;
use cpcap_base::message::Message;
use cpcap_gardener::capability::ARCHITECTURE;
use cpcap_gardener::flavor_map::families::{MachineResult, has_gpus};
use cpcap_gardener::matching::{IndexedImageVersion, IndexedMachineType};
use cpcap_gardener::node_setup::{ACCELERATED_NETWORKING, NodeField};

use super::FamilyComparison;
use super::relatives::{Relation, Relatives};

impl<'c, 't> FamilyComparison<'c, 't> {
    /// Returns a relative that gets the most common result.
    pub(super) fn choose_example(
        &self,
        relatives: &Relatives,
        version: &IndexedImageVersion<'_, 't>,
    ) -> &'c IndexedMachineType<'c, 't> {
        let members = relatives.members.iter().map(|index| self.machine(*index));
        let groups = group_by_key(
            members
                .map(|member| (self.result(member, version).name(self.matcher, version), member)),
        );
        let largest = groups.iter().rev().max_by_key(|(_, members)| members.len());
        largest.map_or_else(|| self.machine(relatives.members[0]), |(_, members)| members[0])
    }

    pub(super) fn describe(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        names: impl Iterator<Item = &'t str>,
        relatives: &Relatives,
        version: &IndexedImageVersion<'_, 't>,
    ) -> Message {
        let matcher = self.matcher;
        let machine_types = MachineTypeList::new(matcher.profile(), names);
        let first = self.choose_example(relatives, version);
        let expected = self.result(first, version);
        let members = relatives.members.iter().map(|index| self.machine(*index));
        let alike =
            members.filter(|member| self.result(member, version).image == expected.image).count();
        let example = *first.machine_type.name;
        let others = match alike {
            1 => format!("{example} gets"),
            _ if relatives.relation == Relation::SameGpus => {
                let with = if has_gpus(first) { "with" } else { "without" };
                format!("{example} and {} {with} GPUs get", pluralize(alike - 1, "other type"))
            }
            _ => format!("{example} and {} get", pluralize(alike - 1, "other relative")),
        };
        let noun = if matcher.vocabulary().is_empty() { "the image for " } else { "the flavor " };
        let field = self.result(machine, version).find_deviation(&expected);
        let name = |result: &MachineResult<'t>, prefix: &str| match field {
            Some(NodeField::AcceleratedNetworking) if result.accelerated_networking => {
                ACCELERATED_NETWORKING.to_owned()
            }
            Some(NodeField::AcceleratedNetworking) => "basic networking".to_owned(),
            Some(NodeField::BootDisk) => format!("{} as the root disk", result.boot_disk),
            Some(NodeField::Image) | None => result
                .name(matcher, version)
                .map_or_else(|| "no image".to_owned(), |name| format!("{prefix}{name}")),
        };
        let suffix = machine_types.verb_suffix();
        let actual = name(&self.result(machine, version), noun);
        let subject = match machine_types.names.len() {
            1 => format!("the new {}", machine_types.format()),
            count => pluralize(count, "new machine type"),
        };
        let summary = format!(
            "{subject} get{suffix} {actual}, while the similar {example} gets {}",
            name(&expected, "")
        );
        let expected = name(&expected, noun);
        Message::new(format!(
            "the new {} get{suffix} {actual} in {}, but {others} {expected}",
            machine_types.describe(),
            image_version(*version.image.name, *version.version.version()),
        ))
        .summarize(summary)
    }

    pub(super) fn advise(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        example: &IndexedMachineType<'_, 't>,
    ) -> String {
        let layout = self.matcher.layout();
        let differing = layout.differing(&machine.row, &example.row);
        let mut fields: Vec<String> =
            differing.into_iter().map(|index| quoted(layout.name(index))).collect();
        if fields.is_empty() {
            fields.push(quoted(if machine.architecture == example.architecture {
                "storage"
            } else {
                ARCHITECTURE
            }));
        }
        format!("check {} against the provider's catalog", join_with_and(&fields))
    }
}
