//! Commands and input routes agree about the future of the Shoots in generated landscapes.

use std::collections::{BTreeMap, BTreeSet};

use fastrand::Rng;
use serde_json::{Value, json};

use crate::common::Dir;

pub(super) const NOW: &str = "--now=2027-01-31T12:00:00Z";
pub(super) const KUBERNETES: [&str; 4] = ["1.32.9", "1.33.7", "1.34.4", "1.35.1"];
pub(super) const IMAGES: [&str; 4] = ["1.0.0", "1.1.0", "2.0.0", "2.1.0"];
pub(super) const TYPES: [&str; 3] = ["small", "medium", "large"];
const REGIONS: [&str; 2] = ["eu", "us"];
/// The first date is in the past.
const DATES: [&str; 4] = ["2027-01-01", "2027-03-10", "2027-08-01", "2028-02-01"];
const AWS: &str = "aws.provider.extensions.gardener.cloud/v1alpha1";
const MAINTENANCE_RISKS: [&str; 5] =
    ["noArtifact", "maintenanceFails", "noUpgradePath", "consecutiveUpgrades", "forcedUpgrade"];

/// A profile that admits every generated Shoot, and a change to it that the API server accepts.
struct Landscape {
    profiles: [Value; 2],
    shoots: Vec<Value>,
}

pub(super) fn pick<T: Copy>(rng: &mut Rng, values: &[T]) -> T {
    values[rng.usize(..values.len())]
}

fn generate_version(rng: &mut Rng, version: &str, may_expire: bool) -> Value {
    let mut entry = json!({"version": version});
    if may_expire && rng.u8(..3) == 0 {
        entry["expirationDate"] = json!(format!("{}T00:00:00Z", pick(rng, &DATES)));
    }
    entry
}

pub(super) fn generate_profile(rng: &mut Rng) -> Value {
    let kubernetes =
        KUBERNETES.map(|version| generate_version(rng, version, version != KUBERNETES[3]));
    let images = IMAGES.map(|version| generate_version(rng, version, true));
    let amis = IMAGES.map(|version| {
        let regions =
            REGIONS.map(|name| json!({"name": name, "ami": format!("ami-{version}-{name}")}));
        json!({"version": version, "regions": regions})
    });
    let strategy = pick(rng, &["patch", "minor", "major"]);
    json!({
        "apiVersion": "core.gardener.cloud/v1beta1", "kind": "CloudProfile", "metadata": {"name": "aws"},
        "spec": {
            "type": "aws",
            "kubernetes": {"versions": kubernetes},
            "machineImages": [{"name": "linux", "updateStrategy": strategy, "versions": images}],
            "machineTypes": TYPES.map(|name| json!({"name": name, "cpu": "2", "gpu": "0", "memory": "8Gi"})),
            "volumeTypes": [{"name": "gp3", "class": "standard"}],
            "regions": REGIONS.map(|name| json!({"name": name, "zones": [{"name": format!("{name}-a")}]})),
            "providerConfig": {
                "apiVersion": AWS, "kind": "CloudProfileConfig",
                "machineImages": [{"name": "linux", "versions": amis}],
            },
        },
    })
}

fn edit_profile(rng: &mut Rng, spec: &mut Value) {
    let image = rng.usize(..IMAGES.len());
    let date = json!(format!("{}T00:00:00Z", pick(rng, &DATES)));
    let remove_one = |rng: &mut Rng, list: &mut Value| {
        let list = list.as_array_mut().unwrap();
        if list.len() > 1 {
            list.remove(rng.usize(..list.len()));
        }
    };
    match rng.u8(..12) {
        0..4 => spec["kubernetes"]["versions"][rng.usize(..3)]["expirationDate"] = date,
        4..7 => spec["machineImages"][0]["versions"][image]["expirationDate"] = date,
        7 => {
            spec["machineImages"][0]["versions"][image]["kubeletVersionConstraint"] =
                json!("< 1.34");
        }
        8 => {
            spec["machineImages"][0]["updateStrategy"] =
                json!(pick(rng, &["patch", "minor", "major"]));
        }
        9 => spec["volumeTypes"][0]["minSize"] = json!("40Gi"),
        10 => remove_one(rng, &mut spec["machineTypes"]),
        _ => remove_one(
            rng,
            &mut spec["providerConfig"]["machineImages"][0]["versions"][image]["regions"],
        ),
    }
}

pub(super) fn generate_shoot(rng: &mut Rng, number: usize) -> Value {
    let region = pick(rng, &REGIONS);
    let version = pick(rng, &KUBERNETES[..3]);
    let zone = format!("{region}-a");
    let workers: Vec<_> = (0..rng.usize(1..3))
        .map(|pool| {
            json!({
                "name": format!("pool{pool}"), "minimum": 1, "maximum": 2, "zones": [zone],
                "volume": {"type": "gp3", "size": pick(rng, &["30Gi", "50Gi"])},
                "machine": {
                    "type": pick(rng, &TYPES), "architecture": "amd64",
                    "image": {"name": "linux", "version": pick(rng, &IMAGES)},
                },
            })
        })
        .collect();
    let mut kubernetes = json!({"version": version});
    if version < KUBERNETES[2] && rng.u8(..3) == 0 {
        // Kubernetes 1.34 locks this gate to true.
        kubernetes["kubeAPIServer"] = json!({"featureGates": {"APIServerTracing": false}});
    }
    json!({
        "apiVersion": "core.gardener.cloud/v1beta1", "kind": "Shoot",
        "metadata": {"name": format!("s{number}"), "namespace": "garden-a"},
        "spec": {
            "cloudProfile": {"kind": "CloudProfile", "name": "aws"},
            "region": region, "kubernetes": kubernetes, "credentialsBindingName": "cloud",
            "networking": {"type": "calico", "nodes": "10.250.0.0/16"},
            "maintenance": {"autoUpdate": {"kubernetesVersion": rng.bool(), "machineImageVersion": rng.u8(..3) == 0}},
            "provider": {
                "type": "aws", "workers": workers,
                "infrastructureConfig": {
                    "apiVersion": AWS, "kind": "InfrastructureConfig",
                    "networks": {"vpc": {"cidr": "10.250.0.0/16"}, "zones": [{"name": zone, "workers": "10.250.0.0/19"}]},
                },
            },
        },
    })
}

impl Landscape {
    fn generate(seed: u64) -> Self {
        let rng = &mut Rng::with_seed(seed);
        let old = generate_profile(rng);
        let mut new = old.clone();
        for _ in 0..rng.u8(1..3) {
            edit_profile(rng, &mut new["spec"]);
        }
        Self {
            profiles: [old, new],
            shoots: (0..8).map(|number| generate_shoot(rng, number)).collect(),
        }
    }

    /// Writes both profiles, and the Shoots as manifests, with a new label and as an export.
    fn write(&self) -> Dir {
        let dir = Dir::new();
        let write_shoots = |name: &str, edit: &dyn Fn(&mut Value)| {
            let mut shoots = self.shoots.clone();
            shoots.iter_mut().for_each(edit);
            let documents: Vec<_> = shoots.iter().map(|shoot| format!("---\n{shoot}\n")).collect();
            dir.write(name, documents.concat());
        };
        write_shoots("shoots.yaml", &|_| {});
        write_shoots("labelled.yaml", &|shoot| {
            shoot["metadata"]["labels"] = json!({"team": "a"});
        });
        write_shoots("live.yaml", &|shoot| {
            shoot["metadata"]["uid"] = shoot["metadata"]["name"].clone();
            shoot["status"] = json!({"lastOperation": {"type": "Reconcile", "state": "Succeeded"}});
        });
        dir.write("old.yaml", format!("---\n{}\n", self.profiles[0]));
        dir.write("new.yaml", format!("---\n{}\n", self.profiles[1]));
        dir
    }
}

fn run_json(dir: &Dir, command: &str) -> Value {
    let args: Vec<_> = command.split(' ').chain([NOW, "--format=json"]).collect();
    let ran = dir.run(&args);
    serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{command}: {}", ran.stderr))
}

fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

/// The risks of each Shoot, whether or not the policy accepts them.
fn list_risks(dir: &Dir, shoots: &str) -> BTreeMap<String, BTreeSet<String>> {
    let report = run_json(dir, &format!("diff old.yaml new.yaml {shoots}"));
    let is_accepted =
        (items(&report["refused"]).iter()).all(|error| error["object"]["kind"] == "Shoot");
    assert!(is_accepted, "{report:#}");
    let mut risks = BTreeMap::<_, BTreeSet<_>>::new();
    for finding in items(&report["findings"]) {
        for shoot in items(&finding["shoots"]) {
            let name = text(shoot).replace("garden-a/", "");
            risks.entry(name).or_default().insert(text(&finding["risk"]));
        }
    }
    risks
}

/// The windows of each Shoot, as `maintain` shows them.
fn list_windows(dir: &Dir, inputs: &str) -> BTreeMap<String, Value> {
    let report = run_json(dir, &format!("maintain {inputs} --until=2030-01-01"));
    (items(&report["shoots"]).iter().map(|shoot| (text(&shoot["name"]), shoot["windows"].clone())))
        .collect()
}

/// The time, component and outcome of each forced or failing update.
fn list_events(windows: &Value) -> Vec<(String, String, &str)> {
    let mut events = Vec::new();
    for window in items(windows) {
        for version in items(&window["versions"]) {
            let outcome = match version["outcome"].as_str().unwrap() {
                "fails" if version["fault"] == "updateRejected" => "rejected",
                outcome @ ("fails" | "forced") => outcome,
                _ => continue,
            };
            events.push((text(&window["at"]), text(&version["pool"]), outcome));
        }
    }
    events
}

/// Whether a component fails or is forced earlier or more often. Returns `None` if a window is
/// rejected where something failed already, which is worse for some components and not for others.
fn is_worse(old: &Value, new: &Value) -> Option<bool> {
    let old = list_events(old);
    let new = list_events(new);
    let mut verdict = Some(false);
    for (time, component, outcome) in &new {
        let count = |events: &[(String, String, &str)], is_forced: bool| {
            let own = events.iter().filter(|event| event.0 <= *time && event.1 == *component);
            own.filter(|event| (event.2 == "forced") == is_forced).count()
        };
        if count(&old, false) > 0 {
            continue;
        }
        match *outcome {
            "forced" if count(&new, true) <= count(&old, true) => {}
            "rejected" if old.iter().any(|event| event.0 <= *time && event.2 != "forced") => {
                verdict = None;
            }
            _ => return Some(true),
        }
    }
    verdict
}

/// Two forced minor upgrades at one time are worse than the same two on different dates.
fn count_minor_upgrades_in_a_row(windows: &Value) -> usize {
    let mut events = list_events(windows);
    events.retain(|event| event.1.is_empty() && event.2 == "forced");
    events.windows(2).filter(|pair| pair[0].0 == pair[1].0).count()
}

#[test]
#[ignore = "slow sweep"]
fn risks_agree_with_maintain_and_lint() {
    let mut counts = BTreeMap::<&str, usize>::new();
    for seed in 0..60 {
        let dir = Landscape::generate(seed).write();
        let risks = list_risks(&dir, "--with shoots.yaml");
        let [old, new] =
            ["old", "new"].map(|side| list_windows(&dir, &format!("shoots.yaml -p {side}.yaml")));
        let lint = run_json(&dir, "lint labelled.yaml --old shoots.yaml --with new.yaml");
        let rejected: BTreeSet<_> = (items(&lint["findings"]).iter())
            .filter(|finding| finding["severity"] == "error")
            .map(|finding| text(&finding["name"]))
            .collect();
        assert_eq!(old.len(), 8, "seed {seed}");
        for (name, windows) in &new {
            let found = risks.get(name).cloned().unwrap_or_default();
            let context = format!(
                "seed {seed}, {name}: {found:?}\n{:?}\n{:?}",
                list_events(&old[name]),
                list_events(windows)
            );
            assert_eq!(found.contains("updatesBlocked"), rejected.contains(name), "{context}");
            let has_risk = MAINTENANCE_RISKS.iter().any(|risk| found.contains(*risk));
            let is_hastened =
                count_minor_upgrades_in_a_row(windows) > count_minor_upgrades_in_a_row(&old[name]);
            let class = match is_worse(&old[name], windows) {
                _ if rejected.contains(name) => "blocked",
                Some(true) => "worse",
                Some(false) if !is_hastened => "no worse",
                _ => "undecided",
            };
            if matches!(class, "worse" | "no worse") {
                assert_eq!(has_risk, class == "worse", "{context}");
            }
            *counts.entry(class).or_default() += 1;
        }
    }
    assert!(
        counts["blocked"] >= 25 && counts["worse"] >= 50 && counts["no worse"] >= 200,
        "{counts:?}"
    );
    assert!(counts.get("undecided").is_none_or(|count| *count < 20), "{counts:?}");
}

#[test]
#[ignore = "slow sweep"]
fn manifests_and_exports_have_the_same_forecast() {
    let mut shoots_at_risk = 0;
    for seed in 100..115 {
        let dir = Landscape::generate(seed).write();
        let risks = list_risks(&dir, "--with shoots.yaml");
        for route in ["--stored live.yaml", "--with shoots.yaml --stored live.yaml"] {
            assert_eq!(list_risks(&dir, route), risks, "seed {seed}: {route}");
        }
        let windows = list_windows(&dir, "new.yaml shoots.yaml");
        for route in ["live.yaml", "--stored live.yaml", "shoots.yaml --stored live.yaml"] {
            assert_eq!(
                list_windows(&dir, &format!("new.yaml {route}")),
                windows,
                "seed {seed}: {route}"
            );
        }
        shoots_at_risk += risks.len();
    }
    assert!(shoots_at_risk >= 20, "{shoots_at_risk}");
}

#[test]
fn a_shoot_has_the_same_forecast_alone_and_among_similar_ones() {
    for seed in 200..206 {
        let mut landscape = Landscape::generate(seed);
        // The copies differ only in a feature gate, which decides whether 1.34 is reached.
        let model = landscape.shoots[0].clone();
        for (number, shoot) in landscape.shoots.iter_mut().enumerate() {
            shoot["spec"] = model["spec"].clone();
            let gates = json!({"APIServerTracing": number % 2 == 0});
            shoot["spec"]["kubernetes"] =
                json!({"version": KUBERNETES[1], "kubeAPIServer": {"featureGates": gates}});
        }
        landscape.profiles[1]["spec"]["kubernetes"]["versions"][1]["expirationDate"] =
            json!("2027-02-10T00:00:00Z");
        let forecast = |landscape: &Landscape| {
            let dir = landscape.write();
            (list_risks(&dir, "--with shoots.yaml"), list_windows(&dir, "new.yaml shoots.yaml"))
        };
        let (risks, windows) = forecast(&landscape);
        for name in ["s6", "s7"] {
            let shoots = landscape.shoots.iter().filter(|shoot| shoot["metadata"]["name"] == name);
            let alone = forecast(&Landscape {
                profiles: landscape.profiles.clone(),
                shoots: shoots.cloned().collect(),
            });
            assert_eq!(
                (alone.0.get(name), &alone.1[name]),
                (risks.get(name), &windows[name]),
                "seed {seed}"
            );
        }
        assert_ne!(windows["s6"], windows["s7"], "seed {seed}");
    }
}

/// Changes the part of a stored Shoot that is outside its `spec`.
fn vary_state(rng: &mut Rng, shoot: &mut Value) {
    let (kind, state) = pick(
        rng,
        &[
            ("Reconcile", "Succeeded"),
            ("Reconcile", "Succeeded"),
            ("Reconcile", "Failed"),
            ("Create", "Processing"),
            ("Migrate", "Processing"),
            ("Restore", "Processing"),
            ("Restore", "Succeeded"),
        ],
    );
    shoot["metadata"]["uid"] = shoot["metadata"]["name"].clone();
    shoot["spec"]["seedName"] = json!(pick(rng, &["a", "a", "a", "b"]));
    shoot["status"] = json!({
        "seedName": "a",
        "hibernated": rng.u8(..4) == 0,
        "lastOperation": {"type": kind, "state": state, "progress": rng.u8(..100)},
        "credentials": {"rotation": {"certificateAuthorities": {"phase": pick(rng, &["Completed", "Prepared"])}}},
    });
    if rng.u8(..3) == 0 {
        let operation = pick(rng, &["rotate-ca-start", "rollout-workers=*"]);
        shoot["metadata"]["annotations"] =
            json!({"maintenance.gardener.cloud/operation": operation});
    }
    if rng.u8(..8) == 0 {
        shoot["metadata"]["deletionTimestamp"] = json!("2027-01-30T00:00:00Z");
    }
}

#[test]
#[ignore = "slow sweep"]
fn a_forecast_does_not_depend_on_the_other_shoots_of_an_export() {
    let mut outcomes = BTreeSet::new();
    for seed in 300..306 {
        let mut landscape = Landscape::generate(seed);
        let rng = &mut Rng::with_seed(seed);
        landscape.profiles[1]["spec"]["kubernetes"]["versions"][0]["expirationDate"] =
            json!("2027-01-01T00:00:00Z");
        let dir = landscape.write();
        let mut shoots = landscape.shoots.clone();
        for shoot in &mut shoots {
            shoot["spec"] = landscape.shoots[0]["spec"].clone();
            shoot["spec"]["kubernetes"] = json!({"version": KUBERNETES[0]});
            vary_state(rng, shoot);
        }
        let forecast = |shoots: &[Value]| {
            let export = json!({"apiVersion": "v1", "kind": "List", "items": shoots});
            dir.write("live.yaml", export.to_string());
            (list_risks(&dir, "--stored live.yaml"), list_windows(&dir, "new.yaml live.yaml"))
        };
        let together = forecast(&shoots);
        rng.shuffle(&mut shoots);
        assert_eq!(forecast(&shoots), together, "seed {seed}");
        for shoot in shoots.chunks(1) {
            let name = text(&shoot[0]["metadata"]["name"]);
            let alone = forecast(shoot);
            assert_eq!(
                (alone.0.get(&name), &alone.1[&name]),
                (together.0.get(&name), &together.1[&name]),
                "seed {seed}, {name}"
            );
            outcomes.insert(alone.1[&name][0]["fails"].as_bool());
        }
    }
    assert_eq!(outcomes, BTreeSet::from([None, Some(false), Some(true)]));
}
