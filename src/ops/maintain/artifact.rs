//! Looks up the image references of a Shoot's worker pools.

use crate::analysis::messages::artifacts;
use crate::analysis::resolution::prepared::Prepared;
use crate::base::model::shoot::{Shoot, Worker};
use crate::gardener::capability::Demand;
use crate::gardener::provider::lookup::Missing;

/// Returns the image reference for a pool index and an index into `Matcher::versions`.
pub type Artifact<'v> = Box<dyn Fn(usize, usize) -> Result<String, Missing> + 'v>;

/// Creates the lookup for a defaulted Shoot, if the provider is supported.
#[must_use]
pub fn artifact<'v>(profile: &'v Prepared<'v>, stored: &Shoot<'v>) -> Option<Artifact<'v>> {
    let catalog = profile.catalog.as_ref()?;
    let region = *stored.region;
    let provider_type = *stored.provider.provider_type;
    let pool = |worker: &Worker<'v>| {
        (
            *worker.machine_type,
            worker.architecture.unwrap_or_default(),
            Demand::of(worker, provider_type),
        )
    };
    let pools: Vec<(&str, &str, Demand)> = stored.workers.iter().map(pool).collect();
    Some(Box::new(move |pool, version| {
        let (machine_type, architecture, demand) = pools.get(pool).copied().unwrap_or_default();
        let version = profile.offer.version_at(version);
        let version = (*version.image.name, *version.version.version());
        let found = catalog.find_for(version, region, machine_type, architecture, demand);
        found.map(|artifact| artifacts::name(&artifact))
    }))
}
