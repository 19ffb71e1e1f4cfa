//! The effects on nodes and Shoots that the policy decides on.

use cpcap_base::config::risk::RiskKind;
use cpcap_base::grouping::group_by_key;
use cpcap_gardener::nodes::{DeletionObstacle, PoolRemoval};

use super::{EndangeredShoot, ImageRollback, PlannedHibernation, PlannedPool, ShootPlan};
use crate::impact::AffectedPool;

/// An effect that the manifests do not ask for, or that needs approval.
#[derive(Debug)]
pub enum NodeRisk<'a> {
    RenamedShoot {
        deleted: &'a ShootPlan<'a>,
        created: &'a ShootPlan<'a>,
    },
    /// The Shoots that pass from one unit to the same other one, or to none.
    Handover(Vec<&'a EndangeredShoot<'a>>),
    RenamedPool {
        deleted: PlannedPool<'a>,
        created: PlannedPool<'a>,
    },
    ShrinkingZone(PlannedPool<'a>),
    ProfileRollout(Vec<PlannedPool<'a>>),
    Replacement(Vec<PlannedPool<'a>>),
    /// The same rollback in one or more pools.
    ImageRollback(&'a ImageRollback, Vec<PlannedPool<'a>>),
    RejectedDeletion(DeletionObstacle, Vec<&'a ShootPlan<'a>>),
    RemovedShoots(Vec<&'a ShootPlan<'a>>),
    RemovedPools(Vec<PlannedRemoval<'a>>),
    /// The same hibernation in one or more Shoots.
    Hibernation(Vec<PlannedHibernation<'a>>),
}

#[derive(Clone, Copy, Debug)]
pub struct PlannedRemoval<'a> {
    pub shoot: &'a ShootPlan<'a>,
    pub removal: &'a PoolRemoval,
}

impl<'a> PlannedRemoval<'a> {
    pub(crate) fn affected_pool(self) -> AffectedPool<'a> {
        AffectedPool { pool: &self.removal.name, ..self.shoot.affected() }
    }
}

impl<'a> NodeRisk<'a> {
    pub fn kind(&self) -> RiskKind {
        match self {
            Self::RenamedShoot { .. } | Self::Handover(_) => RiskKind::ShootRenamed,
            Self::RenamedPool { .. } => RiskKind::PoolRenamed,
            Self::ShrinkingZone(_) => RiskKind::ZoneShrinks,
            Self::ProfileRollout(_) => RiskKind::ProfileRollout,
            Self::Replacement(_) => RiskKind::NodesReplaced,
            Self::ImageRollback(..) => RiskKind::ImageRollback,
            Self::RejectedDeletion(..) => RiskKind::DeletionRejected,
            Self::RemovedShoots(_) => RiskKind::ShootRemoved,
            Self::RemovedPools(_) => RiskKind::PoolRemoved,
            Self::Hibernation(_) => RiskKind::ShootHibernated,
        }
    }

    pub(crate) fn affected_pools(&self) -> Vec<AffectedPool<'a>> {
        match self {
            Self::RenamedShoot { deleted, .. } => vec![deleted.affected()],
            Self::Handover(shoots) => {
                shoots.iter().map(|shoot| AffectedPool::whole(shoot.item)).collect()
            }
            Self::RenamedPool { deleted: pool, .. } | Self::ShrinkingZone(pool) => {
                vec![pool.affected_pool()]
            }
            Self::ProfileRollout(pools)
            | Self::Replacement(pools)
            | Self::ImageRollback(_, pools) => {
                pools.iter().map(|pool| pool.affected_pool()).collect()
            }
            Self::RejectedDeletion(_, shoots) | Self::RemovedShoots(shoots) => {
                shoots.iter().map(|shoot| shoot.affected()).collect()
            }
            Self::RemovedPools(pools) => pools.iter().map(|pool| pool.affected_pool()).collect(),
            Self::Hibernation(group) => group.iter().map(|item| item.shoot.affected()).collect(),
        }
    }

    /// Splits the risk into parts whose affected pools have equal keys. A risk without any has none.
    pub(crate) fn split_by<K: Ord + Clone>(self, key: impl Fn(AffectedPool<'a>) -> K) -> Vec<Self> {
        fn split<K: Ord + Clone, T, R>(
            keys: Vec<K>,
            items: Vec<T>,
            build: impl Fn(Vec<T>) -> R,
        ) -> Vec<R> {
            group_by_key(keys.into_iter().zip(items))
                .into_iter()
                .map(|(_, items)| build(items))
                .collect()
        }

        let keys: Vec<K> = self.affected_pools().into_iter().map(key).collect();
        match self {
            Self::RenamedShoot { .. } | Self::RenamedPool { .. } | Self::ShrinkingZone(_) => {
                vec![self]
            }
            Self::Handover(shoots) => split(keys, shoots, Self::Handover),
            Self::ProfileRollout(pools) => split(keys, pools, Self::ProfileRollout),
            Self::Replacement(pools) => split(keys, pools, Self::Replacement),
            Self::ImageRollback(rollback, pools) => {
                split(keys, pools, |pools| Self::ImageRollback(rollback, pools))
            }
            Self::RejectedDeletion(obstacle, shoots) => {
                split(keys, shoots, |shoots| Self::RejectedDeletion(obstacle, shoots))
            }
            Self::RemovedShoots(shoots) => split(keys, shoots, Self::RemovedShoots),
            Self::RemovedPools(pools) => split(keys, pools, Self::RemovedPools),
            Self::Hibernation(group) => split(keys, group, Self::Hibernation),
        }
    }
}
