//! Compares the unchanged children of changed CloudProfiles.

use crate::analysis::Snapshot;
use crate::analysis::forecast::{ProfileEdits, ProfileEditsCache};
use crate::analysis::landscape::DecodedObject;
use crate::analysis::merged::{MergeSharing, visit_merged};
use crate::analysis::messages::group_by_key;
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::analysis::resolution::equal_children::translate_place;
use crate::analysis::resolution::parents::{ParentProfile, as_namespaced};
use crate::base::pool::Detach as _;
use crate::base::revisions::Revisions;
use crate::base::threads;
use crate::compare::impact::{
    CompareOptions, ObjectImpact, ProfileRevision, ReferencingShoot, SharedResults, SpecResults,
    profile_changes,
};
use crate::compare::plan::fields::field_edits::add_field_edits;
use crate::compare::plan::pairs::siblings::SiblingResults;
use crate::compare::plan::{ChangeState, ChangedObject};

/// Fewer equal children than this are not worth a thread.
const CHILDREN_PER_TASK: usize = 8;

pub(super) struct UnchangedChild<'a> {
    pub items: Revisions<&'a DecodedObject<'a>>,
    /// The Shoots that reference it in both revisions.
    pub users: Vec<ReferencingShoot<'a>>,
    /// Whether another object of the same revision has this kind and name.
    pub has_namesake: bool,
}

/// The unchanged children of one parent.
pub(super) struct Family<'a> {
    snapshots: &'a Revisions<Snapshot<'a>>,
    /// Each with the edits that reach it.
    children: Vec<(UnchangedChild<'a>, ProfileEdits<'a>)>,
    siblings: SiblingResults<'a>,
}

/// `None` if the change does not affect the child.
type ChildResult<'a> = Option<ChangedObject<'a>>;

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
        let parents: Revisions<&ParentProfile<'a>> = parents.transpose()?;
        let edits = edits.compare_objects(child.items, parents.map(|parent| Some(parent.item)));
        Some((parents.map(|parent| parent.item.object_id()), (parents, (child, edits))))
    });
    let build = |(_, group): (_, Vec<(_, _)>)| {
        let (parents, children): (Vec<Revisions<&ParentProfile<'a>>>, _) =
            group.into_iter().unzip();
        Family { snapshots, children, siblings: SiblingResults::new(parents[0]) }
    };
    group_by_key(keyed).into_iter().map(build).collect()
}

impl<'a> Family<'a> {
    /// Adds the children that the change affects to `objects`.
    pub(super) fn compare(&'a self, objects: &mut Vec<ChangedObject<'a>>, options: CompareOptions) {
        let compared = visit_merged(
            [&self.snapshots.old, &self.snapshots.new],
            &self.children,
            |(child, _)| [Some(child.items.old), Some(child.items.new)],
            MergeSharing::EqualChildren,
            |[old, new], group| match Revisions::new(old, new).transpose() {
                Some(profiles) => self.compare_equal(group, profiles, options),
                None => group.iter().map(|_| None).collect(),
            },
        );
        objects.extend(compared.into_iter().flatten());
    }

    /// `profiles` are those of the first child in `group`.
    fn compare_equal(
        &'a self,
        group: &[&'a (UnchangedChild<'a>, ProfileEdits<'a>)],
        profiles: Revisions<&EffectiveProfile<'a>>,
        options: CompareOptions,
    ) -> Vec<ChildResult<'a>> {
        let now = options.now;
        let (first, edits) = group[0];
        let siblings = &self.siblings;
        let merge = || merge_profiles(first.items, self.snapshots);
        let images = siblings.find_images(profiles, merge, edits, now);
        let matchers = Revisions::from_fn(|side| match images {
            Some(images) => images.matchers[side].share_with(&profiles[side].profile),
            None => siblings.parent_matchers[side].inherit(&profiles[side].profile),
        });
        let Revisions { old, new } =
            Revisions::from_fn(|side| ProfileRevision::new(profiles[side], &matchers[side], now));
        let shared = SharedResults {
            spec: Some(&SpecResults::default()),
            images: images.map(|images| &images.results),
            provider: siblings.find_provider_results(profiles),
        };
        if edits.may_change_images() && !profiles.new.inherits_all_pairs() {
            siblings.share_hardware(Revisions::new(&old, &new));
        }
        threads::map_each(group, CHILDREN_PER_TASK, |(child, _)| {
            let item = child.items.new;
            let mut impact = profile_changes(&old, &new, edits, &child.users, shared, options);
            if !item.is_same_object(first.items.new) {
                translate_places(&mut impact, first.items.new, item);
            }
            let mut object = ChangedObject::new(item, ChangeState::Same, child.has_namesake);
            object.set_impact(impact.detach(&self.snapshots.new.text));
            add_field_edits(&mut object, first.items, Some(profiles.new));
            object.has_impact().then_some(object)
        })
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
    places.extend(impact.losses.iter_mut().map(|loss| &mut loss.place));
    for place in places.into_iter().flatten() {
        translate_place(place, merged, item);
    }
}
