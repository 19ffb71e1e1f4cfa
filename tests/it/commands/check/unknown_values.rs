//! Plants a marker under random keys, and searches every report and the baseline for it.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use fastrand::Rng;

use super::secrets::{MARKER, assert_no_marker_in_baseline, assert_no_marker_in_check};
use super::{commit, fixture, plain_repository, replace_in, report_with};
use crate::common::recorded::count_seeds;
use crate::common::{Dir, formats};

const CHART: &str = "apiVersion: v2\nname: web\nversion: 1.0.0\n";
const EXTENSION: &str = "  extensions:\n  - type: audit\n    providerConfig:\n";

fn list_keys() -> Vec<String> {
    let generate = |seed| {
        let mut rng = Rng::with_seed(seed);
        (0..rng.usize(6..14)).map(|_| rng.alphabetic()).collect()
    };
    (0..=count_seeds(2, 20)).map(generate).collect()
}

/// The run must have a finding or a change, so that there is something to quote.
fn assert_no_marker(dir: &Dir, text: &str) {
    for format in formats("lint") {
        let ran = dir.run(&["lint", "--render", "--level=note", "--format", &format]);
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
fn a_word_from_an_encrypted_file_is_hidden_as_an_invalid_name() {
    let template = fixture("shoot.yaml").replace("m5.large", "{{ .Values.machine }}");
    let values = |machine: &str| {
        let ciphertext = "ENC[AES256_GCM,data:eA==,type:str]";
        format!("machine: {machine}\npassword: {ciphertext}\nsops:\n  mac: {ciphertext}\n")
    };
    let dir = Dir::with(&[
        (
            ".cpcap.yaml",
            "landscapes: [{name: live, sources: [path: profile.yaml, helm: {chart: chart}]}]\n",
        ),
        ("profile.yaml", &fixture("profile.yaml")),
        ("chart/Chart.yaml", CHART),
        ("chart/templates/shoot.yaml", &template),
        ("chart/values.yaml", &values("m5.large")),
    ]);
    commit(&dir);
    dir.write("chart/values.yaml", values("zqsesame"));
    for command in ["lint", "check"] {
        for format in formats(command) {
            let ran = dir.run(&[command, "--format", &format]);
            assert_eq!(ran.exit.code(), 1, "{}", ran.stderr);
            assert!(!(ran.stdout.clone() + &ran.stderr).contains("zqsesame"), "{}", ran.stdout);
        }
    }
}
