//! The `sync` of a FluxInstance has the effect of a bootstrapped root Kustomization.

use serde_json::{Value, json};

use super::{assert_report, commit, failures, fixture, git, replace_in};
use crate::common::Dir;

fn repository(file: &str, patches: &Value) -> Dir {
    let sync = json!({"kind": "GitRepository", "url": "https://git.example/a", "ref": "refs/heads/main", "path": "live"});
    let instance = json!({
        "apiVersion": "fluxcd.controlplane.io/v1",
        "kind": "FluxInstance",
        "metadata": {"name": "flux", "namespace": "flux-system"},
        "spec": {"sync": sync, "kustomize": {"patches": patches}},
    });
    let dir = Dir::with(&[
        (file, &instance.to_string()),
        ("live/profile.yaml", &fixture("profile.yaml")),
        ("live/shoot.yaml", &fixture("shoot.yaml")),
        ("next/namespace.yaml", "{apiVersion: v1, kind: Namespace, metadata: {name: a}}"),
    ]);
    commit(&dir);
    dir
}

#[test]
fn the_synced_path_is_one_unit() {
    for file in ["live/flux.yaml", "install/flux.yaml"] {
        let dir = repository(file, &Value::Null);
        replace_in(&dir, "live/profile.yaml", "m4.large", "m6.large");
        replace_in(&dir, "live/shoot.yaml", "m5.large", "m6.large");
        assert!(failures(&dir).contains("change/dry-run-order"), "{file}");
        commit(&dir);
        replace_in(&dir, file, "heads/main", "heads/next");
        assert_report(&dir, &[], "✗", "changes where the GitRepository `flux-system` points");
        commit(&dir);
        replace_in(&dir, file, "live", "next");
        assert_report(&dir, &[], "!", "tries to delete");
    }
}

#[test]
fn a_patch_for_the_root_is_applied_or_reported() {
    for (kind, patch, start, part) in [
        ("Deployment", "[{op: remove, path: /spec/template/x}]", "✓", "resizes"),
        (
            "Kustomization",
            "[{op: add, path: /spec/decryption, value: {provider: sops}}]",
            "✓",
            "resizes",
        ),
        ("Kustomization", "spec: {suspend: true}", "!", "is suspended"),
        ("Kustomization", "[{op: remove, path: /spec/path}]", "✗", "kustomize"),
    ] {
        let dir =
            repository("live/flux.yaml", &json!([{"target": {"kind": kind}, "patch": patch}]));
        replace_in(&dir, "live/shoot.yaml", "maximum: 2", "maximum: 3");
        assert_report(&dir, &[], start, part);
    }
}

#[test]
fn a_kustomization_that_leaves_the_synced_path_is_removed() {
    let dir = repository("live/flux.yaml", &Value::Null);
    let unit = json!({
        "apiVersion": "kustomize.toolkit.fluxcd.io/v1",
        "kind": "Kustomization",
        "metadata": {"name": "shoots", "namespace": "flux-system"},
        "spec": {"path": "next", "prune": true, "sourceRef": {"kind": "GitRepository", "name": "flux-system"}},
    });
    dir.write("live/unit.yaml", unit.to_string());
    git(&dir, &["mv", "live/shoot.yaml", "next"]);
    commit(&dir);
    git(&dir, &["mv", "live/unit.yaml", "."]);
    assert_report(&dir, &[], "!", "the change removes garden-shop/web");
}
