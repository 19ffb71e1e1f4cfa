//! Looks up the flavors and image references of worker pools.

use cpcap_analysis::messages::artifacts;
use cpcap_analysis::resolution::prepared::PreparedProfile;
use cpcap_base::model::shoot::{Shoot, Worker};
use cpcap_gardener::capability::WorkerRequirements;
use cpcap_gardener::image_selection::{ImageSelector, PoolPlacement, RegionalImage};
use cpcap_gardener::provider::lookup::{Artifact, MissingArtifact};

/// Looks up an image name and version for a pool of a defaulted Shoot, if the provider is supported.
pub(crate) fn find_pool_artifact<'v>(
    profile: &PreparedProfile<'v>,
    shoot: &Shoot<'v>,
    worker: &Worker<'v>,
    version: (&str, &str),
) -> Option<Result<Artifact<'v>, MissingArtifact>> {
    Some(profile.catalog.as_ref()?.find_for(
        version,
        *shoot.region,
        *worker.machine_type,
        worker.architecture.unwrap_or_default(),
        WorkerRequirements::of(worker, *shoot.provider.provider_type),
    ))
}

/// Formats the result of [`find_pool_artifact`]. `version` is an index into `Matcher::versions`.
pub(crate) fn find_pool_reference<'v>(
    profile: &PreparedProfile<'v>,
    shoot: &Shoot<'v>,
    worker: &Worker<'v>,
    version: usize,
) -> Option<Result<String, MissingArtifact>> {
    let version = profile.offer.version_at(version);
    let names = (*version.image.name, *version.version.version());
    let artifact = find_pool_artifact(profile, shoot, worker, names)?;
    Some(artifact.map(|artifact| artifacts::format_reference(&artifact)))
}

/// Selects the image of a pool, if the profile has its machine type. `version` is an index into
/// `Matcher::versions`.
pub(crate) fn select_pool_image<'v>(
    profile: &PreparedProfile<'v>,
    shoot: &Shoot<'v>,
    worker: &Worker<'v>,
    version: usize,
) -> Option<RegionalImage<'v>> {
    let catalog = &profile.offer;
    let machine = catalog.machine_at(catalog.machine(*worker.machine_type)?);
    let selector = ImageSelector { matcher: catalog.matcher, catalog: profile.catalog.as_ref() };
    let pool = PoolPlacement::for_worker(shoot, worker);
    Some(selector.select(machine, catalog.version_at(version), pool))
}
