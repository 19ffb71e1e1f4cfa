//! Looks up the flavors and image references of worker pools.

use crate::analysis::messages::artifacts;
use crate::analysis::resolution::prepared::PreparedProfile;
use crate::base::model::shoot::{Shoot, Worker};
use crate::gardener::capability::{SelectionOutcome, WorkerRequirements};
use crate::gardener::matching::{IndexedImageVersion, IndexedMachineType, Matcher};
use crate::gardener::provider::lookup::{Artifact, MissingArtifact};

/// Looks up an image name and version for a pool of a defaulted Shoot, if the provider is supported.
pub(in crate::ops) fn find_pool_artifact<'v>(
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
pub(in crate::ops) fn find_pool_reference<'v>(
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

/// Returns the flavor that a pool prefers, if the version has flavors.
pub(in crate::ops) fn select_pool_flavor<'m>(
    matcher: &'m Matcher<'_, '_>,
    machine: &IndexedMachineType<'_, '_>,
    version: &IndexedImageVersion<'_, '_>,
    requirements: WorkerRequirements,
) -> Option<&'m SelectionOutcome> {
    let has_flavors = !matcher.vocabulary().is_empty() && !version.flavors.is_empty();
    has_flavors.then(|| &matcher.answer_for(machine, version, requirements).selected)
}
