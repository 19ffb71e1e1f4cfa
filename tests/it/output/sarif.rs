//! The SARIF requirements of GitHub code scanning.

use serde_json::Value;

use crate::common::Dir;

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
        fingerprints["primaryLocationLineHash"]
            .as_str()
            .unwrap()
            .to_owned()
    };
    let manifest = format!("{HEADER}  bogus: 1\n");
    assert_eq!(
        hash(&manifest),
        hash(&format!("# moved\n{manifest}").replace('\n', "\r\n"))
    );
    assert_ne!(hash(&manifest), hash(&manifest.replace("bogus", "other")));
}

#[test]
fn messages_contain_no_placeholders_or_links() {
    let (run, _) = lint(&format!("{HEADER}  \"{{0}} [a](b)\": 1\n"));
    let text = run["results"][0]["message"]["text"].as_str().unwrap();
    assert!(
        text.contains("{{0}} [a] (b)") && !text.contains("]("),
        "{text}"
    );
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
    assert_eq!(
        run["invocations"][0]["toolExecutionNotifications"][0]["message"]["text"],
        expected
    );
    assert!(stderr.contains(expected), "{stderr}");
}
