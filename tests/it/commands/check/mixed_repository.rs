//! Harmless changes pass in a repository that also has applications, tool settings and documentation.

use super::{assert_report, commit, fixture, replace_in};
use crate::common::Dir;
use crate::system::ci::yaml;

const SETTINGS: &str = "landscapes: [{name: live, sources: [path: p.yaml, \
                        helm: {chart: charts/shoot, values: [landscapes/live/garden.yaml]}]}]";

const ROLLOUT: &str = "apiVersion: argoproj.io/v1alpha1\nkind: Rollout\n\
                       metadata: {name: {{ required `name` .Values.name }}-{{ .Values.tag }}}\n";

/// A file, its text, the verdict for adding it, and that for replacing `one` in it.
const FILES: &[(&str, &str, &str, &str)] = &[
    ("renovate.json", r#"{"extends": [], "labels": ["one"], "timezone": "UTC"}"#, "✓", "✓"),
    ("package.json", r#"{"name": "one", "version": "1.0.0", "private": true}"#, "✓", "✓"),
    ("site/package.json", r#"{"name": "one", "version": "1.0.0"}"#, "?", "?"),
    (".github/workflows/ci.yaml", "{name: one, on: push, jobs: {}}", "✓", "✓"),
    (
        ".github/ISSUE_TEMPLATE/bug.yml",
        "{name: Bug, description: A, labels: [one], body: []}",
        "✓",
        "✓",
    ),
    (".github/labeler.yml", "labels: {docs: one}", "?", "?"),
    ("mkdocs.yml", "{site_name: one, nav: []}", "✓", "✓"),
    ("docs/clusters.md", "# Cluster one", "✓", "✓"),
    ("apps/shop/values.yaml", "{name: shop, replicas: 2, image: {tag: one}}", "?", "✓"),
    ("apps/cart/values.yaml", "{name: cart, replicas: 2, labels: {tier: one}}", "?", "?"),
    ("charts/api/values.yaml", "tag: one", "✓", "✓"),
    ("charts/shoot/ci/small-values.yaml", "name: one", "✓", "✓"),
    ("charts/shoot/tests/values.yaml", "name: one", "?", "?"),
    // These are values of the Shoot chart that no landscape lists.
    ("landscapes/dev/values.yaml", "name: one", "✗", "✗"),
    ("landscapes/dev/garden.yaml", "{labels: {tier: one}, owner: shop}", "✗", "✗"),
    ("staging.json", r#"{"name": "one", "labels": {}}"#, "✗", "✗"),
];

fn repository() -> Dir {
    let mut shoot = yaml(&fixture("shoot.yaml"));
    shoot["metadata"]["name"] = "{{ .Values.name }}".into();
    shoot["metadata"]["labels"] = "LABELS".into();
    shoot["spec"]["kubernetes"]["version"] = "{{ .Values.kubernetes.version }}".into();
    let template = format!("{shoot:#}").replace("\"LABELS\"", "{{ toJson .Values.labels }}");
    let dir = Dir::with(&[
        (".cpcap.yaml", SETTINGS),
        ("p.yaml", &fixture("profile.yaml")),
        ("charts/shoot/Chart.yaml", "{apiVersion: v2, name: shoot, version: 1.0.0}"),
        ("charts/shoot/values.yaml", "{name: a, labels: {}, kubernetes: {version: 1.32.9}}"),
        ("charts/shoot/templates/shoot.yaml", &template),
        ("charts/api/Chart.yaml", "{apiVersion: v2, name: api, version: 1.0.0}"),
        ("charts/api/templates/rollout.yaml", ROLLOUT),
        ("landscapes/live/garden.yaml", "name: web"),
    ]);
    commit(&dir);
    dir
}

#[test]
#[ignore = "requires helm"]
fn only_the_values_of_the_shoot_chart_fail() {
    let dir = repository();
    for (path, text, on_addition, on_edit) in FILES {
        let assert_verdict = |verdict: &str| {
            assert_report(&dir, &[], verdict, if verdict == "✓" { "" } else { path });
            commit(&dir);
        };
        dir.write(path, text);
        assert_verdict(on_addition);
        replace_in(&dir, path, "one", "two");
        assert_verdict(on_edit);
    }
}
