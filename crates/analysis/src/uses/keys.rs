//! Extracts entry keys from profiles and Shoots.

use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::shoot::{Shoot, Worker};

use crate::landscape::DecodedObject;
use crate::uses::version_prefixes::is_prefix;
use crate::uses::{EntryKey, EntryKind};

impl<'a> EntryKey<'a> {
    /// The key of any entry but an image version.
    pub(super) fn named(kind: EntryKind, name: &'a str) -> Self {
        let image = "";
        Self { what: kind, image, name }
    }

    pub(super) fn for_image_version(image: &'a str, name: &'a str) -> Self {
        let kind = EntryKind::ImageVersion;
        Self { what: kind, image, name }
    }
}

/// The keys of all entries in a profile.
pub(super) fn profile_keys<'a>(spec: &'a CloudProfile<'a>) -> impl Iterator<Item = EntryKey<'a>> {
    let kubernetes = spec
        .kubernetes_versions
        .iter()
        .map(|entry| EntryKey::named(EntryKind::KubernetesVersion, *entry.version));
    let images = spec
        .machine_images
        .iter()
        .map(|image| EntryKey::named(EntryKind::MachineImage, *image.name));
    let versions = spec.machine_images.iter().flat_map(|image| {
        image
            .versions
            .iter()
            .map(|entry| EntryKey::for_image_version(*image.name, *entry.version()))
    });
    let machine_types =
        spec.machine_types.iter().map(|entry| EntryKey::named(EntryKind::MachineType, *entry.name));
    let volume_types =
        spec.volume_types.iter().map(|entry| EntryKey::named(EntryKind::VolumeType, *entry.name));
    kubernetes.chain(images).chain(versions).chain(machine_types).chain(volume_types)
}

/// An entry that a Shoot uses, with the name and index of the pool.
pub(super) type ShootKey<'a> = (EntryKey<'a>, Option<&'a str>, Option<usize>);

/// The entries that a Shoot uses, each with the pool's name and index. Skips unreadable and
/// templated values.
pub(super) fn shoot_keys<'a>(item: &DecodedObject<'_>, shoot: &Shoot<'a>) -> Vec<ShootKey<'a>> {
    let control_plane = EntryKey::named(EntryKind::KubernetesVersion, *shoot.kubernetes_version);
    let mut keys = vec![(control_plane, None, None)];
    for (position, worker) in shoot.workers.iter().enumerate() {
        keys.extend(worker_keys(worker).map(|key| (key, Some(*worker.name), Some(position))));
    }
    let is_read =
        |kind, pool| item.unread.is_empty() || !item.unread.hides(&reference_path(kind, pool));
    keys.retain(|(key, _, position)| !key.name.is_empty() && is_read(key.what, *position));
    keys
}

/// The entries that a manifest names and its stored Shoot does not use in the same pool. A prefix of
/// the stored version names that version.
pub(super) fn pending_keys<'a>(
    manifest: &DecodedObject<'a>,
    stored: &DecodedObject<'a>,
) -> Vec<ShootKey<'a>> {
    let list = |item: &DecodedObject<'a>| {
        let keys = item.shoot().map(|shoot| shoot_keys(item, &shoot));
        keys.unwrap_or_default()
    };
    let mut keys = list(manifest);
    let running = list(stored);
    keys.retain(|(key, pool, _)| {
        !running.iter().any(|(used, used_by, _)| {
            let rest = used.name.strip_prefix(key.name);
            (used.what, used.image, used_by) == (key.what, key.image, pool)
                && rest
                    .is_some_and(|rest| rest.is_empty() || is_prefix(*key) && rest.starts_with('.'))
        })
    });
    keys
}

/// Whether a manifest names a version, image or type that its stored Shoot does not use yet.
pub fn has_pending_entries<'a>(manifest: &DecodedObject<'a>, stored: &DecodedObject<'a>) -> bool {
    !pending_keys(manifest, stored).is_empty()
}

/// The Shoot field that references an entry. `pool` is the worker pool's index.
fn reference_path(kind: EntryKind, pool: Option<usize>) -> FieldPath {
    let Some(index) = pool else {
        return FieldPath::from("spec.kubernetes.version");
    };
    let pool = FieldPath::from("spec.provider.workers").index(index);
    match kind {
        EntryKind::KubernetesVersion => pool.field("kubernetes").field("version"),
        EntryKind::MachineImage => pool.field("machine").field("image").field("name"),
        EntryKind::ImageVersion => pool.field("machine").field("image").field("version"),
        EntryKind::MachineType => pool.field("machine").field("type"),
        EntryKind::VolumeType => pool.field("volume").field("type"),
    }
}

/// The name is empty for an entry that the pool does not set.
fn worker_keys<'a>(worker: &Worker<'a>) -> [EntryKey<'a>; 5] {
    let kubernetes = worker.kubernetes_version().unwrap_or_default();
    let image = worker.image.map_or("", |image| *image.name);
    let version = worker.image.and_then(|image| *image.version);
    let volume_type = worker.volume_type().unwrap_or_default();
    [
        EntryKey::named(EntryKind::KubernetesVersion, *kubernetes),
        EntryKey::named(EntryKind::MachineImage, image),
        EntryKey::for_image_version(image, version.unwrap_or_default()),
        EntryKey::named(EntryKind::MachineType, *worker.machine_type),
        EntryKey::named(EntryKind::VolumeType, *volume_type),
    ]
}
