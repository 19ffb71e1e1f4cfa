//! The harm that a change does to existing Shoots.

use std::sync::Arc;

use super::{AffectedPool, ImpactEntry};
use crate::analysis::forecast::Regression;
use crate::base::config::risk::RiskKind;
use crate::base::model::time::Time;
use crate::base::source::Place;
use crate::gardener::maintenance::{Cluster, MaintainedPool};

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

/// A regression of one worker pool, or of a whole Shoot.
pub(super) struct PoolRegression<'a> {
    pub regression: Regression<'a>,
    pub affected: AffectedPool<'a>,
    /// The Shoot's current versions.
    pub cluster: Arc<Cluster<'a>>,
    /// Whether the change also edits the Shoot.
    pub is_edited: bool,
}

impl<'a> PoolRegression<'a> {
    pub(crate) fn pool(&self) -> Option<&MaintainedPool<'a>> {
        self.cluster.pools.get(self.regression.pool?)
    }
}
