//! The Shoots that use a retired entry, and their profiles before and after the edit.

use std::collections::HashMap;

use super::usage::EntryUsage;
use crate::analysis::Snapshot;
use crate::analysis::landscape::DecodedObject;
use crate::analysis::resolution::effective_profile::SHOOT_RELEVANT_FIELDS;
use crate::base::revisions::Revisions;

/// The Shoots that use the entry, and whose maintenance can be simulated.
pub(crate) struct AffectedShoots<'s, 'a> {
    pub(super) snapshots: Revisions<&'s Snapshot<'a>>,
    pub(super) shoots: Vec<AffectedShoot<'a>>,
}

pub(super) struct AffectedShoot<'a> {
    pub item: &'a DecodedObject<'a>,
    pub profiles: Revisions<&'a DecodedObject<'a>>,
    /// Whether the control plane uses the entry.
    pub control_plane: bool,
    /// The worker pools that use the entry.
    pub pools: Vec<&'a str>,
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
}

/// Returns a Shoot's profile, if all fields that affect its versions are readable.
fn find_readable_profile<'a>(
    shoot: &'a DecodedObject<'a>,
    snapshot: &Snapshot<'a>,
) -> Option<&'a DecodedObject<'a>> {
    let profile = snapshot.nearest_profile(shoot)?.ok().filter(|_| shoot.is_shoot())?;
    let is_readable =
        shoot.unread.is_empty() && profile.find_unreadable(SHOOT_RELEVANT_FIELDS).is_none();
    is_readable.then_some(profile.item)
}
