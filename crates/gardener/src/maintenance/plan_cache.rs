//! Caches maintenance plans for one profile and reference time. In a large landscape most Shoots
//! differ only in their names, so they can share a plan.

use std::sync::Arc;

use cpcap_base::memo::Memo;
use cpcap_base::model::time::Time;

use crate::maintenance::{Cluster, KubernetesStep, Maintenance, MaintenancePlan};

/// A thread-safe, lazily filled cache of plans for a maintenance window at the reference time.
#[derive(Debug)]
pub struct PlanCache<'t> {
    maintenance: Maintenance<'t, 't, 't>,
    now: Time,
    /// Keyed by the version and whether it is updated automatically.
    control_planes: Memo<(&'t str, bool), KubernetesStep<'t>>,
    known: Memo<Cluster<'t>, Arc<MaintenancePlan<'t>>>,
}

impl<'t> PlanCache<'t> {
    #[must_use]
    pub fn new(maintenance: Maintenance<'t, 't, 't>, now: Time) -> Self {
        Self { maintenance, now, control_planes: Memo::default(), known: Memo::default() }
    }

    /// Returns the planner for the profile.
    #[must_use]
    pub fn maintenance(&self) -> &Maintenance<'t, 't, 't> {
        &self.maintenance
    }

    /// The plan for a Shoot.
    pub fn of(&self, cluster: &Cluster<'t>) -> Arc<MaintenancePlan<'t>> {
        // Pool names do not affect the plan.
        let mut anonymous = cluster.clone();
        for pool in &mut anonymous.pools {
            pool.name = "";
        }
        self.known.get_or_compute(anonymous, || {
            let key @ (version, automatic) = (cluster.kubernetes, cluster.auto_update.kubernetes);
            let kubernetes = self.control_planes.get_or_compute(key, || {
                self.maintenance.plan_kubernetes(version, automatic, self.now)
            });
            Arc::new(self.maintenance.plan_pools(cluster, kubernetes, self.now))
        })
    }
}
