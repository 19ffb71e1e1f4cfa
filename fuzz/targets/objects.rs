//! Fuzz targets for NamespacedCloudProfile merging and Shoot maintenance.

use cpcap_analysis::landscape::{DecodedObject, Landscape, parse_files};
use cpcap_analysis::resolution::parents::{DefaultedChild, ParentProfile, as_namespaced};
use cpcap_base::model::cloudprofile::{CloudProfile, ExpirableVersion};
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::shoot::Shoot;
use cpcap_base::model::time::Time;
use cpcap_base::model::version::Version;
use cpcap_base::source::Sources;
use cpcap_base::yaml;
use cpcap_gardener::effective;
use cpcap_gardener::maintenance::{
    Cluster, Maintenance, Outcome, SimulatedWindow, UpdateMethod, just_after,
};
use cpcap_gardener::matching::Matcher;
use cpcap_gardener::merge;
use serde_json::{Value, json};

use super::tape::Tape;
use super::{generated, input, settings, texts};

/// A NamespacedCloudProfile that adds nothing.
pub const EMPTY: &str = "apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {name: empty, namespace: garden}
spec:
  parent: {kind: CloudProfile, name: x}
";

/// Parses a parent and a child, and passes both to `act`.
pub fn with_both<T>(
    parent: &str,
    child: &str,
    act: impl FnOnce(&ParentProfile<'_>, &DecodedObject<'_>) -> T,
) -> Option<T> {
    let mut sources = Sources::default();
    let inputs = [("parent.yaml", parent), ("child.yaml", child)]
        .map(|(name, text)| input(&mut sources, name, text));
    let files = inputs.map(|input| parse_files(&sources, &[input]));
    let [parents, children] = files.each_ref().map(|files| Landscape::new(files));
    let child = children.items.first()?;
    as_namespaced(child)?;
    Some(act(&ParentProfile::new(parents.items.first()?)?, child))
}

/// The `spec` of the merged result.
pub fn render(parent: &ParentProfile<'_>, item: &DecodedObject<'_>) -> Value {
    let Some(child) = as_namespaced(item) else {
        return Value::Null;
    };
    let prepared =
        DefaultedChild::new(child.spec.clone(), merge::PreviousState::Nothing, settings().now);
    let together = prepared.merge(parent);
    Value::Object(merge::render(&together.merged, parent.item.raw(), item.raw()))
}

/// Finds a difference between two values, ignoring the defaults of a child's images: the update
/// strategy, container runtimes, and flavors that replace an empty list.
pub fn find_difference_ignoring_defaults(
    once: &Value,
    twice: &Value,
    path: &str,
) -> Option<String> {
    let below = |key: &dyn std::fmt::Display| format!("{path}/{key}");
    let image_entries = ["updateStrategy", "capabilityFlavors", "cri"];
    match (once, twice) {
        (Value::Object(once), Value::Object(twice)) => {
            let missing_key = once.keys().find(|key| !twice.contains_key(*key));
            missing_key.map(|key| below(key)).or_else(|| {
                twice.iter().find_map(|(key, value)| match once.get(key) {
                    None if image_entries.contains(&key.as_str()) => None,
                    None => Some(below(key)),
                    Some(before) if key == "capabilityFlavors" && *before == json!([]) => None,
                    Some(before) => find_difference_ignoring_defaults(before, value, &below(key)),
                })
            })
        }
        (Value::Array(once), Value::Array(twice)) if once.len() == twice.len() => {
            let mut pairs = once.iter().zip(twice).enumerate();
            pairs.find_map(|(at, (one, other))| {
                find_difference_ignoring_defaults(one, other, &below(&at))
            })
        }
        _ => (once != twice).then(|| path.to_owned()),
    }
}

/// Wraps a rendered spec in a CloudProfile.
fn as_profile(spec: &Value) -> String {
    json!({
        "apiVersion": "core.gardener.cloud/v1beta1",
        "kind": "CloudProfile",
        "metadata": {"name": "x"},
        "spec": spec,
    })
    .to_string()
}

/// Merging is idempotent: merging an empty child into the result changes nothing.
pub fn merging(bytes: &[u8]) -> Result<(), String> {
    let [parent, child] = texts(bytes, |tape| {
        let mut objects = [generated::profile(tape), generated::child(tape)];
        objects.iter_mut().for_each(|object| generated::change(object, tape));
        objects.map(|object| generated::text(&[object], tape))
    });
    // Undecodable objects are never stored or merged.
    let decoded = |parent: &ParentProfile<'_>, child: &DecodedObject<'_>| {
        (parent.item.is_decoded() && child.is_decoded()).then(|| render(parent, child))
    };
    let Some(Some(once)) = with_both(&parent, &child, decoded) else {
        return Ok(());
    };
    let again = |spec: &Value| with_both(&as_profile(spec), EMPTY, render).unwrap_or_default();
    let twice = again(&once);
    let differs = find_difference_ignoring_defaults(&once, &twice, "");
    ensure!(
        differs.is_none(),
        "{} differs: {once} becomes {twice}\n{parent}\n{child}",
        differs.unwrap_or_default()
    );
    let third = again(&twice);
    ensure!(twice == third, "{twice} becomes {third}\n{parent}\n{child}");
    Ok(())
}

/// Whether an update increases the version. A pool's version may be capped at the control plane's.
fn is_not_downgraded(from: &str, outcome: &Outcome<'_>) -> bool {
    let Some(to) = outcome.moves() else {
        return true;
    };
    match (Version::parse(from), Version::parse(to.to)) {
        (Some(from), Some(to_version)) => to.how == UpdateMethod::Capped || to_version > from,
        _ => to.how == UpdateMethod::Capped,
    }
}

/// Maintenance never downgrades, repeated windows converge, and a timeline agrees with individual
/// windows on and between its dates.
pub fn maintenance(bytes: &[u8]) -> Result<(), String> {
    let [profile, shoot] = texts(bytes, |tape: &mut Tape<'_>| {
        let mut objects = [generated::profile(tape), generated::shoot(tape)];
        objects.iter_mut().for_each(|object| generated::change(object, tape));
        objects.map(|object| generated::text(&[object], tape))
    });
    let context = || format!("{profile}\n=====\n{shoot}");
    let documents = [&profile, &shoot].map(|text| yaml::read(text));
    let [Some(profile_document), Some(shoot_document)] =
        documents.each_ref().map(|all| all.first())
    else {
        return Ok(());
    };
    let (Some(profile_root), Some(shoot_root)) =
        (profile_document.tree.root(), shoot_document.tree.root())
    else {
        return Ok(());
    };
    let written = CloudProfile::read(Cursor::new(&profile_document.tree, &profile, profile_root));
    let stored = effective::stored(&written);
    let matcher = Matcher::new(&stored);
    let maintenance = Maintenance::new(&matcher);
    let cluster = Cluster::new(&Shoot::read(Cursor::new(&shoot_document.tree, &shoot, shoot_root)));
    let now = settings().now;

    let plan = maintenance.plan(&cluster, now);
    ensure!(
        is_not_downgraded(cluster.kubernetes, &plan.kubernetes.outcome),
        "Kubernetes falls: {}",
        context()
    );
    for (pool, step) in cluster.pools.iter().zip(&plan.workers_kubernetes) {
        ensure!(
            pool.kubernetes.is_none_or(|version| is_not_downgraded(version, &step.outcome)),
            "the Kubernetes version of {} falls: {}",
            pool.name,
            context()
        );
    }
    for (pool, step) in cluster.pools.iter().zip(plan.images.iter().flatten()) {
        ensure!(
            pool.image.is_none_or(|image| is_not_downgraded(image.version, &step.outcome)),
            "the image of {} falls: {}",
            pool.name,
            context()
        );
    }

    let windows = settle(&maintenance, &cluster, now);
    let Some((last, before)) = windows.split_last() else {
        return Err(format!("no window: {}", context()));
    };
    ensure!(
        !last.plan.moves() && before.iter().all(|window| window.plan.moves()),
        "{} windows do not settle: {}",
        windows.len(),
        context()
    );
    ensure!(
        last.cluster.after(&last.plan) == last.cluster,
        "it settles on something else: {}",
        context()
    );

    let until = Time::from_unix(now.unix() + 2 * 365 * 86_400);
    let timeline = maintenance.timeline(&cluster, now, until);
    let versions = stored
        .machine_images
        .iter()
        .flat_map(|image| image.versions.iter().map(|version| &version.expirable));
    let dates = stored
        .kubernetes_versions
        .iter()
        .chain(versions)
        .flat_map(ExpirableVersion::transitions)
        .map(|(date, _)| date);
    let mut samples: Vec<Time> = dates
        .flat_map(|date| {
            (-1..=2).map(move |seconds| Time::from_unix(date.unix().saturating_add(seconds)))
        })
        .chain([now, until])
        .filter(|time| (now..=until).contains(time))
        .collect();
    samples.sort();
    samples.dedup();
    for time in samples {
        let current = timeline.iter().rfind(|entry| entry.at <= time);
        ensure!(
            current
                .is_some_and(|entry| entry.plan.is_equivalent(&maintenance.plan(&cluster, time))),
            "the timeline differs from a window at {time}: {}",
            context()
        );
    }
    for pair in timeline.windows(2) {
        ensure!(
            !pair[0].plan.is_equivalent(&pair[1].plan)
                && pair[1].date.is_some_and(|date| just_after(date) == pair[1].at),
            "the timeline repeats itself: {}",
            context()
        );
    }
    Ok(())
}

/// Simulates consecutive windows at one time, up to the first that updates nothing.
pub fn settle<'t>(
    maintenance: &Maintenance<'_, '_, 't>,
    cluster: &Cluster<'t>,
    at: Time,
) -> Vec<SimulatedWindow<'t>> {
    let mut windows = Vec::new();
    let mut cluster = cluster.clone();
    for _ in 0..=maintenance.max_update_windows(&cluster) {
        let plan = maintenance.plan(&cluster, at);
        let (after, moves) = (cluster.after(&plan), plan.moves());
        windows.push(SimulatedWindow { date: None, at, cluster, plan });
        if !moves {
            break;
        }
        cluster = after;
    }
    windows
}
