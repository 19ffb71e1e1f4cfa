//! The harm that a change does to existing Shoots.

use super::{AffectedPool, ImpactEntry};
use crate::base::config::risk::RiskKind;
use crate::base::model::time::Time;
use crate::base::source::Place;

/// The harm that an impact does to the Shoots in [`Impact::pools`](super::Impact::pools).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Risk {
    /// The kind of harm.
    pub kind: RiskKind,
    /// The expiration date after which it occurs. `None` means immediately, or in the next
    /// maintenance window.
    pub date: Option<Time>,
}

impl Risk {
    /// Returns whether the harm occurs at or before `deadline`.
    #[must_use]
    pub fn occurs_by(self, deadline: Time) -> bool {
        self.date.is_none_or(|date| date <= deadline)
    }
}

/// A way in which some Shoots are worse off after a change.
#[derive(Clone, Debug)]
pub(crate) struct ShootRisk<'a> {
    pub kind: RiskKind,
    /// The expiration date after which it occurs. `None` means immediately, or in the next
    /// maintenance window.
    pub date: Option<Time>,
    /// What happens, without the names of Shoots, pools or regions.
    pub effect: String,
    /// Why it happens, such as the rejection of an update.
    pub reason: Option<String>,
    /// The profile entries involved, most specific first. The edit to one of them is the cause.
    pub entries: Vec<ImpactEntry<'a>>,
    /// The location to look at in the new revision.
    pub place: Option<Place>,
    pub pools: Vec<AffectedPool<'a>>,
}
