//! Regional availability of machine types.

use cpcap_base::model::cloudprofile::{CloudProfile, Region, Zone};

/// Returns the regions in which a machine type is unavailable in every zone. Regions without zones
/// are ignored.
pub fn regions_without_machine_type<'p, 't>(
    profile: &'p CloudProfile<'t>,
    machine_type: &'p str,
) -> impl Iterator<Item = &'p Region<'t>> {
    profile.regions.iter().filter(move |region| {
        !region.zones.is_empty()
            && region.zones.iter().all(|zone| is_unavailable(zone, machine_type))
    })
}

fn is_unavailable(zone: &Zone<'_>, machine_type: &str) -> bool {
    zone.unavailable_machine_types.iter().any(|name| name.value == machine_type)
}
