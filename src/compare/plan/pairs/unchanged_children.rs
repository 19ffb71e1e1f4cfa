//! Compares the unchanged children of changed CloudProfiles.
//!
//! A merged profile owns all entries of its parent. So each batch of children has a single copy of
//! the parent, into which one child after another is merged. The results do not refer to it.

use std::collections::HashMap;
use std::sync::OnceLock;

use crate::analysis::Snapshot;
use crate::analysis::forecast::{ProfileEdits, ProfileEditsCache};
use crate::analysis::landscape::DecodedObject;
use crate::analysis::landscape::pairing::ObjectId;
use crate::analysis::messages::group_by_key;
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::analysis::resolution::equal_children::{EqualChildren, translate_place};
use crate::analysis::resolution::parents::{ParentProfile, as_namespaced};
use crate::base::model::namespaced::NamespacedCloudProfile;
use crate::base::model::time::Time;
use crate::base::revisions::Revisions;
use crate::base::sort::StableSort as _;
use crate::base::threads;
use crate::compare::impact::{
    ObjectImpact, ProfileRevision, SharedResults, SpecResults, profile_changes,
};
use crate::compare::plan::fields::field_edits::add_field_edits;
use crate::compare::plan::pairs::joint_merges::{join_children, remove_sibling_types};
use crate::compare::plan::pairs::siblings::{SiblingResults, UnchangedChild, has_provider_config};
use crate::compare::plan::{ChangeState, ChangedObject, DanglingReferences, ObjectDetails};

/// More batches than threads even out their running times.
const BATCHES_PER_PARENT: usize = 2 * threads::MOST;

/// The unchanged children of one parent.
pub(super) struct Family<'a> {
    snapshots: &'a Revisions<Snapshot<'a>>,
    parents: Revisions<&'a ParentProfile<'a>>,
    merges: Vec<ChildMerge<'a>>,
    /// Ordered by merge.
    members: Vec<FamilyMember<'a>>,
    siblings: SiblingResults<'a>,
}

struct FamilyMember<'a> {
    child: UnchangedChild<'a>,
    /// An index into [`Family::merges`].
    merge: usize,
    /// The text that its results refer to.
    text: OnceLock<Box<str>>,
    /// See [`Family::add_profiles`].
    profiles: OnceLock<Option<Box<Revisions<EffectiveProfile<'a>>>>>,
}

/// The merge of one child, or of several that are equal or joined.
struct ChildMerge<'a> {
    /// The first child.
    items: Revisions<&'a DecodedObject<'a>>,
    specs: Revisions<&'a NamespacedCloudProfile<'a>>,
    /// Replaces `specs` if the children are joined.
    joint_spec: Option<NamespacedCloudProfile<'a>>,
    edits: ProfileEdits<'a>,
}

/// Children that one thread compares in turn.
#[derive(Clone, Copy)]
pub(super) struct ChildBatch<'a> {
    family: &'a Family<'a>,
    members: &'a [FamilyMember<'a>],
}

/// Leaves out a child whose parent is missing in a revision.
pub(super) fn group_by_parent<'a>(
    children: Vec<UnchangedChild<'a>>,
    snapshots: &'a Revisions<Snapshot<'a>>,
    edits: &mut ProfileEditsCache<'a>,
) -> Vec<Family<'a>> {
    let keyed = children.into_iter().filter_map(|child| {
        let parents = child.items.zip(snapshots.as_ref()).map(|(item, snapshot)| {
            Some(snapshot.parents().find(item, as_namespaced(item)?, snapshot.sources)?.parent)
        });
        let parents = parents.transpose()?;
        Some((parents.map(|parent| parent.item.object_id()), (parents, child)))
    });
    let build = |(_, group): (_, Vec<(_, _)>)| {
        let (parents, children): (Vec<_>, _) = group.into_iter().unzip();
        Family::new(parents[0], children, snapshots, edits)
    };
    group_by_key(keyed).into_iter().map(build).collect()
}

impl<'a> Family<'a> {
    fn new(
        parents: Revisions<&'a ParentProfile<'a>>,
        mut children: Vec<UnchangedChild<'a>>,
        snapshots: &'a Revisions<Snapshot<'a>>,
        edits: &mut ProfileEditsCache<'a>,
    ) -> Self {
        // Only a child with a `providerConfig` passes on a copy of the parent's.
        children.stable_sort_by_key(|child| has_provider_config(child.items.new));
        let mut first_joined = HashMap::new();
        let mut joint_specs = HashMap::new();
        for joint in join_children(&children, snapshots) {
            let first = Revisions::both(joint.children[0].object_id());
            first_joined.extend(joint.children.iter().map(|child| (child.object_id(), first)));
            joint_specs.insert(first, joint.spec);
        }
        let mut equal: Revisions<EqualChildren<'a>> = Revisions::default();
        let mut find_first = |child: &UnchangedChild<'a>| -> Revisions<ObjectId<'a>> {
            if !child.may_share() {
                return child.items.map(DecodedObject::object_id);
            }
            first_joined.get(&child.items.new.object_id()).copied().unwrap_or_else(|| {
                Revisions::from_fn(|side| {
                    let snapshot = &snapshots[side];
                    let item = child.items[side];
                    equal[side].find_first(item, snapshot.parents(), snapshot.sources).object_id()
                })
            })
        };
        let keyed = children.into_iter().map(|child| (find_first(&child), child));
        let mut merges = Vec::new();
        let mut members = Vec::new();
        for (first, group) in group_by_key(keyed) {
            let items = group[0].items;
            let Some(specs) = items.map(as_namespaced).transpose() else { continue };
            let merge = merges.len();
            merges.push(ChildMerge {
                items,
                specs,
                joint_spec: joint_specs.remove(&first),
                edits: edits.compare_objects(items, parents.map(|parent| Some(parent.item))),
            });
            let to_member = |child| FamilyMember {
                child,
                merge,
                text: OnceLock::new(),
                profiles: OnceLock::new(),
            };
            members.extend(group.into_iter().map(to_member));
        }
        Self { snapshots, parents, merges, members, siblings: SiblingResults::new(parents) }
    }

    pub(super) fn split_into_batches(&'a self) -> impl Iterator<Item = ChildBatch<'a>> {
        let size = self.members.len().div_ceil(BATCHES_PER_PARENT).max(1);
        self.members.chunks(size).map(|members| ChildBatch { family: self, members })
    }

    /// Sets [`ChangedObject::profiles`] for the members among `objects`. Each takes a copy of the
    /// parent.
    pub(super) fn add_profiles(&'a self, objects: &mut [ChangedObject<'a>]) {
        let members: HashMap<_, _> = self
            .members
            .iter()
            .map(|member| (member.child.items.new.object_id(), member))
            .collect();
        for object in objects {
            if let Some(member) = members.get(&object.item.object_id()) {
                let merge = || merge_profiles(member.child.items, self.snapshots).map(Box::new);
                let profiles = member.profiles.get_or_init(merge).as_deref();
                object.profiles = profiles.map(|Revisions { old, new }| [old, new]);
            }
        }
    }

    fn merge(
        &self,
        merge: &ChildMerge<'a>,
        previous: Option<Revisions<EffectiveProfile<'a>>>,
    ) -> Revisions<EffectiveProfile<'a>> {
        let mut previous = previous.map(|profiles| profiles.map(Some)).unwrap_or_default();
        Revisions::from_fn(|side| {
            EffectiveProfile::merge_child(
                merge.items[side],
                merge.joint_spec.as_ref().unwrap_or(merge.specs[side]),
                self.parents[side],
                self.snapshots[side].parents(),
                previous[side].take(),
            )
        })
    }
}

impl<'a> ChildBatch<'a> {
    /// Returns the children that the change affects, without their [`ChangedObject::profiles`].
    pub(super) fn compare(self, now: Time) -> Vec<(ChangedObject<'a>, ObjectDetails<'a>)> {
        let mut affected = Vec::new();
        let mut previous = None;
        for members in self.members.chunk_by(|first, second| first.merge == second.merge) {
            let merge = &self.family.merges[members[0].merge];
            let profiles = self.family.merge(merge, previous.take());
            affected.extend(Self { members, ..self }.compare_merged(merge, &profiles, now));
            previous = Some(profiles);
        }
        affected
    }

    /// All members use `merge`, which yields `profiles`.
    fn compare_merged(
        self,
        merge: &'a ChildMerge<'a>,
        profiles: &Revisions<EffectiveProfile<'a>>,
        now: Time,
    ) -> Vec<(ChangedObject<'a>, ObjectDetails<'a>)> {
        let siblings = &self.family.siblings;
        let images =
            siblings.find_images(profiles, || self.family.merge(merge, None), &merge.edits, now);
        let matchers = Revisions::from_fn(|side| match images {
            Some(images) => images.matchers[side].share_with(&profiles[side].profile),
            None => siblings.parent_matchers[side].inherit(&profiles[side].profile),
        });
        let Revisions { old, new } =
            Revisions::from_fn(|side| ProfileRevision::new(&profiles[side], &matchers[side], now));
        let shared = SharedResults {
            spec: Some(&SpecResults::default()),
            images: images.map(|images| &images.results),
            provider: siblings.find_provider_results(profiles),
        };
        let compare = |member: &'a FamilyMember<'a>| {
            let item = member.child.items.new;
            let mut impact =
                profile_changes(&old, &new, &merge.edits, &member.child.users, shared, now);
            if merge.joint_spec.is_some() {
                remove_sibling_types(&mut impact, &profiles.new, item);
            }
            if !item.is_same_object(merge.items.new) {
                translate_places(&mut impact, merge.items.new, item);
            }
            let mut details = ObjectDetails::from(impact.copy_text_into(&member.text));
            add_field_edits(&mut details, merge.items, Some(&profiles.new));
            let object = ChangedObject {
                item,
                state: ChangeState::Same,
                profiles: None,
                has_namesake: member.child.has_namesake,
                other: None,
                not_judged: Vec::new(),
                lost: DanglingReferences::default(),
                lacks_flavors: false,
                impacts: Vec::new(),
            };
            details.has_impact().then_some((object, details))
        };
        self.members.iter().filter_map(compare).collect()
    }
}

/// Returns `None` for a Shoot, or if a parent is missing.
pub(super) fn merge_profiles<'a>(
    items: Revisions<&'a DecodedObject<'a>>,
    snapshots: &Revisions<Snapshot<'a>>,
) -> Option<Revisions<EffectiveProfile<'a>>> {
    let merge = |(item, snapshot): (_, &Snapshot<'a>)| {
        EffectiveProfile::new(item, snapshot.parents(), snapshot.sources)?.ok()
    };
    items.zip(snapshots.as_ref()).map(merge).transpose()
}

/// Moves the locations in the child that was merged to the equal child `item`.
fn translate_places(
    impact: &mut ObjectImpact<'_>,
    merged: &DecodedObject<'_>,
    item: &DecodedObject<'_>,
) {
    let mut places = Vec::new();
    for change in &mut impact.changes {
        places.extend([&mut change.old, &mut change.new]);
    }
    for risk in &mut impact.risks {
        places.push(&mut risk.place);
        places.extend(risk.release.as_mut().map(|release| &mut release.place));
    }
    places.extend(impact.releases.iter_mut().map(|release| &mut release.place));
    for place in places.into_iter().flatten() {
        translate_place(place, merged, item);
    }
}
