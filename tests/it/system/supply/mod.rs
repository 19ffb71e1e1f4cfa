//! Supply chain checks of dependencies and release packages. `tools/install` provides the
//! third-party tools.

mod container;
mod dependencies;
mod from_source;
mod packages;

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use crate::common::{Dir, files_below, root};
use crate::system::ci::yaml;
use regex::Regex;
use serde_json::Value;

/// A target whose dependencies are available on every test machine.
const TARGET: &str = "x86_64-unknown-linux-gnu";

fn file(path: &str) -> String {
    std::fs::read_to_string(root().join(path)).unwrap()
}

fn json(text: &str) -> Value {
    serde_json::from_str(text).unwrap()
}

/// A tool installed by `tools/install`, or else found in `PATH`.
#[track_caller]
fn tool(name: &str) -> Command {
    let installed = root().join("target/tools/bin").join(name);
    let program = if installed.exists() { installed } else { PathBuf::from(name) };
    let mut command = Command::new(program);
    command.current_dir(root());
    command
}

fn ran(command: &mut Command) -> Output {
    command.output().unwrap()
}

fn combined_output(output: &Output) -> String {
    let streams = [&output.stdout[..], &output.stderr[..]].concat();
    String::from_utf8_lossy(&streams).into_owned()
}

#[track_caller]
fn passed(command: &mut Command) -> Vec<u8> {
    let output = ran(command);
    assert!(output.status.success(), "{command:?}\n{}", combined_output(&output));
    output.stdout
}

/// Runs `lint`, `match` and `check` outside the checkout, without Rust on the `PATH`.
#[track_caller]
fn smoke_test(program: &Path) {
    let tools = Dir::new();
    let link = r#"for name in bash basename cp dirname git mkdir mktemp rm sed; do ln -s "$(command -v $name)" .; done"#;
    passed(Command::new("bash").args(["-ec", link]).current_dir(tools.path()));
    passed(
        Command::new(root().join("tools/smoke-test"))
            .arg(program)
            .env_clear()
            .env("PATH", tools.path()),
    );
}

/// Runs `tools/package` and returns its output.
#[track_caller]
fn package(args: &[&str]) -> String {
    let mut command = Command::new(root().join("tools/package"));
    command.args(args).env("CARGO_NET_OFFLINE", "true").env("SOURCE_DATE_EPOCH", "1800000000");
    String::from_utf8(passed(&mut command)).unwrap()
}

#[track_caller]
fn replaced(text: &str, from: &str, to: &str) -> String {
    assert!(text.contains(from), "{from}");
    text.replacen(from, to, 1)
}

fn names(list: &Value) -> BTreeSet<(String, String)> {
    list.as_array()
        .unwrap()
        .iter()
        .map(|item| {
            let text = |key: &str| item[key].as_str().unwrap().to_owned();
            (text("name"), text("version"))
        })
        .collect()
}

/// Runs `cargo metadata` as an independent source for the crate list.
fn metadata() -> Value {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.current_dir(root()).args([
        "metadata",
        "--locked",
        "--offline",
        "--format-version=1",
        &format!("--filter-platform={TARGET}"),
    ]);
    serde_json::from_slice(&passed(&mut cargo)).unwrap()
}

/// Covers both scripts and documentation.
#[test]
fn cargo_commands_use_the_lock_file() {
    let mut paths: Vec<PathBuf> = [
        ".ci/run",
        ".pre-commit-hooks.yaml",
        "CONTRIBUTING.md",
        "Cargo.toml",
        "README.md",
        "SECURITY.md",
        "action.yml",
        "benches/lint.rs",
        "deny.toml",
        "pyproject.toml",
        "tests/it/main.rs",
        "testdata/conformance/README.md",
    ]
    .map(|path| root().join(path))
    .to_vec();
    for folder in ["docs", "tools", "packages", ".github", "fuzz"] {
        paths.extend(files_below(folder).into_iter().filter(|path| !path.ends_with("package/out")));
    }
    // Match to the end of the command in prose, a shell script or a Python list.
    let command = Regex::new(concat!(
        r#"\bcargo"?,? "?"#,
        "(?:add|bench|build|check|clippy|doc|fetch|install|metadata|package|publish|run|test|tree)",
        r"\b[^\n`;|&)]*",
    ))
    .unwrap();
    let mut wrong = Vec::new();
    let mut count = 0;
    for path in paths {
        let Ok(text) = std::fs::read_to_string(&path) else {
            continue;
        };
        for found in command.find_iter(&text) {
            count += 1;
            if !found.as_str().contains("--locked") {
                wrong.push(format!("{}: {}", path.display(), found.as_str()));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    assert!(count > 40, "{count}");
}

/// Also checks that the linters detect injected problems.
#[test]
#[ignore = "requires tools/install"]
fn workflows_and_the_dockerfile_pass_their_linters() {
    let dir = Dir::new();
    let workflow = file(".github/workflows/ci.yml");
    let injected = replaced(
        &workflow,
        "run: tools/install",
        "run: echo ${{ github.event.pull_request.title }}",
    );
    dir.write(".github/workflows/ci.yml", injected);
    let mut actionlint = tool("actionlint");
    passed(actionlint.arg("-no-color"));
    let output = ran(actionlint.arg(dir.path().join(".github/workflows/ci.yml")));
    assert!(
        combined_output(&output).contains("potentially untrusted"),
        "{}",
        combined_output(&output)
    );
    let mut zizmor = tool("zizmor");
    zizmor.args(["--offline", "--no-progress", "--color=never"]);
    let program = zizmor.get_program().to_owned();
    passed(zizmor.arg("."));
    let mut again = Command::new(program);
    let output = ran(again.args(["--offline", "--no-progress", "--color=never"]).arg(dir.path()));
    assert!(
        combined_output(&output).contains("error[template-injection]"),
        "{}",
        combined_output(&output)
    );
    let mut hadolint = tool("hadolint");
    passed(hadolint.arg("packages/Dockerfile"));
    dir.write("Dockerfile", "FROM rust\nRUN cd /tmp && sudo true\n");
    let output = ran(hadolint.arg(dir.path().join("Dockerfile")));
    assert!(combined_output(&output).contains("DL3004"), "{}", combined_output(&output));
}

/// The targets that the release workflow builds.
fn built(workflow: &Value) -> Vec<&str> {
    let matrix = &workflow["jobs"]["build"]["strategy"]["matrix"]["include"];
    matrix.as_array().unwrap().iter().map(|entry| entry["target"].as_str().unwrap()).collect()
}

/// The release targets are listed in three places.
#[test]
fn dependencies_are_checked_for_every_release_target() {
    let workflow = yaml(&file(".github/workflows/release.yml"));
    let built = built(&workflow);
    let deny = file("deny.toml");
    let listed = deny.split_once("targets = [").unwrap().1;
    let listed = listed.split_once(']').unwrap().0;
    let checked: Vec<&str> = listed.split('"').skip(1).step_by(2).collect();
    assert_eq!(built, checked);
    let script = file("tools/package");
    let krew = script.split_once("KREW = {").unwrap().1;
    let krew = krew.split_once('}').unwrap().0;
    let names = Regex::new(r#"(?m)^    "([^"]+)":"#).unwrap();
    let krew: Vec<_> = names.captures_iter(krew).map(|name| name[1].to_owned()).collect();
    assert_eq!(krew.len(), 5);
    assert!(krew.iter().all(|target| built.contains(&target.as_str())));
}

/// `cargo install --git` searches the whole repository and fails if several packages have a binary.
#[test]
fn only_the_main_package_has_a_binary() {
    let mut cargo = Command::new(env!("CARGO"));
    cargo
        .args(["metadata", "--no-deps", "--offline", "--format-version=1"])
        .current_dir(root().join("fuzz/coverage"));
    let metadata: Value = serde_json::from_slice(&passed(&mut cargo)).unwrap();
    let targets = metadata["packages"][0]["targets"].as_array().unwrap();
    let kinds: Vec<_> = targets.iter().map(|target| &target["kind"][0]).collect();
    assert_eq!(kinds, ["example"]);
}

/// A feature that only a dev-dependency enables makes `cargo test` rebuild what `cargo run` built.
#[test]
fn running_and_testing_share_one_build() {
    let crates = |edges: &str| -> BTreeSet<String> {
        let mut cargo = Command::new(env!("CARGO"));
        cargo
            .args(["tree", "--locked", "--offline", "--prefix=none", "--format={p} {f}", edges])
            .current_dir(root());
        let tree = String::from_utf8(passed(&mut cargo)).unwrap();
        tree.lines().map(|line| line.trim_end_matches(" (*)").to_owned()).collect()
    };
    let running = crates("--edges=no-dev");
    let testing = crates("--edges=normal,build,dev");
    let rebuilt: Vec<_> = running.difference(&testing).collect();
    assert!(running.len() > 50 && rebuilt.is_empty(), "{rebuilt:#?}");
}
