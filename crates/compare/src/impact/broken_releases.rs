//! Finds the released versions on which nodes cannot start, for the Shoots that are not in the input.

use cpcap_analysis::forecast::{Forecaster, ImageArchitecture, find_other_architecture};
use cpcap_analysis::messages::answers::describe_conflict;
use cpcap_analysis::messages::artifacts::format_fields;
use cpcap_analysis::messages::losses::describe_loss;
use cpcap_analysis::messages::rejections::format_version;
use cpcap_base::config::risk::RiskKind;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::flavor_map::losses::LossKind;
use cpcap_gardener::maintenance::MaintainedPool;
use cpcap_gardener::merge::DEFAULT_ARCHITECTURE;
use cpcap_gardener::shoot::ImageVersion;

use super::causes::ProfileComparison;
use super::compatibility::MachineTypeGroup;
use super::machine_releases::is_released;
use super::profile_entries::{find_version, version_entry};
use super::unknown_users::build_typical_pool;
use super::{ProfileLoss, ProfileRevision, ShootRisk, UnseenHarm};

pub(super) fn find_broken_releases<'a>(
    comparison: ProfileComparison<'_, 'a>,
    machines: &[MachineTypeGroup<'a>],
    losses: &[ProfileLoss<'a>],
) -> Vec<ShootRisk<'a>> {
    let ProfileComparison { old, new, edits, now, .. } = comparison;
    let forecasters = Revisions::new(old.forecaster(now), new.forecaster(now));
    let mut risks = Vec::new();
    for (&version, &index) in &new.versions {
        let is_edited = edits.may_change_provider_image(version) || !is_released(old, version);
        if !edits.affects_image(version.0) || !is_edited || !is_released(new, version) {
            continue;
        }
        // The parent answers for the pairs that a child only inherits.
        let is_own = !new.image_version(index).is_inherited();
        for group in machines.iter().filter(|group| is_own || group.own) {
            let pool = build_typical_pool(&new.matcher.machines()[group.new], version);
            risks.extend(check_architecture(comparison, forecasters.as_ref(), &pool, version));
        }
    }
    risks.extend(losses.iter().filter_map(|lost| check_loss(new, &forecasters.new, lost)));
    risks
}

/// Checks the provider images that no released version gave to the pool before.
fn check_architecture<'a>(
    ProfileComparison { old, new, .. }: ProfileComparison<'_, 'a>,
    forecasters: Revisions<&Forecaster<'_, 'a>>,
    pool: &MaintainedPool<'a>,
    version: ImageVersion<'a>,
) -> Option<ShootRisk<'a>> {
    let mut regions = new.spec().regions.iter().map(|region| *region.name);
    let reason = regions.find_map(|region| {
        old.offer.region(region)?;
        let image = forecasters.new.select_image(pool, version, region);
        let fields = image.fields().filter(|_| image.is_compatible)?;
        let problem = match find_other_architecture(forecasters, fields, pool.architecture)? {
            // The image of the default architecture is more likely to be the original.
            ImageArchitecture::Shared(_) if pool.architecture == DEFAULT_ARCHITECTURE => {
                return None;
            }
            ImageArchitecture::Shared(other) => format!("is mapped for {other} too"),
            ImageArchitecture::Known(other) => format!("appears to be built for {other}"),
        };
        let is_known = old.versions.keys().any(|known| {
            known.0 == version.0
                && is_released(old, *known)
                && forecasters.old.select_image(pool, *known, region).fields() == Some(fields)
        });
        (!is_known).then(|| format!("`{}` {problem}", format_fields(fields)))
    })?;
    let effect = format!("{} may not boot on {}", format_version(version), pool.architecture);
    Some(build_risk(RiskKind::WrongArchitecture, new, version, effect, reason))
}

/// A machine type that only stays behind on an earlier version is not harmed, and no Shoot runs a pair
/// that was not admitted.
fn check_loss<'a>(
    profile: &ProfileRevision<'a>,
    forecaster: &Forecaster<'_, 'a>,
    lost: &ProfileLoss<'a>,
) -> Option<ShootRisk<'a>> {
    let loss = &lost.loss;
    let name = loss.failure.as_ref().map_or(&loss.version, |failure| &failure.version);
    let version = *profile.versions.keys().find(|key| key.0 == loss.image && key.1 == name)?;
    if !is_released(profile, version)
        || matches!(loss.kind, LossKind::Default { is_new_machine_type: true } | LossKind::Admitted)
    {
        return None;
    }
    let users = lost.profile.list_machine_types(lost.machine_types.iter().copied());
    let effect = describe_loss(loss, &users.describe());
    if let Some(failure) = &loss.failure {
        let reason = describe_conflict(&failure.conflict);
        return Some(build_risk(RiskKind::Unbootable, profile, version, effect, reason));
    }
    if !matches!(loss.kind, LossKind::Release { variant: None, .. }) {
        return None;
    }
    let mut regions = profile.spec().regions.iter().map(|region| *region.name);
    let region = regions.find(|name| loss.regions.first().is_none_or(|lost| lost == name))?;
    let has_webhook = lost.machine_types.iter().find_map(|name| {
        let pool = build_typical_pool(profile.maintenance.machine(name)?, version);
        let image = forecaster.select_image(&pool, version, region);
        image.missing().filter(|_| image.is_compatible).map(|missing| missing.webhook.is_some())
    })?;
    let kind = if has_webhook { RiskKind::MaintenanceFails } else { RiskKind::NoArtifact };
    let reason = format!("maintenance selects it, but it has no provider image in {region}");
    // A version may be left out of a region that no Shoot uses.
    Some(ShootRisk {
        unseen: UnseenHarm::Possible,
        ..build_risk(kind, profile, version, effect, reason)
    })
}

fn build_risk<'a>(
    kind: RiskKind,
    profile: &ProfileRevision<'a>,
    version: ImageVersion<'a>,
    effect: String,
    reason: String,
) -> ShootRisk<'a> {
    let entry = version_entry(version);
    ShootRisk {
        reason: Some(reason),
        place: find_version(profile, &entry),
        ..ShootRisk::for_entry(kind, UnseenHarm::Known, entry, effect)
    }
}
