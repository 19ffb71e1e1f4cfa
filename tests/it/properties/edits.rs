//! After any `--write`, `check` reports exactly the risks that the edit printed.

use std::collections::BTreeMap;
use std::fs;

use fastrand::Rng;
use serde_json::{Value, json};

use super::forecasts::{IMAGES, KUBERNETES, NOW, TYPES, generate_profile, generate_shoot, pick};

use crate::common::recorded::all_cases;
use crate::common::sweep::Sample;
use crate::common::{Dir, Ran, git};

const POLICIES: [&str; 4] = [
    "{}",
    "{forced-upgrade-days: 3}",
    "{create-only: [shoots/s0.json]}",
    "{accept: [{risk: noUpgradePath, reason: Known}, {risk: unavailable, shoots: [garden-a/s1], reason: Known}]}",
];
const RISK_SECTIONS: [&str; 3] = ["Timeline", "Risks to running Shoots", "Accepted risks"];

/// The stored form of a Shoot, which may differ from its manifest in state and versions.
fn generate_stored(rng: &mut Rng, manifest: &Value) -> Value {
    let mut shoot = manifest.clone();
    shoot["metadata"]["uid"] = shoot["metadata"]["name"].clone();
    let (operation, state) = pick(
        rng,
        &[
            ("Reconcile", "Succeeded"),
            ("Reconcile", "Failed"),
            ("Create", "Processing"),
            ("Migrate", "Processing"),
        ],
    );
    shoot["status"] = json!({"lastOperation": {"type": operation, "state": state}});
    match rng.u8(..8) {
        0 => shoot["metadata"]["deletionTimestamp"] = json!("2027-01-30T00:00:00Z"),
        1 => {
            shoot["spec"]["hibernation"] = json!({"enabled": true});
            shoot["status"]["hibernated"] = json!(true);
        }
        2 => {
            let machine = &mut shoot["spec"]["provider"]["workers"][0]["machine"];
            machine["image"]["version"] = json!(IMAGES[0]);
        }
        _ => {}
    }
    shoot
}

/// Commits a profile, and Shoots that have a manifest, are stored, or both.
fn generate_repository(rng: &mut Rng) -> Dir {
    let dir = Dir::new();
    dir.write("profile.json", format!("{:#}\n", generate_profile(rng)));
    let mut stored = Vec::new();
    for number in 0..4 {
        let shoot = generate_shoot(rng, number);
        let forms = rng.u8(..3);
        if forms != 0 {
            dir.write(&format!("shoots/s{number}.json"), format!("{shoot:#}\n"));
        }
        if forms != 1 || number == 3 {
            stored.push(generate_stored(rng, &shoot));
        }
    }
    let export = json!({"apiVersion": "v1", "kind": "List", "items": stored});
    dir.write("export.json", format!("{export:#}\n"));
    dir.write("amis.csv", "region,ami\neu,ami-new-eu\nus,ami-new-us\n");
    let policy = pick(rng, &POLICIES);
    dir.write(".cpcap.yaml", format!("stored: export.json\ncheck: {policy}\n"));
    git(dir.path(), &["init", "-qb", "main"]);
    git(dir.path(), &["add", "."]);
    git(dir.path(), &["commit", "-qm", "Base"]);
    dir
}

fn generate_command(rng: &mut Rng) -> String {
    let notice = pick(rng, &["--notice=5d", "--notice=200d"]);
    let kubernetes = pick(rng, &KUBERNETES[..3]);
    let image = pick(rng, &IMAGES);
    match rng.u8(..12) {
        0 => format!("add kubernetes {kubernetes}0 --deprecate-previous {notice}"),
        1 => format!("add image linux 1.2.0 --artifacts amis.csv --deprecate-previous {notice}"),
        2 => "add image linux 2.2.0".to_owned(),
        3 => format!("retire kubernetes {kubernetes} {notice}"),
        4 => format!("retire kubernetes {}", &kubernetes[..4]),
        5 | 6 => format!("retire image linux {image} {notice}"),
        7 => format!("retire image linux {image}"),
        8 => format!("retire machine-type {}", pick(rng, &TYPES)),
        9 => "migrate .".to_owned(),
        // The highest versions have no upgrade path.
        10 => format!("retire image linux {} {notice}", IMAGES[3]),
        _ => format!("retire kubernetes {} {notice}", KUBERNETES[3]),
    }
}

fn run(dir: &Dir, command: &str) -> Ran {
    let args: Vec<_> = command.split(' ').chain([NOW]).collect();
    dir.run(&args)
}

/// The text of the risk sections, without layout and without the name of the base revision.
fn extract_risks(output: &str) -> String {
    let indentation = |line: &str| line.len() - line.trim_start().len();
    let mut text = String::new();
    let mut section = None;
    for line in output.lines().filter(|line| !line.is_empty()) {
        if RISK_SECTIONS.contains(&line.trim()) {
            section = Some(indentation(line));
        } else if section.is_none_or(|heading| indentation(line) <= heading) {
            section = None;
            continue;
        }
        text.extend(line.split_whitespace());
    }
    text.replace("main:", "")
}

#[test]
#[ignore = "slow sweep"]
fn check_reports_the_risks_that_an_edit_printed() {
    let seeds = Sample::one_in(4).select(0..if all_cases() { 300 } else { 25 });
    let minimum = seeds.len() / 12;
    let mut counts = BTreeMap::<&str, usize>::new();
    for seed in seeds {
        let rng = &mut Rng::with_seed(seed);
        let dir = generate_repository(rng);
        let command = generate_command(rng);
        let read_profile = || fs::read(dir.path().join("profile.json")).unwrap();
        let original = read_profile();
        let preview = run(&dir, &command);
        let mut edit = run(&dir, &format!("{command} --write"));
        let is_withheld = edit.stderr.contains("requires --force");
        if is_withheld {
            assert_eq!(edit.exit.code(), 1, "seed {seed}: {}", edit.stderr);
            assert!(read_profile() == original, "seed {seed}: {}", edit.stderr);
            edit = run(&dir, &format!("{command} --write --force"));
            assert!(read_profile() != original, "seed {seed}: {}", edit.stderr);
        } else if read_profile() == original {
            continue;
        }
        let check = run(&dir, "check --base main");
        let context = format!("seed {seed}: {command}\n{}\n{}", edit.stderr, check.stdout);
        let risks = extract_risks(&check.stdout);
        assert_eq!(extract_risks(&edit.stderr), risks, "{context}");
        // For an unsafe edit, the preview assumes that blank image references get filled in.
        if !(is_withheld && edit.stderr.contains("fill in")) {
            let printed = extract_risks(&(preview.stdout + &preview.stderr));
            assert_eq!(printed, risks, "{context}");
        }
        let fails = check.exit.code() == 1;
        let announces_failure = edit.stderr.contains("`cpcap check` would fail");
        assert_eq!(announces_failure, fails, "{context}");
        let class = match (is_withheld, fails) {
            (true, true) => "withheld",
            (false, true) => "written, and fails",
            (false, false) => "written, and passes",
            (true, false) => panic!("a safe edit was withheld; {context}"),
        };
        *counts.entry(class).or_default() += 1;
        *counts.entry("has risks").or_default() += usize::from(!risks.is_empty());
    }
    assert!(counts.len() == 4 && counts.values().all(|count| *count >= minimum), "{counts:?}");
}
