//! A release exceeds the size budget. Its profile is too large for a transcript.

use crate::common::{Dir, git};

fn build_profile(versions: usize) -> String {
    let padding = "x".repeat(100_000);
    let numbers: Vec<_> = (0..versions).map(|minor| format!("{{version: 1.{minor}.0}}")).collect();
    let images = vec![padding; versions].join(", ");
    format!(
        "apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {{name: demo}}
spec:
  type: example
  kubernetes: {{versions: [{{version: 1.34.2}}]}}
  machineTypes: [{{name: large, cpu: '2', gpu: '0', memory: 8Gi}}]
  regions: [{{name: eu}}]
  machineImages: [{{name: linux, versions: [{}]}}]
  providerConfig: {{images: [{images}]}}
",
        numbers.join(", ")
    )
}

#[test]
#[ignore = "slow sweep"]
fn the_first_line_names_the_size_limit() {
    let dir = Dir::with(&[("profile.yaml", &build_profile(12))]);
    git(dir.path(), &["init", "-q", "-b", "main"]);
    git(dir.path(), &["add", "-A"]);
    git(dir.path(), &["commit", "-qm", "Base"]);
    for (versions, sign) in [(13, '!'), (17, '✗')] {
        dir.write("profile.yaml", build_profile(versions));
        let report = dir.run(&["check", "--base=main", "--apply-mode=replace"]).stdout;
        let first = report.split("\n\n").next().unwrap();
        assert!(first.starts_with(sign) && first.contains("etcd"), "{first}");
    }
}
