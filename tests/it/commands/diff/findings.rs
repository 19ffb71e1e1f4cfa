//! `cpcap diff`: unchecked and unreadable objects, deleted profiles in use, denied impacts and
//! settings.

use std::process::Command;

use crate::common::diff::{CHILD, PROFILE, SHOOT, diff, find_impacts, find_rejections, json};
use crate::common::{Dir, formats_but};
use serde_json::{Value, json};

fn report(text: &str) -> Value {
    serde_json::from_str(text).unwrap()
}

fn git(dir: &Dir, args: &[&str]) {
    let subject = ["-c", "user.name=a", "-c", "user.email=a@example.org"];
    assert!(
        Command::new("git")
            .args(subject)
            .args(args)
            .current_dir(dir.path())
            .status()
            .unwrap()
            .success(),
        "{args:?}"
    );
}

fn commit(dir: &Dir) {
    git(dir, &["add", "-A"]);
    git(dir, &["commit", "-qm", "x"]);
}

#[test]
fn a_shoot_with_a_missing_profile_is_not_reported_as_accepted() {
    let new = SHOOT.replace("1592.9.0", "1.2.3");
    for format in formats_but("diff", &["json"]) {
        let ran = diff(SHOOT, &new, &[], &["-f", &format]);
        assert_eq!(ran.exit.code(), 0);
        let output = ran.stdout.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(
            output.contains(
                "the CloudProfile `aws` is not in the input, so cpcap did not check the Shoot"
            ),
            "{output}"
        );
        assert!(output.contains("`--with FILE`") && output.contains("Missing input"), "{output}");
        assert!(!output.contains("Accepted") && !output.contains('✅'), "{output}");
    }
    let findings = json(SHOOT, &new, &[]);
    assert_eq!(
        (findings["unchecked"][0]["rule"].as_str(), findings["exitCode"].as_u64()),
        (Some("shoot/unknown-profile"), Some(0))
    );
    let with = json(SHOOT, &new, &[("profile.yaml", PROFILE)]);
    assert!(
        with["unchecked"].as_array().unwrap().is_empty()
            && !with["refused"].as_array().unwrap().is_empty()
    );
    let up_to_date = SHOOT.replace("1592.9.0", "1877.2.0");
    let fine = diff(
        &up_to_date,
        &up_to_date.replace("maximum: 6", "maximum: 7"),
        &[("profile.yaml", PROFILE)],
        &["-f", "markdown"],
    );
    assert!(
        fine.stdout.starts_with("### ✅") && fine.stdout.contains("Accepted"),
        "{}",
        fine.stdout
    );
}

#[test]
fn a_child_with_a_missing_parent_is_not_reported_as_accepted() {
    let new = CHILD.replace("4152.2.3", "4152.2.4");
    let findings = json(CHILD, &new, &[]);
    assert_eq!(findings["unchecked"][0]["rule"], "namespaced/unknown-parent", "{findings:#}");
    assert!(diff(CHILD, &new, &[], &["-f", "markdown"]).stdout.starts_with("### ❔"));
    assert!(
        json(CHILD, &new, &[("profile.yaml", PROFILE)])["unchecked"].as_array().unwrap().is_empty()
    );
}

const BROKEN: &str = "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata:\n  \
    name: aws\nspec: [\n";

#[test]
fn unreadable_documents_are_reported_and_not_compared() {
    for (old, new, at) in [(PROFILE, BROKEN, "new.yaml:5:7"), (BROKEN, PROFILE, "old.yaml:5:7")] {
        for format in formats_but("diff", &["json"]) {
            let ran = diff(old, new, &[], &["-f", &format]);
            assert_eq!(ran.exit.code(), 2);
            assert!(
                ran.stdout.contains("could not be parsed") && ran.stdout.contains(at),
                "{}",
                ran.stdout
            );
            assert!(
                !ran.stdout.contains("Accepted") && !ran.stdout.contains('✅'),
                "{}",
                ran.stdout
            );
            let report = ran.stdout.split("<script").next().unwrap();
            assert!(report.contains(at), "{report}");
            assert!(!report.contains("removed") && !report.contains("added"), "{report}");
        }
        let findings = report(&diff(old, new, &[], &["-f", "json"]).stdout);
        assert_eq!(findings["unreadable"][0]["rule"], "yaml/syntax-error");
        assert_eq!(
            (&findings["objects"], &findings["refused"], &findings["exitCode"]),
            (&json!([]), &json!([]), &json!(2))
        );
    }
}

#[test]
fn readable_objects_beside_unreadable_ones_are_compared() {
    let whole = [PROFILE, SHOOT].join("---\n");
    let dir = Dir::with(&[
        ("old.yaml", whole.as_str()),
        ("new.yaml", &format!("{BROKEN}---\n{}", SHOOT.replace("maximum: 6", "maximum: 5"))),
    ]);
    let findings = report(&dir.run(&["diff", "old.yaml", "new.yaml", "-f", "json"]).stdout);
    let objects = findings["objects"].as_array().unwrap();
    assert_eq!((objects.len(), &objects[0]["kind"]), (1, &json!("Shoot")), "{findings:#}");
    assert!(
        dir.run(&["diff", "old.yaml", "new.yaml"])
            .stdout
            .split_once("Unknown: part of new.yaml could not be parsed")
            .is_some_and(|(_, rest)| rest.contains("1 object changed"))
    );
    // An object with an unreadable name may match any unpaired object. Paired objects are still
    // compared.
    let dir = Dir::with(&[
        ("a/p.yaml", PROFILE),
        ("a/s.yaml", SHOOT),
        ("b/p.yaml", "apiVersion: core.gardener.cloud/v1beta1\nkind: [\n"),
        ("b/s.yaml", SHOOT),
    ]);
    let ran = dir.run(&["diff", "a", "b", "-f", "json"]);
    assert!(report(&ran.stdout)["objects"].as_array().unwrap().is_empty(), "{}", ran.stdout);
    assert_eq!(ran.stderr.matches("cannot parse").count(), 1, "{}", ran.stderr);
}

#[test]
fn deleting_a_profile_in_use_lists_the_blocking_objects() {
    let dir = Dir::with(&[
        ("a/p.yaml", PROFILE),
        ("a/s.yaml", SHOOT),
        ("a/c.yaml", CHILD),
        ("b/s.yaml", SHOOT),
        ("b/c.yaml", CHILD),
    ]);
    let check = |ran: &crate::common::Ran| {
        assert_eq!(ran.exit.code(), 1, "{}", ran.stdout);
        let output = ran.stdout.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(output.contains("its finalizer blocks the deletion"), "{output}");
        assert!(
            output.contains("move garden-shop/web to another profile")
                && output.contains("parent of garden-shop/shop"),
            "{output}"
        );
        assert!(
            output.contains("is still the profile of") && !output.contains("Accepted"),
            "{output}"
        );
    };
    check(&dir.run(&["diff", "a", "b"]));
    let markdown = dir.run(&["diff", "a", "b", "-f", "markdown"]);
    check(&markdown);
    assert!(markdown.stdout.starts_with("### ❌"));
    let findings = report(&dir.run(&["diff", "a", "b", "-f", "json"]).stdout);
    let names: Vec<&str> = findings["objects"][0]["inUse"]
        .as_array()
        .unwrap()
        .iter()
        .map(|item| item["name"].as_str().unwrap())
        .collect();
    assert_eq!((names, findings["exitCode"].as_u64()), (vec!["web", "shop"], Some(1)));
    // A renamed profile is a different object.
    dir.write("b/p.yaml", PROFILE.replace("  name: aws\n", "  name: aws2\n"));
    check(&dir.run(&["diff", "a", "b"]));
    // The referencing objects are removed too.
    let removed = Dir::with(&[
        ("a/p.yaml", PROFILE),
        ("a/s.yaml", SHOOT),
        ("b/q.yaml", PROFILE.replace("name: aws\n", "name: q\n").as_str()),
    ]);
    assert_eq!(removed.run(&["diff", "a", "b", "-f", "json"]).exit.code(), 0);
}

const LEGACY: &str = r#"apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: aws}
spec:
  type: example
  kubernetes: {versions: [{version: 1.33.1}]}
  machineImages:
  - {name: gl, updateStrategy: major, versions: [{version: 1.0.0, cri: [{name: containerd}]}]}
  machineTypes:
  - {name: small, cpu: "2", gpu: "0", memory: 8Gi}
  regions: [{name: eu}]
"#;

#[test]
fn a_pure_migration_is_reported_as_such() {
    let one = format!("{LEGACY}  machineCapabilities: [{{name: architecture, values: [amd64]}}]\n");
    let own = CHILD.replace(
        "      capabilityFlavors:\n      - architecture: [amd64]\n        boot: [uefi]\n",
        "      architectures: [amd64]\n",
    );
    let ran = diff(LEGACY, &one, &[("child.yaml", &own)], &["--deny-impact", "flavor"]);
    assert_eq!(ran.exit.code(), 0, "{}", ran.stdout);
    let output = ran.stdout.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(
        output.contains("architectures to capabilities. Compatibility")
            && !output.contains("has no flavors"),
        "{output}"
    );
    assert!(
        output.contains("provider images are unchanged")
            && output.matches("converts the profile").count() == 1,
        "{output}"
    );
    let several = format!(
        "{LEGACY}  machineCapabilities: [{{name: architecture, values: [amd64, arm64]}}]\n"
    );
    let output =
        diff(LEGACY, &several, &[], &[]).stdout.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(output.contains("cannot create a new profile because it lists no flavors"), "{output}");
}

#[test]
fn denied_impacts_are_listed_in_the_heading() {
    let new = PROFILE.replace("[uefi, bios]", "[bios, uefi]");
    let denied = ["--deny-impact", "flavor,incompatible"];
    let markdown = diff(PROFILE, &new, &[], &[&denied[..], &["-f", "markdown"]].concat());
    assert_eq!(markdown.exit.code(), 1);
    assert!(
        markdown.stdout.starts_with("### ❌")
            && markdown.stdout.contains("amd64 uefi → amd64 bios (--deny-impact flavor)**"),
        "{}",
        markdown.stdout
    );
    assert!(diff(PROFILE, &new, &[], &denied).stdout.starts_with(
        "✗ Denied: in CloudProfile aws, flavor changed for m5.large with gardenlinux 1877.2.0"
    ));
    let findings =
        report(&diff(PROFILE, &new, &[], &[&denied[..], &["-f", "json"]].concat()).stdout);
    assert_eq!((&findings["denied"], &findings["exitCode"]), (&json!(["flavor"]), &json!(1)));
    let other = diff(PROFILE, &new, &[], &["--deny-impact", "incompatible", "-f", "markdown"]);
    assert!(
        other.exit.code() == 0
            && other.stdout.starts_with("### ⚠️ cpcap diff\n\n**Risky: ")
            && !other.stdout.contains("Denied"),
        "{}",
        other.stdout
    );
    let wrong =
        Dir::new().run_invalid(&["diff", "old.yaml", "new.yaml", "--deny-impact", "nothing"]);
    assert!(wrong.stderr.contains("(available: impossible, noArtifact"), "{}", wrong.stderr);
}

#[test]
fn a_removed_override_is_shown_at_its_old_location() {
    let child = |dates: &str| {
        format!(
            "apiVersion: core.gardener.cloud/v1beta1\nkind: NamespacedCloudProfile\nmetadata: \
             {{name: x, namespace: garden-a}}\nspec:\n  parent: {{kind: CloudProfile, name: \
             aws}}\n{dates}"
        )
    };
    let dates = child(
        "  kubernetes:\n    versions:\n    - version: 1.32.5\n      expirationDate: \
         \"2090-01-01T00:00:00Z\"\n",
    );
    let parent = PROFILE.replace(
        "- version: 1.32.5",
        "- version: 1.32.5\n      expirationDate: \"2089-01-01T00:00:00Z\"",
    );
    let with = [("profile.yaml", parent.as_str())];
    let place = |impact: &Value, side: &str| {
        (impact[side]["file"].as_str().unwrap().to_owned(), impact[side]["line"].as_u64().unwrap())
    };
    let findings = json(&dates, &child(""), &with);
    let impact = find_impacts(&findings, "classification")[0];
    assert_eq!(place(impact, "old"), ("old.yaml".to_owned(), 9));
    assert_eq!(place(impact, "new").0, "profile.yaml");
    let findings = json(&child(""), &dates, &with);
    assert_eq!(
        place(find_impacts(&findings, "classification")[0], "new"),
        ("new.yaml".to_owned(), 9)
    );
}

#[test]
fn lint_settings_apply_to_diff() {
    let staged = PROFILE.replace(
        "- version: 1.33.1",
        "- version: 1.33.1\n      lifecycle: [{classification: supported}]",
    );
    let dir = Dir::with(&[("old.yaml", PROFILE), ("new.yaml", &staged)]);
    let exit =
        |args: &[&str]| dir.run(&[&["diff", "old.yaml", "new.yaml"], args].concat()).exit.code();
    assert_eq!(exit(&[]), 1, "the gate is off");
    dir.write(".cpcap.yaml", "feature-gates: {VersionClassificationLifecycle: true}\n");
    assert_eq!((exit(&[]), exit(&["--no-config"])), (0, 1));
    dir.write(".cpcap.yaml", "");
    dir.write("other.yaml", "feature-gates: {VersionClassificationLifecycle: true}\n");
    assert_eq!(exit(&["--config", "other.yaml"]), 0);
    assert_eq!(
        exit(&[
            "--feature-gate",
            "VersionClassificationLifecycle=true",
            "--gardener-version",
            "1.120"
        ]),
        2,
        "it has no such gate"
    );
    // Context, and excluded files.
    let dir = Dir::with(&[
        (".cpcap.yaml", "with: [profiles]\nexclude: [drafts/]\n"),
        ("profiles/aws.yaml", PROFILE),
        ("a/s.yaml", SHOOT),
        ("b/s.yaml", &SHOOT.replace("1592.9.0", "1.2.3")),
        ("b/drafts/x.yaml", &PROFILE.replace("name: aws\n", "name: draft\n")),
    ]);
    git(&dir, &["init", "-q", "-b", "main"]);
    let findings = report(&dir.run(&["diff", "a", "b", "-f", "json"]).stdout);
    assert_eq!(findings["objects"].as_array().unwrap().len(), 1);
    assert!(
        findings["unchecked"].as_array().unwrap().is_empty()
            && !findings["refused"].as_array().unwrap().is_empty(),
        "{findings:#}"
    );
    // The same applies to git revisions, which ignore the profile in the working tree.
    commit(&dir);
    dir.write("a/s.yaml", SHOOT.replace("1592.9.0", "1.2.3"));
    commit(&dir);
    dir.write("profiles/aws.yaml", PROFILE.replace("1592.9.0", "1.2.3"));
    let findings = report(&dir.run(&["diff", "--git", "HEAD~1..HEAD", "a", "-f", "json"]).stdout);
    assert_eq!(
        (findings["objects"].as_array().unwrap().len(), &findings["unchecked"]),
        (1, &json!([])),
        "{findings:#}"
    );
    assert!(!findings["refused"].as_array().unwrap().is_empty(), "{findings:#}");
    let all = report(&dir.run(&["diff", "--git", "HEAD~1..", "-f", "json"]).stdout);
    assert!(
        find_rejections(&all, "yaml/syntax-error").is_empty()
            && all["objects"].as_array().unwrap().iter().all(|object| object["name"] != "draft")
    );
    let missing = dir.run(&["diff", "--git", "HEAD~1..HEAD", "nosuchpath"]);
    assert!(
        missing.exit.code() == 2
            && missing.stderr.contains("nosuchpath does not exist in HEAD~1 or HEAD"),
        "{}",
        missing.stderr
    );
}

#[test]
fn help_has_no_broken_sentences() {
    let help = Dir::new().run(&["diff", "--help"]).stdout;
    let codes =
        help.split("Exit codes:").nth(1).unwrap().lines().skip(1).take(3).collect::<Vec<_>>();
    assert!(
        codes.iter().zip(["0", "1", "2"]).all(|(line, code)| line.trim_start().starts_with(code)),
        "{codes:?}"
    );
}
