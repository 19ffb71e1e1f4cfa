//! A new user's first gate: Getting started as it is displayed, and recipes that compile once.

use std::collections::BTreeMap;
use std::fs;

use serde_json::Value;

use super::runner::Runner;
use super::{ci_pages, example_files, file, pull_request, yaml};
use crate::common::Dir;

/// Serves only the artifacts that the default branch saved in `~/artifacts/JOB`.
const CURL: &str = r#"#!/bin/bash
pattern='-o (.+) api/projects/3/jobs/artifacts/main/raw/(.+)\?job=(.+)&job_token=token$'
[[ $* =~ $pattern ]] && cp ~/artifacts/"${BASH_REMATCH[3]}/${BASH_REMATCH[2]}" "${BASH_REMATCH[1]}"
"#;

const CARGO: &str = r#"#!/bin/bash -e
[ "$PWD" != "$CI_PROJECT_DIR" ]
echo "$*" >> ~/builds
while [ "$1" != --root ]; do shift; done
mkdir -p "$2/bin"
ln -s "$TEST_BINARY" "$2/bin/cpcap"
"#;

/// Creates a runner with mock installers, on which cpcap is not installed.
fn new_runner<'d>(checkout: &'d Dir, temp: &'d Dir) -> Runner<'d> {
    let top = temp.path().to_str().unwrap();
    let path = format!("{top}/bin:{}", std::env::var("PATH").unwrap());
    let env = [
        ("PATH", path.as_str()),
        ("HOME", top),
        ("TMPDIR", top),
        ("RUNNER_TEMP", top),
        ("GITHUB_ACTION_PATH", top),
        ("GITHUB_BASE_REF", ""),
        ("TEST_BINARY", env!("CARGO_BIN_EXE_cpcap")),
        ("CI_PROJECT_DIR", checkout.path().to_str().unwrap()),
        ("CI_API_V4_URL", "api"),
        ("CI_PROJECT_ID", "3"),
        ("CI_DEFAULT_BRANCH", "main"),
        ("CI_COMMIT_BRANCH", ""),
        ("CI_JOB_TOKEN", "token"),
        ("CPCAP_LIVE", "false"),
        ("GARDEN_KUBECONFIG", ""),
    ];
    let env = BTreeMap::from(env.map(|(name, value)| (name.to_owned(), value.to_owned())));
    temp.write("bin/curl", CURL);
    temp.write("bin/cargo", CARGO);
    temp.write(".gitconfig", "[user]\nname = a\nemail = a@example.org\n");
    for name in
        ["builds", "Cargo.toml", "Cargo.lock", "src/main.rs", "crates/lib.rs", "docs/rule.md"]
    {
        temp.write(name, "");
    }
    let mut runner = Runner { checkout, temp, env, context: BTreeMap::new(), log: String::new() };
    shell(&mut runner, "chmod +x ~/bin/*");
    runner
}

fn shell(runner: &mut Runner<'_>, script: &str) {
    assert!(runner.run_script(script, &BTreeMap::new()), "{script}\n{}", runner.log);
}

fn count_builds(temp: &Dir) -> usize {
    fs::read_to_string(temp.path().join("builds")).unwrap().lines().count()
}

fn short_gitlab_pipeline() -> Value {
    let page = ci_pages();
    let section = page.split_once("For GitLab CI, add this job").unwrap().1;
    yaml(section.split("```").nth(1).unwrap().strip_prefix("yaml").unwrap())
}

fn assert_gitlab_fails(runner: &mut Runner<'_>, pipeline: &Value, job: &str, reason: &str) {
    runner.log.clear();
    assert!(!runner.run_gitlab(pipeline, job) && runner.log.contains(reason), "{}", runner.log);
}

/// Runs every step of the action on a clean machine. As on GitHub, a run writes the cache of its
/// own `scope`, and also reads that of `main`.
fn run_action(runner: &mut Runner<'_>, scope: &str) -> bool {
    let action = yaml(&file("action.yml"));
    let (event, base) = if scope == "main" { ("push", "") } else { ("pull_request", "main") };
    runner.log.clear();
    runner.context.clear();
    runner.env.insert("GITHUB_EVENT_NAME".into(), event.into());
    runner.env.insert("GITHUB_BASE_REF".into(), base.into());
    runner.env.insert("GITHUB_PATH".into(), "/dev/null".into());
    runner.context.insert("runner.temp".into(), runner.env["RUNNER_TEMP"].clone());
    runner.context.insert("github.event.pull_request.head.sha".into(), "HEAD".into());
    for (name, input) in action["inputs"].as_object().unwrap() {
        runner.context.insert(format!("inputs.{name}"), input["default"].as_str().unwrap().into());
    }
    shell(runner, "rm -rf ~/cpcap");
    let mut is_passed = true;
    for step in action["runs"]["steps"].as_array().unwrap() {
        if !runner.is_enabled(step, is_passed) {
            continue;
        }
        let with = runner.expand_all(&step["with"]);
        let uses = step["uses"].as_str().unwrap_or_default();
        if uses.starts_with("actions/cache/restore@") {
            let script = format!("cp -RP ~/{scope}-$key/. $path || cp -RP ~/main-$key/. $path");
            let is_hit = runner.run_script(&script, &with);
            runner.context.insert("steps.cache.outputs.cache-hit".into(), is_hit.to_string());
        } else if uses.starts_with("actions/cache/save@") {
            assert!(runner.run_script(&format!("cp -RP $path ~/{scope}-$key"), &with));
        } else {
            is_passed &= runner.run_step(step);
        }
    }
    is_passed
}

/// Uses a real shell. The page's transcript test compares the output.
#[test]
fn getting_started_can_be_typed_and_its_gate_fails() {
    let page = file("docs/getting-started.md");
    assert!(!page.contains("<!--"), "a reader cannot see comments");
    let checkout = Dir::new();
    let temp = Dir::new();
    let mut runner = new_runner(&checkout, &temp);
    shell(&mut runner, "ln -s \"$TEST_BINARY\" ~/bin/cpcap");
    let mut has_gate = false;
    let parts: Vec<&str> = page.split("```").collect();
    for index in (1..parts.len()).step_by(2) {
        let prose = parts[index - 1];
        if prose.contains("ci.md#a-gate-without-secrets") {
            let rule = "change/removed-in-use";
            assert_gitlab_fails(&mut runner, &short_gitlab_pipeline(), "cpcap-check", rule);
            assert!(
                !run_action(&mut runner, "pull") && runner.log.contains(rule),
                "{}",
                runner.log
            );
            has_gate = true;
        }
        let (info, block) = parts[index].split_once('\n').unwrap();
        if let Some(name) = info.strip_prefix("yaml ") {
            assert!(prose.trim_end().ends_with(&format!("`{name}`:")), "{name} is not named");
            checkout.write(name, block);
            continue;
        }
        assert_eq!(info, "console");
        for example in parts[index].split("\n$ ").skip(1) {
            let command = example.lines().next().unwrap();
            let code = u8::from(example.contains("[exit code 1]"));
            shell(&mut runner, &format!("set +e; {command}; [ $? = {code} ]"));
        }
    }
    assert!(has_gate);
    shell(&mut runner, "cpcap check --base main");
}

/// The page fences these examples with tildes, so that its own transcript test does not need Helm.
#[test]
fn getting_started_repeats_the_transcript_of_its_chart() {
    let page = file("docs/getting-started.md");
    let transcript = file("testdata/cases/rendered/check/first-chart.md");
    let examples: Vec<&str> =
        page.split("~~~").filter_map(|block| block.strip_prefix("console\n")).collect();
    assert!(!examples.is_empty());
    for example in examples {
        assert!(transcript.contains(&format!("```console\n{example}```")), "{example}");
    }
}

#[test]
fn the_github_gate_builds_once_per_version() {
    let text = &example_files(&ci_pages())[".github/workflows/gate.yaml"];
    // YAML 1.1 reads `on` as a boolean.
    let workflow = yaml(&text.replace("\non:", "\nevents:"));
    let branch = workflow["events"]["push"]["branches"][0].as_str().unwrap();
    let checkout = pull_request().0;
    let temp = Dir::new();
    let mut runner = new_runner(&checkout, &temp);
    // The push saves its build although the lint fails.
    for scope in [branch, "pull-1", "pull-2", branch] {
        assert!(
            !run_action(&mut runner, scope) && runner.log.contains("suported"),
            "{}",
            runner.log
        );
        assert_eq!(count_builds(&temp), 1, "{scope}");
    }
    temp.write("src/main.rs", "another version");
    run_action(&mut runner, "pull-3");
    assert_eq!(count_builds(&temp), 2);
}

#[test]
fn the_gitlab_pipelines_build_once_per_version() {
    let long = yaml(&example_files(&ci_pages())[".gitlab-ci.yml"]);
    for (pipeline, build, check) in
        [(short_gitlab_pipeline(), "cpcap-check", "cpcap-check"), (long, "cpcap-build", "cpcap")]
    {
        assert!(pipeline[check]["cache"].is_null(), "merge requests can write to a shared cache");
        assert!(pipeline["workflow"]["rules"].to_string().contains("merge_request_event"));
        assert!(pipeline[build]["rules"].to_string().contains("== $CI_DEFAULT_BRANCH"));
        let checkout = pull_request().0;
        let temp = Dir::new();
        let mut runner = new_runner(&checkout, &temp);
        let variables = runner.expand_all(&pipeline[build]["variables"]);
        let artifact = pipeline[build]["artifacts"]["paths"][0].as_str().unwrap();
        let upload = format!("mkdir -p ~/artifacts/{build}; mv {artifact} ~/artifacts/{build}");
        for _ in 0..2 {
            runner.env.insert("CI_COMMIT_BRANCH".into(), "main".into());
            assert!(runner.run_gitlab(&pipeline, build), "{}", runner.log);
            assert!(runner.run_script(&upload, &variables), "{}", runner.log);
            runner.env.insert("CI_COMMIT_BRANCH".into(), String::new());
            assert_gitlab_fails(&mut runner, &pipeline, check, "suported");
            assert_eq!(count_builds(&temp), 1, "{check}");
        }
        runner.env.insert("CPCAP_TAG".into(), "v9.0.0".into());
        assert_gitlab_fails(&mut runner, &pipeline, check, "suported");
        assert_eq!(count_builds(&temp), 2, "{check}");
    }
}

#[test]
fn the_gitlab_workflows_skip_only_the_duplicate_pipeline_of_an_unprotected_branch() {
    let long = yaml(&example_files(&ci_pages())[".gitlab-ci.yml"]);
    assert_eq!(long["workflow"], short_gitlab_pipeline()["workflow"]);
    let rules = long["workflow"]["rules"].as_array().unwrap();
    let temp = Dir::new();
    let mut runner = new_runner(&temp, &temp);
    for (variables, should_start) in [
        ("CI_COMMIT_BRANCH=main", true),
        ("CI_COMMIT_BRANCH=canary CI_COMMIT_REF_PROTECTED=true", true),
        ("CI_COMMIT_BRANCH=topic", false),
        ("CI_COMMIT_BRANCH=topic CI_OPEN_MERGE_REQUESTS=", true),
        ("CI_COMMIT_BRANCH=topic CI_PIPELINE_SOURCE=schedule", true),
        ("CI_PIPELINE_SOURCE=merge_request_event", true),
        ("CI_COMMIT_TAG=v1", true),
    ] {
        let defaults =
            "CI_PIPELINE_SOURCE=push CI_OPEN_MERGE_REQUESTS=1 CI_COMMIT_REF_PROTECTED=false";
        // These conditions mean the same in Bash.
        let rule = rules.iter().find(|rule| {
            rule["if"].as_str().is_none_or(|condition| {
                let script = format!("{defaults} {variables}; [[ {condition} ]]");
                runner.run_script(&script, &BTreeMap::new())
            })
        });
        assert_eq!(rule.unwrap()["when"] != "never", should_start, "{variables}");
    }
}
