//! Properties of all commands on the examples, public files and generated objects: output
//! round-trips, and does not depend on the order of files, lists or maps. A failing case prints its
//! seed and its input. The invariants in `fuzz/targets` are also checked on whole files.

use std::collections::BTreeSet;
use std::process::Command;
use std::sync::atomic::{AtomicUsize, Ordering};

use fastrand::Rng;
use serde_json::{Value, json};

use crate::commands::diff::properties::shuffled;
use crate::common::sweep::{Sample, check_in_parallel};
use crate::common::{Dir, files_below, recorded};
use crate::properties::corpus::targets::tape::Tape;
use crate::properties::corpus::targets::{TARGETS, generated, named};

/// Returns `all` seeds, or `sample` seeds in a debug build.
fn seeds(all: u64, sample: u64) -> Vec<u64> {
    (0..if recorded::all_cases() { all } else { sample }).collect()
}

fn tape(seed: u64) -> Vec<u8> {
    let mut rng = Rng::with_seed(seed);
    let len = rng.usize(20..400);
    (0..len).map(|_| rng.u8(..)).collect()
}

/// A CloudProfile, a NamespacedCloudProfile of it and a Shoot, with faults in every second case.
fn objects(seed: u64) -> Vec<Value> {
    let bytes = tape(seed);
    let mut tape = Tape::new(&bytes);
    let mut objects = vec![
        generated::profile(&mut tape),
        generated::child(&mut tape),
        generated::shoot(&mut tape),
    ];
    if seed % 2 == 1 {
        for object in &mut objects {
            generated::change(object, &mut tape);
        }
    }
    objects
}

/// The example files, and the public manifests if they are available.
fn written() -> Vec<(String, String)> {
    let mut paths = files_below("testdata/examples");
    for folder in ["small", "render", "maintain", "resolve", "uses", "table"] {
        paths.extend(files_below(&format!("testdata/fixtures/{folder}")));
    }
    let examples = paths.len();
    assert!(examples > 15, "{examples} examples");
    if let Some(real) = recorded::real_files() {
        let real = files_below(real.to_str().unwrap());
        paths.extend(real.into_iter().step_by(recorded::step(12)));
    }
    paths
        .into_iter()
        .filter(|path| path.extension().is_some_and(|ending| ending == "yaml"))
        .filter_map(|path| {
            let text = std::fs::read_to_string(&path).ok()?;
            let small = recorded::all_cases() || text.len() < 20_000;
            small.then(|| (path.display().to_string(), text))
        })
        .collect()
}

/// The JSON findings of `lint`.
fn findings(dir: &Dir, files: &[&str]) -> Vec<Value> {
    let ran = dir.run(&[&["lint", "-f", "json", "--level", "note"], files].concat());
    let report: Value =
        serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{}", ran.stderr));
    report["findings"].as_array().unwrap().clone()
}

/// The sorted contents of the findings, without their locations.
fn describe_findings(findings: &[Value]) -> Vec<String> {
    let keys = [
        "rule",
        "severity",
        "field",
        "type",
        "value",
        "message",
        "help",
        "kind",
        "name",
        "afterwards",
    ];
    let describe = |finding: &Value| {
        // Advice names the file.
        keys.map(|key| finding[key].to_string()).join(" ").replace(" list.yaml ", " items.yaml ")
    };
    let mut all: Vec<String> = findings.iter().map(describe).collect();
    all.sort();
    all
}

/// Sorts the capabilities of each flavor in a message, which quotes them in source order.
fn without_order(message: &str) -> String {
    let mut out = String::new();
    for part in message.split_inclusive('}') {
        match part.rsplit_once('{') {
            Some((before, flavor)) => {
                let mut entries: Vec<&str> = flavor.trim_end_matches('}').split("], ").collect();
                entries.iter_mut().for_each(|entry| *entry = entry.trim_end_matches(']'));
                entries.sort_unstable();
                out += &format!("{before}{{{}}}", entries.join("; "));
            }
            None => out += part,
        }
    }
    out
}

fn lines(objects: &[Value]) -> String {
    objects.iter().map(|object| format!("{object}\n")).collect()
}

#[test]
#[ignore = "slow sweep"]
fn example_files_satisfy_the_fuzz_invariants() {
    let files = written();
    let targets = ["readers", "decoding", "fixes", "baselines", "configuration", "editor"];
    let mut cases = Vec::new();
    for (path, text) in &files {
        cases.extend(targets.map(|name| (name, path, text.clone())));
    }
    // Targets with two inputs get each file and the next one.
    for pair in files.windows(2) {
        let both = format!("{}\n=====\n{}", pair[0].1, pair[1].1);
        cases.push(("diff", &pair[0].0, both.clone()));
        cases.push(("judging", &pair[0].0, both.clone()));
        cases.push(("merging", &pair[0].0, both.clone()));
        cases.push(("maintenance", &pair[0].0, both));
    }
    check_in_parallel(&cases, |(name, path, text)| {
        let outcome = (named(name).unwrap().check)(text.as_bytes());
        assert_eq!(outcome, Ok(()), "{name}: {path}");
    });
}

#[test]
#[ignore = "slow sweep"]
fn generated_objects_satisfy_the_fuzz_invariants() {
    let mut cases = Vec::new();
    for target in TARGETS {
        let (all, some) = match target.name {
            "versions" | "quantities" | "selection" => (4_000, 2_000),
            "readers" | "decoding" => (600, 60),
            _ => (120, 20),
        };
        cases.extend(seeds(all, some).into_iter().map(|seed| (target, seed)));
    }
    check_in_parallel(&cases, |(target, seed)| {
        let input = [vec![1], tape(*seed)].concat();
        let outcome = (target.check)(&input);
        assert_eq!(outcome, Ok(()), "{}, seed {seed}", target.name);
    });
}

#[test]
#[ignore = "slow sweep"]
fn the_order_of_files_changes_no_output() {
    check_in_parallel(&Sample::one_in(20).select(seeds(300, 12)), |seed| {
        let objects = objects(*seed);
        let texts: Vec<String> = objects.iter().map(Value::to_string).collect();
        let dir = Dir::with(&[("a.yaml", &texts[0]), ("b.yaml", &texts[1]), ("c.yaml", &texts[2])]);
        for command in [
            &["lint", "-f", "json"][..],
            &["lint"],
            &["table"],
            &["match", "-m", "*", "-f", "json"],
            &["resolve", "-f", "json"],
            &["maintain", "-f", "json"],
            &["uses", "-f", "json"],
        ] {
            let run = |files: [&str; 3]| {
                let ran = dir.run(&[command, &files].concat());
                (ran.exit.code(), ran.stdout)
            };
            let one = run(["a.yaml", "b.yaml", "c.yaml"]);
            for other in [["c.yaml", "b.yaml", "a.yaml"], ["b.yaml", "c.yaml", "a.yaml"]] {
                assert_eq!(run(other), one, "{command:?}, seed {seed}\n{}", texts.join("\n"));
            }
        }
    });
}

/// Serializes the objects of a seed twice, with different key orders.
fn serialize_in_two_orders(seed: u64) -> [String; 2] {
    let mut rng = Rng::with_seed(seed);
    let objects = objects(seed);
    let mut other = String::new();
    for object in &objects {
        shuffled(object, &mut rng, &mut other);
        other.push('\n');
    }
    [lines(&objects), other]
}

/// Removes what may depend on key order: locations, the order of lists, and which of several causes
/// is named.
fn without_places(answer: Value) -> Value {
    match answer {
        Value::Object(mut map) => {
            // An unknown answer names the first error in the file.
            if let Some(Value::Array(unknown)) = map.get_mut("unknown") {
                for answer in unknown.iter_mut().filter_map(Value::as_object_mut) {
                    assert!(answer.remove("error").is_some_and(|error| !error.is_null()));
                }
            }
            let kept = map.into_iter().filter(|(key, _)| {
                let places = ["byte", "column", "line", "place", "places", "span", "follows"];
                !places.contains(&key.as_str())
            });
            kept.map(|(key, value)| (key, without_places(value))).collect()
        }
        Value::Array(items) => {
            let mut items: Vec<Value> = items.into_iter().map(without_places).collect();
            items.sort_by_key(Value::to_string);
            items.into()
        }
        Value::String(text) => {
            let mut parts = text.split(".yaml:");
            let first = parts.next().unwrap_or_default().to_owned();
            let rest = parts.map(|part| {
                part.trim_start_matches(|char: char| char.is_ascii_digit() || char == ':')
            });
            let text = rest.fold(first, |text, part| text + ".yaml" + part);
            without_order(&text).into()
        }
        other => other,
    }
}

#[test]
#[ignore = "slow sweep"]
fn the_order_of_keys_changes_no_finding() {
    let mut seeds = Sample::one_in(20).select(seeds(3_000, 60));
    // With these seeds, several findings share the first key of a list entry.
    seeds.extend([338, 449, 981, 1_710, 164, 229]);
    // With these, a message names a flavor by its values.
    seeds.extend([457, 468]);
    check_in_parallel(&seeds, |seed| {
        let [one, other] = serialize_in_two_orders(*seed);
        // Advice names the file.
        let [first, second] = [&one, &other].map(|text| {
            describe_findings(&findings(&Dir::with(&[("input.yaml", text)]), &["input.yaml"]))
                .iter()
                .map(|output| without_order(output))
                .collect::<Vec<_>>()
        });
        assert_eq!(first, second, "seed {seed}\n{one}\n{other}");
    });
}

#[test]
#[ignore = "slow sweep"]
fn the_order_of_keys_changes_no_answer() {
    let answered = AtomicUsize::new(0);
    let mut seeds = Sample::one_in(20).select(seeds(300, 12));
    // An expired override without an `expirationDate`.
    seeds.push(40);
    check_in_parallel(&seeds, |seed| {
        let texts = serialize_in_two_orders(*seed);
        let old = lines(&objects(seed + 2));
        for command in [
            &["match", "x.yaml", "-m", "*"][..],
            &["resolve", "x.yaml"],
            &["maintain", "x.yaml"],
            &["uses", "x.yaml"],
            &["render", "x.yaml"],
            &["diff", "old.yaml", "x.yaml"],
        ] {
            let [one, other] = texts.each_ref().map(|text| {
                let dir = Dir::with(&[("old.yaml", &old), ("x.yaml", text)]);
                let ran = dir.run(&[command, &["-f", "json"]].concat());
                let answer = serde_json::from_str(&ran.stdout).map(without_places);
                (ran.exit.code(), answer.unwrap_or_default())
            });
            answered.fetch_add(usize::from(!one.1.is_null()), Ordering::Relaxed);
            assert_eq!(one, other, "{command:?}, seed {seed}\n{}", texts.concat());
        }
    });
    assert!(answered.into_inner() > 30);
}

#[test]
#[ignore = "slow sweep"]
fn a_list_has_the_findings_of_its_items() {
    check_in_parallel(&Sample::one_in(20).select(seeds(1_000, 40)), |seed| {
        let mut objects = objects(*seed);
        // A text between documents belongs to one of them, and in a list to none.
        objects.retain(Value::is_object);
        let list = json!({"apiVersion": "v1", "kind": "List", "items": objects}).to_string();
        let dir = Dir::with(&[("items.yaml", &lines(&objects)), ("list.yaml", &list)]);
        let items = describe_findings(&findings(&dir, &["items.yaml"]));
        let mut list_items = findings(&dir, &["list.yaml"]);
        // Paths begin at the list.
        for finding in &mut list_items {
            let path = finding["field"].as_str().unwrap_or_default().to_owned();
            let below = path.strip_prefix("items[").and_then(|rest| rest.split_once(']'));
            if let Some((_, path)) = below {
                let path = path.trim_start_matches('.');
                finding["field"] = if path.is_empty() { Value::Null } else { json!(path) };
            }
        }
        assert_eq!(items, describe_findings(&list_items), "seed {seed}\n{list}");
    });
}

/// Runs the binary on one processor and on all, so that its threads are scheduled differently.
#[test]
#[ignore = "slow sweep"]
fn one_processor_changes_no_output() {
    let dir = Dir::new();
    for seed in seeds(400, 80) {
        for (at, object) in objects(seed).iter().enumerate() {
            dir.write(&format!("{seed}/{at}.yaml"), object.to_string());
        }
    }
    let run = |alone: bool, args: &[&str]| {
        let cpcap = env!("CARGO_BIN_EXE_cpcap");
        let mut command = if alone {
            let mut command = Command::new("taskset");
            command.args(["-c", "0", cpcap]);
            command
        } else {
            Command::new(cpcap)
        };
        let output = command
            .args(args)
            .args(["--now", "2026-11-27T00:00:00Z"])
            .current_dir(dir.path())
            .output()
            .unwrap();
        assert!(!output.stdout.is_empty(), "{}", String::from_utf8_lossy(&output.stderr));
        (output.status.code(), String::from_utf8_lossy(&output.stdout).into_owned())
    };
    for args in [&["lint", ".", "-f", "json"][..], &["lint", "."], &["maintain", ".", "-f", "json"]]
    {
        assert!(run(true, args) == run(false, args), "{args:?}");
    }
}

#[test]
fn render_prints_equivalent_yaml_and_json() {
    let rendered = AtomicUsize::new(0);
    check_in_parallel(&seeds(600, 30), |seed| {
        let objects = objects(*seed);
        let dir = Dir::with(&[("x.yaml", &lines(&objects))]);
        let [yaml, json] =
            ["yaml", "json"].map(|form| dir.run(&["render", "x.yaml", "-f", form]).stdout);
        if yaml.is_empty() {
            return;
        }
        let read = cpcap_base::yaml::read(&yaml);
        let values: Vec<Value> = read
            .iter()
            .map(|document| {
                assert!(
                    document.problems.is_empty(),
                    "seed {seed}: {:?}\n{yaml}",
                    document.problems
                );
                document.tree.to_json(document.tree.root().unwrap())
            })
            .collect();
        let json: Value = serde_json::from_str(&json)
            .unwrap_or_else(|error| panic!("seed {seed}: {error}\n{json}"));
        let others = match json.get("items").or(Some(&json)) {
            Some(Value::Array(items)) => items.clone(),
            _ => vec![json.clone()],
        };
        assert_eq!(values, others, "seed {seed}\n{}", lines(&objects));
        rendered.fetch_add(1, Ordering::Relaxed);
    });
    let rendered = rendered.into_inner();
    println!("{rendered} answers of render");
    assert!(rendered > if recorded::all_cases() { 500 } else { 5 });
}

/// Resolving a resolved Shoot changes nothing.
#[test]
fn resolve_is_idempotent() {
    let written = AtomicUsize::new(0);
    check_in_parallel(&seeds(600, 30), |seed| {
        let objects = objects(*seed);
        let dir = Dir::with(&[
            ("profiles.yaml", &lines(&objects[..2])),
            ("shoot.yaml", &objects[2].to_string()),
        ]);
        // Most generated profiles have errors, but an export is taken as accepted.
        let first = dir.run(&["resolve", "shoot.yaml", "--stored", "profiles.yaml", "--print"]);
        if first.stdout.is_empty() {
            return;
        }
        dir.write("again.yaml", &first.stdout);
        let second = dir.run(&["resolve", "again.yaml", "--stored", "profiles.yaml", "--print"]);
        assert_eq!(
            (second.exit.code(), &second.stdout),
            (first.exit.code(), &first.stdout),
            "seed {seed}\n{}",
            lines(&objects)
        );
        written.fetch_add(1, Ordering::Relaxed);
    });
    let written = written.into_inner();
    println!("{written} answers of resolve");
    assert!(written > if recorded::all_cases() { 300 } else { 5 });
}

/// Migration is idempotent and introduces no errors.
#[test]
fn migrate_is_idempotent() {
    let migrated = AtomicUsize::new(0);
    // Most generated profiles are invalid, and `migrate` refuses those.
    check_in_parallel(&seeds(2_500, 60), |seed| {
        let objects = objects(*seed);
        let dir = Dir::with(&[("x.yaml", &objects[0].to_string())]);
        let first = dir.run(&["migrate", "x.yaml"]);
        if first.stdout.is_empty() || first.exit.code() > 1 {
            return;
        }
        dir.write("again.yaml", &first.stdout);
        let errors = |file: &str| -> BTreeSet<String> {
            let all = findings(&dir, &[file]);
            let errors = all.iter().filter(|finding| finding["severity"] == "error");
            errors.map(|finding| finding["rule"].to_string()).collect()
        };
        // An empty output would mean that `migrate` rejects its own output.
        let second = dir.run(&["migrate", "again.yaml"]);
        assert_eq!(
            (second.exit.code(), &second.stdout),
            (0, &first.stdout),
            "seed {seed}: {}\n{}",
            objects[0],
            second.stderr
        );
        let before = errors("x.yaml");
        let after = errors("again.yaml");
        assert!(
            after.is_subset(&before),
            "seed {seed}: {before:?} {after:?}\n{}\n{}",
            objects[0],
            first.stdout
        );
        migrated.fetch_add(1, Ordering::Relaxed);
    });
    let migrated = migrated.into_inner();
    println!("{migrated} answers of migrate");
    assert!(migrated > if recorded::all_cases() { 150 } else { 3 });
}
