//! A Shoot counts however git stores it. Each test removes the Kubernetes version that it runs.

use std::os::unix::fs::symlink;

use serde_json::Value;

use super::{assert_report, commit, failures, fixture, git, replace_in, report_with};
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

fn landscape_with_submodule() -> Dir {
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
    dir
}

#[test]
fn a_submodule_at_another_commit_is_reported() {
    let dir = landscape_with_submodule();
    commit(&dir);
    replace_in(&dir, "team/shoot.yaml", "minimum: 1", "minimum: 9");
    git(&dir, &["-C", "team", "commit", "-qam", "Update"]);
    git(&dir, &["add", "team"]);
    assert_report(&dir, &[], "✗", "shoot/bad-node-count");
    git(&dir, &["-C", "team", "checkout", "-q", "HEAD^"]);
    assert_report(&dir, &[], "? Passed, but the submodule in team is not at its recorded", "");
}

#[test]
fn a_moved_submodule_is_read_in_both_revisions() {
    let dir = landscape_with_submodule();
    commit(&dir);
    git(&dir, &["mv", "team", "shop"]);
    assert_report(&dir, &[], "✓", "");
    replace_in(&dir, "shop/shoot.yaml", "maximum: 2", "maximum: 3");
    assert_report(&dir, &[], "✓ Passed: garden-shop/web resizes", "");
}

#[test]
fn the_removal_of_an_unavailable_submodule_stops_nothing() {
    let dir = landscape_with_submodule();
    commit(&dir);
    git(&dir, &["rm", "-q", "team"]);
    assert_report(&dir, &[], "?", "team was skipped");
}

#[test]
#[ignore = "requires kustomize"]
fn a_locked_file_matters_only_if_it_may_leave_its_secret() {
    let replacement = "replacements: [{source: {kind: Secret, fieldPath: data.key}, targets: []}]";
    for (extra, expected) in [("", "resizes pool main"), (replacement, "cannot read key")] {
        let kustomization = format!(
            "resources: [profile.yaml, shoot.yaml]\nsecretGenerator: [{{name: a, files: [key]}}]\n{extra}"
        );
        let dir = super::plain_repository(&[
            ("kustomization.yaml", &kustomization),
            ("key", "\0GITCRYPT\0a"),
        ]);
        replace_in(&dir, "shoot.yaml", "maximum: 2", "maximum: 3");
        assert_report(&dir, &[], if extra.is_empty() { "✓" } else { "✗" }, expected);
        dir.write("key", "\0GITCRYPT\0b");
        assert_report(&dir, &[], if extra.is_empty() { "?" } else { "✗" }, "git-crypt");
    }
}

#[test]
fn a_profile_that_becomes_unreadable_is_not_removed() {
    let dir = super::plain_repository(&[]);
    dir.write("profile.yaml", "version https://git-lfs.github.com/spec/v1\nsize 1\n");
    assert_report(&dir, &[], "✗ Failed: missing input", "0 changed");
}

#[test]
fn a_dangling_default_branch_counts_as_missing() {
    let dir = super::rejected_change();
    git(&dir, &["symbolic-ref", "refs/remotes/origin/HEAD", "refs/remotes/origin/master"]);
    assert_report(&dir, &[], "✗", "change/removed-in-use");
}

#[test]
fn a_partial_clone_fetches_the_base_at_once() {
    let origin = landscape();
    for maximum in ["maximum: 2", "maximum: 3"] {
        for name in ["a", "b", "c", "d"] {
            let shoot = fixture("shoot.yaml").replace("web", name).replace("maximum: 2", maximum);
            origin.write(&format!("{name}.yaml"), shoot);
        }
        commit(&origin);
    }
    git(&origin, &["config", "uploadpack.allowFilter", "true"]);
    let dir = Dir::new();
    git(
        &dir,
        &["clone", "--filter=blob:none", &format!("file://{}", origin.path().display()), "."],
    );
    let count_packs = || {
        let files = std::fs::read_dir(dir.path().join(".git/objects/pack")).unwrap().flatten();
        files.filter(|file| file.path().extension().unwrap() == "pack").count()
    };
    let before = count_packs();
    assert_eq!(report_with(&dir, &["--base", "HEAD^"]), report_with(&origin, &["--base", "HEAD^"]));
    assert_eq!(count_packs(), before + 1);
}

#[test]
#[ignore = "requires kustomize"]
fn converted_line_endings_are_no_change() {
    let audit =
        "1.32.9, kubeAPIServer: {auditConfig: {auditPolicy: {configMapRef: {name: audit}}}}";
    let generator = "namespace: garden-shop\nresources: [shoot.yaml]\nconfigMapGenerator:\n\
                     - {name: audit, files: [policy], options: {disableNameSuffixHash: true}}\n";
    for (autocrlf, attributes) in [("true", ""), ("false", "* text eol=crlf")] {
        let dir = landscape();
        dir.write(".gitattributes", attributes);
        dir.write("web/kustomization.yaml", generator);
        dir.write(
            "web/policy",
            "apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [level: Metadata]\n",
        );
        dir.write("web/shoot.yaml", fixture("shoot.yaml").replace("1.32.9", audit));
        commit(&dir);
        git(&dir, &["config", "core.autocrlf", autocrlf]);
        std::fs::remove_dir_all(dir.path().join("web")).unwrap();
        git(&dir, &["checkout", "."]);
        replace_in(&dir, "web/shoot.yaml", "maximum: 2\r", "maximum: 3\r");
        assert_report(&dir, &[], "✓ Passed: garden-shop/web resizes", "");
    }
}

#[test]
fn submodules_are_read_or_reported() {
    let dir = landscape_with_submodule();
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
fn hidden_directories_are_read() {
    let dir = landscape();
    dir.write(".gardener/shoot.yaml", fixture("shoot.yaml"));
    assert_removal_is_rejected(&dir, &["--no-ignore"]);
    assert_eq!(diff_last_commit(&dir, &[".gardener", "profile.yaml"])["verdict"], "refused");
    assert_eq!(diff_last_commit(&dir, &[])["verdict"], "refused");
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
