//! Profile-wide expiration analysis agrees with individual maintenance windows, and scales to
//! thousands of versions.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use cpcap_base::model::cloudprofile::{CloudProfile, ExpirableVersion};
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::time::Time;
use cpcap_base::model::version::Version;
use cpcap_base::yaml;
use cpcap_gardener::effective;
use cpcap_gardener::maintenance::{
    AutoUpdate, CandidateExclusion, Cluster, MaintainedPool, Maintenance, Outcome, PoolImage,
    StuckOn, UpdateFailure, just_after,
};
use cpcap_gardener::matching::Matcher;

use super::for_each_case;

/// A pool's image version index, machine type index, Kubernetes version and in-place flag.
type Place<'t> = (usize, usize, &'t str, bool);

/// All possible pools for the versions that `is_selected` selects.
fn all_pools<'t>(
    maintenance: &Maintenance<'_, '_, 't>,
    is_selected: impl Fn(usize) -> bool,
) -> Vec<Place<'t>> {
    let matcher = maintenance.matcher();
    let mut all = Vec::new();
    for (version, listed) in matcher.versions().iter().enumerate() {
        let updates = listed.version.in_place_updates.as_ref();
        let supports = updates.is_some_and(|item| item.supported.value == Some(true));
        for machine in (0..matcher.machines().len()).filter(|_| is_selected(version)) {
            for kubernetes in parsable_versions(matcher.profile()) {
                for in_place in [false, true].into_iter().filter(|item| supports || !item) {
                    all.push((version, machine, kubernetes, in_place));
                }
            }
        }
    }
    all
}

/// The parsable Kubernetes versions of a profile.
fn parsable_versions<'t>(profile: &CloudProfile<'t>) -> Vec<&'t str> {
    profile
        .kubernetes_versions
        .iter()
        .map(|version| *version.version)
        .filter(|version| Version::parse(version).is_some())
        .collect()
}

/// A cluster with automatic updates.
fn cluster<'t>(kubernetes: &'t str, pools: Vec<MaintainedPool<'t>>) -> Cluster<'t> {
    Cluster { kubernetes, auto_update: AutoUpdate { kubernetes: true, images: true }, pools }
}

/// The result of one window for a pool, or `None` if the pool is invalid.
fn window<'t>(
    maintenance: &Maintenance<'_, '_, 't>,
    (version, machine, kubernetes, in_place): Place<'t>,
    at: Time,
) -> Option<Outcome<'t>> {
    let matcher = maintenance.matcher();
    let listed = &matcher.versions()[version];
    let item = &matcher.machines()[machine];
    let cris = &listed.version.cri;
    let pool = MaintainedPool {
        name: "",
        machine_type: *item.machine_type.name,
        architecture: item.architecture?,
        image: Some(PoolImage { name: *listed.image.name, version: *listed.version.version() }),
        cri: cris.first().map_or("containerd", |cri| *cri.name),
        container_runtimes: Vec::new(),
        in_place,
        kubernetes: None,
        demand: cpcap_gardener::capability::WorkerRequirements { in_place, ..Default::default() },
    };
    let cluster = cluster(kubernetes, vec![pool.clone()]);
    let step = maintenance.images(&cluster, at).unwrap().remove(0);
    let all = maintenance.explain(&pool, &cluster, &step, at);
    let own = all.iter().find(|(index, _)| *index == version).unwrap();
    let is_removed = matches!(own.1, Some(CandidateExclusion::By(_)));
    (!is_removed).then_some(step.outcome)
}

/// The profile-wide result matches that of a Shoot on the same version.
#[test]
fn a_pool_without_an_upgrade_path_fails_maintenance() {
    for_each_case(|maintenance, _, now, context| {
        let matcher = maintenance.matcher();
        for dead_ends in maintenance.dead_ends(now, Time::MAX) {
            let at = dead_ends.date.map_or(now, just_after);
            let StuckOn::Image { version, machines, kubernetes, in_place } = &dead_ends.on else {
                continue;
            };
            let version = &matcher.versions()[*version];
            let machine = &matcher.machines()[machines[0]];
            let kubernetes = kubernetes
                .first()
                .copied()
                .unwrap_or(*matcher.profile().kubernetes_versions[0].version);
            let pool = MaintainedPool {
                name: "p",
                machine_type: *machine.machine_type.name,
                architecture: machine.architecture.unwrap(),
                image: Some(PoolImage {
                    name: *version.image.name,
                    version: *version.version.version(),
                }),
                cri: "containerd",
                container_runtimes: Vec::new(),
                in_place: *in_place,
                kubernetes: None,
                demand: cpcap_gardener::capability::WorkerRequirements {
                    in_place: *in_place,
                    ..Default::default()
                },
            };
            let auto_update = AutoUpdate { kubernetes: false, images: true };
            let plan =
                maintenance.plan(&Cluster { kubernetes, auto_update, pools: vec![pool] }, at);
            assert!(plan.images.unwrap()[0].outcome.fails(), "{dead_ends:?} {context}");
        }
    });
}

/// Simulates a window for every possible pool.
#[test]
fn expiration_analysis_matches_individual_windows() {
    use cpcap_base::model::lifecycle::Classification;
    let seen = std::cell::Cell::new([0; 3]);
    let count = |at: usize| {
        let mut all = seen.get();
        all[at] += 1;
        seen.set(all);
    };
    for_each_case(|maintenance, _, now, context| {
        let matcher = maintenance.matcher();
        let profile = matcher.profile();
        let expiry = |version: &ExpirableVersion<'_>| {
            if version.classification_at(now) == Classification::Expired {
                return Some((None, now));
            }
            let later = |(date, to): &(Time, _)| *date >= now && *to == Classification::Expired;
            let found = version.transitions().into_iter().find(later);
            found.map(|(date, _)| (Some(date), just_after(date)))
        };
        let dead_ends = maintenance.dead_ends(now, Time::MAX);
        let ways = maintenance.ways_of_kubernetes(now, Time::MAX);
        for (at, (version, way)) in profile.kubernetes_versions.iter().zip(&ways).enumerate() {
            let findings = dead_ends
                .iter()
                .find(|item| item.on == StuckOn::Kubernetes(at))
                .map(|item| (item.date, item.fault));
            let Some((date, time)) = expiry(version) else {
                assert!(findings.is_none() && way.is_none(), "{context}");
                continue;
            };
            let outcome =
                maintenance.plan(&cluster(*version.version, Vec::new()), time).kubernetes.outcome;
            let fault = match &outcome {
                Outcome::Fails { fault, .. } => Some((date, *fault)),
                _ => None,
            };
            assert_eq!(findings, fault, "{}: {context}", *version.version);
            assert_eq!(
                way.as_ref().map(|way| (way.date, way.to)),
                outcome.moves().map(|to| (date, to.to)),
                "{}: {context}",
                *version.version
            );
        }
        let kubernetes = parsable_versions(profile);
        // Failures and updates are keyed by image version, machine type and Kubernetes version.
        type Failing<'t> = BTreeSet<(usize, usize, &'t str, UpdateFailure)>;
        let mut failing: [Failing<'_>; 2] = Default::default();
        let mut possible = BTreeSet::new();
        let mut moving = BTreeSet::new();
        let end = |version: usize| {
            let (_, at) = expiry(&matcher.versions()[version].version.expirable)?;
            Some(at)
        };
        for pool in all_pools(maintenance, |version| end(version).is_some()) {
            let (version, machine, kubernetes, in_place) = pool;
            let Some(outcome) = window(maintenance, pool, end(version).unwrap()) else {
                continue;
            };
            possible.insert(pool);
            match &outcome {
                Outcome::Fails { fault, .. } => {
                    count(usize::from(in_place));
                    failing[usize::from(in_place)].insert((version, machine, kubernetes, *fault));
                }
                Outcome::Moves(to) if !in_place => {
                    count(2);
                    moving.insert((version, machine, kubernetes, to.index.unwrap()));
                }
                _ => {}
            }
        }
        let spread = |version: usize, machine: usize, in_place: bool, named: &[&str]| {
            let all = kubernetes.iter().copied().filter(|name| {
                (named.is_empty() || named.contains(name))
                    && possible.contains(&(version, machine, *name, in_place))
            });
            all.map(str::to_owned).collect::<Vec<_>>()
        };
        let mut findings: [BTreeSet<(usize, usize, String, UpdateFailure)>; 2] = Default::default();
        let mut known = BTreeSet::new();
        for item in &dead_ends {
            let StuckOn::Image { version, machines, kubernetes, in_place } = &item.on else {
                continue;
            };
            let expires = expiry(&matcher.versions()[*version].version.expirable);
            assert_eq!(expires.map(|(date, _)| date), Some(item.date), "{context}");
            for machine in machines {
                known.insert((*version, *machine, item.fault));
                for name in spread(*version, *machine, *in_place, kubernetes) {
                    findings[usize::from(*in_place)].insert((*version, *machine, name, item.fault));
                }
            }
        }
        let owned = |item: &Failing<'_>| -> BTreeSet<_> {
            let all = item.iter().map(|(version, machine, name, fault)| {
                (*version, *machine, (*name).to_owned(), *fault)
            });
            all.collect()
        };
        let [rolling, in_place] = failing.each_ref().map(owned);
        assert_eq!(findings[0], rolling, "{context}");
        assert!(findings[1].is_subset(&in_place), "{context}");
        // A failure for all pools of a machine type is not repeated for in-place pools.
        for (version, machine, _, fault) in &in_place {
            assert!(known.contains(&(*version, *machine, *fault)), "{context}");
        }
        let mut findings = BTreeSet::new();
        for image in 0..profile.machine_images.len() {
            let ways = maintenance.ways_of_image(image, now, Time::MAX);
            for (version, ways) in matcher.range_of(image).zip(&ways) {
                for way in ways {
                    for machine in &way.machines {
                        for name in spread(version, *machine, false, &way.kubernetes) {
                            findings.insert((version, *machine, name, way.to));
                        }
                    }
                }
            }
        }
        let text = |index: usize| *matcher.versions()[index].version.version();
        let moving: BTreeSet<_> = moving
            .into_iter()
            .map(|(version, machine, name, to)| (version, machine, name.to_owned(), text(to)))
            .collect();
        assert_eq!(findings, moving, "{context}");
    });
    let seen = seen.get();
    println!("{seen:?} pools fail, fail in place, and move");
    assert!(seen.iter().all(|count| *count > 100), "{seen:?}");
}

/// A quadratic implementation would take minutes here.
#[test]
fn thousands_of_versions_that_expire() {
    let mut text = String::from(
        "spec:\n  kubernetes:\n    versions:\n    - {version: 1.31.1}\n  machineTypes:\n  - {name: x, architecture: \
         amd64}\n  machineImages:\n",
    );
    let day = |n: usize| format!("{}-{:02}-{:02}", 2027 + n / 336, 1 + n / 28 % 12, 1 + n % 28);
    for strategy in ["patch", "minor", "major"] {
        let _ =
            writeln!(text, "  - name: {strategy}\n    updateStrategy: {strategy}\n    versions:");
        for n in 0..4000 {
            let _ = writeln!(
                text,
                "    - {{version: {}.{}.{}, expirationDate: \"{}T00:00:00Z\"}}",
                1 + n / 1000,
                n / 20 % 50,
                n % 20,
                day(n)
            );
        }
    }
    let documents = yaml::read(&text);
    let tree = &documents[0].tree;
    let written = CloudProfile::read(Cursor::new(tree, &text, tree.root().unwrap()));
    let stored = effective::stored(&written);
    let matcher = Matcher::new(&stored);
    let maintenance = Maintenance::new(&matcher);
    let now = Time::parse("2026-11-27T00:00:00Z").unwrap();
    let dead_ends = maintenance.dead_ends(now, Time::MAX);
    // With `patch`, a forced update can leave any minor but the last of its major. With `minor`, it
    // can leave any major but the last. `major` never forces, but can update to any higher version.
    let item = |image: usize| {
        let range = matcher.range_of(image);
        let per_image = dead_ends.iter().filter(
            |item| matches!(&item.on, StuckOn::Image { version, .. } if range.contains(version)),
        );
        per_image.count()
    };
    assert_eq!([item(0), item(1), item(2)], [4, 1, 1]);
    for image in 0..3 {
        let ways = maintenance.ways_of_image(image, now, Time::MAX);
        assert_eq!(ways.iter().filter(|ways| ways.len() == 1).count(), 4000 - item(image));
    }
}

/// A profile whose image versions alternate between supported and deprecated.
fn alternating_profile(count: usize) -> String {
    let mut text = String::from(
        "spec:\n  kubernetes:\n    versions:\n    - {version: 1.31.1}\n  machineTypes:\n  - {name: x, architecture: \
         amd64}\n  machineImages:\n  - name: linux\n    updateStrategy: patch\n    versions:\n",
    );
    for n in 0..count {
        let _ = writeln!(text, "    - {{version: 1.{n}.0, classification: supported}}");
        let _ = writeln!(text, "    - {{version: 1.{n}.1, classification: deprecated}}");
    }
    text
}

/// A quadratic implementation would take minutes here.
#[test]
fn thousands_of_versions_that_are_deprecated() {
    const COUNT: usize = 4000;
    let text = alternating_profile(COUNT);
    let documents = yaml::read(&text);
    let tree = &documents[0].tree;
    let written = CloudProfile::read(Cursor::new(tree, &text, tree.root().unwrap()));
    let stored = effective::stored(&written);
    let matcher = Matcher::new(&stored);
    let now = Time::parse("2026-11-27T00:00:00Z").unwrap();
    let found = Maintenance::new(&matcher).withdrawn(now);
    assert_eq!(found.len(), COUNT);
    for (n, item) in found.iter().enumerate() {
        assert_eq!((item.to, &item.from), (2 * n + 1, &vec![2 * n]));
    }
}

/// Compares the profile-wide analysis of updates to deprecated versions with simulated windows.
#[test]
fn withdrawn_versions_match_individual_windows() {
    use cpcap_base::model::lifecycle::Classification;
    // Pools by machine type and Kubernetes version, and whether any is not updated in place.
    #[derive(Default)]
    struct Pools<'t>(BTreeSet<usize>, BTreeSet<&'t str>, bool);
    let seen = std::cell::Cell::new([0, 0]);
    for_each_case(|maintenance, _, now, context| {
        let matcher = maintenance.matcher();
        let mut all: BTreeMap<usize, Pools<'_>> = BTreeMap::new();
        let mut moving: BTreeMap<(usize, usize), Pools<'_>> = BTreeMap::new();
        let is_supported = |at| matcher.current(at, now) == Classification::Supported;
        for pool in all_pools(maintenance, is_supported) {
            let (version, machine, kubernetes, in_place) = pool;
            if matcher.machines()[machine].machine_type.usable.value == Some(false) {
                continue;
            }
            let Some(outcome) = window(maintenance, pool, now) else {
                continue;
            };
            let to = outcome.moves().and_then(|to| to.index);
            let to = to.filter(|to| matcher.current(*to, now) == Classification::Deprecated);
            let moves = to.map(|to| moving.entry((to, version)).or_default());
            let own = all.entry(version).or_default();
            for pools in [Some(own), moves].into_iter().flatten() {
                pools.0.insert(machine);
                pools.1.insert(kubernetes);
                pools.2 |= !in_place;
            }
        }
        let mut expected = BTreeSet::new();
        for ((to, from), pools) in moving {
            let all = &all[&from];
            let machines = Some(pools.0).filter(|item| *item != all.0).unwrap_or_default();
            let versions = Some(pools.1).filter(|item| *item != all.1).unwrap_or_default();
            expected.insert((to, from, machines, versions, all.2 && !pools.2));
        }
        let mut findings = BTreeSet::new();
        for item in maintenance.withdrawn(now) {
            let Some(image) = item.image else { continue };
            let first = matcher.range_of(image).start;
            for from in item.from {
                findings.insert((
                    first + item.to,
                    first + from,
                    item.only.machines.iter().copied().collect::<BTreeSet<_>>(),
                    item.only.kubernetes.iter().copied().collect::<BTreeSet<_>>(),
                    item.only.in_place,
                ));
            }
        }
        assert_eq!(findings, expected, "{context}");
        let only =
            findings.iter().filter(|item| !item.2.is_empty() || !item.3.is_empty() || item.4);
        let [moves, parts] = seen.get();
        seen.set([moves + findings.len(), parts + only.count()]);
    });
    let seen = seen.get();
    println!("{seen:?} moves, and moves of some pools only");
    assert!(seen.iter().all(|count| *count > 0), "{seen:?}");
}
