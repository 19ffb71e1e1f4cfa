//! Provides each object with the effective profiles that it is linted against.

use crate::analysis::Snapshot;
use crate::analysis::landscape::DecodedObject;
use crate::analysis::landscape::pairing::StoredObjects;
use crate::analysis::merged::{MergeSharing, visit_merged};
use crate::analysis::resolution::shoot_profiles::{ProfileMatchers, ShootProfiles};
use crate::base::config::Preview;
use crate::base::model::object::ObjectKind;
use crate::base::progress::Step;

/// Returns the results of `lint` in the order of `items`. The Shoots of each NamespacedCloudProfile are
/// linted together, and all other objects with the CloudProfiles in `unmerged`.
pub(super) fn lint_by_profile<'a, R: Send>(
    items: &[&'a DecodedObject<'a>],
    snapshot: &Snapshot<'a>,
    unmerged: &ShootProfiles<'a>,
    pairs: &StoredObjects<'a>,
    preview: Preview,
    lint: impl Fn(&[&'a DecodedObject<'a>], &ProfileMatchers<'_, '_>, &dyn Fn(usize, usize)) -> Vec<R>
    + Sync,
    progress: Option<&dyn Fn(usize, usize)>,
) -> Vec<R> {
    let _step = Step::start("validating");
    // The profile of a Shoot, and that of the stored Shoot if it differs.
    let find_positions = |item: &DecodedObject<'a>| {
        let find =
            |item: &DecodedObject<'a>| unmerged.position_of(item).filter(|_| item.is_shoot());
        let current = find(item);
        [current, pairs.of(item).and_then(find).filter(|previous| Some(*previous) != current)]
    };
    let find_profiles =
        |item: &&DecodedObject<'a>| find_positions(item).map(|at| Some(snapshot.objects()[at?]));
    let needs_merge = |item: &&DecodedObject<'a>| {
        let mut profiles = find_profiles(item).into_iter().flatten();
        profiles.any(|profile| profile.object.kind == ObjectKind::NamespacedCloudProfile)
    };
    let (shoots, others): (Vec<_>, Vec<_>) = items.iter().copied().partition(needs_merge);
    let report = |count, _| {
        if let Some(progress) = progress {
            progress(count, items.len());
        }
    };
    let mut others = lint(&others, &unmerged.matchers(preview), &report).into_iter();
    let sharing = MergeSharing::SameProfile;
    let merged = visit_merged([snapshot; 2], &shoots, find_profiles, sharing, |profiles, group| {
        let matchers = find_positions(group[0]).into_iter().zip(profiles);
        let matchers = matchers.filter_map(|(position, profile)| {
            Some((position?, (profile?, profile?.matcher(preview))))
        });
        let group: Vec<_> = group.iter().map(|item| **item).collect();
        lint(&group, &matchers.collect(), &|_, _| {})
    });
    if !shoots.is_empty() {
        report(items.len(), items.len());
    }
    let mut merged = merged.into_iter();
    let next = |item| if needs_merge(item) { merged.next() } else { others.next() };
    items.iter().filter_map(next).collect()
}
