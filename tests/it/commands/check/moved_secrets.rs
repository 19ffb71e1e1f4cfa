//! A password stays out of every report, wherever its chart and its values are.

use super::{commit, fixture, replace_in};
use crate::common::{Dir, formats};

const PASSWORD: &str = "Zq7madeUp9";

/// The directory of the chart, and the file that has the password.
const LAYOUTS: [(&str, &str); 8] = [
    ("charts/app", "charts/app/values.yaml"),
    ("templates/app", "templates/app/values.yaml"),
    ("deploy/templates", "deploy/templates/live.yaml"),
    ("app", "templates/live.yaml"),
    ("app", "app/ci/templates/live.yaml"),
    ("app", "live/requirements.yaml"),
    ("app", "live/Chart.yaml"),
    ("app", "live/values.md"),
];

fn repository(chart: &str, values: &str) -> Dir {
    let release = format!("{{chart: {chart}, values: [{values}]}}");
    let config = format!("landscapes: [{{name: a, sources: [path: p.yaml, helm: {release}]}}]");
    let shoot = fixture("shoot.yaml").replace("maximum: 2", "maximum: {{ .Values.maximum }}");
    let secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\n\
                  stringData:\n  password: {{ .Values.db }}\n";
    Dir::with(&[
        (".cpcap.yaml", &config),
        ("p.yaml", &fixture("profile.yaml")),
        (&format!("{chart}/Chart.yaml"), "{apiVersion: v2, name: app, version: 1.0.0}"),
        (&format!("{chart}/templates/shoot.yaml"), &shoot),
        (&format!("{chart}/templates/secret.yaml"), secret),
        (values, "db: initial\nmaximum: 2\n"),
    ])
}

#[test]
#[ignore = "requires helm"]
fn no_format_quotes_a_password_that_breaks_a_template() {
    for (chart, values) in LAYOUTS {
        let dir = repository(chart, values);
        commit(&dir);
        replace_in(&dir, values, "initial", &format!("'*{PASSWORD}'"));
        for command in [&["check"][..], &["lint", "--render"]] {
            for format in formats(command[0]) {
                let ran = dir.run(&[command, &["--format", &format]].concat());
                let output = ran.stdout + &ran.stderr;
                assert_ne!(ran.exit.code(), 0, "{values} {format}: {output}");
                assert!(!output.contains(PASSWORD), "{values} {format}: {output}");
            }
        }
        assert!(dir.run(&["check", "--format=json"]).stdout.contains("***"), "{values}");
    }
}

#[test]
#[ignore = "requires helm"]
fn no_patch_shows_a_password_as_context() {
    for (chart, values) in &LAYOUTS[..5] {
        let dir = repository(chart, values);
        let profile = fixture("profile.yaml");
        let (head, rest) = profile.split_once("  machineTypes:").unwrap();
        let tail = &rest[rest.find("  volumeTypes:").unwrap()..];
        let template =
            format!("{head}  machineTypes: {{{{ toJson .Values.machineTypes }}}}\n{tail}");
        dir.write(&format!("{chart}/templates/profile.yaml"), template);
        replace_in(&dir, ".cpcap.yaml", "path: p.yaml, ", "");
        let machine_type = "{name: m5.large, cpu: '8', gpu: '0', memory: 8Gi}";
        dir.write(values, format!("db: {PASSWORD}\nmachineTypes:\n- {machine_type}\nmaximum: 2\n"));
        dir.write("sizes.csv", "name,cpu\nm5.large,2\n");
        commit(&dir);
        let ran = dir.run(&[
            "lint",
            "--render",
            "--machine-catalog=sizes.csv",
            "--diff",
            "--unsafe-fixes",
        ]);
        let output = ran.stdout + &ran.stderr;
        assert!(output.contains("@@") && !output.contains(PASSWORD), "{values}: {output}");
    }
}
