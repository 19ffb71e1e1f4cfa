//! Compares cpcap with the output of `tools/record`: that in `testdata/conformance/releases`, or
//! the directory that `CPCAP_UPSTREAM` names.

mod bindings;
mod differences;
mod facts;
mod fleets;
mod hashes;
mod requests;

use std::path::PathBuf;

use serde_json::{Value, json};

use crate::common::{Dir, recorded, root};

fn fresh_recording() -> Option<PathBuf> {
    std::env::var_os("CPCAP_UPSTREAM").map(PathBuf::from)
}

fn releases_directory() -> PathBuf {
    root().join("testdata/conformance/releases")
}

/// One directory per release.
fn saved_recordings() -> Vec<PathBuf> {
    let entries = std::fs::read_dir(releases_directory()).unwrap();
    entries.map(|entry| entry.unwrap().path()).filter(|path| path.is_dir()).collect()
}

fn recordings() -> Vec<PathBuf> {
    fresh_recording().map_or_else(saved_recordings, |directory| vec![directory])
}

/// The lines of a file in all recordings that have it.
fn read_cases(name: &str) -> Vec<Value> {
    let cases: Vec<Value> =
        recordings().iter().flat_map(|directory| recorded::read_lines(directory, name)).collect();
    assert!(!cases.is_empty(), "no recording has {name}");
    cases
}

fn sampling_step() -> usize {
    if fresh_recording().is_some() { 1 } else { recorded::step(9) }
}

/// Returns the JSON output of a command for the release and the feature gates of a case.
fn run_for_release(dir: &Dir, args: &[&str], case: &Value) -> Value {
    let config = json!({"gardener-version": case["gardener"], "feature-gates": case["gates"]});
    dir.write(".cpcap.yaml", config.to_string());
    let ran = dir.run(&[args, &["--format=json"]].concat());
    serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{}: {}", case["id"], ran.stderr))
}

fn text<'a>(value: &'a Value, key: &str) -> &'a str {
    value[key].as_str().unwrap_or_default()
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

fn assert_none(differences: &[String]) {
    assert!(
        differences.is_empty(),
        "{}\n{} differences",
        differences.join("\n"),
        differences.len()
    );
}
