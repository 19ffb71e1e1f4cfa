//! Finds the Shoots for which a version is the only upgrade target. That is not a risk until their
//! own version gets an expiration date, so `check` does not report it.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use crate::analysis::resolution::prepared::PreparedProfile;
use crate::analysis::resolution::shoot_profiles::ShootProfiles;
use crate::analysis::uses::{EntryKey, EntryKind, ProfileUses};
use crate::base::model::time::Time;
use crate::gardener::maintenance::{Cluster, TargetRemoval};

/// Returns the Shoots of `profile` that maintenance can upgrade only as long as `entry` is listed.
pub(super) fn find_lost_upgrade_paths<'a>(
    profile: &ProfileUses<'a>,
    entry: EntryKey<'_>,
    profiles: &ShootProfiles<'a>,
    prepared: &BTreeMap<usize, PreparedProfile<'a>>,
    now: Time,
) -> Vec<String> {
    let image = match entry.what {
        EntryKind::KubernetesVersion => None,
        EntryKind::ImageVersion => Some(entry.image),
        _ => return Vec::new(),
    };
    let mut removals = HashMap::new();
    let mut names = BTreeSet::new();
    for user in &profile.shoots {
        let found = profiles.of(user.item);
        let found = found.and_then(|(index, _)| prepared.get_key_value(&index));
        let (Some((index, profile)), Some(shoot)) = (found, user.item.shoot()) else {
            continue;
        };
        let removal = removals.entry(*index).or_insert_with(|| {
            TargetRemoval::new(profile.maintenance.matcher(), image, entry.name)
        });
        if !user.item.object.meta.is_deleted()
            && removal.strands(&Cluster::new(&profile.stored(&shoot).shoot), now)
        {
            names.insert(user.item.object.qualified());
        }
    }
    names.into_iter().collect()
}
