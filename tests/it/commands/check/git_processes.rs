//! The number of git processes does not depend on the size of a repository.

use std::process::Command;

use super::{commit, git, plain_repository, replace_in};
use crate::common::Dir;

/// Runs `cpcap check`, and lists the git commands that it starts.
fn trace_check(dir: &Dir, args: &[&str], env: &[(&str, &str)]) -> Vec<String> {
    let scratch = Dir::new();
    let trace = scratch.path().join("trace");
    let output = Command::new(env!("CARGO_BIN_EXE_cpcap"))
        .arg("check")
        .args(args)
        .env_clear()
        .env("PATH", std::env::var_os("PATH").unwrap())
        .env("GIT_TRACE", &trace)
        .envs(env.iter().copied())
        .current_dir(dir.path())
        .output()
        .unwrap();
    assert_eq!(output.status.code(), Some(1), "{output:?}");
    let lines = std::fs::read_to_string(trace).unwrap();
    let commands = lines.lines().filter_map(|line| line.split_once("built-in: git "));
    commands.map(|(_, command)| command.to_owned()).collect()
}

/// Creates a branch that removes a version in use, among more paths than fit into a pipe.
fn large_branch() -> Dir {
    let dir = plain_repository(&[]);
    for number in 0..1000 {
        dir.write(&format!("notes/{number:0100}.txt"), "text\n");
    }
    commit(&dir);
    git(&dir, &["checkout", "-qb", "feature"]);
    replace_in(&dir, "profile.yaml", "1.32.9", "1.32.10");
    git(&dir, &["rm", "-q", &format!("notes/{:0100}.txt", 0)]);
    git(&dir, &["commit", "-qam", "Replace a version"]);
    dir.write("untracked.txt", "text\n");
    dir
}

#[test]
fn a_plain_repository_needs_at_most_eight() {
    let dir = large_branch();
    let mut traces = vec![trace_check(&dir, &[], &[]), trace_check(&dir, &["--base", "main"], &[])];
    git(&dir, &["update-ref", "refs/remotes/origin/main", "main"]);
    git(&dir, &["symbolic-ref", "refs/remotes/origin/HEAD", "refs/remotes/origin/main"]);
    traces.push(trace_check(&dir, &[], &[("GIT_FLUSH", "0")]));
    traces.push(trace_check(&dir, &[], &[("GITHUB_BASE_REF", "main")]));
    for commands in traces {
        assert!((1..=8).contains(&commands.len()), "{commands:#?}");
    }
}
