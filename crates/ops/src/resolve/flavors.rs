//! Names the flavor that each worker pool gets in the Shoot's region.

use cpcap_analysis::messages::answers::describe_answer;
use cpcap_analysis::messages::flavors::{describe_fallback, list_flavor_names, name_selection};
use cpcap_analysis::resolution::prepared::PreparedProfile;
use cpcap_base::model::shoot::{Shoot, Worker};
use cpcap_gardener::capability::SelectionOutcome;
use cpcap_gardener::flavor_map::{Answer, FlavorMap, MissingImage};
use cpcap_gardener::image_selection::Fallback;

use super::{AdmissionResult, ResolvedPool};
use crate::maintain::select_pool_image;

#[derive(Clone, Debug, Default)]
pub struct PoolFlavor {
    /// `None` if no flavor is selected.
    pub name: Option<String>,
    /// Set if the preferred flavor has no provider image in the region.
    pub fallback: Option<Fallback>,
    /// The reason for the answer, unless the pool's cells or rejection have it, or else the fallback.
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
        let boot_index = catalog.boot_index(|| profile.usable.index_hardware(matcher));
        let evidence = profile.usable.evidence(profile.catalog.as_ref(), boot_index);
        let map = FlavorMap::new(matcher, evidence, Vec::new());
        let describe = |(worker, pool): (&Worker<'v>, &ResolvedPool<'v>)| {
            // It is unknown if the profile's images are unreadable.
            pool.classification?;
            let preferred = pool.flavor.unwrap_or(&SelectionOutcome::Nothing);
            let index = catalog.version(pool.image.value, pool.version.value)?;
            let version = catalog.version_at(index);
            let image = pool
                .artifact
                .as_ref()
                .and(pool.flavor)
                .and_then(|_| select_pool_image(profile, shoot, worker, index));
            let fallback = image.and_then(|image| image.fallback);
            let used = fallback.map(|fallback| SelectionOutcome::One(fallback.used));
            let machine = catalog.find_machine(*worker.machine_type)?;
            let answer = map.answer_for_pool((shoot, worker), machine, index);
            let warning = match &answer {
                Answer::Ambiguous(tie)
                    if tie.webhook.is_some() && pool.admitted == AdmissionResult::No =>
                {
                    None
                }
                Answer::Doubtful(_)
                | Answer::Ambiguous(_)
                | Answer::NoImage(MissingImage::Undecodable(_)) => Some(describe_answer(&answer)),
                Answer::Runs | Answer::NoImage(_) | Answer::Incompatible(_) => {
                    fallback.map(|fallback| describe_fallback(matcher, version, fallback))
                }
            };
            let name = match preferred {
                SelectionOutcome::Ambiguous(tied) if answer.creates_machine() => {
                    Some(list_flavor_names(matcher, version, tied).join(" or "))
                }
                _ => name_selection(matcher, version, used.as_ref().unwrap_or(preferred)),
            };
            Some(Self { name, fallback, warning })
        };
        shoot.workers.iter().zip(pools).map(|pair| describe(pair).unwrap_or_default()).collect()
    }
}
