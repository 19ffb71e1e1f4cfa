//! Which landscapes, branch and Shoots a check and its policy cover.

use super::{assert_report, commit, fixture, git, plain_repository, replace_in};

#[test]
fn changes_in_other_landscapes_are_named() {
    let config =
        "landscapes: [{name: live, sources: [path: '*.yaml']}, {name: dev, sources: [path: dev]}]";
    let dir =
        plain_repository(&[(".cpcap.yaml", config), ("dev/p.yaml", &fixture("profile.yaml"))]);
    replace_in(&dir, "shoot.yaml", "maximum: 2", "maximum: 3");
    assert_report(&dir, &["--landscape=live"], "✓", "resizes");
    assert_report(
        &dir,
        &["--landscape=dev"],
        "? Passed, but the changes in live were not checked",
        "",
    );
    replace_in(&dir, "dev/p.yaml", "1.34.1", "latest");
    dir.write("copy.txt", fixture("profile.yaml"));
    let rendered = "--landscape=live --rendered live=profile.yaml live=copy.txt --rendered dev=profile.yaml dev=dev/p.yaml";
    assert_report(&dir, &rendered.split(' ').collect::<Vec<_>>(), "?", "the changes in dev were");
}

#[test]
fn a_merge_queue_names_its_target_branch() {
    let application = "{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: a}, spec: {project: default, \
        destination: {name: garden}, source: {repoURL: 'https://git.example/a', targetRevision: release/1, path: garden}}}";
    let dir = plain_repository(&[("apps/a.yaml", application)]);
    std::fs::create_dir(dir.path().join("garden")).unwrap();
    git(&dir, &["mv", "shoot.yaml", "profile.yaml", "garden"]);
    commit(&dir);
    git(&dir, &["remote", "add", "origin", "https://git.example/a"]);
    git(&dir, &["update-ref", "refs/remotes/origin/release/1", "HEAD"]);
    git(&dir, &["update-ref", "refs/remotes/origin/main", "HEAD"]);
    git(&dir, &["switch", "--detach"]);
    replace_in(&dir, "garden/shoot.yaml", "minimum: 1", "minimum: 9");
    commit(&dir);
    let run = |env| dir.run_with(&["check", "--base=HEAD^"], "", env).exit.code();
    assert_eq!(run(&[]), 0);
    assert_eq!(run(&[("GITHUB_REF", "refs/heads/gh-readonly-queue/release/1/pr-7-abc")]), 1);
}

#[test]
fn an_entry_protects_its_shoots_or_is_reported() {
    for (entry, is_protected, is_reported) in [
        ("web", true, false),
        ("w*", true, false),
        ("garden-s*", true, false),
        ("garden-pay/web", false, false),
        ("“garden-shop/web”", false, true),
        ("garden-shop/web garden-shop/api", false, true),
        ("garden-shop/Web", false, true),
        ("garden-shop/", false, true),
        ("garden-shop", false, true),
        ("shop/web", false, true),
        ("garden-shop/.*", false, true),
        ("shoot--shop--web", false, true),
    ] {
        for policy in
            [format!("protect: {{shoots: [{entry}]}}"), format!("deny-node-replacement: [{entry}]")]
        {
            let dir = plain_repository(&[(".cpcap.yaml", &format!("check: {{{policy}}}"))]);
            replace_in(&dir, "shoot.yaml", "50Gi", "60Gi");
            if policy.starts_with("protect") {
                std::fs::remove_file(dir.path().join("shoot.yaml")).unwrap();
            }
            let ran = dir.run(&["check"]);
            assert_eq!(ran.exit.code(), u8::from(is_protected), "{policy}");
            assert_eq!(ran.stdout.contains("check/ineffective-setting"), is_reported, "{policy}");
            assert_eq!(dir.run(&["config"]).stderr.contains(entry), is_reported, "{policy}");
        }
    }
}
