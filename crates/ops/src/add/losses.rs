//! Groups the machine types that run the copied version, but not the new one.

use cpcap_analysis::messages::answers::describe_answer;
use cpcap_base::grouping::group_by_key;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::flavor_map::comparison::{EditTrust, MapComparison, MappedPair};
use cpcap_gardener::flavor_map::{Answer, FlavorMap};

/// Machine types that lose their image for the same reason.
#[derive(Debug)]
pub struct ImageLoss {
    pub reason: String,
    pub machine_types: Vec<String>,
}

/// `versions` are the indices of the copied and the new version.
pub(super) fn list_losses(map: &FlavorMap<'_, '_>, versions: Revisions<usize>) -> Vec<ImageLoss> {
    let comparison = MapComparison { maps: Revisions::new(map, map), trust: EditTrust::None };
    let machines = map.matcher.machines().iter().enumerate();
    let usable = machines.filter(|(_, machine)| machine.is_usable() && machine.nth == 1);
    let losses = usable.filter_map(|(index, machine)| {
        let pairs = versions.map(|version| MappedPair { machine: index, version });
        let regions = comparison.find_lost_regions(pairs)?;
        let reason = match map.answer(machine, versions.new) {
            Answer::Runs => format!("no provider image in {}", regions.join(", ")),
            answer => describe_answer(&answer),
        };
        Some((reason, (*machine.machine_type.name).to_owned()))
    });
    let groups = group_by_key(losses).into_iter();
    groups.map(|(reason, machine_types)| ImageLoss { reason, machine_types }).collect()
}
