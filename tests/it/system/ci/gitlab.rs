//! Runs the GitLab job in the guide.

use std::fs;
use std::process::Output;

use serde_json::Value;

use super::{
    ci_pages, example_files, mock_installers, publish_release, pull_request, run, text, yaml,
};
use crate::common::Dir;

fn job() -> Value {
    yaml(&example_files(&ci_pages())[".gitlab-ci.yml"])["cpcap"].clone()
}

/// Runs sections of the job in one shell, as the runner does.
fn run_sections(dir: &Dir, env: &[(&'static str, String)], sections: &[&str]) -> Output {
    let job = job();
    let mut env = env.to_vec();
    let project = dir.path().display().to_string();
    let variables = [
        ("CI_PROJECT_DIR", project.as_str()),
        ("CI_MERGE_REQUEST_DIFF_BASE_SHA", "origin/main"),
        ("CI_API_V4_URL", "https://git.example/api"),
        ("CI_MERGE_REQUEST_PROJECT_ID", "3"),
        ("CI_MERGE_REQUEST_IID", "7"),
        ("CPCAP_TOKEN", "x"),
        ("GARDEN_KUBECONFIG", ""),
        ("TMPDIR", &format!("{project}/.git")),
    ];
    env.extend(variables.map(|(name, value)| (name, value.to_owned())));
    for name in ["CPCAP_SOURCE", "CPCAP_TAG"] {
        env.push((name, job["variables"][name].as_str().unwrap().to_owned()));
    }
    let lines: Vec<&str> = sections
        .iter()
        .flat_map(|section| job[section].as_array().unwrap())
        .map(|line| line.as_str().unwrap())
        .collect();
    run(dir, &lines.join("\n"), &env)
}

#[test]
fn the_job_checks_a_merge_request_and_writes_the_report() {
    let (dir, env) = pull_request();
    let read = |name: &str| fs::read_to_string(dir.path().join(name)).unwrap();
    assert_eq!(job()["variables"]["GIT_DEPTH"], "0");
    let output = run_sections(&dir, &env, &["script"]);
    assert_eq!(output.status.code(), Some(1), "{}", text(&output));
    assert!(read("note.md").contains("suported"));
    let report = read(job()["artifacts"]["reports"]["codequality"].as_str().unwrap());
    let report: Value = serde_json::from_str(&report).unwrap();
    assert_eq!(report[0]["check_name"], "lifecycle/unknown-classification");
}

#[test]
#[cfg(target_os = "linux")]
fn the_job_installs_a_release_only_if_its_checksum_matches() {
    let (dir, env) = pull_request();
    mock_installers(&dir);
    publish_release(&dir, std::env::consts::ARCH);
    let output = run_sections(&dir, &env, &["before_script", "script"]);
    assert!(output.stdout.ends_with(b": OK\nreleased\n"), "{}", text(&output));

    let tamper = "rm -r .git/tmp.*; echo >> release/*.tar.gz";
    assert!(run(&dir, tamper, &env).status.success());
    assert!(!run_sections(&dir, &env, &["before_script"]).status.success());
    assert!(!run(&dir, "ls .git/tmp.*/bin/cpcap", &env).status.success());
    assert!(!dir.path().join("built").exists());
}

#[test]
fn the_job_builds_if_the_host_answers_with_a_sign_in_page() {
    let (dir, env) = pull_request();
    mock_installers(&dir);
    for name in
        ["SHA256SUMS", &format!("cpcap-{}-unknown-linux-musl.tar.gz", std::env::consts::ARCH)]
    {
        dir.write(&format!("release/{name}"), "<html>Sign in</html>");
    }
    assert!(run_sections(&dir, &env, &["before_script"]).status.success());
    assert!(dir.path().join("built").exists());
}

#[test]
fn the_job_neither_posts_nor_runs_committed_files() {
    let (dir, env) = pull_request();
    dir.write("note.md", "from the merge request");
    mock_installers(&dir);
    dir.write("own/bin/cpcap", "#!/bin/sh\n");
    let commit = "chmod +x own/bin/cpcap; tar -czf saved.tgz -C own bin
        git add note.md saved.tgz; git commit -qm more";
    assert!(run(&dir, commit, &env).status.success());
    assert!(run_sections(&dir, &env, &["before_script"]).status.success());
    assert!(dir.path().join("built").exists());
    assert!(!dir.path().join("note.md").exists());
}
