//! Finds the regions of a profile that can share their explanations, or their whole table.

use std::collections::{HashMap, HashSet};

use cpcap_base::grouping::group_by_key;
use cpcap_base::model::cloudprofile::Region;
use cpcap_gardener::flavor_map::{MapCell, RegionalOutcome};
use cpcap_ops::match_::MappedResult;

use crate::html::ValueInterner;

/// Returns a number for each region of `view`. Every pair has the same answer in the regions with
/// the same number.
pub(super) fn classify_regions(view: &MappedResult<'_>) -> Vec<usize> {
    let mut outcomes = ValueInterner::default();
    let mut signatures: HashMap<&str, Vec<usize>> = HashMap::new();
    for version in 0..view.matcher.versions().len() {
        let mut seen = HashSet::new();
        let machines = view.answers.machines.iter().map(|group| group.machines[0]);
        let cells = machines
            .filter(|machine| view.map.is_admitted(&view.matcher.machines()[*machine], version))
            .filter_map(|machine| view.cell(machine, version))
            .filter(|cell| seen.insert(cell.id()));
        for (regions, outcome) in cells.flat_map(MapCell::outcomes) {
            let number = outcomes.add(match outcome {
                RegionalOutcome::Preferred => Ok(None),
                RegionalOutcome::Fallback(fallback) => Ok(Some(*fallback)),
                RegionalOutcome::Missing(reason) => Err(reason.without_positions()),
            });
            for region in regions {
                signatures.entry(region).or_default().push(number);
            }
        }
    }
    let mut classes = ValueInterner::default();
    view.regions.iter().map(|region| classes.add(signatures.get(region))).collect()
}

/// Regions that have the same table.
pub(super) struct RegionGroup<'p, 't> {
    /// Their number from [`classify_regions`].
    pub class: usize,
    /// Whether this is one region that may lack machine types, or has an error.
    pub is_special: bool,
    pub regions: Vec<&'p Region<'t>>,
}

/// `regions` has each region with its class, and with whether it has an error.
pub(super) fn group_regions<'p, 't>(
    regions: impl Iterator<Item = (&'p Region<'t>, usize, bool)>,
) -> Vec<RegionGroup<'p, 't>> {
    let keyed = regions.map(|(region, class, is_invalid)| {
        let may_lack_types = !region.zones.is_empty()
            && region.zones.iter().all(|zone| !zone.unavailable_machine_types.is_empty());
        ((class, (may_lack_types || is_invalid).then_some(*region.name)), region)
    });
    let groups = group_by_key(keyed).into_iter();
    groups
        .map(|((class, name), regions)| RegionGroup { class, is_special: name.is_some(), regions })
        .collect()
}
