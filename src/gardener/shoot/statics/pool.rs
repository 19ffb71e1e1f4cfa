//! Static validation of a pool's name, machine, Kubernetes version, volumes and runtimes.

use std::collections::BTreeMap;

use crate::base::finding::ErrorType::{
    Duplicate, Forbidden, Invalid, NotSupported, Required, TooLong,
};
use crate::base::model::constraint::Operator;
use crate::base::model::cursor::Spanned;
use crate::base::model::name::label_faults;
use crate::base::model::normalised::cmp_normalised;
use crate::base::model::path::Path;
use crate::base::model::shoot::{Shoot, UpdateStrategy, Volume, Worker};
use crate::base::model::version::Version;
use crate::gardener::shoot::defaults::CONTAINERD;
use crate::gardener::shoot::error::{
    DuplicateKind, EnumeratedField, MissingShootField, NameKind, ShootErrorReason, ShootErrors,
};
use crate::gardener::shoot::statics::{StaticContext, counts, settings};

/// The supported architectures.
pub(in crate::gardener::shoot) static ARCHITECTURES: &[&str] = &["amd64", "arm64"];
static STRATEGIES: [&str; 3] = [
    UpdateStrategy::AutoRolling.as_str(),
    UpdateStrategy::AutoInPlace.as_str(),
    UpdateStrategy::ManualInPlace.as_str(),
];
static CRIS: [&str; 1] = [CONTAINERD];
/// The longest name of a pool or volume, in bytes.
const MAX_NAME_LENGTH: usize = 15;

pub(super) fn validate<'a>(
    shoot: &Shoot<'a>,
    worker: &Worker<'a>,
    context: StaticContext<'_, 'a>,
    path: &Path<'_>,
    faults: &mut ShootErrors<'a>,
) {
    validate_name(NameKind::Worker, worker.name, &path.field("name"), faults);
    validate_machine(worker, context, path, faults);
    counts::validate(worker, path, faults);
    validate_strategy(worker, context, path, faults);
    settings::validate(worker, path, faults);
    if context.filled {
        validate_version_skew(shoot, worker, path, faults);
    }
    validate_volumes(worker, path, faults);
    validate_cri(worker, path, faults);
}

fn validate_name<'a>(
    kind: NameKind,
    name: Spanned<&'a str>,
    path: &Path<'_>,
    faults: &mut ShootErrors<'a>,
) {
    for fault in label_faults(*name) {
        faults.add(Invalid, path, name, ShootErrorReason::Name(kind, fault));
    }
    if name.len() > MAX_NAME_LENGTH {
        faults.add(
            TooLong,
            path,
            name,
            ShootErrorReason::NameTooLong(kind, MAX_NAME_LENGTH),
        );
    }
}

fn validate_machine<'a>(
    worker: &Worker<'a>,
    context: StaticContext<'_, 'a>,
    path: &Path<'_>,
    faults: &mut ShootErrors<'a>,
) {
    let path = path.field("machine");
    if worker.machine_type.is_empty() {
        faults.add_at(
            Required,
            &path.field("type"),
            worker.machine_type.span,
            ShootErrorReason::Missing(MissingShootField::MachineType),
        );
    }
    if let Some(architecture) = worker
        .architecture
        .value
        .filter(|name| !ARCHITECTURES.contains(name))
    {
        let architecture = Spanned::new(architecture, worker.architecture.span);
        let reason = ShootErrorReason::UnknownWord {
            what: EnumeratedField::Architecture,
            supported: ARCHITECTURES,
        };
        faults.add(
            NotSupported,
            &path.field("architecture"),
            architecture,
            reason,
        );
    }
    // An omitted image may still be defaulted from the profile.
    if !context.filled {
        return;
    }
    let path = path.field("image");
    let Some(image) = worker.image else {
        return faults.add_at(
            Required,
            &path,
            worker.at,
            ShootErrorReason::Missing(MissingShootField::Image),
        );
    };
    if image.name.is_empty() {
        faults.add_at(
            Required,
            &path.field("name"),
            image.name.span,
            ShootErrorReason::Missing(MissingShootField::ImageName),
        );
    }
    if image.version.is_none_or(str::is_empty) {
        faults.add_at(
            Required,
            &path.field("version"),
            image.version.span,
            ShootErrorReason::Missing(MissingShootField::ImageVersion),
        );
    }
}

fn validate_strategy<'a>(
    worker: &Worker<'a>,
    context: StaticContext<'_, 'a>,
    path: &Path<'_>,
    faults: &mut ShootErrors<'a>,
) {
    let path = path.field("updateStrategy");
    let written = Spanned::new(
        worker.update_strategy.unwrap_or_default(),
        worker.update_strategy.span,
    );
    if worker.strategy().is_none() {
        let reason = ShootErrorReason::UnknownWord {
            what: EnumeratedField::UpdateStrategy,
            supported: &STRATEGIES,
        };
        faults.add(NotSupported, &path, written, reason);
    }
    // On update, the gate is checked only for new pools, and not if the Shoot was workerless.
    let is_new = context
        .old
        .is_none_or(|old| !old.shoot.workers.is_empty() && old.worker(*worker.name).is_none());
    if worker.is_in_place() && !context.gates.in_place && is_new {
        faults.add(Invalid, &path, written, ShootErrorReason::InPlaceDisabled);
    }
}

fn validate_version_skew<'a>(
    shoot: &Shoot<'a>,
    worker: &Worker<'a>,
    path: &Path<'_>,
    faults: &mut ShootErrors<'a>,
) {
    let Some(own) = worker.kubernetes_version() else {
        return;
    };
    let path = path.field("kubernetes");
    let path = path.field("version");
    let control_plane = shoot.kubernetes_version;
    let Some(number) = Version::parse(*own) else {
        return faults.add(Invalid, &path, own, ShootErrorReason::UnreadableVersion);
    };
    let skew = |above| ShootErrorReason::Skew {
        control_plane: *control_plane,
        at: control_plane.span,
        above,
    };
    match cmp_normalised(*own, Operator::Greater, *control_plane) {
        Some(true) => faults.add(Forbidden, &path, own, skew(true)),
        Some(false) => {}
        None => faults.add(Invalid, &path, own, ShootErrorReason::UnreadableVersion),
    }
    let too_new = format!("{}.{}.0", number.major, number.minor.saturating_add(4));
    match cmp_normalised(*control_plane, Operator::GreaterEqual, &too_new) {
        Some(true) => faults.add(Forbidden, &path, own, skew(false)),
        Some(false) => {}
        None => faults.add(Invalid, &path, own, ShootErrorReason::UnreadableVersion),
    }
}

fn validate_volumes<'a>(worker: &Worker<'a>, path: &Path<'_>, faults: &mut ShootErrors<'a>) {
    if let Some(root) = &worker.volume {
        let path = path.field("volume");
        if let Some(name) = root.name.value {
            validate_volume_name(
                NameKind::Volume,
                Spanned::new(name, root.name.span),
                &path,
                faults,
            );
        }
        validate_volume_size(root, &path, faults);
    } else if let Some(first) = worker.data_volumes.first() {
        faults.add_at(
            Required,
            &path.field("volume"),
            first.at,
            ShootErrorReason::Missing(MissingShootField::Volume),
        );
    }
    let list = path.field("dataVolumes");
    let mut seen = BTreeMap::new();
    for (index, volume) in worker.data_volumes.iter().enumerate() {
        let path = list.index(index);
        let name = Spanned::new(volume.name.unwrap_or_default(), volume.name.span);
        validate_volume_name(NameKind::Volume, name, &path, faults);
        validate_volume_size(volume, &path, faults);
        if let Some(first) = seen.get(*name) {
            faults.add(
                Duplicate,
                &path.field("name"),
                name,
                ShootErrorReason::Duplicate(DuplicateKind::DataVolume, *first),
            );
        } else {
            seen.insert(*name, name.span);
        }
    }
    if let Some(wanted) = worker
        .kubelet_data_volume
        .value
        .filter(|wanted| !seen.contains_key(wanted))
    {
        let wanted = Spanned::new(wanted, worker.kubelet_data_volume.span);
        faults.add(
            Invalid,
            &path.field("kubeletDataVolumeName"),
            wanted,
            ShootErrorReason::UnknownDataVolume(seen.into_keys().collect()),
        );
    }
}

fn validate_volume_name<'a>(
    kind: NameKind,
    written: Spanned<&'a str>,
    path: &Path<'_>,
    faults: &mut ShootErrors<'a>,
) {
    let path = path.field("name");
    if written.is_empty() {
        return faults.add_at(
            Required,
            &path,
            written.span,
            ShootErrorReason::Missing(MissingShootField::VolumeName),
        );
    }
    validate_name(kind, written, &path, faults);
}

fn validate_volume_size<'a>(volume: &Volume<'a>, path: &Path<'_>, faults: &mut ShootErrors<'a>) {
    let number = volume.size.strip_suffix("Gi").unwrap_or_default();
    if number.is_empty() || !number.bytes().all(|byte| byte.is_ascii_digit()) {
        faults.add(
            Invalid,
            &path.field("size"),
            volume.size,
            ShootErrorReason::VolumeSize,
        );
    }
}

fn validate_cri<'a>(worker: &Worker<'a>, path: &Path<'_>, faults: &mut ShootErrors<'a>) {
    let Some(cri) = &worker.cri else { return };
    let path = path.field("cri");
    if !CRIS.contains(&*cri.name) {
        faults.add(
            NotSupported,
            &path.field("name"),
            cri.name,
            ShootErrorReason::UnknownWord {
                what: EnumeratedField::Cri,
                supported: &CRIS,
            },
        );
    }
    // The API server reports this path in lowercase.
    let list = path.field("containerruntimes");
    let mut seen = BTreeMap::new();
    for (index, runtime) in cri.container_runtimes.iter().enumerate() {
        let path = list.index(index);
        let path = path.field("type");
        let name = runtime.runtime_type;
        if name.is_empty() {
            faults.add_at(
                Required,
                &path,
                name.span,
                ShootErrorReason::Missing(MissingShootField::RuntimeType),
            );
        }
        if let Some(first) = seen.get(*name) {
            faults.add(
                Duplicate,
                &path,
                name,
                ShootErrorReason::Duplicate(DuplicateKind::Runtime, *first),
            );
        } else {
            seen.insert(*name, name.span);
        }
    }
}
