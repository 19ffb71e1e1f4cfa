//! Which NamespacedCloudProfiles, Shoots and worker pools in the input use each profile entry.

mod codes;
mod collect;
pub mod dependents;
pub mod in_use;
mod keys;
pub mod maintenance_targets;
pub(crate) mod orphaned_shoots;
mod pools;
mod queries;
pub mod required_fields;
pub mod unchecked;
pub mod version_prefixes;

pub use collect::{collect, collect_in_full};
use std::collections::{HashMap, HashSet};

use cpcap_base::model::cloudprofile::{CloudProfile, ExpirableVersion};
use cpcap_base::model::path::FieldPath;

use crate::landscape::DecodedObject;

pub use keys::has_pending_entries;

/// The known users of all profiles.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct UsageIndex<'a> {
    /// The profiles, in input order.
    pub profiles: Vec<ProfileUses<'a>>,
    /// The objects whose profile is not in the input.
    pub dangling: Vec<DanglingReference<'a>>,
    /// The number of NamespacedCloudProfiles.
    pub children: usize,
    /// The number of Shoots.
    pub shoots: usize,
    /// The full versions that prefixes resolve to.
    pub in_full: version_prefixes::ResolvedPrefixes<'a>,
}

/// The users of one CloudProfile or NamespacedCloudProfile.
#[derive(Debug)]
pub struct ProfileUses<'a> {
    /// The profile.
    pub item: &'a DecodedObject<'a>,
    /// The name of the parent of a NamespacedCloudProfile.
    pub parent: Option<&'a str>,
    /// Whether the profile is part of the input rather than the context.
    pub asked: bool,
    /// The NamespacedCloudProfiles of this parent.
    pub children: Vec<&'a DecodedObject<'a>>,
    /// The Shoots that refer to it, or to one of its children.
    pub shoots: Vec<ProfileShoot<'a>>,
    /// Whether unreadable objects may reference it.
    pub hides_users: bool,
    /// Whether it may be the parent of a NamespacedCloudProfile that is referenced but missing.
    pub may_have_child: bool,
    /// Its entries in source order, followed by those that are used but not defined.
    pub entries: Vec<EntryUsage<'a>>,
    /// Indices into `entries`.
    by_key: HashMap<EntryKey<'a>, usize>,
}

/// A Shoot that uses a profile, directly or through a child.
#[derive(Clone, Copy, Debug)]
pub struct ProfileShoot<'a> {
    /// The Shoot.
    pub item: &'a DecodedObject<'a>,
    /// The NamespacedCloudProfile in between, or `None` for a direct reference.
    pub through: Option<&'a DecodedObject<'a>>,
}

/// A reference to a profile that is not in the input.
#[derive(Clone, Copy, Debug)]
pub struct DanglingReference<'a> {
    /// The referencing Shoot or NamespacedCloudProfile.
    pub item: &'a DecodedObject<'a>,
    /// The kind that it refers to, as written.
    pub kind: &'a str,
    /// The name that it refers to.
    pub name: &'a str,
}

/// The kind of a profile entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum EntryKind {
    /// The list at `spec.kubernetes.versions`.
    KubernetesVersion,
    /// The list at `spec.machineImages`.
    MachineImage,
    /// The lists at `spec.machineImages[].versions`.
    ImageVersion,
    /// The list at `spec.machineTypes`.
    MachineType,
    /// The list at `spec.volumeTypes`.
    VolumeType,
}

impl EntryKind {
    /// All kinds, in display order.
    pub const ALL: [Self; 5] = [
        Self::KubernetesVersion,
        Self::MachineImage,
        Self::ImageVersion,
        Self::MachineType,
        Self::VolumeType,
    ];
}

/// Identifies an entry within a profile.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct EntryKey<'a> {
    /// The kind of entry.
    pub what: EntryKind,
    /// The image name for an image version, otherwise empty.
    pub image: &'a str,
    /// The name or version of the entry.
    pub name: &'a str,
}

/// A profile entry and its users. The entry may be referenced without being defined.
#[derive(Debug)]
pub struct EntryUsage<'a> {
    /// The entry's kind and name.
    pub key: EntryKey<'a>,
    /// Whether the profile lists it.
    pub presence: EntryPresence,
    /// The NamespacedCloudProfiles, then the Shoots, in input order.
    pub users: Vec<EntryUser<'a>>,
    /// Whether a Shoot with a partial or omitted version may have been defaulted to it.
    pub may_be_used: bool,
    /// Whether a Shoot may use it through a missing NamespacedCloudProfile.
    pub may_be_used_by_child: bool,
    /// Whether an unreadable document or field may refer to it.
    pub is_hidden: bool,
    /// Whether maintenance has probably updated a Shoot to it, of which only a manifest is known.
    pub is_maintenance_target: bool,
    /// Preview versions are only used when requested explicitly.
    is_preview: bool,
    /// The first Shoot that caused `may_be_used` to be set.
    first_partial_user: Option<&'a DecodedObject<'a>>,
}

/// Whether a profile defines a referenced entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryPresence {
    /// The profile lists the entry.
    Listed,
    /// The profile does not list it.
    Missing,
    /// The reference is a version prefix, which the API server completes when it stores the Shoot.
    Prefix,
}

/// A user of an entry.
#[derive(Clone, Copy, Debug)]
pub struct EntryUser<'a> {
    /// The NamespacedCloudProfile or Shoot that uses the entry.
    pub item: &'a DecodedObject<'a>,
    /// How it uses the entry.
    pub how: UsageKind<'a>,
    /// The version as written, if it is only a prefix of the stored version.
    pub written: Option<&'a str>,
}

/// How a NamespacedCloudProfile or Shoot uses an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UsageKind<'a> {
    /// A NamespacedCloudProfile overrides or extends the entry.
    Child(OverrideKind),
    /// A Shoot references the entry.
    Shoot {
        /// The worker pool, or `None` for the control plane.
        pool: Option<&'a str>,
        /// Whether the Shoot refers to a child of the profile, not to the profile itself.
        through_child: bool,
    },
}

/// The label for a use that does not belong to a worker pool.
pub const CONTROL_PLANE: &str = "control plane";

/// The relation of a NamespacedCloudProfile to an entry of its parent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OverrideKind {
    /// It overrides the expiration date or update strategy.
    Adjusts,
    /// It adds versions to the image.
    Extends,
    /// It replaces the whole entry.
    Replaces,
}

impl<'a> UsageIndex<'a> {
    /// The users of one profile.
    #[must_use]
    pub fn of(&self, profile: &DecodedObject<'_>) -> Option<&ProfileUses<'a>> {
        self.profiles.iter().find(|uses| uses.item.object_id() == profile.object_id())
    }
}

impl EntryUsage<'_> {
    /// Whether the list of users may be incomplete.
    #[must_use]
    pub fn is_open(&self) -> bool {
        self.may_be_used
            || self.is_maintenance_target
            || self.may_be_used_by_child
            || self.is_hidden
    }

    /// The number of distinct objects that use it. A Shoot with several pools counts once.
    #[must_use]
    pub fn objects(&self) -> usize {
        let objects = self.users.iter().map(|user| user.item.object_id());
        objects.collect::<HashSet<_>>().len()
    }
}

impl<'a> ProfileUses<'a> {
    /// Looks up an entry that the profile defines.
    #[must_use]
    pub fn listed(&self, key: EntryKey<'a>) -> Option<&EntryUsage<'a>> {
        self.by_key
            .get(&key)
            .and_then(|index| self.entries.get(*index))
            .filter(|entry| entry.presence == EntryPresence::Listed)
    }

    /// Marks the profile and all its entries as possibly used by unreadable objects.
    fn mark_possibly_used(&mut self) {
        self.hides_users = true;
        self.entries.iter_mut().for_each(|entry| entry.is_hidden = true);
    }

    fn lists(&self, key: EntryKey<'a>) -> bool {
        self.listed(key).is_some()
    }

    /// Looks up an entry, inserting it if needed.
    fn entry(&mut self, key: EntryKey<'a>, presence: EntryPresence) -> &mut EntryUsage<'a> {
        let next = self.entries.len();
        let index = *self.by_key.entry(key).or_insert(next);
        if index == next {
            self.entries.push(EntryUsage {
                key,
                presence,
                users: Vec::new(),
                may_be_used: false,
                may_be_used_by_child: false,
                is_hidden: false,
                is_maintenance_target: false,
                is_preview: false,
                first_partial_user: None,
            });
        }
        &mut self.entries[index]
    }
}

/// Names an entry in a message, such as ``Kubernetes version `1.31.4` ``.
#[must_use]
pub fn entry_title(entry: EntryKey<'_>) -> String {
    match entry.what {
        EntryKind::KubernetesVersion => format!("Kubernetes version `{}`", entry.name),
        EntryKind::MachineImage => format!("image `{}`", entry.name),
        EntryKind::ImageVersion => format!("version `{}` of image `{}`", entry.name, entry.image),
        EntryKind::MachineType => format!("machine type `{}`", entry.name),
        EntryKind::VolumeType => format!("volume type `{}`", entry.name),
    }
}

/// Whether the list that would contain an entry is partly unreadable.
#[must_use]
pub fn may_list(item: &DecodedObject<'_>, entry: EntryKey<'_>) -> bool {
    let list = match entry.what {
        EntryKind::KubernetesVersion => "spec.kubernetes.versions",
        EntryKind::MachineImage | EntryKind::ImageVersion => "spec.machineImages",
        EntryKind::MachineType => "spec.machineTypes",
        EntryKind::VolumeType => "spec.volumeTypes",
    };
    item.unread.is_incomplete() || item.unread.hides(&FieldPath::from(list))
}

/// All versions in the same list as an entry.
pub fn sibling_versions<'p, 't>(
    spec: &'p CloudProfile<'t>,
    entry: EntryKey<'_>,
) -> Box<dyn Iterator<Item = &'p ExpirableVersion<'t>> + 'p> {
    match entry.what {
        EntryKind::KubernetesVersion => Box::new(spec.kubernetes_versions.iter()),
        EntryKind::ImageVersion => {
            let image = entry.image.to_owned();
            Box::new(
                spec.machine_images
                    .iter()
                    .filter(move |known| *known.name == image)
                    .flat_map(|image| image.versions.iter().map(|version| &version.expirable)),
            )
        }
        EntryKind::MachineImage | EntryKind::MachineType | EntryKind::VolumeType => {
            Box::new(std::iter::empty())
        }
    }
}
