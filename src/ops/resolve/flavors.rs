//! Names the flavor that each worker pool gets in the Shoot's region.

use super::ResolvedPool;
use crate::analysis::messages::flavors::{describe_ambiguity, describe_fallback, name_selection};
use crate::analysis::resolution::prepared::PreparedProfile;
use crate::base::model::shoot::{Shoot, Worker};
use crate::gardener::capability::SelectionOutcome;
use crate::gardener::image_selection::Fallback;
use crate::ops::maintain::select_pool_image;

#[derive(Clone, Debug, Default)]
pub(crate) struct PoolFlavor {
    /// `None` if no flavor is selected.
    pub name: Option<String>,
    /// Set if the preferred flavor has no provider image in the region.
    pub fallback: Option<Fallback>,
    /// Describes the fallback, or a tie.
    pub warning: Option<String>,
}

impl PoolFlavor {
    /// Returns the flavor of each worker pool of a defaulted Shoot.
    pub(super) fn for_pools<'v>(
        profile: &'v PreparedProfile<'v>,
        shoot: &Shoot<'v>,
        pools: &[ResolvedPool<'v>],
    ) -> Vec<Self> {
        let catalog = &profile.offer;
        let matcher = catalog.matcher;
        let describe = |(worker, pool): (&Worker<'v>, &ResolvedPool<'v>)| {
            let preferred = pool.flavor?;
            let index = catalog.version(pool.image.value, pool.version.value)?;
            let version = catalog.version_at(index);
            let image = pool
                .artifact
                .as_ref()
                .and_then(|_| select_pool_image(profile, shoot, worker, index));
            let fallback = image.and_then(|image| image.fallback);
            let used = fallback.map(|fallback| SelectionOutcome::One(fallback.used));
            let warning = match preferred {
                SelectionOutcome::Ambiguous(tied) => {
                    Some(describe_ambiguity(matcher, version, tied))
                }
                _ => fallback.map(|fallback| describe_fallback(matcher, version, fallback)),
            };
            let name = name_selection(matcher, version, used.as_ref().unwrap_or(preferred));
            Some(Self { name, fallback, warning })
        };
        shoot.workers.iter().zip(pools).map(|pair| describe(pair).unwrap_or_default()).collect()
    }
}
