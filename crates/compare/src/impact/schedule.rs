//! The maintenance updates that a change schedules, with the nodes that they drain.

use cpcap_analysis::forecast::{Component, ScheduledUpdate};
use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::impl_detach;
use cpcap_base::model::shoot::Shoot;
use cpcap_gardener::nodes::{NodeRange, PoolState, is_hibernated};

use super::AffectedPool;

/// An update of one Shoot that the old revision does not have.
#[derive(Clone, Debug)]
pub(crate) struct ShootUpdate<'a> {
    pub update: ScheduledUpdate<'a>,
    /// The Shoot, with the name of the pool unless the control plane is updated.
    pub shoot: AffectedPool<'a>,
    /// Empty if the update drains no nodes, or the Shoot is hibernated.
    pub drained: Vec<DrainedPool>,
}

impl_detach!(ShootUpdate { update, shoot; drained });

#[derive(Clone, Copy, Debug)]
pub(crate) struct DrainedPool {
    pub nodes: NodeRange,
    pub is_in_place: bool,
}

/// `shoot` is the defaulted form of `item`.
pub(super) fn locate_updates<'a>(
    updates: Vec<ScheduledUpdate<'a>>,
    item: &'a DecodedObject<'a>,
    shoot: &Shoot<'a>,
) -> Vec<ShootUpdate<'a>> {
    if updates.is_empty() {
        return Vec::new();
    }
    let pools = PoolState::read_all(shoot);
    let is_hibernated = is_hibernated(item.cursor());
    let locate = |update: ScheduledUpdate<'a>| {
        let is_drained = |index: usize| match update.component {
            _ if is_hibernated || !update.drains_nodes() => false,
            Component::ControlPlane => shoot.workers[index].kubernetes_version().is_none(),
            Component::Kubelet(pool) | Component::Image(pool) => pool == index,
        };
        let drained = pools
            .iter()
            .enumerate()
            .filter(|(index, pool)| is_drained(*index) && pool.size.maximum > 0)
            .map(|(_, pool)| DrainedPool { nodes: pool.size, is_in_place: pool.is_in_place() });
        let pool = update.component.pool().map_or("", |index| *shoot.workers[index].name);
        ShootUpdate {
            shoot: AffectedPool { pool, ..AffectedPool::whole(item) },
            drained: drained.collect(),
            update,
        }
    };
    updates.into_iter().map(locate).collect()
}
