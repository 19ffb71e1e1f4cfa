//! Reports versions that lose or regain an upgrade path, whether or not a Shoot uses them.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet, HashMap};

use cpcap_base::grouping::group_by_key;
use cpcap_base::model::cloudprofile::{ExpirableVersion, MachineImage};
use cpcap_base::model::lifecycle::{Classification, CurrentClassification};
use cpcap_base::model::time::Time;
use cpcap_base::model::version::Version;
use cpcap_base::revisions::{Revisions, Side};
use cpcap_base::sort::StableSort as _;
use cpcap_gardener::maintenance::{DeadEndVersion, StuckOn, UpdateFailure};
use cpcap_gardener::matching::IndexedMachineType;

use crate::impact::causes::ProfileComparison;
use crate::impact::{
    ChangeValue, Impact, ImpactCause, ImpactDetail, ImpactEntry, ImpactEntryKind,
    MissingUpgradePath, ProfileRevision,
};

/// The list, image (empty for Kubernetes) and version, and whether only in-place pools are affected.
/// A dead end that only gets another reason is no change.
type DeadEndKey<'a> = (ImpactEntryKind, &'a str, &'a str, bool);

/// The reason for each machine type, by its position in the new revision. A Kubernetes version has
/// one entry, without a position.
type Failures = BTreeMap<Option<usize>, UpdateFailure>;

/// When a version runs out of upgrade paths, and for which pools.
#[derive(PartialEq)]
struct DeadEnd<'a> {
    date: Option<Time>,
    pools: Vec<PoolSelector<'a>>,
}

/// Selects worker pools by Kubernetes version (empty means all) and machine type.
#[derive(PartialEq)]
struct PoolSelector<'a> {
    fault: UpdateFailure,
    kubernetes: BTreeSet<&'a str>,
    /// Positions in the revision's list. Empty for a Kubernetes version.
    machines: Vec<usize>,
}

impl<'a> DeadEnd<'a> {
    /// The indexes of the selectors that match a Kubernetes version.
    fn match_selectors(&self, kubernetes: &str) -> Vec<usize> {
        let matches_version = |pools: &PoolSelector<'_>| {
            pools.kubernetes.is_empty() || pools.kubernetes.contains(kubernetes)
        };
        let indexes = 0..self.pools.len();
        indexes.filter(|index| matches_version(&self.pools[*index])).collect()
    }

    /// `locate` returns the new position of a machine type, or `None` to leave it out.
    fn list_failures(
        &self,
        selectors: &[usize],
        locate: impl Fn(usize) -> Option<usize>,
    ) -> Failures {
        let mut failures = Vec::new();
        for pools in selectors.iter().map(|index| &self.pools[*index]) {
            let machines = pools.machines.iter().filter_map(|index| locate(*index));
            failures.extend(machines.map(|position| (Some(position), pools.fault)));
            failures.extend(pools.machines.is_empty().then_some((None, pools.fault)));
        }
        Failures::from_iter(failures)
    }
}

/// A dead end that begins, ends or moves to another date for some machine types.
struct DeadEndChange {
    dates: Revisions<Option<ChangeValue>>,
    failures: Failures,
}

/// Returns where a dead end has gone, and where it is new or has another date.
fn list_changes(
    dead_ends: Revisions<Option<&DeadEnd<'_>>>,
    Revisions { old: mut ended, new: mut began }: Revisions<Failures>,
) -> [DeadEndChange; 2] {
    let dates = dead_ends.map(|dead_end| {
        dead_end.map(|dead_end| ChangeValue::Expiration(dead_end.date.unwrap_or(Time::MIN)))
    });
    let has_other_date = dates.is_changed();
    let before = dates.old.filter(|_| !ended.is_empty());
    began.retain(|machine, _| ended.remove(machine).is_none() || has_other_date);
    [
        DeadEndChange { dates: Revisions::new(before.clone(), None), failures: ended },
        DeadEndChange { dates: Revisions::new(before, dates.new), failures: began },
    ]
}

/// Kubernetes versions (empty means all), with the indexes of their old and new pool selectors.
type KubernetesVersionGroup<'a> = (Vec<&'a str>, Revisions<Vec<usize>>);

/// Groups the Kubernetes versions of both revisions by the pools that have no upgrade path.
fn group_kubernetes_versions<'a>(
    shared: &[&'a str],
    sides: Revisions<Option<&DeadEnd<'a>>>,
) -> Vec<KubernetesVersionGroup<'a>> {
    let all_selectors = |dead_ends: Option<&DeadEnd<'a>>| {
        dead_ends.map_or_else(Vec::new, |dead_ends| (0..dead_ends.pools.len()).collect())
    };
    if sides
        .iter()
        .flatten()
        .flat_map(|dead_ends| &dead_ends.pools)
        .all(|pools| pools.kubernetes.is_empty())
    {
        return vec![(Vec::new(), sides.map(all_selectors))];
    }
    let mut parts: BTreeMap<Revisions<Vec<usize>>, Vec<&'a str>> = BTreeMap::new();
    for name in shared {
        let selectors = sides.map(|dead_end| {
            dead_end.map_or_else(Vec::new, |dead_end| dead_end.match_selectors(name))
        });
        parts.entry(selectors).or_default().push(name);
    }
    let named = parts.len() > 1;
    parts
        .into_iter()
        .map(|(pools, names)| (if named { names } else { Vec::new() }, pools))
        .collect()
}

pub(super) fn compare_kubernetes_paths<'a>(
    comparison: ProfileComparison<'_, 'a>,
) -> Vec<Impact<'a>> {
    compare_dead_ends(comparison, &|revision| {
        revision.maintenance.kubernetes_dead_ends(comparison.now, Time::MAX)
    })
}

pub(super) fn compare_image_paths<'a>(comparison: ProfileComparison<'_, 'a>) -> Vec<Impact<'a>> {
    // Any version that is not known may be the target of an update.
    if comparison.new.usable.find_synchronized_images().is_some() {
        return Vec::new();
    }
    let images = select_changed_images(comparison);
    compare_dead_ends(comparison, &|revision| {
        revision
            .maintenance
            .select_image_dead_ends(comparison.now, Time::MAX, |name| images.contains(name))
    })
}

fn compare_dead_ends<'a>(
    comparison: ProfileComparison<'_, 'a>,
    find: &dyn Fn(&ProfileRevision<'a>) -> Vec<DeadEndVersion<'a>>,
) -> Vec<Impact<'a>> {
    let old = comparison.old;
    let new = comparison.new;
    let before = index_dead_ends(old, find(old));
    let after = index_dead_ends(new, find(new));
    let mut changes = Vec::new();
    let shared: Vec<&'a str> =
        new.kubernetes.keys().filter(|name| old.kubernetes.contains_key(*name)).copied().collect();
    let keys: BTreeSet<&DeadEndKey<'a>> = before.keys().chain(after.keys()).collect();
    let mut causes_by_group: HashMap<
        (ImpactEntryKind, &'a str, Option<&'a str>),
        Vec<ImpactCause>,
    > = HashMap::new();
    let positions = LazyCell::new(|| pair_machine_types(old, new));
    let keeps_positions = LazyCell::new(|| has_same_machine_types(old, new));
    for key in keys {
        let (list, image, version, in_place) = *key;
        let listed_before = find_version(old, list, image, version);
        let listed = find_version(new, list, image, version);
        // Removed versions are reported separately.
        let Some(listed) = listed else { continue };
        let dead_ends = Revisions::new(before.get(key), after.get(key));
        let is_new_version = listed_before.is_none();
        if !is_new_version && !dead_ends.is_changed() && *keeps_positions {
            continue;
        }
        // Adding, removing or retiring a machine type is not a change of this version.
        let locate = |side: Side, index: usize| {
            let position: Revisions<Option<usize>> = positions[side][index];
            position.new.filter(|_| is_new_version || position.old.is_some())
        };
        let is_rescheduled = listed_before
            .is_some_and(|before| lifecycle_timeline(before) != lifecycle_timeline(listed));
        let spares_shoots = is_new_version
            && dead_ends.new.is_some_and(|dead_end| {
                listed.classification_at(comparison.now) == Classification::Preview
                    || !strands_shoots(old, &before, *key, dead_end.date)
            });
        let mut find_causes = |machine_type: Option<&'a str>| {
            if is_rescheduled {
                return vec![ImpactCause::ChangedDates];
            }
            if is_new_version {
                return vec![ImpactCause::ChangedLists];
            }
            let find = || match list {
                ImpactEntryKind::ImageVersion => {
                    comparison.maintenance_causes(image, machine_type, &[])
                }
                _ => comparison.kubernetes_causes(&[]),
            };
            causes_by_group.entry((list, image, machine_type)).or_insert_with(find).clone()
        };
        for (kubernetes, pools) in group_kubernetes_versions(&shared, dead_ends) {
            let failures = Revisions::from_fn(|side| {
                let list = |dead_end: &DeadEnd<'a>| {
                    dead_end.list_failures(&pools[side], |index| locate(side, index))
                };
                dead_ends[side].map(list).unwrap_or_default()
            });
            for DeadEndChange { dates, failures } in list_changes(dead_ends, failures) {
                let by_fault = failures.into_iter().map(|(machine, fault)| (fault, machine));
                for (fault, machines) in group_by_key(by_fault) {
                    let names = machines.into_iter().flatten();
                    let names = Vec::from_iter(names.map(|index| *new.machine_type(index).name));
                    // Finding causes is expensive, so the first machine type represents the rest.
                    let causes = find_causes(names.iter().copied().min());
                    let kubernetes = kubernetes.clone();
                    let missing = MissingUpgradePath { fault, in_place, kubernetes };
                    let mut change = Impact::new(ImpactDetail::Stuck(missing), causes);
                    change.machine_types = names;
                    change.spares_shoots = spares_shoots;
                    if list == ImpactEntryKind::ImageVersion {
                        change.images.push((image, version));
                    }
                    change.entry = Some(ImpactEntry::nested(list, image, version));
                    change.before.clone_from(&dates.old);
                    change.after.clone_from(&dates.new);
                    change.old = listed_before.and_then(|version| old.place(version.version.span));
                    change.new = new.place(listed.version.span);
                    changes.push(change);
                }
            }
        }
    }
    changes
}

/// Whether Shoots can be updated to a new version that is a dead end after `date`, and had none by then.
fn strands_shoots<'a>(
    old: &ProfileRevision<'a>,
    dead_ends: &BTreeMap<DeadEndKey<'a>, DeadEnd<'a>>,
    (list, image, version, in_place): DeadEndKey<'a>,
    date: Option<Time>,
) -> bool {
    let kubernetes = old.kubernetes.keys().map(|name| ("", *name));
    let versions = kubernetes.chain(old.versions.keys().copied());
    let lower = versions
        .filter(|(owner, name)| *owner == image && Version::parse(name) < Version::parse(version));
    lower.max_by_key(|(_, name)| Version::parse(name)).is_some_and(|(_, predecessor)| {
        dead_ends.get(&(list, image, predecessor, in_place)).is_none_or(|known| known.date > date)
    })
}

/// Whether each position has a machine type of the same name in both revisions.
fn has_same_machine_types(old: &ProfileRevision<'_>, new: &ProfileRevision<'_>) -> bool {
    let names = Revisions::new(old, new)
        .map(|revision| revision.spec().machine_types.iter().map(|entry| *entry.name));
    names.old.eq(names.new)
}

/// Returns, for each machine type of each revision, its position in those in which it is usable.
fn pair_machine_types(
    old: &ProfileRevision<'_>,
    new: &ProfileRevision<'_>,
) -> Revisions<Vec<Revisions<Option<usize>>>> {
    let matchers = Revisions::new(old.matcher, new.matcher);
    let locate = |(position, machine): (usize, &IndexedMachineType<'_, '_>)| {
        matchers.map(|matcher| {
            let found = matcher.find_machine_near(position, *machine.machine_type.name);
            found.filter(|index| matcher.machines()[*index].is_usable())
        })
    };
    matchers.map(|matcher| matcher.machines().iter().enumerate().map(locate).collect())
}

/// The images whose upgrade paths may differ. Computing those is expensive.
fn select_changed_images<'a>(comparison: ProfileComparison<'_, 'a>) -> BTreeSet<&'a str> {
    let old = comparison.old;
    let new = comparison.new;
    let has_same_kubelets = old.kubernetes.keys().eq(new.kubernetes.keys());
    let may_change = |image: &&MachineImage<'a>| {
        comparison.edits.may_change_updates(*image.name)
            || !has_same_kubelets
                && image.versions.iter().any(|version| version.kubelet_version_constraint.is_some())
    };
    let images = new.spec().machine_images.iter().filter(may_change);
    images.map(|image| *image.name).collect()
}

/// Looks up a version in one revision.
fn find_version<'a>(
    revision: &ProfileRevision<'a>,
    list: ImpactEntryKind,
    image: &'a str,
    version: &'a str,
) -> Option<&'a ExpirableVersion<'a>> {
    match list {
        ImpactEntryKind::ImageVersion => revision
            .versions
            .get(&(image, version))
            .map(|index| &revision.image_version(*index).expirable),
        _ => revision.kubernetes.get(version).copied(),
    }
}

/// The initial classification of a version, and its later transitions.
type LifecycleTimeline<'t> = (CurrentClassification<'t>, Vec<(Time, CurrentClassification<'t>)>);

fn lifecycle_timeline<'t>(version: &ExpirableVersion<'t>) -> LifecycleTimeline<'t> {
    (version.classification_at(Time::MIN), version.transitions())
}

fn index_dead_ends<'a>(
    revision: &ProfileRevision<'a>,
    mut dead_ends: Vec<DeadEndVersion<'a>>,
) -> BTreeMap<DeadEndKey<'a>, DeadEnd<'a>> {
    let mut by_version: BTreeMap<DeadEndKey<'a>, DeadEnd<'a>> = BTreeMap::new();
    dead_ends.stable_sort_by_key(|dead_end| dead_end.date);
    for dead_end in dead_ends {
        let fault = dead_end.fault;
        let (key, selector) = match dead_end.on {
            StuckOn::Kubernetes(index) => {
                let Some(entry) = revision.spec().kubernetes_versions.get(index) else {
                    continue;
                };
                let list = ImpactEntryKind::KubernetesVersion;
                let selector =
                    PoolSelector { fault, kubernetes: BTreeSet::new(), machines: Vec::new() };
                ((list, "", *entry.version, false), selector)
            }
            StuckOn::Image { version, machines, kubernetes, in_place } => {
                let entry = &revision.matcher.versions()[version];
                let image = *entry.image.name;
                let version = *entry.version.version();
                let list = ImpactEntryKind::ImageVersion;
                let selector =
                    PoolSelector { fault, kubernetes: kubernetes.into_iter().collect(), machines };
                ((list, image, version, in_place), selector)
            }
        };
        let date = dead_end.date;
        let pools = Vec::new();
        let known = by_version.entry(key).or_insert(DeadEnd { date, pools });
        known.pools.push(selector);
    }
    by_version
}
