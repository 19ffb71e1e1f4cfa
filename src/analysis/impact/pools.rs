//! Finds the worker pools that a profile change invalidates or affects, and compares their next
//! maintenance window. Equivalent pools are compared once.

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::impact::causes::{ProfileComparison, selection_causes};
use crate::analysis::impact::later_windows::compare_later_windows;
use crate::analysis::impact::merging::ChangeMerger;
use crate::analysis::impact::properties::PROVIDER_TYPE;
use crate::analysis::impact::rejected_pools::RejectedPools;
use crate::analysis::impact::rejected_upgrades::{
    add_maintenance_impact, report_rejected_upgrades,
};
use crate::analysis::impact::revision::{machine_key, missing_artifact, version_key};
use crate::analysis::impact::users::{AffectedPool, ReferencingShoot};
use crate::analysis::impact::{
    Change, ChangeValue, ImpactCause, ImpactDetail, ImpactEntry, ImpactEntryKind, ImpactKind,
    ProfileRevision, RejectionScope,
};
use crate::base::model::shoot::Worker;
use crate::base::ordering::CollectOrdered as _;
use crate::gardener::maintenance::{
    Cluster, ImageStep, ImagesFault, MaintainedPool, MaintenancePlan, Outcome,
};
use crate::gardener::provider::lookup::MissingArtifact;
use crate::gardener::shoot::{PoolAdmissionKey, StandalonePool, StoredShoot};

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
    /// Shoots that keep the profile's old provider type.
    mistyped: Vec<AffectedPool<'a>>,
}

impl<'a> PoolIndex<'a> {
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

pub(super) fn compare_pools<'a>(
    choice: ProfileComparison<'_, 'a>,
    users: &[ReferencingShoot<'a>],
    found: &mut Vec<Change<'a>>,
) {
    // Groups equivalent worker pools.
    let mut alike: BTreeMap<Cluster<'a>, Vec<AffectedPool<'a>>> = BTreeMap::new();
    let (mut uses, mut refused) = (PoolIndex::default(), RejectedPools::new(choice));
    for user in users
        .iter()
        .filter(|user| !user.new.object.meta.is_deleted())
    {
        let Some((stored, changed)) = user.stored(choice.old, choice.new) else {
            continue;
        };
        let cluster = Cluster::new(&stored.shoot);
        let whole = AffectedPool::whole(user.new);
        if changed
            .as_ref()
            .is_none_or(|changed| *changed.shoot.kubernetes_version == cluster.kubernetes)
        {
            uses.kubernetes
                .entry(cluster.kubernetes)
                .or_default()
                .push(whole);
        }
        for restriction in stored.shoot.access_restrictions.iter() {
            let key = (*stored.shoot.region, restriction.value);
            uses.restrictions.entry(key).or_default().push(whole);
        }
        if !stored.shoot.control_plane_zones.is_empty() {
            uses.pinned.push(whole);
        }
        let [was, is] = [choice.old, choice.new].map(|side| *side.usable.profile.provider_type);
        let stays = |revision: &StoredShoot<'a>| *revision.shoot.provider.provider_type == was;
        if was != is && stays(&stored) && changed.as_ref().is_none_or(stays) {
            uses.mistyped.push(whole);
        }
        let mut add = |pools: Vec<MaintainedPool<'a>>, user| {
            let one = Cluster { pools, ..cluster };
            alike.entry(one).or_default().push(user);
        };
        if changed.is_none() {
            add(Vec::new(), whole);
        }
        let pools_changed: Option<BTreeMap<&str, (MaintainedPool<'a>, PoolAdmissionKey<'a>)>> =
            changed.as_ref().map(|changed| {
                let pools = Cluster::new(&changed.shoot)
                    .pools
                    .into_iter()
                    .zip(StandalonePool::all(changed));
                pools
                    .map(|(pool, alone)| (pool.name, (pool, alone.key())))
                    .collect()
            });
        for (pool, alone) in cluster.pools.iter().zip(StandalonePool::all(&stored)) {
            let of_pool = AffectedPool {
                pool: pool.name,
                ..whole
            };
            let asks = alone.key();
            let mut same = true;
            if let Some(changed) = &pools_changed {
                let Some((_, asks_after)) = changed
                    .get(pool.name)
                    .filter(|(after, _)| machine_and_image(after) == machine_and_image(pool))
                else {
                    continue;
                };
                same = *asks_after == asks;
            }
            uses.add(pool, alone.worker, of_pool, cluster.kubernetes);
            if same {
                refused.add(asks, alone, of_pool);
            }
            if changed.is_none() {
                let nameless = MaintainedPool {
                    name: "",
                    ..pool.clone()
                };
                add(vec![nameless], of_pool);
            }
        }
    }
    attach_affected_pools(found, &uses);
    let mut united = ChangeMerger::default();
    let rejected = report_rejected_upgrades(choice, &alike, users, &mut united);
    for (cluster, users) in &alike {
        let pool = cluster.pools.first();
        if let Some(impact) = pool.and_then(|pool| {
            invalidated_pools(choice, pool, users)
                .or_else(|| blocked_by_new_capabilities(choice, pool, users))
        }) {
            united.add(impact);
        }
        for impact in compare_maintenance(choice, cluster, users) {
            add_maintenance_impact(impact, &rejected, &mut united);
        }
    }
    compare_later_windows(choice, &alike, found, &mut united);
    refused.done(&mut united);
    found.extend(united.done());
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
                    impact.stuck().is_none_or(|stuck| {
                        (runs.in_place || !stuck.in_place)
                            && (stuck.kubernetes.is_empty()
                                || stuck.kubernetes.contains(&runs.kubernetes))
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
            (ImpactKind::Changed, Some(ImpactEntryKind::Setting)) if name == PROVIDER_TYPE => {
                if !uses.mistyped.is_empty() {
                    impact.what = ImpactDetail::Impossible {
                        refusal: Some(RejectionScope::EveryUpdate),
                        gone: false,
                    };
                }
                Some(uses.mistyped.clone())
            }
            (ImpactKind::Changed, Some(ImpactEntryKind::Setting)) => Some(uses.pinned.clone()),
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
        let regions: BTreeSet<&str> = moves.iter().map(|moved| moved.region).collect_ordered();
        let concerns = |region: &str| regions.contains(region) || regions.contains("");
        let of_types = impact
            .machine_types
            .iter()
            .filter_map(|machine| uses.pairs.get(&(*machine, *image, *version)));
        users.extend(
            of_types
                .flatten()
                .map(|runs| runs.user)
                .filter(|user| concerns(user.region)),
        );
    }
    users
}

/// Reports pools whose combination of machine type and image version is no longer valid.
fn invalidated_pools<'a>(
    choice: ProfileComparison<'_, 'a>,
    pool: &MaintainedPool<'a>,
    users: &[AffectedPool<'a>],
) -> Option<Change<'a>> {
    let ProfileComparison { old, new, .. } = choice;
    let image = pool.image?;
    let runs = |side: &ProfileRevision<'a>| {
        let machine = &side.matcher.machines()[*side.machines.get(pool.machine_type)?];
        let version = &side.matcher.versions()[*side.versions.get(&(image.name, image.version))?];
        (side.matcher.answer(machine, version).compatible
            && version.architectures.contains(&pool.architecture))
        .then_some((machine, version))
    };
    let (machine, version) = runs(old)?;
    if runs(new).is_some() {
        return None;
    }
    let after = new
        .machines
        .get(pool.machine_type)
        .zip(new.versions.get(&(image.name, image.version)));
    let causes = after.map_or_else(
        || vec![ImpactCause::ChangedLists],
        |(a, b)| {
            let (machine_after, after) = (&new.matcher.machines()[*a], &new.matcher.versions()[*b]);
            selection_causes(
                machine_key(machine.machine_type) != machine_key(machine_after.machine_type),
                version_key(version.version) != version_key(after.version),
                choice.vocabulary,
            )
        },
    );
    let listed = after.is_some();
    let gone = !new.machines.contains_key(pool.machine_type);
    // Admission checks capabilities on every update, and needs the machine type to do so
    // (`docs/gardener/shoot.md#admission-of-updates`).
    let asked = !new.matcher.vocabulary().is_empty();
    let fits = after.is_some_and(|(a, b)| {
        new.matcher
            .answer(&new.matcher.machines()[*a], &new.matcher.versions()[*b])
            .compatible
    });
    let every = asked && (gone || listed && !fits);
    // Removing an image version that is in use is rejected, so it blocks nothing later.
    let refusal = (listed || gone).then_some(if every {
        RejectionScope::EveryUpdate
    } else {
        RejectionScope::NewPools
    });
    let what = ImpactDetail::Impossible {
        refusal,
        gone: !listed,
    };
    let mut impact = Change::new(what, causes);
    impact.machine_types.push(pool.machine_type);
    impact.images.push((image.name, image.version));
    impact.entry = (!listed).then(|| {
        if gone {
            ImpactEntry::new(ImpactEntryKind::MachineType, pool.machine_type)
        } else {
            ImpactEntry::nested(ImpactEntryKind::ImageVersion, image.name, image.version)
        }
    });
    impact.old = old.place(if gone {
        machine.machine_type.name.span
    } else {
        version.version.version().span
    });
    impact.pools.extend(users);
    Some(impact)
}

/// A legacy profile tolerates existing pools whose machine type is gone or incompatible with their
/// image. Once it defines capabilities, every update of their Shoots fails.
fn blocked_by_new_capabilities<'a>(
    choice: ProfileComparison<'_, 'a>,
    pool: &MaintainedPool<'a>,
    users: &[AffectedPool<'a>],
) -> Option<Change<'a>> {
    if *choice.vocabulary != [ImpactCause::FirstMigration] {
        return None;
    }
    let (new, image) = (choice.new, pool.image?);
    let machine = new.machines.get(pool.machine_type);
    if let Some(machine) = machine
        && super::revision::select_flavor(
            new,
            *machine,
            *new.versions.get(&(image.name, image.version))?,
        )
        .0
    {
        return None;
    }
    let gone = machine.is_none();
    let mut impact = Change::new(
        ImpactDetail::Impossible {
            refusal: Some(RejectionScope::EveryUpdate),
            gone,
        },
        vec![ImpactCause::FirstMigration],
    );
    impact.entry = gone.then(|| ImpactEntry::new(ImpactEntryKind::MachineType, pool.machine_type));
    impact.machine_types.push(pool.machine_type);
    impact.images.push((image.name, image.version));
    impact.new = new.place(new.usable.profile.machine_capabilities.span);
    impact.pools.extend(users);
    Some(impact)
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
                let concerned: Vec<(&str, &str)> =
                    versions.map(|version| (image.name, version)).collect();
                let causes = if was == is {
                    vec![ImpactCause::ChangedProviderPart]
                } else {
                    choice.maintenance_causes(image.name, Some(pool.machine_type), &concerned)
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
    let concerned: Vec<&str> = std::iter::once(current)
        .chain(targets.into_iter().flatten())
        .collect();
    let mut impact = Change::new(
        ImpactDetail::Maintenance(None),
        choice.kubernetes_causes(&concerned),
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
