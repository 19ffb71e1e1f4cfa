//! The released [`ChangeVerdict`], which covers only the API server's answer. Commands decide by
//! `Summary::verdict`.

use crate::compare::impact::{AffectedPool, Impact, ImpactKind, RejectionScope};
use crate::compare::plan::{ChangeVerdict, ChangedObject, Diff};
use crate::compare::verdict::{Category, Summary};

impl From<&Summary> for ChangeVerdict {
    fn from(summary: &Summary) -> Self {
        if summary.is_rejected_by_server || summary.blocked_shoots > 0 {
            Self::Refused
        } else if summary.count(Category::Unknown) > 0 {
            Self::NotKnown
        } else {
            Self::Accepted
        }
    }
}

impl Diff<'_> {
    /// Decides the verdict of the API server, without regard to the risks and the policy.
    #[must_use]
    pub fn verdict(&self) -> ChangeVerdict {
        let breaks_shoots = |object: &ChangedObject<'_>| {
            object.is_removed_in_use() || object.broken().next().is_some()
        };
        if !self.refused.is_empty() || self.objects.iter().any(breaks_shoots) {
            ChangeVerdict::Refused
        } else if !self.unreadable.is_empty() || !self.unchecked.is_empty() || !self.open.is_empty()
        {
            ChangeVerdict::NotKnown
        } else {
            ChangeVerdict::Accepted
        }
    }
}

impl ChangedObject<'_> {
    /// The worker pools and Shoots for which every later update is rejected. The flag is set if
    /// updates end in an internal error instead, because the machine type is missing.
    pub fn broken(&self) -> impl Iterator<Item = (&AffectedPool<'_>, bool)> {
        let blocks_updates = |impact: &&Impact<'_>| match impact.rejection_scope() {
            Some(RejectionScope::EveryUpdate) => true,
            // If only the maintenance target lacks a provider image, updates still work today.
            Some(RejectionScope::Webhook) => impact.kind() != ImpactKind::Maintenance,
            Some(RejectionScope::NewPools | RejectionScope::Change) | None => false,
        };
        self.impacts.iter().filter(blocks_updates).flat_map(|impact| {
            let fails = impact.fails_updates();
            impact.pools.iter().map(move |pool| (pool, fails))
        })
    }
}
