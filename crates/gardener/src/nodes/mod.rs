//! Predicts what an update of a Shoot or its profile does to the nodes (`docs/reference/nodes.md`).
//!
//! `state` describes a Shoot at one time, `triggers` is the table of the fields that matter, and
//! `compare` turns two states into one [`PoolChange`] per affected pool.

mod causes;
mod change;
mod compare;
mod downtime;
mod hibernation;
mod operations;
mod outage;
mod range;
mod removal;
mod state;
mod surge;
mod triggers;
mod values;

pub use change::{
    CauseKind, NodeAction, NodeCause, NodeEffect, NodeTiming, PoolChange, SurgeShortfall,
};
pub use compare::{ComparisonScope, compare_pools, create_pools, delete_pools};
pub use hibernation::{Hibernation, HibernationKind, WakeUp, compare_hibernation};
pub use operations::{list_maintenance_effects, requests_maintenance};
pub use range::NodeRange;
pub use removal::{DeletionObstacle, PoolRemoval, find_deletion_obstacle, find_removed_pools};
pub use state::{PoolState, ProfileNodeSettings, ShootState, is_hibernated};
