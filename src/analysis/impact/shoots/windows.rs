//! Compares the next maintenance window of a changed Shoot.

use super::ShootComparison;
use crate::analysis::impact::pools::{image_window, kubernetes_window};
use crate::analysis::impact::revision::missing_artifact;
use crate::analysis::impact::{
    ChangeValue, ImpactDetail, ImpactEntry, ImpactEntryKind, ProfileRevision,
};
use crate::base::source::Place;
use crate::gardener::maintenance::{Cluster, MaintainedPool, MaintenancePlan};

/// Reduces a cluster to at most one pool. Other pools do not affect the result, and there may be
/// many.
fn with_only<'a>(cluster: &Cluster<'a>, pool: Option<&MaintainedPool<'a>>) -> Cluster<'a> {
    Cluster {
        kubernetes: cluster.kubernetes,
        auto_update: cluster.auto_update,
        pools: pool.into_iter().cloned().collect(),
    }
}

impl<'a> ShootComparison<'_, 'a> {
    /// Compares the next window for the control plane.
    pub(super) fn control_plane(&mut self, clusters: &(Cluster<'a>, Cluster<'a>)) {
        let clusters = (with_only(&clusters.0, None), with_only(&clusters.1, None));
        let name = clusters.1.kubernetes;
        self.plans(
            &clusters,
            |plan| kubernetes_window(plan),
            ImpactEntry::new(ImpactEntryKind::KubernetesVersion, name),
            (None, None),
        );
    }

    /// Compares the next window for a pool's image.
    pub(super) fn window(
        &mut self,
        clusters: &(Cluster<'a>, Cluster<'a>),
        pools: (Option<&MaintainedPool<'a>>, Option<&MaintainedPool<'a>>),
        places: (Option<Place>, Option<Place>),
    ) {
        let Some(image) = pools.1.and_then(|pool| pool.image) else {
            return;
        };
        let clusters = (
            with_only(&clusters.0, pools.0),
            with_only(&clusters.1, pools.1),
        );
        self.plans(
            &clusters,
            |plan| image_window(&plan.images),
            ImpactEntry::nested(ImpactEntryKind::ImageVersion, image.name, image.version),
            places,
        );
    }

    /// Reports a different result, unless the new window does nothing.
    fn plans(
        &mut self,
        (before, after): &(Cluster<'a>, Cluster<'a>),
        outcome: impl Fn(&MaintenancePlan<'a>) -> Option<ChangeValue>,
        entry: ImpactEntry<'a>,
        (old, new): (Option<Place>, Option<Place>),
    ) {
        let (Some(profile_before), Some(profile)) = (self.old.profile, self.new.profile) else {
            return;
        };
        let now = self.now;
        let result = |side: &ProfileRevision<'a>, cluster: &Cluster<'a>| {
            outcome(&side.maintenance.plan(cluster, now))
        };
        let (was, is) = (result(profile_before, before), result(profile, after));
        let region = self.user.region;
        let missing =
            |side: &ProfileRevision<'a>, cluster: &Cluster<'a>, outcome: Option<&ChangeValue>| {
                missing_artifact(
                    side,
                    cluster.pools.first()?,
                    outcome.and_then(ChangeValue::target),
                    region,
                )
            };
        let was_missing = missing(profile_before, before, was.as_ref()).is_some();
        let missing = missing(profile, after, is.as_ref());
        if is.is_none() || was == is && (was_missing || missing.is_none()) {
            return;
        }
        let attribution = self.attribution(
            result(profile_before, after) != was,
            result(profile, before) != was,
        );
        let impact = self.add(ImpactDetail::Maintenance(missing), attribution, (was, is));
        if impact.missing().is_some() {
            impact.regions.push(region);
        }
        impact.entry = Some(entry);
        (impact.old, impact.new) = (old, new);
    }
}
