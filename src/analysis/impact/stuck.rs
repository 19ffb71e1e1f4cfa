//! Reports versions that lose or regain an upgrade path, whether or not a Shoot uses them.

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::impact::causes::{Choice, conditions};
use crate::analysis::impact::side::{machine_key, version_key};
use crate::analysis::impact::{Cause, Entry, Impact, List, Side, Stuck, What};
use crate::base::model::cloudprofile::ExpirableVersion;
use crate::base::model::lifecycle::Current;
use crate::base::model::time::Time;
use crate::base::ordering::CollectOrdered as _;
use crate::gardener::maintenance::{Fault, StuckOn};

/// The list, image (empty for Kubernetes) and version, the reason, and whether only in-place pools
/// are affected.
type Key<'a> = (List, &'a str, &'a str, Fault, bool);

/// When a version runs out of upgrade paths, and for which pools.
struct Told<'a> {
    date: Option<Time>,
    pools: Vec<Pools<'a>>,
}

/// Selects worker pools by Kubernetes version (empty means all) and machine type.
struct Pools<'a> {
    kubernetes: BTreeSet<&'a str>,
    machines: BTreeSet<&'a str>,
}

impl<'a> Told<'a> {
    /// The indexes of the selectors that match a Kubernetes version.
    fn with(&self, kubernetes: &str) -> Vec<usize> {
        let has = |pools: &Pools<'_>| {
            pools.kubernetes.is_empty() || pools.kubernetes.contains(kubernetes)
        };
        self.pools
            .iter()
            .enumerate()
            .filter(|(_, pools)| has(pools))
            .map(|(at, _)| at)
            .collect()
    }
}

/// Kubernetes versions (empty means all), with the indexes of their old and new pool selectors.
type Part<'a> = (Vec<&'a str>, [Vec<usize>; 2]);

/// Groups the Kubernetes versions of both revisions by the pools that have no upgrade path.
fn parts<'a>(shared: &[&'a str], sides: [Option<&Told<'a>>; 2]) -> Vec<Part<'a>> {
    let all = |dead_ends: Option<&Told<'a>>| {
        dead_ends.map_or_else(Vec::new, |dead_ends| (0..dead_ends.pools.len()).collect())
    };
    if sides
        .iter()
        .flatten()
        .flat_map(|dead_ends| &dead_ends.pools)
        .all(|pools| pools.kubernetes.is_empty())
    {
        return vec![(Vec::new(), sides.map(all))];
    }
    let mut parts: BTreeMap<[Vec<usize>; 2], Vec<&'a str>> = BTreeMap::new();
    for name in shared {
        parts
            .entry(
                sides.map(|dead_ends| {
                    dead_ends.map_or_else(Vec::new, |dead_ends| dead_ends.with(name))
                }),
            )
            .or_default()
            .push(name);
    }
    let named = parts.len() > 1;
    parts
        .into_iter()
        .map(|(pools, names)| (if named { names } else { Vec::new() }, pools))
        .collect()
}

pub(super) fn compare<'a>(choice: Choice<'_, 'a>, found: &mut Vec<Impact<'a>>) {
    let (old, new) = (choice.old, choice.new);
    if unchanged(choice) {
        return;
    }
    let (before, after) = (dead_ends(old, choice.now), dead_ends(new, choice.now));
    let shared: Vec<&'a str> = new
        .kubernetes
        .keys()
        .filter(|name| old.kubernetes.contains_key(*name))
        .copied()
        .collect();
    let keys: BTreeSet<&Key<'a>> = before.keys().chain(after.keys()).collect_ordered();
    let mut others: BTreeMap<(List, &'a str, Option<&'a str>), Vec<Cause>> = BTreeMap::new();
    for key in keys {
        let (list, image, version, fault, in_place) = *key;
        let (listed_before, listed) = (
            listed(old, list, image, version),
            listed(new, list, image, version),
        );
        // Removed versions are reported separately.
        let Some(listed) = listed else { continue };
        let (was, is) = (before.get(key), after.get(key));
        let new_version = listed_before.is_none();
        // Adding or removing a machine type is not a change of this version.
        let in_both = |name: &&'a str| {
            new_version || (old.machines.contains_key(name) && new.machines.contains_key(name))
        };
        let machines = |dead_end: Option<&Told<'a>>, pools: &[usize]| -> BTreeSet<&'a str> {
            let pools = pools.iter().filter_map(|at| dead_end?.pools.get(*at));
            pools
                .flat_map(|pools| pools.machines.iter().copied())
                .filter(in_both)
                .collect_ordered()
        };
        for (kubernetes, [pools_before, pools]) in parts(&shared, [was, is]) {
            let (types_before, types) = (machines(was, &pools_before), machines(is, &pools));
            let date = |dead_end: Option<&Told<'a>>, types: &BTreeSet<&'a str>| {
                let concerns = list == List::KubernetesVersion || !types.is_empty();
                dead_end.filter(|_| concerns).map(|dead_end| {
                    dead_end
                        .date
                        .map_or_else(|| "now".to_owned(), |date| date.to_string())
                })
            };
            let (date_before, date_after) = (date(was, &types_before), date(is, &types));
            if (&date_before, &types_before) == (&date_after, &types) {
                continue;
            }
            let concerned: Vec<&'a str> =
                if date_before == date_after && types.difference(&types_before).next().is_some() {
                    types.difference(&types_before).copied().collect()
                } else if date_after.is_some() {
                    types.into_iter().collect()
                } else {
                    types_before.into_iter().collect()
                };
            let other_life = listed_before.is_some_and(|before| life(before) != life(listed));
            let causes = if other_life {
                vec![Cause::ChangedDates]
            } else if new_version {
                vec![Cause::ChangedLists]
            } else {
                // Finding causes is expensive, so the first machine type represents the rest.
                let group = (list, image, concerned.first().copied());
                others
                    .entry(group)
                    .or_insert_with(|| match list {
                        List::ImageVersion => choice.of_maintenance(image, group.2, &[]),
                        _ => choice.of_kubernetes(&[]),
                    })
                    .clone()
            };
            let what = What::Stuck(Stuck {
                fault,
                in_place,
                kubernetes,
            });
            let mut impact = Impact::new(what, causes);
            impact.machine_types = concerned;
            if list == List::ImageVersion {
                impact.images.push((image, version));
            }
            impact.entry = Some(Entry::under(list, image, version));
            (impact.before, impact.after) = (date_before, date_after);
            (impact.old, impact.new) = (
                listed_before.and_then(|version| old.place(version.version.span)),
                new.place(listed.version.span),
            );
            found.push(impact);
        }
    }
}

/// Whether all inputs of maintenance are unchanged. This is much cheaper than computing upgrade
/// paths.
fn unchanged<'a>(choice: Choice<'_, 'a>) -> bool {
    let (old, new) = (choice.old, choice.new);
    let kubernetes = |side: &Side<'a>| -> Vec<(&'a str, Life<'a>)> {
        side.usable
            .profile
            .kubernetes_versions
            .iter()
            .map(|version| (*version.version, life(version)))
            .collect()
    };
    let machines = |side: &Side<'a>, other: &Side<'a>| -> Vec<_> {
        let in_both = side
            .machines
            .iter()
            .filter(|(name, _)| other.machines.contains_key(*name));
        let types = in_both.map(|(_, at)| side.matcher.machines()[*at].machine_type);
        types
            .map(|machine| (machine.usable.value, machine_key(machine)))
            .collect()
    };
    let images = |side: &Side<'a>| -> Vec<_> {
        let versions = side.matcher.versions().iter().map(|entry| {
            let (image, version) = (entry.image, entry.version);
            (
                (*image.name, image.update_strategy.value),
                *version.version(),
                life(&version.expirable),
                conditions(version),
                version_key(version),
            )
        });
        versions.collect()
    };
    let lists = kubernetes(old) == kubernetes(new) && images(old) == images(new);
    lists && choice.vocabulary.is_empty() && machines(old, new) == machines(new, old)
}

/// Looks up a version in one revision.
fn listed<'a>(
    side: &Side<'a>,
    list: List,
    image: &'a str,
    version: &'a str,
) -> Option<&'a ExpirableVersion<'a>> {
    match list {
        List::ImageVersion => side
            .versions
            .get(&(image, version))
            .map(|at| &side.matcher.versions()[*at].version.expirable),
        _ => side.kubernetes.get(version).copied(),
    }
}

/// The initial classification of a version, and its later transitions.
type Life<'t> = (Current<'t>, Vec<(Time, Current<'t>)>);

fn life<'t>(version: &ExpirableVersion<'t>) -> Life<'t> {
    (version.classification_at(Time::MIN), version.transitions())
}

fn dead_ends<'a>(side: &Side<'a>, now: Time) -> BTreeMap<Key<'a>, Told<'a>> {
    let mut all: BTreeMap<Key<'a>, Told<'a>> = BTreeMap::new();
    for stuck in side.maintenance.stuck(now, Time::MAX) {
        let (key, pools) = match stuck.on {
            StuckOn::Kubernetes(at) => {
                let Some(version) = side.usable.profile.kubernetes_versions.get(at) else {
                    continue;
                };
                (
                    (
                        List::KubernetesVersion,
                        "",
                        *version.version,
                        stuck.fault,
                        false,
                    ),
                    Pools {
                        kubernetes: BTreeSet::new(),
                        machines: BTreeSet::new(),
                    },
                )
            }
            StuckOn::Image {
                version,
                machines,
                kubernetes,
                in_place,
            } => {
                let version = &side.matcher.versions()[version];
                let machines = machines
                    .into_iter()
                    .map(|at| *side.matcher.machines()[at].machine_type.name)
                    .collect();
                let pools = Pools {
                    kubernetes: kubernetes.into_iter().collect(),
                    machines,
                };
                (
                    (
                        List::ImageVersion,
                        *version.image.name,
                        *version.version.version(),
                        stuck.fault,
                        in_place,
                    ),
                    pools,
                )
            }
        };
        all.entry(key)
            .or_insert_with(|| Told {
                date: stuck.date,
                pools: Vec::new(),
            })
            .pools
            .push(pools);
    }
    all
}
