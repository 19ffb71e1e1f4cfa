//! Runs the steps of the GitHub action, and the workflows in the guide.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::path::PathBuf;
use std::process::{Command, Output};

use serde_json::Value;

use super::{
    bash, ci_pages, directory, example_files, file, misspelled_profile, mock_installers,
    publish_release, pull_request, run, text, yaml,
};
use crate::common::{Dir, golden};

#[test]
fn the_reference_lists_the_action_inputs() {
    golden("docs/reference/ci.md", &with_inputs(&file("docs/reference/ci.md")));
}

#[test]
fn the_github_workflow_checks_a_pull_request_and_writes_the_report() {
    let (dir, mut env) = pull_request();
    let read = |name: &str| std::fs::read_to_string(dir.path().join(name)).unwrap();
    let action = yaml(&file("action.yml"));
    let main = step(&action, "Run cpcap");
    let inputs = step_environment(
        &dir,
        &action,
        main,
        &BTreeMap::from([("binary".to_owned(), "cpcap".to_owned())]),
    );
    let report = dir.path().join("runner/cpcap.md").display().to_string();
    env.extend(inputs.iter().map(|(name, value)| (name.as_str(), value.clone())));
    env.extend(
        [("GITHUB_BASE_REF", "main"), ("GITHUB_STEP_SUMMARY", "summary.md")]
            .map(|(name, value)| (name, value.to_owned())),
    );
    let script = main["run"].as_str().unwrap();
    let ran = run(&dir, script, &env);
    assert_eq!(ran.status.code(), Some(1), "{}", text(&ran));
    assert_eq!(read("runner/output"), format!("report-file={report}\nexit-code=1\n"));
    for comment in [read(&report), read("summary.md")] {
        assert!(
            comment.starts_with("### ❌ cpcap check\n") && comment.contains("suported"),
            "{comment}"
        );
    }
    let workflow = yaml(&example_files(&ci_pages())[".github/workflows/change.yaml"]);
    let steps = &workflow["jobs"]["cpcap"]["steps"];
    assert_eq!(steps[0]["with"]["fetch-depth"], 0);

    // The action fetches the history that a default checkout lacks.
    let clone = "git switch -qc topic; git branch -f main HEAD~1; git clone -q --depth 1 \"file://$PWD\" shallow";
    let ran = run(&dir, &format!("{clone}; cd shallow\n{script}"), &env);
    assert!(text(&ran).starts_with("✗ Failed: "), "{}", text(&ran));
}

#[test]
fn the_documented_workflow_checks_rendered_output() {
    let (dir, mut env) = pull_request();
    let workflow = &example_files(&ci_pages())[".github/workflows/rendered.yaml"];
    let temp = Dir::new();
    let temp = temp.path().display().to_string();
    let jobs = &yaml(&workflow.replace("${{ runner.temp }}", &temp))["jobs"];
    env.push(("RUNNER_TEMP", temp));
    let script = jobs["render"]["steps"][1]["run"].as_str().unwrap();
    let script = format!("helmfile() {{ cat landscape/profile.yaml; }}\n{script}");
    let rendered = run(&dir, &script, &env);
    assert!(rendered.status.success(), "{}", text(&rendered));

    let action = yaml(&file("action.yml"));
    let mut with: BTreeMap<String, String> =
        serde_json::from_value(jobs["cpcap-rendered"]["steps"][3]["with"].clone()).unwrap();
    with.insert("binary".to_owned(), env!("CARGO_BIN_EXE_cpcap").to_owned());
    // Neither a repository nor a pull request event is needed.
    let elsewhere = Dir::new();
    let (ran, outputs) = act(&elsewhere, &action, &with);
    assert!(text(&ran).starts_with("✗ Failed: "), "{}", text(&ran));
    assert!(outputs.ends_with("cpcap.md\nexit-code=1\n"), "{outputs}");
    for (input, value) in [("rendered-new", ""), ("command", "lint")] {
        let mut with = with.clone();
        with.insert(input.to_owned(), value.to_owned());
        let (ran, outputs) = act(&elsewhere, &action, &with);
        assert!(text(&ran).starts_with("::error::"), "{}", text(&ran));
        assert_eq!(outputs, "exit-code=2\n");
    }
}

/// Finds a step of the action by name.
pub(super) fn step<'a>(action: &'a Value, name: &str) -> &'a Value {
    action["runs"]["steps"].as_array().unwrap().iter().find(|step| step["name"] == name).unwrap()
}

/// Returns the step's `env` with inputs substituted, and the variables that the runner sets.
fn step_environment(
    dir: &Dir,
    action: &Value,
    step: &Value,
    with: &BTreeMap<String, String>,
) -> Vec<(String, String)> {
    let inputs = action["inputs"].as_object().unwrap();
    assert!(with.keys().all(|name| inputs.contains_key(name)), "{with:?}");
    let value = |expression: &str| {
        match expression {
            "${{ github.action_repository }}" => return "example/cpcap".to_owned(),
            "${{ github.action_ref }}" => return "main".to_owned(),
            "${{ github.event.pull_request.head.sha }}" => return "topic".to_owned(),
            _ => {}
        }
        let name = expression
            .strip_prefix("${{ inputs.")
            .and_then(|rest| rest.strip_suffix(" }}"))
            .expect("an input");
        with.get(name)
            .cloned()
            .unwrap_or_else(|| inputs[name]["default"].as_str().unwrap().to_owned())
    };
    let temp = dir.path().join("runner");
    std::fs::create_dir_all(&temp).unwrap();
    let mut env: Vec<(String, String)> = step["env"]
        .as_object()
        .into_iter()
        .flatten()
        .map(|(name, text)| (name.clone(), value(text.as_str().unwrap())))
        .collect();
    let files =
        [("GITHUB_OUTPUT", "output"), ("GITHUB_PATH", "path"), ("GITHUB_STEP_SUMMARY", "summary")];
    for (name, file) in files {
        std::fs::write(temp.join(file), "").unwrap();
        env.push((name.to_owned(), temp.join(file).display().to_string()));
    }
    env.push(("RUNNER_TEMP".to_owned(), temp.display().to_string()));
    let action_path = dir.path().join("the action").display().to_string();
    let runner = [
        ("GITHUB_ACTION_PATH", action_path.as_str()),
        ("GITHUB_BASE_REF", ""),
        ("GITHUB_EVENT_NAME", "push"),
        ("GITHUB_SERVER_URL", "https://git.example"),
        ("GITHUB_ACTIONS", "true"),
        ("RUNNER_OS", "Linux"),
        ("RUNNER_ARCH", "X64"),
    ];
    env.extend(runner.map(|(name, value)| (name.to_owned(), value.to_owned())));
    env
}

/// Prepares a step with the Bash options of a composite action.
fn step_command(dir: &Dir, action: &Value, name: &str, with: &BTreeMap<String, String>) -> Command {
    let step = step(action, name);
    let env = step_environment(dir, action, step, with);
    dir.write("runner/script.sh", step["run"].as_str().unwrap());
    let mut command = Command::new("bash");
    command
        .args(["--noprofile", "--norc", "-eo", "pipefail"])
        .arg(dir.path().join("runner/script.sh"))
        .envs(env)
        .current_dir(dir.path());
    command
}

fn run_step(
    dir: &Dir,
    action: &Value,
    name: &str,
    with: &BTreeMap<String, String>,
    path: Option<&str>,
) -> Output {
    let mut command = step_command(dir, action, name, with);
    if let Some(path) = path {
        command.env("PATH", format!("{path}:{}", std::env::var("PATH").unwrap_or_default()));
    }
    command.output().unwrap()
}

/// Runs the main step, and also returns what it wrote to `GITHUB_OUTPUT`.
fn act(dir: &Dir, action: &Value, with: &BTreeMap<String, String>) -> (Output, String) {
    let ran = run_step(dir, action, "Run cpcap", with, None);
    (ran, std::fs::read_to_string(dir.path().join("runner/output")).unwrap())
}

#[test]
fn the_action_is_well_formed() {
    let action = yaml(&file("action.yml"));
    assert_eq!(action["runs"]["using"], "composite");
    for input in action["inputs"].as_object().unwrap().values() {
        assert!(input["description"].is_string() && input["default"].is_string(), "{input}");
    }
    for step in action["runs"]["steps"].as_array().unwrap() {
        assert!(
            step["uses"].is_string() || (step["run"].is_string() && step["shell"] == "bash"),
            "{step}"
        );
        let Some(script) = step["run"].as_str() else {
            continue;
        };
        // An expression in a script would allow command injection.
        assert!(!script.contains("${{"), "{script}");
        let dir = Dir::with(&[("script.sh", script)]);
        let ran = bash(dir.path(), "bash -n script.sh", &[]);
        assert!(ran.status.success(), "{}", text(&ran));
    }
    // Every input reaches a step, and every output comes from one.
    let steps = serde_json::to_string(&action["runs"]).unwrap();
    for name in action["inputs"].as_object().unwrap().keys() {
        assert!(steps.contains(&format!("inputs.{name} ")), "no step reads {name}");
    }
    for (name, output) in action["outputs"].as_object().unwrap() {
        assert_eq!(output["value"], format!("${{{{ steps.lint.outputs.{name} }}}}"));
        assert!(
            step(&action, "Run cpcap")["run"].as_str().unwrap().contains(&format!("{name}=")),
            "no step sets {name}"
        );
    }
    // Findings are uploaded whether or not they fail the run.
    let upload = step(&action, "Upload SARIF");
    assert!(upload["uses"].as_str().unwrap().starts_with("github/codeql-action/upload-sarif@"));
    let condition = upload["if"].as_str().unwrap();
    assert!(
        condition.contains("always()") && condition.contains("steps.lint.outputs.sarif-file != ''"),
        "{condition}"
    );
}

#[test]
fn the_action_runs() {
    let action = yaml(&file("action.yml"));
    let dir = directory(&ci_pages());
    let binary = env!("CARGO_BIN_EXE_cpcap").to_owned();
    let with = |pairs: &[(&str, &str)]| {
        let pairs = pairs.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
        pairs.chain([("binary".to_owned(), binary.clone())]).collect::<BTreeMap<_, _>>()
    };
    let (ran, outputs) = act(&dir, &action, &with(&[]));
    assert_eq!((ran.status.code(), outputs.as_str()), (Some(1), "exit-code=1\n"), "{}", text(&ran));
    let log = String::from_utf8_lossy(&ran.stdout).into_owned();
    assert!(
        log.starts_with("error[")
            && log.contains("\n::error title=")
            && log.ends_with("::endgroup::\n"),
        "excerpts, then annotations: {log}"
    );
    let (ran, outputs) =
        act(&dir, &action, &with(&[("fail-level", "never"), ("format", "compact")]));
    assert_eq!((ran.status.code(), outputs.as_str()), (Some(0), "exit-code=1\n"), "{}", text(&ran));
    let (ran, _) = act(&dir, &action, &with(&[("format", "json")]));
    assert!(
        serde_json::from_slice::<Value>(&ran.stdout).is_ok(),
        "nothing but JSON: {}",
        text(&ran)
    );
    let (ran, _) = act(
        &dir,
        &action,
        &with(&[("args", "--ignore\nall"), ("paths", "landscape/\nlandscape/*.yaml")]),
    );
    assert_eq!(ran.status.code(), Some(0), "{}", text(&ran));
    // A failed run still replaces a stale SARIF file.
    dir.write("out.sarif", "stale");
    let (ran, outputs) = act(&dir, &action, &with(&[("sarif-file", "out.sarif")]));
    assert_eq!(
        (ran.status.code(), outputs.as_str()),
        (Some(1), "sarif-file=out.sarif\nexit-code=1\n")
    );
    let sarif: Value =
        serde_json::from_str(&std::fs::read_to_string(dir.path().join("out.sarif")).unwrap())
            .unwrap();
    assert_eq!(sarif["version"], "2.1.0");
    let (_, outputs) = act(&dir, &action, &with(&[("upload-sarif", "true")]));
    assert!(
        outputs.starts_with("sarif-file=/") && outputs.contains("/runner/cpcap.sarif\n"),
        "{outputs}"
    );
    // A failure of cpcap fails the run whatever the level, and leaves nothing to upload.
    let (ran, _) =
        act(&dir, &action, &with(&[("paths", "no such/file.yaml"), ("fail-level", "never")]));
    assert_eq!(ran.status.code(), Some(2), "{}", text(&ran));
    assert!(text(&ran).contains("no such/file.yaml"), "{}", text(&ran));
    let (ran, outputs) =
        act(&dir, &action, &with(&[("fail-level", "sometimes"), ("sarif-file", "out.sarif")]));
    assert_eq!((ran.status.code(), outputs.as_str()), (Some(2), "exit-code=2\n"), "{}", text(&ran));
    // Inputs are never evaluated by the shell.
    let odd = "a b/$(touch pwned)'\"; touch pwned #.yaml";
    dir.write(odd, misspelled_profile());
    let (ran, _) = act(&dir, &action, &with(&[("paths", odd), ("format", "compact")]));
    assert_eq!(ran.status.code(), Some(1), "{}", text(&ran));
    assert!(text(&ran).contains(&format!("{odd}:10:23: error")), "{}", text(&ran));
    assert!(!dir.path().join("pwned").exists());
}

/// The guide's workflow uses existing inputs and produces a SARIF file.
#[test]
fn the_documented_lint_workflow_runs() {
    let page = ci_pages();
    let workflow = yaml(&example_files(&page)[".github/workflows/landscape.yaml"]);
    let steps = workflow["jobs"]["cpcap-lint"]["steps"].as_array().unwrap();
    let used =
        steps.iter().find(|step| step["uses"].as_str().unwrap().contains("/cpcap@")).unwrap();
    let text_of = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    let mut with: BTreeMap<String, String> = used["with"]
        .as_object()
        .unwrap()
        .iter()
        .map(|(name, value)| (name.clone(), text_of(value)))
        .collect();
    with.insert("binary".to_owned(), env!("CARGO_BIN_EXE_cpcap").to_owned());
    let dir = directory(&page);
    let (ran, outputs) = act(&dir, &yaml(&file("action.yml")), &with);
    assert_eq!(ran.status.code(), Some(1), "{}", text(&ran));
    assert!(outputs.contains("sarif-file=") && outputs.contains("exit-code=1"), "{outputs}");
}

#[test]
fn the_documented_drift_workflow_fails_until_the_versions_are_recorded() {
    let workflow = &example_files(&ci_pages())[".github/workflows/drift.yaml"];
    let workflow = yaml(&workflow.replace("--live", "--stored=live.yaml"));
    let steps = &workflow["jobs"]["cpcap-drift"]["steps"];
    let fix = &steps[2];
    let verify = &steps[4];
    let dir = Dir::new();
    for name in [".cpcap.yaml", "live.yaml", "clusters/web.yaml"] {
        dir.write(name, file(&format!("testdata/fixtures/shoot-owners/{name}")));
    }
    for (step, exit_code) in [(verify, 1), (fix, 0), (verify, 0)] {
        let mut with: BTreeMap<String, String> =
            serde_json::from_value(step["with"].clone()).unwrap();
        with.insert("binary".to_owned(), env!("CARGO_BIN_EXE_cpcap").to_owned());
        with.get_mut("args").unwrap().push_str("--now=2026-11-27");
        let (ran, _) = act(&dir, &yaml(&file("action.yml")), &with);
        assert_eq!(ran.status.code(), Some(exit_code), "{}", text(&ran));
    }
}

/// Regenerates the table of the action's inputs.
fn with_inputs(page: &str) -> String {
    let action = yaml(&file("action.yml"));
    let mut table = String::from("| input | meaning | default |\n| --- | --- | --- |\n");
    for (name, input) in action["inputs"].as_object().unwrap() {
        let default = input["default"].as_str().unwrap();
        let default = if default.is_empty() { String::new() } else { format!("`{default}`") };
        writeln!(table, "| `{name}` | {} | {default} |", input["description"].as_str().unwrap())
            .unwrap();
    }
    let (before, rest) = page.split_once("| input |").unwrap();
    let (_, after) = rest.split_once("\n\n").unwrap();
    format!("{before}{table}\n{after}")
}

#[test]
#[ignore = "requires ShellCheck"]
fn action_scripts_pass_shellcheck() {
    let action = yaml(&file("action.yml"));
    let steps = action["runs"]["steps"].as_array().unwrap();
    let scripts: Vec<_> = steps.iter().filter_map(|step| step["run"].as_str()).collect();
    assert!(!scripts.is_empty());
    for script in scripts {
        let dir = Dir::with(&[("script.sh", script)]);
        let output = Command::new("shellcheck")
            .args(["-s", "bash"])
            .arg(dir.path().join("script.sh"))
            .output()
            .unwrap();
        assert!(output.status.success(), "{}", text(&output));
    }
}

/// Runs the download step with the real curl, and returns the program that it puts on the `PATH`.
pub(crate) fn download_release(dir: &Dir, server: &str, version: &str) -> PathBuf {
    let with = BTreeMap::from([("version".to_owned(), version.to_owned())]);
    let output = step_command(dir, &yaml(&file("action.yml")), "Download cpcap", &with)
        .env("GITHUB_SERVER_URL", server)
        .env("no_proxy", "127.0.0.1")
        .output()
        .unwrap();
    assert!(output.status.success(), "{}", text(&output));
    let directory = std::fs::read_to_string(dir.path().join("runner/path")).unwrap();
    PathBuf::from(directory.trim_end()).join("cpcap")
}

/// Runs an installation step with mock installers. Returns its output and `GITHUB_OUTPUT`.
fn install(dir: &Dir, name: &str, version: &str) -> (Output, String) {
    let with = BTreeMap::from([("version".to_owned(), version.to_owned())]);
    let mocks = dir.path().join("bin").display().to_string();
    let output = run_step(dir, &yaml(&file("action.yml")), name, &with, Some(&mocks));
    let outputs = std::fs::read_to_string(dir.path().join("runner/output")).unwrap();
    (output, outputs)
}

#[test]
fn the_action_installs_a_release_only_if_its_checksum_matches() {
    let dir = Dir::new();
    mock_installers(&dir);
    publish_release(&dir, "x86_64");
    let (output, outputs) = install(&dir, "Download cpcap", "0.1.0");
    assert!(output.status.success(), "{}", text(&output));
    assert_eq!(outputs, "", "without a cache key, nothing is built");
    let installed = bash(dir.path(), "\"$(cat runner/path)/cpcap\"; cat downloaded", &[]);
    let release = "https://git.example/example/cpcap/releases/download/v0.1.0";
    assert_eq!(
        text(&installed),
        format!(
            "released\n{release}/cpcap-x86_64-unknown-linux-musl.tar.gz\n{release}/SHA256SUMS\n"
        )
    );

    let tamper =
        "rm runner/cpcap/bin/cpcap; echo >> release/cpcap-x86_64-unknown-linux-musl.tar.gz";
    assert!(bash(dir.path(), tamper, &[]).status.success());
    let (output, _) = install(&dir, "Download cpcap", "0.1.0");
    assert_eq!(output.status.code(), Some(1), "{}", text(&output));
    assert!(!dir.path().join("runner/cpcap/bin/cpcap").exists());
}

#[test]
fn the_action_builds_without_a_release_and_caches_by_source() {
    let dir = directory(&ci_pages());
    mock_installers(&dir);
    for name in ["Cargo.toml", "Cargo.lock", "src/main.rs", "crates/lib.rs", "docs/rule.md"] {
        dir.write(&format!("the action/{name}"), name);
    }
    let cache_key = |version| {
        let (output, outputs) = install(&dir, "Download cpcap", version);
        assert!(output.status.success(), "{}", text(&output));
        assert!(outputs.starts_with("cache-key=cpcap-"), "{outputs}");
        outputs
    };
    let original = cache_key("");
    assert_eq!(cache_key(""), original);
    dir.write("the action/src/main.rs", "changed");
    assert_ne!(cache_key(""), original);
    assert_ne!(cache_key("0.1.0"), cache_key("0.2.0"));

    for version in ["", "0.1.0"] {
        assert!(install(&dir, "Build cpcap", version).0.status.success());
    }
    let top = dir.path().display();
    let command = format!("install --locked --root {top}/runner/cpcap");
    assert_eq!(
        std::fs::read_to_string(dir.path().join("built")).unwrap(),
        format!(
            "{command} --path {top}/the action\n\
             {command} --git https://git.example/example/cpcap --tag v0.1.0 cpcap\n"
        )
    );
    let with = BTreeMap::from([("paths".to_owned(), "landscape/".to_owned())]);
    let (output, outputs) = act(&dir, &yaml(&file("action.yml")), &with);
    assert_eq!(outputs, "exit-code=1\n", "{}", text(&output));

    dir.write("bin/cargo", "#!/bin/bash\nexit 101\n");
    assert_eq!(install(&dir, "Build cpcap", "").0.status.code(), Some(101));
}

#[test]
fn the_action_checks_every_proposed_change_or_fails() {
    let (dir, mut env) = pull_request();
    let action = yaml(&file("action.yml"));
    let main = step(&action, "Run cpcap");
    let with = BTreeMap::from([("binary".to_owned(), "cpcap".to_owned())]);
    let inputs = step_environment(&dir, &action, main, &with);
    env.extend(inputs.iter().map(|(name, value)| (name.as_str(), value.clone())));
    let setup = r#"git switch -qc topic
        echo "{\"merge_group\": {\"base_sha\": \"$(git rev-parse origin/main)\", \"head_sha\": \"$(git rev-parse HEAD)\"}}" > .git/event.json"#;
    assert!(run(&dir, setup, &env).status.success());
    let outcome = |variables: &str| {
        let script = format!(
            "GITHUB_EVENT_NAME=pull_request GITHUB_BASE_REF=main GITHUB_EVENT_PATH=.git/event.json
             GITHUB_STEP_SUMMARY=.git/summary; export GITHUB_BASE_REF; {variables}\n{}",
            main["run"].as_str().unwrap()
        );
        let output = run(&dir, &script, &env);
        let log = text(&output);
        let checked = log.starts_with("✗ Failed: ");
        let is_refused = log.contains("::error::A proposed change needs cpcap check");
        (output.status.code().unwrap(), checked, is_refused)
    };
    let checked = (1, true, false);
    assert_eq!(outcome("EXTRA_ARGS=--expand"), checked);
    assert_eq!(outcome("GITHUB_EVENT_NAME=merge_group GITHUB_BASE_REF="), checked);
    assert_eq!(outcome("GITHUB_EVENT_NAME=pull_request_target"), checked);
    assert_eq!(outcome("EXTRA_ARGS=--operation=create"), (2, false, true));
    assert_eq!(outcome("LINT_PATHS=landscape"), checked);
    assert_eq!(outcome("COMMAND=lint"), (1, false, false));
    assert_eq!(outcome("EXTRA_ARGS=--misspelt"), (2, false, false));
    // A push to the default branch is compared with the commit before it.
    let push = r#"GITHUB_EVENT_NAME=push GITHUB_BASE_REF= GITHUB_REF=refs/heads/main COMMAND=check
        GITHUB_EVENT_PATH=.git/push.json; git update-ref refs/remotes/origin/main HEAD
        echo "{\"before\": \"$(git rev-parse HEAD~1)\", \"repository\": {\"default_branch\": \"main\"}}" > .git/push.json"#;
    assert_eq!(outcome(push), checked);
    for event in ["pull_request", "pull_request_target", "merge_group"] {
        let checkout = format!("git checkout -q topic~1; GITHUB_EVENT_NAME={event}");
        assert_eq!(outcome(&checkout), (2, false, false), "{event}");
    }
}

#[test]
#[ignore = "requires Kustomize"]
fn the_action_renders_on_a_push() {
    let profile = &misspelled_profile();
    let overlay = "resources: [profile.yaml]\npatches:\n- target: {kind: CloudProfile}\n  \
        patch: |\n    - op: replace\n      path: /spec/kubernetes/versions/0/classification\n      value: VALUE\n";
    let with = BTreeMap::from([("binary".to_owned(), env!("CARGO_BIN_EXE_cpcap").to_owned())]);
    for (value, code) in [("supported", 0), ("stable", 1)] {
        let dir = Dir::with(&[
            ("profile.yaml", profile.as_str()),
            ("kustomization.yaml", &overlay.replace("VALUE", value)),
        ]);
        let (ran, _) = act(&dir, &yaml(&file("action.yml")), &with);
        assert_eq!(ran.status.code(), Some(code), "{}", text(&ran));
    }
}
