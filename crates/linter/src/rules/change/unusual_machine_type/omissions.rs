//! Finds the new machine types that omit a capability which all others state. An omission claims every
//! value, so such a type needs no relatives to be suspicious.

use cpcap_analysis::messages::{image_version, quoted, quoted_short_list};
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::path::FieldPath;
use cpcap_gardener::capability::{ARCHITECTURE, declared_values};
use cpcap_gardener::flavor_map::families::MachineResult;
use cpcap_gardener::matching::{IndexedImageVersion, IndexedMachineType};

use super::FamilyComparison;
use crate::rules::FindingBuilder;

/// With fewer existing machine types, stating a capability is no convention.
const MIN_EXISTING: usize = 2;
const NAMED: usize = 3;

impl<'c, 't> FamilyComparison<'c, 't> {
    /// `candidates` are new machine types, each with its position in `written`.
    pub(super) fn report_omissions(
        &self,
        written: &CloudProfile<'_>,
        candidates: &[(usize, &'c IndexedMachineType<'c, 't>)],
    ) -> Vec<FindingBuilder> {
        let layout = self.matcher.layout();
        let mut existing = Vec::from_iter(self.matcher.machines());
        existing.retain(|machine| !self.added.contains(*machine.machine_type.name));
        let mut reports = Vec::new();
        for index in 0..layout.capabilities() {
            let name = layout.name(index);
            let omits = |machine: &IndexedMachineType<'_, '_>| {
                declared_values(&machine.machine_type.capabilities, name).is_empty()
            };
            if name == ARCHITECTURE
                || existing.len() < MIN_EXISTING
                || existing.iter().any(|machine| omits(machine))
            {
                continue;
            }
            let omitting = candidates.iter().filter(|(_, machine)| {
                omits(machine)
                    && self.hardware.look_up(*machine.machine_type.name).capability(name).is_none()
            });
            for (_, group) in group_by_key(omitting.map(|found| (found.1.class, *found))) {
                let (position, first) = group[0];
                let Some(version) = self.find_dependent_version(first, index, &existing) else {
                    continue;
                };
                let names = group.iter().map(|(_, machine)| *machine.machine_type.name);
                let message = format!(
                    "{} is not stated for {}, unlike for every existing machine type. That claims \
                     all of its values, and decides the flavor of {}",
                    quoted(name),
                    quoted_short_list(names, NAMED),
                    image_version(*version.image.name, *version.version.version())
                );
                let path = FieldPath::from("spec.machineTypes").index(position);
                let report =
                    FindingBuilder::new(written.machine_types[position].name.span, path, message)
                        .value(*first.machine_type.name)
                        .help(format!(
                            "list the values of {} that the hardware has in `capabilities`",
                            quoted(name)
                        ));
                reports.push(report);
            }
        }
        reports
    }

    /// Finds a version in which the values of an existing type would select another flavor.
    fn find_dependent_version(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        capability: usize,
        existing: &[&IndexedMachineType<'_, 't>],
    ) -> Option<&'c IndexedImageVersion<'c, 't>> {
        let layout = self.matcher.layout();
        let classes = group_by_key(existing.iter().map(|other| (other.class, other)));
        self.versions.iter().copied().find(|version| {
            let actual = self.result(machine, version);
            classes.iter().any(|(_, others)| {
                let row = layout.replace(&machine.row, capability, &others[0].row);
                let other = MachineResult::for_capabilities(self.matcher, machine, &row, version);
                other.is_compatible() && other.image != actual.image
            })
        })
    }
}
