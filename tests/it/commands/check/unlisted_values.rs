//! A changed file that no source lists is tried with the charts that make Gardener objects.

use super::{assert_report, commit, fixture, replace_in};
use crate::common::Dir;

const SETTINGS: &str = "landscapes: [{name: a, sources: [path: p.yaml, \
                        helm: {chart: chart, values: [clusters/web.yaml]}]}]";

fn repository(path: &str, text: &str) -> Dir {
    let template = fixture("shoot.yaml")
        .replace("1.32.9", "{{ .Values.version }}")
        .replace("maximum: 2", "maximum: {{ .Values.maximum }}");
    let dir = Dir::with(&[
        (".cpcap.yaml", SETTINGS),
        ("p.yaml", &fixture("profile.yaml")),
        ("chart/Chart.yaml", "{apiVersion: v2, name: shoot, version: 1.0.0}"),
        ("chart/values.yaml", "{version: 1.32.9, maximum: 2}"),
        ("chart/templates/shoot.yaml", &template),
        ("clusters/web.yaml", "{maximum: 3, team: shop}"),
        (path, text),
    ]);
    commit(&dir);
    dir
}

#[test]
#[ignore = "requires helm"]
fn only_an_edit_that_can_reach_the_chart_rules_out_a_tick() {
    for (path, text, verdict) in [
        ("clusters/api.yaml", "{version: 1.32.4, team: shop}", "✗"),
        ("envs/api.values", "maximum: 4", "?"),
        ("envs/api.yaml.gotmpl", "maximum: 4", "?"),
        ("backup/job.yaml", "{maximum: 4, retention: 7}", "?"),
        ("envs/api.yaml", "maximum: 4", "✗"),
        ("envs/api.json", r#"{"maximum": 4}"#, "✗"),
        ("backup/job.yaml", "{maximum: 7, retention: 4}", "✓"),
        ("compose.yaml", "{version: 4, services: {}}", "✓"),
    ] {
        let dir = repository(path, text);
        replace_in(&dir, path, "4", "5");
        assert_report(&dir, &[], verdict, if verdict == "✓" { "" } else { path });
    }
}

#[test]
#[ignore = "requires helm"]
fn init_proposes_the_siblings_of_a_values_file() {
    let dir = repository("clusters/api.yaml", "{version: 1.33.4, team: shop}");
    std::fs::remove_file(dir.path().join(".cpcap.yaml")).unwrap();
    let proposal = dir.run(&["init"]);
    let output = proposal.stdout + &proposal.stderr;
    assert!(output.contains("clusters/api.yaml") || output.contains("clusters/*.yaml"), "{output}");
}

#[test]
#[ignore = "requires helm"]
fn a_chart_that_cannot_be_rendered_fails_nothing_unless_it_may_have_a_shoot() {
    for (object, verdict) in [
        ("apiVersion: dns.gardener.cloud/v1alpha1\nkind: DNSEntry", "✓"),
        ("apiVersion: argoproj.io/v1alpha1\nkind: Rollout", "✓"),
        ("kind: Alert\napiVersion: notification.toolkit.fluxcd.io/v1beta3", "✓"),
        ("apiVersion: argoproj.io/v1alpha1\nkind: {{ .Values.kind }}", "?"),
        ("apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease", "?"),
        ("kinds: [core.gardener.cloud/v1beta1/Shoot]", "?"),
        ("apiVersion: core.gardener.cloud/v1beta1\nkind: Shoot", "✗"),
    ] {
        let dir = repository("app/Chart.yaml", "{apiVersion: v2, name: app, version: 1.0.0}");
        dir.write("app/templates/a.yaml", format!("{object}\nname: {{{{ fail `no` }}}}\n"));
        commit(&dir);
        dir.write("app/values.yaml", "replicas: 2");
        assert_report(&dir, &[], verdict, "");
    }
}
