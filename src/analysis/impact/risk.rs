//! The harm that a change does to existing Shoots.

use std::sync::Arc;

use super::{AffectedPool, ImpactEntry, Risk};
use crate::analysis::forecast::Regression;
use crate::analysis::messages::group_by_key;
use crate::base::config::risk::RiskKind;
use crate::base::model::time::Time;
use crate::base::sort::StableSort as _;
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
    /// Empty if the profile's Shoots are not in the input.
    pub pools: Vec<AffectedPool<'a>>,
}

impl ShootRisk<'_> {
    pub(crate) fn risk(&self) -> Risk {
        Risk { kind: self.kind, date: self.date }
    }
}

/// Unites the pools of the risks that have the same description, and puts the most severe first.
pub(crate) fn merge_risks<'a>(
    risks: impl IntoIterator<Item = ShootRisk<'a>>,
) -> Vec<ShootRisk<'a>> {
    let keyed = risks.into_iter().map(|risk| {
        let entry = risk.entries.first().cloned();
        ((risk.kind, risk.date, risk.effect.clone(), entry), risk)
    });
    let merge = |(_, risks): (_, Vec<ShootRisk<'a>>)| {
        risks.into_iter().reduce(|mut merged, risk| {
            merged.pools.extend(risk.pools);
            merged
        })
    };
    let mut risks: Vec<_> = group_by_key(keyed).into_iter().filter_map(merge).collect();
    risks.stable_sort_by_key(|risk| (risk.kind, risk.date));
    risks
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
