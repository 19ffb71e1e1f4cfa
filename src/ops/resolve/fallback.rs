//! Detects when a region lacks the preferred flavor of an image version.
//!
//! A provider extension selects only among the flavors that have an artifact in the Shoot's region,
//! so its result can differ from the region-independent selection.

use std::fmt;

use super::ResolvedPool;
use crate::analysis::messages::format_capabilities;
use crate::analysis::resolution::prepared::PreparedProfile;
use crate::base::model::shoot::{Shoot, Worker};
use crate::gardener::capability::SelectionOutcome;
use crate::gardener::matching::Matcher;
use crate::gardener::provider::lookup::Artifact;
use crate::ops::maintain::find_pool_artifact;

/// The flavor that workers get because the preferred one has no artifact in their region.
#[derive(Clone, Debug)]
pub(crate) struct FlavorFallback {
    preferred: usize,
    /// An index into the version's `capabilityFlavors` in `spec.machineImages`.
    pub used: usize,
    capabilities: String,
}

impl FlavorFallback {
    /// Returns the fallback if `artifact` belongs to a flavor other than the `selected` one.
    /// `version` is an index into [`Matcher::versions`].
    pub(crate) fn find<'t>(
        matcher: &Matcher<'_, 't>,
        version: usize,
        selected: &SelectionOutcome,
        artifact: &Artifact<'t>,
    ) -> Option<Self> {
        let (&SelectionOutcome::One(preferred), Some(_)) = (selected, artifact.flavor) else {
            return None;
        };
        // `providerConfig` may list its flavors in a different order, so compare capabilities.
        let row = matcher.layout().row(&artifact.capabilities);
        let used = matcher.versions()[version].flavors.iter().position(|flavor| *flavor == row)?;
        (used != preferred).then(|| Self {
            preferred,
            used,
            capabilities: format_capabilities(&artifact.capabilities),
        })
    }

    /// Returns the fallback of each worker pool of a defaulted Shoot.
    pub(super) fn for_pools<'v>(
        profile: &'v PreparedProfile<'v>,
        shoot: &Shoot<'v>,
        pools: &[ResolvedPool<'v>],
    ) -> Vec<Option<Self>> {
        let fallback = |(worker, pool): (&Worker<'v>, &ResolvedPool<'v>)| {
            let selected = pool.flavor.filter(|_| pool.artifact.is_some())?;
            let image = pool.image.value;
            let version = pool.version.value;
            let artifact = find_pool_artifact(profile, shoot, worker, (image, version))?.ok()?;
            let index = profile.offer.version(image, version)?;
            Self::find(profile.offer.matcher, index, selected, &artifact)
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
