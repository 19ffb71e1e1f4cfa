//! Finds the conflicts with an image that a change to a profile brings about.
//!
//! A legacy profile has such pairs by design, so a routine release must not count. A wrong
//! architecture or capability is visible in the machine type itself, and needs no comparison.

use std::collections::HashMap;

use super::comparison::{EditTrust, MapComparison, MappedPair, PairEffect};
use super::{Answer, FlavorMap, HardwareConflict};
use crate::base::model::time::Time;
use crate::base::revisions::Revisions;
use crate::gardener::hardware::{ImageEvidence, Property};
use crate::gardener::matching::{
    DefaultImageVersion, ImageRequest, IndexedMachineType, default_image,
};

/// A machine type that no longer boots a version, or whose default version does not boot.
pub(crate) struct NewConflict {
    /// Indices into the lists of the new matcher.
    pub machine: usize,
    pub version: usize,
    pub is_new_machine_type: bool,
    pub conflict: HardwareConflict,
}

/// A machine type in one revision of the profile.
#[derive(Clone, Copy)]
struct MappedMachine<'s, 'm, 't> {
    map: &'s FlavorMap<'m, 't>,
    machine: &'m IndexedMachineType<'m, 't>,
    /// Its index in the matcher's list.
    index: usize,
}

/// Both maps must have the same regions.
pub(crate) fn list_new_conflicts<'m, 't>(
    old: Option<&FlavorMap<'m, 't>>,
    new: &FlavorMap<'m, 't>,
    now: Time,
) -> Vec<NewConflict> {
    let mut previous = HashMap::new();
    if let Some(map) = old {
        let machines = map.matcher.machines().iter().enumerate();
        previous.extend(machines.map(|(index, machine)| {
            (*machine.machine_type.name, MappedMachine { map, machine, index })
        }));
    }
    let machines = new.matcher.machines();
    let find_previous = |index: usize| previous.get(*machines[index].machine_type.name).copied();
    let limited = (0..machines.len())
        .filter(|index| machines[*index].is_usable() && new.hardware_group(&machines[*index]) != 0);
    let classes = new.matcher.classify_machine_types(limited, |index| {
        let before = find_previous(index)
            .map(|old| (old.machine.class, old.map.hardware_group(old.machine)));
        (new.hardware_group(&machines[index]), before)
    });
    let mut found = Vec::new();
    for class in classes {
        let before = find_previous(class.indices[0]);
        let after = MappedMachine { map: new, machine: class.first, index: class.indices[0] };
        for version in 0..new.matcher.versions().len() {
            if let Some(conflict) = after.find_new_conflict(before, version, now) {
                found.extend(class.indices.iter().map(|machine| NewConflict {
                    machine: *machine,
                    version,
                    is_new_machine_type: before.is_none(),
                    conflict: conflict.clone(),
                }));
            }
        }
    }
    found
}

impl<'m, 't> MappedMachine<'_, 'm, 't> {
    fn find_new_conflict(
        self,
        before: Option<MappedMachine<'_, 'm, 't>>,
        version: usize,
        now: Time,
    ) -> Option<HardwareConflict> {
        let Self { map, machine, index } = self;
        let conflict = self.find_conflict(version)?;
        let HardwareConflict::Image(found) = &conflict else {
            return None;
        };
        let entry = &map.matcher.versions()[version];
        // If the flavor states what the image needs, the machine type claims too much.
        let flavor = map.find_flavor(machine, version);
        let is_declared = map.list_declared_facts(version, flavor).iter().any(|fact| {
            fact.evidence == ImageEvidence::Flavor
                && fact.property == found.image.property
                && fact.values == found.image.values
        });
        if is_declared
            || found.image.property == Property::Architecture
            || !map.matcher.current(version, now).is_active()
        {
            return None;
        }
        let image = *entry.image.name;
        let is_default = self.find_default(image, now) == Some(version);
        let Some(before) = before else {
            return is_default.then_some(conflict);
        };
        let same = before.map.matcher.versions().iter().position(|old| {
            *old.image.name == image && *old.version.version() == *entry.version.version()
        });
        let comparison =
            MapComparison { maps: Revisions::new(before.map, map), trust: EditTrust::None };
        let stops_booting = same.is_some_and(|same| {
            let old = MappedPair { machine: before.index, version: same };
            let new = MappedPair { machine: index, version };
            comparison.compare(Revisions::new(old, new)) == PairEffect::Loss
        });
        let old_default = before.find_default(image, now);
        let replaces_default =
            is_default && old_default != same && old_default.is_some_and(|old| before.runs(old));
        (stops_booting || replaces_default).then_some(conflict)
    }

    fn find_conflict(self, version: usize) -> Option<HardwareConflict> {
        match self.map.answer_if_compatible(self.machine, version)? {
            Answer::Doubtful(conflict) => Some(conflict),
            _ => None,
        }
    }

    fn runs(self, version: usize) -> bool {
        self.map.answer_if_compatible(self.machine, version) == Some(Answer::Runs)
    }

    fn find_default(self, image: &str, now: Time) -> Option<usize> {
        let matcher = self.map.matcher;
        let architecture = self.machine.architecture?;
        let request = ImageRequest { image: Some(image), architecture, ..ImageRequest::default() };
        match default_image(matcher, Some(self.machine), request, now).ok()? {
            DefaultImageVersion::Chosen { version, .. } => Some(matcher.position_of(version)),
            DefaultImageVersion::Kept => None,
        }
    }
}
