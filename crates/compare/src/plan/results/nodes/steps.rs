//! Arranges the plan for a report: its steps, and the effects that the manifests do not ask for.

use std::collections::{HashMap, HashSet};

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::grouping::group_by_key;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::nodes::{CauseKind, NodeAction, NodeTiming};

use super::{
    DeletionOutcome, NodePlan, NodeRisk, NodeTotals, PlannedHibernation, PlannedPool, ShootEvent,
    ShootPlan,
};
use crate::impact::AffectedPool;

/// From this number of Shoots on, the same edit in each of them is one step.
const FLEET_SIZE: usize = 4;

/// One entry of the plan.
#[derive(Debug)]
pub enum NodeStep<'a> {
    /// The action of a pool, or the restart of its kubelet.
    Action(PlannedPool<'a>),
    /// The same action in several Shoots, caused by the same edit in each.
    FleetAction(Vec<PlannedPool<'a>>),
    /// The same action in the pools that a profile reaches.
    ProfileAction(Vec<PlannedPool<'a>>),
    Resize(PlannedPool<'a>),
    /// The same hibernation, or change of schedules, in one or more Shoots.
    Hibernation(Vec<PlannedHibernation<'a>>),
    /// An update of a Shoot that stays hibernated.
    Hibernated(&'a ShootPlan<'a>),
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

    /// Whether the pool can still have nodes after the change.
    pub(crate) fn keeps_nodes(self) -> bool {
        !matches!(self.shoot.event, ShootEvent::Deleted(_)) && self.change.sizes().new.maximum > 0
    }

    /// Whether added zones take running nodes from a zone, although neither bound is lowered.
    fn shrinks_zone(self) -> bool {
        let Revisions { old: before, new: after } = self.change.sizes();
        let mut causes = self.change.size_causes();
        causes.any(|cause| matches!(cause.kind, CauseKind::ZonesAdded(_)))
            && self.change.removed_nodes().minimum > 0
            && after.minimum >= before.minimum
            && after.maximum >= before.maximum
    }

    pub fn affected_pool(self) -> AffectedPool<'a> {
        AffectedPool { pool: &self.change.name, ..AffectedPool::whole(self.shoot.item) }
    }
}

impl<'a> ShootPlan<'a> {
    pub(crate) fn planned_pools(&'a self) -> impl Iterator<Item = PlannedPool<'a>> {
        self.pools.iter().map(move |change| PlannedPool { shoot: self, change })
    }
}

impl<'a> NodePlan<'a> {
    pub fn pools(&'a self) -> impl Iterator<Item = PlannedPool<'a>> {
        self.shoots.iter().flat_map(ShootPlan::planned_pools)
    }

    /// Returns the steps, with the most disruptive Shoots first, and the risks.
    ///
    /// A rollout that a profile causes is only a risk, so that it is reported once.
    pub(crate) fn arrange_steps(&'a self) -> (Vec<NodeStep<'a>>, Vec<NodeRisk<'a>>) {
        let renames = self.renamed_shoots.iter().map(|positions| NodeRisk::RenamedShoot {
            deleted: &self.shoots[positions.old],
            created: &self.shoots[positions.new],
        });
        let mut risks: Vec<_> = renames.collect();
        let endangered =
            self.endangered_shoots.iter().map(|shoot| ((shoot.former_unit, shoot.new_unit), shoot));
        risks.extend(
            group_by_key(endangered).into_iter().map(|(_, shoots)| NodeRisk::Handover(shoots)),
        );
        risks.extend(self.find_rollbacks());
        risks.extend(self.find_rejected_deletions());
        let mut steps: Vec<_> =
            self.group_hibernations().into_iter().map(NodeStep::Hibernation).collect();
        let mut grouped = HashSet::new();
        for pools in self.group_actions() {
            let first = pools[0];
            if !first.is_caused_by_profile() && count_shoots(&pools) < FLEET_SIZE {
                continue;
            }
            grouped
                .extend(pools.iter().map(|pool| (pool.shoot.item.object_id(), &pool.change.name)));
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
                ShootEvent::StaysHibernated if shoot.hibernations.is_empty() => {
                    steps.push(NodeStep::Hibernated(shoot));
                }
                ShootEvent::Updated { renamed_pools } => {
                    add_renames(shoot, renamed_pools, &mut risks);
                }
                ShootEvent::Created | ShootEvent::Deleted(_) | ShootEvent::StaysHibernated => {}
            }
            for pool in shoot.planned_pools() {
                if pool.change.has_action()
                    && !grouped.contains(&(shoot.item.object_id(), &pool.change.name))
                {
                    steps.push(NodeStep::Action(pool));
                }
                // A hibernation is one step for the whole Shoot.
                let mut causes = pool.change.size_causes();
                if causes.any(|cause| cause.kind != CauseKind::Hibernates) {
                    steps.push(NodeStep::Resize(pool));
                }
                if pool.shrinks_zone() {
                    risks.push(NodeRisk::ShrinkingZone(pool));
                }
            }
        }
        (steps, risks)
    }

    /// Groups the Shoots that hibernate and wake at the same times.
    pub(crate) fn group_hibernations(&'a self) -> Vec<Vec<PlannedHibernation<'a>>> {
        let keyed = self.shoots.iter().flat_map(|shoot| {
            shoot.hibernations.iter().map(move |change| {
                ((change.kind, change.wake), PlannedHibernation { shoot, change })
            })
        });
        group_by_key(keyed).into_iter().map(|(_, group)| group).collect()
    }

    fn find_rollbacks(&'a self) -> impl Iterator<Item = NodeRisk<'a>> {
        let pools = self.pools().filter(|pool| pool.may_replace_nodes());
        let keyed = pools.filter_map(|pool| {
            let rollback =
                pool.shoot.rollbacks.iter().find(|rollback| rollback.pool == pool.change.name)?;
            Some(((&rollback.image, &rollback.running, &rollback.written), (rollback, pool)))
        });
        group_by_key(keyed).into_iter().map(|(_, group)| {
            NodeRisk::ImageRollback(group[0].0, group.iter().map(|(_, pool)| *pool).collect())
        })
    }

    fn find_rejected_deletions(&'a self) -> impl Iterator<Item = NodeRisk<'a>> {
        let keyed = self.shoots.iter().filter_map(|shoot| match shoot.event {
            ShootEvent::Deleted(DeletionOutcome::Rejected(obstacle)) => Some((obstacle, shoot)),
            _ => None,
        });
        group_by_key(keyed)
            .into_iter()
            .map(|(obstacle, shoots)| NodeRisk::RejectedDeletion(obstacle, shoots))
    }

    /// Groups the pools that have the same action for the same reason, in order.
    fn group_actions(&'a self) -> Vec<Vec<PlannedPool<'a>>> {
        let mut groups = Vec::<Vec<_>>::new();
        let mut positions = HashMap::new();
        for pool in self.pools().filter(|pool| pool.change.has_action()) {
            let profile =
                if pool.is_caused_by_profile() { pool.shoot.changed_profile } else { None };
            let causes: Vec<_> = if profile.is_some() {
                Vec::new()
            } else {
                pool.change.action_causes().map(|cause| (&cause.field, &cause.kind)).collect()
            };
            let key = (
                (
                    pool.change.action,
                    pool.change.timing,
                    pool.change.is_manual,
                    pool.change.evicts_pods,
                ),
                match pool.shoot.event {
                    ShootEvent::Deleted(outcome) => Some(outcome),
                    _ => None,
                },
                profile.map(DecodedObject::object_id),
                causes,
            );
            let position = *positions.entry(key).or_insert(groups.len());
            groups.resize_with(groups.len().max(position + 1), Vec::new);
            groups[position].push(pool);
        }
        groups
    }
}

/// Counts the Shoots of `pools`, in which the pools of each Shoot are adjacent.
pub fn count_shoots(pools: &[PlannedPool<'_>]) -> usize {
    let shoots = pools.chunk_by(|a, b| a.shoot.item.object_id() == b.shoot.item.object_id());
    shoots.count()
}

fn add_renames<'a>(
    shoot: &'a ShootPlan<'a>,
    names: &[Revisions<String>],
    risks: &mut Vec<NodeRisk<'a>>,
) {
    if names.is_empty() {
        return;
    }
    let pools = shoot.planned_pools();
    let pools: HashMap<_, _> = pools.map(|pool| (&pool.change.name, pool)).collect();
    // A Shoot that hibernates or wakes has only one of the two pools in its plan.
    risks.extend(names.iter().filter_map(|Revisions { old, new }| {
        Some(NodeRisk::RenamedPool { deleted: *pools.get(old)?, created: *pools.get(new)? })
    }));
}
