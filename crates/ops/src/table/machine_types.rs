//! Describes the size of machine types, and the zones that lack them.

use cpcap_base::model::cloudprofile::{Region, Zone};
use cpcap_base::model::quantity::Quantity;
use cpcap_gardener::matching::IndexedMachineType;
use schemars::JsonSchema;
use serde::Serialize;

use crate::table::filter::is_usable;

/// A machine type, with its size and the zones that lack it.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct MachineTypeDetails<'t> {
    /// Its name.
    pub name: &'t str,
    /// The one-based occurrence of the name, which distinguishes duplicates.
    #[serde(skip)]
    pub nth: usize,
    /// The number of CPUs, as a Kubernetes quantity. Null if it is missing or invalid.
    pub cpu: Option<String>,
    /// The memory, in the same form.
    pub memory: Option<String>,
    /// The number of GPUs, in the same form.
    pub gpu: Option<String>,
    /// Whether Shoots may use it.
    pub usable: bool,
    /// The selected regions in which any zone lacks it.
    pub unavailable_zones: Vec<UnavailableZones<'t>>,
}

/// The zones of a region that lack a machine type.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct UnavailableZones<'t> {
    /// The region.
    pub region: &'t str,
    /// The zones.
    pub zones: Vec<&'t str>,
    /// Whether these are all zones of the region.
    pub whole_region: bool,
}

impl<'t> MachineTypeDetails<'t> {
    pub fn new(indexed: &IndexedMachineType<'_, 't>, regions: &[&Region<'t>]) -> Self {
        let machine = indexed.machine_type;
        let name = *machine.name;
        let lacks_type = |zone: &&Zone<'t>| {
            zone.unavailable_machine_types.iter().any(|other| other.value == name)
        };
        let unavailable = regions.iter().filter_map(|region| {
            let zones = region.zones.iter().filter(lacks_type);
            let zones: Vec<&str> = zones.map(|zone| *zone.name).collect();
            (!zones.is_empty()).then(|| UnavailableZones {
                region: *region.name,
                whole_region: zones.len() == region.zones.len(),
                zones,
            })
        });
        let format = |quantity: &Option<Quantity>| quantity.as_ref().map(Quantity::to_string);
        Self {
            name,
            nth: indexed.nth,
            cpu: format(&machine.cpu.value),
            memory: format(&machine.memory.value),
            gpu: format(&machine.gpu.value),
            usable: is_usable(machine.usable.value),
            unavailable_zones: unavailable.collect(),
        }
    }

    /// The CPUs, the memory and the GPUs.
    pub fn sizes(&self) -> [Option<&str>; 3] {
        [&self.cpu, &self.memory, &self.gpu].map(Option::as_deref)
    }
}
