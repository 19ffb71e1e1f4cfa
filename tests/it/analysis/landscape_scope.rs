//! References resolve to the profile in the nearest directory, however the paths are spelled.

use serde_json::Value;

use crate::analysis::landscapes::{added, removed};
use crate::common::diff::{PROFILE, SHOOT, find_impacts, find_rejections};
use crate::common::{Dir, run_in};

/// Two landscapes, with revisions of the `dev` profile inside and outside them.
fn two() -> Dir {
    let live = SHOOT.replace("name: web", "name: shop");
    Dir::with(&[
        ("all/dev/aws.yaml", PROFILE),
        ("all/dev/web.yaml", SHOOT),
        ("all/dev/draft.yaml", &removed()),
        ("all/live/aws.yaml", PROFILE),
        ("all/live/shop.yaml", &live),
        ("old.yaml", PROFILE),
        ("new.yaml", &removed()),
        ("away/draft.yaml", &removed()),
    ])
}

/// The users of the removed version. Asserts that `lint --old` and `diff` agree.
fn users(dir: &Dir, at: &str, old: &str, new: &str, with: &[&str]) -> Vec<String> {
    let with: Vec<&str> = with.iter().flat_map(|path| ["--with", *path]).collect();
    let run = |line: &[&str]| -> Value {
        let ran = run_in(&dir.path().join(at), &[line, &with, &["-f", "json"]].concat(), "", &[]);
        serde_json::from_str(&ran.stdout)
            .unwrap_or_else(|_| panic!("{line:?}: {}{}", ran.stdout, ran.stderr))
    };
    let shoots = |related: &Value, file: &str| -> Vec<String> {
        let mut shoots: Vec<String> = related
            .as_array()
            .unwrap()
            .iter()
            .filter_map(|label| {
                let path = label.pointer(file).unwrap().as_str().unwrap();
                let name = path.rsplit('/').next().unwrap();
                ["web.yaml", "shop.yaml"]
                    .contains(&name)
                    .then(|| name.trim_end_matches(".yaml").to_owned())
            })
            .collect();
        shoots.sort();
        shoots
    };
    let diff = run(&["diff", old, new]);
    let removed = find_impacts(&diff, "removed");
    let mut reported: Vec<String> = removed[0]["pools"]
        .as_array()
        .unwrap()
        .iter()
        .map(|pool| pool["shoot"].as_str().unwrap().to_owned())
        .collect();
    reported.sort();
    let rejections = find_rejections(&diff, "change/removed-in-use");
    let for_diff = rejections
        .first()
        .map(|finding| shoots(&finding["related"], "/place/file"))
        .unwrap_or_default();
    let lint = run(&["lint", new, "--old", old, "--select", "change/removed-in-use"]);
    let for_lint = lint["findings"]
        .as_array()
        .unwrap()
        .first()
        .map(|finding| shoots(&finding["related"], "/file"))
        .unwrap_or_default();
    assert_eq!((&reported, &for_diff), (&for_lint, &for_lint), "{old} {new} {with:?}: {diff:#}");
    reported
}

/// A file does not join a landscape just because it has the same base name as one in it.
#[test]
fn path_spelling_does_not_affect_the_verdict() {
    let dir = two();
    dir.write("aws.yaml", removed());
    let full = format!("{}/aws.yaml", dir.path().display());
    let answers: Vec<(u8, String)> = ["aws.yaml", "./aws.yaml", &full]
        .into_iter()
        .map(|new| {
            let ran =
                dir.run(&["diff", "all/dev/aws.yaml", new, "--with", "all/live", "-f", "json"]);
            let report: Value = serde_json::from_str(&ran.stdout).unwrap();
            (ran.exit.code(), report["verdict"].to_string())
        })
        .collect();
    assert!(answers.iter().all(|answer| *answer == answers[0]), "{answers:?}");
}

#[test]
fn the_nearest_profile_is_used_for_any_arguments() {
    let dir = two();
    let root = dir.path().display().to_string();
    let full = |path: &str| format!("{root}/{path}");
    let (all, aws, draft) = (full("all"), full("all/dev/aws.yaml"), full("all/dev/draft.yaml"));
    for (at, old, new, with) in [
        // Both revisions are in the landscape.
        ("", "all/dev/aws.yaml", "all/dev/draft.yaml", &["all"][..]),
        ("", "all/dev/aws.yaml", "all/dev/draft.yaml", &["all/dev", "all/live"]),
        ("", "all/dev/aws.yaml", "all/dev/draft.yaml", &["all/dev/web.yaml", "all/live"]),
        ("", "all/dev/aws.yaml", "all/dev/draft.yaml", &["all/*"]),
        ("", "all/dev/aws.yaml", "all/dev/draft.yaml", &[&all]),
        ("", &aws, "all/dev/draft.yaml", &["all"]),
        ("", "all/dev/aws.yaml", &draft, &["all"]),
        ("all/live", "../dev/aws.yaml", "../dev/draft.yaml", &[".."]),
        ("all/dev", "aws.yaml", "draft.yaml", &["..", "../live"]),
    ] {
        assert_eq!(users(&dir, at, old, new, with), ["web"], "{at} {old} {new} {with:?}");
    }
    // One revision is outside it.
    std::fs::remove_file(dir.path().join("all/dev/draft.yaml")).unwrap();
    for (at, old, new, with) in [
        ("", "all/dev/aws.yaml", "new.yaml", &["all"][..]),
        ("", "all/dev/aws.yaml", "away/draft.yaml", &["all"]),
        ("", "all/dev/aws.yaml", "away/draft.yaml", &["all/dev", "all/live"]),
        ("", &aws, "away/draft.yaml", &["all/dev/web.yaml", &all]),
        ("all/dev", "aws.yaml", "../../new.yaml", &[".", "../live"]),
    ] {
        assert_eq!(users(&dir, at, old, new, with), ["web"], "{at} {old} {new} {with:?}");
    }
    // The copy matches both landscapes, so it belongs to neither.
    assert!(users(&dir, "", "old.yaml", "new.yaml", &["all"]).is_empty());
}

#[test]
fn a_copy_replaces_only_the_identical_profile() {
    let dir = two();
    dir.write("all/live/aws.yaml", added());
    std::fs::remove_file(dir.path().join("all/dev/draft.yaml")).unwrap();
    assert_eq!(users(&dir, "", "old.yaml", "new.yaml", &["all"]), ["web"]);
    assert_eq!(users(&dir, "", "old.yaml", "new.yaml", &["all/dev"]), ["web"]);
    let unused: [&str; 0] = [];
    assert_eq!(users(&dir, "", "old.yaml", "new.yaml", &["all/live"]), unused);
    let ran = dir.run(&["diff", "old.yaml", "new.yaml", "--with", "all/live", "-f", "json"]);
    let report: Value = serde_json::from_str(&ran.stdout).unwrap();
    assert_eq!(
        (&report["verdict"], &report["notKnown"][0]["reason"]),
        (&Value::from("notKnown"), &Value::from("noShoots")),
        "{report:#}"
    );
}

#[test]
fn depth_selects_only_a_profile_in_the_directory_of_the_shoot_or_above() {
    let dir = Dir::with(&[
        ("near/aws.yaml", PROFILE),
        ("near/web.yaml", SHOOT),
        ("near/a/aws.yaml", &removed()),
        ("deep/web.yaml", SHOOT),
        ("deep/a/b/aws.yaml", &removed()),
        ("deep/z/aws.yaml", PROFILE),
        ("tied/web.yaml", SHOOT),
        ("tied/a/aws.yaml", &removed()),
        ("tied/b/aws.yaml", PROFILE),
    ]);
    for (at, severity, file) in [
        ("near", "note", "near/aws.yaml"),
        ("deep", "warning", "deep/z/aws.yaml"),
        ("tied", "warning", "tied/a/aws.yaml"),
    ] {
        let rule = "shoot/ambiguous-profile";
        let ran = dir.run(&["lint", at, "--select", rule, "--level", "note", "-f", "json"]);
        let output: Value = serde_json::from_str(&ran.stdout).unwrap();
        let finding = &output["findings"][0];
        assert_eq!(finding["severity"], severity, "{finding:#}");
        assert_eq!(finding["related"][0]["file"], file, "{finding:#}");
    }
}
