//! Regional availability of machine types.

use std::collections::{BTreeSet, HashMap};

use super::Matcher;
use crate::base::model::cloudprofile::{CloudProfile, Region};
use crate::base::model::cursor::Spanned;

/// Returns the regions in which a machine type is unavailable in every zone. Regions without zones
/// are ignored.
pub fn regions_without_machine_type<'p, 't>(
    profile: &'p CloudProfile<'t>,
    machine_type: &'p str,
) -> impl Iterator<Item = &'p Region<'t>> {
    profile.regions.iter().filter(move |region| {
        let lacks = |list: &[Spanned<&str>]| list.iter().any(|name| name.value == machine_type);
        !region.zones.is_empty()
            && region.zones.iter().all(|zone| lacks(&zone.unavailable_machine_types))
    })
}

/// The availability of machine classes by region. No provider image is needed where a class is
/// unavailable in all zones.
pub(crate) struct RegionAvailability<'a> {
    /// For each region, the classes that are unavailable in all its zones.
    unavailable: HashMap<&'a str, BTreeSet<usize>>,
}

impl<'a> RegionAvailability<'a> {
    /// Reads the zones of a profile.
    pub(crate) fn new(matcher: &Matcher<'_, 'a>) -> Self {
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
    pub(crate) fn is_available(&self, class: usize, region: &str) -> bool {
        self.unavailable.get(region).is_none_or(|classes| !classes.contains(&class))
    }
}
