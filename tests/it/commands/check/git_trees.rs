//! A Shoot counts however git stores it. Each test removes the Kubernetes version that it runs.

use std::os::unix::fs::symlink;

use serde_json::Value;

use super::{commit, failures, fixture, git};
use crate::common::Dir;

/// Creates a profile and a Shoot that is not affected by the removal.
fn landscape() -> Dir {
    let other = fixture("shoot.yaml").replace("web", "other").replace("1.32.9", "1.33.4");
    Dir::with(&[("profile.yaml", &fixture("profile.yaml")), ("other.yaml", &other)])
}

fn remove_version(dir: &Dir) {
    dir.write("profile.yaml", fixture("profile.yaml").replace("1.32.9", "1.32.10"));
}

fn diff_last_commit(dir: &Dir, args: &[&str]) -> Value {
    let ran = dir.run(&[&["diff", "--git", "HEAD~1..HEAD", "-f", "json"], args].concat());
    serde_json::from_str(&ran.stdout).expect(&ran.stderr)
}

fn assert_removal_is_rejected(dir: &Dir, diff_args: &[&str]) {
    commit(dir);
    assert!(failures(dir).is_empty());
    remove_version(dir);
    assert!(failures(dir).contains("change/removed-in-use"));
    commit(dir);
    assert_eq!(diff_last_commit(dir, diff_args)["verdict"], "refused");
}

fn assert_unknown(dir: &Dir, args: &[&str], message: &str) {
    let report = diff_last_commit(dir, args);
    assert_eq!(report["verdict"], "notKnown");
    assert_eq!(report["unchecked"][0]["message"], message);
}

#[test]
fn symbolic_links_are_followed() {
    let dir = landscape();
    dir.write("teams/shoot.yaml", fixture("shoot.yaml"));
    dir.write("live/README", "");
    for (target, link) in
        [("../profile.yaml", "live/profile.yaml"), ("../teams", "live/teams"), ("..", "live/up")]
    {
        symlink(target, dir.path().join(link)).unwrap();
    }
    assert_removal_is_rejected(&dir, &["live"]);
}

#[test]
fn a_link_that_leaves_the_repository_is_reported() {
    let dir = landscape();
    let outside = landscape();
    symlink(outside.path().join("other.yaml"), dir.path().join("link.yaml")).unwrap();
    commit(&dir);
    remove_version(&dir);
    commit(&dir);
    assert_unknown(
        &dir,
        &[],
        "link.yaml was skipped: the symbolic link is broken or leaves the repository",
    );
}

#[test]
fn submodules_are_read_or_reported() {
    let dir = landscape();
    let team = Dir::with(&[("shoot.yaml", &fixture("shoot.yaml"))]);
    commit(&team);
    commit(&dir);
    git(
        &dir,
        &[
            "-c",
            "protocol.file.allow=always",
            "submodule",
            "add",
            team.path().to_str().unwrap(),
            "team",
        ],
    );
    assert_removal_is_rejected(&dir, &[]);
    git(&dir, &["submodule", "deinit", "team"]);
    assert_unknown(&dir, &[], "team was skipped: the submodule's commit is not available");
}

#[test]
fn filtered_files_are_decoded_or_reported() {
    let dir = landscape();
    commit(&dir);
    git(&dir, &["config", "filter.encode.clean", "base64"]);
    git(&dir, &["config", "filter.encode.smudge", "base64 -d"]);
    dir.write(".gitattributes", "shoot.yaml filter=encode\n");
    dir.write("shoot.yaml", fixture("shoot.yaml"));
    assert_removal_is_rejected(&dir, &[]);
    assert_eq!(dir.run(&["diff", "--git", "HEAD"]).stdout, "✓ No changes\n");
    git(&dir, &["config", "--remove-section", "filter.encode"]);
    assert_unknown(
        &dir,
        &[],
        "shoot.yaml was skipped: it is encoded by a git filter, such as git-crypt or LFS",
    );
}

#[test]
fn hidden_directories_are_read_or_reported() {
    let dir = landscape();
    dir.write(".gardener/shoot.yaml", fixture("shoot.yaml"));
    assert_removal_is_rejected(&dir, &["--no-ignore"]);
    assert_eq!(diff_last_commit(&dir, &[".gardener", "profile.yaml"])["verdict"], "refused");
    assert_unknown(&dir, &[], ".gardener/shoot.yaml was skipped: it is hidden");
}

#[test]
fn gitignore_does_not_hide_tracked_files() {
    let dir = landscape();
    dir.write("teams/shoot.yaml", fixture("shoot.yaml"));
    commit(&dir);
    dir.write(".gitignore", "teams/\n");
    dir.write("teams/untracked.yaml", "kind: Shoot\nspec: [");
    assert_eq!(dir.run(&["lint", "."]).exit.code(), 0);
    assert_removal_is_rejected(&dir, &[]);
    assert_eq!(dir.run(&["lint", "."]).exit.code(), 1);
}

#[test]
fn an_oversized_file_is_reported_and_does_not_stop_the_comparison() {
    let dir = landscape();
    dir.write("data.json", " ".repeat(10_000));
    commit(&dir);
    remove_version(&dir);
    commit(&dir);
    assert_unknown(
        &dir,
        &["--max-file-size", "8KiB", "profile.yaml"],
        "data.json was skipped: it is larger than 8 KiB",
    );
}
