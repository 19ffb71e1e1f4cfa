//! `cpcap diff`: common changes, git revisions, output formats and exit codes.

pub(crate) mod findings;
pub(crate) mod impacts;
mod nodes;
pub(crate) mod output;
pub(crate) mod pools;
pub(crate) mod properties;

use std::process::Command;

use crate::common::diff::{
    CHILD, PROFILE, SHOOT, diff, find_impacts, find_rejections, json, without,
};
use crate::common::{Dir, run_in};
use serde_json::Value;

#[test]
fn equal_files_have_no_change() {
    for text in [PROFILE, SHOOT, CHILD] {
        let ran = diff(text, text, &[("shoot.yaml", SHOOT)], &[]);
        assert_eq!((ran.exit.code(), ran.stdout.as_str()), (0, "✓ No changes\n"));
    }
}

#[test]
fn removing_an_entry_in_use_lists_the_blocking_objects() {
    let removed = without(PROFILE, "    - version: 1592.9.0\n      cri", "  machineTypes:");
    let removed = without(&format!("{removed}# end\n"), "      - version: 1592.9.0\n", "# end")
        .replace("    - version: 1.32.5\n", "");
    let report = json(PROFILE, &removed, &[("shoot.yaml", SHOOT)]);
    let rejections = find_rejections(&report, "change/removed-in-use");
    assert_eq!(rejections.len(), 2);
    assert_eq!(
        report["refused"][0]["rule"], "change/removed-in-use",
        "entries in use are listed first"
    );
    assert!(rejections[0]["message"].as_str().unwrap().contains("Shoot `garden-shop/web`"));
    let places: Vec<&str> = rejections[1]["related"]
        .as_array()
        .unwrap()
        .iter()
        .map(|related| related["place"]["file"].as_str().unwrap())
        .collect();
    assert_eq!(places, ["old.yaml", "shoot.yaml"]);
    assert_eq!(find_impacts(&report, "impossible")[0]["pools"][0]["pool"], "blue");
    assert_eq!(diff(PROFILE, &removed, &[("shoot.yaml", SHOOT)], &[]).exit.code(), 1);
    assert_eq!(diff(PROFILE, &removed, &[], &[]).exit.code(), 0, "nobody uses it");
}

#[test]
fn adding_an_image_that_a_child_defines_is_reported() {
    let added = PROFILE.replace(
        "  - name: gardenlinux\n    updateStrategy",
        "  - name: flatcar\n    versions:\n    - {version: 1.0.0, cri: [{name: containerd}]}\n  - \
         name: gardenlinux\n    updateStrategy",
    );
    let report = json(PROFILE, &added, &[("child.yaml", CHILD)]);
    assert!(
        find_rejections(&report, "change/claimed-image")[0]["message"]
            .as_str()
            .unwrap()
            .contains("NamespacedCloudProfile `garden-shop/shop`")
    );
}

/// Removing a machine type is allowed, but the report lists the pools that use it.
#[test]
fn entries_are_matched_by_name_and_removed_machine_types_list_their_pools() {
    let moved = PROFILE.replace(
        "    - version: 1.33.1\n    - version: 1.32.5\n",
        "    - version: 1.32.5\n    - version: 1.33.1\n",
    );
    assert_eq!(
        json(PROFILE, &moved, &[])["counts"],
        serde_json::json!({}),
        "another order of versions does nothing"
    );
    let line = PROFILE.lines().find(|line| line.contains("name: m5.large")).unwrap();
    let report =
        json(PROFILE, &PROFILE.replace(&format!("{line}\n"), ""), &[("shoot.yaml", SHOOT)]);
    assert!(report["refused"].as_array().unwrap().is_empty());
    assert!(find_impacts(&report, "removed").is_empty(), "{report:#}");
    let impossible = find_impacts(&report, "impossible");
    assert_eq!(
        (impossible.len(), impossible[0]["name"].as_str()),
        (1, Some("m5.large")),
        "whatever image versions its pools run"
    );
    assert_eq!(impossible[0]["imageVersions"].as_array().unwrap().len(), 2);
    assert_eq!(impossible[0]["pools"].as_array().unwrap().len(), 2);
}

#[test]
fn reordering_capability_values_lists_affected_machine_types() {
    let report =
        json(PROFILE, &PROFILE.replace("[uefi, bios]", "[bios, uefi]"), &[("shoot.yaml", SHOOT)]);
    let flavors = find_impacts(&report, "flavor");
    assert_eq!(flavors.len(), 1);
    assert_eq!(flavors[0]["causes"], serde_json::json!(["reorderedVocabulary"]));
    assert_eq!(flavors[0]["machineTypes"], serde_json::json!(["m5.large"]));
    assert_eq!(flavors[0]["pools"][0]["pool"], "green");
    let artifacts = find_impacts(&report, "artifact");
    let moved = serde_json::json!([{"region": "eu", "before": "ami ami-1", "after": "ami ami-2"}]);
    assert_eq!(
        artifacts[0]["imageVersions"],
        serde_json::json!([{"image": "gardenlinux", "version": "1877.2.0", "artifacts": moved}])
    );
    assert_eq!(artifacts[0]["causes"], serde_json::json!(["reorderedVocabulary"]));
}

#[test]
fn added_capability_values_list_the_entries_that_inherit_them() {
    let report = json(PROFILE, &PROFILE.replace("[uefi, bios]", "[uefi, bios, net]"), &[]);
    let vocabulary = find_impacts(&report, "vocabulary");
    assert_eq!(vocabulary[0]["causes"], serde_json::json!(["addedValue"]));
    assert_eq!(vocabulary[0]["machineTypes"], serde_json::json!(["m5.large"]));
}

const LEGACY: &str = r#"apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: plain}
spec:
  type: example
  kubernetes: {versions: [{version: 1.33.1}]}
  machineImages:
  - {name: gl, updateStrategy: major, versions: [{version: 1.0.0, cri: [{name: containerd}], architectures: [amd64, arm64]}]}
  machineTypes:
  - {name: small, cpu: "2", gpu: "0", memory: 8Gi, architecture: amd64}
  regions: [{name: eu}]
"#;
const VOCABULARY: &str = "  machineCapabilities: [{name: architecture, values: [amd64, arm64]}]\n";

/// Adding `machineCapabilities` converts a stored legacy profile. No conversion happens on create.
#[test]
fn the_first_migration_is_accepted_on_update_but_rejected_on_create() {
    let new = format!("{LEGACY}{VOCABULARY}");
    let report = json(LEGACY, &new, &[]);
    assert!(report["refused"].as_array().unwrap().is_empty());
    assert_eq!(report["notes"][0]["rule"], "change/first-migration");
    assert_eq!(find_impacts(&report, "format")[0]["causes"], serde_json::json!(["firstMigration"]));
    let ran = diff(LEGACY, &new, &[], &[]);
    assert!(
        ran.stdout.contains("the API server converts the profile's architectures to capabilities"),
        "{}",
        ran.stdout
    );
    let dir = Dir::with(&[
        ("old/shoot.yaml", SHOOT),
        ("new/shoot.yaml", SHOOT),
        ("new/profile.yaml", &new),
    ]);
    assert_eq!(dir.run(&["diff", "old", "new"]).exit.code(), 1, "created fresh");
}

/// Removing `machineCapabilities` silently clears flavors and machine type capabilities.
#[test]
fn reverting_to_the_legacy_format_is_reported() {
    let report = json(&format!("{LEGACY}{VOCABULARY}"), LEGACY, &[]);
    assert_eq!(report["notes"][0]["rule"], "change/dropped-vocabulary");
    assert_eq!(find_impacts(&report, "format")[0]["causes"], serde_json::json!(["backToLegacy"]));
}

/// It is an error if dropping them leaves the list empty.
#[test]
fn expired_versions_are_kept_on_update_and_dropped_on_create() {
    let expired = LEGACY.replace(
        "{version: 1.33.1}",
        "{version: 1.32.1, expirationDate: \"2020-01-01T00:00:00Z\"}, {version: 1.33.1}",
    );
    assert_eq!(diff(LEGACY, &expired, &[], &[]).exit.code(), 0);
    let only = LEGACY
        .replace("version: 1.0.0,", "version: 1.0.0, expirationDate: \"2020-01-01T00:00:00Z\",");
    let dir = Dir::with(&[
        ("old/shoot.yaml", SHOOT),
        ("new/shoot.yaml", SHOOT),
        ("new/profile.yaml", &only),
    ]);
    assert_eq!(
        dir.run(&["diff", "old", "new"]).exit.code(),
        1,
        "a create would leave the image empty"
    );
    assert_eq!(diff(LEGACY, &only, &[], &[]).exit.code(), 0, "an update keeps it");
}

#[test]
fn classifications_now_and_later() {
    let dated = PROFILE.replace(
        "- version: 1.32.5",
        "- version: 1.32.5\n      expirationDate: \"2030-01-01T00:00:00Z\"",
    );
    let report = json(PROFILE, &dated, &[("shoot.yaml", SHOOT)]);
    let found = find_impacts(&report, "classification");
    assert_eq!(
        (found.len(), found[0]["after"].as_str()),
        (1, Some("supported; expired after 2030-01-01T00:00:00Z"))
    );
    let later: Value = serde_json::from_str(
        &diff(
            PROFILE,
            &dated,
            &[("shoot.yaml", SHOOT)],
            &["-f", "json", "--against-now", "2031-01-01T00:00:00Z"],
        )
        .stdout,
    )
    .unwrap();
    assert_eq!(find_impacts(&later, "classification")[0]["after"], "expired");
    assert_eq!(find_impacts(&later, "maintenance")[0]["after"], "1.33.1");
}

#[test]
fn a_changed_default_is_reported() {
    let added = PROFILE.replace(
        "    - version: 1877.2.0\n      cri",
        "    - \
        {version: 1900.1.0, cri: [{name: containerd}], capabilityFlavors: \
        [{architecture: [amd64]}]}\n    - version: 1877.2.0\n      cri",
    );
    let report = json(
        &PROFILE.replace("type: aws", "type: example"),
        &added.replace("type: aws", "type: example"),
        &[],
    );
    let defaults = find_impacts(&report, "default");
    assert!(
        defaults.iter().any(|impact| impact["before"] == "gardenlinux 1877.2.0"
            && impact["after"] == "gardenlinux 1900.1.0"),
        "{report}"
    );
}

#[test]
fn only_denied_impacts_fail_the_run() {
    let new = PROFILE.replace("[uefi, bios]", "[bios, uefi]");
    for (deny, code) in [("incompatible", 0), ("incompatible,flavor", 1), ("any", 1)] {
        assert_eq!(diff(PROFILE, &new, &[], &["--deny-impact", deny]).exit.code(), code, "{deny}");
    }
    let wrong =
        Dir::new().run_invalid(&["diff", "old.yaml", "new.yaml", "--deny-impact", "flavour"]);
    assert_eq!(wrong.exit.code(), 2);
    assert!(wrong.stderr.contains("did you mean `flavor`?"));
}

#[test]
fn markdown_stays_within_the_comment_size_limit() {
    let many: String = (0..3000).map(|n| format!("    - version: 1.33.{}\n", n + 2)).collect();
    let new = PROFILE.replace("    - version: 1.32.5\n", &format!("    - version: 1.32.5\n{many}"));
    let ran = diff(PROFILE, &new, &[], &["-f", "markdown", "--expand"]);
    assert!(ran.stdout.len() < 60_000, "{}", ran.stdout.len());
    assert!(ran.stdout.contains("more not shown") && ran.stdout.contains("</details>"));
}

#[test]
fn json_keeps_its_contract() {
    let dir = Dir::new();
    let schema: Value = serde_json::from_str(&dir.run(&["schema", "diff"]).stdout).unwrap();
    let validator = jsonschema::validator_for(&schema).unwrap();
    for new in [
        PROFILE.replace("[uefi, bios]", "[bios, uefi]"),
        PROFILE.replace("    - version: 1.32.5\n", ""),
    ] {
        let report = json(PROFILE, &new, &[("shoot.yaml", SHOOT), ("child.yaml", CHILD)]);
        let errors: Vec<String> =
            validator.iter_errors(&report).map(|error| error.to_string()).collect();
        assert!(errors.is_empty(), "{errors:?}");
    }
}

fn git(dir: &Dir, args: &[&str]) {
    let line = [
        "-c",
        "user.name=x",
        "-c",
        "user.email=x@example.org",
        "-c",
        "init.defaultBranch=main",
        "-c",
        "commit.gpgsign=false",
    ];
    let ran = Command::new("git").args(line).args(args).current_dir(dir.path()).output().unwrap();
    assert!(ran.status.success(), "{args:?}: {}", String::from_utf8_lossy(&ran.stderr));
}

#[test]
fn both_sides_come_from_git() {
    let dir = Dir::with(&[("profiles/aws.yaml", PROFILE), ("shoots/web.yaml", SHOOT)]);
    git(&dir, &["init", "-q", "-b", "main"]);
    let commit = |message: &str| {
        git(&dir, &["add", "-A"]);
        git(&dir, &["commit", "-q", "-m", message]);
    };
    commit("first");
    git(&dir, &["checkout", "-q", "-b", "topic"]);
    // Renamed and changed.
    std::fs::remove_file(dir.path().join("profiles/aws.yaml")).unwrap();
    dir.write("moved/profile.yaml", PROFILE.replace("[uefi, bios]", "[bios, uefi]"));
    commit("second");
    git(&dir, &["checkout", "-q", "main"]);
    dir.write(
        "profiles/aws.yaml",
        PROFILE
            .replace("    - version: 1.33.1\n", "    - version: 1.33.2\n    - version: 1.33.1\n"),
    );
    commit("third");
    // The working tree is ignored when two revisions are given.
    dir.write("profiles/aws.yaml", "broken: [");
    let report = |args: &[&str]| {
        let ran = dir.run(&[&["diff", "-f", "json", "--git"], args].concat());
        assert_eq!((ran.exit.code(), ran.stderr.as_str()), (0, ""), "{args:?}");
        serde_json::from_str::<Value>(&ran.stdout).unwrap()
    };
    let fork = report(&["main...topic"]);
    assert_eq!(fork["objects"].as_array().unwrap().len(), 1, "a renamed file is no other object");
    assert_eq!(fork["counts"]["flavor"], 1);
    assert!(
        fork["counts"].get("removed").is_none(),
        "what main did since is not the branch's doing"
    );
    assert_eq!(find_impacts(&fork, "flavor")[0]["pools"][0]["shoot"], "web");
    assert_eq!(find_impacts(&fork, "flavor")[0]["new"]["file"], "moved/profile.yaml");
    assert_eq!(report(&["main..topic"])["counts"]["removed"], 1);
    assert_eq!(report(&["main~1.."])["counts"]["added"], 1, "the other side is HEAD");
    assert!(report(&["main..topic", "shoots"])["objects"].as_array().unwrap().is_empty());
    assert_eq!(
        dir.run(&["diff", "--git", "main...topic", "--deny-impact", "flavor"]).exit.code(),
        1
    );
    let missing = dir.run(&["diff", "--git", "gone...topic"]);
    assert_eq!(missing.exit.code(), 2);
    assert!(missing.stderr.contains("unknown revision `gone`"), "{}", missing.stderr);
    let outside = Dir::new().run(&["diff", "--git", "main"]);
    assert!(
        outside.exit.code() == 2 && outside.stderr.contains("not in a git repository"),
        "{}",
        outside.stderr
    );
}

/// As in `git diff`, a single revision is compared with the working tree. Untracked files are
/// included unless they are ignored.
#[test]
fn a_revision_is_compared_with_the_work_tree() {
    let later = PROFILE.replace("    - version: 1.32.5\n", "");
    let other = PROFILE.replace("name: aws\n", "name: other\n");
    let dir = Dir::with(&[("profiles/aws.yaml", PROFILE), ("shoots/web.yaml", SHOOT)]);
    git(&dir, &["init", "-q", "-b", "main"]);
    git(&dir, &["add", "-A"]);
    git(&dir, &["commit", "-q", "-m", "first"]);
    let findings = |args: &[&str]| -> (u8, Vec<String>) {
        let ran = dir.run(&[&["diff", "-f", "json", "--git"], args].concat());
        let report: Value = serde_json::from_str(&ran.stdout)
            .unwrap_or_else(|_| panic!("{args:?}: {}", ran.stderr));
        let findings = report["objects"].as_array().unwrap().iter().map(|item| {
            let words = ["file", "change"].map(|key| item[key].as_str().unwrap());
            words.join(" ")
        });
        (ran.exit.code(), findings.collect())
    };
    let is = |code: u8, findings: &[&str]| {
        (code, findings.iter().map(|item| (*item).to_owned()).collect())
    };
    assert_eq!(findings(&["HEAD"]), is(0, &[]), "nothing changes");

    dir.write("profiles/aws.yaml", &later);
    dir.write("new/other.yaml", &other);
    let both = is(1, &["profiles/aws.yaml changed", "new/other.yaml added"]);
    assert_eq!(findings(&["HEAD"]), both, "changed and untracked");
    assert_eq!(findings(&["HEAD", "new"]), is(0, &["new/other.yaml added"]));
    assert_eq!(
        run_in(&dir.path().join("new"), &["diff", "--git", "HEAD"], "", &[]).exit.code(),
        1,
        "also from below"
    );
    git(&dir, &["add", "-A"]);
    assert_eq!(findings(&["HEAD"]), both, "staged");
    assert_eq!(findings(&["HEAD..HEAD"]), is(0, &[]), "two revisions");
    assert_eq!(findings(&["HEAD...HEAD"]), is(0, &[]), "from where they part");
    git(&dir, &["commit", "-q", "-m", "second"]);
    assert_eq!(findings(&["HEAD"]), is(0, &[]));
    assert_eq!(findings(&["HEAD~1"]), both, "committed, as in CI");

    dir.write("drafts/draft.yaml", PROFILE.replace("name: aws\n", "name: draft\n"));
    dir.write(".gitignore", "drafts/\n");
    assert_eq!(findings(&["HEAD"]), is(0, &[]), "ignored");
    let remove = |path: &str| std::fs::remove_file(dir.path().join(path)).unwrap();
    remove("new/other.yaml");
    assert_eq!(findings(&["HEAD"]), is(0, &["HEAD:new/other.yaml removed"]));
    remove("profiles/aws.yaml");
    let (code, removed) = findings(&["HEAD"]);
    assert_eq!((code, removed.len()), (1, 2), "{removed:?}");
    git(&dir, &["rm", "-q", "-r", "--cached", "new", "profiles"]);
    assert_eq!(findings(&["HEAD"]).1, removed, "also from the index");
    git(&dir, &["checkout", "-q", "HEAD", "--", "."]);
    // Files outside a sparse checkout do not count as deleted.
    git(&dir, &["sparse-checkout", "set", "--no-cone", "/shoots/"]);
    assert!(!dir.path().join("profiles/aws.yaml").exists());
    assert_eq!(findings(&["HEAD"]), is(0, &[]));
    git(&dir, &["sparse-checkout", "disable"]);

    let missing = dir.run(&["diff", "--git", "HEAD", "nosuchpath"]);
    assert!(
        missing.exit.code() == 2
            && missing.stderr.contains("nosuchpath does not exist in HEAD or the work tree\n"),
        "{}",
        missing.stderr
    );
    // Two revisions as separate arguments, which `git diff` accepts.
    for (args, intended) in [
        (["HEAD~1", "HEAD"], "; did you mean `HEAD~1..HEAD`?\n"),
        (["HEAD~1..HEAD", "HEAD"], "HEAD~1 or HEAD\n"),
    ] {
        let ran = dir.run(&[&["diff", "--git"], &args[..]].concat());
        assert_eq!(ran.exit.code(), 2, "{}", ran.stderr);
        assert!(ran.stderr.ends_with(intended), "{}", ran.stderr);
    }
    let bare = run_in(&dir.path().join(".git"), &["diff", "--git", "HEAD"], "", &[]);
    assert!(bare.exit.code() == 2 && bare.stderr.contains("`HEAD..HEAD`"), "{}", bare.stderr);
}

#[test]
fn objects_are_paired_by_name_in_directories() {
    let dir = Dir::with(&[
        ("a/one.yaml", PROFILE),
        ("a/two.yaml", CHILD),
        ("b/all.yaml", &format!("{PROFILE}---\n{SHOOT}")),
    ]);
    let ran = dir.run(&["diff", "a", "b", "-f", "json"]);
    let report: Value = serde_json::from_str(&ran.stdout).unwrap();
    let changes: Vec<(&str, &str)> = report["objects"]
        .as_array()
        .unwrap()
        .iter()
        .map(|item| (item["kind"].as_str().unwrap(), item["change"].as_str().unwrap()))
        .collect();
    assert_eq!(changes, [("NamespacedCloudProfile", "removed"), ("Shoot", "added")]);
}

#[test]
fn a_shoot_may_only_switch_between_related_profiles() {
    let other = format!("{SHOOT}---\n{}", PROFILE.replace("  name: aws\n", "  name: other\n"));
    let old = format!("{other}---\n{PROFILE}");
    let report = json(&old, &old.replacen("name: aws}", "name: other}", 1), &[]);
    assert_eq!(find_rejections(&report, "shoot/forbidden-profile-move").len(), 1, "{report:#}");
}
