//! Validates a single pool of a stored Shoot against any profile, as a new or an unchanged pool
//! (`docs/gardener/shoot.md#admission-of-updates`). Cluster-wide fields are not checked.

use crate::base::model::quantity::Quantity;
use crate::base::model::shoot::{Worker, WorkerCri};
use crate::gardener::capability::WorkerRequirements;
use crate::gardener::shoot::admission::{AdmissionContext, PoolAdmission, PoolKubelet};
use crate::gardener::shoot::catalog::ProfileCatalog;
use crate::gardener::shoot::error::{ShootError, ShootErrors};
use crate::gardener::shoot::fields::WORKERS;
use crate::gardener::shoot::request::StoredShoot;
use crate::gardener::shoot::unmanaged::ImagePolicy;

/// A worker pool with its effective kubelet settings.
#[derive(Clone, Copy, Debug)]
pub struct StandalonePool<'s, 'a> {
    stored: &'s StoredShoot<'a>,
    pub worker: &'s Worker<'a>,
    kubelet: PoolKubelet<'s>,
}

/// A cache key: pools with equal keys get the same admission result.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct PoolAdmissionKey<'a> {
    region: &'a str,
    /// The control plane version and the pool's own version.
    kubernetes: (&'a str, Option<&'a str>),
    machine_type: &'a str,
    architecture: Option<&'a str>,
    image: Option<(&'a str, Option<&'a str>)>,
    volume: Option<(Option<&'a str>, &'a str)>,
    zones: Vec<&'a str>,
    cri: Option<(&'a str, Vec<&'a str>)>,
    update_strategy: Option<&'a str>,
    /// The reserved CPU and memory, if the pool sets `kubernetes`.
    reserved: Option<[Option<Quantity>; 2]>,
    /// Whether omitted reservations get the cluster-wide defaults.
    is_cluster_wide: Option<bool>,
    requirements: WorkerRequirements,
}

impl<'s, 'a> StandalonePool<'s, 'a> {
    /// Iterates over the pools of a Shoot.
    pub fn all(stored: &'s StoredShoot<'a>) -> impl Iterator<Item = Self> {
        PoolKubelet::for_pools(&stored.shoot).map(move |(worker, kubelet)| Self {
            stored,
            worker,
            kubelet,
        })
    }

    #[must_use]
    pub fn key(&self) -> PoolAdmissionKey<'a> {
        let shoot = &self.stored.shoot;
        let worker = self.worker;
        let volume = worker.volume.as_ref();
        let runtimes = |cri: &WorkerCri<'a>| {
            cri.container_runtimes.iter().map(|runtime| *runtime.runtime_type).collect()
        };
        let reserved = if worker.kubernetes.is_some() { self.kubelet.settings } else { None };
        PoolAdmissionKey {
            region: *shoot.region,
            kubernetes: (
                *shoot.kubernetes_version,
                worker.kubernetes_version().map(|version| *version),
            ),
            machine_type: *worker.machine_type,
            architecture: *worker.architecture,
            image: worker.image.map(|image| (*image.name, *image.version)),
            volume: volume.map(|volume| (*volume.volume_type, *volume.size)),
            zones: worker.zones.iter().map(|zone| zone.value).collect(),
            cri: worker.cri.as_ref().map(|cri| (*cri.name, runtimes(cri))),
            update_strategy: *worker.update_strategy,
            reserved: reserved.map(|kubelet| {
                [&kubelet.reserved_cpu, &kubelet.reserved_memory].map(|amount| amount.value.clone())
            }),
            is_cluster_wide: worker.kubernetes.is_some().then_some(self.kubelet.is_cluster_wide),
            requirements: WorkerRequirements::of(worker, *shoot.provider.provider_type),
        }
    }

    /// Returns the admission errors, treating the pool either as `unchanged` by an update or as
    /// new.
    #[must_use]
    pub fn faults(&self, catalog: &ProfileCatalog<'a>, unchanged: bool) -> Vec<ShootError<'a>> {
        let mut errors = ShootErrors::default();
        let old = unchanged.then_some(self.stored);
        let pool = PoolAdmission {
            shoot: &self.stored.shoot,
            worker: self.worker,
            old: unchanged.then_some(self.worker),
            kubelet: self.kubelet,
            context: AdmissionContext { catalog, old, images: ImagePolicy::Managed },
        };
        pool.validate(&WORKERS, &mut errors);
        errors.list
    }
}
