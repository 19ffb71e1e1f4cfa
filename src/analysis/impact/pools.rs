//! Finds the worker pools that a profile change invalidates or affects, and compares their next
//! maintenance window. Equivalent pools are compared once.

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::impact::causes::{Choice, causes};
use crate::analysis::impact::properties::PROVIDER_TYPE;
use crate::analysis::impact::refused::Refused;
use crate::analysis::impact::side::{machine_key, version_key};
use crate::analysis::impact::united::United;
use crate::analysis::impact::users::{PoolUse, User};
use crate::analysis::impact::{Cause, Entry, Impact, Kind, List, Refusal, Side, What};
use crate::base::model::shoot::Worker;
use crate::base::ordering::CollectOrdered as _;
use crate::gardener::maintenance::{Cluster, ImageStep, ImagesFault, Outcome, Plan, Pool};
use crate::gardener::provider::lookup::Missing;
use crate::gardener::shoot::{PoolAlone, PoolKey, Stored};

/// A worker pool with a given machine type and image version.
struct Runs<'a> {
    user: PoolUse<'a>,
    /// Whether the pool uses in-place updates.
    in_place: bool,
    kubernetes: &'a str,
}

/// Worker pools, indexed by the profile entries they use.
#[derive(Default)]
struct Uses<'a> {
    /// Keyed by machine type, image and version.
    pairs: BTreeMap<(&'a str, &'a str, &'a str), Vec<Runs<'a>>>,
    volume_types: BTreeMap<&'a str, Vec<PoolUse<'a>>>,
    regions: BTreeMap<&'a str, Vec<PoolUse<'a>>>,
    /// Keyed by region and zone.
    zones: BTreeMap<(&'a str, &'a str), Vec<PoolUse<'a>>>,
    /// Shoots, and pools with their own Kubernetes version, keyed by that version.
    kubernetes: BTreeMap<&'a str, Vec<PoolUse<'a>>>,
    /// Shoots, keyed by region and access restriction.
    restrictions: BTreeMap<(&'a str, &'a str), Vec<PoolUse<'a>>>,
    /// Shoots that pin their control plane zones.
    pinned: Vec<PoolUse<'a>>,
    /// Shoots that keep the profile's old provider type.
    mistyped: Vec<PoolUse<'a>>,
}

impl<'a> Uses<'a> {
    /// Adds a worker pool. `kubernetes` is the control plane's version.
    fn add(
        &mut self,
        pool: &Pool<'a>,
        worker: &Worker<'a>,
        user: PoolUse<'a>,
        kubernetes: &'a str,
    ) {
        let (machine_type, (image, version)) = runs(pool);
        let runs = Runs {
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

pub(super) fn compare<'a>(choice: Choice<'_, 'a>, users: &[User<'a>], found: &mut Vec<Impact<'a>>) {
    // Groups equivalent worker pools.
    let mut alike: BTreeMap<Cluster<'a>, Vec<PoolUse<'a>>> = BTreeMap::new();
    let (mut uses, mut refused) = (Uses::default(), Refused::new(choice));
    for user in users
        .iter()
        .filter(|user| !user.new.object.meta.is_deleted())
    {
        let Some((stored, changed)) = user.stored(choice.old, choice.new) else {
            continue;
        };
        let cluster = Cluster::new(&stored.shoot);
        let whole = PoolUse::whole(user.new);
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
        let stays = |revision: &Stored<'a>| *revision.shoot.provider.provider_type == was;
        if was != is && stays(&stored) && changed.as_ref().is_none_or(stays) {
            uses.mistyped.push(whole);
        }
        let mut add = |pools: Vec<Pool<'a>>, user| {
            let one = Cluster { pools, ..cluster };
            alike.entry(one).or_default().push(user);
        };
        if changed.is_none() {
            add(Vec::new(), whole);
        }
        let pools_changed: Option<BTreeMap<&str, (Pool<'a>, PoolKey<'a>)>> =
            changed.as_ref().map(|changed| {
                let pools = Cluster::new(&changed.shoot)
                    .pools
                    .into_iter()
                    .zip(PoolAlone::all(changed));
                pools
                    .map(|(pool, alone)| (pool.name, (pool, alone.key())))
                    .collect()
            });
        for (pool, alone) in cluster.pools.iter().zip(PoolAlone::all(&stored)) {
            let of_pool = PoolUse {
                pool: pool.name,
                ..whole
            };
            let asks = alone.key();
            let mut same = true;
            if let Some(changed) = &pools_changed {
                let Some((_, asks_after)) = changed
                    .get(pool.name)
                    .filter(|(after, _)| runs(after) == runs(pool))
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
                let nameless = Pool {
                    name: "",
                    ..pool.clone()
                };
                add(vec![nameless], of_pool);
            }
        }
    }
    concerned(found, &uses);
    let mut united = United::default();
    for (cluster, users) in &alike {
        let pool = cluster.pools.first();
        pool.and_then(|pool| {
            impossible(choice, pool, users)
                .or_else(|| blocked_by_new_capabilities(choice, pool, users))
        })
        .into_iter()
        .chain(maintenance(choice, cluster, users))
        .for_each(|impact| united.add(impact));
    }
    refused.done(&mut united);
    found.extend(united.done());
}

/// The machine type, image and image version of a pool.
fn runs<'a>(pool: &Pool<'a>) -> (&'a str, (&'a str, &'a str)) {
    (
        pool.machine_type,
        pool.image
            .map_or(("", ""), |image| (image.name, image.version)),
    )
}

/// Adds the affected worker pools to each impact.
fn concerned<'a>(found: &mut [Impact<'a>], uses: &Uses<'a>) {
    let mut by_version: BTreeMap<(&str, &str), Vec<PoolUse<'a>>> = BTreeMap::new();
    let mut by_type: BTreeMap<&str, Vec<PoolUse<'a>>> = BTreeMap::new();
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
        let users: Option<Vec<PoolUse<'a>>> = match (impact.kind(), impact.list()) {
            (Kind::Artifact | Kind::NoArtifact, _) => Some(of_artifacts(impact, uses)),
            (Kind::Incompatible | Kind::Compatible | Kind::Flavor, _)
            | (Kind::Stuck, Some(List::ImageVersion)) => {
                let pairs = impact.machine_types.iter().flat_map(|machine| {
                    impact
                        .images
                        .iter()
                        .map(move |(image, version)| (*machine, *image, *version))
                });
                // An upgrade path may be missing only for some Kubernetes versions, or for in-place
                // updates.
                let concerns = |runs: &&Runs<'a>| {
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
            (Kind::Removed | Kind::Classification | Kind::Stuck, Some(List::KubernetesVersion)) => {
                uses.kubernetes.get(name).cloned()
            }
            (Kind::Removed | Kind::Classification, Some(List::ImageVersion)) => impact
                .images
                .first()
                .and_then(|version| by_version.get(version))
                .cloned(),
            (Kind::Removed | Kind::Changed, Some(List::MachineType)) => by_type.get(name).cloned(),
            (Kind::Removed | Kind::Changed, Some(List::VolumeType)) => {
                uses.volume_types.get(name).cloned()
            }
            (Kind::Removed, Some(List::Region)) => uses.regions.get(name).cloned(),
            (Kind::Removed, Some(List::Zone)) => uses.zones.get(&within).cloned(),
            (Kind::Removed, Some(List::AccessRestriction)) => {
                uses.restrictions.get(&within).cloned()
            }
            (Kind::Changed, Some(List::Setting)) if name == PROVIDER_TYPE => {
                if !uses.mistyped.is_empty() {
                    impact.what = What::Impossible {
                        refusal: Some(Refusal::EveryUpdate),
                        gone: false,
                    };
                }
                Some(uses.mistyped.clone())
            }
            (Kind::Changed, Some(List::Setting)) => Some(uses.pinned.clone()),
            _ => continue,
        };
        impact.pools = users.unwrap_or_default();
    }
}

/// The worker pools in the regions where the provider image changes.
fn of_artifacts<'a>(impact: &Impact<'a>, uses: &Uses<'a>) -> Vec<PoolUse<'a>> {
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
fn impossible<'a>(
    choice: Choice<'_, 'a>,
    pool: &Pool<'a>,
    users: &[PoolUse<'a>],
) -> Option<Impact<'a>> {
    let Choice { old, new, .. } = choice;
    let image = pool.image?;
    let runs = |side: &Side<'a>| {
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
        || vec![Cause::ChangedLists],
        |(a, b)| {
            let (machine_after, after) = (&new.matcher.machines()[*a], &new.matcher.versions()[*b]);
            causes(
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
        Refusal::EveryUpdate
    } else {
        Refusal::NewPools
    });
    let what = What::Impossible {
        refusal,
        gone: !listed,
    };
    let mut impact = Impact::new(what, causes);
    impact.machine_types.push(pool.machine_type);
    impact.images.push((image.name, image.version));
    impact.entry = (!listed).then(|| {
        if gone {
            Entry::new(List::MachineType, pool.machine_type)
        } else {
            Entry::under(List::ImageVersion, image.name, image.version)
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
    choice: Choice<'_, 'a>,
    pool: &Pool<'a>,
    users: &[PoolUse<'a>],
) -> Option<Impact<'a>> {
    if *choice.vocabulary != [Cause::FirstMigration] {
        return None;
    }
    let (new, image) = (choice.new, pool.image?);
    let machine = new.machines.get(pool.machine_type);
    if let Some(machine) = machine
        && super::side::answer(
            new,
            *machine,
            *new.versions.get(&(image.name, image.version))?,
        )
        .0
    {
        return None;
    }
    let gone = machine.is_none();
    let mut impact = Impact::new(
        What::Impossible {
            refusal: Some(Refusal::EveryUpdate),
            gone,
        },
        vec![Cause::FirstMigration],
    );
    impact.entry = gone.then(|| Entry::new(List::MachineType, pool.machine_type));
    impact.machine_types.push(pool.machine_type);
    impact.images.push((image.name, image.version));
    impact.new = new.place(new.usable.profile.machine_capabilities.span);
    impact.pools.extend(users);
    Some(impact)
}

/// Why there is no provider image for the `target` version of a pool, if that is certain.
pub(super) fn missing_artifact<'a>(
    side: &Side<'a>,
    pool: &Pool<'a>,
    target: Option<&str>,
    region: &'a str,
) -> Option<Missing> {
    let image = (pool.image?.name, target?);
    let artifact = side.catalog.as_ref()?.find_for(
        image,
        region,
        pool.machine_type,
        pool.architecture,
        pool.demand,
    );
    artifact.err().filter(Missing::is_certain)
}

/// Compares the next maintenance window.
fn maintenance<'a>(
    choice: Choice<'_, 'a>,
    cluster: &Cluster<'a>,
    users: &[PoolUse<'a>],
) -> Vec<Impact<'a>> {
    let sides = [choice.old, choice.new];
    let Some(pool) = cluster.pools.first() else {
        return control_plane(choice, cluster, users).into_iter().collect();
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
            .and_then(|step| target(&step.outcome))
    });
    let (was, is) = (image_window(&before), image_window(&after));
    // Whether the target has a provider image depends on the region.
    let mut by_artifact: BTreeMap<Option<&'static str>, Impact<'a>> = BTreeMap::new();
    let mut answers: BTreeMap<&'a str, (Option<Missing>, bool)> = BTreeMap::new();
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
                    vec![Cause::ChangedProviderPart]
                } else {
                    choice.of_maintenance(image.name, Some(pool.machine_type), &concerned)
                };
                let mut impact = Impact::new(What::Maintenance(missing.clone()), causes);
                impact.entry = Some(Entry::under(List::ImageVersion, image.name, image.version));
                (impact.before, impact.after) = (was.clone(), is.clone());
                if gone(choice, pool) {
                    // The missing machine type breaks maintenance, regardless of the image version.
                    impact.entry = Some(Entry::new(List::MachineType, pool.machine_type));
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

fn control_plane<'a>(
    choice: Choice<'_, 'a>,
    cluster: &Cluster<'a>,
    users: &[PoolUse<'a>],
) -> Option<Impact<'a>> {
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
        target(&before.kubernetes.outcome),
        target(&after.kubernetes.outcome),
    ];
    let concerned: Vec<&str> = std::iter::once(current)
        .chain(targets.into_iter().flatten())
        .collect();
    let mut impact = Impact::new(What::Maintenance(None), choice.of_kubernetes(&concerned));
    impact.entry = Some(Entry::new(List::KubernetesVersion, current));
    (impact.before, impact.after) = (was, is);
    impact.pools.extend(users);
    Some(impact)
}

/// Whether the change removes the pool's machine type.
fn gone(choice: Choice<'_, '_>, pool: &Pool<'_>) -> bool {
    choice.old.machines.contains_key(pool.machine_type)
        && !choice.new.machines.contains_key(pool.machine_type)
}

/// The result of a window for the control plane: the target version, `fails`, or `None` for no
/// update.
pub(super) fn kubernetes_window(plan: &Plan<'_>) -> Option<String> {
    outcome(&plan.kubernetes.outcome)
}

/// The result of a window for the image of a single pool.
pub(super) fn image_window(images: &Result<Vec<ImageStep<'_>>, ImagesFault>) -> Option<String> {
    match images {
        Ok(steps) => steps.first().and_then(|step| outcome(&step.outcome)),
        Err(_) => Some("fails".to_owned()),
    }
}

fn outcome(outcome: &Outcome<'_>) -> Option<String> {
    if outcome.fails() {
        Some("fails".to_owned())
    } else {
        target(outcome).map(str::to_owned)
    }
}

fn target<'t>(outcome: &Outcome<'t>) -> Option<&'t str> {
    outcome.moves().map(|to| to.to)
}
