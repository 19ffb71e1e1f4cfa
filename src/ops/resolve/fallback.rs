//! Describes the flavor that workers get if their region lacks the preferred one.

use std::fmt;

use super::ResolvedPool;
use crate::analysis::messages::format_capabilities;
use crate::analysis::resolution::prepared::PreparedProfile;
use crate::base::model::shoot::{Shoot, Worker};
use crate::gardener::image_selection::{Fallback, RegionalImage};
use crate::gardener::provider::lookup::Artifact;
use crate::ops::maintain::select_pool_image;

/// The flavor that workers get because the preferred one has no artifact in their region.
#[derive(Clone, Debug)]
pub(crate) struct FlavorFallback {
    preferred: usize,
    /// An index into the version's `capabilityFlavors` in `spec.machineImages`.
    pub used: usize,
    capabilities: String,
}

impl FlavorFallback {
    /// Returns `None` if `image` has the preferred flavor.
    pub(crate) fn new(image: &RegionalImage<'_>) -> Option<Self> {
        Some(Self::for_artifact(image.fallback?, image.artifact.as_ref()?.as_ref().ok()?))
    }

    pub(crate) fn for_artifact(
        Fallback { preferred, used }: Fallback,
        artifact: &Artifact<'_>,
    ) -> Self {
        Self { preferred, used, capabilities: format_capabilities(&artifact.capabilities) }
    }

    /// Returns the fallback of each worker pool of a defaulted Shoot.
    pub(super) fn for_pools<'v>(
        profile: &'v PreparedProfile<'v>,
        shoot: &Shoot<'v>,
        pools: &[ResolvedPool<'v>],
    ) -> Vec<Option<Self>> {
        let fallback = |(worker, pool): (&Worker<'v>, &ResolvedPool<'v>)| {
            pool.artifact.as_ref()?;
            let version = profile.offer.version(pool.image.value, pool.version.value)?;
            Self::new(&select_pool_image(profile, shoot, worker, version)?)
        };
        shoot.workers.iter().zip(pools).map(fallback).collect()
    }
}

impl fmt::Display for FlavorFallback {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { preferred, used, capabilities } = self;
        write!(
            out,
            "flavor {used} ({capabilities}) is used because the preferred flavor {preferred} has no \
             provider image in the region"
        )
    }
}
