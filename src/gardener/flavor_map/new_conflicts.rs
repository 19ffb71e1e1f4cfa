//! Finds the conflicts with an image that a change to a profile brings about.
//!
//! A legacy profile has such pairs by design, so a routine release must not count. A wrong
//! architecture is visible in the machine type itself, and needs no comparison.

use std::collections::{HashMap, HashSet};

use super::comparison::{EditTrust, MapComparison, MappedPair, PairEffect};
use super::{Answer, FlavorMap, HardwareConflict};
use crate::base::model::time::Time;
use crate::base::revisions::Revisions;
use crate::gardener::hardware::{ImageConflict, ImageEvidence, Property};
use crate::gardener::matching::{
    DefaultImageVersion, ImageRequest, IndexedImageVersion, IndexedMachineType, default_image,
};

/// A version that some machine types no longer boot, or their default version that does not boot.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct NewConflict {
    pub image: String,
    pub version: String,
    pub cause: ConflictCause,
    /// Whether the flavor states what the image needs, so that the machine type claims too much.
    pub is_declared: bool,
    pub conflict: HardwareConflict,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum ConflictCause {
    NewMachineType,
    /// The version booted before, or replaces a default version that did.
    ChangedImage,
    /// The versions of the image that booted are removed or expired.
    NoVersionLeft,
}

/// A conflict in a NamespacedCloudProfile that the edit of its parent causes.
#[derive(Debug)]
pub(crate) struct ProjectConflict {
    pub profile: String,
    pub machine_types: Vec<String>,
    pub found: NewConflict,
}

/// A machine type in one revision of the profile.
#[derive(Clone, Copy)]
struct MappedMachine<'s, 'm, 't> {
    map: &'s FlavorMap<'m, 't>,
    machine: &'m IndexedMachineType<'m, 't>,
    /// Its index in the matcher's list.
    index: usize,
}

/// A machine type in both revisions.
struct ComparedMachine<'s, 'm, 't> {
    before: Option<MappedMachine<'s, 'm, 't>>,
    after: MappedMachine<'s, 'm, 't>,
    /// For each version of the new revision, its index in the old one.
    old_versions: &'s [Option<usize>],
    /// Its default version of each image in the new revision.
    defaults: &'s [usize],
    now: Time,
}

/// Returns each conflict with the name of its machine type. Both maps must have the same regions.
/// `is_edited` selects the versions to compare besides the default ones.
pub(crate) fn list_new_conflicts<'m, 't>(
    old: Option<&FlavorMap<'m, 't>>,
    new: &FlavorMap<'m, 't>,
    is_edited: &dyn Fn((&str, &str)) -> bool,
    now: Time,
) -> Vec<(NewConflict, &'t str)> {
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
    let old_versions = pair_versions(old, new);
    let mut found = Vec::new();
    for class in classes {
        let before = find_previous(class.indices[0]);
        let after = MappedMachine { map: new, machine: class.first, index: class.indices[0] };
        let images = new.matcher.profile().machine_images.iter();
        let defaults: Vec<_> =
            images.filter_map(|image| after.find_default(*image.name, now)).collect();
        let compared = ComparedMachine {
            before,
            after,
            old_versions: &old_versions,
            defaults: &defaults,
            now,
        };
        for (version, entry) in new.matcher.versions().iter().enumerate() {
            if (defaults.contains(&version)
                || is_edited((*entry.image.name, *entry.version.version())))
                && let Some(conflict) = compared.find_new_conflict(version)
            {
                let names = class.indices.iter().map(|index| *machines[*index].machine_type.name);
                found.extend(names.map(|name| (conflict.clone(), name)));
            }
        }
    }
    found
}

/// Whether some machine type cannot boot some version, even an expired one.
pub(crate) fn has_any_conflict(map: &FlavorMap<'_, '_>) -> bool {
    let machines = map.matcher.machines();
    let group = |index: usize| map.hardware_group(&machines[index]);
    let mut seen = HashSet::new();
    let mut distinct = (0..machines.len())
        .filter(|index| group(*index) != 0 && seen.insert((machines[*index].class, group(*index))));
    distinct.any(|index| {
        let machine = MappedMachine { map, machine: &machines[index], index };
        (0..map.matcher.versions().len()).any(|version| machine.find_conflict(version).is_some())
    })
}

fn pair_versions<'t>(
    old: Option<&FlavorMap<'_, 't>>,
    new: &FlavorMap<'_, 't>,
) -> Vec<Option<usize>> {
    let name = |entry: &IndexedImageVersion<'_, 't>| (*entry.image.name, *entry.version.version());
    let old = old.into_iter().flat_map(|map| map.matcher.versions());
    let positions: HashMap<_, usize> = old.map(name).zip(0..).collect();
    new.matcher.versions().iter().map(|entry| positions.get(&name(entry)).copied()).collect()
}

impl ComparedMachine<'_, '_, '_> {
    fn find_new_conflict(&self, version: usize) -> Option<NewConflict> {
        let conflict =
            self.after.find_conflict(version).or_else(|| self.find_hidden_conflict(version))?;
        let matcher = self.after.map.matcher;
        let needs = &conflict.image;
        if needs.property == Property::Architecture
            || !matcher.current(version, self.now).is_active()
        {
            return None;
        }
        let entry = &matcher.versions()[version];
        Some(NewConflict {
            cause: self.find_cause(*entry.image.name, version)?,
            image: (*entry.image.name).to_owned(),
            version: (*entry.version.version()).to_owned(),
            is_declared: self
                .after
                .find_declared_values(version, &needs.property)
                .is_some_and(|values| values == needs.values),
            conflict: HardwareConflict::Image(conflict),
        })
    }

    /// Only `1.0.0-gen2` may show that `1.0.0` is generation 1. If the change removes that variant,
    /// the same image still does not boot.
    fn find_hidden_conflict(&self, version: usize) -> Option<Box<ImageConflict>> {
        let conflict = self.before?.find_conflict(self.old_versions[version]?)?;
        let is_hidden = matches!(conflict.image.evidence, ImageEvidence::Variant(_))
            && self.compare(version) == Some(PairEffect::Neutral)
            && self.after.find_declared_values(version, &conflict.image.property).is_none();
        is_hidden.then_some(conflict)
    }

    /// Returns `None` if the change is not to blame for the conflict with `version`.
    fn find_cause(&self, image: &str, version: usize) -> Option<ConflictCause> {
        let is_default = self.defaults.contains(&version);
        let Some(before) = self.before else {
            return is_default.then_some(ConflictCause::NewMachineType);
        };
        let replaces_default = is_default
            && before
                .find_default(image, self.now)
                .is_some_and(|old| Some(old) != self.old_versions[version] && before.runs(old));
        if replaces_default || self.compare(version) == Some(PairEffect::Loss) {
            return Some(ConflictCause::ChangedImage);
        }
        let loses_image = is_default
            && before.list_running_versions(image, self.now).next().is_some()
            && self
                .after
                .list_running_versions(image, self.now)
                .all(|other| self.find_hidden_conflict(other).is_some());
        loses_image.then_some(ConflictCause::NoVersionLeft)
    }

    /// Returns `None` if the machine type or the version is new.
    fn compare(&self, version: usize) -> Option<PairEffect> {
        let before = self.before?;
        let old = MappedPair { machine: before.index, version: self.old_versions[version]? };
        let new = MappedPair { machine: self.after.index, version };
        let maps = Revisions::new(before.map, self.after.map);
        Some(MapComparison { maps, trust: EditTrust::None }.compare(Revisions::new(old, new)))
    }
}

impl MappedMachine<'_, '_, '_> {
    /// Leaves out the versions that a pool cannot use at `now`.
    fn list_running_versions(self, image: &str, now: Time) -> impl Iterator<Item = usize> {
        let matcher = self.map.matcher;
        (0..matcher.versions().len()).filter(move |version| {
            *matcher.versions()[*version].image.name == image
                && matcher.current(*version, now).is_active()
                && self.runs(*version)
        })
    }

    /// Returns what the selected flavor states about a property.
    fn find_declared_values(self, version: usize, property: &Property) -> Option<Vec<String>> {
        let flavor = self.map.find_flavor(self.machine, version);
        let facts = self.map.list_declared_facts(version, flavor);
        let mut declared = facts.iter().filter(|fact| fact.evidence == ImageEvidence::Flavor);
        declared.find(|fact| fact.property == *property).map(|fact| fact.values.clone())
    }

    fn find_conflict(self, version: usize) -> Option<Box<ImageConflict>> {
        if !self.map.may_conflict(self.machine, version) {
            return None;
        }
        match self.map.answer_if_compatible(self.machine, version)? {
            Answer::Doubtful(HardwareConflict::Image(conflict)) => Some(conflict),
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
