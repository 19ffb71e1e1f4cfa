//! Finds the machine types that support every value of a capability only because nothing is known
//! about them.

use std::collections::HashSet;

use cpcap_analysis::messages::{pluralize, quoted};
use cpcap_base::model::cloudprofile::{CapabilityDefinition, MachineType};
use cpcap_gardener::capability::{ARCHITECTURE, declared_values};
use cpcap_gardener::hardware::CapabilityMeaning;
use cpcap_gardener::merge::DEFAULT_ARCHITECTURE;

use super::{MigratedProfile, ProfileProgress, Remark, list_choices, list_flavors, restricts};

impl<'p> MigratedProfile<'p> {
    /// Adds the machine types whose value for a capability is unknown to `progress`.
    pub(super) fn record_unknown_types(
        &self,
        definition: &CapabilityDefinition<'_>,
        meaning: &CapabilityMeaning,
        progress: &mut ProfileProgress,
    ) {
        let decides_boot = meaning.decides_boot() && self.restricts_flavors(definition);
        if !decides_boot && !self.hardware.lists_capability(*definition.name) {
            return;
        }
        let own = self.find_unknown_types(self.own.machine_types.iter(), meaning);
        if decides_boot {
            progress.unknown_boot_types.extend(own.iter().cloned());
        }
        if !own.is_empty() {
            progress.remarks.push(self.describe_own_types(own, definition, decides_boot));
        }
        if !decides_boot || !self.merges_versions() {
            return;
        }
        // The images of a project also run on the machine types of its parent.
        let inherited = self.find_unknown_types(self.list_inherited_types(), meaning);
        progress.unknown_boot_types.extend(inherited.iter().cloned());
        let is_listed_for_parent = self.is_parent_migrated
            && list_flavors(self.root).any(|flavor| restricts(flavor.capabilities, definition));
        if !inherited.is_empty() && !is_listed_for_parent {
            progress.remarks.push(describe_inherited_types(inherited, definition));
        }
    }

    pub(super) fn merges_versions(&self) -> bool {
        self.suggestions
            .iter()
            .any(|suggestion| suggestion.is_taken && !suggestion.united.is_empty())
    }

    fn list_inherited_types(&self) -> impl Iterator<Item = &'p MachineType<'p>> {
        let own: HashSet<&str> =
            self.own.machine_types.iter().map(|machine| *machine.name).collect();
        self.root.machine_types.iter().filter(move |machine| !own.contains(*machine.name))
    }

    fn find_unknown_types(
        &self,
        machine_types: impl Iterator<Item = &'p MachineType<'p>>,
        meaning: &CapabilityMeaning,
    ) -> Vec<String> {
        let name = meaning.capability.as_str();
        let is_implied_by_arm = meaning.find_row().is_some_and(|row| row.of_arm.is_some());
        let unknown = machine_types.filter(|machine| {
            let architectures = declared_values(&machine.capabilities, ARCHITECTURE);
            if is_implied_by_arm
                && matches!(architectures, [only] if only.value != DEFAULT_ARCHITECTURE)
            {
                return false;
            }
            let is_stated = !declared_values(&machine.capabilities, name).is_empty();
            !is_stated && self.hardware.look_up(*machine.name).capability(name).is_none()
        });
        unknown.map(|machine| (*machine.name).to_owned()).collect()
    }

    fn describe_own_types(
        &self,
        names: Vec<String>,
        definition: &CapabilityDefinition<'_>,
        is_open: bool,
    ) -> Remark {
        let name = *definition.name;
        let source = if self.hardware.lists_capability(name) {
            ""
        } else {
            "pass the cloud's list with --machine-catalog, or "
        };
        let help = format!(
            "{source}state it with --set '{name}=VALUE:GLOB', where VALUE is {}",
            list_choices(definition)
        );
        Remark { is_open, help: Some(help), ..describe_types(names, "machine type", name) }
    }
}

fn describe_inherited_types(names: Vec<String>, definition: &CapabilityDefinition<'_>) -> Remark {
    let name = *definition.name;
    let help = format!(
        "migrate the parent with --machine-catalog or --set '{name}=VALUE:GLOB', where VALUE is {}",
        list_choices(definition)
    );
    Remark { help: Some(help), ..describe_types(names, "inherited machine type", name) }
}

fn describe_types(names: Vec<String>, noun: &str, capability: &str) -> Remark {
    Remark {
        is_open: true,
        summary: format!(
            "the capability {} of {} is unknown",
            quoted(capability),
            pluralize(names.len(), noun)
        ),
        details: ", so Gardener admits every flavor there".to_owned(),
        names,
        help: None,
    }
}
