//! `cpcap check`, landscapes and git. Transcripts that need no renderer are in `testdata/cases/check`.

mod agreement;
mod argo_cd;
mod chart_dependencies;
mod compared_ciphertext;
#[cfg(unix)]
mod confinement;
mod copies;
mod edits;
mod field_mutation;
#[cfg(unix)]
mod filtered_files;
mod first_lines;
mod flux;
mod flux_builds;
mod flux_instance;
#[cfg(unix)]
mod flux_recording;
mod formats;
#[cfg(unix)]
mod git_processes;
#[cfg(unix)]
mod git_trees;
mod helm_features;
mod helm_fleet;
mod image_lists;
mod layouts;
mod missing_profile;
mod mixed_repository;
mod moved_secrets;
mod moved_target;
mod moved_values;
mod mutation;
mod other_tools;
#[cfg(unix)]
mod path_spellings;
mod project_entries;
mod provider_lists;
mod published_reports;
mod reference_mutation;
mod removals;
mod render_counts;
mod renderer_errors;
#[cfg(unix)]
mod renderers;
mod respelling;
mod scope;
mod secrets;
mod shared_fields;
mod sibling_profiles;
mod siblings;
mod size_limit;
mod sources;
#[cfg(unix)]
mod template_mutation;
mod units;
mod unknown_values;
mod unlisted_values;
mod warnings;
mod without_shoots;

use std::collections::BTreeSet;

use serde_json::Value;

use crate::common::{Dir, root};

fn fixture(name: &str) -> String {
    std::fs::read_to_string(root().join("testdata/cases/rendered/check").join(name)).unwrap()
}

fn git(dir: &Dir, args: &[&str]) {
    crate::support::git(dir.path(), args);
}

/// Commits all files to `main`, creating the repository if necessary.
fn commit(dir: &Dir) {
    if !dir.path().join(".git").exists() {
        git(dir, &["init", "-q", "-b", "main"]);
    }
    git(dir, &["add", "-A"]);
    git(dir, &["commit", "-qm", "Update"]);
}

/// Runs `cpcap check --base main`, and returns the rules and risks that fail it.
fn failures(dir: &Dir) -> BTreeSet<String> {
    failures_with(dir, &["--base", "main"])
}

fn failures_with(dir: &Dir, args: &[&str]) -> BTreeSet<String> {
    let ran = dir.run(&[&["check", "--format", "json"], args].concat());
    let report: Value = serde_json::from_str(&ran.stdout).expect(&ran.stderr);
    let failing =
        report["findings"].as_array().unwrap().iter().filter(|finding| finding["fails"] == true);
    let names: BTreeSet<String> = failing
        .map(|finding| finding["risk"].as_str().or(finding["rule"].as_str()).unwrap().to_owned())
        .collect();
    assert_eq!(ran.exit.code(), u8::from(!names.is_empty()));
    names
}

/// Runs `cpcap check`, and returns its output as one line.
fn report_with(dir: &Dir, args: &[&str]) -> String {
    let ran = dir.run(&[&["check"], args].concat());
    format!("{} {}", ran.stdout, ran.stderr).split_whitespace().collect::<Vec<_>>().join(" ")
}

#[track_caller]
fn assert_report(dir: &Dir, args: &[&str], start: &str, part: &str) {
    let report = report_with(dir, args);
    assert!(report.starts_with(start) && report.contains(part), "{report}");
}

#[track_caller]
fn replace_in(dir: &Dir, file: &str, old: &str, new: &str) {
    let text = std::fs::read_to_string(dir.path().join(file)).unwrap();
    assert!(text.contains(old), "{file} lacks {old}");
    dir.write(file, text.replace(old, new));
}

/// Commits a profile, a Shoot and `others`.
fn plain_repository(others: &[(&str, &str)]) -> Dir {
    let dir = Dir::with(others);
    for name in ["profile.yaml", "shoot.yaml"] {
        dir.write(name, fixture(name));
    }
    commit(&dir);
    dir
}

/// Creates a repository whose work tree replaces a Kubernetes version in use.
pub(crate) fn rejected_change() -> Dir {
    let profile = fixture("profile.yaml");
    let dir = Dir::with(&[("profile.yaml", &profile), ("shoot.yaml", &fixture("shoot.yaml"))]);
    commit(&dir);
    dir.write("profile.yaml", profile.replace("1.32.9", "1.32.10"));
    dir
}

#[test]
fn json_output_matches_its_schema() {
    let dir = rejected_change();
    let json = |args: &[&str]| serde_json::from_str::<Value>(&dir.run(args).stdout).unwrap();
    let report = json(&["check", "-f", "json"]);
    assert_eq!(report["verdict"], "failed");
    jsonschema::validate(&json(&["schema", "check"]), &report).unwrap();
}

#[test]
fn diff_names_an_unrendered_patch_in_every_format() {
    let profile = fixture("profile.yaml");
    let kustomization = "resources: [profile.yaml]\npatches: [{path: versions.yaml}]\n";
    let dir = Dir::with(&[
        ("profile.yaml", &profile),
        ("versions.yaml", &profile),
        ("kustomization.yaml", kustomization),
    ]);
    commit(&dir);
    dir.write("versions.yaml", profile.replace("1.32.9", "1.32.10"));
    for format in crate::common::formats("diff") {
        let ran = dir.run_with(&["diff", "--git", "HEAD", "-f", &format], "", &[("PATH", "none")]);
        assert_eq!(ran.exit.code(), 2, "{format}");
        assert!(ran.stdout.contains("versions.yaml can affect Gardener objects"), "{}", ran.stdout);
    }
}
