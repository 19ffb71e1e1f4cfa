//! No command ignores a file argument.

use crate::common::{Dir, root};

const COMMANDS: [&str; 13] = [
    "lint",
    "resolve",
    "maintain",
    "uses",
    "table",
    "match -i gardenlinux",
    "render",
    "verbs",
    "migrate",
    "report --output site",
    "add kubernetes 1.34.2",
    "retire kubernetes 1.31.7",
    "diff profile.yaml",
];
const FILES: [(&str, &str); 8] = [
    ("clusters/web.yaml", "maximum: 3"),
    ("chart/values.yaml", "maximum: 2"),
    ("chart/Chart.yaml", "{apiVersion: v2, name: a, version: 1.0.0}"),
    (
        "chart/templates/a.yaml",
        "{{- if .Values.a }}\napiVersion: core.gardener.cloud/v1beta1\nkind: Shoot\n{{- end }}",
    ),
    ("kustomization.yaml", "resources: [profile.yaml]"),
    (
        "release.yaml",
        "{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: a}}",
    ),
    ("data.json", "{\"a\": 1}"),
    ("empty.yaml", ""),
];

fn repository() -> Dir {
    let read = |name| {
        std::fs::read_to_string(root().join("testdata/cases/rendered/check").join(name)).unwrap()
    };
    let dir = Dir::with(&FILES);
    dir.write("profile.yaml", read("profile.yaml"));
    dir.write("live.yaml", format!("{}---\n{}", read("profile.yaml"), read("shoot.yaml")));
    let source = "helm: {chart: chart, values: [clusters/*.yaml]}";
    dir.write(
        ".cpcap.yaml",
        format!("landscapes: [{{name: live, stored: live.yaml, sources: [{source}]}}]"),
    );
    dir
}

#[test]
fn a_file_without_objects_is_named() {
    let dir = repository();
    let mut ignored = Vec::new();
    for command in COMMANDS {
        for (file, _) in FILES {
            for others in ["", "profile.yaml"]
                .iter()
                .filter(|others| others.is_empty() || !command.contains(".yaml"))
            {
                let line = format!("{command} {file} {others}");
                let ran = dir.run(&line.split_whitespace().collect::<Vec<_>>());
                let is_counted = command == "lint" && ["data.json", "empty.yaml"].contains(&file);
                let must_fail =
                    others.is_empty() && !command.contains(".yaml") && file == FILES[0].0;
                let output = ran.stdout + &ran.stderr;
                if !is_counted && !output.contains(file) || must_fail && ran.exit.code() != 2 {
                    ignored.push(format!("{line}: {}", ran.stderr));
                }
            }
        }
    }
    assert!(ignored.is_empty(), "{ignored:#?}");
}

#[test]
#[ignore = "requires helm"]
fn a_directory_or_an_old_revision_without_objects_is_named() {
    let dir = repository();
    dir.write("drafts/web.yaml", "maximum: 3");
    for command in ["resolve drafts", "uses drafts", "lint profile.yaml --old drafts/web.yaml"] {
        let ran = dir.run(&command.split(' ').collect::<Vec<_>>());
        assert!(ran.stderr.contains("warning") && ran.stderr.contains("drafts"), "{}", ran.stderr);
    }
}

#[test]
fn the_hook_skips_templates_only_if_charts_are_rendered() {
    let dir = repository();
    let args = [&["lint", "--skip-unrelated"][..], &FILES.map(|(file, _)| file)].concat();
    assert_eq!(dir.run(&args).exit.code(), 0);
    dir.write(".cpcap.yaml", "");
    assert_eq!(dir.run(&args).exit.code(), dir.run(&["lint"]).exit.code());
    assert!(dir.run(&args).stderr.contains("no landscape renders it"));
}
