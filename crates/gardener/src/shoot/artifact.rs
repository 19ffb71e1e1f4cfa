//! Checks that the provider has an image reference for each pool
//! (`docs/gardener/providers/README.md#worker-image-lookup`, `docs/gardener/providers/aws.md#shoots`).
//! Some webhooks reject a pool without one. Otherwise the Shoot is accepted, but its machines
//! cannot be created.

use cpcap_base::finding::ErrorType;
use cpcap_base::memo::Memo;
use cpcap_base::model::shoot::{Worker, WorkerImage};

use crate::provider::lookup::{Catalog, NoArtifact};
use crate::shoot::error::{ShootError, ShootErrorReason, ShootErrors};
use crate::shoot::fields::{WORKERS, read_or_empty};
use crate::shoot::pipeline::AdmittedShoot;
use crate::shoot::request::StoredShoot;
use crate::shoot::webhook;

/// Caches the image lookups of a profile, because many Shoots use the same combinations.
#[derive(Debug)]
pub struct ImageLookupCache<'o, 'a> {
    catalog: Catalog<'o, 'a>,
    /// Keyed by image, version, region, machine type and architecture.
    failures: Memo<Vec<u8>, Option<NoArtifact>>,
}

impl<'o, 'a> ImageLookupCache<'o, 'a> {
    #[must_use]
    pub fn new(catalog: Catalog<'o, 'a>) -> Self {
        Self { catalog, failures: Memo::default() }
    }

    pub fn catalog(&self) -> &Catalog<'o, 'a> {
        &self.catalog
    }

    /// Returns why the lookup fails, or `None` if it succeeds.
    fn find_failure(
        &self,
        image: &str,
        version: &str,
        region: &str,
        machine_type: &str,
        architecture: &'a str,
    ) -> Option<NoArtifact> {
        // 0xFF cannot occur in UTF-8.
        let key =
            [image, version, region, machine_type, architecture].map(str::as_bytes).join(&0xFF);
        let look_up =
            || self.catalog.find(image, version, region, machine_type, architecture).err();
        self.failures.get_or_compute(key, look_up)
    }
}

/// Reports pools without an image reference. Skips pools that admission rejects, and the whole
/// Shoot if its profile, region or provider type is wrong.
pub(crate) fn check_image_references<'a>(
    admitted: &AdmittedShoot<'a>,
    images: &ImageLookupCache<'_, 'a>,
) -> Vec<ShootError<'a>> {
    let mut errors = ShootErrors::default();
    let Some(rejected_pools) = webhook::find_rejected_pools(admitted) else {
        return Vec::new();
    };
    let region = *admitted.shoot.region;
    let lookup = &images.catalog.provider().lookup;
    for (index, worker) in admitted.shoot.workers.iter().enumerate() {
        if rejected_pools.contains(&index) {
            continue;
        }
        let (Some(image), machine_type) = (worker.image, worker.machine_type) else {
            continue;
        };
        let version = read_or_empty(image.version);
        if image.name.is_empty() || version.is_empty() || machine_type.is_empty() {
            continue;
        }
        let architecture = worker.architecture.unwrap_or_default();
        let Some(why) =
            images.find_failure(*image.name, *version, region, *machine_type, architecture)
        else {
            continue;
        };
        let rejected = lookup.rejects(&why);
        if matches!(why, NoArtifact::Elsewhere)
            || !rejected && is_image_unchanged(worker, image, admitted.old.as_ref())
        {
            continue;
        }
        errors.worker = Some(index);
        let pool = WORKERS.index(index);
        let machine = pool.field("machine");
        let (field, value) = if why == NoArtifact::UnknownMachineType {
            ("type", machine_type)
        } else {
            ("image", version)
        };
        let reason = ShootErrorReason::NoArtifact { why, refused: rejected };
        let error_type = rejected.then_some(ErrorType::Invalid);
        errors.record(error_type, &machine.field(field), value, reason);
    }
    errors.list
}

/// Whether the image is unchanged, in which case the Worker status may still hold its reference.
fn is_image_unchanged(
    worker: &Worker<'_>,
    image: WorkerImage<'_>,
    old: Option<&StoredShoot<'_>>,
) -> bool {
    let Some(old) = old.and_then(|old| old.worker(*worker.name)) else {
        return false;
    };
    *old.architecture == *worker.architecture
        && old.image.is_some_and(|old| *old.name == *image.name && *old.version == *image.version)
}
