//! Compares compatibility, flavor selection and default images. Equivalent machine types and image
//! versions are grouped and compared once.

use std::collections::HashSet;

use crate::analysis::messages::group_by_key;
use crate::base::model::cloudprofile::MachineImageVersion;
use crate::base::model::cursor::Spanned;
use crate::base::revisions::Revisions;
use crate::compare::impact::causes::{ProfileComparison, selection_causes};
use crate::compare::impact::revision::{machine_key, select_flavor, version_key};
use crate::compare::impact::{
    Change, ChangeValue, ImpactCause, ImpactDetail, ImpactEntry, ImpactEntryKind, ProfileRevision,
};

use crate::gardener::matching::{self, ImageRequest, default_image};
use crate::gardener::merge::DEFAULT_ARCHITECTURE;

/// Machine types that are equivalent to each other in both revisions.
pub(super) struct MachineTypeGroup<'a> {
    pub names: Vec<&'a str>,
    pub old: usize,
    pub new: usize,
    pub changed: bool,
    /// Whether the profile defines them itself, rather than inheriting them.
    pub own: bool,
}

/// Image versions that are equivalent to each other in both revisions.
pub(super) struct ImageVersionGroup<'a> {
    pub names: Vec<(&'a str, &'a str)>,
    pub old: usize,
    pub new: usize,
    pub changed: bool,
}

/// Returns the groups of machine types that both revisions have, and the impacts.
pub(super) fn compare_compatibility<'a>(
    comparison: ProfileComparison<'_, 'a>,
) -> (Vec<MachineTypeGroup<'a>>, Vec<Change<'a>>) {
    let machines = group_machine_types(comparison.old, comparison.new);
    let versions = group_image_versions(comparison);
    // Changes that differ only in their machine types are merged.
    let mut keyed = Vec::new();
    for machine in &machines {
        let pairs = versions.iter().enumerate().filter_map(|(index, version)| {
            Some((Some(index), compare_pair(comparison, machine, version)?))
        });
        for (version, change) in pairs
            .chain(compare_defaults(comparison, machine).into_iter().map(|change| (None, change)))
        {
            let subject = (machine.own, version, change.entry.clone(), change.old, change.new);
            let effect = (change.kind(), change.causes.clone());
            let values = Revisions::new(change.before.clone(), change.after.clone());
            keyed.push(((subject, effect, values), change));
        }
    }
    let mut changes = Vec::new();
    for (_, group) in group_by_key(keyed) {
        changes.extend(group.into_iter().reduce(|mut merged, change| {
            merged.machine_types.extend(&change.machine_types);
            merged
        }));
    }
    (machines, changes)
}

fn group_machine_types<'a>(
    old: &ProfileRevision<'a>,
    new: &ProfileRevision<'a>,
) -> Vec<MachineTypeGroup<'a>> {
    let describe = |revision: &ProfileRevision<'a>, index: usize| {
        let machine = &revision.matcher.machines()[index];
        let architecture = machine.architecture.unwrap_or(DEFAULT_ARCHITECTURE);
        let catalog = revision.catalog.as_ref();
        let row = catalog.map(|catalog| catalog.machine_row(machine.machine_type, architecture));
        (machine.class, machine.architecture, row)
    };
    let accelerated = Revisions::new(old, new).map(list_accelerated_types);
    let keyed = new.machines.iter().filter_map(|(&name, &index)| {
        let previous = *old.machines.get(name)?;
        let machine_type = new.machine_type(index);
        let keys = Revisions::new(old.machine_type(previous), machine_type).map(machine_key);
        let own = !machine_type.name.span.is_elsewhere();
        let classes = Revisions::new(describe(old, previous), describe(new, index));
        let key = (classes, accelerated.as_ref().map(|names| names.contains(name)), keys, own);
        Some((key, (name, previous, index)))
    });
    group_by_key(keyed)
        .into_iter()
        .map(|((_, _, keys, own), members)| MachineTypeGroup {
            names: members.iter().map(|(name, ..)| *name).collect(),
            old: members[0].1,
            new: members[0].2,
            changed: keys.is_changed(),
            own,
        })
        .collect()
}

/// The machine types that Azure's `providerConfig` marks, which counts only without capabilities.
fn list_accelerated_types<'a>(revision: &ProfileRevision<'a>) -> HashSet<&'a str> {
    revision
        .usable
        .artifacts
        .iter()
        .filter(|_| revision.spec().machine_capabilities.is_empty())
        .flat_map(|artifacts| artifacts.config.machine_types.iter())
        .filter(|entry| *entry.accelerated_networking == Some(true))
        .map(|entry| *entry.name)
        .collect()
}

/// Leaves out versions that the edits cannot reach.
fn group_image_versions<'a>(
    ProfileComparison { old, new, edits, .. }: ProfileComparison<'_, 'a>,
) -> Vec<ImageVersionGroup<'a>> {
    let keyed =
        new.versions.iter().filter(|(key, _)| edits.may_change_provider_image(**key)).filter_map(
            |(&name, &index)| {
                let previous = *old.versions.get(&name)?;
                let before = &old.matcher.versions()[previous];
                let after = &new.matcher.versions()[index];
                let keys = Revisions::new(before.version, after.version).map(version_key);
                let key = (before.class, after.class, keys, is_defined_locally(after.version));
                Some((key, (name, previous, index)))
            },
        );
    group_by_key(keyed)
        .into_iter()
        .map(|((_, _, keys, _), members)| ImageVersionGroup {
            names: members.iter().map(|(name, ..)| *name).collect(),
            old: members[0].1,
            new: members[0].2,
            changed: keys.is_changed(),
        })
        .collect()
}

/// Whether the profile defines a version itself, rather than inheriting it.
pub(super) fn is_defined_locally(version: &MachineImageVersion<'_>) -> bool {
    !version.version().span.is_elsewhere()
}

fn compare_pair<'a>(
    comparison: ProfileComparison<'_, 'a>,
    machine: &MachineTypeGroup<'a>,
    version: &ImageVersionGroup<'a>,
) -> Option<Change<'a>> {
    let old = comparison.old;
    let new = comparison.new;
    let vocabulary = comparison.vocabulary;
    let (was_compatible, before) = select_flavor(old, machine.old, version.old);
    let (is_compatible, after) = select_flavor(new, machine.new, version.new);
    let detail = match (was_compatible, is_compatible) {
        (true, false) => ImpactDetail::Incompatible,
        (false, true) => ImpactDetail::Compatible,
        // Getting flavors through a conversion is not a change in itself. Provider images are
        // compared separately.
        (true, true) if before.is_none() && *vocabulary == [ImpactCause::FirstMigration] => {
            return None;
        }
        (true, true) if before != after => ImpactDetail::Flavor,
        _ => return None,
    };
    let was = old.image_version(version.old);
    let is = new.image_version(version.new);
    let causes = selection_causes(machine.changed, version.changed, vocabulary)
        .into_iter()
        .map(|cause| new.attribute_flavor_change(is, cause));
    let mut change = Change::new(detail, causes.collect());
    change.machine_types.clone_from(&machine.names);
    change.images.clone_from(&version.names);
    change.before = before;
    change.after = after;
    let locate = |revision: &ProfileRevision<'a>,
                  machine_index,
                  entry: &MachineImageVersion<'a>,
                  other: &MachineImageVersion<'a>| {
        let span = if version.changed {
            revision.locate_derived_flavor(entry, other)
        } else if machine.changed {
            Some(revision.machine_type(machine_index).name.span)
        } else {
            let definition = revision.spec().machine_capabilities.first();
            definition.map(|definition| definition.name.span)
        };
        revision.place(span.unwrap_or(entry.version().span))
    };
    change.old = locate(old, machine.old, was, is);
    change.new = locate(new, machine.new, is, was);
    Some(change)
}

/// Compares the default version of each image, and the default image.
fn compare_defaults<'a>(
    comparison: ProfileComparison<'_, 'a>,
    machine: &MachineTypeGroup<'a>,
) -> Vec<Change<'a>> {
    let ProfileComparison { old, new, now, .. } = comparison;
    let find_default = |revision: &ProfileRevision<'a>, index: usize, image: Option<&str>| {
        let machine = &revision.matcher.machines()[index];
        let architecture = machine.architecture.unwrap_or(DEFAULT_ARCHITECTURE);
        let request =
            ImageRequest { image, version: None, architecture, in_place: false, demand: None };
        match default_image(revision.matcher, Some(machine), request, now) {
            Ok(matching::DefaultImageVersion::Chosen { version, .. }) => {
                Some((*version.image.name, version.version.version()))
            }
            Ok(matching::DefaultImageVersion::Kept) | Err(_) => None,
        }
    };
    let mut changes = Vec::new();
    let names = new.spec().machine_images.iter().map(|image| *image.name);
    let old_images = &old.spec().machine_images;
    let both = names
        .filter(|name| machine.changed || comparison.edits.may_change_updates(name))
        .filter(|name| old_images.iter().any(|image| *image.name == *name));
    for image in std::iter::once(None).chain(both.map(Some)) {
        let before = find_default(old, machine.old, image);
        let after = find_default(new, machine.new, image);
        let key = |default: &Option<(&'a str, Spanned<&'a str>)>| {
            default.map(|(image, version)| (image, version.value))
        };
        if key(&before) == key(&after) {
            continue;
        }
        let affected: Vec<(&str, &str)> = key(&before).into_iter().chain(key(&after)).collect();
        let image_name =
            image.or_else(|| affected.first().map(|(image, _)| *image)).unwrap_or_default();
        let causes =
            comparison.default_causes(image_name, machine.names.first().copied(), &affected);
        let mut change = Change::new(ImpactDetail::Default, causes);
        change.machine_types.clone_from(&machine.names);
        change.images = image.map(|name| (name, "")).into_iter().collect();
        change.entry = image.map(|name| ImpactEntry::new(ImpactEntryKind::MachineImage, name));
        let text = |default: &Option<(&str, Spanned<&str>)>| {
            default.map(|(image, version)| ChangeValue::Image {
                name: image.to_owned(),
                version: version.value.to_owned(),
            })
        };
        change.before = text(&before);
        change.after = text(&after);
        change.old = before.and_then(|(_, version)| old.place(version.span));
        change.new = after.and_then(|(_, version)| new.place(version.span));
        changes.push(change);
    }
    changes
}
