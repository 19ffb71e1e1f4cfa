//! Finds the worker pools that a profile change affects, their risks, and the changes to their next
//! maintenance window. Equivalent pools are compared once.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use crate::analysis::impact::causes::ProfileComparison;
use crate::analysis::impact::forecasts::{ProfileForecasts, collect_risks};
use crate::analysis::impact::merging::ChangeMerger;
use crate::analysis::impact::properties::ZONE_PINNING;
use crate::analysis::impact::rejections::{
    add_failing_updates, add_invalid_pools, add_later_dead_ends, version_entry,
};
use crate::analysis::impact::revision::find_missing_artifact;
use crate::analysis::impact::users::{AffectedPool, ReferencingShoot};
use crate::analysis::impact::{
    Change, ChangeValue, ImpactCause, ImpactDetail, ImpactEntry, ImpactEntryKind, ImpactKind,
    ProfileRevision, ShootRisk,
};
use crate::analysis::uses::in_use::has_full_versions;
use crate::base::model::shoot::Shoot;
use crate::gardener::maintenance::{
    Cluster, ImageStep, ImagesFault, MaintainedPool, MaintenancePlan, Outcome,
};
use crate::gardener::provider::lookup::MissingArtifact;

/// A worker pool with a given machine type and image version.
struct RunningPool<'a> {
    user: AffectedPool<'a>,
    /// Whether the pool uses in-place updates.
    in_place: bool,
    kubernetes: &'a str,
}

/// Worker pools, indexed by the profile entries they use.
#[derive(Default)]
struct PoolIndex<'a> {
    /// Keyed by machine type, image and version.
    pairs: BTreeMap<(&'a str, &'a str, &'a str), Vec<RunningPool<'a>>>,
    /// Keyed like an [`ImpactEntry`]. A Kubernetes version lists the Shoots that run it, and the
    /// pools whose version differs from their control plane's.
    entries: BTreeMap<(ImpactEntryKind, &'a str, &'a str), Vec<AffectedPool<'a>>>,
}

impl<'a> PoolIndex<'a> {
    /// Adds a stored Shoot, except for what its `changed` revision stops using.
    fn add_shoot(
        &mut self,
        stored: &Shoot<'a>,
        changed: Option<&Shoot<'a>>,
        whole: AffectedPool<'a>,
    ) {
        use ImpactEntryKind as Kind;

        let mut add = |kind, owner, name, user| {
            let users = self.entries.entry((kind, owner, name)).or_default();
            users.push(user);
        };
        let cluster = Cluster::new(stored);
        if changed.is_none_or(|changed| *changed.kubernetes_version == cluster.kubernetes) {
            add(Kind::KubernetesVersion, "", cluster.kubernetes, whole);
        }
        for name in stored.access_restrictions.iter() {
            add(Kind::AccessRestriction, *stored.region, name.value, whole);
        }
        if !stored.control_plane_zones.is_empty() {
            add(Kind::Setting, "", ZONE_PINNING, whole);
        }
        let changed: Option<HashMap<_, _>> = changed.map(|changed| {
            let pools = Cluster::new(changed).pools.into_iter();
            pools
                .map(|pool| (pool.name, machine_and_image(&pool)))
                .collect()
        });
        for (pool, worker) in cluster.pools.iter().zip(stored.workers.iter()) {
            let pair @ (machine_type, image, version) = machine_and_image(pool);
            if (changed.as_ref()).is_some_and(|changed| changed.get(pool.name) != Some(&pair)) {
                continue;
            }
            let user = AffectedPool {
                pool: pool.name,
                ..whole
            };
            let kubernetes = pool.kubernetes.unwrap_or(cluster.kubernetes);
            self.pairs.entry(pair).or_default().push(RunningPool {
                user,
                in_place: pool.in_place,
                kubernetes,
            });
            add(Kind::MachineType, "", machine_type, user);
            add(Kind::ImageVersion, image, version, user);
            add(Kind::Region, "", user.region, user);
            if kubernetes != cluster.kubernetes {
                add(Kind::KubernetesVersion, "", kubernetes, user);
            }
            if let Some(volume_type) = worker.volume_type() {
                add(Kind::VolumeType, "", *volume_type, user);
            }
            for zone in worker.zones.iter() {
                add(Kind::Zone, user.region, zone.value, user);
            }
        }
    }

    /// The pools that run an image version on one of the machine types.
    fn find_running(
        &self,
        machine_types: &[&'a str],
        (image, version): (&'a str, &'a str),
    ) -> impl Iterator<Item = &RunningPool<'a>> {
        let find = move |machine_type: &&'a str| self.pairs.get(&(*machine_type, image, version));
        machine_types.iter().filter_map(find).flatten()
    }

    /// The worker pools that a change affects.
    fn find_affected(&self, change: &Change<'a>) -> Vec<AffectedPool<'a>> {
        use ImpactEntryKind as Kind;

        match (change.kind(), change.list()) {
            (ImpactKind::Artifact | ImpactKind::NoArtifact, _) => {
                self.find_with_changed_artifact(change)
            }
            (ImpactKind::Incompatible | ImpactKind::Compatible | ImpactKind::Flavor, _)
            | (ImpactKind::Stuck, Some(Kind::ImageVersion)) => {
                // An upgrade path may be missing only for some Kubernetes versions, or for in-place
                // updates.
                let is_affected = |pool: &&RunningPool<'a>| {
                    change.missing_upgrade_path().is_none_or(|dead_end| {
                        (pool.in_place || !dead_end.in_place)
                            && (dead_end.kubernetes.is_empty()
                                || dead_end.kubernetes.contains(&pool.kubernetes))
                    })
                };
                let images = change.images.iter();
                let pools =
                    images.flat_map(|image| self.find_running(&change.machine_types, *image));
                pools.filter(is_affected).map(|pool| pool.user).collect()
            }
            (ImpactKind::Removed | ImpactKind::Classification | ImpactKind::Stuck, _)
            | (ImpactKind::Changed, Some(Kind::MachineType | Kind::VolumeType | Kind::Setting)) => {
                let key = (change.entry.as_ref()).map(|entry| (entry.list, entry.of, &*entry.name));
                let users = key.and_then(|key| self.entries.get(&key));
                users.cloned().unwrap_or_default()
            }
            _ => Vec::new(),
        }
    }

    /// The worker pools in the regions where the provider image changes.
    fn find_with_changed_artifact(&self, change: &Change<'a>) -> Vec<AffectedPool<'a>> {
        let mut users = Vec::new();
        for moves in change.moves().chunk_by(|a, b| a.image == b.image) {
            let Some(&image) = change.images.get(moves[0].image) else {
                continue;
            };
            let regions: BTreeSet<&str> = moves.iter().map(|moved| moved.region).collect();
            let is_affected =
                |user: &AffectedPool<'a>| regions.contains(user.region) || regions.contains("");
            let pools = self.find_running(&change.machine_types, image);
            users.extend(pools.map(|pool| pool.user).filter(is_affected));
        }
        users
    }
}

/// Adds the affected pools and their changes to `changes`, and returns their risks.
pub(super) fn compare_pools<'a>(
    comparison: ProfileComparison<'_, 'a>,
    users: &[ReferencingShoot<'a>],
    changes: &mut Vec<Change<'a>>,
) -> Vec<ShootRisk<'a>> {
    if users.is_empty() {
        return Vec::new();
    }
    let (forecasts, mut regressions) = (ProfileForecasts::new(comparison), Vec::new());
    // Equivalent pools, by a cluster with only that pool, or with none for control planes.
    let mut groups: BTreeMap<Cluster<'a>, Vec<AffectedPool<'a>>> = BTreeMap::new();
    let mut index = PoolIndex::default();
    for user in users
        .iter()
        .filter(|user| !user.new.object.meta.is_deleted())
    {
        let Some((stored, changed)) = user.apply_defaults(comparison.old, comparison.new) else {
            continue;
        };
        let whole = AffectedPool::whole(user.new);
        index.add_shoot(&stored, changed.as_ref(), whole);
        let cluster = Cluster::new(&stored);
        if loses_assumed_version(comparison, user, &cluster) {
            continue;
        }
        regressions.extend(forecasts.compare(user, &stored));
        if changed.is_none() {
            let mut add = |pools, pool| {
                let key = Cluster { pools, ..cluster };
                groups
                    .entry(key)
                    .or_default()
                    .push(AffectedPool { pool, ..whole });
            };
            add(Vec::new(), "");
            for pool in &cluster.pools {
                add(
                    vec![MaintainedPool {
                        name: "",
                        ..pool.clone()
                    }],
                    pool.name,
                );
            }
        }
    }
    for change in changes.iter_mut() {
        change.pools = index.find_affected(change);
    }
    add_later_dead_ends(&regressions, changes);
    let mut merger = ChangeMerger::default();
    add_invalid_pools(comparison, &regressions, changes, &mut merger);
    let failing = add_failing_updates(comparison, &regressions, &mut merger);
    for (cluster, pools) in &groups {
        for mut change in compare_maintenance(comparison, cluster, pools) {
            let has_target = matches!(change.after, Some(ChangeValue::Target(_)));
            if has_target && change.missing().is_none() {
                (change.pools).retain(|pool| !failing.contains(&(pool.at, pool.pool)));
            }
            if !change.pools.is_empty() {
                merger.add(change);
            }
        }
    }
    changes.extend(merger.finish());
    collect_risks(&regressions, comparison.new)
}

/// Whether the change removes a version that the manifest omits or abbreviates. The Shoot may well
/// run another one, so nothing can be forecast. The comparison reports that as an open question.
fn loses_assumed_version<'a>(
    ProfileComparison { old, new, .. }: ProfileComparison<'_, 'a>,
    user: &ReferencingShoot<'a>,
    cluster: &Cluster<'a>,
) -> bool {
    let has_versions = |profile: &ProfileRevision<'a>| {
        let mut images = cluster.pools.iter().filter_map(|pool| pool.image);
        profile.kubernetes.contains_key(cluster.kubernetes)
            && images.all(|image| profile.versions.contains_key(&(image.name, image.version)))
    };
    !has_versions(new)
        && has_versions(old)
        && user
            .old
            .shoot()
            .is_some_and(|shoot| !has_full_versions(&shoot))
}

/// The machine type, image and image version of a pool.
fn machine_and_image<'a>(pool: &MaintainedPool<'a>) -> (&'a str, &'a str, &'a str) {
    let (image, version) = (pool.image).map_or(("", ""), |image| (image.name, image.version));
    (pool.machine_type, image, version)
}

/// Compares the next maintenance window.
fn compare_maintenance<'a>(
    comparison: ProfileComparison<'_, 'a>,
    cluster: &Cluster<'a>,
    users: &[AffectedPool<'a>],
) -> Vec<Change<'a>> {
    let sides = [comparison.old, comparison.new];
    let Some(pool) = cluster.pools.first() else {
        return compare_control_plane(comparison, cluster, users)
            .into_iter()
            .collect();
    };
    let Some(image) = pool.image else {
        return Vec::new();
    };
    let [before, after] =
        sides.map(|revision| revision.maintenance.images(cluster, comparison.now));
    let (was, is) = (
        describe_image_window(&before),
        describe_image_window(&after),
    );
    let targets = [&was, &is].map(|window| window.as_ref()?.target());
    // Whether the target has a provider image depends on the region.
    let mut by_artifact: BTreeMap<Option<&'static str>, Change<'a>> = BTreeMap::new();
    let mut by_region: BTreeMap<&'a str, (Option<MissingArtifact>, bool)> = BTreeMap::new();
    for user in users {
        let (missing, is_changed) = by_region.entry(user.region).or_insert_with(|| {
            let missing =
                |revision, target| find_missing_artifact(revision, pool, target, user.region);
            let target_missing = missing(comparison.new, targets[1]);
            let is_changed = was != is
                || target_missing.is_some() && missing(comparison.old, targets[0]).is_none();
            (target_missing, is_changed)
        });
        if !*is_changed {
            continue;
        }
        let change = by_artifact
            .entry(missing.as_ref().map(|missing| missing.why.code()))
            .or_insert_with(|| {
                let versions = std::iter::once(image.version).chain(targets.into_iter().flatten());
                let affected: Vec<(&str, &str)> =
                    versions.map(|version| (image.name, version)).collect();
                let causes = if was == is {
                    vec![ImpactCause::ChangedProviderPart]
                } else {
                    comparison.maintenance_causes(image.name, Some(pool.machine_type), &affected)
                };
                let mut change = Change::new(ImpactDetail::Maintenance(missing.clone()), causes);
                change.entry = Some(ImpactEntry::nested(
                    ImpactEntryKind::ImageVersion,
                    image.name,
                    image.version,
                ));
                (change.before, change.after) = (was.clone(), is.clone());
                if sides.map(|revision| revision.machines.contains_key(pool.machine_type))
                    == [true, false]
                {
                    // The missing machine type breaks maintenance, regardless of the image version.
                    change.entry = Some(ImpactEntry::new(
                        ImpactEntryKind::MachineType,
                        pool.machine_type,
                    ));
                    change.machine_types.push(pool.machine_type);
                    change.images.push((image.name, image.version));
                }
                if missing.is_some() {
                    let target = targets[1]
                        .and_then(|target| comparison.new.versions.get(&(image.name, target)));
                    let target = target.map(|index| comparison.new.image_version(*index));
                    change.new =
                        target.and_then(|target| comparison.new.place(target.version().span));
                }
                change
            });
        if missing.is_some() {
            change.regions.push(user.region);
        }
        change.pools.push(*user);
    }
    for change in by_artifact.values_mut() {
        change.regions.sort_unstable();
        change.regions.dedup();
    }
    by_artifact.into_values().collect()
}

fn compare_control_plane<'a>(
    comparison: ProfileComparison<'_, 'a>,
    cluster: &Cluster<'a>,
    users: &[AffectedPool<'a>],
) -> Option<Change<'a>> {
    let plans = [comparison.old, comparison.new]
        .map(|revision| revision.maintenance.plan(cluster, comparison.now));
    let [was, is] = plans.each_ref().map(describe_kubernetes_window);
    if was == is {
        return None;
    }
    let mut affected = vec![cluster.kubernetes];
    affected.extend(was.iter().chain(&is).filter_map(ChangeValue::target));
    let causes = comparison.kubernetes_causes(&affected);
    let mut change = Change::new(ImpactDetail::Maintenance(None), causes);
    change.entry = Some(version_entry(("", cluster.kubernetes)));
    (change.before, change.after) = (was, is);
    change.pools.extend(users);
    Some(change)
}

/// The result of a window for the control plane, or `None` for no update.
pub(super) fn describe_kubernetes_window(plan: &MaintenancePlan<'_>) -> Option<ChangeValue> {
    describe_outcome(&plan.kubernetes.outcome)
}

/// The result of a window for the image of a single pool.
pub(super) fn describe_image_window(
    images: &Result<Vec<ImageStep<'_>>, ImagesFault>,
) -> Option<ChangeValue> {
    match images {
        Ok(steps) => describe_outcome(&steps.first()?.outcome),
        Err(_) => Some(ChangeValue::Fails),
    }
}

fn describe_outcome(outcome: &Outcome<'_>) -> Option<ChangeValue> {
    if outcome.fails() {
        Some(ChangeValue::Fails)
    } else {
        Some(ChangeValue::Target(outcome.moves()?.to.to_owned()))
    }
}
