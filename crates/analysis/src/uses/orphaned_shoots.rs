//! Shoots whose NamespacedCloudProfile is missing. Its parent is unknown, so they count as possible
//! users of any nearby CloudProfile.

use std::collections::{BTreeMap, HashSet};

use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::{FileId, Sources};

use crate::landscape::{DecodedObject, ObjectSpec};
use crate::resolution::references::{ProfileIndex, nearest_file, shoots_near};
use crate::uses::keys::shoot_keys;
use crate::uses::{EntryKey, EntryKind, EntryPresence, ProfileUses, UsageIndex};

/// The orphaned Shoots in a profile's landscape that have its provider type and are not being
/// deleted.
pub(crate) fn find_orphaned_shoots<'a>(
    profile: &DecodedObject<'a>,
    items: &[&'a DecodedObject<'a>],
    index: &ProfileIndex<'a>,
    sources: &Sources,
) -> Vec<&'a DecodedObject<'a>> {
    if profile.object.kind != ObjectKind::CloudProfile {
        return Vec::new();
    }
    let is_orphan = |shoot: &&'a DecodedObject<'a>| {
        let ObjectSpec::Shoot(reference) = &shoot.body else {
            return false;
        };
        let kind = reference.and_then(|reference| reference.object_kind());
        kind == Some(ObjectKind::NamespacedCloudProfile)
            && !shoot.object.meta.is_deleted()
            && index.referred_by(shoot).is_none()
            && may_have_type(profile, provider_type(shoot))
    };
    shoots_near(profile, items, sources).filter(is_orphan).collect()
}

/// Whether a CloudProfile, and so its children, may have this provider type. Empty means unknown.
fn may_have_type(profile: &DecodedObject<'_>, provider_type: &str) -> bool {
    let profile_type = profile.body.profile().map_or("", |spec| *spec.provider_type);
    let is_known =
        profile.unread.is_empty() && !profile_type.is_empty() && !provider_type.is_empty();
    !is_known || profile_type == provider_type
}

/// A Shoot's provider type, or an empty string if it is unknown.
fn provider_type<'a>(shoot: &DecodedObject<'a>) -> &'a str {
    let provider = shoot.cursor().field("spec").field("provider");
    if shoot.unread.is_empty() { *provider.field("type").string() } else { "" }
}

/// Whether a missing NamespacedCloudProfile may override this kind of entry, which would block its
/// removal from the parent. Machine and volume types matter only if a worker pool uses them.
pub(super) fn may_be_overridden(kind: EntryKind) -> bool {
    !matches!(kind, EntryKind::MachineType | EntryKind::VolumeType)
}

/// The entries that a Shoot references.
pub(super) fn requested_entries<'a>(item: &DecodedObject<'a>) -> Vec<EntryKey<'a>> {
    let keys = item.shoot().map(|shoot| shoot_keys(item, &shoot));
    keys.into_iter().flatten().map(|(key, ..)| key).collect()
}

impl<'a> UsageIndex<'a> {
    /// Marks the entries that Shoots with a missing NamespacedCloudProfile may use.
    pub fn mark_orphaned_users(&mut self, sources: &Sources) {
        let mut groups: BTreeMap<(FileId, &'a str), HashSet<EntryKey<'a>>> = BTreeMap::new();
        let kind = ObjectKind::NamespacedCloudProfile.as_str();
        let orphans = self.dangling.iter().filter(|reference| reference.kind == kind);
        let orphans = orphans.map(|reference| reference.item);
        for shoot in orphans.filter(|shoot| !shoot.object.meta.is_deleted()) {
            let group = groups.entry((shoot.home, provider_type(shoot)));
            group.or_default().extend(requested_entries(shoot));
        }
        if groups.is_empty() {
            return;
        }
        // Only CloudProfiles can be parents, so skip the potentially thousands of children.
        let is_parent = |uses: &&mut ProfileUses<'a>| uses.parent.is_none();
        let mut parents: Vec<_> = self.profiles.iter_mut().filter(is_parent).collect();
        let profiles: Vec<&'a DecodedObject<'a>> = parents.iter().map(|uses| uses.item).collect();
        for profile in &mut parents {
            let item = profile.item;
            let same_name = profiles.iter().filter(|other| other.key() == item.key());
            let origins: Vec<FileId> = same_name.map(|other| other.home).collect();
            let is_near = |origin| nearest_file(origin, &origins, sources) == Some(item.home);
            let mut requested: HashSet<EntryKey<'a>> = HashSet::new();
            for ((origin, provider_type), group) in &groups {
                if may_have_type(item, provider_type) && is_near(*origin) {
                    profile.may_have_child = true;
                    requested.extend(group);
                }
            }
            if profile.may_have_child {
                for entry in &mut profile.entries {
                    entry.may_be_used_by_child = entry.presence == EntryPresence::Listed
                        && (may_be_overridden(entry.key.what) || requested.contains(&entry.key));
                }
            }
        }
    }
}
