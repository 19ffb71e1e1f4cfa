//! Finds the machine types of an unchanged child that the edit of its parent leaves without an image,
//! or with one that does not boot.

use std::sync::OnceLock;

use super::projects::ProjectEffects;
use crate::analysis::forecast::ProfileEdits;
use crate::analysis::landscape::DecodedObject;
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::analysis::resolution::indexed_profile::IndexedProfile;
use crate::base::grouping::group_by_key;
use crate::base::model::time::Time;
use crate::base::revisions::Revisions;
use crate::compare::impact::ProfileRevision;
use crate::gardener::flavor_map::new_conflicts::{
    NewConflict, ProjectConflict, has_any_conflict, list_new_conflicts,
};
use crate::gardener::flavor_map::{FlavorMap, list_regions};
use crate::gardener::hardware::BootIndex;
use crate::gardener::matching::{IndexedMachineType, Matcher};

#[derive(Clone, Default)]
pub(super) struct ChildLosses {
    /// Each with its machine types.
    conflicts: Vec<(NewConflict, Vec<String>)>,
    without_image: Vec<String>,
}

/// Tells whether the parent has a pair that does not boot. Otherwise, no child inherits one.
pub(super) struct ParentConflicts<'a> {
    revisions: Option<[&'a EffectiveProfile<'a>; 2]>,
    exist: OnceLock<bool>,
}

impl<'a> ParentConflicts<'a> {
    pub(super) fn new(revisions: Option<[&'a EffectiveProfile<'a>; 2]>) -> Self {
        Self { revisions, exist: OnceLock::new() }
    }

    fn exist(&self) -> bool {
        *self.exist.get_or_init(|| {
            self.revisions.into_iter().flatten().any(|profile| {
                let indexed = IndexedProfile::new(profile);
                has_any_conflict(&indexed.build_map(list_regions(&indexed.matcher)))
            })
        })
    }
}

impl ChildLosses {
    pub(super) fn find(
        revisions: Revisions<&ProfileRevision<'_>>,
        edits: &ProfileEdits<'_>,
        parent: &ParentConflicts<'_>,
        now: Time,
    ) -> Self {
        if !edits.may_change_images() {
            return Self::default();
        }
        let unserved =
            revisions.map(|revision| list_own_types_without_image(revision.matcher, now));
        let lost = unserved.new.into_iter().filter(|name| !unserved.old.contains(name));
        Self {
            conflicts: list_conflicts(revisions, edits, parent, now),
            without_image: lost.map(str::to_owned).collect(),
        }
    }

    pub(super) fn add_to<'a>(self, effects: &mut ProjectEffects<'a>, child: &'a DecodedObject<'a>) {
        for (found, machine_types) in self.conflicts {
            let profile = child.object.qualified();
            effects.conflicts.push(ProjectConflict { profile, machine_types, found });
        }
        effects.without_image.extend(self.without_image.into_iter().map(|name| (child, name)));
    }
}

fn is_own(machine: &IndexedMachineType<'_, '_>) -> bool {
    !machine.machine_type.name.span.is_elsewhere()
}

fn list_own_types_without_image<'t>(matcher: &Matcher<'_, 't>, now: Time) -> Vec<&'t str> {
    let own = matcher.machines().iter().filter(|machine| is_own(machine) && machine.is_usable());
    let without_image = own.filter(|machine| {
        !matcher.versions().iter().enumerate().any(|(index, version)| {
            matcher.is_compatible(machine, version) && matcher.current(index, now).is_active()
        })
    });
    without_image.map(|machine| *machine.machine_type.name).collect()
}

fn list_conflicts(
    revisions: Revisions<&ProfileRevision<'_>>,
    edits: &ProfileEdits<'_>,
    parent: &ParentConflicts<'_>,
    now: Time,
) -> Vec<(NewConflict, Vec<String>)> {
    // Without versions or dates of the child, an inherited machine type fares as in the parent.
    let written = revisions.new.usable.item.body.profile();
    let mut images = written.iter().flat_map(|own| own.machine_images.iter());
    let includes_inherited =
        images.any(|image| edits.may_change_updates(*image.name)) && parent.exist();
    let is_selected = |machine: &IndexedMachineType<'_, '_>| includes_inherited || is_own(machine);
    if !revisions.new.matcher.machines().iter().any(is_selected) {
        return Vec::new();
    }
    let indexes = revisions.map(|revision| {
        let hardware = revision.usable.item.hardware(&revision.usable.profile);
        BootIndex::for_machine_types(revision.matcher, &hardware, &is_selected)
    });
    let regions = list_regions(revisions.new.matcher);
    let maps = revisions.zip(indexes.as_ref()).map(|(revision, index)| {
        let evidence = revision.usable.evidence(revision.catalog.as_ref(), index);
        FlavorMap::new(revision.matcher, evidence, regions.clone())
    });
    let is_edited = |version: (&str, &str)| edits.may_change_provider_image(version);
    let conflicts = list_new_conflicts(Some(&maps.old), &maps.new, &is_edited, now);
    group_by_key(conflicts.into_iter().map(|(found, name)| (found, name.to_owned())))
}
