//! Validates a single pool of a stored Shoot against any profile, as a new or an unchanged pool
//! (`docs/gardener/shoot.md#admission-of-updates`). Cluster-wide fields are not checked.

use crate::base::model::quantity::Quantity;
use crate::base::model::shoot::{KubeletReservations, Worker, WorkerCri};
use crate::gardener::capability::WorkerRequirements;
use crate::gardener::shoot::admission;
use crate::gardener::shoot::catalog::ProfileCatalog;
use crate::gardener::shoot::error::{ShootError, ShootErrors};
use crate::gardener::shoot::request::StoredShoot;

/// A worker pool with its effective kubelet settings.
#[derive(Clone, Copy, Debug)]
pub struct StandalonePool<'s, 'a> {
    stored: &'s StoredShoot<'a>,
    pub worker: &'s Worker<'a>,
    kubelet: Option<&'s KubeletReservations>,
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
    demand: WorkerRequirements,
}

impl<'s, 'a> StandalonePool<'s, 'a> {
    /// Iterates over the pools of a Shoot.
    pub fn all(stored: &'s StoredShoot<'a>) -> impl Iterator<Item = Self> {
        // Admission carries a pool's kubelet settings over to later pools that have none.
        stored
            .shoot
            .workers
            .iter()
            .scan(stored.shoot.kubelet.as_deref(), move |kubelet, worker| {
                *kubelet = worker
                    .kubernetes
                    .as_ref()
                    .and_then(|kubernetes| kubernetes.kubelet.as_ref())
                    .or(*kubelet);
                Some(Self {
                    stored,
                    worker,
                    kubelet: *kubelet,
                })
            })
    }

    #[must_use]
    pub fn key(&self) -> PoolAdmissionKey<'a> {
        let (shoot, worker) = (&self.stored.shoot, self.worker);
        let volume = worker.volume.as_ref();
        let runtimes = |cri: &WorkerCri<'a>| {
            let runtimes = cri.container_runtimes.iter();
            runtimes.map(|runtime| *runtime.runtime_type).collect()
        };
        let reserved = self.kubelet.filter(|_| worker.kubernetes.is_some());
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
            is_cluster_wide: worker.kubernetes.as_ref().map(|_| {
                self.kubelet.map(std::ptr::from_ref)
                    == shoot.kubelet.as_deref().map(std::ptr::from_ref)
            }),
            demand: WorkerRequirements::of(worker, *shoot.provider.provider_type),
        }
    }

    /// Returns the admission errors, treating the pool either as `unchanged` by an update or as
    /// new.
    #[must_use]
    pub fn faults(&self, catalog: &ProfileCatalog<'a>, unchanged: bool) -> Vec<ShootError<'a>> {
        let mut faults = ShootErrors::default();
        admission::validate_single_pool(
            self.stored,
            (self.worker, self.kubelet),
            catalog,
            unchanged,
            &mut faults,
        );
        faults.list
    }
}
