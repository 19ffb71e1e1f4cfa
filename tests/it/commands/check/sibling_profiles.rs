//! The children of a profile share work, but each keeps the results of its own overrides.

use serde_json::Value;

use super::{commit, fixture};
use crate::common::Dir;

const CHILDREN: [(&str, &str); 4] = [
    ("a", "kubernetes: {versions: [{version: 1.32.9, expirationDate: '2099-01-01T00:00:00Z'}]}"),
    ("b", "limits: {maxNodesTotal: 100}"),
    (
        "c",
        "machineImages: [{name: gardenlinux, versions: [{version: 2.0.0, expirationDate: '2099-01-01T00:00:00Z'}]}]",
    ),
    ("d", "kubernetes: {versions: [{version: 1.32.9, expirationDate: '2098-01-01T00:00:00Z'}]}"),
];

/// Lets a version of the parent expire within days. Each child is a project and its overrides.
fn prepare_expiration(version: &str, children: &[(&str, &str)]) -> Dir {
    let dir = Dir::new();
    let profile = fixture("profile.yaml");
    dir.write("profile.yaml", &profile);
    for (project, overrides) in children {
        let shoot = fixture("shoot.yaml")
            .replace("garden-shop", &format!("garden-{project}"))
            .replace("kind: CloudProfile, name: aws", "kind: NamespacedCloudProfile, name: own");
        dir.write(
            &format!("{project}.yaml"),
            format!(
                "apiVersion: core.gardener.cloud/v1beta1\nkind: NamespacedCloudProfile\n\
             metadata: {{name: own, namespace: garden-{project}}}\nspec:\n  \
             parent: {{kind: CloudProfile, name: aws}}\n  {overrides}\n---\n{shoot}"
            ),
        );
    }
    commit(&dir);
    let expiring = format!("{version}, expirationDate: '2026-12-01T00:00:00Z'}}");
    dir.write("profile.yaml", profile.replace(&format!("{version}}}"), &expiring));
    dir
}

/// Returns the Shoots that fail the check.
fn list_shoots_at_risk(version: &str) -> Vec<String> {
    let dir = prepare_expiration(version, &CHILDREN);
    let ran = dir.run(&["check", "--base", "main", "--now", "2026-11-27", "--format", "json"]);
    let report: Value = ran.stdout.parse().unwrap();
    let mut shoots: Vec<String> = report["findings"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|finding| finding["category"] == "risk" && finding["fails"] == true)
        .flat_map(|finding| finding["shoots"].as_array().unwrap())
        .map(|shoot| shoot.as_str().unwrap().to_owned())
        .collect();
    shoots.sort_unstable();
    shoots.dedup();
    shoots
}

#[test]
fn an_extended_kubernetes_version_protects_only_its_project() {
    assert_eq!(list_shoots_at_risk("1.32.9"), ["garden-b/web", "garden-c/web"]);
}

#[test]
fn an_extended_image_version_protects_only_its_project() {
    assert_eq!(list_shoots_at_risk("2.0.0"), ["garden-a/web", "garden-b/web", "garden-d/web"]);
}

/// Children share a merge only if their specs have the same text, so other quotes prevent that.
#[test]
fn sharing_a_merge_changes_no_report() {
    for (_, overrides) in [CHILDREN[0], CHILDREN[2]] {
        let requoted = overrides.replace('\'', "\"");
        for version in ["1.32.9", "2.0.0"] {
            let shared = prepare_expiration(version, &[("a", overrides), ("longer", overrides)]);
            let separate = prepare_expiration(version, &[("a", overrides), ("longer", &requoted)]);
            for command in
                [&["check", "--base=main", "--expand"][..], &["maintain", ".", "--format=json"]]
            {
                let report = shared.run(command).stdout;
                assert!(report.contains(version), "{report}");
                assert_eq!(report, separate.run(command).stdout);
            }
        }
    }
}
