use std::collections::{HashMap, HashSet};

use crate::analysis::messages::machine_types::MachineTypeList;
use crate::analysis::messages::{group_by_key, image_version, join_with_and, pluralize, quoted};
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::base::message::Message;
use crate::base::model::cloudprofile::CloudProfile;
use crate::base::model::lifecycle::Classification;
use crate::base::model::path::FieldPath;
use crate::base::model::time::Time;
use crate::base::sort::StableSort as _;
use crate::gardener::capability::ARCHITECTURE;
use crate::gardener::flavor_map::families::{Families, Kinship, MachineResult, has_gpus};
use crate::gardener::hardware::{Authority, HardwareIndex};
use crate::gardener::matching::{IndexedImageVersion, IndexedMachineType, Matcher};
use crate::gardener::node_setup::{ACCELERATED_NETWORKING, BootDisk, NodeField};
use crate::gardener::provider::machine_names::MachineName;
use crate::linter::rules::FindingBuilder;

rule! {
    name: "change/unusual-machine-type",
    summary: "A new machine type gets a flavor, networking or root disk that none of its relatives gets.",
    since: "1.1.0",
    origin: Change,
    severity: Warning,
    verdict: Mistake(WrongImage),
    role: Change,
    check: Apply,
}

/// Machine types that a new one is compared with.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Relatives {
    /// Indices into the matcher's machine types. Never empty.
    members: Vec<usize>,
    relation: Relation,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Relation {
    SameGeneration,
    /// Another generation need not support the same versions.
    OtherGeneration,
    /// They have the same architecture, and their names the same words for hardware, such as `metal`.
    SameHardwareWords,
    /// They have the same architecture, and like the new type do or do not have GPUs.
    SameGpus,
}

struct FamilyComparison<'c, 't> {
    matcher: &'c Matcher<'c, 't>,
    families: Families,
    hardware: HardwareIndex<'t>,
    added: &'c HashSet<&'c str>,
    /// One version of each class that has not expired. Supported versions come first.
    versions: Vec<&'c IndexedImageVersion<'c, 't>>,
}

/// Checks the `added` machine types that the manifest, `written`, defines.
pub(crate) fn check(
    profile: &EffectiveProfile<'_>,
    written: &CloudProfile<'_>,
    added: &HashSet<&str>,
    now: Time,
) -> Vec<FindingBuilder> {
    let matcher = &Matcher::new(&profile.profile);
    let mut current: Vec<usize> = (0..matcher.versions().len()).collect();
    current.retain(|index| matcher.current(*index, now) != Classification::Expired);
    current.stable_sort_by_key(|index| matcher.current(*index, now) != Classification::Supported);
    let classes = matcher.classify_versions(current, |index| matcher.versions()[index].image_index);
    let versions = classes.iter().map(|class| class.first).collect();
    let comparison = FamilyComparison {
        matcher,
        families: Families::new(matcher),
        hardware: profile.item.hardware(&profile.profile),
        added,
        versions,
    };
    let positions: HashMap<&str, usize> =
        written.machine_types.iter().map(|machine| *machine.name).zip(0..).collect();
    let candidates = matcher.machines().iter().enumerate().filter_map(|(index, machine)| {
        let name = *machine.machine_type.name;
        let position = positions.get(name)?;
        if !added.contains(name) || !machine.is_usable() {
            return None;
        }
        let relatives =
            comparison.find_relatives(index).or_else(|| comparison.find_same_hardware(index));
        let has_volume =
            BootDisk::new(*profile.profile.provider_type, machine.machine_type) != BootDisk::Local;
        Some((
            (machine.class, has_volume, comparison.list_settled(machine), relatives?),
            (*position, machine),
        ))
    });
    let reports = group_by_key(candidates).into_iter().filter_map(
        |((_, _, settled, relatives), machines)| {
            let (position, first) = machines[0];
            let names = machines.iter().map(|(_, machine)| *machine.machine_type.name);
            let version = comparison.find_difference(first, &relatives, &settled)?;
            let message = comparison.describe(first, names, &relatives, version);
            let path = FieldPath::from("spec.machineTypes").index(position);
            let example = comparison.choose_example(&relatives, version);
            let span = example.machine_type.name.span;
            let owner = profile.objects().owner_of(span);
            let report =
                FindingBuilder::new(written.machine_types[position].name.span, path, message);
            Some(
                report
                    .value(*first.machine_type.name)
                    .also_in_object(owner, span.unmarked(), "a comparable machine type")
                    .help(comparison.advise(first, example)),
            )
        },
    );
    reports.collect()
}

impl<'c, 't> FamilyComparison<'c, 't> {
    fn machine(&self, index: usize) -> &'c IndexedMachineType<'c, 't> {
        &self.matcher.machines()[index]
    }

    fn is_added(&self, index: usize) -> bool {
        self.added.contains(*self.machine(index).machine_type.name)
    }

    /// Prefers the existing machine types of the same generation, then those that are added with it.
    fn find_relatives(&self, index: usize) -> Option<Relatives> {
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
    fn find_same_hardware(&self, index: usize) -> Option<Relatives> {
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
    fn list_existing(&self, machine: &IndexedMachineType<'_, 't>) -> Vec<usize> {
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

    fn result(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        version: &IndexedImageVersion<'_, 't>,
    ) -> MachineResult<'t> {
        MachineResult::new(self.matcher, machine, version)
    }

    /// Lists the capabilities that the catalog gives, or the name confirms.
    fn list_settled(&self, machine: &IndexedMachineType<'_, 't>) -> Vec<&'t str> {
        let layout = self.matcher.layout();
        let hardware = self.hardware.look_up(*machine.machine_type.name);
        let is_settled = |index: &usize| {
            hardware.capability(layout.name(*index)).is_some_and(|actual| {
                actual.authority == Authority::Catalog
                    || layout.values(&machine.row, *index) == actual.supported
            })
        };
        let settled = (0..layout.capabilities()).filter(is_settled).map(|index| layout.name(index));
        settled.chain(hardware.is_listed_with(ARCHITECTURE).then_some(ARCHITECTURE)).collect()
    }

    /// Finds a version in which the machine type gets what none of its relatives gets.
    fn find_difference(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        relatives: &Relatives,
        settled: &[&str],
    ) -> Option<&'c IndexedImageVersion<'c, 't>> {
        let members = relatives.members.iter().map(|index| self.machine(*index));
        let layout = self.matcher.layout();
        // What the relatives would get if they agreed with it on the settled capabilities.
        let align = |member: &IndexedMachineType<'_, 't>| {
            let capabilities = settled.iter().filter_map(|name| layout.position(name));
            capabilities
                .fold(member.row.clone(), |row, index| layout.replace(&row, index, &machine.row))
        };
        let members = members.filter(|member| {
            member.architecture == machine.architecture || !settled.contains(&ARCHITECTURE)
        });
        let provider = *self.matcher.profile().provider_type;
        let has_volume = |member: &IndexedMachineType<'_, 't>| {
            BootDisk::new(provider, member.machine_type) != BootDisk::Local
        };
        let classes =
            group_by_key(members.map(|member| ((member.class, has_volume(member)), member)));
        if classes.is_empty() {
            return None;
        }
        let existing = self.list_existing(machine);
        let mut versions = self.versions.iter().copied().enumerate();
        let found = versions.find(|(position, version)| {
            let actual = self.result(machine, version);
            let results = || {
                classes.iter().map(|(_, members)| {
                    MachineResult::for_capabilities(
                        self.matcher,
                        members[0],
                        &align(members[0]),
                        version,
                    )
                })
            };
            let is_comparable = match relatives.relation {
                Relation::SameGeneration => true,
                Relation::OtherGeneration => {
                    *position == 0
                        || actual.is_compatible() && results().any(|result| result.is_compatible())
                }
                // Only the flavor of other hardware is suspicious.
                Relation::SameHardwareWords | Relation::SameGpus => {
                    actual.is_compatible()
                        && results().any(|result| result.is_compatible())
                        && existing.iter().any(|index| {
                            self.result(self.machine(*index), version).image == actual.image
                        })
                }
            };
            // Networking and disks differ between generations.
            let counts =
                |field| field == NodeField::Image || relatives.relation == Relation::SameGeneration;
            is_comparable
                && results().all(|result| actual.find_deviation(&result).is_some_and(counts))
        });
        found.map(|(_, version)| version)
    }

    /// Returns a relative that gets the most common result.
    fn choose_example(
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

    fn describe(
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

    fn advise(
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
