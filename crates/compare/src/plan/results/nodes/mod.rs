//! The node plan of a change: what happens to each worker pool, and which effects are surprises.

mod risks;
mod steps;
mod totals;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::Place;
use cpcap_base::source::units::UnitId;
use cpcap_gardener::nodes::{DeletionObstacle, Hibernation, PoolChange, PoolRemoval};

use crate::impact::AffectedPool;

pub use risks::NodeRisk;
pub(crate) use risks::PlannedRemoval;
pub use steps::{NodeStep, count_shoots};
pub use totals::{NodeTotals, RemovedPoolName};

/// The effects of a change on the nodes. Shoots that the API server rejects have none.
#[derive(Debug, Default)]
pub struct NodePlan<'a> {
    pub shoots: Vec<ShootPlan<'a>>,
    /// The positions of each deleted Shoot and of the new one that takes its place.
    pub renamed_shoots: Vec<Revisions<usize>>,
    pub endangered_shoots: Vec<EndangeredShoot<'a>>,
}

/// A Shoot that still has a manifest, but that its former unit can delete.
#[derive(Debug)]
pub struct EndangeredShoot<'a> {
    pub item: &'a DecodedObject<'a>,
    /// The deployer's object.
    pub place: Place,
    pub former_unit: &'a UnitId,
    pub new_unit: Option<&'a UnitId>,
}

#[derive(Debug)]
pub struct ShootPlan<'a> {
    /// The new manifest, or the old one if the Shoot is deleted.
    pub item: &'a DecodedObject<'a>,
    /// The stored Shoot, if it is deleted.
    pub deleted_export: Option<&'a DecodedObject<'a>>,
    /// The `spec.purpose` of both revisions and of the stored Shoot.
    pub purposes: Vec<&'a str>,
    /// The location of its name.
    pub place: Place,
    /// The changed profile that reaches the Shoot, if there is one.
    pub changed_profile: Option<&'a DecodedObject<'a>>,
    pub event: ShootEvent,
    /// The affected pools.
    pub pools: Vec<PoolChange>,
    /// Empty if the whole Shoot is deleted.
    pub removed_pools: Vec<PoolRemoval>,
    /// An immediate hibernation, a change of the schedules, or both.
    pub hibernations: Vec<Hibernation>,
    pub rollbacks: Vec<ImageRollback>,
    /// The pools that only get the versions to which maintenance has probably updated them already.
    pub followed_pools: Vec<String>,
}

#[derive(Clone, Copy, Debug)]
pub struct PlannedPool<'a> {
    pub shoot: &'a ShootPlan<'a>,
    pub change: &'a PoolChange,
}

#[derive(Clone, Copy, Debug)]
pub struct PlannedHibernation<'a> {
    pub shoot: &'a ShootPlan<'a>,
    pub change: &'a Hibernation,
}

/// An image version that maintenance has replaced, and that the manifest restores.
#[derive(Debug)]
pub struct ImageRollback {
    pub pool: String,
    pub image: String,
    pub running: String,
    pub written: String,
}

/// What becomes of a Shoot whose manifest is removed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum DeletionOutcome {
    Confirmed,
    /// It stays until someone confirms the deletion, which may have happened already.
    Unconfirmed,
    /// The stored Shoot shows that the API server rejects the deletion.
    Rejected(DeletionObstacle),
}

/// What happens to a Shoot as a whole.
#[derive(Debug)]
pub enum ShootEvent {
    Created,
    Deleted(DeletionOutcome),
    Updated {
        /// The old and the new name of each renamed pool.
        renamed_pools: Vec<Revisions<String>>,
    },
    /// The Shoot is updated, but has no nodes before or after.
    StaysHibernated,
}

impl<'a> ShootPlan<'a> {
    /// Refers to the whole Shoot, in the way that the risks of a profile change do.
    pub fn affected(&self) -> AffectedPool<'a> {
        AffectedPool::whole(self.deleted_export.unwrap_or(self.item))
    }

    pub fn provider(&self) -> &str {
        let provider = self.item.cursor().field("spec").field("provider");
        *provider.field("type").string()
    }
}
