//! Lets the unchanged children with equal overrides share their merged profiles.

use std::collections::HashMap;
use std::sync::{Arc, OnceLock};

use crate::analysis::Snapshot;
use crate::analysis::landscape::DecodedObject;
use crate::analysis::landscape::pairing::ObjectId;
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::analysis::resolution::equal_children::{EqualChildren, translate_place};
use crate::base::revisions::Revisions;
use crate::compare::impact::{ImageResults, ProfileRevision, SpecResults};
use crate::compare::plan::ObjectDetails;
use crate::compare::plan::pairs::joint_merges::{UnchangedChild, join_children};

/// The old and the new effective profile. Their `item` may be a sibling.
pub(super) type MergedProfiles<'a> = Arc<Revisions<EffectiveProfile<'a>>>;

pub(super) struct MergeCache<'a> {
    children: Revisions<EqualChildren<'a>>,
    merged: HashMap<Revisions<ObjectId<'a>>, Option<MergedProfiles<'a>>>,
    joint: HashMap<ObjectId<'a>, MergedProfiles<'a>>,
}

impl<'a> MergeCache<'a> {
    pub(super) fn new(
        children: &[UnchangedChild<'a>],
        snapshots: &Revisions<Snapshot<'a>>,
    ) -> Self {
        let mut joint = HashMap::new();
        for merge in join_children(children, snapshots) {
            let profiles = Arc::new(merge.profiles);
            joint.extend(
                merge.children.iter().map(|child| (child.object_id(), Arc::clone(&profiles))),
            );
        }
        Self { children: Revisions::default(), merged: HashMap::new(), joint }
    }

    /// Like [`merge_profiles`], but reuses the result for an equal child.
    pub(super) fn merge(
        &mut self,
        items: Revisions<&'a DecodedObject<'a>>,
        snapshots: &Revisions<Snapshot<'a>>,
    ) -> Option<MergedProfiles<'a>> {
        if let Some(profiles) = self.joint.get(&items.new.object_id()) {
            return Some(Arc::clone(profiles));
        }
        let key = Revisions::from_fn(|side| {
            let snapshot = &snapshots[side];
            self.children[side]
                .find_first(items[side], snapshot.parents(), snapshot.sources)
                .object_id()
        });
        self.merged.entry(key).or_insert_with(|| merge_profiles(items, snapshots)).clone()
    }
}

/// Returns `None` for a Shoot, or if a parent is missing.
pub(super) fn merge_profiles<'a>(
    items: Revisions<&'a DecodedObject<'a>>,
    snapshots: &Revisions<Snapshot<'a>>,
) -> Option<MergedProfiles<'a>> {
    items
        .zip(snapshots.as_ref())
        .map(|(item, snapshot)| {
            EffectiveProfile::new(item, snapshot.parents(), snapshot.sources)?.ok()
        })
        .transpose()
        .map(Arc::new)
}

/// What is computed once for each [`MergedProfiles`].
#[derive(Default)]
pub(super) struct MergeResults<'a> {
    pub revisions: OnceLock<Revisions<ProfileRevision<'a>>>,
    pub spec: SpecResults<'a>,
    pub images: ImageResults<'a>,
}

/// Moves the locations in the child that was merged to the equal child `item`.
pub(super) fn translate_places(
    details: &mut ObjectDetails<'_>,
    merged: &DecodedObject<'_>,
    item: &DecodedObject<'_>,
) {
    let mut places = Vec::new();
    for change in &mut details.changes {
        places.extend([&mut change.old, &mut change.new]);
    }
    for risk in &mut details.risks {
        places.push(&mut risk.place);
        places.extend(risk.release.as_mut().map(|release| &mut release.place));
    }
    places.extend(details.releases.iter_mut().map(|release| &mut release.place));
    for place in places.into_iter().flatten() {
        translate_place(place, merged, item);
    }
}
