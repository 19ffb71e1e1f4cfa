//! Every run leaves a report that CI systems accept, and that is safe to publish.

use std::fs;

use serde_json::Value;

use super::{assert_report, fixture, plain_repository, replace_in};
use crate::common::{files_below, formats};

#[test]
fn a_run_that_stops_replaces_the_earlier_report() {
    for (file, text) in
        [("kustomization.yaml", "resources: [shoot.yaml, ../a]"), (".cpcap.yaml", "deny: 1")]
    {
        let dir = plain_repository(&[]);
        let run = |format: &str| {
            let name = format!("report.{format}");
            let ran = dir.run(&["check", "--format", &format!("{format}={name}")]);
            (ran.exit.code(), fs::read_to_string(dir.path().join(name)).unwrap())
        };
        assert_eq!(run("json").0, 0);
        dir.write(file, text);
        for format in formats("check") {
            let (code, report) = run(&format);
            assert!(
                code == 2 && report.contains("check/aborted") && report.contains(file),
                "{report}"
            );
        }
        let schema = serde_json::from_str(&dir.run(&["schema", "check"]).stdout).unwrap();
        let report: Value = serde_json::from_str(&run("json").1).unwrap();
        jsonschema::validate(&schema, &report).unwrap();
        assert!(report["exitCode"] == 2 && report["status"] == "failed");
        dir.run(&["check", "--output", "shoot.yaml"]);
        assert_eq!(
            fs::read_to_string(dir.path().join("shoot.yaml")).unwrap(),
            fixture("shoot.yaml")
        );
    }
}

#[test]
fn saved_reports_do_not_affect_the_next_verdict() {
    let dir = plain_repository(&[]);
    replace_in(&dir, "shoot.yaml", "maximum: 2", "maximum: 3");
    let expected = dir.run(&["check"]).stdout;
    dir.run(&["report", "--output", "site"]);
    for format in formats("check") {
        dir.write(&format!("saved.{format}"), dir.run(&["check", "-f", &format]).stdout);
    }
    assert_eq!(dir.run(&["check"]).stdout, expected);
    dir.write("deploy", "sed s/3/4/ shoot.yaml | kubectl apply -f -");
    assert_report(&dir, &[], "?", "deploy");
}

#[test]
fn junit_has_a_test_without_findings() {
    let report = plain_repository(&[]).run(&["check", "-f", "junit"]).stdout;
    assert!(report.contains("<testcase ") && !report.contains("<failure"), "{report}");
}

#[test]
fn sarif_names_only_existing_files() {
    let check = |dir: &crate::common::Dir| {
        let report = dir.run(&["check", "-f", "sarif"]).stdout;
        let paths: Vec<_> =
            report.split("\"uri\": \"").skip(1).flat_map(|rest| rest.split('"').next()).collect();
        assert!(
            !paths.is_empty() && paths.iter().all(|path| dir.path().join(path).is_file()),
            "{paths:?}"
        );
    };
    check(&super::rejected_change());
    let dir = plain_repository(&[("README.md", "")]);
    for file in ["profile.yaml", "shoot.yaml"] {
        fs::remove_file(dir.path().join(file)).unwrap();
        check(&dir);
    }
}

#[test]
fn a_syntax_error_does_not_quote_a_secret() {
    let dir = plain_repository(&[]);
    for value in [
        "*hunter2",
        "@hunter2",
        "!!int hunter2",
        "a: hunter2",
        "\"\\hunter2\"",
        "[hunter2",
        "{{hunter2}}",
        "'hunter2",
        "|hunter2",
    ] {
        let secret = format!(
            "apiVersion: v1\nkind: Secret\nmetadata: {{name: a}}\nstringData:\n  key: {value}\n"
        );
        dir.write("shoot.yaml", format!("{}---\n{secret}", fixture("shoot.yaml")));
        for args in
            [["check", "-fhtml"], ["lint", "-fhuman"], ["lint", "-fsarif"], ["resolve", "."]]
        {
            let ran = dir.run(&args);
            let output = ran.stdout + &ran.stderr;
            assert!(!output.contains("unter2"), "{value} {args:?}");
        }
    }
}

#[test]
fn no_page_has_the_password_of_a_url() {
    let dir = plain_repository(&[]);
    replace_in(&dir, "profile.yaml", "ami-0000002a", "'https://bot:hunter2@images.example/a'");
    replace_in(&dir, "shoot.yaml", "10.250.0.0/19", "'https://bot:hunter2@proxy.example'");
    dir.run(&["report", "--output", "site"]);
    let site = files_below(dir.path().join("site").to_str().unwrap());
    let mut pages: String = site.iter().map(|file| fs::read_to_string(file).unwrap()).collect();
    pages += &dir.run(&["check", "-f", "html"]).stdout;
    assert!(pages.contains("@proxy.example") && !pages.contains("hunter2"));
}

#[test]
fn no_format_has_the_password_of_a_provider_image() {
    let dir = plain_repository(&[]);
    replace_in(&dir, "profile.yaml", "ami-0000002a", "'https://bot:hunter2@images.example/a'");
    for format in formats("check") {
        let report = dir.run(&["check", "-f", &format]).stdout;
        assert!(report.contains("@images.example") && !report.contains("hunter2"), "{report}");
    }
}

#[test]
fn only_data_formats_have_the_password_of_a_provider_image() {
    let dir = plain_repository(&[]);
    replace_in(&dir, "profile.yaml", "ami-0000002a", "'https://bot:hunter2@images.example/a'");
    for (command, is_data) in [
        ("match -m m5.large -i gardenlinux", false),
        ("match -m m5.large -i gardenlinux -f json", true),
        ("resolve . -f markdown", false),
        ("resolve . -f csv", true),
        ("maintain . -f csv", true),
    ] {
        let output = dir.run(&Vec::from_iter(command.split(' '))).stdout;
        assert!(output.contains("@images.example"), "{command}: {output}");
        assert_eq!(output.contains("hunter2"), is_data, "{command}: {output}");
    }
}

#[test]
fn a_quiet_match_prints_no_workflow_command() {
    let dir = plain_repository(&[]);
    replace_in(&dir, "profile.yaml", "m4.large", "'::error::##[a]'");
    // Such a name gets an answer only in an export.
    let ran = dir.run(&["match", "-i", "gardenlinux", "--quiet", "--stored", "profile.yaml"]);
    assert_eq!(ran.stdout, "m5.large\n\\::error::##\\[a]\n");
}

#[test]
fn aliases_of_a_long_string_are_not_expanded() {
    let dir = plain_repository(&[]);
    let list =
        format!("metadata:\n  finalizers: [&a {}{}]", "x".repeat(100_000), ", *a".repeat(2000));
    replace_in(&dir, "profile.yaml", "metadata:", &list);
    assert_report(&dir, &[], "✗", "yaml/alias-bomb");
}
