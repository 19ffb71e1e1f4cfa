//! Visits effective profiles in parallel, each with the objects that use it.

use cpcap_base::grouping::group_by_key;
use cpcap_base::threads;

use crate::Snapshot;
use crate::landscape::DecodedObject;
use crate::resolution::effective_profile::{EffectiveProfile, ProfileObjects};

/// A profile in each snapshot.
type Profiles<'a, const N: usize> = [Option<&'a DecodedObject<'a>>; N];

/// Groups `members` by their profile in each snapshot. Merges each group's profiles, passes them to
/// `visit`, and drops them. A profile without its parent is passed as `None`.
///
/// `visit` returns a result for each member, and these come back in the order of `members`.
///
/// # Panics
/// If `visit` omits a result, because callers pair them with the members by position.
pub fn visit_merged<'a, 'm, const N: usize, M: Sync, R: Send>(
    snapshots: [&Snapshot<'a>; N],
    members: &'m [M],
    profiles_of: impl Fn(&'m M) -> Profiles<'a, N>,
    visit: impl Fn([Option<&EffectiveProfile<'a>>; N], &[&'m M]) -> Vec<R> + Sync,
) -> Vec<R> {
    let profiles: Vec<_> = members.iter().map(profiles_of).collect();
    let ids = profiles.iter().map(|items| items.map(|item| item.map(DecodedObject::object_id)));
    let groups: Vec<Vec<usize>> =
        group_by_key(ids.zip(0..)).into_iter().map(|(_, group)| group).collect();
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

impl<'a> Snapshot<'a> {
    /// Like [`visit_merged`], for one question about each profile. The result is `None` for a profile
    /// that cannot be merged.
    pub fn visit_profiles<R: Send>(
        &self,
        profiles: &[ProfileObjects<'a>],
        visit: impl Fn(&EffectiveProfile<'a>) -> R + Sync,
    ) -> Vec<Option<R>> {
        visit_merged(
            [self],
            profiles,
            |profile| [Some(profile.item)],
            |[merged], group| group.iter().map(|_| merged.map(&visit)).collect(),
        )
    }

    /// Merges one profile for a caller that cannot leave its thread, such as a serializer.
    pub fn with_merged<R>(
        &self,
        profile: ProfileObjects<'a>,
        visit: impl FnOnce(&EffectiveProfile<'a>) -> R,
    ) -> Option<R> {
        Result::as_ref(&*self.merge(profile.item)?).ok().map(visit)
    }
}
