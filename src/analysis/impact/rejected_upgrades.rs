//! Finds Kubernetes upgrades that maintenance plans but the API server rejects.
//!
//! Maintenance selects images for the current kubelet, so an image's `kubeletVersionConstraint` can
//! exclude the new one. Admission is expensive and runs only for Shoots with such a conflict.

use std::collections::{BTreeMap, HashMap, HashSet};

use crate::analysis::impact::causes::ProfileComparison;
use crate::analysis::impact::merging::ChangeMerger;
use crate::analysis::impact::users::{AffectedPool, ReferencingShoot};
use crate::analysis::impact::{
    Change, ChangeValue, ImpactCause, ImpactDetail, ImpactEntry, ImpactEntryKind, ProfileRevision,
};
use crate::analysis::maintenance_update::update_rejection;
use crate::base::model::time::Time;
use crate::base::model::version::Version;
use crate::base::source::Place;
use crate::gardener::maintenance::Cluster;

/// For each Shoot whose update is rejected, whether its control plane has already been reported.
type RejectedShoots = HashMap<Place, bool>;

/// A planned kubelet upgrade that the pool's image does not support.
#[derive(Clone, Copy)]
struct KubeletConflict<'a> {
    current: &'a str,
    image: (&'a str, &'a str),
    forced: bool,
}

/// Reports the upgrades that are newly rejected, and returns their Shoots.
/// `groups` holds equivalent worker pools, keyed by a cluster with only that pool.
pub(super) fn report_rejected_upgrades<'a>(
    comparison: ProfileComparison<'_, 'a>,
    groups: &BTreeMap<Cluster<'a>, Vec<AffectedPool<'a>>>,
    shoots: &[ReferencingShoot<'a>],
    impacts: &mut ChangeMerger<'a>,
) -> RejectedShoots {
    let ProfileComparison { old, new, now, .. } = comparison;
    let mut rejected = HashMap::new();
    let mut versions = new.matcher.versions().iter();
    if versions.all(|entry| entry.version.kubelet_version_constraint.is_none()) {
        return rejected;
    }
    let mut candidates: HashMap<Place, Vec<(AffectedPool<'a>, KubeletConflict<'a>)>> =
        HashMap::new();
    for (cluster, pools) in groups {
        if let Some(conflict) = find_conflict(new, cluster, now)
            && find_conflict(old, cluster, now).is_none_or(|known| conflict.forced && !known.forced)
        {
            for pool in pools {
                candidates
                    .entry(pool.at)
                    .or_default()
                    .push((*pool, conflict));
            }
        }
    }
    for shoot in shoots {
        let Some(conflicts) = candidates.remove(&shoot.new.name_at()) else {
            continue;
        };
        let Some((stored, _)) = shoot.stored(old, new) else {
            continue;
        };
        let cluster = Cluster::new(&stored.shoot);
        let plan = new.maintenance.plan(&cluster, now);
        if update_rejection(&stored.shoot, &cluster, &plan, &new.offer).is_none() {
            continue;
        }
        let whole = AffectedPool::whole(shoot.new);
        let mut reported = HashSet::new();
        for (pool, conflict) in conflicts {
            let affected = if conflict.current == cluster.kubernetes {
                whole
            } else {
                pool
            };
            if reported.insert(affected.pool) {
                impacts.add(conflict_impact(conflict, affected));
            }
        }
        rejected.insert(whole.at, reported.contains(whole.pool));
    }
    rejected
}

/// Looks for a conflict in the next window of a cluster with a single pool.
fn find_conflict<'a>(
    profile: &ProfileRevision<'a>,
    cluster: &Cluster<'a>,
    now: Time,
) -> Option<KubeletConflict<'a>> {
    let pool = cluster.pools.first()?;
    let plan = profile.maintenance.plan(cluster, now);
    let step = match pool.kubernetes {
        Some(_) => plan.workers_kubernetes.first()?,
        None => &plan.kubernetes,
    };
    let update = step.outcome.moves()?;
    let image = cluster.after(&plan).pools.first()?.image?;
    let index = *profile.versions.get(&(image.name, image.version))?;
    let supported = profile
        .maintenance
        .admits(index, &Version::parse(update.to)?);
    (!supported).then_some(KubeletConflict {
        current: pool.kubernetes.unwrap_or(cluster.kubernetes),
        image: (image.name, image.version),
        forced: update.cause.forces(),
    })
}

fn conflict_impact<'a>(conflict: KubeletConflict<'a>, affected: AffectedPool<'a>) -> Change<'a> {
    let mut impact = Change::new(
        ImpactDetail::Maintenance(None),
        vec![ImpactCause::KubeletConstraint],
    );
    impact.entry = Some(ImpactEntry::new(
        ImpactEntryKind::KubernetesVersion,
        conflict.current,
    ));
    impact.images.push(conflict.image);
    impact.after = Some(ChangeValue::Fails);
    impact.pools.push(affected);
    impact
}

/// Adds a maintenance impact. For `rejected` Shoots the update fails, because maintenance sends all
/// new versions in one request.
pub(super) fn add_maintenance_impact<'a>(
    mut impact: Change<'a>,
    rejected: &RejectedShoots,
    impacts: &mut ChangeMerger<'a>,
) {
    let is_update = impact.after.is_some() && !impact.fails();
    // A missing provider image has to be fixed regardless.
    if is_update && impact.missing().is_none() {
        let (mut failing, updated): (Vec<_>, Vec<_>) = std::mem::take(&mut impact.pools)
            .into_iter()
            .partition(|pool| rejected.contains_key(&pool.at));
        failing.retain(|pool| !pool.pool.is_empty() || rejected.get(&pool.at) == Some(&false));
        if !failing.is_empty() {
            let mut failure = impact.clone();
            failure.causes = vec![ImpactCause::KubeletConstraint];
            (failure.after, failure.pools) = (Some(ChangeValue::Fails), failing);
            impacts.add(failure);
        }
        impact.pools = updated;
    }
    if !impact.pools.is_empty() {
        impacts.add(impact);
    }
}
