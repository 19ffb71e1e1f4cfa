//! Resolves version prefixes in Shoots (`1.33`, `15`) to the full versions that the API server
//! stores.

use std::collections::BTreeMap;

use cpcap_base::model::shoot::Shoot;
use cpcap_base::model::time::Time;
use cpcap_base::model::version::Version;
use cpcap_gardener::matching::Matcher;
use cpcap_gardener::shoot::{self, ProfileAvailability, ProfileCatalog};

use crate::Snapshot;
use crate::landscape::DecodedObject;
use crate::landscape::pairing::ObjectId;
use crate::merged::visit_merged;
use crate::resolution::effective_profile::EffectiveProfile;
use crate::uses::{EntryKey, EntryKind};

/// The full versions that one Shoot's prefixes resolve to.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FullVersions {
    /// The version of the control plane.
    pub kubernetes: Option<String>,
    /// The image name and version by pool index. The name may be a default as well.
    pub images: BTreeMap<usize, (String, String)>,
}

/// The resolved versions of all Shoots that use a prefix.
#[derive(Clone, Debug, Default)]
pub struct ResolvedPrefixes<'a>(BTreeMap<ObjectId<'a>, FullVersions>);

impl<'a> ResolvedPrefixes<'a> {
    /// Resolves the prefixes of Shoots that reference `profile`.
    pub fn add(
        &mut self,
        shoots: impl Iterator<Item = &'a DecodedObject<'a>>,
        profile: &EffectiveProfile<'a>,
        now: Time,
    ) {
        let partial: Vec<(&'a DecodedObject<'a>, Shoot<'a>)> =
            shoots.filter_map(|item| Some((item, decode_if_partial(item)?))).collect();
        if partial.is_empty() {
            return;
        }
        let matcher = Matcher::new(&profile.profile);
        let catalog = profile.admission_catalog(&matcher, now);
        for (item, written) in partial {
            self.0.insert(item.object_id(), resolve_versions(&written, &catalog));
        }
    }

    /// Resolves the prefixes of Shoots, each with its profile. Merges only the profiles that it needs.
    pub(super) fn for_shoots(
        snapshot: &Snapshot<'a>,
        shoots: impl Iterator<Item = (&'a DecodedObject<'a>, Option<&'a DecodedObject<'a>>)>,
        now: Time,
    ) -> Self {
        let shoots: Vec<_> = shoots.filter(|(item, _)| decode_if_partial(item).is_some()).collect();
        let resolved = visit_merged(
            [snapshot],
            &shoots,
            |(_, profile)| [*profile],
            |[profile], group| {
                let mut prefixes = Self::default();
                if let Some(profile) = profile {
                    prefixes.add(group.iter().map(|(item, _)| *item), profile, now);
                }
                group.iter().map(|(item, _)| prefixes.0.remove_entry(&item.object_id())).collect()
            },
        );
        Self(resolved.into_iter().flatten().collect())
    }

    /// The entry that a prefix resolves to. `position` is the pool index, or `None` for the control
    /// plane.
    #[must_use]
    pub fn whole<'s>(
        &'s self,
        shoot: &'s DecodedObject<'s>,
        key: EntryKey<'s>,
        position: Option<usize>,
    ) -> Option<EntryKey<'s>> {
        if !is_prefix(key) {
            return None;
        }
        let full = self.of(shoot)?;
        match (key.what, position) {
            (EntryKind::KubernetesVersion, None) => {
                let name = full.kubernetes.as_deref()?;
                Some(EntryKey { name, ..key })
            }
            (EntryKind::ImageVersion, Some(position)) => {
                let (image, name) = full.images.get(&position)?;
                Some(EntryKey { image, name, ..key })
            }
            _ => None,
        }
    }

    /// The resolved versions of a Shoot, if it uses a prefix.
    #[must_use]
    pub fn of(&self, shoot: &'a DecodedObject<'a>) -> Option<&FullVersions> {
        self.0.get(&shoot.object_id())
    }
}

fn resolve_versions<'o>(written: &Shoot<'o>, catalog: &ProfileCatalog<'o>) -> FullVersions {
    let stored = shoot::default_shoot(written, ProfileAvailability::Offer(catalog)).shoot;
    let kubernetes = is_version_prefix(EntryKind::KubernetesVersion, *written.kubernetes_version)
        .then(|| (*stored.kubernetes_version).to_owned());
    let images = written.workers.iter().zip(stored.workers.iter()).enumerate().filter_map(
        |(index, (before, after))| {
            before
                .image
                .and_then(|image| *image.version)
                .filter(|version| is_version_prefix(EntryKind::ImageVersion, version))?;
            let image = after.image?;
            Some((index, ((*image.name).to_owned(), (*image.version)?.to_owned())))
        },
    );
    FullVersions { kubernetes, images: images.collect() }
}

/// Decodes a Shoot only if it uses a version prefix.
fn decode_if_partial<'a>(item: &'a DecodedObject<'a>) -> Option<Shoot<'a>> {
    let versions = Shoot::versions_of(item.cursor());
    let has_prefix = versions.into_iter().any(is_partial);
    has_prefix.then(|| item.shoot()).flatten()
}

/// Whether the API server completes a version: it is empty or does not have three components.
pub(super) fn is_completed(version: &str) -> bool {
    version.split('.').count() != 3
}

/// Whether a version is a prefix. An omitted version is not: it keeps the unknown stored value.
fn is_partial(version: &str) -> bool {
    !version.is_empty() && is_completed(version)
}

/// Whether a name is a well-formed version prefix for this kind of entry.
fn is_version_prefix(kind: EntryKind, name: &str) -> bool {
    let is_malformed = match kind {
        EntryKind::KubernetesVersion => is_malformed_version(name),
        EntryKind::ImageVersion => is_malformed_image_version(name),
        EntryKind::MachineImage | EntryKind::MachineType | EntryKind::VolumeType => true,
    };
    !is_malformed && is_partial(name)
}

/// Whether a key is a well-formed version prefix.
pub(super) fn is_prefix(key: EntryKey<'_>) -> bool {
    is_version_prefix(key.what, key.name)
}

/// Whether a string is neither a Kubernetes version nor a prefix, such as a placeholder.
pub(super) fn is_malformed_version(written: &str) -> bool {
    // An empty component matches anything.
    let is_number = |part: &str| part.bytes().all(|byte| byte.is_ascii_digit());
    let is_numeric = written.split('.').all(is_number);
    let starts_with_digit = written.starts_with(|first: char| first.is_ascii_digit());
    !(is_numeric || starts_with_digit && Version::parse(written).is_some())
}

/// Whether a string is neither an image version nor a prefix. A leading `v` is allowed in a prefix
/// only.
pub(super) fn is_malformed_image_version(written: &str) -> bool {
    let rest = written.strip_prefix('v');
    is_malformed_version(rest.filter(|rest| is_completed(rest)).unwrap_or(written))
}
