//! Finds the worker pools that a profile change affects, their risks, and the changes to their next
//! maintenance window.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use cpcap_analysis::forecast::Harm;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::uses::in_use::has_full_versions;
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::shoot::Shoot;
use cpcap_base::revisions::Revisions;
use cpcap_base::sort::StableSort as _;
use cpcap_gardener::maintenance::{Cluster, MaintainedPool};
use cpcap_gardener::shoot::{ProfileAvailability, default_shoot};

use crate::impact::causes::ProfileComparison;
use crate::impact::forecasts::{ProfileForecasts, collect_risks};
use crate::impact::invalid_pools::add_invalid_pools;
use crate::impact::merging::ChangeMerger;
use crate::impact::profile_entries::version_entry;
use crate::impact::properties::ZONE_PINNING;
use crate::impact::releases::{ReleaseEffectKind, ReleaseImpact, find_left_behind};
use crate::impact::risk::PoolRegression;
use crate::impact::unknown_users::{add_consecutive_upgrades, add_forced_targets};
use crate::impact::updates::{PoolUpdate, add_update_changes};
use crate::impact::users::{AffectedPool, ReferencingShoot};
use crate::impact::{
    Impact, ImpactEntry, ImpactEntryKind, ImpactKind, ObjectImpact, ProfileRevision, ShootRisk,
    ShootUpdate,
};

/// A worker pool with a given machine type and image version.
struct RunningPool<'a> {
    user: AffectedPool<'a>,
    /// Whether the pool uses in-place updates.
    in_place: bool,
    kubernetes: &'a str,
}

/// Worker pools, indexed by the changed profile entries that they use.
struct PoolIndex<'a> {
    /// The image versions that the changes name.
    images: HashSet<(&'a str, &'a str)>,
    /// Keyed by machine type, image and version.
    pairs: BTreeMap<(&'a str, &'a str, &'a str), Vec<RunningPool<'a>>>,
    /// A Kubernetes version lists the Shoots that run it, and the
    /// pools whose version differs from their control plane's.
    entries: BTreeMap<ImpactEntry<'a>, Vec<AffectedPool<'a>>>,
}

impl<'a> PoolIndex<'a> {
    fn new(impacts: &[Impact<'a>]) -> Self {
        let mut index =
            Self { images: HashSet::new(), pairs: BTreeMap::new(), entries: BTreeMap::new() };
        for impact in impacts {
            index.images.extend(&impact.images);
            if let Some(entry) = &impact.entry {
                index.entries.insert(entry.clone(), Vec::new());
            }
        }
        index
    }

    /// Adds a stored Shoot, except for what its `changed` revision stops using.
    fn add_shoot(
        &mut self,
        stored: &Shoot<'a>,
        changed: Option<&Shoot<'a>>,
        whole: AffectedPool<'a>,
    ) {
        use ImpactEntryKind as Kind;

        let mut add = |kind, owner, name: &'a str, user| {
            if let Some(users) = self.entries.get_mut(&ImpactEntry::nested(kind, owner, name)) {
                users.push(user);
            }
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
            Cluster::new(changed)
                .pools
                .into_iter()
                .map(|pool| (pool.name, machine_and_image(&pool)))
                .collect()
        });
        for (pool, worker) in cluster.pools.iter().zip(stored.workers.iter()) {
            let pair @ (machine_type, image, version) = machine_and_image(pool);
            if changed.as_ref().is_some_and(|changed| changed.get(pool.name) != Some(&pair)) {
                continue;
            }
            let user = AffectedPool { pool: pool.name, ..whole };
            let kubernetes = pool.kubernetes.unwrap_or(cluster.kubernetes);
            if self.images.contains(&(image, version)) {
                self.pairs.entry(pair).or_default().push(RunningPool {
                    user,
                    in_place: pool.in_place,
                    kubernetes,
                });
            }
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

    /// A pool keeps its flavor if its region lacks the one that was, or now is, preferred.
    fn find_with_changed_flavor(
        &self,
        impact: &Impact<'a>,
        comparison: ProfileComparison<'_, 'a>,
    ) -> Vec<AffectedPool<'a>> {
        let profiles = Revisions::new(comparison.old, comparison.new);
        let mut affected = Vec::new();
        for version in &impact.images {
            for machine_type in &impact.machine_types {
                let mut by_region = HashMap::new();
                for pool in self.find_running(std::slice::from_ref(machine_type), *version) {
                    let region = pool.user.region;
                    let is_changed = *by_region.entry(region).or_insert_with(|| {
                        profiles
                            .map(|profile| {
                                profile.find_regional_flavor(machine_type, *version, region)
                            })
                            .is_changed()
                    });
                    affected.extend(is_changed.then_some(pool.user));
                }
            }
        }
        affected
    }

    /// The worker pools that a change affects.
    fn find_affected(
        &self,
        impact: &Impact<'a>,
        comparison: ProfileComparison<'_, 'a>,
    ) -> Vec<AffectedPool<'a>> {
        use ImpactEntryKind as Kind;

        match (impact.kind(), impact.list()) {
            (ImpactKind::Artifact | ImpactKind::NoArtifact, _) => {
                self.find_with_changed_artifact(impact)
            }
            (ImpactKind::Flavor, _) => self.find_with_changed_flavor(impact, comparison),
            (ImpactKind::Incompatible | ImpactKind::Compatible, _)
            | (ImpactKind::Stuck, Some(Kind::ImageVersion)) => {
                // An upgrade path may be missing only for some Kubernetes versions, or for in-place
                // updates.
                let is_affected = |pool: &&RunningPool<'a>| {
                    impact.missing_upgrade_path().is_none_or(|dead_end| {
                        (pool.in_place || !dead_end.in_place)
                            && (dead_end.kubernetes.is_empty()
                                || dead_end.kubernetes.contains(&pool.kubernetes))
                    })
                };
                let pools = impact
                    .images
                    .iter()
                    .flat_map(|image| self.find_running(&impact.machine_types, *image));
                pools.filter(is_affected).map(|pool| pool.user).collect()
            }
            (ImpactKind::Removed | ImpactKind::Classification | ImpactKind::Stuck, _)
            | (ImpactKind::Changed, Some(Kind::MachineType | Kind::VolumeType | Kind::Setting)) => {
                let users = impact.entry.as_ref().and_then(|entry| self.entries.get(entry));
                users.cloned().unwrap_or_default()
            }
            _ => Vec::new(),
        }
    }

    /// The worker pools in the regions where the provider image changes.
    fn find_with_changed_artifact(&self, impact: &Impact<'a>) -> Vec<AffectedPool<'a>> {
        let mut users = Vec::new();
        for moves in impact.moves().chunk_by(|a, b| a.image == b.image) {
            let Some(&image) = impact.images.get(moves[0].image) else {
                continue;
            };
            let regions: BTreeSet<&str> = moves.iter().map(|moved| moved.region).collect();
            let is_affected =
                |user: &AffectedPool<'a>| regions.contains(user.region) || regions.contains("");
            let pools = self.find_running(&impact.machine_types, image);
            users.extend(pools.map(|pool| pool.user).filter(is_affected));
        }
        users
    }
}

/// Adds the affected pools and their changes to `changes`, and returns their risks and new updates.
pub(super) fn compare_pools<'a>(
    comparison: ProfileComparison<'_, 'a>,
    users: &[ReferencingShoot<'a>],
    impacts: &mut Vec<Impact<'a>>,
) -> ObjectImpact<'a> {
    if users.is_empty() {
        add_forced_targets(comparison, impacts);
        add_consecutive_upgrades(comparison, impacts);
        return ObjectImpact::default();
    }
    let forecasts = ProfileForecasts::new(comparison, users.len());
    let mut index = PoolIndex::new(impacts);
    let mut regressions = Vec::new();
    let mut updates = Vec::new();
    let mut scheduled = Vec::new();
    let mut releases = Vec::new();
    let mut users: Vec<_> = users
        .iter()
        .filter(|user| !user.new.object.meta.is_deleted())
        .map(|user| (AffectedPool::whole(user.new), user))
        .collect();
    // The first pool of a group supplies its details, which must not depend on the input's order.
    users.stable_sort_by(|(first, _), (second, _)| first.compare_by_name(second));
    for (whole, user) in users {
        let Some((stored, changed)) = apply_defaults(comparison, user) else {
            continue;
        };
        index.add_shoot(&stored, changed.as_ref(), whole);
        let cluster = Cluster::new(&stored);
        if !loses_assumed_version(comparison, user, &cluster) {
            releases.extend(list_left_behind(
                comparison,
                changed.as_ref().unwrap_or(&stored),
                whole,
            ));
            let outcome = forecasts.compare(user, &stored);
            regressions.extend(outcome.regressions);
            scheduled.extend(outcome.updates);
            let locate = |impact| PoolUpdate::new(impact, &cluster, whole);
            updates.extend(outcome.next_window.into_iter().map(locate));
        }
    }
    for impact in impacts.iter_mut() {
        impact.pools = index.find_affected(impact, comparison);
    }
    add_later_dead_ends(&regressions, impacts);
    let mut merger = ChangeMerger::default();
    add_invalid_pools(comparison, &regressions, impacts, &mut merger);
    updates.extend(regressions.iter().filter_map(PoolUpdate::from_later_window));
    add_update_changes(comparison, &updates, &mut merger);
    impacts.extend(merger.finish());
    let risks = collect_risks(&regressions, Revisions::new(comparison.old, comparison.new));
    drop_stated_by_risks(&mut releases, &risks);
    releases
        .extend(scheduled.iter().filter_map(|update| report_early_update(update, comparison.new)));
    ObjectImpact { risks, updates: scheduled, releases, ..ObjectImpact::default() }
}

/// Returns one impact for each pool of a Shoot that cannot follow a release.
fn list_left_behind<'a>(
    comparison: ProfileComparison<'_, 'a>,
    shoot: &Shoot<'a>,
    whole: AffectedPool<'a>,
) -> Vec<ReleaseImpact<'a>> {
    if !comparison.edits.may_change_images() {
        return Vec::new();
    }
    let report = |pool: &MaintainedPool<'a>| {
        pool.image.filter(|image| comparison.edits.may_change_updates(image.name))?;
        let impact = find_left_behind(Revisions::new(comparison.old, comparison.new), pool)?;
        Some(ReleaseImpact { pools: vec![AffectedPool { pool: pool.name, ..whole }], ..impact })
    };
    Cluster::new(shoot).pools.iter().filter_map(report).collect()
}

/// A pool that loses its upgrade path for want of a flavor is reported as a risk only.
fn drop_stated_by_risks(releases: &mut Vec<ReleaseImpact<'_>>, risks: &[ShootRisk<'_>]) {
    let stated: HashSet<_> = risks
        .iter()
        .filter(|risk| risk.release.as_ref().is_some_and(|release| release.effect.lacks_flavor()))
        .flat_map(|risk| risk.pools.iter().map(|pool| (pool.at, pool.pool)))
        .collect();
    releases
        .retain(|impact| !impact.pools.iter().all(|pool| stated.contains(&(pool.at, pool.pool))));
}

fn report_early_update<'a>(
    located: &ShootUpdate<'a>,
    profile: &ProfileRevision<'a>,
) -> Option<ReleaseImpact<'a>> {
    let target = (located.update.from.0, located.update.unavailable?);
    let impact = ReleaseImpact::new(ReleaseEffectKind::Unavailable, target, profile);
    Some(ReleaseImpact { pools: vec![located.shoot], ..impact })
}

/// Defaults the old revision of a Shoot and, if it changes, the new one.
fn apply_defaults<'a>(
    ProfileComparison { old, new, .. }: ProfileComparison<'_, 'a>,
    user: &ReferencingShoot<'a>,
) -> Option<(Shoot<'a>, Option<Shoot<'a>>)> {
    let apply = |item: &'a DecodedObject<'a>, revision: &ProfileRevision<'a>| {
        Some(default_shoot(&item.shoot()?, ProfileAvailability::Offer(&revision.offer)).shoot)
    };
    let changed = if user.changed { apply(user.new, new) } else { None };
    Some((apply(user.old, old)?, changed))
}

/// Adds the pools that maintenance first updates to a version without an upgrade path.
fn add_later_dead_ends<'a>(regressions: &[PoolRegression<'a>], impacts: &mut [Impact<'a>]) {
    let arrivals = regressions.iter().filter_map(|located| match located.regression.harm {
        Harm::NoUpgradePath(update, _)
            if update.component.find_version(&located.cluster) != Some(update.from) =>
        {
            Some((version_entry(update.from), located))
        }
        _ => None,
    });
    let arrivals: HashMap<_, _> = group_by_key(arrivals).into_iter().collect();
    for impact in impacts.iter_mut().filter(|impact| impact.after.is_some()) {
        let (Some(dead_end), Some(entry)) = (impact.missing_upgrade_path(), &impact.entry) else {
            continue;
        };
        let is_affected = |located: &&&PoolRegression<'a>| match located.pool() {
            Some(pool) if entry.list == ImpactEntryKind::ImageVersion => {
                impact.machine_types.contains(&pool.machine_type)
                    && (pool.in_place || !dead_end.in_place)
            }
            _ => true,
        };
        let affected_pools = arrivals.get(entry).into_iter().flatten().filter(is_affected);
        let pools: Vec<_> = affected_pools.map(|located| located.affected).collect();
        impact.pools.extend(pools);
    }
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
        && user.old.shoot().is_some_and(|shoot| !has_full_versions(&shoot))
}

/// The machine type, image and image version of a pool.
fn machine_and_image<'a>(pool: &MaintainedPool<'a>) -> (&'a str, &'a str, &'a str) {
    let (image, version) = pool.image.map_or(("", ""), |image| (image.name, image.version));
    (pool.machine_type, image, version)
}
