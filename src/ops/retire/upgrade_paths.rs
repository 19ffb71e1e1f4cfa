//! Finds the Shoots for which a version is the only upgrade target. That is not a risk until their
//! own version gets an expiration date, so `check` does not report it.

use std::collections::BTreeSet;

use crate::analysis::Snapshot;
use crate::analysis::landscape::DecodedObject;
use crate::analysis::merged::{MergeSharing, visit_merged};
use crate::analysis::resolution::prepared::PreparedProfile;
use crate::analysis::uses::{EntryKey, EntryKind, ProfileUses};
use crate::base::config::Preview;
use crate::base::model::time::Time;
use crate::gardener::maintenance::{Cluster, TargetRemoval};

/// Returns the Shoots of `profile` that maintenance can upgrade only as long as `entry` is listed.
pub(super) fn find_lost_upgrade_paths<'a>(
    profile: &ProfileUses<'a>,
    entry: EntryKey<'_>,
    snapshot: &Snapshot<'a>,
    now: Time,
) -> Vec<String> {
    let image = match entry.what {
        EntryKind::KubernetesVersion => None,
        EntryKind::ImageVersion => Some(entry.image),
        _ => return Vec::new(),
    };
    let shoots = profile.shoots.iter().map(|user| user.item);
    let shoots: Vec<_> = shoots.filter(|item| !item.object.meta.is_deleted()).collect();
    let stranded = visit_merged(
        [snapshot],
        &shoots,
        |item| [snapshot.nearest_profile(item).and_then(|profile| Some(profile.ok()?.item))],
        MergeSharing::EqualChildren,
        |[profile], group| {
            let Some(profile) = profile else { return vec![None; group.len()] };
            let matcher = profile.matcher(Preview::default());
            let prepared = PreparedProfile::new(profile, &matcher, now);
            let removal = TargetRemoval::new(&matcher, image, entry.name);
            let name_if_stranded = |item: &DecodedObject<'a>| {
                let cluster = Cluster::new(&prepared.stored(&item.shoot()?).shoot);
                removal.strands(&cluster, now).then(|| item.object.qualified())
            };
            group.iter().map(|item| name_if_stranded(item)).collect()
        },
    );
    BTreeSet::from_iter(stranded.into_iter().flatten()).into_iter().collect()
}
