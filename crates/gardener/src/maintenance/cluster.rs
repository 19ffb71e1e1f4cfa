//! Extracts the Shoot fields that are relevant to maintenance.

use cpcap_base::model::shoot::{Shoot, Worker};

use crate::capability::WorkerRequirements;
use crate::maintenance::{AutoUpdate, Cluster, DEFAULT_CRI, MaintainedPool, PoolImage};
use crate::matching::IndexedMachineType;
use crate::merge::DEFAULT_ARCHITECTURE;

impl<'t> Cluster<'t> {
    /// Converts a stored Shoot. Fields that are still unset get their static defaults
    /// (`docs/gardener/shoot.md#defaulting-by-the-server`). A pool without an image or version has
    /// nothing to update.
    #[must_use]
    pub fn new(shoot: &Shoot<'t>) -> Self {
        let auto_update = match shoot.auto_update {
            None => AutoUpdate { kubernetes: true, images: true },
            Some(written) => AutoUpdate {
                kubernetes: written.kubernetes_version.unwrap_or(false),
                images: written.machine_image_version.unwrap_or(true),
            },
        };
        Self {
            kubernetes: *shoot.kubernetes_version,
            auto_update,
            pools: shoot
                .workers
                .iter()
                .map(|worker| convert_worker(worker, *shoot.provider.provider_type))
                .collect(),
        }
    }
}

fn convert_worker<'t>(worker: &Worker<'t>, provider_type: &str) -> MaintainedPool<'t> {
    let image = worker.image.as_ref();
    let image = image.and_then(|image| {
        Some(PoolImage {
            name: *image.name,
            version: image.version.filter(|text| !text.is_empty())?,
        })
    });
    let runtimes = worker.cri.iter().flat_map(|cri| cri.container_runtimes.iter());
    MaintainedPool {
        name: *worker.name,
        machine_type: *worker.machine_type,
        architecture: worker.architecture.unwrap_or(DEFAULT_ARCHITECTURE),
        image,
        cri: worker.cri.as_ref().map_or(DEFAULT_CRI, |cri| *cri.name),
        container_runtimes: runtimes.map(|runtime| *runtime.runtime_type).collect(),
        in_place: worker.is_in_place(),
        kubernetes: worker.kubernetes.as_ref().and_then(|kubernetes| *kubernetes.version),
        demand: WorkerRequirements::of(worker, provider_type),
    }
}

impl<'t> MaintainedPool<'t> {
    /// A hypothetical pool without an image, for questions about the profile alone. Returns `None`
    /// if the machine type's architecture is unknown.
    pub(super) fn for_machine_type(
        machine: &IndexedMachineType<'_, 't>,
        cri: &'t str,
        in_place: bool,
    ) -> Option<Self> {
        Some(Self {
            name: "",
            machine_type: *machine.machine_type.name,
            architecture: machine.architecture?,
            image: None,
            cri,
            container_runtimes: Vec::new(),
            in_place,
            kubernetes: None,
            demand: WorkerRequirements { in_place, ..WorkerRequirements::default() },
        })
    }
}
