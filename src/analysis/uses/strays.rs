//! Shoots whose NamespacedCloudProfile is missing. Its parent is unknown, so they count as possible
//! users of any nearby CloudProfile.

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::landscape::{Body, Item};
use crate::analysis::resolution::references::{Profiles, nearest_file, shoots_near};
use crate::analysis::uses::keys::references;
use crate::analysis::uses::{Entry, Key, Presence, ProfileUses, Uses, What, in_use};
use crate::base::model::object::ObjectKind;
use crate::base::model::shoot::Worker;
use crate::base::source::{FileId, Sources};

/// The orphaned Shoots in a profile's landscape that have its provider type and are not being
/// deleted.
#[must_use]
pub fn near<'a>(
    profile: &Item<'a>,
    items: &[&'a Item<'a>],
    index: &Profiles<'a>,
    sources: &Sources,
) -> Vec<&'a Item<'a>> {
    if profile.object.kind != ObjectKind::CloudProfile {
        return Vec::new();
    }
    let is_orphan = |shoot: &&'a Item<'a>| {
        let Body::Shoot(reference) = &shoot.body else {
            return false;
        };
        let kind = reference.and_then(|reference| reference.object_kind());
        kind == Some(ObjectKind::NamespacedCloudProfile)
            && !shoot.object.meta.is_deleted()
            && index.referred_by(shoot).is_none()
            && may_have_type(profile, provider_type(shoot))
    };
    shoots_near(profile, items, sources)
        .filter(is_orphan)
        .collect()
}

/// Whether a CloudProfile, and so its children, may have this provider type. Empty means unknown.
fn may_have_type(profile: &Item<'_>, provider_type: &str) -> bool {
    let own = profile
        .body
        .profile()
        .map_or("", |spec| *spec.provider_type);
    let is_known = profile.unread.is_empty() && !own.is_empty() && !provider_type.is_empty();
    !is_known || own == provider_type
}

/// A Shoot's provider type, or an empty string if it is unknown.
fn provider_type<'a>(shoot: &Item<'a>) -> &'a str {
    let provider = shoot.cursor().field("spec").field("provider");
    match shoot.unread.is_empty() {
        true => *provider.field("type").string(),
        false => "",
    }
}

/// The distinct entries and partial versions that a group of Shoots requests.
#[derive(Default)]
struct Asks<'a> {
    named: BTreeSet<Key<'a>>,
    /// The Kubernetes versions of Shoots with a partial or omitted version.
    kubernetes: BTreeSet<&'a str>,
    /// The image names and versions of those Shoots' pools.
    images: BTreeSet<(&'a str, &'a str)>,
}

impl<'a> Asks<'a> {
    fn add(&mut self, item: &Item<'a>) {
        let Some(shoot) = item.shoot() else {
            return;
        };
        let named = references(item, &shoot).into_iter();
        self.named.extend(named.map(|(key, ..)| key));
        if in_use::names_all(&shoot) {
            return;
        }
        self.kubernetes.insert(*shoot.kubernetes_version);
        let own = shoot.workers.iter().filter_map(Worker::kubernetes_version);
        let own = own.map(|version| *version);
        self.kubernetes.extend(own.filter(|own| !own.is_empty()));
        self.images.extend(shoot.workers.iter().map(|worker| {
            worker.image.map_or(("", ""), |image| {
                (*image.name, image.version.unwrap_or_default())
            })
        }));
    }

    fn take(&mut self, other: &Self) {
        self.named.extend(&other.named);
        self.kubernetes.extend(&other.kubernetes);
        self.images.extend(&other.images);
    }

    fn concern(&self, entry: &Entry<'a>, profile: &ProfileUses<'a>) -> bool {
        let Key { what, image, name } = entry.key;
        let may_be_given = |requested: &(&'a str, &'a str)| {
            let (requested_image, written) = *requested;
            let lists = profile.lists(Key {
                name: written,
                ..entry.key
            });
            (requested_image.is_empty() || requested_image == image)
                && !lists
                && in_use::leaves_open(written, name)
        };
        let is_open = || match what {
            What::KubernetesVersion => {
                let mut all = self.kubernetes.iter();
                all.any(|written| in_use::leaves_open(written, name))
            }
            What::ImageVersion => self.images.iter().any(may_be_given),
            What::MachineImage => self.images.iter().any(|(image, _)| image.is_empty()),
            What::MachineType | What::VolumeType => false,
        };
        self.named.contains(&entry.key) || !entry.is_preview && is_open()
    }
}

impl<'a> Uses<'a> {
    /// Marks the entries that Shoots with a missing NamespacedCloudProfile may use.
    pub fn mark_strays(&mut self, sources: &Sources) {
        let mut groups: BTreeMap<(FileId, &'a str), Asks<'a>> = BTreeMap::new();
        let kind = ObjectKind::NamespacedCloudProfile.as_str();
        let orphans = self
            .dangling
            .iter()
            .filter(|reference| reference.kind == kind);
        let orphans = orphans.map(|reference| reference.item);
        for shoot in orphans.filter(|shoot| !shoot.object.meta.is_deleted()) {
            let group = groups.entry((shoot.home, provider_type(shoot)));
            group.or_default().add(shoot);
        }
        if groups.is_empty() {
            return;
        }
        // Only CloudProfiles can be parents, so skip the potentially thousands of children.
        let is_parent = |uses: &&mut ProfileUses<'a>| uses.parent.is_none();
        let mut parents: Vec<_> = self.profiles.iter_mut().filter(is_parent).collect();
        let all: Vec<&'a Item<'a>> = parents.iter().map(|uses| uses.item).collect();
        for profile in &mut parents {
            let item = profile.item;
            let namesakes = all.iter().filter(|other| other.key() == item.key());
            let homes: Vec<FileId> = namesakes.map(|other| other.home).collect();
            let is_near = |home| nearest_file(home, &homes, sources) == Some(item.home);
            let mut requested = Asks::default();
            for ((home, provider_type), group) in &groups {
                if may_have_type(item, provider_type) && is_near(*home) {
                    profile.may_have_child = true;
                    requested.take(group);
                }
            }
            let entries = profile.entries.iter().enumerate();
            let open = entries.filter(|(_, entry)| {
                entry.presence == Presence::Listed && requested.concern(entry, profile)
            });
            let open: Vec<usize> = open.map(|(at, _)| at).collect();
            for at in open {
                if let Some(entry) = profile.entries.get_mut(at) {
                    entry.may_be_used_by_child = true;
                }
            }
        }
    }
}
