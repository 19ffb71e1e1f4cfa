//! A pull request can neither reach files outside the repository nor get Secret values printed.

use std::os::unix::fs::symlink;

use super::sources::{chart_repository, repository, shoot};
use crate::common::Dir;

#[test]
fn links_do_not_lead_out_of_the_repository() {
    let contents = shoot("outside-text");
    let outside = Dir::with(&[("file.yaml", &contents)]);
    let check = ["check", "--base", "main"];
    for (link, target, config, args) in [
        (".cpcap.yaml", "file.yaml", "", &check[..]),
        ("data/link.yaml", "file.yaml", "with: ['d*']\nexclude: [data]", &check),
        ("base.json", "file.yaml", "baseline: base.json", &["lint", "garden"]),
        ("garden/link.yaml", "file.yaml", "", &["lint", "garden"]),
        ("note.md", "file.yaml", "", &["check", "--base", "main", "-f", "markdown=note.md"]),
        ("note.md", "new.md", "", &["check", "--base", "main", "-o", "note.md"]),
        ("out", "", "", &["lint", "garden", "-o", "out/new.md"]),
        ("out", "", "", &["report", "garden", "-o", "out/site"]),
    ] {
        let dir = repository(&[("data/README", "")]);
        symlink(outside.path().join(target), dir.path().join(link)).unwrap();
        if !config.is_empty() {
            dir.write(".cpcap.yaml", config);
        }
        let ran = dir.run(args);
        let output = ran.stdout + &ran.stderr;
        assert_eq!(ran.exit.code(), 2, "{link}: {output}");
        assert!(output.contains("a symbolic link leads out of the repository"), "{output}");
        assert!(!output.contains("outside-text"), "{output}");
        assert_eq!(std::fs::read_dir(outside.path()).unwrap().count(), 1);
        assert_eq!(std::fs::read_to_string(outside.path().join("file.yaml")).unwrap(), contents);
    }
}

#[test]
fn a_report_cannot_overwrite_the_git_directory() {
    let dir = repository(&[]);
    symlink(".git/config", dir.path().join("note.md")).unwrap();
    let read_config = || std::fs::read_to_string(dir.path().join(".git/config")).unwrap();
    let config = read_config();
    let ran = dir.run(&["check", "--base", "main", "-o", "note.md"]);
    assert_eq!(ran.exit.code(), 2);
    assert!(ran.stderr.contains("symbolic link"), "{}", ran.stderr);
    assert_eq!(read_config(), config);
}

#[test]
#[ignore = "requires helm and kustomize"]
fn secret_values_are_masked_in_excerpts_and_renderer_errors() {
    let config = "landscapes: [{name: live, sources: [{path: garden}, {helm: {chart: chart, values: [live.yaml]}}]}]";
    let secret =
        "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData: {a: {{ .Values.login }}}\n";
    let failing = "{{ fail (print \"invalid login \" .Values.login) }}";
    let generator =
        "resources: [web.yaml]\nsecretGenerator: [{name: a, literals: [key=hunter2, oops]}]\n";
    let chart = |file: (&str, &str)| {
        let values = ("live.yaml", "login: hunter2\nversion: 1.33.9\n");
        chart_repository(&[
            (".cpcap.yaml", config),
            ("chart/templates/secret.yaml", secret),
            values,
            file,
        ])
    };
    for (dir, expected) in [
        (chart(("README", "")), "login: *******"),
        (
            chart(("live.yaml", "login: a\nversion: 1.33.9 # hunter2\n")),
            "version: 1.33.9 # *******",
        ),
        (chart(("chart/templates/fail.yaml", failing)), "invalid login ***"),
        (repository(&[("garden/kustomization.yaml", generator)]), "invalid literal source ***"),
    ] {
        let ran = dir.run(&["lint", "--render"]);
        let output = ran.stdout + &ran.stderr;
        assert!(output.contains(expected) && !output.contains("hunter2"), "{output}");
    }
}

#[test]
fn a_syntax_error_does_not_quote_the_secrets_around_it() {
    for text in [
        "apiVersion: v1\nkind: Secret\nstringData:\n  a: hunter2\n b: hunter2\n",
        "database:\n  password: hunter2\n user: admin\n",
    ] {
        let ran = Dir::with(&[("file.yaml", text)]).run(&["lint", "file.yaml"]);
        assert!(
            ran.stdout.contains(": *******") && !ran.stdout.contains("hunter2"),
            "{}",
            ran.stdout
        );
    }
}

#[test]
fn settings_stay_in_the_repository_unless_a_flag_replaces_them() {
    let outside = Dir::with(&[("file.yaml", &shoot("outside-text"))]);
    let name = outside.path().file_name().unwrap().to_str().unwrap();
    let dir = repository(&[("empty.yaml", "apiVersion: v1\nkind: List\nitems: []\n")]);
    let lint = &["lint", "garden"][..];
    let uses = &["uses", "garden"][..];
    let check = &["check", "--base", "main"][..];
    let baseline = ["--baseline", "own.json"];
    dir.run(&[lint, &baseline, &["--write-baseline"]].concat());
    for (setting, commands, flag) in [
        ("with: [../NAME]", &[lint, uses, check][..], ["--with", "empty.yaml"]),
        ("with: ['.*/NAME/*.yaml']", &[lint], ["--with", "empty.yaml"]),
        ("stored: ../NAME/file.yaml", &[lint, uses, check], ["--stored", "empty.yaml"]),
        ("baseline: ../NAME/file.yaml", &[lint, check], baseline),
    ] {
        dir.write(".cpcap.yaml", setting.replace("NAME", name));
        for command in commands {
            let ran = dir.run(command);
            assert_eq!(ran.exit.code(), 2, "{setting}: {command:?}");
            assert!(ran.stderr.contains("it is outside the repository"), "{}", ran.stderr);
            let ran = dir.run(&[command, &flag[..]].concat());
            assert_ne!(ran.exit.code(), 2, "{setting}: {}", ran.stderr);
            assert!(!ran.stdout.contains("outside-text"), "{}", ran.stdout);
        }
    }
    // A configuration file outside any repository is the user's own.
    outside.write("config.yaml", "with: [file.yaml]");
    let config = outside.path().join("config.yaml");
    let ran = dir.run(&["lint", "garden", "--config", config.to_str().unwrap()]);
    assert_ne!(ran.exit.code(), 2, "{}", ran.stderr);
}

#[test]
#[ignore = "requires helm"]
fn yaml_errors_do_not_quote_a_part_of_a_secret() {
    let config =
        "landscapes: [{name: live, sources: [{helm: {chart: chart, values: [live.yaml]}}]}]";
    let secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData:\n  a: {{ .Values.password }}\n";
    let dir = chart_repository(&[(".cpcap.yaml", config), ("chart/templates/secret.yaml", secret)]);
    for value in [
        "'*marmalade'",
        "*marmalade",
        "'*marmalade@home'",
        "'*marmalade?'",
        "'!!int marmalade'",
        "'!!float marmalade-and-toast'",
        "'&marmalade [*marmalade]'",
        "'{{marmalade}}'",
        "'{[marmalade]: a}'",
    ] {
        dir.write("live.yaml", format!("password: {value}\n"));
        let ran = dir.run(&["lint"]);
        let output = ran.stdout + &ran.stderr;
        assert!(ran.exit.code() == 2 && !output.contains("marm"), "{value}: {output}");
    }
}
