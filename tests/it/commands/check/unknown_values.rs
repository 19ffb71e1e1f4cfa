//! Plants a marker under random keys, and searches every report and the baseline for it.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use fastrand::Rng;

use super::secrets::{
    MARKER, assert_no_marker_in_baseline, assert_no_marker_in_check, assert_paths_exist,
};
use super::{commit, fixture, plain_repository, replace_in, report_with};
use crate::common::recorded::count_seeds;
use crate::common::{Dir, formats};

pub(super) const CHART: &str = "apiVersion: v2\nname: web\nversion: 1.0.0\n";
pub(super) const EXTENSION: &str = "  extensions:\n  - type: audit\n    providerConfig:\n";

fn list_keys() -> Vec<String> {
    let generate = |seed| {
        let mut rng = Rng::with_seed(seed);
        (0..rng.usize(6..14)).map(|_| rng.alphabetic()).collect()
    };
    (0..=count_seeds(2, 20)).map(generate).collect()
}

/// The run must have a finding or a change, so that there is something to quote.
pub(super) fn assert_no_marker(dir: &Dir, text: &str) {
    for format in formats("lint") {
        let ran = dir.run(&["lint", "--render", "--level=note", "--format", &format]);
        assert_paths_exist(dir, &ran.stdout);
        assert!(!(ran.stdout.clone() + &ran.stderr).contains(MARKER), "{text}\n{}", ran.stdout);
    }
    let ran = dir.run(&["lint", "--render", "--diff", "--unsafe-fixes"]);
    assert!(!(ran.stdout.clone() + &ran.stderr).contains(MARKER), "{text}\n{}", ran.stdout);
    assert_no_marker_in_check(dir, text);
    assert_no_marker_in_baseline(dir, text);
}

#[test]
fn an_unchanged_neighbor_in_unknown_configuration_is_hidden() {
    for key in list_keys() {
        for config in [
            format!("      outputs:\n      - {{target: first, {key}: zq{MARKER}}}\n"),
            format!("      file: |\n        {key}: zq{MARKER}\n        target: first\n"),
            format!("      file: |\n        {key}=zq{MARKER}\n        target=first\n"),
            format!("      file: '{{\"{key}\": \"zq{MARKER}\", \"target\": \"first\"}}'\n"),
        ] {
            let dir = plain_repository(&[]);
            dir.write("shoot.yaml", format!("{}{EXTENSION}{config}", fixture("shoot.yaml")));
            commit(&dir);
            replace_in(&dir, "shoot.yaml", "first", "second");
            assert_no_marker(&dir, &config);
            assert!(report_with(&dir, &["--expand"]).contains("second"), "{config}");
        }
    }
}

#[test]
fn configuration_that_is_added_removed_or_renamed_shows_only_its_keys() {
    let shoot = fixture("shoot.yaml");
    let extension = format!("{shoot}{EXTENSION}      mode: plain\n");
    for key in list_keys() {
        let setting = format!("{key}: zq{MARKER}");
        let planted = format!("{extension}      {setting}\n");
        let list = format!("{extension}      outputs:\n      - {{target: first}}\n");
        for (old, new) in [
            (&shoot, planted.clone()),
            (&planted, planted.replace("    providerConfig:", "    providerConfg:")),
            (&planted, planted.replace("type: audit", "type: trail")),
            (&planted, planted.replace(&key, &format!("{key}2"))),
            (&extension, format!("{extension}      sink: {{{setting}}}\n")),
            (&extension, format!("{extension}      file: |\n        {setting}\n        a: b\n")),
            (&list, format!("{list}      - {{{setting}}}\n")),
        ] {
            for [old, new] in [[old, &new], [&new, old]] {
                let dir = plain_repository(&[]);
                dir.write("shoot.yaml", old);
                dir.write("README.md", "");
                commit(&dir);
                dir.write("shoot.yaml", new);
                assert_no_marker_in_check(&dir, new);
            }
        }
        let dir = plain_repository(&[]);
        dir.write("shoot.yaml", &planted);
        assert!(report_with(&dir, &[]).contains(&format!("{key}: (hidden)")));
    }
}

#[test]
fn the_neighbor_of_a_finding_is_hidden() {
    for key in list_keys() {
        for addition in [
            format!("  unknownField:\n    {key}: zq{MARKER}\n"),
            format!("  {key}: zq{MARKER}\n"),
            format!("  purpose: {{{key}: zq{MARKER}}}\n"),
            format!("{EXTENSION}      {key}: zq{MARKER}\n  Purpose: testing\n"),
        ] {
            let dir = plain_repository(&[]);
            dir.write("shoot.yaml", fixture("shoot.yaml") + &addition);
            commit(&dir);
            replace_in(&dir, "shoot.yaml", "maximum: 2", "maximum: 3");
            assert_no_marker(&dir, &addition);
        }
    }
}

#[test]
#[ignore = "requires helm and kustomize"]
fn a_neighbor_in_values_and_patches_is_hidden() {
    for key in list_keys() {
        let template = fixture("shoot.yaml").replace("m5.large", "{{ .Values.machineType }}");
        let values = format!("{key}: zq{MARKER}\nmachineType: m5.large\nagent: [zq{MARKER}]\n");
        let patch = format!(
            "- {{op: add, path: /spec/extensions, value: [{{type: audit, providerConfig: \
             {{{key}: zq{MARKER}}}}}]}}\n\
             - {{op: replace, path: /spec/provider/workers/0/machine/type, value: m5.large}}\n"
        );
        let kustomization =
            "resources: [shoot.yaml]\npatches: [{path: patch.yaml, target: {kind: Shoot}}]\n";
        for (source, edited) in [
            ("helm: {chart: chart, values: [live.yaml]}", "live.yaml"),
            ("kustomize: overlay", "overlay/patch.yaml"),
        ] {
            let settings =
                format!("landscapes: [{{name: live, sources: [path: profile.yaml, {source}]}}]\n");
            let dir = Dir::with(&[
                (".cpcap.yaml", &settings),
                ("profile.yaml", &fixture("profile.yaml")),
            ]);
            if edited == "live.yaml" {
                dir.write("chart/Chart.yaml", CHART);
                dir.write("chart/templates/shoot.yaml", &template);
                dir.write(edited, &values);
            } else {
                dir.write("overlay/kustomization.yaml", kustomization);
                dir.write("overlay/shoot.yaml", fixture("shoot.yaml"));
                dir.write(edited, &patch);
            }
            commit(&dir);
            replace_in(&dir, edited, "m5.large", "m5.larg");
            assert_no_marker(&dir, source);
            assert!(dir.run(&["lint"]).stdout.contains(": m5.larg"), "{source}");
        }
    }
}

/// Returns a repository in which a HelmRelease reads `values` from a Secret.
fn create_release(template: &str, values: &str) -> Dir {
    let release = "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\n\
         metadata: {name: web, namespace: flux-system}\nspec:\n  interval: 10m\n  \
         chart: {spec: {chart: ./chart, reconcileStrategy: Revision, \
         sourceRef: {kind: GitRepository, name: flux-system}}}\n  \
         valuesFrom: [{kind: Secret, name: web}]\n";
    let dir = Dir::with(&[
        (
            ".cpcap.yaml",
            "landscapes: [{name: live, sources: [path: profile.yaml, flux: cluster]}]\n",
        ),
        ("profile.yaml", &fixture("profile.yaml")),
        ("cluster/release.yaml", release),
        ("chart/Chart.yaml", CHART),
        ("chart/templates/shoot.yaml", template),
    ]);
    write_secret(&dir, values);
    commit(&dir);
    dir
}

fn write_secret(dir: &Dir, values: &str) {
    let header = "apiVersion: v1\nkind: Secret\nmetadata: {name: web, namespace: flux-system}";
    let data = STANDARD.encode(values);
    dir.write("cluster/secret.yaml", format!("{header}\ndata:\n  values.yaml: {data}\n"));
}

#[test]
#[ignore = "requires helm and kustomize"]
fn the_value_of_a_secret_is_hidden_wherever_it_arrives() {
    let shoot = fixture("shoot.yaml");
    let key = &list_keys()[0];
    for placement in [
        format!("{shoot}{EXTENSION}      target: VALUE }}}}\n"),
        format!("{shoot}{EXTENSION}      target: id-VALUE | upper }}}}\n"),
        format!("{shoot}      labels:\n        VALUE }}}}: VALUE }}}}\n"),
        format!("{shoot}  purpose: VALUE }}}}\n"),
        shoot.replace("m5.large", "VALUE }}"),
        shoot.replace("name: main", "name: VALUE }}"),
    ] {
        let template = placement.replace("VALUE", &format!("{{{{ .Values.{key}"));
        let dir = create_release(&template, &format!("{key}: zq{MARKER}1\n"));
        write_secret(&dir, &format!("{key}: zq{MARKER}2\n"));
        assert_no_marker(&dir, &template);
    }
}

#[test]
#[ignore = "requires helm and kustomize"]
fn an_encoded_secret_is_hidden_and_public_values_are_not() {
    let shoot = fixture("shoot.yaml").replace("m5.large", "{{ .Values.machine }}");
    let template = format!(
        "{}{EXTENSION}      login: {{{{ printf \"bot:%s\" .Values.seed | b64enc }}}}\n",
        shoot.replace("1.32.9", "{{ .Values.release }} ")
    );
    let template = template.replace("{version: {{", "{ version: {{");
    let dir = create_release(&template, "{seed: first-1234, machine: m5.large, release: 1.32.9}");
    write_secret(&dir, "{seed: second-5678, machine: m4.large, release: 1.33.4}");
    let report = report_with(&dir, &["--expand"]);
    for shown in ["m4.large", "1.33.4", "login: (hidden) → (hidden)"] {
        assert!(report.contains(shown), "{report}");
    }
}

#[test]
#[ignore = "requires helm"]
fn a_credential_stays_hidden_under_another_key() {
    let template =
        format!("{}{EXTENSION}      target: {{{{ .Values.token }}}}\n", fixture("shoot.yaml"));
    let dir = Dir::with(&[
        (
            ".cpcap.yaml",
            "landscapes: [{name: live, sources: [path: profile.yaml, helm: {chart: chart}]}]\n",
        ),
        ("profile.yaml", &fixture("profile.yaml")),
        ("chart/Chart.yaml", CHART),
        ("chart/templates/shoot.yaml", &template),
        ("chart/values.yaml", &format!("token: zq{MARKER}1\n")),
    ]);
    commit(&dir);
    dir.write("chart/values.yaml", format!("token: zq{MARKER}2\n"));
    assert_no_marker(&dir, &template);
    assert!(report_with(&dir, &[]).contains("target: (hidden) → (hidden)"));
}

#[test]
#[ignore = "requires helm"]
fn a_secret_does_not_hide_a_file_or_a_shoot_of_the_same_name() {
    let template = fixture("shoot.yaml")
        .replace("name: web", "name: web-prod1")
        .replace("m5.large", "{{ .Values.machine }}");
    let secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: cloud}\n\
                  stringData: {{ toJson .Values.credentials }}\n";
    let release = "helm: {chart: chart, values: [team-eu1/live.yaml]}";
    let values = format!(
        "machine: m5.large\ncredentials: {{a: team-eu1, b: web-prod1, c: zq{MARKER}, d: github.com}}\n"
    );
    let dir = Dir::with(&[
        (
            ".cpcap.yaml",
            &format!("landscapes: [{{name: live, sources: [path: p.yaml, {release}]}}]"),
        ),
        ("p.yaml", &fixture("profile.yaml")),
        ("chart/Chart.yaml", CHART),
        ("chart/templates/shoot.yaml", &template),
        ("chart/templates/secret.yaml", secret),
        ("team-eu1/live.yaml", &values),
    ]);
    commit(&dir);
    replace_in(&dir, "team-eu1/live.yaml", "m5.large", "m5.larg");
    assert_no_marker(&dir, &values);
    for format in formats("check") {
        let report = dir.run(&["check", "--format", &format]).stdout;
        assert!(report.contains("team-eu1/live.yaml") && !report.contains("(hidden)"), "{report}");
    }
    assert!(report_with(&dir, &[]).contains("garden-shop/web-prod1"));
}

#[test]
#[ignore = "requires helm and kustomize"]
fn clear_text_in_an_encrypted_file_is_shown() {
    let template = fixture("shoot.yaml").replace("m5.large", "{{ .Values.machine }}");
    let values = |machine: &str| {
        let ciphertext = "ENC[AES256_GCM,data:eA==,type:str]";
        format!("machine: {machine}\npassword: {ciphertext}\nsops:\n  mac: {ciphertext}\n")
    };
    let dir = create_release(&template, &values("m5.large"));
    write_secret(&dir, &values("m7.unknown"));
    assert!(report_with(&dir, &[]).contains("`m7.unknown`"));

    let settings =
        "landscapes: [{name: live, sources: [path: profile.yaml, helm: {chart: chart}]}]";
    dir.write(".cpcap.yaml", settings);
    dir.write("chart/values.yaml", values("m7.unknown"));
    let report = dir.run(&["lint"]).stdout;
    assert!(report.contains("`m7.unknown`") && report.contains("machine: m7.unknown"), "{report}");
}

#[test]
#[ignore = "requires helm and kustomize"]
fn no_error_of_a_renderer_has_an_unknown_value() {
    let shoot = fixture("shoot.yaml");
    for key in list_keys() {
        let values = format!("region: eu-west-1\n{key}: zq{MARKER}\n");
        let schema = format!(r#"{{"properties": {{"{key}": {{"pattern": "^x"}}}}}}"#);
        let patch = format!(
            "resources: [shoot.yaml]\npatches:\n- target: {{kind: Shoot}}\n  patch: |\n    \
             - op: add\n      path: /spec/{key}\n      value: zq{MARKER}\n    - op remove\n"
        );
        let unnamed =
            format!("apiVersion: v1\nkind: ConfigMap\ndata: {{{key}: zq{MARKER}}}\n---\n{shoot}");
        for (file, text, kept) in [
            ("chart/values.schema.json", schema, "'^x'"),
            (
                "chart/templates/a.yaml",
                format!("{{{{ range .Values.{key} }}}}{{{{ end }}}}"),
                "range",
            ),
            ("chart/templates/a.yaml", "{{ fail (toJson .Values) }}".to_owned(), "eu-west-1"),
            ("overlay/kustomization.yaml", patch, "`kustomize` failed"),
            ("overlay/shoot.yaml", unnamed, "missing metadata.name"),
        ] {
            let sources = "path: profile.yaml, helm: {chart: chart}, kustomize: overlay";
            let dir = Dir::with(&[
                (".cpcap.yaml", &format!("landscapes: [{{name: live, sources: [{sources}]}}]")),
                ("profile.yaml", &fixture("profile.yaml")),
                ("chart/Chart.yaml", CHART),
                ("chart/values.yaml", &values),
                ("chart/templates/shoot.yaml", &shoot.replace("name: web", "name: db")),
                ("overlay/kustomization.yaml", "resources: [shoot.yaml]"),
                ("overlay/shoot.yaml", &shoot),
            ]);
            commit(&dir);
            dir.write(file, &text);
            assert_no_marker(&dir, &text);
            let report = report_with(&dir, &[]);
            assert!(report.starts_with('✗') && report.contains(kept), "{report}");
        }
    }
}
