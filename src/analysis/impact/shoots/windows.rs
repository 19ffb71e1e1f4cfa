//! Compares the next maintenance window of a changed Shoot.

use super::ShootComparison;
use crate::analysis::impact::pools::{describe_image_window, describe_kubernetes_window};
use crate::analysis::impact::rejections::version_entry;
use crate::analysis::impact::revision::find_missing_artifact;
use crate::analysis::impact::{
    ChangeValue, ImpactDetail, ImpactEntry, ImpactEntryKind, ProfileRevision,
};
use crate::base::source::Place;
use crate::gardener::maintenance::{Cluster, MaintenancePlan};

impl<'a> ShootComparison<'_, 'a> {
    /// Reduces both revisions to at most one pool. Other pools do not affect the result, and there
    /// may be many.
    fn reduce_clusters(&self, pools: [Option<usize>; 2]) -> [Cluster<'a>; 2] {
        [0, 1].map(|side| {
            let cluster = &self.clusters[side];
            let pool = pools[side].and_then(|index| cluster.pools.get(index));
            let pools = pool.into_iter().cloned().collect();
            Cluster { pools, ..*cluster }
        })
    }

    pub(super) fn compare_kubernetes_window(&mut self) {
        let clusters = self.reduce_clusters([None, None]);
        let entry = version_entry(("", clusters[1].kubernetes));
        self.compare_window(&clusters, describe_kubernetes_window, entry, [None, None]);
    }

    /// `pools` holds the pool's index in both revisions.
    pub(super) fn compare_image_window(&mut self, pools: [usize; 2], places: [Option<Place>; 2]) {
        let clusters = self.reduce_clusters(pools.map(Some));
        if let Some(image) = clusters[1].pools.first().and_then(|pool| pool.image) {
            let entry =
                ImpactEntry::nested(ImpactEntryKind::ImageVersion, image.name, image.version);
            self.compare_window(
                &clusters,
                |plan| describe_image_window(&plan.images),
                entry,
                places,
            );
        }
    }

    /// Reports a different result, unless the new window does nothing.
    fn compare_window(
        &mut self,
        [before, after]: &[Cluster<'a>; 2],
        outcome: impl Fn(&MaintenancePlan<'a>) -> Option<ChangeValue>,
        entry: ImpactEntry<'a>,
        places: [Option<Place>; 2],
    ) {
        let [Some(old), Some(new)] = self.revisions.map(|revision| revision.profile) else {
            return;
        };
        let (now, region) = (self.now, self.user.region);
        let plan = |profile: &ProfileRevision<'a>, cluster: &Cluster<'a>| {
            outcome(&profile.maintenance.plan(cluster, now))
        };
        let (was, is) = (plan(old, before), plan(new, after));
        let [was_missing, missing] =
            [(old, before, &was), (new, after, &is)].map(|(profile, cluster, outcome)| {
                let target = outcome.as_ref()?.target();
                find_missing_artifact(profile, cluster.pools.first()?, target, region)
            });
        if is.is_none() || was == is && (was_missing.is_some() || missing.is_none()) {
            return;
        }
        let causes = self.attribute(plan(old, after) != was, plan(new, before) != was);
        let change = self.add(
            ImpactDetail::Maintenance(missing),
            causes,
            [was, is],
            places,
        );
        if change.missing().is_some() {
            change.regions.push(region);
        }
        change.entry = Some(entry);
    }
}
