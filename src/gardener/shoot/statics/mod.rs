//! Static validation of the profile reference, versions and worker pools
//! (`docs/gardener/shoot.md#static-validation`).

mod counts;
mod pool;
mod settings;
mod system;
mod update;

pub(super) use pool::ARCHITECTURES;

use std::collections::BTreeMap;

use crate::base::config::Gates;
use crate::base::finding::ErrorType::{Duplicate, Forbidden, Invalid, Required};
use crate::base::model::name::label_faults;
use crate::base::model::path::Path;
use crate::base::model::shoot::Shoot;
use crate::base::release::GardenerRelease;
use crate::gardener::shoot::error::{
    DuplicateKind, MissingShootField, NameKind, ShootErrorReason, ShootErrors,
};
use crate::gardener::shoot::reference;
use crate::gardener::shoot::request::StoredShoot;

/// Everything that static validation needs besides the Shoot.
#[derive(Clone, Copy, Debug)]
pub(super) struct StaticContext<'o, 'a> {
    /// The old Shoot, after defaulting.
    pub old: Option<&'o StoredShoot<'a>>,
    /// Whether `old` is a separate revision. An exported Shoot is its own old object.
    pub is_update: bool,
    pub gates: Gates,
    pub release: GardenerRelease,
    /// Whether mutation has run. Without the profile, omitted values are unknown rather than
    /// missing.
    pub filled: bool,
}

pub(super) fn validate<'a>(
    shoot: &Shoot<'a>,
    context: StaticContext<'_, 'a>,
    faults: &mut ShootErrors<'a>,
) {
    let spec = Path::new("spec");
    reference::validate(shoot, context.is_update, faults);
    if shoot.region.is_empty() {
        faults.add_at(
            Required,
            &spec.field("region"),
            shoot.region.span,
            ShootErrorReason::Missing(MissingShootField::Region),
        );
    }
    if shoot.kubernetes_version.is_empty() && context.filled {
        let path = spec.field("kubernetes");
        faults.add_at(
            Required,
            &path.field("version"),
            shoot.kubernetes_version.span,
            ShootErrorReason::Missing(MissingShootField::KubernetesVersion),
        );
    }
    validate_provider(shoot, faults);
    validate_workers(shoot, context, faults);
    if let Some(old) = context.old.filter(|_| context.is_update) {
        update::validate(shoot, old, context, faults);
    }
}

fn validate_provider<'a>(shoot: &Shoot<'a>, faults: &mut ShootErrors<'a>) {
    let spec = Path::new("spec");
    let path = spec.field("provider");
    let provider = &shoot.provider;
    let type_path = path.field("type");
    if provider.provider_type.is_empty() {
        faults.add_at(
            Required,
            &type_path,
            provider.provider_type.span,
            ShootErrorReason::Missing(MissingShootField::ProviderType),
        );
    } else {
        for fault in label_faults(*provider.provider_type) {
            faults.add(
                Invalid,
                &type_path,
                provider.provider_type,
                ShootErrorReason::Name(NameKind::ProviderType, fault),
            );
        }
    }
    if shoot.workers.is_empty() {
        let settings = [
            (
                "infrastructureConfig",
                provider
                    .infrastructure_config
                    .as_ref()
                    .map(|config| config.at),
            ),
            (
                "controlPlaneConfig",
                provider
                    .control_plane_config
                    .as_ref()
                    .map(|config| config.at),
            ),
            ("workersSettings", provider.workers_settings),
        ];
        for (name, at) in settings {
            if let Some(at) = at {
                faults.add_at(
                    Forbidden,
                    &path.field(name),
                    at,
                    ShootErrorReason::Workerless(name),
                );
            }
        }
    }
}

fn validate_workers<'a>(
    shoot: &Shoot<'a>,
    context: StaticContext<'_, 'a>,
    faults: &mut ShootErrors<'a>,
) {
    let spec = Path::new("spec");
    let provider = spec.field("provider");
    let list = provider.field("workers");
    let mut seen = BTreeMap::new();
    for (index, worker) in shoot.workers.iter().enumerate() {
        faults.worker = Some(index);
        let path = list.index(index);
        pool::validate(shoot, worker, context, &path, faults);
        if let Some(first) = seen.get(*worker.name) {
            faults.add(
                Duplicate,
                &path.field("name"),
                worker.name,
                ShootErrorReason::Duplicate(DuplicateKind::Worker, *first),
            );
        } else {
            seen.insert(*worker.name, worker.name.span);
        }
    }
    faults.worker = None;
    system::validate(shoot, &list, faults);
}
