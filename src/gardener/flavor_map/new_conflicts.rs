//! Finds the conflicts of generation that a change to a profile brings about.
//!
//! A legacy profile has such pairs by design, so a routine release must not count. A wrong
//! architecture or capability is visible in the machine type itself, and needs no comparison.

use std::collections::HashMap;

use super::{Answer, FlavorMap, HardwareConflict, ImageEvidence};
use crate::base::model::time::Time;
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
}

pub(crate) fn list_new_conflicts(
    old: Option<&FlavorMap<'_, '_>>,
    new: &FlavorMap<'_, '_>,
    now: Time,
) -> Vec<NewConflict> {
    let mut previous = HashMap::new();
    if let Some(map) = old {
        let machines = map.matcher.machines().iter();
        previous.extend(
            machines.map(|machine| (*machine.machine_type.name, MappedMachine { map, machine })),
        );
    }
    let machines = new.matcher.machines();
    let find_previous = |index: usize| previous.get(*machines[index].machine_type.name).copied();
    let limited = (0..machines.len()).filter(|index| {
        machines[*index].is_usable() && new.limits(&machines[*index]).generation.is_some()
    });
    let classes = new.matcher.classify_machine_types(limited, |index| {
        let before =
            find_previous(index).map(|old| (old.machine.class, old.map.limits(old.machine)));
        (new.limits(&machines[index]), before)
    });
    let mut found = Vec::new();
    for class in classes {
        let before = find_previous(class.indices[0]);
        let after = MappedMachine { map: new, machine: class.first };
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

impl MappedMachine<'_, '_, '_> {
    fn find_new_conflict(
        self,
        before: Option<MappedMachine<'_, '_, '_>>,
        version: usize,
        now: Time,
    ) -> Option<HardwareConflict> {
        let Self { map, machine } = self;
        let conflict = self.find_conflict(version)?;
        let HardwareConflict::Generation { image: generation, evidence, .. } = conflict else {
            return None;
        };
        let entry = &map.matcher.versions()[version];
        let declared = map
            .find_flavor(machine, version)
            .and_then(|flavor| map.boot_index?.find_flavor_generation(map.matcher, entry, flavor));
        if declared == Some(generation) || !map.matcher.current(version, now).is_active() {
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
        // A new variant only reveals what the version has always been.
        let stops_booting =
            evidence != ImageEvidence::Variant && same.is_some_and(|same| before.runs(same));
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
