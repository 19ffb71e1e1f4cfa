//! Adds the Shoots of projects to the users of a version whose removal is rejected.
//!
//! A NamespacedCloudProfile that extends a version still lists it after the parent has removed it,
//! and one that is edited is compared on its own. Either way, the parent's removal lacks its Shoots.

use std::collections::HashSet;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::uses::in_use::{ConflictingChange, UsageConflict};
use cpcap_base::finding::Finding;
use cpcap_base::sort::StableSort as _;
use cpcap_linter::rules::change::removed_in_use;

use crate::impact::{AffectedPool, Impact, ImpactEntry, ImpactEntryKind, ImpactKind};
use crate::plan::ChangedObject;
use crate::plan::pairs::objects::{ComparedRevisions, ObjectPair};

pub(crate) fn add_project_users<'a>(
    objects: &mut [ChangedObject<'a>],
    pairs: &[ObjectPair<'a>],
    revisions: &ComparedRevisions<'a>,
    errors: &[Finding],
) {
    let rejections: Vec<_> =
        errors.iter().filter(|error| error.rule == removed_in_use::RULE.name).collect();
    if rejections.is_empty() {
        return;
    }
    let snapshots = &revisions.snapshots;
    let now = revisions.settings.now;
    for mut uses in snapshots.new.uses_as_written().profiles {
        let parent = uses.item;
        if uses.children.is_empty() || !rejections.iter().any(|error| parent.is_meant_by(error)) {
            continue;
        }
        let Some(position) = objects.iter().position(|object| object.item.is_same_object(parent))
        else {
            continue;
        };
        uses.shoots.retain(|shoot| shoot.through.is_some());
        for shoot in &mut uses.shoots {
            if let Some(stored) = revisions.stored_shoots.get(&shoot.item.object_id()) {
                shoot.item = stored.new;
            }
        }
        let versions =
            snapshots.old.stored_versions(&uses, |profile| find_old(pairs, profile), now);
        let conflicts = snapshots.new.conflicting_uses(
            (find_old(pairs, parent), parent),
            &uses,
            &versions,
            now,
        );
        for change in &mut objects[position].impacts {
            if change.kind() == ImpactKind::Removed || change.is_removed() {
                add_users(change, &conflicts);
            }
        }
    }
}

/// A profile without an old revision stands for itself.
fn find_old<'a>(pairs: &[ObjectPair<'a>], profile: &'a DecodedObject<'a>) -> &'a DecodedObject<'a> {
    let pair = pairs.iter().find(|pair| pair.new.is_some_and(|new| new.is_same_object(profile)));
    pair.and_then(|pair| pair.old).unwrap_or(profile)
}

fn add_users<'a>(removal: &mut Impact<'a>, conflicts: &[UsageConflict<'a>]) {
    let Some(entry) = &removal.entry else { return };
    let mut known: HashSet<_> =
        removal.pools.iter().map(|pool| (pool.namespace, pool.shoot, pool.pool)).collect();
    for conflict in conflicts {
        if !conflict.user.is_shoot() || !is_removal_of(&conflict.what, entry) {
            continue;
        }
        let user = AffectedPool {
            pool: conflict.pool.unwrap_or_default(),
            ..AffectedPool::whole(conflict.user)
        };
        if known.insert((user.namespace, user.shoot, user.pool)) {
            removal.pools.push(user);
        }
    }
    removal.pools.stable_sort_by(AffectedPool::compare_by_name);
}

fn is_removal_of(change: &ConflictingChange<'_>, entry: &ImpactEntry<'_>) -> bool {
    match (change, entry.list) {
        (ConflictingChange::KubernetesVersion(version), ImpactEntryKind::KubernetesVersion) => {
            entry.name == *version
        }
        (ConflictingChange::ImageVersion { image, version }, ImpactEntryKind::ImageVersion) => {
            entry.of == *image && entry.name == *version
        }
        _ => false,
    }
}
