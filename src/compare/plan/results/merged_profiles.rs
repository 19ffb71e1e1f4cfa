//! Gives access to the effective profiles of a changed object, without keeping a child's merges.

use std::fmt::Debug;

use crate::analysis::Snapshot;
use crate::analysis::landscape::DecodedObject;
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::base::revisions::Revisions;
use crate::compare::plan::{ChangedObject, ObjectDetails};

/// A side is `None` if the object or its parent is missing in that revision.
pub(crate) type MergedProfiles<'p> = Revisions<Option<&'p EffectiveProfile<'p>>>;

/// Hides the lifetime of the snapshots, in which a result would otherwise be invariant.
pub(crate) trait MergeOnDemand: Debug + Sync {
    fn merge(&self, visit: &mut dyn FnMut(MergedProfiles<'_>));
}

/// A NamespacedCloudProfile that is added or edited.
#[derive(Debug)]
pub(crate) struct ChildRevisions<'a> {
    pub items: Revisions<Option<&'a DecodedObject<'a>>>,
    pub snapshots: &'a Revisions<Snapshot<'a>>,
}

impl MergeOnDemand for ChildRevisions<'_> {
    fn merge(&self, visit: &mut dyn FnMut(MergedProfiles<'_>)) {
        let merged = Revisions::from_fn(|side| self.snapshots[side].merge(self.items[side]?));
        visit(merged.as_ref().map(|merged| merged.as_deref()?.as_ref().ok()));
    }
}

impl ObjectDetails<'_> {
    /// Calls `visit` with the effective profiles of `object`. A child is merged again for each call.
    pub(crate) fn with_profiles<R>(
        &self,
        object: &ChangedObject<'_>,
        visit: impl FnOnce(MergedProfiles<'_>) -> Option<R>,
    ) -> Option<R> {
        if let Some([old, new]) = object.profiles {
            return visit(Revisions::new(Some(old), Some(new)));
        }
        let mut visit = Some(visit);
        let mut result = None;
        self.child?.merge(&mut |profiles| result = visit.take().and_then(|visit| visit(profiles)));
        result
    }
}
