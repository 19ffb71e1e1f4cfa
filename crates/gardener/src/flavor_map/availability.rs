//! Which classes of machine types a region offers.

use std::collections::{BTreeSet, HashMap};

use crate::matching::{MachineClassId, Matcher};

/// The availability of machine classes by region. No provider image is needed where a class is
/// unavailable in all zones.
pub(super) struct RegionAvailability<'a> {
    /// For each region, the classes that are unavailable in all its zones.
    unavailable: HashMap<&'a str, BTreeSet<MachineClassId>>,
}

impl<'a> RegionAvailability<'a> {
    /// Reads the zones of a profile.
    pub(super) fn new(matcher: &Matcher<'_, 'a>) -> Self {
        let mut nowhere = HashMap::new();
        for region in matcher.profile().regions.iter() {
            let lists = region.zones.iter().map(|zone| &zone.unavailable_machine_types);
            if region.zones.is_empty() || lists.clone().any(|list| list.is_empty()) {
                continue;
            }
            let sets: Vec<BTreeSet<&str>> =
                lists.map(|list| list.iter().map(|name| name.value).collect()).collect();
            let machines = matcher.machines();
            let mut classes: BTreeSet<_> = machines.iter().map(|machine| machine.class).collect();
            for machine in machines {
                let name = *machine.machine_type.name;
                if sets.iter().any(|unavailable| !unavailable.contains(name)) {
                    classes.remove(&machine.class);
                }
            }
            nowhere.insert(*region.name, classes);
        }
        Self { unavailable: nowhere }
    }

    /// Whether some machine type of a class is available in some zone of a region.
    pub(super) fn is_available(&self, class: MachineClassId, region: &str) -> bool {
        self.unavailable.get(region).is_none_or(|classes| !classes.contains(&class))
    }
}
