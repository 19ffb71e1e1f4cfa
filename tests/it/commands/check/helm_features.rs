//! Hooks, `lookup` and the state of a release get no tick and no false rejection.

use super::{assert_report, commit, fixture, replace_in};
use crate::common::Dir;

const TEMPLATE: &str = "chart/templates/shoot.yaml";
const HELPERS: &str =
    r#"{{ define "version" }}{{ lookup "v1" "ConfigMap" "a" "b" | dig "v" "1.32.9" }}{{ end }}"#;
const SECRET: &str =
    r#"{apiVersion: v1, kind: Secret, metadata: {name: "{{ include "version" . }}"}}"#;
const STORED: [&str; 2] = ["--stored", "live.yaml"];

/// Resizes a Shoot whose template has `new` in place of `old`, and which runs a later version.
fn resize(old: &str, new: &str) -> Dir {
    let shoot = fixture("shoot.yaml");
    let dir = Dir::with(&[
        (".cpcap.yaml", "landscapes: [{name: a, sources: [path: p.yaml, helm: {chart: chart}]}]"),
        (".gitignore", "live.yaml"),
        ("live.yaml", &shoot.replace("1.32.9", "1.33.4")),
        ("p.yaml", &fixture("profile.yaml")),
        ("chart/Chart.yaml", "{apiVersion: v2, name: shoot, version: 1.0.0}"),
        ("chart/values.yaml", "version: '{{ include `version` . }}'"),
        ("chart/templates/_helpers.tpl", HELPERS),
        ("chart/templates/secret.yaml", SECRET),
        (TEMPLATE, &shoot.replace(old, new)),
    ]);
    commit(&dir);
    replace_in(&dir, TEMPLATE, "maximum: 2", "maximum: 3");
    dir
}

#[test]
#[ignore = "requires helm"]
fn a_value_from_the_cluster_is_named_and_keeps_its_live_value() {
    for (version, name) in [
        ("{{ include `version` . }} ", "`lookup`"),
        ("{{ tpl .Values.version . }} ", "`lookup`"),
        ("{{ if $.Release.IsInstall }}1.32.9{{ end }} ", "`.Release.IsInstall`"),
        ("{{ ternary `` `1.32.9` .Release.IsUpgrade }} ", "`.Release.IsUpgrade`"),
    ] {
        let dir = resize("1.32.9", version);
        assert_report(&dir, &[], "? Passed", name);
        assert_report(&dir, &STORED, "? Passed", name);
        assert_eq!(dir.run(&["lint", "--stored", "live.yaml"]).exit.code(), 0);
        replace_in(&dir, TEMPLATE, "minimum: 1", "minimum: 4");
        assert_report(&dir, &STORED, "✗", "rule: shoot/bad-node-count");
        commit(&dir);
        dir.write("chart/README.md", "A chart");
        assert_report(&dir, &[], "✓", "");
    }
}

#[test]
#[ignore = "requires helm"]
fn a_condition_that_hides_a_whole_shoot_is_named() {
    let dir = resize("apiVersion: core", "{{ if .Release.IsUpgrade }}\napiVersion: core");
    let template = std::fs::read_to_string(dir.path().join(TEMPLATE)).unwrap();
    dir.write(TEMPLATE, template + "{{ end }}\n");
    commit(&dir);
    replace_in(&dir, TEMPLATE, "maximum: 3", "maximum: 4");
    assert_report(&dir, &[], "? Passed", "`.Release.IsUpgrade`");
}

#[test]
#[ignore = "requires helm"]
fn a_lookup_that_no_gardener_object_evaluates_changes_nothing() {
    for version in ["1.32.9", "1.32.9{{ if .Values.no }}{{ include `version` . }}{{ end }} "] {
        let dir = resize("1.32.9", version);
        assert_report(&dir, &[], "✓", "resizes");
        assert_report(&dir, &STORED, "✗", "1.33.4");
    }
}

#[test]
#[ignore = "requires helm"]
fn a_value_that_only_a_lookup_supplies_is_unknown() {
    let dir =
        resize("region: eu-west-1", "region: {{ lookup `v1` `Secret` `a` `b` | dig `r` `` }}");
    assert_report(&dir, &[], "✗ Failed: missing input", "may depend on `lookup`");
    assert_report(&dir, &STORED, "? Passed", "`lookup`");
}

#[test]
#[ignore = "requires helm"]
fn a_hook_is_named_when_it_changes() {
    let dir = resize("name: web", "name: web\n  annotations: {helm.sh/hook: post-install}");
    assert_report(&dir, &[], "! Passed", "Helm hook");
    assert_report(
        &dir,
        &STORED,
        "✗ Failed: missing input: for Shoot garden-shop/web, the update is invalid, but Helm may not update a hook",
        "may not send this update",
    );
    commit(&dir);
    replace_in(&dir, "chart/Chart.yaml", "1.0.0", "1.0.1");
    assert_report(&dir, &[], "✓", "");
}
