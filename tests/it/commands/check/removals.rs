//! Removed landscapes, and the locations of removals.

use std::fs;

use super::copies::export;
use super::failures;
use super::sources::{repository, shoot};
use crate::common::Dir;

fn check(dir: &Dir) -> String {
    dir.run(&["check", "--base", "main"]).stdout
}

#[test]
fn the_objects_of_a_removed_landscape_are_deleted_unless_they_remain() {
    let kept = "check: {protect: {shoots: [garden-shop/*]}}
landscapes:
- {name: dev, sources: [{path: garden}]}
";
    let config = format!(
        "{kept}- {{name: live, stored: live.yaml, sources: [{{path: garden/profile.yaml}}, {{path: live}}]}}"
    );
    let web = shoot("1.33.4");
    let dir = repository(&[
        (".cpcap.yaml", &config),
        ("live/web.yaml", &web),
        ("live.yaml", &export(&web)),
    ]);
    dir.write(".cpcap.yaml", kept);
    assert!(failures(&dir).is_empty());

    // The Shoot of the same name in `dev` is another one, and the export is that of the base.
    for file in ["live/web.yaml", "live.yaml"] {
        fs::remove_file(dir.path().join(file)).unwrap();
    }
    assert_eq!(Vec::from_iter(failures(&dir)), ["deletionRejected", "shootRemoved"]);
}

#[test]
fn a_shoot_may_move_out_of_a_removed_landscape() {
    let kept = "landscapes:\n- {name: dev, sources: [{path: garden}]}\n";
    let config = format!("{kept}- {{name: old, sources: [{{path: old}}]}}");
    let api = shoot("1.33.4").replace("name: web", "name: api");
    let dir = repository(&[(".cpcap.yaml", &config), ("old/api.yaml", &api)]);
    dir.write(".cpcap.yaml", kept);
    fs::rename(dir.path().join("old/api.yaml"), dir.path().join("garden/api.yaml")).unwrap();
    let report = check(&dir);
    assert!(report.contains("its objects are not compared"), "{report}");
}

#[test]
fn a_removed_pool_is_located_in_the_manifest() {
    let web = shoot("1.33.4");
    let pool = &web[web.find("    - name: main").unwrap()..];
    let both = format!("{web}{}", pool.replace("main", "batch"));
    let dir = repository(&[
        (".cpcap.yaml", "stored: live.yaml"),
        ("garden/web.yaml", &both),
        ("live.yaml", &export(&both)),
    ]);
    dir.write("garden/web.yaml", &web);
    let report = check(&dir);
    assert!(report.contains("with gardenlinux 2.0.0 (garden/web.yaml:"), "{report}");
    assert!(!report.contains("(live.yaml:"), "{report}");
}

#[test]
fn a_dropped_override_is_located_in_the_namespaced_profile() {
    let own = "apiVersion: core.gardener.cloud/v1beta1
kind: NamespacedCloudProfile
metadata: {name: own, namespace: garden-shop}
spec:
  parent: {kind: CloudProfile, name: aws}
";
    let extended = format!(
        "{own}  kubernetes:\n    versions:\n    - {{version: 1.32.9, expirationDate: \"2099-01-01T00:00:00Z\"}}\n"
    );
    let dir = repository(&[("garden/own.yaml", &extended)]);
    dir.write("garden/own.yaml", own);
    let report = check(&dir);
    assert!(report.contains("garden/own.yaml:5"), "{report}");
    assert!(!report.contains("garden/profile.yaml"), "{report}");
}

#[test]
#[ignore = "requires kustomize"]
fn an_unlisted_shoot_is_located_in_the_kustomization() {
    let kustomization = "resources:\n- web.yaml\n- profile.yaml\n";
    let dir = repository(&[("garden/kustomization.yaml", kustomization)]);
    dir.write("garden/kustomization.yaml", kustomization.replace("- web.yaml\n", ""));
    let report = check(&dir);
    assert!(
        report.contains("removed Shoot garden-shop/web (garden/kustomization.yaml:2"),
        "{report}"
    );
}
