//! A Shoot is unknown if its template compares an encrypted value, and only then.

use super::unknown_values::CHART;
use super::{assert_report, commit, fixture, replace_in, report_with};
use crate::common::Dir;

const VALUES: &str = "\
channel: ENC[AES256_GCM,data:YQ==,type:str]
stage: ENC[AES256_GCM,data:Yg==,type:int]
wanted: stable
channels: {stable: true}
compared: '{{ if eq .Values.channel \"stable\" }}yes{{ end }}'
braced: '{{ if print \"}\" | ne .Values.channel }}yes{{ end }}'
copied: '{{ .Values.wanted }}'
sops: {mac: 'ENC[AES256_GCM,data:Yw==,type:str]'}
";
const SECRET: &str = "apiVersion: v1\nkind: Secret\nmetadata: {name: web}\n\
                      data:\n  channel: {{ .Values.channel | b64enc }}\n";

/// Returns a repository whose work tree removes a machine type that `template` may select.
fn remove_machine_type(template: &str) -> Dir {
    let settings = "landscapes: [{name: live, sources: [path: p.yaml, path: batch.yaml, helm: {chart: chart}]}]";
    let helper = r#"{{ define "channel" }}{{ .Values.channel }}{{ end }}"#;
    let login = format!(r#"{{{{ if eq .Values.channel "a" }}}}{SECRET}{{{{ end }}}}"#);
    let dir = Dir::with(&[
        (".cpcap.yaml", settings),
        ("p.yaml", &fixture("profile.yaml")),
        ("batch.yaml", &fixture("shoot.yaml").replace("name: web", "name: batch")),
        ("chart/Chart.yaml", CHART),
        ("chart/values.yaml", VALUES),
        ("chart/templates/_helpers.tpl", helper),
        ("chart/templates/login.yaml", &login),
        ("chart/templates/shoot.yaml", template),
    ]);
    commit(&dir);
    replace_in(&dir, "p.yaml", "m4.large", "m6.large");
    dir
}

fn select_machine_type(condition: &str) -> String {
    let choice = format!("{{{{ if {condition} }}}}m4.large{{{{ else }}}}m5.large{{{{ end }}}}");
    fixture("shoot.yaml").replace("m5.large", &choice)
}

#[test]
#[ignore = "requires helm"]
fn a_comparison_makes_the_removal_unknown() {
    for condition in [
        r#"eq .Values.channel "stable""#,
        r#"not (ne (lower .Values.channel) "stable")"#,
        r#".Values.channel | toString | eq "stable""#,
        r#"has .Values.channel (list "stable" "lts")"#,
        r#"hasPrefix "st" (index .Values "channel")"#,
        r#"$same := eq (include "channel" .) .Values.wanted"#,
        "index .Values.channels .Values.channel",
        "eq (int .Values.stage) 3",
        "tpl .Values.compared .",
        "tpl .Values.braced .",
    ] {
        let report = report_with(&remove_machine_type(&select_machine_type(condition)), &[]);
        assert!(report.starts_with("✗ Failed: missing input"), "{condition}: {report}");
        assert!(report.contains("chart/values.yaml has encrypted values"), "{condition}: {report}");
    }
}

#[test]
#[ignore = "requires helm"]
fn a_comparison_may_hide_the_whole_shoot() {
    let shoot = fixture("shoot.yaml");
    let dir = remove_machine_type(&format!(
        "{{{{- if eq .Values.channel \"stable\" }}}}\n{shoot}{{{{- end }}}}"
    ));
    assert_report(&dir, &[], "✗", "a template compares an encrypted value");
}

#[test]
#[ignore = "requires helm"]
fn other_uses_leave_the_shoot_known() {
    for condition in [
        r#"eq .Values.wanted "}} | (eq""#,
        r#"eq .Values.channel """#,
        r#"and .Values.missing (eq .Values.missing.name .Values.channel)"#,
        r#"or (hasKey .Values "missing") (index .Values "missing")"#,
        r#"(index .Values "channels").fast"#,
        "not (tpl .Values.copied .)",
    ] {
        let comment = "{{- /* It's eq .Values.channel }} */ -}}";
        let template = format!("{comment}\n{SECRET}---\n{}", select_machine_type(condition));
        let report = report_with(&remove_machine_type(&template), &[]);
        assert!(report.contains(" Passed") && !report.contains("encrypt"), "{condition}: {report}");
    }
}
