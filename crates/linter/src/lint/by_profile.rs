//! Provides each object with the effective profiles that it is linted against.

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::landscape::pairing::StoredObjects;
use cpcap_analysis::merged::visit_merged;
use cpcap_analysis::resolution::shoot_profiles::{ProfileMatchers, ShootProfiles};
use cpcap_base::config::Preview;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::progress::Step;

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
    let finder = ProfileFinder { snapshot, unmerged, pairs };
    let (shoots, others): (Vec<&DecodedObject<'a>>, Vec<&DecodedObject<'a>>) =
        items.iter().copied().partition(|item| finder.needs_merge(item));
    let report = |count, _| {
        if let Some(progress) = progress {
            progress(count, items.len());
        }
    };
    let mut others = lint(&others, &unmerged.matchers(preview), &report).into_iter();
    let find_profiles = |item: &&DecodedObject<'a>| finder.find_profiles(item);
    let merged = visit_merged([snapshot; 2], &shoots, find_profiles, |profiles, group| {
        let matchers = finder.find_positions(group[0]).into_iter().zip(profiles);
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
    items
        .iter()
        .filter_map(|item| if finder.needs_merge(item) { merged.next() } else { others.next() })
        .collect()
}

/// Finds the profiles that an object is linted against.
struct ProfileFinder<'r, 'a> {
    snapshot: &'r Snapshot<'a>,
    unmerged: &'r ShootProfiles<'a>,
    pairs: &'r StoredObjects<'a>,
}

impl<'a> ProfileFinder<'_, 'a> {
    /// Whether `item` is a Shoot that uses a NamespacedCloudProfile, or whose stored Shoot does.
    fn needs_merge(&self, item: &DecodedObject<'a>) -> bool {
        let mut profiles = self.find_profiles(item).into_iter().flatten();
        profiles.any(|profile| profile.object.kind == ObjectKind::NamespacedCloudProfile)
    }

    /// The profile of a Shoot, and that of the stored Shoot if it differs.
    fn find_profiles(&self, item: &DecodedObject<'a>) -> [Option<&'a DecodedObject<'a>>; 2] {
        self.find_positions(item).map(|position| Some(self.snapshot.objects()[position?]))
    }

    /// Like [`Self::find_profiles`], as positions among the objects of the snapshot.
    fn find_positions(&self, item: &DecodedObject<'a>) -> [Option<usize>; 2] {
        let current = self.find_position(item);
        let previous = self.pairs.of(item).and_then(|stored| self.find_position(stored));
        [current, if previous == current { None } else { previous }]
    }

    fn find_position(&self, item: &DecodedObject<'a>) -> Option<usize> {
        if item.is_shoot() { self.unmerged.position_of(item) } else { None }
    }
}
