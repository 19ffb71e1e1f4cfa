//! Answers which objects use a profile entry. `uses`, `retire`, `diff`, `lint --old` and the
//! language server all go through these functions, so they agree.

use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::time::Time;
use cpcap_base::source::FileId;

use crate::landscape::{DecodedObject, ObjectSpec};
use crate::resolution::references::nearest_file;
use crate::uses::in_use::{self, UsageConflict};
use crate::uses::required_fields::{self, RequiredFields};
use crate::uses::version_prefixes::ResolvedPrefixes;
use crate::uses::{EntryKey, EntryUser, ProfileUses, orphaned_shoots};
use crate::{Snapshot, Uncertainty};

/// The objects that use one profile entry.
#[derive(Debug)]
pub struct EntryUsers<'a> {
    /// The NamespacedCloudProfiles, Shoots and worker pools that are known to use it.
    pub definite: Vec<EntryUser<'a>>,
    /// The reasons why there may be more.
    pub possible: Vec<Uncertainty<'a>>,
}

impl<'a> Snapshot<'a> {
    /// The definite and possible users of an entry. `profile` comes from [`Self::uses`].
    pub fn users_of(&self, profile: &ProfileUses<'a>, key: EntryKey<'a>) -> EntryUsers<'a> {
        let entry = profile.listed(key);
        let mut possible: Vec<Uncertainty<'a>> = self.input_problems();
        possible.retain(Uncertainty::hides_objects);
        for (user, path) in self.unreadable_users(profile.item, &RequiredFields::of(key.what)) {
            possible.push(Uncertainty::UnreadableField(user, path));
        }
        let may_use = |shoot: &&'a DecodedObject<'a>| {
            orphaned_shoots::may_be_overridden(key.what)
                || orphaned_shoots::requested_entries(shoot).contains(&key)
        };
        possible.extend(
            self.orphaned_shoots(profile.item)
                .into_iter()
                .filter(may_use)
                .map(Uncertainty::MissingProfile),
        );
        let partial = entry.and_then(|entry| entry.first_partial_user);
        possible.extend(partial.map(Uncertainty::PartialVersion));
        if !self.has_shoots(profile.item) {
            possible.push(Uncertainty::NoShoots(profile.item));
        }
        EntryUsers {
            definite: entry.map(|entry| entry.users.clone()).unwrap_or_default(),
            possible,
        }
    }

    /// The Shoots whose missing NamespacedCloudProfile may be a child of `profile`.
    pub fn orphaned_shoots(&self, profile: &DecodedObject<'a>) -> Vec<&'a DecodedObject<'a>> {
        orphaned_shoots::find_orphaned_shoots(profile, self.objects(), self.index(), self.sources)
    }

    /// The objects that may use `profile` but whose reference, or one of `fields`, is unreadable.
    /// Each is paired with its first such field.
    pub fn unreadable_users(
        &self,
        profile: &DecodedObject<'_>,
        fields: &RequiredFields,
    ) -> Vec<(&'a DecodedObject<'a>, FieldPath)> {
        let users = self.partly_readable_users();
        if users.is_empty() {
            return Vec::new();
        }
        let origins = self.origins_with_same_name(profile);
        let is_profile = |other: &&DecodedObject<'_>| other.object_id() == profile.object_id();
        let unreadable_field = |user: &DecodedObject<'_>| {
            if let Some(path) = required_fields::unreadable_reference(user) {
                let may_refer = user.object.kind == ObjectKind::Shoot
                    || profile.object.kind == ObjectKind::CloudProfile;
                let is_near = nearest_file(user.home, &origins, self.sources) == Some(profile.home);
                return (may_refer && is_near).then_some(path);
            }
            let refers = self.candidates(user).iter().any(|candidate| {
                is_profile(candidate) || self.candidates(candidate).iter().any(is_profile)
            });
            refers.then(|| fields.first_of(user)).flatten()
        };
        users.iter().filter_map(|user| Some((*user, unreadable_field(user)?))).collect()
    }

    /// The Shoots and NamespacedCloudProfiles with an unreadable field, unless they are being deleted.
    pub(super) fn partly_readable_users(&self) -> &[&'a DecodedObject<'a>] {
        self.partly_readable.get_or_init(|| {
            let mut users = self.objects().to_vec();
            users.retain(|user| {
                user.object.kind != ObjectKind::CloudProfile
                    && !user.object.meta.is_deleted()
                    && !required_fields::is_fully_readable(user)
            });
            users
        })
    }

    /// The home files of all profiles with this one's name. Its own comes first, to win a tie.
    pub(super) fn origins_with_same_name(&self, profile: &DecodedObject<'_>) -> Vec<FileId> {
        let mut origins = vec![profile.home];
        origins.extend(self.index().origins(profile.key()));
        origins
    }

    /// Resolves the version prefixes of a profile's Shoots against this revision, the stored one.
    /// `stored_profile` maps the profile and its children to their stored objects.
    pub fn stored_versions(
        &self,
        uses: &ProfileUses<'a>,
        stored_profile: impl Fn(&'a DecodedObject<'a>) -> &'a DecodedObject<'a>,
        now: Time,
    ) -> ResolvedPrefixes<'a> {
        let shoots = uses
            .shoots
            .iter()
            .map(|shoot| (shoot.item, Some(stored_profile(shoot.through.unwrap_or(uses.item)))));
        ResolvedPrefixes::for_shoots(self, shoots, now)
    }

    /// The uses that conflict with updating a profile from `old` to `new`, which is in this revision.
    /// Empty for a NamespacedCloudProfile whose parent is unknown: the parent may have the entries.
    pub fn conflicting_uses(
        &self,
        (old, new): (&'a DecodedObject<'a>, &'a DecodedObject<'a>),
        uses: &ProfileUses<'a>,
        versions: &ResolvedPrefixes<'a>,
        now: Time,
    ) -> Vec<UsageConflict<'a>> {
        match (old.body.profile(), &new.body, self.parent_of(new)) {
            (Some(before), ObjectSpec::CloudProfile(after), _) => {
                in_use::cloud_profile_conflicts(before, after, uses, versions)
            }
            (Some(before), ObjectSpec::NamespacedCloudProfile(after), Ok(parent)) => {
                in_use::namespaced_profile_conflicts(
                    before,
                    &after.spec,
                    Some(&parent.profile),
                    uses,
                    versions,
                    now,
                )
            }
            _ => Vec::new(),
        }
    }
}
