//! cpcap renders what Helm would install after `helm dependency build`.

use std::process::{Command, Output};

use super::{assert_report, commit, fixture, git, replace_in, report_with};
use crate::common::Dir;

const RESIZED: &str = "✓ Passed: garden-shop/web resizes pool main from 1–2 to 1–3 nodes";
const LFS_POINTER: &str = "version https://git-lfs.github.com/spec/v1\noid sha256:1\nsize 9\n";

fn helm(dir: &Dir, args: &[&str]) -> Output {
    let home = Dir::new();
    let homes =
        ["HELM_CACHE_HOME", "HELM_CONFIG_HOME", "HELM_DATA_HOME"].map(|name| (name, home.path()));
    Command::new("helm").args(args).envs(homes).current_dir(dir.path()).output().unwrap()
}

fn build(dir: &Dir) -> bool {
    helm(dir, &["dependency", "build", "--skip-refresh", "app"]).status.success()
}

fn repository(pin: &str) -> Dir {
    let chart = format!(
        "apiVersion: v2\nname: app\nversion: 0.1.0\ndependencies:\n\
         - {{name: shoot, alias: web, version: '{pin}', repository: 'file://../lib'}}\n"
    );
    let template = fixture("shoot.yaml").replace("maximum: 2", "maximum: {{ .Values.maximum }}");
    Dir::with(&[
        (".cpcap.yaml", "landscapes: [{name: a, sources: [path: p.yaml, helm: {chart: app}]}]"),
        ("p.yaml", &fixture("profile.yaml")),
        ("app/Chart.yaml", &chart),
        ("app/values.yaml", "web: {maximum: 2}\n"),
        ("lib/Chart.yaml", "apiVersion: v2\nname: shoot\nversion: 1.0.0\n"),
        ("lib/values.yaml", "maximum: 9\n"),
        ("lib/templates/shoot.yaml", &template),
    ])
}

#[test]
#[ignore = "requires helm"]
fn a_new_version_has_to_meet_the_pin_and_the_lock() {
    for (pin, is_locked) in [("1.0.0", false), ("1.0.0", true), ("1.x", false), ("1.x", true)] {
        let dir = repository(pin);
        dir.write(".gitignore", "charts/\n");
        assert!(!is_locked || build(&dir));
        commit(&dir);
        replace_in(&dir, "lib/Chart.yaml", "1.0.0", "1.1.0");
        replace_in(&dir, "app/values.yaml", "2", "3");
        let ran = dir.run(&["check"]);
        let expected = if build(&dir) { (0, true) } else { (2, false) };
        assert_eq!(
            (ran.exit.code(), ran.stdout.starts_with(RESIZED)),
            expected,
            "{pin} {is_locked}"
        );
    }
}

#[test]
#[ignore = "requires helm"]
fn leftovers_of_a_build_change_no_report() {
    let dir = repository("1.x");
    commit(&dir);
    assert!(build(&dir));
    replace_in(&dir, "lib/Chart.yaml", "1.0.0", "1.1.0");
    replace_in(&dir, "lib/templates/shoot.yaml", "minimum: 1", "minimum: 2");
    let with_leftovers = report_with(&dir, &[]);
    git(&dir, &["clean", "-fd"]);
    assert_report(&dir, &[], "✓", "from 1–2 to 2");
    assert_eq!(with_leftovers, report_with(&dir, &[]));
}

#[test]
#[ignore = "requires helm"]
fn each_chart_has_its_own_helmignore() {
    let patterns = [
        "shoot.yaml",
        "s*.y?ml",
        "/shoot.yaml",
        "templates/",
        "shoot.yaml/",
        "templates/*",
        "/*/s*",
        "[^s]hoot.yaml",
        "# shoot.yaml",
        "!*.yaml",
    ];
    for file in ["app/.helmignore", "lib/.helmignore"] {
        for pattern in patterns
            .iter()
            .filter(|pattern| file.starts_with("lib") || !pattern.contains(['!', '*']))
        {
            let dir = repository("1.0.0");
            dir.write(file, pattern);
            commit(&dir);
            let has_shoot = dir.run(&["resolve"]).stdout.contains("garden-shop/web");
            assert!(build(&dir));
            let output = String::from_utf8(helm(&dir, &["template", "app"]).stdout).unwrap();
            assert_eq!(has_shoot, output.contains("kind: Shoot"), "{file}: {pattern}");
        }
    }
}

#[test]
#[ignore = "requires helm"]
fn an_unavailable_file_matters_only_if_helm_may_read_it() {
    for (file, helper, is_read) in [
        ("lib/docs/guide.pdf", "{{ .Files.Get `a` }}", false),
        ("lib/icon.png", "{{ .Files.Get `a` }}", false),
        ("lib/data.bin", "", false),
        ("lib/data.bin", "{{ .Files.Get `a` }}", true),
        ("lib/templates/other.yaml", "", true),
    ] {
        let dir = repository("1.0.0");
        dir.write("lib/.helmignore", "docs/\n");
        dir.write("lib/templates/_helpers.tpl", helper);
        dir.write(file, LFS_POINTER);
        commit(&dir);
        replace_in(&dir, "app/values.yaml", "2", "3");
        let expected = if is_read { format!("cannot read {file}") } else { RESIZED.to_owned() };
        assert_report(&dir, &[], "", &expected);
    }
}

#[test]
#[ignore = "requires helm"]
fn an_edit_that_breaks_the_build_has_no_tick() {
    let edits: [fn(&Dir); 4] = [
        |dir| {
            for file in ["app/Chart.yaml", "app/Chart.lock", "lib/Chart.yaml"] {
                replace_in(dir, file, "1.0.0", "1.1.0");
            }
        },
        |dir| replace_in(dir, "app/Chart.yaml", "'1.0.0'", "^1.0.0"),
        |dir| dir.write("app/.helmignore", "*.tgz"),
        |dir| {
            git(dir, &["mv", "lib", "inner"]);
            let dependencies = "[{name: shoot, version: 1.0.0, repository: 'file://../inner'}]";
            dir.write(
                "lib/Chart.yaml",
                format!(
                    "{{apiVersion: v2, name: shoot, version: 1.0.0, dependencies: {dependencies}}}"
                ),
            );
        },
    ];
    for edit in edits {
        let dir = repository("1.0.0");
        dir.write(".gitignore", "charts/\n");
        assert!(build(&dir));
        commit(&dir);
        edit(&dir);
        assert_report(&dir, &[], "!", "may not install all dependencies");
        assert!(!build(&dir) || helm(&dir, &["template", "app"]).stdout.trim_ascii().is_empty());
    }
}

#[test]
#[ignore = "requires helm"]
fn a_source_counts_as_rendered_once_its_archive_is_rebuilt() {
    let dir = repository("1.0.0");
    // Helm does not package this file as it is written.
    replace_in(
        &dir,
        "lib/Chart.yaml",
        "name: shoot",
        "name: shoot\nappVersion: 1.0\ndependencies: []",
    );
    assert!(build(&dir));
    commit(&dir);
    replace_in(&dir, "lib/templates/shoot.yaml", "minimum: 1", "minimum: 2");
    assert_report(&dir, &[], "✗", "Helm installs the archive app/charts/shoot-1.0.0.tgz");
    assert!(build(&dir));
    assert_report(&dir, &[], "✓", "from 1–2 to 2");
}

#[test]
#[ignore = "requires helm"]
fn an_archive_that_lacks_the_last_edit_is_stale() {
    let dir = repository("1.0.0");
    assert!(build(&dir));
    commit(&dir);
    replace_in(&dir, "lib/templates/shoot.yaml", "minimum: 1", "minimum: 2");
    assert!(build(&dir));
    replace_in(&dir, "lib/templates/shoot.yaml", "minimum: 2", "minimum: 0");
    assert_report(&dir, &[], "✗", "Helm installs the archive app/charts/shoot-1.0.0.tgz");
}

/// The Shoot's chart gets a library chart, and both charts are built.
fn repository_with_library() -> Dir {
    let dir = repository("1.0.0");
    dir.write(
        "helpers/Chart.yaml",
        "{apiVersion: v2, name: helpers, version: 2.0.0, type: library}",
    );
    dir.write("helpers/templates/_pool.tpl", "{{- define `minimum` }}1{{ end }}");
    replace_in(
        &dir,
        "lib/templates/shoot.yaml",
        "minimum: 1",
        "minimum: {{ include `minimum` . }}",
    );
    let dependency =
        "dependencies: [{name: helpers, version: 2.0.0, repository: 'file://../helpers'}]";
    replace_in(&dir, "lib/Chart.yaml", "name: shoot", &format!("name: shoot\n{dependency}"));
    assert!(build_library(&dir) && build(&dir));
    dir
}

fn build_library(dir: &Dir) -> bool {
    helm(dir, &["dependency", "build", "--skip-refresh", "lib"]).status.success()
}

#[test]
#[ignore = "requires helm"]
fn an_edit_to_a_library_has_to_reach_every_archive() {
    let dir = repository_with_library();
    commit(&dir);
    replace_in(&dir, "helpers/templates/_pool.tpl", "1", "2");
    assert_report(&dir, &[], "!", "Helm installs the archive lib/charts/helpers-2.0.0.tgz");
    assert!(build_library(&dir));
    assert_report(&dir, &[], "✗", "Helm installs the archive app/charts/shoot-1.0.0.tgz");
    assert!(build(&dir));
    assert_report(&dir, &[], "✓", "from 1–2 to 2");
}

#[test]
#[ignore = "requires helm"]
fn the_lock_of_a_dependency_is_verified() {
    let dir = repository_with_library();
    dir.write(".gitignore", "charts/\n");
    commit(&dir);
    for file in ["helpers/Chart.yaml", "lib/Chart.yaml", "lib/Chart.lock"] {
        replace_in(&dir, file, "2.0.0", "2.1.0");
    }
    assert_report(&dir, &[], "!", "lib/Chart.yaml has dependencies that cannot be built");
    assert!(!build_library(&dir));
    assert!(helm(&dir, &["dependency", "update", "--skip-refresh", "lib"]).status.success());
    assert_report(&dir, &[], "✓", "");
}

#[test]
#[ignore = "requires helm"]
fn a_packaged_schema_is_enforced_or_named() {
    let limit = r#""properties": {"maximum": {"maximum": 2}}"#;
    for (header, start, part) in [
        (r#""$schema": "http://json-schema.org/schema#""#, "✗", "specifications of the schema"),
        (
            r##""$id": "urn:a:b", "$ref": "#/$defs/a", "$defs": {"a": {}}"##,
            "✗",
            "specifications of the schema",
        ),
        (r#""$ref": "other.json""#, "!", "were not validated against app/charts/shoot-1.0.0.tgz"),
    ] {
        let dir = repository("1.0.0");
        dir.write("lib/values.schema.json", format!("{{{header}, {limit}}}"));
        assert!(build(&dir));
        commit(&dir);
        replace_in(&dir, "app/values.yaml", "2", "3");
        assert_report(&dir, &[], start, part);
    }
}

#[test]
#[ignore = "requires helm"]
fn an_error_quotes_no_password_from_an_archive() {
    let dir = repository("1.0.0");
    commit(&dir);
    dir.write("lib/values.yaml", "password: '*Zq7madeUp9'\n");
    dir.write(
        "lib/templates/secret.yaml",
        "kind: Secret\nstringData:\n  a: {{ .Values.password }}\n",
    );
    assert!(build(&dir));
    git(&dir, &["add", "-A"]);
    let report = report_with(&dir, &[]);
    assert!(report.contains("`helm` failed") && !report.contains("Zq7madeUp9"), "{report}");
}
