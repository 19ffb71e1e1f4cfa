//! Resolves a worker pool against a profile.

use crate::analysis::impact::revision::select_flavor;
use crate::analysis::impact::{ChangeValue, ProfileRevision, artifacts};
use crate::base::model::shoot::{Shoot, Worker};
use crate::gardener::capability::WorkerRequirements;
use crate::gardener::provider::lookup::MissingArtifact;

/// The compatibility, flavor and provider image of a worker pool.
#[derive(Default)]
pub(super) struct PoolImageSelection {
    pub fits: bool,
    pub flavor: Option<ChangeValue>,
    pub artifact: Option<String>,
    /// Why there is no provider image, if that is certain.
    pub missing: Option<MissingArtifact>,
}

pub(super) fn select_pool_image<'a>(
    side: Option<&ProfileRevision<'a>>,
    shoot: &Shoot<'a>,
    worker: &Worker<'a>,
) -> PoolImageSelection {
    let Some((side, image)) = side.zip(worker.image.as_ref()) else {
        return PoolImageSelection::default();
    };
    let (name, version) = (*image.name, image.version.unwrap_or_default());
    let machine = side.machines.get(*worker.machine_type);
    let Some((machine, at)) = machine.zip(side.versions.get(&(name, version))) else {
        return PoolImageSelection::default();
    };
    let architecture = worker.architecture.unwrap_or_default();
    let (compatible, flavor) = select_flavor(side, *machine, *at);
    if !compatible
        || !side.matcher.versions()[*at]
            .architectures
            .contains(&architecture)
    {
        return PoolImageSelection::default();
    }
    let demand = WorkerRequirements::of(worker, *shoot.provider.provider_type);
    let found = side.catalog.as_ref().map(|catalog| {
        catalog.find_for(
            (name, version),
            *shoot.region,
            *worker.machine_type,
            architecture,
            demand,
        )
    });
    let (artifact, missing) = match found {
        None => (None, None),
        Some(Ok(artifact)) => {
            let machine_type = side.matcher.machines()[*machine].machine_type;
            (
                Some(artifacts::format_artifact(
                    &side.artifact_fields(machine_type, &artifact),
                )),
                None,
            )
        }
        Some(Err(missing)) => (None, Some(missing).filter(MissingArtifact::is_certain)),
    };
    PoolImageSelection {
        fits: true,
        flavor,
        artifact,
        missing,
    }
}
