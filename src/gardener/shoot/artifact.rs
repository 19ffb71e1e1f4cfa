//! Checks that the provider has an image reference for each pool
//! (`docs/gardener/providers/README.md#worker-image-lookup`, `docs/gardener/providers/aws.md#shoots`).
//! Some webhooks reject a pool without one. Otherwise the Shoot is accepted, but its machines
//! cannot be created.

use crate::base::finding::ErrorType;
use crate::base::memo::Memo;
use crate::base::model::cursor::Spanned;
use crate::base::model::path::Path;
use crate::base::model::shoot::{Worker, WorkerImage};
use crate::gardener::provider::lookup::{Catalog, NoArtifact};
use crate::gardener::shoot::error::{ShootError, ShootErrorReason, ShootErrors};
use crate::gardener::shoot::pipeline::AdmittedShoot;
use crate::gardener::shoot::request::StoredShoot;
use crate::gardener::shoot::webhook;

/// Caches the image lookups of a profile, because many Shoots use the same combinations.
#[derive(Debug)]
pub struct ImageLookupCache<'o, 'a> {
    catalog: Catalog<'o, 'a>,
    /// Keyed by image, version, region, machine type and architecture.
    answers: Memo<Vec<u8>, Option<NoArtifact>>,
}

impl<'o, 'a> ImageLookupCache<'o, 'a> {
    #[must_use]
    pub fn new(catalog: Catalog<'o, 'a>) -> Self {
        Self {
            catalog,
            answers: Memo::new(),
        }
    }

    /// Returns why the lookup fails, or `None` if it succeeds.
    fn missing(
        &self,
        image: &str,
        version: &str,
        region: &str,
        machine_type: &str,
        architecture: &'a str,
    ) -> Option<NoArtifact> {
        // 0xFF cannot occur in UTF-8.
        let key = [image, version, region, machine_type, architecture]
            .map(str::as_bytes)
            .join(&0xFF);
        let answer = || {
            self.catalog
                .find(image, version, region, machine_type, architecture)
                .err()
        };
        self.answers.get_or_compute(key, answer)
    }
}

/// Reports pools without an image reference. Skips pools that admission rejects, and the whole
/// Shoot if its profile, region or provider type is wrong.
#[must_use]
pub fn check_image_references<'a>(
    admitted: &AdmittedShoot<'a>,
    artifacts: &ImageLookupCache<'_, 'a>,
) -> Vec<ShootError<'a>> {
    let mut faults = ShootErrors::default();
    let Some(rejected_pools) = webhook::find_rejected_pools(admitted) else {
        return Vec::new();
    };
    let region = *admitted.shoot.region;
    let lookup = &artifacts.catalog.provider().lookup;
    let spec = Path::new("spec");
    let provider = spec.field("provider");
    let workers = provider.field("workers");
    for (index, worker) in admitted
        .shoot
        .workers
        .iter()
        .enumerate()
        .filter(|(index, _)| !rejected_pools.contains(index))
    {
        let (Some(image), machine_type) = (worker.image, worker.machine_type) else {
            continue;
        };
        let version = Spanned::new(image.version.unwrap_or_default(), image.version.span);
        if image.name.is_empty() || version.is_empty() || machine_type.is_empty() {
            continue;
        }
        let architecture = worker.architecture.unwrap_or_default();
        let Some(why) =
            artifacts.missing(*image.name, *version, region, *machine_type, architecture)
        else {
            continue;
        };
        let rejected = lookup.rejects(&why);
        if matches!(why, NoArtifact::Elsewhere)
            || !rejected && is_image_unchanged(worker, image, admitted.old.as_ref())
        {
            continue;
        }
        faults.worker = Some(index);
        let pool = workers.index(index);
        let machine = pool.field("machine");
        let (field, value) = if why == NoArtifact::UnknownMachineType {
            ("type", machine_type)
        } else {
            ("image", version)
        };
        let (path, reason) = (
            machine.field(field),
            ShootErrorReason::NoArtifact {
                why,
                refused: rejected,
            },
        );
        if rejected {
            faults.add(ErrorType::Invalid, &path, value, reason);
        } else {
            faults.warn(&path, value, reason);
        }
    }
    faults.list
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
        && old
            .image
            .is_some_and(|old| *old.name == *image.name && *old.version == *image.version)
}
