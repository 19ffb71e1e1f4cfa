//! Finds the worker pools that a profile change affects, their risks, and the changes to their next
//! maintenance window. Equivalent pools are compared once.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use crate::analysis::impact::causes::ProfileComparison;
use crate::analysis::impact::forecasts::{ProfileForecasts, collect_risks};
use crate::analysis::impact::merging::ChangeMerger;
use crate::analysis::impact::properties::ZONE_PINNING;
use crate::analysis::impact::rejections::{
    add_failing_updates, add_invalid_pools, add_later_dead_ends,
};
use crate::analysis::impact::revision::missing_artifact;
use crate::analysis::impact::users::{AffectedPool, ReferencingShoot};
use crate::analysis::impact::{
    Change, ChangeValue, ImpactCause, ImpactDetail, ImpactEntry, ImpactEntryKind, ImpactKind,
    ProfileRevision, ShootRisk,
};
use crate::analysis::uses::in_use::has_full_versions;
use crate::base::model::shoot::{Shoot, Worker};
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
    volume_types: BTreeMap<&'a str, Vec<AffectedPool<'a>>>,
    regions: BTreeMap<&'a str, Vec<AffectedPool<'a>>>,
    /// Keyed by region and zone.
    zones: BTreeMap<(&'a str, &'a str), Vec<AffectedPool<'a>>>,
    /// Shoots, and pools with their own Kubernetes version, keyed by that version.
    kubernetes: BTreeMap<&'a str, Vec<AffectedPool<'a>>>,
    /// Shoots, keyed by region and access restriction.
    restrictions: BTreeMap<(&'a str, &'a str), Vec<AffectedPool<'a>>>,
    /// Shoots that pin their control plane zones.
    pinned: Vec<AffectedPool<'a>>,
}

impl<'a> PoolIndex<'a> {
    /// Adds a stored Shoot, except for what its `changed` revision stops using.
    fn add_shoot(
        &mut self,
        stored: &Shoot<'a>,
        changed: Option<&Shoot<'a>>,
        whole: AffectedPool<'a>,
    ) {
        let cluster = Cluster::new(stored);
        if changed.is_none_or(|changed| *changed.kubernetes_version == cluster.kubernetes) {
            self.kubernetes
                .entry(cluster.kubernetes)
                .or_default()
                .push(whole);
        }
        for restriction in stored.access_restrictions.iter() {
            let key = (*stored.region, restriction.value);
            self.restrictions.entry(key).or_default().push(whole);
        }
        if !stored.control_plane_zones.is_empty() {
            self.pinned.push(whole);
        }
        let changed: Option<HashMap<_, _>> = changed.map(|changed| {
            let pools = Cluster::new(changed).pools.into_iter();
            pools
                .map(|pool| (pool.name, machine_and_image(&pool)))
                .collect()
        });
        for (pool, worker) in cluster.pools.iter().zip(stored.workers.iter()) {
            if changed
                .as_ref()
                .is_none_or(|changed| changed.get(pool.name) == Some(&machine_and_image(pool)))
            {
                let user = AffectedPool {
                    pool: pool.name,
                    ..whole
                };
                self.add(pool, worker, user, cluster.kubernetes);
            }
        }
    }

    /// Adds a worker pool. `kubernetes` is the control plane's version.
    fn add(
        &mut self,
        pool: &MaintainedPool<'a>,
        worker: &Worker<'a>,
        user: AffectedPool<'a>,
        kubernetes: &'a str,
    ) {
        let (machine_type, (image, version)) = machine_and_image(pool);
        let runs = RunningPool {
            user,
            in_place: pool.in_place,
            kubernetes: pool.kubernetes.unwrap_or(kubernetes),
        };
        self.pairs
            .entry((machine_type, image, version))
            .or_default()
            .push(runs);
        if let Some(own) = pool.kubernetes.filter(|own| *own != kubernetes) {
            self.kubernetes.entry(own).or_default().push(user);
        }
        if let Some(volume_type) = worker.volume_type() {
            self.volume_types
                .entry(*volume_type)
                .or_default()
                .push(user);
        }
        self.regions.entry(user.region).or_default().push(user);
        for zone in worker.zones.iter() {
            self.zones
                .entry((user.region, zone.value))
                .or_default()
                .push(user);
        }
    }
}

/// Adds the affected pools and their changes to `found`, and returns their risks.
pub(super) fn compare_pools<'a>(
    comparison: ProfileComparison<'_, 'a>,
    users: &[ReferencingShoot<'a>],
    found: &mut Vec<Change<'a>>,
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
        let Some((stored, changed)) = user.stored(comparison.old, comparison.new) else {
            continue;
        };
        let (stored, whole) = (stored.shoot, AffectedPool::whole(user.new));
        index.add_shoot(
            &stored,
            changed.as_ref().map(|changed| &changed.shoot),
            whole,
        );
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
    attach_affected_pools(found, &index);
    add_later_dead_ends(&regressions, found);
    let mut merger = ChangeMerger::default();
    add_invalid_pools(comparison, &regressions, found, &mut merger);
    let failing = add_failing_updates(comparison, &regressions, &mut merger);
    for (cluster, pools) in &groups {
        for mut change in compare_maintenance(comparison, cluster, pools) {
            if change.missing().is_none()
                && change
                    .after
                    .as_ref()
                    .and_then(ChangeValue::target)
                    .is_some()
            {
                change
                    .pools
                    .retain(|pool| !failing.contains(&(pool.at, pool.pool)));
            }
            if !change.pools.is_empty() {
                merger.add(change);
            }
        }
    }
    found.extend(merger.done());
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
fn machine_and_image<'a>(pool: &MaintainedPool<'a>) -> (&'a str, (&'a str, &'a str)) {
    (
        pool.machine_type,
        pool.image
            .map_or(("", ""), |image| (image.name, image.version)),
    )
}

/// Adds the affected worker pools to each impact.
fn attach_affected_pools<'a>(found: &mut [Change<'a>], uses: &PoolIndex<'a>) {
    let mut by_version: BTreeMap<(&str, &str), Vec<AffectedPool<'a>>> = BTreeMap::new();
    let mut by_type: BTreeMap<&str, Vec<AffectedPool<'a>>> = BTreeMap::new();
    for ((machine_type, image, version), users) in &uses.pairs {
        let users = || users.iter().map(|runs| runs.user);
        by_version
            .entry((image, version))
            .or_default()
            .extend(users());
        by_type.entry(machine_type).or_default().extend(users());
    }
    for impact in found {
        let name = impact.entry.as_ref().map_or("", |entry| &entry.name);
        let within = (impact.entry.as_ref().map_or("", |entry| entry.of), name);
        let users: Option<Vec<AffectedPool<'a>>> = match (impact.kind(), impact.list()) {
            (ImpactKind::Artifact | ImpactKind::NoArtifact, _) => {
                Some(pools_with_changed_artifact(impact, uses))
            }
            (ImpactKind::Incompatible | ImpactKind::Compatible | ImpactKind::Flavor, _)
            | (ImpactKind::Stuck, Some(ImpactEntryKind::ImageVersion)) => {
                let pairs = impact.machine_types.iter().flat_map(|machine| {
                    impact
                        .images
                        .iter()
                        .map(move |(image, version)| (*machine, *image, *version))
                });
                // An upgrade path may be missing only for some Kubernetes versions, or for in-place
                // updates.
                let concerns = |runs: &&RunningPool<'a>| {
                    impact.missing_upgrade_path().is_none_or(|dead_end| {
                        (runs.in_place || !dead_end.in_place)
                            && (dead_end.kubernetes.is_empty()
                                || dead_end.kubernetes.contains(&runs.kubernetes))
                    })
                };
                Some(
                    pairs
                        .filter_map(|pair| uses.pairs.get(&pair))
                        .flatten()
                        .filter(concerns)
                        .map(|runs| runs.user)
                        .collect(),
                )
            }
            (
                ImpactKind::Removed | ImpactKind::Classification | ImpactKind::Stuck,
                Some(ImpactEntryKind::KubernetesVersion),
            ) => uses.kubernetes.get(name).cloned(),
            (
                ImpactKind::Removed | ImpactKind::Classification,
                Some(ImpactEntryKind::ImageVersion),
            ) => impact
                .images
                .first()
                .and_then(|version| by_version.get(version))
                .cloned(),
            (ImpactKind::Removed | ImpactKind::Changed, Some(ImpactEntryKind::MachineType)) => {
                by_type.get(name).cloned()
            }
            (ImpactKind::Removed | ImpactKind::Changed, Some(ImpactEntryKind::VolumeType)) => {
                uses.volume_types.get(name).cloned()
            }
            (ImpactKind::Removed, Some(ImpactEntryKind::Region)) => uses.regions.get(name).cloned(),
            (ImpactKind::Removed, Some(ImpactEntryKind::Zone)) => uses.zones.get(&within).cloned(),
            (ImpactKind::Removed, Some(ImpactEntryKind::AccessRestriction)) => {
                uses.restrictions.get(&within).cloned()
            }
            (ImpactKind::Changed, Some(ImpactEntryKind::Setting)) if name == ZONE_PINNING => {
                Some(uses.pinned.clone())
            }
            _ => continue,
        };
        impact.pools = users.unwrap_or_default();
    }
}

/// The worker pools in the regions where the provider image changes.
fn pools_with_changed_artifact<'a>(
    impact: &Change<'a>,
    uses: &PoolIndex<'a>,
) -> Vec<AffectedPool<'a>> {
    let mut users = Vec::new();
    for moves in impact.moves().chunk_by(|a, b| a.image == b.image) {
        let Some((image, version)) = moves
            .first()
            .and_then(|moved| impact.images.get(moved.image))
        else {
            continue;
        };
        let regions: BTreeSet<&str> = moves.iter().map(|moved| moved.region).collect();
        let concerns = |region: &str| regions.contains(region) || regions.contains("");
        let type_entries = impact
            .machine_types
            .iter()
            .filter_map(|machine| uses.pairs.get(&(*machine, *image, *version)));
        users.extend(
            type_entries
                .flatten()
                .map(|runs| runs.user)
                .filter(|user| concerns(user.region)),
        );
    }
    users
}

/// Compares the next maintenance window.
fn compare_maintenance<'a>(
    choice: ProfileComparison<'_, 'a>,
    cluster: &Cluster<'a>,
    users: &[AffectedPool<'a>],
) -> Vec<Change<'a>> {
    let sides = [choice.old, choice.new];
    let Some(pool) = cluster.pools.first() else {
        return compare_control_plane(choice, cluster, users)
            .into_iter()
            .collect();
    };
    let Some(image) = pool.image else {
        return Vec::new();
    };
    let [before, after] = sides.map(|side| side.maintenance.images(cluster, choice.now));
    let targets = [&before, &after].map(|images| {
        images
            .as_ref()
            .ok()?
            .first()
            .and_then(|step| target_version(&step.outcome))
    });
    let (was, is) = (image_window(&before), image_window(&after));
    // Whether the target has a provider image depends on the region.
    let mut by_artifact: BTreeMap<Option<&'static str>, Change<'a>> = BTreeMap::new();
    let mut answers: BTreeMap<&'a str, (Option<MissingArtifact>, bool)> = BTreeMap::new();
    for user in users {
        let (missing, is_changed) = answers.entry(user.region).or_insert_with(|| {
            let missing = |side, target| missing_artifact(side, pool, target, user.region);
            let misses = missing(choice.new, targets[1]);
            let is_changed =
                was != is || misses.is_some() && missing(choice.old, targets[0]).is_none();
            (misses, is_changed)
        });
        if !*is_changed {
            continue;
        }
        let impact = by_artifact
            .entry(missing.as_ref().map(|missing| missing.why.code()))
            .or_insert_with(|| {
                let versions = std::iter::once(image.version).chain(targets.into_iter().flatten());
                let affected: Vec<(&str, &str)> =
                    versions.map(|version| (image.name, version)).collect();
                let causes = if was == is {
                    vec![ImpactCause::ChangedProviderPart]
                } else {
                    choice.maintenance_causes(image.name, Some(pool.machine_type), &affected)
                };
                let mut impact = Change::new(ImpactDetail::Maintenance(missing.clone()), causes);
                impact.entry = Some(ImpactEntry::nested(
                    ImpactEntryKind::ImageVersion,
                    image.name,
                    image.version,
                ));
                (impact.before, impact.after) = (was.clone(), is.clone());
                if is_machine_type_removed(choice, pool) {
                    // The missing machine type breaks maintenance, regardless of the image version.
                    impact.entry = Some(ImpactEntry::new(
                        ImpactEntryKind::MachineType,
                        pool.machine_type,
                    ));
                    impact.machine_types.push(pool.machine_type);
                    impact.images.push((image.name, image.version));
                }
                if missing.is_some() {
                    impact.new = targets[1].and_then(|target| {
                        let at = choice.new.versions.get(&(image.name, target))?;
                        choice
                            .new
                            .place(choice.new.matcher.versions()[*at].version.version().span)
                    });
                }
                impact
            });
        if missing.is_some() {
            impact.regions.push(user.region);
        }
        impact.pools.push(*user);
    }
    for impact in by_artifact.values_mut() {
        impact.regions.sort_unstable();
        impact.regions.dedup();
    }
    by_artifact.into_values().collect()
}

fn compare_control_plane<'a>(
    choice: ProfileComparison<'_, 'a>,
    cluster: &Cluster<'a>,
    users: &[AffectedPool<'a>],
) -> Option<Change<'a>> {
    let [before, after] =
        [choice.old, choice.new].map(|side| side.maintenance.plan(cluster, choice.now));
    let (was, is, current) = (
        kubernetes_window(&before),
        kubernetes_window(&after),
        cluster.kubernetes,
    );
    if was == is {
        return None;
    }
    let targets = [
        target_version(&before.kubernetes.outcome),
        target_version(&after.kubernetes.outcome),
    ];
    let affected: Vec<&str> = std::iter::once(current)
        .chain(targets.into_iter().flatten())
        .collect();
    let mut impact = Change::new(
        ImpactDetail::Maintenance(None),
        choice.kubernetes_causes(&affected),
    );
    impact.entry = Some(ImpactEntry::new(
        ImpactEntryKind::KubernetesVersion,
        current,
    ));
    (impact.before, impact.after) = (was, is);
    impact.pools.extend(users);
    Some(impact)
}

/// Whether the change removes the pool's machine type.
fn is_machine_type_removed(choice: ProfileComparison<'_, '_>, pool: &MaintainedPool<'_>) -> bool {
    choice.old.machines.contains_key(pool.machine_type)
        && !choice.new.machines.contains_key(pool.machine_type)
}

/// The result of a window for the control plane, or `None` for no update.
pub(super) fn kubernetes_window(plan: &MaintenancePlan<'_>) -> Option<ChangeValue> {
    describe_outcome(&plan.kubernetes.outcome)
}

/// The result of a window for the image of a single pool.
pub(super) fn image_window(
    images: &Result<Vec<ImageStep<'_>>, ImagesFault>,
) -> Option<ChangeValue> {
    match images {
        Ok(steps) => steps
            .first()
            .and_then(|step| describe_outcome(&step.outcome)),
        Err(_) => Some(ChangeValue::Fails),
    }
}

fn describe_outcome(outcome: &Outcome<'_>) -> Option<ChangeValue> {
    if outcome.fails() {
        Some(ChangeValue::Fails)
    } else {
        target_version(outcome).map(|version| ChangeValue::Target(version.to_owned()))
    }
}

fn target_version<'t>(outcome: &Outcome<'t>) -> Option<&'t str> {
    outcome.moves().map(|to| to.to)
}
