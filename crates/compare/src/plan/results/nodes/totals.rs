//! What the headline reports about nodes.

use std::collections::BTreeSet;

use cpcap_base::model::cron::Recurrence;
use cpcap_gardener::nodes::{HibernationKind, NodeAction, NodeRange, PoolRemoval, WakeUp};

use super::{NodePlan, PlannedHibernation, PlannedPool, ShootPlan};

#[derive(Clone, Debug, Default)]
pub struct NodeTotals {
    pub replaced: NodeRange,
    pub updated_in_place: NodeRange,
    /// The replaced and updated nodes that probably have their new versions from maintenance.
    pub followed: NodeRange,
    /// The nodes that shrinking pools lose. Removed pools and hibernations are counted separately.
    pub removed: NodeRange,
    /// The pools whose nodes may be replaced.
    pub unknown_pools: usize,
    pub removed_pools: Vec<RemovedPoolName>,
    /// The Shoots whose running nodes get a `NoExecute` taint, as `namespace/name`.
    pub tainted: BTreeSet<String>,
    /// The Shoots that hibernate at once, as `namespace/name`.
    pub hibernated: Vec<String>,
    /// The Shoots that get a schedule with additional downtime.
    pub scheduled: Vec<ScheduledShoot>,
}

#[derive(Clone, Debug)]
pub struct RemovedPoolName {
    pub shoot: String,
    pub pool: String,
    pub is_scaled_to_zero: bool,
}

impl RemovedPoolName {
    pub fn new(shoot: &ShootPlan<'_>, removal: &PoolRemoval) -> Self {
        Self {
            shoot: shoot.item.object.qualified(),
            pool: removal.name.clone(),
            is_scaled_to_zero: removal.is_scaled_to_zero,
        }
    }
}

#[derive(Clone, Debug)]
pub struct ScheduledShoot {
    pub shoot: String,
    pub recurrence: Recurrence,
    /// Whether a schedule wakes it.
    pub wakes: bool,
}

impl NodeTotals {
    pub(crate) fn is_disruptive(&self) -> bool {
        self.drains()
            || !self.removed_pools.is_empty()
            || !self.tainted.is_empty()
            || !self.hibernated.is_empty()
            || !self.scheduled.is_empty()
    }

    /// Whether nodes are known to be replaced, updated in place or removed.
    pub fn drains(&self) -> bool {
        [self.replaced, self.updated_in_place, self.removed].iter().any(|range| range.maximum > 0)
    }

    /// Whether maintenance has probably replaced or updated all of these nodes already.
    pub fn follows_maintenance(&self) -> bool {
        let updated = self.replaced.maximum.saturating_add(self.updated_in_place.maximum);
        updated > 0 && self.followed.maximum == updated
    }

    pub fn add_hibernation(&mut self, planned: PlannedHibernation<'_>) {
        let shoot = planned.shoot.item.object.qualified();
        match planned.change.kind {
            HibernationKind::Now => self.hibernated.push(shoot),
            HibernationKind::Scheduled { recurrence, .. } => self.scheduled.push(ScheduledShoot {
                shoot,
                recurrence,
                wakes: planned.change.wake != WakeUp::Never,
            }),
            HibernationKind::Moved { .. }
            | HibernationKind::LessOften
            | HibernationKind::Unscheduled => {}
        }
    }

    pub fn merge(&mut self, other: &Self) {
        self.replaced += other.replaced;
        self.updated_in_place += other.updated_in_place;
        self.followed += other.followed;
        self.removed += other.removed;
        self.unknown_pools += other.unknown_pools;
        self.removed_pools.extend_from_slice(&other.removed_pools);
        self.tainted.extend(other.tainted.iter().cloned());
        self.hibernated.extend_from_slice(&other.hibernated);
        self.scheduled.extend_from_slice(&other.scheduled);
    }
}

/// Counts only nodes.
impl<'a> FromIterator<PlannedPool<'a>> for NodeTotals {
    fn from_iter<I: IntoIterator<Item = PlannedPool<'a>>>(pools: I) -> Self {
        let mut totals = Self::default();
        for PlannedPool { shoot, change, .. } in pools {
            if change.evicts_pods {
                totals.tainted.insert(shoot.item.object.qualified());
            }
            totals.removed += change.removed_nodes();
            if shoot.followed_pools.contains(&change.name) {
                totals.followed += change.nodes;
            }
            match change.action {
                NodeAction::Roll => totals.replaced += change.nodes,
                NodeAction::InPlace => totals.updated_in_place += change.nodes,
                NodeAction::Unknown => totals.unknown_pools += 1,
                NodeAction::Create | NodeAction::Delete | NodeAction::None => {}
            }
        }
        totals
    }
}

impl<'a> NodePlan<'a> {
    /// Leaves out deleted Shoots, which the headline counts instead of their nodes.
    pub(crate) fn totals(&'a self) -> NodeTotals {
        let mut totals: NodeTotals = self.pools().filter(|pool| pool.keeps_nodes()).collect();
        for plan in &self.shoots {
            for removal in &plan.removed_pools {
                totals.removed_pools.push(RemovedPoolName::new(plan, removal));
            }
            for change in &plan.hibernations {
                totals.add_hibernation(PlannedHibernation { shoot: plan, change });
            }
        }
        totals
    }
}
