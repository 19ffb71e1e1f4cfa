//! The Shoots that use a retired entry, and their profiles before and after the edit.

use std::cell::OnceCell;
use std::collections::HashMap;

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::merged::visit_merged;
use cpcap_analysis::profile_errors::{AnswerKind, ShootQuestion, UnknownAnswer};
use cpcap_analysis::resolution::effective_profile::SHOOT_RELEVANT_FIELDS;
use cpcap_analysis::resolution::prepared::PreparedProfile;
use cpcap_analysis::uses::{EntryKey, EntryKind};
use cpcap_base::config::{Preview, Settings};
use cpcap_base::revisions::{Revisions, Side};
use cpcap_linter::lint::{ValidatedProfiles, validate_profiles};

use super::usage::EntryUsage;

/// The Shoots that use the entry, and whose maintenance can be simulated.
pub struct AffectedShoots<'s, 'a> {
    pub(super) snapshots: Revisions<&'s Snapshot<'a>>,
    pub(super) shoots: Vec<AffectedShoot<'a>>,
}

/// A Shoot that uses the entry.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct AffectedShoot<'a> {
    /// The manifest.
    pub item: &'a DecodedObject<'a>,
    pub(super) profiles: Revisions<&'a DecodedObject<'a>>,
    /// Whether the control plane uses the entry.
    pub control_plane: bool,
    /// The worker pools that use the entry.
    pub pools: Vec<&'a str>,
}

/// Validates the edited profile and those of the affected Shoots once, for all retired entries.
pub(super) struct ProfileValidation<'s, 'a> {
    /// The edited profile comes first.
    profiles: Vec<Revisions<&'a DecodedObject<'a>>>,
    settings: &'s Settings,
    results: Revisions<OnceCell<ValidatedProfiles<'a>>>,
}

impl<'s, 'a> ProfileValidation<'s, 'a> {
    pub(super) fn new<'u>(
        edited: Revisions<&'a DecodedObject<'a>>,
        shoots: impl Iterator<Item = &'u AffectedShoot<'a>>,
        settings: &'s Settings,
    ) -> Self
    where
        'a: 'u,
    {
        let profiles = [edited].into_iter().chain(shoots.map(|shoot| shoot.profiles)).collect();
        Self { profiles, settings, results: Revisions::default() }
    }
}

impl<'s, 'a> AffectedShoots<'s, 'a> {
    /// Also returns the Shoots that cannot be simulated.
    pub(super) fn new(
        usage: &EntryUsage<'a>,
        snapshots: Revisions<&'s Snapshot<'a>>,
    ) -> (Self, Vec<&'a DecodedObject<'a>>) {
        let forms = snapshots.map(|side| side.input.items.iter().chain(side.other_forms()));
        let counterparts: HashMap<_, _> =
            forms.old.map(DecodedObject::object_id).zip(forms.new).collect();
        let find_profiles = |old: &'a DecodedObject<'a>| {
            let items = Revisions::new(old, *counterparts.get(&old.object_id())?);
            Revisions::from_fn(|side| find_readable_profile(items[side], snapshots[side]))
                .transpose()
        };
        let mut shoots = Vec::new();
        let mut unknown = Vec::new();
        for user in &usage.shoots {
            match find_profiles(user.item) {
                Some(profiles) => shoots.push(AffectedShoot {
                    item: user.item,
                    profiles,
                    control_plane: user.control_plane,
                    pools: user.pools.clone(),
                }),
                None => unknown.push(user.item),
            }
        }
        (Self { snapshots, shoots }, unknown)
    }

    /// Returns what the plan cannot say, because it would read an invalid entry of a profile.
    /// An error that the edit itself corrects, such as a second supported version, does not count.
    pub(super) fn list_unknown_answers(
        &self,
        validation: &ProfileValidation<'_, 'a>,
        entry: EntryKey<'_>,
    ) -> Vec<UnknownAnswer> {
        let list = |side| self.list_unknown_in(side, validation, entry);
        // The positions must be those of the files as they are.
        let answers = list(Side::Old);
        if answers.is_empty() || list(Side::New).is_empty() { Vec::new() } else { answers }
    }

    fn list_unknown_in(
        &self,
        side: Side,
        validation: &ProfileValidation<'_, 'a>,
        entry: EntryKey<'_>,
    ) -> Vec<UnknownAnswer> {
        let (kind, image) = match entry.what {
            EntryKind::KubernetesVersion => (AnswerKind::Kubernetes, None),
            EntryKind::ImageVersion => (AnswerKind::Image, Some(entry.image)),
            _ => return Vec::new(),
        };
        let snapshot = self.snapshots[side];
        let settings = validation.settings;
        let profiles = validation.profiles.iter().map(|profiles| profiles[side]);
        let validated = validation.results[side]
            .get_or_init(|| validate_profiles(snapshot, profiles, settings));
        let errors = validated.errors_of(validation.profiles[0][side]);
        if let Some(error) = errors.for_successors(image, entry.name) {
            return vec![UnknownAnswer::new(kind, image, error)];
        }
        let mut shoots: Vec<_> = self.shoots.iter().collect();
        shoots.retain(|shoot| !validated.errors_of(shoot.profiles[side]).is_empty());
        let answers = visit_merged(
            [snapshot],
            &shoots,
            |shoot| [Some(shoot.profiles[side])],
            |[merged], group| {
                let matcher = merged.map(|merged| (merged, merged.matcher(Preview::default())));
                let prepared = matcher
                    .as_ref()
                    .map(|(merged, matcher)| PreparedProfile::new(merged, matcher, settings.now));
                let answers = group.iter().map(|shoot| {
                    let errors = validated.errors_of(shoot.profiles[side]);
                    errors.for_shoot(shoot.item, prepared.as_ref()?, ShootQuestion::Maintenance)
                });
                answers.collect()
            },
        );
        answers.into_iter().flatten().collect()
    }
}

/// Returns a Shoot's profile, if all fields that affect its versions are readable.
fn find_readable_profile<'a>(
    shoot: &'a DecodedObject<'a>,
    snapshot: &Snapshot<'a>,
) -> Option<&'a DecodedObject<'a>> {
    if !shoot.is_shoot() {
        return None;
    }
    let profile = snapshot.nearest_profile(shoot)?.ok()?;
    let is_readable =
        shoot.unread.is_empty() && profile.find_unreadable(SHOOT_RELEVANT_FIELDS).is_none();
    is_readable.then_some(profile.item)
}
