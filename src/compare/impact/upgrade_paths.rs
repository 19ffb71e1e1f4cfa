//! Reports versions that lose or regain an upgrade path, whether or not a Shoot uses them.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet, HashMap};

use crate::base::model::cloudprofile::{ExpirableVersion, MachineImage};
use crate::base::model::lifecycle::CurrentClassification;
use crate::base::model::time::Time;
use crate::base::revisions::{Revisions, Side};
use crate::base::sort::StableSort as _;
use crate::compare::impact::causes::ProfileComparison;
use crate::compare::impact::{
    ChangeValue, Impact, ImpactCause, ImpactDetail, ImpactEntry, ImpactEntryKind,
    MissingUpgradePath, ProfileRevision,
};
use crate::gardener::maintenance::{DeadEndVersion, StuckOn, UpdateFailure};

/// The list, image (empty for Kubernetes) and version, the reason, and whether only in-place pools
/// are affected.
type DeadEndKey<'a> = (ImpactEntryKind, &'a str, &'a str, UpdateFailure, bool);

/// When a version runs out of upgrade paths, and for which pools.
struct DeadEnd<'a> {
    date: Option<Time>,
    pools: Vec<PoolSelector<'a>>,
}

/// Selects worker pools by Kubernetes version (empty means all) and machine type.
#[derive(Default)]
struct PoolSelector<'a> {
    kubernetes: BTreeSet<&'a str>,
    /// Positions in the revision's list.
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

    /// When the dead end begins. `None` for an image version that affects no machine type.
    fn find_date(
        &self,
        list: ImpactEntryKind,
        machine_types: &BTreeSet<usize>,
    ) -> Option<ChangeValue> {
        if list != ImpactEntryKind::KubernetesVersion && machine_types.is_empty() {
            return None;
        }
        Some(ChangeValue::Expiration(self.date.unwrap_or(Time::MIN)))
    }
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
    for key in keys {
        let (list, image, version, failure, in_place) = *key;
        let listed_before = find_version(old, list, image, version);
        let listed = find_version(new, list, image, version);
        // Removed versions are reported separately.
        let Some(listed) = listed else { continue };
        let was = before.get(key);
        let is = after.get(key);
        let new_version = listed_before.is_none();
        let machines = |side: Side, dead_end: Option<&DeadEnd<'a>>, pools: &[usize]| {
            let pools = pools.iter().filter_map(|index| dead_end?.pools.get(*index));
            let paired =
                pools.flat_map(|pools| &pools.machines).map(|index| positions[side][*index]);
            // Adding, removing or retiring a machine type is not a change of this version.
            let kept = paired.filter(|position| new_version || position.old.is_some());
            let kept = kept.filter_map(|position| position.new);
            BTreeSet::from_iter(kept.filter(|index| new.matcher.machines()[*index].is_usable()))
        };
        for (kubernetes, pools) in group_kubernetes_versions(&shared, Revisions::new(was, is)) {
            let types_before = machines(Side::Old, was, &pools.old);
            let types = machines(Side::New, is, &pools.new);
            let date_before = was.and_then(|dead_end| dead_end.find_date(list, &types_before));
            let mut date_after = is.and_then(|dead_end| dead_end.find_date(list, &types));
            if (&date_before, &types_before) == (&date_after, &types) {
                continue;
            }
            let affected = if date_before == date_after && types.is_subset(&types_before) {
                // The remaining machine types had no upgrade path before either.
                date_after = None;
                &types_before - &types
            } else if date_before == date_after {
                &types - &types_before
            } else if date_after.is_some() {
                types
            } else {
                types_before
            };
            let affected =
                Vec::from_iter(affected.iter().map(|index| *new.machine_type(*index).name));
            let lifecycle_changed = listed_before
                .is_some_and(|before| lifecycle_timeline(before) != lifecycle_timeline(listed));
            let causes = if lifecycle_changed {
                vec![ImpactCause::ChangedDates]
            } else if new_version {
                vec![ImpactCause::ChangedLists]
            } else {
                // Finding causes is expensive, so the first machine type represents the rest.
                let group = (list, image, affected.iter().copied().min());
                causes_by_group
                    .entry(group)
                    .or_insert_with(|| match list {
                        ImpactEntryKind::ImageVersion => {
                            comparison.maintenance_causes(image, group.2, &[])
                        }
                        _ => comparison.kubernetes_causes(&[]),
                    })
                    .clone()
            };
            let detail =
                ImpactDetail::Stuck(MissingUpgradePath { fault: failure, in_place, kubernetes });
            let mut change = Impact::new(detail, causes);
            change.machine_types = affected;
            if list == ImpactEntryKind::ImageVersion {
                change.images.push((image, version));
            }
            change.entry = Some(ImpactEntry::nested(list, image, version));
            change.before = date_before;
            change.after = date_after;
            change.old = listed_before.and_then(|version| old.place(version.version.span));
            change.new = new.place(listed.version.span);
            changes.push(change);
        }
    }
    changes
}

/// Returns, for each machine type of each revision, the position of its name in both.
fn pair_machine_types(
    old: &ProfileRevision<'_>,
    new: &ProfileRevision<'_>,
) -> Revisions<Vec<Revisions<Option<usize>>>> {
    let lists = Revisions::new(&old.spec().machine_types.value, &new.spec().machine_types.value);
    let locate = |name: &str| lists.map(|list| list.position(name));
    lists.map(|list| list.iter().map(|entry| locate(*entry.name)).collect())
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
        let (key, selector) = match dead_end.on {
            StuckOn::Kubernetes(index) => {
                let Some(entry) = revision.spec().kubernetes_versions.get(index) else {
                    continue;
                };
                let list = ImpactEntryKind::KubernetesVersion;
                let key = (list, "", *entry.version, dead_end.fault, false);
                (key, PoolSelector::default())
            }
            StuckOn::Image { version, machines, kubernetes, in_place } => {
                let entry = &revision.matcher.versions()[version];
                let image = *entry.image.name;
                let version = *entry.version.version();
                let list = ImpactEntryKind::ImageVersion;
                let selector =
                    PoolSelector { kubernetes: kubernetes.into_iter().collect(), machines };
                ((list, image, version, dead_end.fault, in_place), selector)
            }
        };
        let date = dead_end.date;
        let pools = Vec::new();
        let known = by_version.entry(key).or_insert(DeadEnd { date, pools });
        known.pools.push(selector);
    }
    by_version
}
