//! How often `check` runs Kustomize and Helm.
#![cfg(unix)]

use std::process::Command;

use super::{commit, fixture};
use crate::common::Dir;

const STAGES: [&str; 3] = ["dev", "canary", "live"];
const PATCHES: [&str; 3] = ["a", "b", "c"];

fn set_label(key: &str, value: &str) -> String {
    format!("- op: add\n  path: /metadata/labels/{key}\n  value: {value}\n")
}

/// Three overlays with three patches each. The work tree adds the same value in every patch.
fn edited_overlays() -> Dir {
    let dir = Dir::new();
    dir.write("base/profile.yaml", fixture("profile.yaml"));
    dir.write(
        "base/kustomization.yaml",
        "resources: [profile.yaml]\nlabels: [{pairs: {team: a}}]\n",
    );
    let mut config = "landscapes:\n".to_owned();
    for stage in STAGES {
        config += &format!("- {{name: {stage}, sources: [{{kustomize: {stage}}}]}}\n");
        let mut kustomization = "resources: [../base]\npatches:\n".to_owned();
        for patch in PATCHES {
            kustomization += &format!("- {{path: {patch}.yaml, target: {{kind: CloudProfile}}}}\n");
            dir.write(&format!("{stage}/{patch}.yaml"), set_label(patch, "old"));
        }
        dir.write(&format!("{stage}/kustomization.yaml"), kustomization);
    }
    dir.write(".cpcap.yaml", config);
    commit(&dir);
    for stage in STAGES {
        for patch in PATCHES {
            let text = set_label(patch, "old") + &set_label(&format!("new-{patch}"), "same");
            dir.write(&format!("{stage}/{patch}.yaml"), text);
        }
    }
    dir
}

/// Returns the report and the number of builds by Kustomize.
fn check(dir: &Dir) -> (String, usize) {
    count_calls(dir, "kustomize", "build")
}

/// Returns the report, and how often `program` is run with `subcommand`.
pub(super) fn count_calls(dir: &Dir, program: &str, subcommand: &str) -> (String, usize) {
    let bin = Dir::new();
    let calls = bin.path().join("calls");
    let path = std::env::var("PATH").unwrap();
    bin.write(
        "script",
        format!("#!/bin/sh\necho \"$1\" >> {calls:?}\nPATH={path:?}\nexec {program} \"$@\"\n"),
    );
    // A file that this process wrote can still be open in a child that another test has forked.
    let install =
        Command::new("install").args(["script", program]).current_dir(bin.path()).status();
    assert!(install.unwrap().success());
    let output = Command::new(env!("CARGO_BIN_EXE_cpcap"))
        .args(["check", "--base", "main", "--format", "human", "--now", "2026-11-27"])
        .env("PATH", format!("{}:{path}", bin.path().display()))
        .current_dir(dir.path())
        .output()
        .unwrap();
    assert!(output.status.success(), "{output:?}");
    let count = std::fs::read_to_string(calls).unwrap().matches(subcommand).count();
    (String::from_utf8(output.stdout).unwrap(), count)
}

#[test]
#[ignore = "requires kustomize"]
fn one_more_build_of_each_overlay_confirms_all_its_edits() {
    let (report, builds) = check(&edited_overlays());
    assert!(report.starts_with('✓'), "{report}");
    assert_eq!(builds, 3 * STAGES.len());
}

#[test]
#[ignore = "requires kustomize"]
fn an_overridden_edit_is_not_confirmed_by_equal_values() {
    let dir = edited_overlays();
    dir.write("live/a.yaml", set_label("a", "old") + &set_label("c", "same"));
    let (report, _) = check(&dir);
    assert!(report.starts_with('?'), "{report}");
    assert!(report.contains("the edit to lines 4-6 of live/a.yaml"), "{report}");
}

/// Checks with a stand-in for Helm that runs `command`, and returns how often that was started.
fn count_helm_runs(dir: &Dir, command: &str, flags: &[&str]) -> usize {
    let script = format!("#!/bin/sh\necho >> \"${{0%/*}}/runs\"\nexec {command}\n");
    let bin = Dir::with(&[("script", &script), ("runs", "")]);
    let install = Command::new("install").args(["script", "helm"]).current_dir(bin.path()).status();
    assert!(install.unwrap().success());
    let path = format!("{}:{}", bin.path().display(), std::env::var("PATH").unwrap());
    let ran = dir.run_with(&[&["check", "--base=main"], flags].concat(), "", &[("PATH", &path)]);
    assert_eq!(ran.exit.code(), 0, "{}{}", ran.stdout, ran.stderr);
    std::fs::read_to_string(bin.path().join("runs")).unwrap().lines().count()
}

fn write_chart(dir: &Dir, name: &str, template: &str) {
    dir.write(
        &format!("{name}/Chart.yaml"),
        format!("apiVersion: v2\nname: {name}\nversion: 1.0.0\n"),
    );
    dir.write(&format!("{name}/values.yaml"), format!("global: {{region: {name}}}\n"));
    dir.write(&format!("{name}/templates/object.yaml"), template);
}

#[test]
fn a_chart_is_not_rendered_with_the_values_of_others() {
    for (kind, group, expected) in [("Addon", "example.com", 0), ("Application", "argoproj.io", 1)]
    {
        let dir = Dir::with(&[("profile.yaml", &fixture("profile.yaml"))]);
        write_chart(
            &dir,
            "addons",
            &format!(
                "apiVersion: {group}/v1\nkind: {kind}\nspec:\n  repoURL: {{{{ .Values.global.region }}}}\n"
            ),
        );
        for number in 0..10 {
            write_chart(&dir, &format!("app{number}"), "kind: Service\n");
            dir.write(&format!("stages/{number}.yaml"), "global: {replicas: 2}\n");
        }
        commit(&dir);
        dir.write("README.md", "Unrelated\n");
        assert_eq!(count_helm_runs(&dir, "true", &[]), expected, "{kind}");
    }
}

#[test]
fn a_chart_that_timed_out_is_not_rendered_again() {
    let dir = Dir::new();
    write_chart(&dir, "chart", &fixture("shoot.yaml"));
    dir.write("profile.yaml", fixture("profile.yaml"));
    let mut config = "landscapes:\n".to_owned();
    for stage in STAGES {
        config += &format!(
            "- {{name: {stage}, sources: [{{path: profile.yaml}}, {{helm: {{chart: chart, release: {stage}}}}}]}}\n"
        );
    }
    dir.write(".cpcap.yaml", config);
    commit(&dir);
    assert_eq!(count_helm_runs(&dir, "sleep 600", &["--render-timeout=2"]), 1);
}
