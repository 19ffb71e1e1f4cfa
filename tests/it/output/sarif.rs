//! The SARIF requirements of GitHub code scanning.

use serde_json::Value;

use crate::common::{Dir, git, root};

const HEADER: &str =
    "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: {name: p}\nspec:\n";

/// Returns the SARIF run and stderr.
fn lint(manifest: &str) -> (Value, String) {
    let dir = Dir::with(&[("p.yaml", manifest)]);
    let ran = dir.run(&["lint", "p.yaml", "--select", "schema", "-f", "sarif"]);
    let mut log: Value = serde_json::from_str(&ran.stdout).unwrap();
    (log["runs"][0].take(), ran.stderr)
}

#[test]
fn line_hash_depends_on_content_but_not_on_position_or_line_endings() {
    let hash = |manifest: &str| {
        let (run, _) = lint(manifest);
        let fingerprints = &run["results"][0]["partialFingerprints"];
        fingerprints["primaryLocationLineHash"].as_str().unwrap().to_owned()
    };
    let manifest = format!("{HEADER}  bogus: 1\n");
    assert_eq!(hash(&manifest), hash(&format!("# moved\n{manifest}").replace('\n', "\r\n")));
    assert_ne!(hash(&manifest), hash(&manifest.replace("bogus", "other")));
}

#[test]
fn messages_contain_no_placeholders_or_links() {
    let (run, _) = lint(&format!("{HEADER}  \"{{0}} [a](b)\": 1\n"));
    let text = run["results"][0]["message"]["text"].as_str().unwrap();
    assert!(text.contains("{{0}} [a] (b)") && !text.contains("]("), "{text}");
}

#[test]
#[ignore = "slow in a debug build"]
fn results_above_the_limit_are_dropped_least_severe_first() {
    let warning = "  machineTypes: [{name: m, cpu: 1, gpu: 0, memory: 1}]\n";
    let errors = "  - 1\n".repeat(25_000);
    let (run, stderr) = lint(&format!("{HEADER}{warning}  regions:\n{errors}"));
    let results = run["results"].as_array().unwrap();
    assert_eq!(results.len(), 25_000);
    assert!(results.iter().all(|result| result["level"] == "error"));
    let expected = "SARIF output is limited to the 25000 most severe of 25001 findings, because \
                    GitHub rejects larger files; use --format json for all";
    assert_eq!(run["invocations"][0]["toolExecutionNotifications"][0]["message"]["text"], expected);
    assert!(stderr.contains(expected), "{stderr}");
}

#[test]
fn check_declares_the_codes_that_it_reports() {
    let profile = |zones: &str| format!("{HEADER}  regions: [{{name: eu, zones: {zones}}}]\n");
    let dir = Dir::with(&[("p.yaml", profile("[{name: a}, {name: b}]").as_str())]);
    for args in [&["init", "-qb", "main"][..], &["add", "-A"], &["commit", "-qm", "Base"]] {
        git(dir.path(), args);
    }
    dir.write("p.yaml", profile("[{name: a}]"));
    dir.write(".cpcap.yaml", "check: {forced-upgrade-days: 3}\n");
    let ran = dir.run(&["check", "--base", "main", "-f", "sarif"]);
    let log: Value = serde_json::from_str(&ran.stdout).unwrap();
    let run = &log["runs"][0];
    let results = run["results"].as_array().unwrap();
    assert!(results.iter().any(|result| result["ruleId"] == "check/policy-changed"));
    for result in results {
        let rule = &run["tool"]["driver"]["rules"][result["ruleIndex"].as_u64().unwrap() as usize];
        assert_eq!(rule["id"], result["ruleId"]);
        assert!(rule["shortDescription"]["text"].is_string() && rule["help"]["text"].is_string());
    }
}

/// A code without a description is still declared, but only with a general text.
#[test]
fn every_code_in_the_source_has_a_description() {
    let table =
        std::fs::read_to_string(root().join("crates/output/src/findings/codes.rs")).unwrap();
    for file in crate::common::source_files() {
        let text = std::fs::read_to_string(&file).unwrap();
        for literal in text.split('"') {
            let name = literal.strip_prefix("check/").or(literal.strip_prefix("input/"));
            let is_code = name.is_some_and(|name| {
                !name.is_empty()
                    && name.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'-')
            });
            assert!(!is_code || table.contains(&format!("\"{literal}\"")), "{literal} in {file:?}");
        }
    }
}
