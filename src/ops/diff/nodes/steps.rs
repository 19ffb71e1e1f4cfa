//! Arranges the plan for a report: its steps, its risks and its totals.

use std::collections::{HashMap, HashSet};

use super::{NodePlan, ShootEvent, ShootPlan};
use crate::analysis::impact::AffectedPool;
use crate::analysis::landscape::DecodedObject;
use crate::base::config::risk::RiskKind;
use crate::gardener::nodes::{CauseKind, NodeAction, NodeRange, NodeTiming, PoolChange};

/// From this number of Shoots on, the same edit in each of them is one step.
const FLEET_SIZE: usize = 4;

#[derive(Clone, Copy, Debug)]
pub(crate) struct PlannedPool<'a> {
    pub shoot: &'a ShootPlan<'a>,
    pub change: &'a PoolChange,
}

/// One entry of the plan.
#[derive(Debug)]
pub(crate) enum NodeStep<'a> {
    /// The action of a pool, or the restart of its kubelet.
    Action(PlannedPool<'a>),
    /// The same action in several Shoots, caused by the same edit in each.
    FleetAction(Vec<PlannedPool<'a>>),
    /// The same action in the pools that a profile reaches.
    ProfileAction(Vec<PlannedPool<'a>>),
    Resize(PlannedPool<'a>),
    Hibernated(&'a ShootPlan<'a>),
}

/// An effect on nodes that the manifests do not ask for, or that needs approval.
#[derive(Debug)]
pub(crate) enum NodeRisk<'a> {
    /// The deleted and the created Shoot.
    RenamedShoot([&'a ShootPlan<'a>; 2]),
    /// The deleted and the created pool.
    RenamedPool(PlannedPool<'a>, PlannedPool<'a>),
    ShrinkingZone(PlannedPool<'a>),
    ProfileRollout(Vec<PlannedPool<'a>>),
    Replacement(Vec<PlannedPool<'a>>),
}

/// What the headline reports.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct NodeTotals {
    pub replaced: NodeRange,
    pub updated_in_place: NodeRange,
    pub removed: NodeRange,
    /// The pools whose nodes may be replaced.
    pub unknown_pools: usize,
}

impl NodeTotals {
    pub(crate) fn is_disruptive(&self) -> bool {
        let ranges = [self.replaced, self.updated_in_place, self.removed];
        self.unknown_pools > 0 || ranges.iter().any(|range| range.maximum > 0)
    }

    pub(crate) fn merge(&mut self, other: Self) {
        self.replaced += other.replaced;
        self.updated_in_place += other.updated_in_place;
        self.removed += other.removed;
        self.unknown_pools += other.unknown_pools;
    }
}

impl<'a> FromIterator<PlannedPool<'a>> for NodeTotals {
    fn from_iter<I: IntoIterator<Item = PlannedPool<'a>>>(pools: I) -> Self {
        let mut totals = Self::default();
        for PlannedPool { change, .. } in pools {
            totals.removed += change.removed_nodes();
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

impl<'a> PlannedPool<'a> {
    /// Whether the action would not happen without the change of the profile.
    pub(crate) fn is_caused_by_profile(self) -> bool {
        let mut causes = self.change.action_causes().peekable();
        self.shoot.changed_profile.is_some()
            && causes.peek().is_some()
            && causes.all(|cause| cause.is_in_profile)
    }

    /// Whether the pool's nodes are drained, or may be, to bring them up to date.
    pub(crate) fn may_replace_nodes(self) -> bool {
        (self.change.updates_nodes() || self.change.action == NodeAction::Unknown)
            && self.change.nodes.maximum > 0
    }

    /// Whether added zones take running nodes from a zone, although neither bound is lowered.
    fn shrinks_zone(self) -> bool {
        let [before, after] = self.change.sizes();
        let mut causes = self.change.size_causes();
        causes.any(|cause| matches!(cause.kind, CauseKind::ZonesAdded(_)))
            && self.change.removed_nodes().minimum > 0
            && after.minimum >= before.minimum
            && after.maximum >= before.maximum
    }

    pub(crate) fn affected_pool(self) -> AffectedPool<'a> {
        AffectedPool {
            pool: &self.change.name,
            ..AffectedPool::whole(self.shoot.item)
        }
    }
}

impl<'a> ShootPlan<'a> {
    pub(crate) fn planned_pools(&'a self) -> impl Iterator<Item = PlannedPool<'a>> {
        let changes = self.pools.iter();
        changes.map(move |change| PlannedPool {
            shoot: self,
            change,
        })
    }
}

impl<'a> NodePlan<'a> {
    pub(crate) fn pools(&'a self) -> impl Iterator<Item = PlannedPool<'a>> {
        self.shoots.iter().flat_map(ShootPlan::planned_pools)
    }

    /// Returns the steps, with the most disruptive Shoots first, and the risks.
    ///
    /// A rollout that a profile causes is only a risk, so that it is reported once.
    pub(crate) fn arrange_steps(&'a self) -> (Vec<NodeStep<'a>>, Vec<NodeRisk<'a>>) {
        let mut risks: Vec<_> = (self.renamed_shoots.iter())
            .map(|pair| NodeRisk::RenamedShoot(pair.map(|index| &self.shoots[index])))
            .collect();
        let mut steps = Vec::new();
        let mut grouped = HashSet::new();
        for pools in self.group_actions() {
            let first = pools[0];
            if !first.is_caused_by_profile() && count_shoots(&pools) < FLEET_SIZE {
                continue;
            }
            grouped.extend(
                pools
                    .iter()
                    .map(|pool| (pool.shoot.item.object_id(), &pool.change.name)),
            );
            if !first.is_caused_by_profile() {
                steps.push(NodeStep::FleetAction(pools));
            } else if first.change.updates_nodes()
                && first.change.timing != NodeTiming::MaintenanceWindow
                && pools.iter().any(|pool| pool.may_replace_nodes())
            {
                risks.push(NodeRisk::ProfileRollout(pools));
            } else {
                steps.push(NodeStep::ProfileAction(pools));
            }
        }
        let mut shoots: Vec<_> = self.shoots.iter().collect();
        shoots.sort_by_cached_key(|shoot| {
            !NodeTotals::from_iter(shoot.planned_pools()).is_disruptive()
        });
        for shoot in shoots {
            match &shoot.event {
                ShootEvent::StaysHibernated => steps.push(NodeStep::Hibernated(shoot)),
                ShootEvent::Updated { renamed_pools } => {
                    add_renames(shoot, renamed_pools, &mut risks);
                }
                ShootEvent::Created | ShootEvent::Deleted { .. } => {}
            }
            for pool in shoot.planned_pools() {
                if pool.change.has_action()
                    && !grouped.contains(&(shoot.item.object_id(), &pool.change.name))
                {
                    steps.push(NodeStep::Action(pool));
                }
                if pool.change.is_resized() {
                    steps.push(NodeStep::Resize(pool));
                }
                if pool.shrinks_zone() {
                    risks.push(NodeRisk::ShrinkingZone(pool));
                }
            }
        }
        (steps, risks)
    }

    /// Groups the pools that have the same action for the same reason, in order.
    fn group_actions(&'a self) -> Vec<Vec<PlannedPool<'a>>> {
        let (mut groups, mut positions) = (Vec::<Vec<_>>::new(), HashMap::new());
        for pool in self.pools().filter(|pool| pool.change.has_action()) {
            let profile = pool
                .shoot
                .changed_profile
                .filter(|_| pool.is_caused_by_profile());
            let causes = pool.change.action_causes().filter(|_| profile.is_none());
            let key = (
                (
                    pool.change.action,
                    pool.change.timing,
                    pool.change.is_manual,
                ),
                matches!(pool.shoot.event, ShootEvent::Deleted { is_confirmed: true }),
                profile.map(DecodedObject::object_id),
                causes
                    .map(|cause| (&cause.field, &cause.kind))
                    .collect::<Vec<_>>(),
            );
            let position = *positions.entry(key).or_insert(groups.len());
            groups.resize_with(groups.len().max(position + 1), Vec::new);
            groups[position].push(pool);
        }
        groups
    }
}

/// Counts the Shoots of `pools`, in which the pools of each Shoot are adjacent.
pub(crate) fn count_shoots(pools: &[PlannedPool<'_>]) -> usize {
    let shoots = pools.chunk_by(|a, b| a.shoot.item.object_id() == b.shoot.item.object_id());
    shoots.count()
}

fn add_renames<'a>(shoot: &'a ShootPlan<'a>, names: &[[String; 2]], risks: &mut Vec<NodeRisk<'a>>) {
    if names.is_empty() {
        return;
    }
    let pools = shoot.planned_pools();
    let pools: HashMap<_, _> = pools.map(|pool| (&pool.change.name, pool)).collect();
    // A Shoot that hibernates or wakes has only one of the two pools in its plan.
    risks.extend(
        names.iter().filter_map(|[old, new]| {
            Some(NodeRisk::RenamedPool(*pools.get(old)?, *pools.get(new)?))
        }),
    );
}

impl<'a> NodeRisk<'a> {
    pub(crate) fn kind(&self) -> RiskKind {
        match self {
            Self::RenamedShoot(_) => RiskKind::ShootRenamed,
            Self::RenamedPool(..) => RiskKind::PoolRenamed,
            Self::ShrinkingZone(_) => RiskKind::ZoneShrinks,
            Self::ProfileRollout(_) => RiskKind::ProfileRollout,
            Self::Replacement(_) => RiskKind::NodesReplaced,
        }
    }

    pub(crate) fn affected_pools(&self) -> Vec<AffectedPool<'a>> {
        match self {
            Self::RenamedShoot([old, _]) => vec![AffectedPool::whole(old.item)],
            Self::RenamedPool(pool, _) | Self::ShrinkingZone(pool) => vec![pool.affected_pool()],
            Self::ProfileRollout(pools) | Self::Replacement(pools) => {
                pools.iter().map(|pool| pool.affected_pool()).collect()
            }
        }
    }
}
