//! Compares verdicts with what Flux does (`testdata/conformance/deployers/flux.jsonl.zst`). The cases
//! are sampled unless `CPCAP_ALL_CASES=1` is set.

use std::fs;
use std::os::unix::fs::symlink;

use serde_json::Value;

use super::{commit, git};
use crate::common::{Dir, recorded};

const MAX_UNKNOWN_PERCENT: usize = 12;

#[derive(Debug, PartialEq)]
enum Agreement {
    Right,
    Unknown,
    FalsePass,
    FalseError,
}

fn commit_files(dir: &Dir, files: &Value) {
    for (name, content) in files.as_object().unwrap() {
        let path = dir.path().join(name);
        if path.symlink_metadata().is_ok() {
            fs::remove_file(&path).unwrap();
        }
        if let Some(target) = content["symlink"].as_str() {
            symlink(target, &path).unwrap();
        } else if let Some(text) = content.as_str() {
            dir.write(name, text);
        }
    }
    commit(dir);
}

fn compare(case: &Value) -> Agreement {
    let strings = |key: &str| {
        let items = case[key].as_array().into_iter().flatten();
        items.map(|item| item.as_str().unwrap()).collect::<Vec<_>>()
    };
    let dir = Dir::with(&[]);
    commit_files(&dir, &case["base"]);
    for name in strings("refs") {
        git(&dir, &["update-ref", name, "HEAD"]);
    }
    git(&dir, &["checkout", "-qb", "change"]);
    commit_files(&dir, &case["change"]);
    let args = ["check", "--base", "main", "--now", "2026-12-26T00:00:00Z", "--format", "json"];
    let ran = dir.run(&[&args[..], &strings("args")].concat());
    let is_harmless = case["expected"] == "pass";
    let has_error = || {
        let report: Value = serde_json::from_str(&ran.stdout).unwrap();
        report["findings"]
            .as_array()
            .unwrap()
            .iter()
            .any(|finding| finding["fails"] == true && finding["category"] != "unknown")
    };
    match ran.exit.code() {
        0 if is_harmless => Agreement::Right,
        0 => Agreement::FalsePass,
        2 if case["builds"] == false => Agreement::Right,
        2 => Agreement::Unknown,
        _ if !has_error() => Agreement::Unknown,
        _ if is_harmless => Agreement::FalseError,
        _ => Agreement::Right,
    }
}

#[test]
#[ignore = "requires helm and kustomize"]
fn no_verdict_contradicts_flux_and_few_are_unknown() {
    let cases = recorded::repository_cases("deployers/flux");
    assert!(cases.len() > 100, "{}", cases.len());
    let mut unknown = Vec::new();
    let mut wrong = Vec::new();
    let sample: Vec<&Value> = cases.iter().step_by(recorded::step(7)).collect();
    for case in &sample {
        match compare(case) {
            Agreement::Right => {}
            Agreement::Unknown => unknown.push(&case["id"]),
            result => wrong.push(format!("{result:?} {}: {}", case["id"], case["why"])),
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    assert!(unknown.len() * 100 <= MAX_UNKNOWN_PERCENT * sample.len(), "{unknown:?}");
}
