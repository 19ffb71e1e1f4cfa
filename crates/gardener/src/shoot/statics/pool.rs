//! Static validation of a pool's name, machine, Kubernetes version, volumes and runtimes.

use std::collections::BTreeMap;

use cpcap_base::finding::ErrorType::{Forbidden, Invalid, TooLong};
use cpcap_base::model::constraint::Operator;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::name::label_faults;
use cpcap_base::model::normalised::cmp_normalised;
use cpcap_base::model::path::Path;
use cpcap_base::model::shoot::{Shoot, UpdateStrategy, Volume, Worker};
use cpcap_base::model::version::Version;

use crate::shoot::defaults::CONTAINERD;
use crate::shoot::error::{
    DuplicateKind, EnumeratedField, MissingShootField, NameKind, ShootErrorReason, ShootErrors,
};
use crate::shoot::fields::{read_if_set, read_or_empty};
use crate::shoot::statics::{StaticContext, counts, settings};

/// The supported architectures.
pub(in crate::shoot) static ARCHITECTURES: &[&str] = &["amd64", "arm64"];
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
    errors: &mut ShootErrors<'a>,
) {
    validate_name(NameKind::Worker, worker.name, &path.field("name"), errors);
    validate_machine(worker, context, path, errors);
    counts::validate(worker, path, errors);
    validate_strategy(worker, context, path, errors);
    settings::validate(worker, path, errors);
    if context.is_defaulted {
        validate_version_skew(shoot, worker, path, errors);
    }
    validate_volumes(worker, path, errors);
    validate_cri(worker, path, errors);
}

fn validate_name<'a>(
    kind: NameKind,
    name: Spanned<&'a str>,
    path: &Path<'_>,
    errors: &mut ShootErrors<'a>,
) {
    for problem in label_faults(*name) {
        errors.add(Invalid, path, name, ShootErrorReason::Name(kind, problem));
    }
    if name.len() > MAX_NAME_LENGTH {
        errors.add(TooLong, path, name, ShootErrorReason::NameTooLong(kind, MAX_NAME_LENGTH));
    }
}

fn validate_machine<'a>(
    worker: &Worker<'a>,
    context: StaticContext<'_, 'a>,
    path: &Path<'_>,
    errors: &mut ShootErrors<'a>,
) {
    let path = path.field("machine");
    errors.require(&path.field("type"), worker.machine_type, MissingShootField::MachineType);
    if let Some(architecture) = read_if_set(worker.architecture) {
        let path = path.field("architecture");
        let field = EnumeratedField::Architecture;
        errors.require_one_of(&path, architecture, field, ARCHITECTURES);
    }
    // An omitted image may still be defaulted from the profile.
    if !context.is_defaulted {
        return;
    }
    let path = path.field("image");
    let Some(image) = worker.image else {
        return errors.add_missing(&path, worker.at, MissingShootField::Image);
    };
    let name = image.name;
    let version = read_or_empty(image.version);
    errors.require(&path.field("name"), name, MissingShootField::ImageName);
    if context.images.is_managed() {
        errors.require(&path.field("version"), version, MissingShootField::ImageVersion);
    }
}

fn validate_strategy<'a>(
    worker: &Worker<'a>,
    context: StaticContext<'_, 'a>,
    path: &Path<'_>,
    errors: &mut ShootErrors<'a>,
) {
    let path = path.field("updateStrategy");
    let written = read_or_empty(worker.update_strategy);
    errors.require_one_of(&path, written, EnumeratedField::UpdateStrategy, &STRATEGIES);
    // On update, the gate is checked only for new pools, and not if the Shoot was workerless.
    let is_new = context
        .old
        .is_none_or(|old| !old.shoot.workers.is_empty() && old.worker(*worker.name).is_none());
    if worker.is_in_place() && !context.gates.in_place && is_new {
        errors.add(Invalid, &path, written, ShootErrorReason::InPlaceDisabled);
    }
}

fn validate_version_skew<'a>(
    shoot: &Shoot<'a>,
    worker: &Worker<'a>,
    path: &Path<'_>,
    errors: &mut ShootErrors<'a>,
) {
    let Some(version) = worker.kubernetes_version() else {
        return;
    };
    let path = path.field("kubernetes");
    let path = path.field("version");
    let control_plane = shoot.kubernetes_version;
    let Some(number) = Version::parse(*version) else {
        return errors.add(Invalid, &path, version, ShootErrorReason::UnreadableVersion);
    };
    let skew = |above| ShootErrorReason::Skew {
        control_plane: *control_plane,
        at: control_plane.span,
        above,
    };
    match cmp_normalised(*version, Operator::Greater, *control_plane) {
        Some(true) => errors.add(Forbidden, &path, version, skew(true)),
        Some(false) => {}
        None => errors.add(Invalid, &path, version, ShootErrorReason::UnreadableVersion),
    }
    let too_new = format!("{}.{}.0", number.major, number.minor.saturating_add(4));
    match cmp_normalised(*control_plane, Operator::GreaterEqual, &too_new) {
        Some(true) => errors.add(Forbidden, &path, version, skew(false)),
        Some(false) => {}
        None => errors.add(Invalid, &path, version, ShootErrorReason::UnreadableVersion),
    }
}

fn validate_volumes<'a>(worker: &Worker<'a>, path: &Path<'_>, errors: &mut ShootErrors<'a>) {
    if let Some(root) = &worker.volume {
        let path = path.field("volume");
        if let Some(name) = read_if_set(root.name) {
            validate_volume_name(name, &path, errors);
        }
        validate_volume_size(root, &path, errors);
    } else if let Some(first) = worker.data_volumes.first() {
        errors.add_missing(&path.field("volume"), first.at, MissingShootField::Volume);
    }
    let list = path.field("dataVolumes");
    let mut seen = BTreeMap::new();
    for (index, volume) in worker.data_volumes.iter().enumerate() {
        let path = list.index(index);
        let name = read_or_empty(volume.name);
        validate_volume_name(name, &path, errors);
        validate_volume_size(volume, &path, errors);
        let path = path.field("name");
        errors.require_unique(&mut seen, *name, &path, name, DuplicateKind::DataVolume);
    }
    if let Some(wanted) = read_if_set(worker.kubelet_data_volume)
        && !seen.contains_key(*wanted)
    {
        errors.add(
            Invalid,
            &path.field("kubeletDataVolumeName"),
            wanted,
            ShootErrorReason::UnknownDataVolume(seen.into_keys().collect()),
        );
    }
}

fn validate_volume_name<'a>(name: Spanned<&'a str>, path: &Path<'_>, errors: &mut ShootErrors<'a>) {
    let path = path.field("name");
    if name.is_empty() {
        return errors.add_missing(&path, name.span, MissingShootField::VolumeName);
    }
    validate_name(NameKind::Volume, name, &path, errors);
}

fn validate_volume_size<'a>(volume: &Volume<'a>, path: &Path<'_>, errors: &mut ShootErrors<'a>) {
    let number = volume.size.strip_suffix("Gi").unwrap_or_default();
    if number.is_empty() || !number.bytes().all(|byte| byte.is_ascii_digit()) {
        errors.add(Invalid, &path.field("size"), volume.size, ShootErrorReason::VolumeSize);
    }
}

fn validate_cri<'a>(worker: &Worker<'a>, path: &Path<'_>, errors: &mut ShootErrors<'a>) {
    let Some(cri) = &worker.cri else { return };
    let path = path.field("cri");
    errors.require_one_of(&path.field("name"), cri.name, EnumeratedField::Cri, &CRIS);
    // The API server reports this path in lowercase.
    let list = path.field("containerruntimes");
    let mut seen = BTreeMap::new();
    for (index, runtime) in cri.container_runtimes.iter().enumerate() {
        let path = list.index(index);
        let path = path.field("type");
        let name = runtime.runtime_type;
        errors.require(&path, name, MissingShootField::RuntimeType);
        errors.require_unique(&mut seen, *name, &path, name, DuplicateKind::Runtime);
    }
}
