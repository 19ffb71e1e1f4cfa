//! The removal of worker pools, and whether the API server allows a Shoot to be deleted.

use std::collections::HashMap;

use cpcap_base::model::cursor::Cursor;
use cpcap_base::source::Place;

use super::state::ShootState;
use crate::apply::field_at;

/// A pool that could have nodes, and no longer can.
#[derive(Clone, Debug)]
pub struct PoolRemoval {
    pub name: String,
    /// Whether the pool stays, with a `maximum` of 0.
    pub is_scaled_to_zero: bool,
    /// The new `maximum`, or the list that lost the pool.
    pub place: Place,
}

/// Includes the pools of a hibernated Shoot, which are missing when it wakes.
pub fn find_removed_pools(old: &ShootState<'_>, new: &ShootState<'_>) -> Vec<PoolRemoval> {
    let pools = new.pools.iter().zip(new.workers());
    let remaining: HashMap<_, _> =
        pools.map(|(pool, worker)| (pool.name, (pool.size, worker.field("maximum")))).collect();
    let sized = old.pools.iter().filter(|pool| pool.size.maximum > 0);
    let removals = sized.filter_map(|pool| {
        let maximum = match remaining.get(pool.name) {
            Some((size, _)) if size.maximum > 0 => return None,
            // A template has no known value.
            Some((_, field)) if field.is_set() && field.integer().is_none() => return None,
            Some((_, field)) => Some(*field),
            None => None,
        };
        Some(PoolRemoval {
            name: pool.name.to_owned(),
            is_scaled_to_zero: maximum.is_some(),
            place: new.place(maximum.unwrap_or_else(|| new.spec("provider.workers"))),
        })
    });
    removals.collect()
}

/// Why the API server rejects the deletion of a Shoot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum DeletionObstacle {
    NoConfirmation,
    /// The control plane is moving to another Seed.
    Migration,
}

pub fn find_deletion_obstacle(shoot: Cursor<'_>) -> Option<DeletionObstacle> {
    let operation = field_at(shoot, "status.lastOperation");
    let is_migrating = match *operation.field("type").string() {
        "Migrate" => true,
        "Restore" => *operation.field("state").string() != "Succeeded",
        _ => false,
    };
    let annotations = field_at(shoot, "metadata.annotations");
    let confirmation = annotations.field("confirmation.gardener.cloud/deletion");
    if is_migrating {
        Some(DeletionObstacle::Migration)
    } else if matches!(*confirmation.string(), "true" | "True" | "TRUE" | "t" | "T" | "1") {
        None
    } else {
        Some(DeletionObstacle::NoConfirmation)
    }
}
