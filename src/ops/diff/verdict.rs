//! Decides whether the API server accepts a change, rejects it, or whether that is unknown.
//!
//! The rejections come from applying the change to the simulated API server in `check::apply`.

use crate::ops::diff::{ChangedObject, Diff};

/// The overall result of a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChangeVerdict {
    /// The API server would accept every object, possibly only in a particular order.
    Accepted,
    /// An object would be rejected, a profile in use is deleted, or later Shoot updates are
    /// blocked.
    Refused,
    /// Nothing is known to be rejected, but the input is insufficient to be sure.
    NotKnown,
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
