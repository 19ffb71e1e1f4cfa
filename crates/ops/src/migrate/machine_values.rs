//! Decides the capability values of a machine type, from `--set`, the catalog, its name and the suggestions.

use cpcap_base::model::cloudprofile::MachineType;
use cpcap_gardener::capability::declared_values;
use cpcap_gardener::hardware::HardwareIndex;

use super::capability_options::{CapabilityOptions, CapabilitySpec};

pub(super) struct ValueSources<'a> {
    pub options: &'a CapabilityOptions,
    pub hardware: HardwareIndex<'a>,
}

impl ValueSources<'_> {
    /// Returns the values that a machine type has after the migration, in definition order.
    pub(super) fn decide(
        &self,
        capability: &CapabilitySpec,
        machine: &MachineType<'_>,
    ) -> Vec<String> {
        let current = declared_values(&machine.capabilities, &capability.name);
        let mut kept = capability.values.clone();
        kept.retain(|value| {
            current.is_empty() || current.iter().any(|declared| declared.value == value)
        });
        let assignment = self.options.find_explicit(&capability.name, *machine.name);
        if assignment.is_none()
            && let Some(mut supported) = self.list_supported(capability, *machine.name)
        {
            // A profile may be narrower than the hardware.
            if supported.iter().any(|value| kept.contains(value)) {
                supported.retain(|value| kept.contains(value));
            }
            return supported;
        }
        // A glob leaves earlier restrictions alone, but an exact name corrects them.
        let is_correction =
            assignment.is_some_and(|assignment| !assignment.machine_types.is_glob());
        if is_correction || kept.len() == capability.values.len() {
            self.options.values(capability, *machine.name)
        } else {
            kept
        }
    }

    /// Whether nothing gives the values of a machine type. The capability is then left out, which means
    /// the same to Gardener as every value, so that the next run asks again.
    pub(super) fn is_unknown(&self, capability: &CapabilitySpec, machine_type: &str) -> bool {
        // For a capability that describes no known hardware, `--set` states that other types are unrestricted.
        self.hardware.find_mapping(&capability.name).is_some()
            && self.options.find_assignment(&capability.name, machine_type).is_none()
            && self.list_supported(capability, machine_type).is_none()
    }

    /// Returns the values that the catalog or the name does not rule out, if either says anything.
    pub(super) fn list_supported(
        &self,
        capability: &CapabilitySpec,
        machine_type: &str,
    ) -> Option<Vec<String>> {
        let actual = self.hardware.look_up(machine_type).capability(&capability.name)?;
        let values =
            capability.values.iter().filter(|value| !actual.lacking.contains(&value.as_str()));
        (!actual.supported.is_empty()).then(|| values.cloned().collect())
    }
}
