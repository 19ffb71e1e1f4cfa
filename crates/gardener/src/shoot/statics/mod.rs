//! Static validation of the profile reference, versions and worker pools
//! (`docs/gardener/shoot.md#static-validation`).

mod counts;
mod pool;
mod settings;
mod system;
mod update;

pub(super) use pool::ARCHITECTURES;
pub(super) use settings::{MAX_SYSCTL_LENGTH, MAX_SYSCTL_SEGMENT, is_sysctl};

use std::collections::BTreeMap;

use cpcap_base::config::Gates;
use cpcap_base::finding::ErrorType::{Forbidden, Invalid};
use cpcap_base::model::name::label_faults;
use cpcap_base::model::shoot::Shoot;
use cpcap_base::release::GardenerRelease;

use crate::shoot::error::{
    DuplicateKind, MissingShootField, NameKind, ShootErrorReason, ShootErrors,
};
use crate::shoot::fields::{KUBERNETES, PROVIDER, SPEC, WORKERS};
use crate::shoot::reference;
use crate::shoot::request::StoredShoot;
use crate::shoot::unmanaged::ImagePolicy;

/// Everything that static validation needs besides the Shoot.
#[derive(Clone, Copy, Debug)]
pub(super) struct StaticContext<'o, 'a> {
    /// The old Shoot, after defaulting.
    pub old: Option<&'o StoredShoot<'a>>,
    /// Whether `old` is a separate revision. An exported Shoot is its own old object.
    pub is_update: bool,
    pub gates: Gates,
    pub release: GardenerRelease,
    pub images: ImagePolicy,
    /// Whether mutation has run. Without the profile, omitted values are unknown rather than
    /// missing.
    pub is_defaulted: bool,
}

pub(super) fn validate<'a>(
    shoot: &Shoot<'a>,
    context: StaticContext<'_, 'a>,
    errors: &mut ShootErrors<'a>,
) {
    reference::validate(shoot, context.is_update, errors);
    errors.require(&SPEC.field("region"), shoot.region, MissingShootField::Region);
    if context.is_defaulted {
        let field = MissingShootField::KubernetesVersion;
        errors.require(&KUBERNETES.field("version"), shoot.kubernetes_version, field);
    }
    validate_provider(shoot, errors);
    validate_workers(shoot, context, errors);
    if context.is_update
        && let Some(old) = context.old
    {
        update::validate(shoot, old, context, errors);
    }
}

fn validate_provider<'a>(shoot: &Shoot<'a>, errors: &mut ShootErrors<'a>) {
    let provider = &shoot.provider;
    let path = PROVIDER.field("type");
    let name = provider.provider_type;
    if name.is_empty() {
        errors.add_missing(&path, name.span, MissingShootField::ProviderType);
    } else {
        for problem in label_faults(*name) {
            let reason = ShootErrorReason::Name(NameKind::ProviderType, problem);
            errors.add(Invalid, &path, name, reason);
        }
    }
    if !shoot.workers.is_empty() {
        return;
    }
    let [infrastructure, control_plane] =
        [&provider.infrastructure_config, &provider.control_plane_config]
            .map(|config| config.as_ref().map(|config| config.at));
    for (name, span) in [
        ("infrastructureConfig", infrastructure),
        ("controlPlaneConfig", control_plane),
        ("workersSettings", provider.workers_settings),
    ] {
        if let Some(span) = span {
            let reason = ShootErrorReason::Workerless(name);
            errors.add_at(Forbidden, &PROVIDER.field(name), span, reason);
        }
    }
}

fn validate_workers<'a>(
    shoot: &Shoot<'a>,
    context: StaticContext<'_, 'a>,
    errors: &mut ShootErrors<'a>,
) {
    let mut seen = BTreeMap::new();
    for (index, worker) in shoot.workers.iter().enumerate() {
        errors.worker = Some(index);
        let path = WORKERS.index(index);
        pool::validate(shoot, worker, context, &path, errors);
        let path = path.field("name");
        let name = worker.name;
        errors.require_unique(&mut seen, *name, &path, name, DuplicateKind::Worker);
    }
    errors.worker = None;
    system::validate(shoot, errors);
}
