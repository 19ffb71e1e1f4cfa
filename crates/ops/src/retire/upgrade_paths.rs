//! Finds the Shoots for which a version is the only upgrade target. That is not a risk until their
//! own version gets an expiration date, so `check` does not report it.

use std::collections::BTreeSet;

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::merged::visit_merged;
use cpcap_analysis::resolution::prepared::PreparedProfile;
use cpcap_analysis::uses::{EntryKind, ProfileUses};
use cpcap_base::config::Preview;
use cpcap_base::model::time::Time;
use cpcap_gardener::maintenance::{Cluster, TargetRemoval};

use super::next_edit::NextEdit;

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
