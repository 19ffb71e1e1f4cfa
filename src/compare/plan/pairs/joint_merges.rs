//! Merges the unchanged children that differ only in the machine types they add into one profile.
//!
//! A Shoot does not depend on the types that it does not use. And a type with the capabilities of an
//! inherited one changes no result for the profile, except that its name joins some lists. So each
//! child gets the joint results, without the names of its siblings.

use std::collections::{HashMap, HashSet};

use crate::analysis::Snapshot;
use crate::analysis::landscape::DecodedObject;
use crate::analysis::messages::group_by_key;
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::analysis::resolution::equal_children::EqualChildren;
use crate::analysis::resolution::parents::{ParentProfile, as_namespaced};
use crate::base::model::cursor::Cursor;
use crate::base::model::namespaced::NamespacedCloudProfile;
use crate::base::revisions::Revisions;
use crate::compare::impact::ObjectImpact;
use crate::compare::plan::pairs::siblings::UnchangedChild;
use crate::gardener::apply::field_at;
use crate::gardener::matching::Matcher;

pub(super) struct JointMerge<'a> {
    /// Not empty.
    pub children: Vec<&'a DecodedObject<'a>>,
    /// The spec of the first child, with the machine types of all.
    pub spec: NamespacedCloudProfile<'a>,
}

fn list_own_types<'a>(item: &'a DecodedObject<'_>) -> Vec<(&'a str, Cursor<'a>)> {
    field_at(item.cursor(), "spec.machineTypes")
        .list(|entry| (*entry.field("name").string(), entry))
        .value
}

fn list_used_types<'a>(shoot: &'a DecodedObject<'_>) -> Vec<&'a str> {
    field_at(shoot.cursor(), "spec.provider.workers")
        .list(|pool| *field_at(pool, "machine.type").string())
        .value
}

pub(super) fn join_children<'a>(
    children: &[UnchangedChild<'a>],
    snapshots: &Revisions<Snapshot<'a>>,
) -> Vec<JointMerge<'a>> {
    let mut equal = Revisions::from_fn(|_| EqualChildren::ignoring_machine_types());
    let keyed = children
        .iter()
        .filter(|child| child.may_share() && !list_own_types(child.items.new).is_empty())
        .map(|child| {
            let first = Revisions::from_fn(|side| {
                let snapshot = &snapshots[side];
                equal[side]
                    .find_first(child.items.new, snapshot.parents(), snapshot.sources)
                    .object_id()
            });
            ((first.old, first.new), child)
        });
    let groups = group_by_key(keyed).into_iter().filter(|(_, group)| group.len() > 1);
    groups.filter_map(|(_, group)| join_group(&group, snapshots)).collect()
}

fn join_group<'a>(
    group: &[&UnchangedChild<'a>],
    snapshots: &Revisions<Snapshot<'a>>,
) -> Option<JointMerge<'a>> {
    let parents = snapshots
        .as_ref()
        .map(|snapshot| snapshot.parent_of(group[0].items.new).ok())
        .transpose()?;
    // Other definitions would give the children's own types other defaults.
    let definitions =
        parents.map(|parent| field_at(parent.item.cursor(), "spec.machineCapabilities"));
    if definitions.into_iter().any(Cursor::is_set) && !definitions.old.same_as(definitions.new) {
        return None;
    }
    let mut children = select_independent(group, parents);
    let spec = join_specs(&children)?;
    let novel = find_novel_types(&Revisions::from_fn(|side| {
        EffectiveProfile::merge_child(
            children[0],
            &spec,
            parents[side],
            snapshots[side].parents(),
            None,
        )
    }));
    children.retain(|child| list_own_types(child).iter().all(|(name, _)| !novel.contains(name)));
    Some(JointMerge { spec: join_specs(&children)?, children })
}

fn join_specs<'a>(children: &[&'a DecodedObject<'a>]) -> Option<NamespacedCloudProfile<'a>> {
    let mut joint = as_namespaced(children.first()?)?.clone();
    let mut seen = HashSet::new();
    let types = children
        .iter()
        .filter_map(|child| child.body.profile())
        .flat_map(|spec| spec.machine_types.iter());
    joint.spec.machine_types.value =
        types.filter(|entry| seen.insert(*entry.name)).cloned().collect();
    Some(joint)
}

/// Leaves out a child whose type has another meaning for the parent or a sibling, or whose Shoot
/// would find a type that only a sibling has.
fn select_independent<'a>(
    group: &[&UnchangedChild<'a>],
    parents: Revisions<&ParentProfile<'a>>,
) -> Vec<&'a DecodedObject<'a>> {
    let mut inherited = HashSet::new();
    for parent in parents {
        inherited.extend(parent.profile.machine_types.iter().map(|entry| *entry.name));
        for zone in parent.profile.regions.iter().flat_map(|region| region.zones.iter()) {
            inherited.extend(zone.unavailable_machine_types.iter().map(|name| name.value));
        }
    }
    // The first definition of each name counts.
    let added = group.iter().rev().flat_map(|child| list_own_types(child.items.new));
    let added: HashMap<_, _> = added.filter(|(name, _)| !inherited.contains(name)).collect();
    let is_independent = |child: &&&UnchangedChild<'a>| {
        let own = list_own_types(child.items.new);
        let mut used =
            child.users.iter().flat_map(|user| [user.old, user.new]).flat_map(list_used_types);
        own.iter().all(|(name, entry)| added.get(name).is_some_and(|first| first.same_as(*entry)))
            && used.all(|name| {
                !added.contains_key(name) || own.iter().any(|(other, _)| *other == name)
            })
    };
    group.iter().filter(is_independent).map(|child| child.items.new).collect()
}

/// Returns the added types that no inherited type resembles in both revisions.
fn find_novel_types<'a>(profiles: &Revisions<EffectiveProfile<'a>>) -> HashSet<&'a str> {
    let traits = profiles.as_ref().map(|effective| {
        let matcher = Matcher::new(&effective.profile);
        let machines = matcher.machines().iter();
        machines
            .map(|machine| {
                (
                    *machine.machine_type.name,
                    (machine.class, *machine.machine_type.usable != Some(false)),
                )
            })
            .collect::<HashMap<_, _>>()
    });
    let describe = |name: &str| traits.as_ref().map(|traits| traits.get(name).copied());
    let names = profiles.new.profile.machine_types.iter().map(|entry| entry.name);
    let inherited: HashSet<_> =
        names.clone().filter(|name| name.span.is_elsewhere()).map(|name| describe(*name)).collect();
    names.map(|name| *name).filter(|name| !inherited.contains(&describe(name))).collect()
}

/// Removes the machine types that `merged` has only for the siblings of `child`.
pub(super) fn remove_sibling_types(
    impact: &mut ObjectImpact<'_>,
    merged: &EffectiveProfile<'_>,
    child: &DecodedObject<'_>,
) {
    let names = merged.profile.machine_types.iter().map(|entry| entry.name);
    let mut foreign: HashSet<&str> =
        names.filter(|name| !name.span.is_elsewhere()).map(|name| *name).collect();
    for (name, _) in list_own_types(child) {
        foreign.remove(name);
    }
    impact.changes.retain_mut(|change| {
        let has_types = !change.machine_types.is_empty();
        change.machine_types.retain(|name| !foreign.contains(name));
        change.machine_types.shrink_to_fit();
        !(has_types && change.machine_types.is_empty())
    });
    let Some(profile) = &mut impact.profile else { return };
    let own = profile.machine_types.iter().filter(|name| !foreign.contains(name.as_str()));
    profile.machine_types = own.cloned().collect();
    let causes = impact.risks.iter_mut().filter_map(|risk| risk.release.as_mut());
    for release in impact.releases.iter_mut().chain(causes) {
        release.machine_types.retain(|name| !foreign.contains(name));
        release.profile = profile.clone();
    }
}
