//! The node plan of a change: what happens to each worker pool, and which effects are surprises.

mod steps;

use crate::analysis::landscape::DecodedObject;
use crate::base::source::Place;
use crate::gardener::nodes::PoolChange;

pub(crate) use steps::{NodeRisk, NodeStep, NodeTotals, PlannedPool, count_shoots};

/// The effects of a change on the nodes. Shoots that the API server rejects have none.
#[derive(Debug, Default)]
pub(crate) struct NodePlan<'a> {
    pub shoots: Vec<ShootPlan<'a>>,
    /// The positions of each deleted Shoot and of the new one that takes its place.
    pub renamed_shoots: Vec<[usize; 2]>,
}

#[derive(Debug)]
pub(crate) struct ShootPlan<'a> {
    /// The new manifest, or the old one if the Shoot is deleted.
    pub item: &'a DecodedObject<'a>,
    /// The location of its name.
    pub place: Place,
    /// The changed profile that reaches the Shoot, if there is one.
    pub changed_profile: Option<&'a DecodedObject<'a>>,
    pub event: ShootEvent,
    /// The affected pools.
    pub pools: Vec<PoolChange>,
}

/// What happens to a Shoot as a whole.
#[derive(Debug)]
pub(crate) enum ShootEvent {
    Created,
    Deleted {
        /// Whether the Shoot has the annotation without which its deletion is rejected.
        is_confirmed: bool,
    },
    Updated {
        /// The old and the new name of each renamed pool.
        renamed_pools: Vec<[String; 2]>,
    },
    /// The Shoot is updated, but has no nodes before or after.
    StaysHibernated,
}

impl ShootPlan<'_> {
    pub(crate) fn provider(&self) -> &str {
        let provider = self.item.cursor().field("spec").field("provider");
        *provider.field("type").string()
    }
}
