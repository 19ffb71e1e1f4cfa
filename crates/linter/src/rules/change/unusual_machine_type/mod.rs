mod message;
mod omissions;
mod relatives;

use std::collections::{HashMap, HashSet};

use crate::rules::FindingBuilder;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::time::Time;
use cpcap_base::sort::StableSort as _;
use cpcap_gardener::capability::{ARCHITECTURE, CapabilityRow};
use cpcap_gardener::flavor_map::families::{Families, MachineResult};
use cpcap_gardener::hardware::{Authority, HardwareIndex};
use cpcap_gardener::matching::{IndexedImageVersion, IndexedMachineType, MachineClassId, Matcher};
use cpcap_gardener::node_setup::{BootDisk, NodeField};
use relatives::{Relation, Relatives};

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

/// New machine types that agree in all of this share one finding.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Situation<'t> {
    /// Machine types of one class have the same capabilities.
    class: MachineClassId,
    has_volume: bool,
    /// The capabilities that are known to be right.
    settled: Vec<&'t str>,
    relatives: Relatives,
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
pub fn check(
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
    let new_types = matcher.machines().iter().enumerate().filter_map(|(index, machine)| {
        let name = *machine.machine_type.name;
        let position = *positions.get(name)?;
        (added.contains(name) && machine.is_usable()).then_some((index, position, machine))
    });
    let candidates = new_types.clone().filter_map(|(index, position, machine)| {
        let relatives =
            comparison.find_relatives(index).or_else(|| comparison.find_same_hardware(index))?;
        let boot_disk = BootDisk::new(*profile.profile.provider_type, machine.machine_type);
        let situation = Situation {
            class: machine.class,
            has_volume: boot_disk != BootDisk::Local,
            settled: comparison.list_settled(machine),
            relatives,
        };
        Some((situation, (position, machine)))
    });
    let mut reports = Vec::new();
    let mut reported = HashSet::new();
    for (Situation { settled, relatives, .. }, machines) in group_by_key(candidates) {
        let (position, first) = machines[0];
        let Some(version) = comparison.find_difference(first, &relatives, &settled) else {
            continue;
        };
        let names = machines.iter().map(|(_, machine)| *machine.machine_type.name);
        let message = comparison.describe(first, names, &relatives, version);
        let path = FieldPath::from("spec.machineTypes").index(position);
        let example = comparison.choose_example(&relatives, version);
        let span = example.machine_type.name.span;
        let owner = profile.objects().owner_of(span);
        let report = FindingBuilder::new(written.machine_types[position].name.span, path, message)
            .value(*first.machine_type.name)
            .also_in_object(owner, span.unmarked(), "a comparable machine type")
            .help(comparison.advise(first, example));
        reports.push(report);
        reported.extend(machines.iter().map(|(position, _)| *position));
    }
    let others = new_types.filter(|(_, position, _)| !reported.contains(position));
    let others: Vec<_> = others.map(|(_, position, machine)| (position, machine)).collect();
    reports.extend(comparison.report_omissions(written, &others));
    reports
}

impl<'c, 't> FamilyComparison<'c, 't> {
    fn machine(&self, index: usize) -> &'c IndexedMachineType<'c, 't> {
        &self.matcher.machines()[index]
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
            capabilities.fold(CapabilityRow::clone(&member.row), |row, index| {
                layout.replace(&row, index, &machine.row)
            })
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
}
