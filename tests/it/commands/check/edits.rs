//! Which lines of a change reach no rendered object, and which objects are defined twice.

use std::fs;

use serde_json::Value;

use super::sources::{CHART, repository, shoot};
use super::{commit, failures, git};
use crate::common::{Dir, files_below, root};

/// A file, a text in it, and its replacement. An empty text stands for a new file.
pub(super) type Edit<'a> = (&'a str, &'a str, &'a str);

pub(super) fn sample(layout: &str) -> Dir {
    let sample = root().join("testdata/fixtures/mutation").join(layout);
    let dir = Dir::new();
    for file in files_below(sample.to_str().unwrap()) {
        let name = file.strip_prefix(&sample).unwrap();
        dir.write(name.to_str().unwrap(), fs::read(&file).unwrap());
    }
    commit(&dir);
    dir
}

/// Makes the edits, runs the check, restores the repository, and returns the JSON report.
pub(super) fn check_edits(dir: &Dir, edits: &[Edit<'_>]) -> Value {
    for (file, old, new) in edits {
        let text = fs::read_to_string(dir.path().join(file)).unwrap_or_default();
        assert!(text.contains(old), "{file} lacks {old}");
        dir.write(file, text.replacen(old, new, 1));
    }
    let ran = dir.run(&["check", "--base", "main", "--format", "json"]);
    git(dir, &["reset", "-q", "--hard"]);
    git(dir, &["clean", "-qfd"]);
    serde_json::from_str(&ran.stdout).expect(&ran.stderr)
}

pub(super) fn messages<'r>(report: &'r Value, rule: &str) -> Vec<&'r str> {
    let findings =
        report["findings"].as_array().unwrap().iter().filter(|finding| finding["rule"] == rule);
    findings.map(|finding| finding["message"].as_str().unwrap()).collect()
}

pub(super) fn fails(report: &Value) -> bool {
    report["findings"].as_array().unwrap().iter().any(|finding| finding["fails"] == true)
}

#[track_caller]
fn assert_unrendered(dir: &Dir, edits: &[Edit<'_>], expected: &[&str]) {
    let report = check_edits(dir, edits);
    let found: Vec<&str> = messages(&report, "input/unrendered-edit")
        .into_iter()
        .map(|message| message.split(" changes").next().unwrap())
        .collect();
    assert_eq!(found, expected, "{edits:?}");
}

#[test]
#[ignore = "requires helm"]
fn edits_to_a_chart_are_traced_by_line() {
    const TEMPLATE: &str = "chart/templates/shoot.yaml";
    const DEFAULTS: &str = "chart/values.yaml";
    let dir = sample("helm");
    let live = (TEMPLATE, "minimum: 1", "minimum: 2");
    for (edits, expected) in [
        (
            &[live, (TEMPLATE, "location:", "locaton:")][..],
            &["the edit to line 26 of chart/templates/shoot.yaml"][..],
        ),
        (
            &[(TEMPLATE, "{{- end }}", "{{- end -}}")],
            &["the edit to line 27 of chart/templates/shoot.yaml"],
        ),
        (
            &[(TEMPLATE, "      location: UTC\n", "")],
            &["the removal at line 26 of chart/templates/shoot.yaml"],
        ),
        (
            &[(
                TEMPLATE,
                "  region: eu\n",
                "  region: eu\n  seedName: a\n{{- if .Values.x }}\n  dns: {}\n{{- end }}\n",
            )],
            &["the edit to line 12 of chart/templates/shoot.yaml"],
        ),
        (
            &[("live.yaml", "1.33.4\nmaximun: 5", "1.33.5\nmaximun: 6")],
            &["the edit to line 3 of live.yaml (`maximun`)"],
        ),
        (
            &[("live.yaml", "name: web\n", "name: web\npurpos: testing\n")],
            &["the edit to line 2 of live.yaml (`purpos`)"],
        ),
        (
            &[live, (DEFAULTS, "1.32.9", "1.33.5")],
            &["the edit to line 2 of chart/values.yaml (`version`)"],
        ),
        // Formatting.
        (
            &[
                (TEMPLATE, "region: eu", "region: \"eu\""),
                (
                    TEMPLATE,
                    "{{ .Values.bedtime | quote }}",
                    "{{.Values.bedtime|quote}} {{/* UTC */}}",
                ),
            ],
            &[],
        ),
        (
            &[
                ("live.yaml", "name: web\n", ""),
                ("live.yaml", "maximun: 5\n", "maximun: 5\nname: 'web'\n"),
            ],
            &[],
        ),
        // A value that is spelled out, moved to the values, or set in two places.
        (&[("live.yaml", "name: web\n", "name: web\nmaximum: 3\n")], &[]),
        (
            &[
                (TEMPLATE, "region: eu", "region: {{ .Values.region }}"),
                (DEFAULTS, "name:", "region: eu\nname:"),
            ],
            &[],
        ),
        (
            &[
                (DEFAULTS, "maximum: 3", "maximum: 4"),
                ("live.yaml", "name: web\n", "name: web\nmaximum: 4\n"),
            ],
            &[],
        ),
    ] {
        assert_unrendered(&dir, edits, expected);
    }
    git(&dir, &["mv", TEMPLATE, "chart/templates/cluster.yaml"]);
    assert_unrendered(&dir, &[], &[]);
}

#[test]
#[ignore = "requires helm"]
fn an_edit_that_reaches_any_landscape_is_rendered() {
    let dir = sample("helm");
    let config = fs::read_to_string(dir.path().join(".cpcap.yaml")).unwrap();
    let dev = config.replace("landscapes:\n", "").replace("live", "dev");
    dir.write(".cpcap.yaml", config + &dev);
    dir.write("dev.yaml", "sleeps: true\n");
    commit(&dir);
    dir.write("chart/values.yaml", "name: default\nversion: 1.32.9\nmaximum: 3\npurpose: evaluation\nsleeps: false\nbedtime: 0 21 * * 1\nteam: shop\n");
    for args in [&[][..], &["--landscape", "live"]] {
        let ran = dir.run(&[&["check", "--base", "main", "-f", "compact"], args].concat());
        assert!(ran.exit.code() == 0 && !ran.stdout.contains("unrendered-edit"), "{}", ran.stdout);
    }
}

#[test]
#[ignore = "requires helm and kustomize"]
fn patches_and_variables_without_effect_are_named() {
    let patch = "patches:\n- target: {kind: Shoot, name: wbe}\n  patch: '- {op: add, path: /spec/seedName, value: a}'\n";
    assert_unrendered(
        &sample("kustomize"),
        &[
            ("live/kustomization.yaml", "patches:\n", patch),
            ("base/web.yaml", "maximum: 3", "maximum: 4"),
        ],
        &["the edit to lines 5-6 of live/kustomization.yaml (`target`, `patch`)"],
    );
    let entry = "patches:\n- {path: purpose.yaml, target: {kind: Shoot, name: wbe}}\n";
    let patch = "apiVersion: core.gardener.cloud/v1beta1\nkind: Shoot\nmetadata: {name: any}\nspec: {purpose: testing}\n";
    assert_unrendered(
        &sample("kustomize"),
        &[("live/kustomization.yaml", "patches:\n", entry), ("live/purpose.yaml", "", patch)],
        &[
            "the edit to line 5 of live/kustomization.yaml (`path`, `target`)",
            "the edit to lines 1-4 of live/purpose.yaml (`metadata`, `spec`)",
        ],
    );
    assert_unrendered(
        &sample("flux"),
        &[(
            "cluster/flux.yaml",
            "\"4\"\n  UNUSED: text\n  DOMAIN: shop",
            "\"5\"\n  UNUSED: other\n  DOMAIN: store",
        )],
        &["the edit to line 7 of cluster/flux.yaml (`UNUSED`)"],
    );
}

#[test]
#[ignore = "requires helm"]
fn a_misspelled_key_is_found_although_another_landscape_has_its_value() {
    let template = shoot("{{ .Values.version }}")
        .replace("maximum: 2", "maximum: {{ .Values.maximum | default 2 }}");
    let config = "landscapes:
- {name: a, sources: [{path: garden/profile.yaml}, {helm: {chart: chart, values: [a.yaml]}}]}
- {name: b, sources: [{path: garden/profile.yaml}, {helm: {chart: chart, values: [b.yaml]}}]}";
    let dir = repository(&[
        (".cpcap.yaml", config),
        ("chart/Chart.yaml", CHART),
        ("chart/templates/shoot.yaml", &template),
        ("a.yaml", "version: 1.32.9\n"),
        ("b.yaml", "version: 1.32.9\n"),
    ]);
    let right = "1.33.4\nmaximum: 7";
    let wrong = "1.33.4\nmaximun: 7";
    let edits = [("a.yaml", "1.32.9", right), ("b.yaml", "1.32.9", wrong)];
    assert_unrendered(&dir, &edits, &["the edit to line 2 of b.yaml (`maximun`)"]);

    for file in ["a.yaml", "b.yaml"] {
        dir.write(file, format!("version: {wrong}\n"));
    }
    let report = dir.run(&["check", "--base", "main"]).stdout;
    assert_eq!(report.matches("help: did you mean `maximum`?").count(), 1);
    assert!(!report.contains("changes no rendered object"), "{report}");

    // A key that resembles none has only its gap.
    for file in ["a.yaml", "b.yaml"] {
        dir.write(file, "version: 1.33.4\nlimit: 7\n");
    }
    let report = dir.run(&["check", "--base", "main"]).stdout;
    assert_eq!(report.matches("help: look for a misspelled").count(), 1);
    assert!(report.contains("also: b.yaml:2"), "{report}");
}

#[test]
fn a_second_definition_in_one_landscape_is_an_error() {
    const DUPLICATE: &str = "check/duplicate-object";
    let config = "landscapes: [{name: live, sources: [{path: garden}]}]";
    let copy = shoot("1.33.4").replace("maximum: 2", "maximum: 3");
    let dir = repository(&[(".cpcap.yaml", config)]);
    let identical = check_edits(&dir, &[("garden/perf/web.yaml", "", &shoot("1.33.4"))]);
    assert_eq!(messages(&identical, DUPLICATE).len(), 1);
    assert!(!fails(&identical));
    dir.write("garden/perf/web.yaml", &copy);
    assert!(failures(&dir).contains(DUPLICATE));
    // Once the base has both, other changes pass.
    commit(&dir);
    dir.write("garden/api.yaml", copy.replace("name: web", "name: api"));
    assert!(failures(&dir).is_empty());

    // Without configuration, a directory may be another landscape.
    let report = check_edits(&repository(&[]), &[("canary/web.yaml", "", &copy)]);
    assert_eq!(messages(&report, DUPLICATE).len(), 1);
    assert!(!fails(&report));
    assert_eq!(report["coverage"]["complete"], false);
}

#[test]
fn a_placeholder_in_both_revisions_is_named_once() {
    let placeholder = |name: &str| shoot(&format!("'${{{name}}}'"));
    let dir = repository(&[("garden/web.yaml", &placeholder("OLD"))]);
    dir.write("garden/web.yaml", placeholder("NEW"));
    let report = dir.run(&["check", "--base", "main"]).stdout;
    let (headline, entries) = report.split_once("\n\n").unwrap();
    for part in [headline, entries] {
        assert_eq!(part.matches("spec.kubernetes.version").count(), 1, "{report}");
    }
}
