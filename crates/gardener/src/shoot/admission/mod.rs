//! Validates a Shoot against its profile (`docs/gardener/shoot.md#admission-against-the-profile`,
//! `docs/gardener/shoot.md#admission-of-updates`).

mod image;
mod machine;
mod pool;

pub(super) use pool::{PoolAdmission, PoolKubelet};

use std::collections::BTreeSet;

use cpcap_base::finding::ErrorType::{Forbidden, Invalid, NotSupported};
use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::path::Path;
use cpcap_base::model::shoot::{ProviderConfig, Shoot, Worker};
use cpcap_base::model::version::Version;

use crate::shoot::catalog::ProfileCatalog;
use crate::shoot::error::{PoolSkipReason, ShootErrorReason, ShootErrors};
use crate::shoot::fields::{KUBERNETES, PROVIDER, SPEC, WORKERS};
use crate::shoot::request::StoredShoot;
use crate::shoot::unmanaged::ImagePolicy;

/// The objects that admission compares a Shoot with.
#[derive(Clone, Copy, Debug)]
pub(crate) struct AdmissionContext<'o, 'a> {
    pub catalog: &'o ProfileCatalog<'a>,
    /// The old Shoot, after defaulting.
    pub old: Option<&'o StoredShoot<'a>>,
    pub images: ImagePolicy,
}

/// The maximum number of alternatives collected for a message.
const MAX_LISTED: usize = 101;
/// The internal API version, which clients must not use.
const INTERNAL: &str = "__internal";

/// Validates a Shoot against its profile.
///
/// # Errors
/// Returns the reason if validation stops before the worker pools.
pub(super) fn validate<'a>(
    shoot: &Shoot<'a>,
    context: AdmissionContext<'_, 'a>,
    errors: &mut ShootErrors<'a>,
) -> Result<(), PoolSkipReason> {
    validate_control_plane_version(shoot, context, errors);
    validate_region(shoot, context, errors);
    if !shoot.control_plane_zones.is_empty()
        && context.old.is_none_or(|old| old.shoot.control_plane_zones.is_empty())
    {
        let allowed = context.catalog.profile().allow_zone_pinning;
        if allowed.value != Some(true) {
            let path = SPEC.field("controlPlane");
            errors.add_at(
                Forbidden,
                &path.field("zones"),
                shoot.control_plane_zones.span,
                ShootErrorReason::ZonePinning(allowed.span),
            );
        }
    }
    let config = &shoot.provider;
    reject_internal_version(
        config.infrastructure_config.as_deref(),
        &PROVIDER.field("infrastructureConfig"),
        errors,
    );
    reject_internal_version(
        config.control_plane_config.as_deref(),
        &PROVIDER.field("controlPlaneConfig"),
        errors,
    );
    reject_internal_version(
        shoot.networking_config.as_deref(),
        &SPEC.field("networking").field("providerConfig"),
        errors,
    );
    validate_node_limit(shoot, context, errors);
    for (index, worker) in shoot.workers.iter().enumerate() {
        errors.worker = Some(index);
        validate_pool_configs(worker, &WORKERS.index(index), errors);
    }
    errors.worker = None;
    let profile_type = context.catalog.profile().provider_type;
    if *config.provider_type != *profile_type {
        let reason =
            ShootErrorReason::ProviderType { profile: *profile_type, at: profile_type.span };
        errors.add(Invalid, &PROVIDER.field("type"), config.provider_type, reason);
        return Err(PoolSkipReason::ProviderType);
    }
    if Version::parse(*shoot.kubernetes_version).is_none() {
        errors.add(
            Invalid,
            &KUBERNETES.field("version"),
            shoot.kubernetes_version,
            ShootErrorReason::UnreadableControlPlane,
        );
        return Err(PoolSkipReason::KubernetesVersion);
    }
    validate_pools(shoot, context, errors);
    Ok(())
}

/// Validates each worker pool.
pub(super) fn validate_pools<'a>(
    shoot: &Shoot<'a>,
    context: AdmissionContext<'_, 'a>,
    errors: &mut ShootErrors<'a>,
) {
    for (index, (worker, kubelet)) in PoolKubelet::for_pools(shoot).enumerate() {
        errors.worker = Some(index);
        let old = context.old.and_then(|old| old.worker(*worker.name));
        PoolAdmission { shoot, worker, old, kubelet, context }
            .validate(&WORKERS.index(index), errors);
    }
    errors.worker = None;
}

fn validate_control_plane_version<'a>(
    shoot: &Shoot<'a>,
    context: AdmissionContext<'_, 'a>,
    errors: &mut ShootErrors<'a>,
) {
    let version = shoot.kubernetes_version;
    let old = context.old.map(|old| *old.shoot.kubernetes_version);
    if old != Some(*version) {
        let path = KUBERNETES.field("version");
        validate_kubernetes_version(version, old.is_some(), context.catalog, &path, errors);
    }
}

/// Checks that the profile offers a version. With `any`, inactive versions are accepted too.
fn validate_kubernetes_version<'a>(
    version: Spanned<&'a str>,
    any: bool,
    catalog: &ProfileCatalog<'a>,
    path: &Path<'_>,
    errors: &mut ShootErrors<'a>,
) {
    let entry = catalog.kubernetes(*version);
    let state = entry.map(|entry| entry.classification_at(catalog.now));
    if state.is_some_and(|state| any || state.is_active()) {
        return;
    }
    let listed: Vec<&ExpirableVersion<'a>> = if any {
        catalog.profile().kubernetes_versions.iter().collect()
    } else {
        catalog.active_kubernetes().to_vec()
    };
    let is_preview = |version: &&&ExpirableVersion<'a>| {
        *version.classification == Some(Classification::Preview.as_str())
    };
    let reason = ShootErrorReason::KubernetesVersion {
        state: state.zip(entry.map(|entry| entry.version.span)),
        supported: listed.iter().map(|version| *version.version).collect(),
        preview: listed.iter().filter(is_preview).map(|version| *version.version).collect(),
        any,
    };
    errors.add(NotSupported, path, version, reason);
}

fn validate_region<'a>(
    shoot: &Shoot<'a>,
    context: AdmissionContext<'_, 'a>,
    errors: &mut ShootErrors<'a>,
) {
    let path = SPEC.field("region");
    let catalog = context.catalog;
    let name = shoot.region;
    let entry = catalog.region(*name);
    // On create, an empty region is reported only by static validation.
    if entry.is_none() && context.old.map_or(!name.is_empty(), |old| *old.shoot.region != *name) {
        let regions = catalog.profile().regions.iter().map(|region| *region.name).collect();
        errors.add(NotSupported, &path, name, ShootErrorReason::UnknownRegion(regions));
    }
    let names = |shoot: &Shoot<'a>| {
        shoot.access_restrictions.iter().map(|name| name.value).collect::<BTreeSet<_>>()
    };
    if context.old.map_or_else(BTreeSet::new, |old| names(&old.shoot)) == names(shoot) {
        return;
    }
    let Some(region) = entry else {
        return errors.add(Invalid, &path, name, ShootErrorReason::RestrictionsWithoutRegion);
    };
    let list = SPEC.field("accessRestrictions");
    for (index, restriction) in shoot.access_restrictions.iter().enumerate() {
        let available = &region.access_restrictions;
        if !available.iter().any(|available| available.value == restriction.value) {
            let available = available.iter().map(|available| available.value).collect();
            errors.add(
                NotSupported,
                &list.index(index),
                *restriction,
                ShootErrorReason::UnknownRestriction(available),
            );
        }
    }
}

/// Rejects the internal API version in a pool's extension configs, regardless of other errors.
fn validate_pool_configs<'a>(worker: &Worker<'a>, path: &Path<'_>, errors: &mut ShootErrors<'a>) {
    reject_internal_version(
        worker.provider_config.as_deref(),
        &path.field("providerConfig"),
        errors,
    );
    reject_internal_version(
        worker.image_config.as_deref(),
        &path.field("machine").field("image").field("providerConfig"),
        errors,
    );
    if let Some(cri) = &worker.cri {
        let path = path.field("cri");
        let list = path.field("containerRuntimes");
        for (index, runtime) in cri.container_runtimes.iter().enumerate() {
            reject_internal_version(
                runtime.provider_config.as_ref(),
                &list.index(index).field("providerConfig"),
                errors,
            );
        }
    }
}

fn reject_internal_version<'a>(
    config: Option<&ProviderConfig<'a>>,
    path: &Path<'_>,
    errors: &mut ShootErrors<'a>,
) {
    let Some(config) = config else { return };
    let version =
        config.api_version.rsplit_once('/').map_or(*config.api_version, |(_, version)| version);
    if version == INTERNAL {
        errors.add(Invalid, path, config.api_version, ShootErrorReason::InternalConfig);
    }
}

fn validate_node_limit<'a>(
    shoot: &Shoot<'a>,
    context: AdmissionContext<'_, 'a>,
    errors: &mut ShootErrors<'a>,
) {
    let limit = context.catalog.profile().max_nodes_total;
    let minimum = minimum_node_count(shoot);
    // Gardener adds with 32 bits, so a sum that overflows can pass.
    let wrapped = i64::from((minimum as u32).cast_signed());
    if let Some(most) = limit.value.filter(|most| wrapped > *most) {
        errors.add_at(
            Forbidden,
            &WORKERS,
            shoot.workers.span,
            ShootErrorReason::NodeLimit { minimum, limit: most, at: limit.span },
        );
    }
}

/// The sum of the pools' minimum sizes.
#[must_use]
pub fn minimum_node_count(shoot: &Shoot<'_>) -> i64 {
    shoot.workers.iter().fold(0, |sum: i64, worker| sum.saturating_add(worker.minimum.unwrap_or(0)))
}

/// The pool's Kubernetes version, which defaults to that of the control plane.
fn kubelet_version<'a>(shoot: &Shoot<'a>, worker: &Worker<'a>) -> Spanned<&'a str> {
    worker.kubernetes_version().unwrap_or(shoot.kubernetes_version)
}
