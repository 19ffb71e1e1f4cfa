//! Looks up the image references of a Shoot's worker pools.

use crate::analysis::messages::artifacts;
use crate::analysis::resolution::prepared::PreparedProfile;
use crate::base::model::shoot::{Shoot, Worker};
use crate::gardener::capability::WorkerRequirements;
use crate::gardener::provider::lookup::MissingArtifact;

/// Returns the image reference for a pool index and an index into `Matcher::versions`.
pub(crate) type PoolArtifactLookup<'v> =
    Box<dyn Fn(usize, usize) -> Result<String, MissingArtifact> + 'v>;

/// Creates the lookup for a defaulted Shoot, if the provider is supported.
#[must_use]
pub(crate) fn pool_artifact_lookup<'v>(
    profile: &'v PreparedProfile<'v>,
    stored: &Shoot<'v>,
) -> Option<PoolArtifactLookup<'v>> {
    let catalog = profile.catalog.as_ref()?;
    let region = *stored.region;
    let provider_type = *stored.provider.provider_type;
    let pool = |worker: &Worker<'v>| {
        (
            *worker.machine_type,
            worker.architecture.unwrap_or_default(),
            WorkerRequirements::of(worker, provider_type),
        )
    };
    let pools: Vec<(&str, &str, WorkerRequirements)> = stored.workers.iter().map(pool).collect();
    Some(Box::new(move |pool, version| {
        let (machine_type, architecture, demand) = pools.get(pool).copied().unwrap_or_default();
        let version = profile.offer.version_at(version);
        let version = (*version.image.name, *version.version.version());
        let found = catalog.find_for(version, region, machine_type, architecture, demand);
        found.map(|artifact| artifacts::format_reference(&artifact))
    }))
}
