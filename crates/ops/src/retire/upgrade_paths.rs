//! Finds the Shoots for which a version is the only upgrade target. That is not a risk until their
//! own version gets an expiration date, so `check` does not report it.

use std::collections::BTreeSet;

use super::next_edit::NextEdit;
use crate::analysis::Snapshot;
use crate::analysis::landscape::DecodedObject;
use crate::analysis::merged::visit_merged;
use crate::analysis::resolution::prepared::PreparedProfile;
use crate::analysis::uses::{EntryKind, ProfileUses};
use crate::base::config::Preview;
use crate::base::model::time::Time;
use crate::gardener::maintenance::{Cluster, TargetRemoval};

/// Returns the Shoots of `profile` that maintenance can upgrade only as long as the versions that
/// `edits` can remove are listed.
pub(super) fn find_lost_upgrade_paths<'a>(
    profile: &ProfileUses<'a>,
    edits: &[NextEdit<'_>],
    snapshot: &Snapshot<'a>,
    now: Time,
) -> Vec<String> {
    let removed = edits.iter().filter(|edit| edit.removes_offer());
    let versions: Vec<&str> = removed.map(|edit| edit.request.entry.name).collect();
    let entry = edits[0].request.entry;
    let image = match entry.what {
        _ if versions.is_empty() => return Vec::new(),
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
        |[profile], group| {
            let Some(profile) = profile else { return vec![None; group.len()] };
            let matcher = profile.matcher(Preview::default());
            let prepared = PreparedProfile::new(profile, &matcher, now);
            let removal = TargetRemoval::new(&matcher, image, &versions);
            let name_if_stranded = |item: &DecodedObject<'a>| {
                let cluster = Cluster::new(&prepared.stored(&item.shoot()?).shoot);
                removal.strands(&cluster, now).then(|| item.object.qualified())
            };
            group.iter().map(|item| name_if_stranded(item)).collect()
        },
    );
    BTreeSet::from_iter(stranded.into_iter().flatten()).into_iter().collect()
}
