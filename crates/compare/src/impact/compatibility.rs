//! Compares compatibility, flavor selection and default images, once for each pair of classes that
//! the flavor maps of both revisions agree on.

use std::collections::{BTreeMap, HashSet};

use cpcap_base::grouping::group_by_key;
use cpcap_base::model::cloudprofile::MachineImageVersion;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::revisions::Revisions;

use crate::impact::causes::{ProfileComparison, selection_causes};
use crate::impact::revision::{machine_key, select_flavor, version_key};
use crate::impact::{
    ChangeValue, Impact, ImpactCause, ImpactDetail, ImpactEntry, ImpactEntryKind, ProfileRevision,
};

use cpcap_gardener::matching::{self, ImageRequest, default_image};
use cpcap_gardener::merge::DEFAULT_ARCHITECTURE;

/// Machine types that are equivalent to each other in both revisions.
pub(super) struct MachineTypeGroup<'a> {
    pub names: Vec<&'a str>,
    pub old: usize,
    pub new: usize,
    pub changed: bool,
    /// Whether the profile defines them itself, rather than inheriting them.
    pub own: bool,
    /// Whether a legacy `providerConfig` gives them accelerated networking.
    pub is_accelerated: Revisions<bool>,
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
) -> (Vec<MachineTypeGroup<'a>>, Vec<Impact<'a>>) {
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
    let accelerated = Revisions::new(old, new).map(list_accelerated_types);
    let lists = Revisions::new(old, new).map(|revision| &revision.matcher.profile().machine_types);
    let mut groups: Vec<MachineTypeGroup<'a>> = Vec::new();
    let mut by_key = BTreeMap::new();
    // Only the first of the entries with equal capabilities needs a key.
    let mut by_equal_entry = foldhash::HashMap::default();
    for (name, index) in new.list_machine_types() {
        let Some(previous) = old.matcher.find_machine_near(index, name) else { continue };
        let own = !new.machine_type(index).is_inherited();
        let is_accelerated = accelerated.as_ref().map(|names| names.contains(name));
        let equal = (lists.old.first_equal(previous), lists.new.first_equal(index));
        let group = *by_equal_entry.entry((equal, is_accelerated, own)).or_insert_with(|| {
            let keys = Revisions::new(old.machine_type(previous), new.machine_type(index))
                .map(machine_key);
            let changed = keys.is_changed();
            let class = new.matcher.machines()[index].class;
            *by_key.entry((class, is_accelerated, keys, own)).or_insert_with(|| {
                groups.push(MachineTypeGroup {
                    names: Vec::new(),
                    old: previous,
                    new: index,
                    changed,
                    own,
                    is_accelerated,
                });
                groups.len() - 1
            })
        });
        groups[group].names.push(name);
    }
    groups
}

/// The machine types that Azure's `providerConfig` marks, which counts only without capabilities.
fn list_accelerated_types<'a>(revision: &ProfileRevision<'a>) -> HashSet<&'a str> {
    if !revision.spec().machine_capabilities.is_empty() {
        return HashSet::new();
    }
    revision
        .usable
        .artifacts
        .iter()
        .flat_map(|artifacts| artifacts.config.machine_types.iter())
        .filter(|entry| *entry.accelerated_networking == Some(true))
        .map(|entry| *entry.name)
        .collect()
}

/// Leaves out versions that the edits cannot reach.
fn group_image_versions<'a>(
    ProfileComparison { old, new, edits, .. }: ProfileComparison<'_, 'a>,
) -> Vec<ImageVersionGroup<'a>> {
    let name = |index: usize| {
        let version = &new.matcher.versions()[index];
        (*version.image.name, *version.version.version())
    };
    let list_keys = |index: usize| {
        Revisions::new(old.image_version(old.versions[&name(index)]), new.image_version(index))
            .map(version_key)
    };
    let kept = new.versions.iter().filter(|(key, _)| {
        edits.may_change_provider_image(**key) && old.versions.contains_key(*key)
    });
    let classes = new.matcher.classify_versions(kept.map(|(_, index)| *index), |index| {
        let previous = &old.matcher.versions()[old.versions[&name(index)]];
        (previous.class, list_keys(index), !new.image_version(index).is_inherited())
    });
    let groups = classes.iter().map(|class| {
        let index = class.indices[0];
        ImageVersionGroup {
            names: class.indices.iter().copied().map(name).collect(),
            old: old.versions[&name(index)],
            new: index,
            changed: list_keys(index).is_changed(),
        }
    });
    groups.collect()
}

fn compare_pair<'a>(
    comparison: ProfileComparison<'_, 'a>,
    machine: &MachineTypeGroup<'a>,
    version: &ImageVersionGroup<'a>,
) -> Option<Impact<'a>> {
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
    let mut change = Impact::new(detail, causes.collect());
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
) -> Vec<Impact<'a>> {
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
        let mut change = Impact::new(ImpactDetail::Default, causes);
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
