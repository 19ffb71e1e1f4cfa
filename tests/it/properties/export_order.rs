//! The order of the objects in an export, and how they are split across files, change no result.

use std::collections::BTreeSet;
use std::fs;

use fastrand::Rng;
use regex::Regex;
use serde_json::{Value, json};

use crate::common::recorded::all_cases;
use crate::common::{Dir, git, root};

const COMMANDS: [&str; 5] = [
    "check --base=main",
    "maintain --until=400d",
    "maintain --until=400d --summary",
    "uses",
    "lint --target-kubernetes=1.34 --format=compact",
];

fn read_fixture(name: &str) -> Value {
    let text = fs::read_to_string(root().join("testdata/cases/rendered/check").join(name)).unwrap();
    let tree = &cpcap_base::yaml::read(&text)[0].tree;
    tree.to_json(tree.root().unwrap())
}

fn pick<T: Copy>(rng: &mut Rng, values: &[T]) -> T {
    values[rng.usize(..values.len())]
}

/// There are few specs, so that many Shoots differ only in their status and annotations.
fn generate_shoot(rng: &mut Rng, number: usize) -> Value {
    let mut shoot = read_fixture("shoot.yaml");
    shoot["metadata"] = json!({
        "name": format!("s{number}"), "namespace": pick(rng, &["garden-a", "garden-b"]),
        "uid": format!("uid-{number}"), "generation": 5, "resourceVersion": "100",
    });
    let spec = &mut shoot["spec"];
    spec["kubernetes"]["version"] = pick(rng, &["1.32.9", "1.32.9", "1.33.4"]).into();
    if rng.u8(..4) == 0 {
        spec.as_object_mut().unwrap().remove("credentialsBindingName");
        spec["secretBindingName"] = "creds".into();
    }
    let operation = pick(rng, &["Create", "Reconcile", "Reconcile", "Migrate"]);
    let state = pick(rng, &["Succeeded", "Succeeded", "Processing", "Failed"]);
    shoot["status"] = json!({
        "hibernated": rng.u8(..5) == 0,
        "lastOperation": {"type": operation, "state": state},
    });
    if rng.u8(..4) == 0 {
        let phase = pick(rng, &["Preparing", "Prepared", "Completed"]);
        shoot["status"]["credentials"] =
            json!({"rotation": {"certificateAuthorities": {"phase": phase}}});
    }
    match rng.u8(..8) {
        0..4 => {
            let operation =
                pick(rng, &["rotate-ca-start", "rotate-ca-start", "rotate-ca-complete"]);
            shoot["metadata"]["annotations"] =
                json!({"maintenance.gardener.cloud/operation": operation});
        }
        4 => shoot["metadata"]["deletionTimestamp"] = "2026-11-26T00:00:00Z".into(),
        _ => {}
    }
    shoot
}

/// Returns the Shoot as it was before its last upgrade.
fn make_outdated(shoot: &Value) -> Value {
    let mut shoot = shoot.clone();
    shoot["metadata"]["generation"] = 4.into();
    shoot["metadata"]["resourceVersion"] = "99".into();
    shoot["spec"]["kubernetes"]["version"] = "1.31.7".into();
    shoot
}

/// A repository whose work tree lets Kubernetes 1.32.9 expire and removes 1.31.7.
fn create_repository() -> Dir {
    let mut profile = read_fixture("profile.yaml");
    let dir = Dir::with(&[("profile.json", &format!("{profile:#}")), (".gitignore", "live*\n")]);
    git(dir.path(), &["init", "-q", "-b", "main"]);
    git(dir.path(), &["add", "."]);
    git(dir.path(), &["commit", "-qm", "Base"]);
    let versions = &mut profile["spec"]["kubernetes"]["versions"];
    versions[2]["expirationDate"] = "2027-01-15T00:00:00Z".into();
    versions.as_array_mut().unwrap().pop();
    dir.write("profile.json", format!("{profile:#}"));
    dir
}

fn write_file(rng: &mut Rng, objects: &[Value]) -> String {
    let list = json!({"apiVersion": "v1", "kind": "List", "items": objects});
    let to_yaml = |value| cpcap_base::yaml::write(value).unwrap();
    match rng.u8(..4) {
        0 => to_yaml(&list),
        1 => format!("{list:#}\n"),
        2 => objects.iter().map(to_yaml).collect(),
        _ => objects.iter().map(|object| format!("{object}\n")).collect(),
    }
}

/// The exit code and output of each command, without the locations in the export.
fn run_commands(dir: &Dir, export: &str) -> Vec<String> {
    let location = Regex::new(r"([:,] \d+ in live[\w/.]+)+|live\d[\w/.]*(:\d+)*").unwrap();
    let outputs = COMMANDS.iter().map(|command| {
        let args: Vec<_> = command.split(' ').chain(["--stored", export]).collect();
        let ran = dir.run(&args);
        assert!(!ran.stdout.is_empty(), "{command}: {}", ran.stderr);
        let text = if command.starts_with("lint") {
            // Findings are listed by file, one on each line.

            let text = location.replace_all(&ran.stdout, "");
            let mut lines: Vec<_> = text.lines().collect();
            lines.sort_unstable();
            lines.join("\n")
        } else {
            // The length of a location decides where lines wrap.

            let words: Vec<_> = ran.stdout.split_whitespace().collect();
            location.replace_all(&words.join(" "), "").into_owned()
        };
        format!("{command}: {:?}: {text}", ran.exit)
    });
    outputs.collect()
}

#[test]
#[ignore = "slow sweep"]
fn shuffling_and_splitting_an_export_changes_no_output() {
    let dir = create_repository();
    let mut distinct = BTreeSet::new();
    let seeds = if all_cases() { 10 } else { 3 };
    for seed in 0..seeds {
        let rng = &mut Rng::with_seed(seed);
        let mut objects: Vec<_> = (0..12).map(|number| generate_shoot(rng, number)).collect();
        let export = format!("live{seed}/all");
        dir.write(&format!("{export}/0.yaml"), write_file(rng, &objects));
        let expected = run_commands(&dir, &export);
        objects.extend([make_outdated(&objects[0]), make_outdated(&objects[1])]);
        objects.push(objects[2].clone());
        for files in 1..=3 {
            rng.shuffle(&mut objects);
            let export = format!("live{seed}/{files}");
            for (number, objects) in objects.chunks(objects.len().div_ceil(files)).enumerate() {
                dir.write(&format!("{export}/{number}.yaml"), write_file(rng, objects));
            }
            for (actual, expected) in run_commands(&dir, &export).iter().zip(&expected) {
                assert_eq!(actual, expected, "seed {seed}, {files} files");
            }
        }
        distinct.extend(expected);
    }
    // The outputs depend on the generated Shoots.
    assert!(distinct.len() as u64 >= 4 * seeds, "{distinct:#?}");
}
