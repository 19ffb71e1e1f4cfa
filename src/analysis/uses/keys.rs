//! Extracts entry keys from profiles and Shoots.

use crate::analysis::landscape::DecodedObject;
use crate::analysis::uses::{EntryKey, EntryKind};
use crate::base::model::cloudprofile::{CloudProfile, MachineImage};
use crate::base::model::path::FieldPath;
use crate::base::model::shoot::{Shoot, Worker};

/// The keys of all entries in a profile.
pub(super) fn profile_keys<'a>(spec: &'a CloudProfile<'a>) -> impl Iterator<Item = EntryKey<'a>> {
    let key = |what, name| EntryKey {
        what,
        image: "",
        name,
    };
    let kubernetes = spec
        .kubernetes_versions
        .iter()
        .map(|version| kubernetes_key(*version.version));
    let images = spec
        .machine_images
        .iter()
        .map(move |image| key(EntryKind::MachineImage, *image.name));
    let versions = spec.machine_images.iter().flat_map(|image| {
        image
            .versions
            .iter()
            .map(|version| image_version_key(image, *version.version()))
    });
    let machine_types = spec
        .machine_types
        .iter()
        .map(move |entry| key(EntryKind::MachineType, *entry.name));
    let volume_types = spec
        .volume_types
        .iter()
        .map(move |entry| key(EntryKind::VolumeType, *entry.name));
    kubernetes
        .chain(images)
        .chain(versions)
        .chain(machine_types)
        .chain(volume_types)
}

pub(super) fn kubernetes_key(name: &str) -> EntryKey<'_> {
    EntryKey {
        what: EntryKind::KubernetesVersion,
        image: "",
        name,
    }
}

pub(super) fn image_version_key<'a>(image: &MachineImage<'a>, name: &'a str) -> EntryKey<'a> {
    EntryKey {
        what: EntryKind::ImageVersion,
        image: *image.name,
        name,
    }
}

/// The entries that a Shoot uses, each with the pool's name and index. Skips unreadable and
/// templated values.
pub(super) fn shoot_keys<'a>(
    item: &DecodedObject<'_>,
    shoot: &Shoot<'a>,
) -> Vec<(EntryKey<'a>, Option<&'a str>, Option<usize>)> {
    let mut all = vec![(
        EntryKey {
            what: EntryKind::KubernetesVersion,
            image: "",
            name: *shoot.kubernetes_version,
        },
        None,
        None,
    )];
    for (position, worker) in shoot.workers.iter().enumerate() {
        all.extend(worker_keys(worker).map(|key| (key, Some(*worker.name), Some(position))));
    }
    let is_read = |what, pool| item.unread.is_empty() || !item.unread.hides(&path(what, pool));
    all.retain(|(key, _, position)| !key.name.is_empty() && is_read(key.what, *position));
    all
}

/// The Shoot field that references an entry. `pool` is the worker pool's index.
fn path(what: EntryKind, pool: Option<usize>) -> FieldPath {
    let Some(at) = pool else {
        return FieldPath::from("spec.kubernetes.version");
    };
    let pool = FieldPath::from("spec.provider.workers").index(at);
    match what {
        EntryKind::KubernetesVersion => pool.field("kubernetes").field("version"),
        EntryKind::MachineImage => pool.field("machine").field("image").field("name"),
        EntryKind::ImageVersion => pool.field("machine").field("image").field("version"),
        EntryKind::MachineType => pool.field("machine").field("type"),
        EntryKind::VolumeType => pool.field("volume").field("type"),
    }
}

fn worker_keys<'a>(worker: &Worker<'a>) -> impl Iterator<Item = EntryKey<'a>> {
    let key = |what, name: Option<&'a str>| EntryKey {
        what,
        image: "",
        name: name.unwrap_or_default(),
    };
    let image = worker.image.map(|image| *image.name);
    let version = worker.image.and_then(|image| *image.version);
    [
        key(
            EntryKind::KubernetesVersion,
            worker.kubernetes_version().map(|version| *version),
        ),
        key(EntryKind::MachineImage, image),
        EntryKey {
            what: EntryKind::ImageVersion,
            image: image.unwrap_or_default(),
            name: version.unwrap_or_default(),
        },
        key(EntryKind::MachineType, Some(*worker.machine_type)),
        key(
            EntryKind::VolumeType,
            worker.volume_type().map(|volume_type| *volume_type),
        ),
    ]
    .into_iter()
}
