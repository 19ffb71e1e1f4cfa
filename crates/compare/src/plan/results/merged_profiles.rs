//! Gives access to the effective profiles of a changed object, without keeping a child's merges.

use std::fmt::Debug;

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_base::revisions::Revisions;

/// A side is `None` if the object or its parent is missing in that revision.
pub type MergedProfiles<'p> = Revisions<Option<&'p EffectiveProfile<'p>>>;

/// Hides the lifetime of the snapshots, in which a result would otherwise be invariant.
pub trait MergeOnDemand: Debug + Sync {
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
