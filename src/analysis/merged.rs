//! Visits effective profiles a few at a time.
//!
//! A merged NamespacedCloudProfile holds a copy of its parent, so a landscape with hundreds of them
//! cannot keep all merges. Every command that reads many profiles goes through [`visit_merged`].

use crate::analysis::Snapshot;
use crate::analysis::landscape::DecodedObject;
use crate::analysis::resolution::effective_profile::{EffectiveProfile, ProfileObjects};
use crate::analysis::resolution::equal_children::EqualChildren;
use crate::base::grouping::group_by_key;
use crate::base::threads;

/// Which members are visited with the same merge.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum MergeSharing {
    /// Those of the same profile.
    SameProfile,
    /// Also those of equal children. The merge has the name and the positions of the first one.
    EqualChildren,
}

/// A profile in each snapshot.
type Profiles<'a, const N: usize> = [Option<&'a DecodedObject<'a>>; N];

/// Groups `members` by their profile in each snapshot. Merges each group's profiles, passes them to
/// `visit`, and drops them. A profile without its parent is passed as `None`.
///
/// `visit` returns a result for each member, and these come back in the order of `members`.
///
/// # Panics
/// If `visit` omits a result, because callers pair them with the members by position.
pub(crate) fn visit_merged<'a, 'm, const N: usize, M: Sync, R: Send>(
    snapshots: [&Snapshot<'a>; N],
    members: &'m [M],
    profiles_of: impl Fn(&'m M) -> Profiles<'a, N>,
    sharing: MergeSharing,
    visit: impl Fn([Option<&EffectiveProfile<'a>>; N], &[&'m M]) -> Vec<R> + Sync,
) -> Vec<R> {
    let profiles: Vec<_> = members.iter().map(profiles_of).collect();
    let groups = group_members(snapshots, &profiles, sharing);
    let visited = threads::map_each(&groups, 1, |group| {
        let merged: [_; N] =
            std::array::from_fn(|side| snapshots[side].merge(profiles[group[0]][side]?));
        let group: Vec<_> = group.iter().map(|index| &members[*index]).collect();
        visit(merged.each_ref().map(|merged| merged.as_deref()?.as_ref().ok()), &group)
    });
    let mut results: Vec<Option<R>> = members.iter().map(|_| None).collect();
    for (group, visited) in groups.iter().zip(visited) {
        for (index, result) in group.iter().zip(visited) {
            results[*index] = Some(result);
        }
    }
    results.into_iter().map(|result| result.expect("one result for each member")).collect()
}

/// Returns the indices of the members that share their merges.
fn group_members<'a, const N: usize>(
    snapshots: [&Snapshot<'a>; N],
    profiles: &[Profiles<'a, N>],
    sharing: MergeSharing,
) -> Vec<Vec<usize>> {
    let identify = |items: Profiles<'a, N>| items.map(|item| item.map(DecodedObject::object_id));
    let groups = group_by_key(profiles.iter().copied().map(identify).zip(0..));
    if sharing == MergeSharing::SameProfile {
        return groups.into_iter().map(|(_, group)| group).collect();
    }
    let mut equal = snapshots.map(|_| EqualChildren::default());
    let keyed = groups.into_iter().map(|(ids, group)| {
        // Positions cannot be translated between two revisions of a file.
        if ids.iter().any(|id| *id != ids[0]) {
            return (ids, group);
        }
        let first = std::array::from_fn(|side| {
            let snapshot = snapshots[side];
            let item = profiles[group[0]][side]?;
            Some(equal[side].find_first(item, snapshot.parents(), snapshot.sources))
        });
        (identify(first), group)
    });
    group_by_key(keyed).into_iter().map(|(_, groups)| groups.concat()).collect()
}

impl<'a> Snapshot<'a> {
    /// Like [`visit_merged`], for one question about each profile. The result is `None` for a profile
    /// that cannot be merged.
    pub(crate) fn visit_profiles<R: Send>(
        &self,
        profiles: &[ProfileObjects<'a>],
        visit: impl Fn(&EffectiveProfile<'a>) -> R + Sync,
    ) -> Vec<Option<R>> {
        let sharing = MergeSharing::SameProfile;
        visit_merged(
            [self],
            profiles,
            |profile| [Some(profile.item)],
            sharing,
            |[merged], group| group.iter().map(|_| merged.map(&visit)).collect(),
        )
    }

    /// Merges one profile for a caller that cannot leave its thread, such as a serializer.
    pub(crate) fn with_merged<R>(
        &self,
        profile: ProfileObjects<'a>,
        visit: impl FnOnce(&EffectiveProfile<'a>) -> R,
    ) -> Option<R> {
        Result::as_ref(&*self.merge(profile.item)?).ok().map(visit)
    }
}
