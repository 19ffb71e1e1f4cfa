//! Changes in a repository whose two landscapes use the same object names.

use std::process::Command;

use crate::common::diff::{CHILD, PROFILE, SHOOT, without};
use crate::common::{Dir, formats, formats_but};
use serde_json::Value;

/// The files of a landscape.
const PARTS: [(&str, &str); 3] =
    [("profiles/aws.yaml", PROFILE), ("shoots/web.yaml", SHOOT), ("shoots/shop.yaml", CHILD)];

/// A profile without a version that its Shoot uses.
pub fn removed() -> String {
    PROFILE.replace("    - version: 1.32.5\n", "")
}

/// A profile with an additional version.
pub fn added() -> String {
    PROFILE.replace("    - version: 1.33.1\n", "    - version: 1.33.2\n    - version: 1.33.1\n")
}

pub type Files = Vec<(String, String)>;

pub fn landscape(name: &str, profile: &str) -> Files {
    PARTS
        .iter()
        .map(|(at, text)| {
            (format!("{name}/{at}"), if *at == PARTS[0].0 { profile } else { text }.to_owned())
        })
        .collect()
}

pub fn both(dev: &str, live: &str) -> Files {
    [landscape("dev", dev), landscape("live", live)].concat()
}

fn git(dir: &Dir, args: &[&str]) {
    let subject =
        ["-c", "user.name=a", "-c", "user.email=a@example.org", "-c", "commit.gpgsign=false"];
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

/// Two revisions as directories, as two commits, and as a commit and a working tree.
pub struct Change {
    pub plain: Dir,
    repository: Dir,
    work_tree: Dir,
}

impl Change {
    pub fn new(old: &[(String, String)], new: &[(String, String)]) -> Self {
        let plain = Dir::new();
        let repository = Dir::new();
        let work_tree = Dir::new();
        for dir in [&repository, &work_tree] {
            git(dir, &["init", "-q", "-b", "main"]);
        }
        for (side, files) in [("old", old), ("new", new)] {
            for (at, text) in files {
                plain.write(&format!("{side}/{at}"), text);
            }
            for (dir, commits) in [(&repository, true), (&work_tree, side == "old")] {
                let top = std::fs::read_dir(dir.path()).unwrap().map(|entry| entry.unwrap().path());
                top.filter(|path| !path.ends_with(".git"))
                    .for_each(|path| std::fs::remove_dir_all(path).unwrap());
                for (at, text) in files {
                    dir.write(at, text);
                }
                if commits {
                    git(dir, &["add", "-A"]);
                    git(dir, &["commit", "-q", "--allow-empty", "-m", side]);
                }
            }
        }
        Self { plain, repository, work_tree }
    }

    /// The verdict of `diff`. Asserts that it is the same for every way to compare, and in the
    /// default format or, with all cases, every format.
    pub fn verdict(&self, paths: &[&str], args: &[&str]) -> (String, i32, Value) {
        let git =
            self.verdict_of(&self.repository, &[&["--git", "HEAD~1..HEAD"], paths, args].concat());
        for (dir, base) in [(&self.repository, "HEAD~1"), (&self.work_tree, "HEAD")] {
            let ran = dir.run(&[&["diff", "-f", "json", "--git", base], paths, args].concat());
            let report: Value = serde_json::from_str(&ran.stdout).unwrap();
            assert_eq!(
                (report["verdict"].as_str(), i32::from(ran.exit.code())),
                (Some(git.0.as_str()), git.1),
                "a revision and the work tree"
            );
        }
        if paths.is_empty() {
            let plain = self.verdict_of(&self.plain, &[&["old", "new"], args].concat());
            assert_eq!((&plain.0, plain.1), (&git.0, git.1), "directories and revisions");
        }
        git
    }

    fn verdict_of(&self, dir: &Dir, args: &[&str]) -> (String, i32, Value) {
        let run_diff = |format: &str| dir.run(&[&["diff", "-f", format], args].concat());
        let json = run_diff("json");
        let report: Value = serde_json::from_str(&json.stdout)
            .unwrap_or_else(|_| panic!("{args:?}: {}{}", json.stdout, json.stderr));
        let verdict = report["verdict"].as_str().unwrap().to_owned();
        let code = json.exit.code();
        assert_eq!(report["exitCode"].as_u64(), Some(code as u64));
        for format in formats_but("diff", &["json"]) {
            let ran = run_diff(&format);
            assert_eq!(ran.exit.code(), code, "{format}");
            let text = ran.stdout;
            let output = text.split_whitespace().collect::<Vec<_>>().join(" ");
            let message = |part: &str| output.contains(part);
            let is_accepted = message("Accepted") || message("No changes");
            match verdict.as_str() {
                "accepted" => assert!(
                    (is_accepted || message("Risky") || message("Denied"))
                        && !message("Rejected:")
                        && !message("Unknown:"),
                    "{output}"
                ),
                "refused" => {
                    assert!(!is_accepted && !message("Risky") && message("Rejected:"), "{output}");
                }
                _ => assert!(
                    !is_accepted
                        && !message("Rejected:")
                        && (message("Missing input") || message("could not be read")),
                    "{output}"
                ),
            }
        }
        (verdict, i32::from(code), report)
    }
}

/// The files with rejected objects, without the revision prefix.
fn rejected_files(report: &Value) -> Vec<String> {
    let files = report["refused"]
        .as_array()
        .unwrap()
        .iter()
        .map(|finding| finding["place"]["file"].as_str().unwrap().to_owned());
    let mut files: Vec<String> =
        files.map(|file| file.trim_start_matches("new/").to_owned()).collect();
    files.sort();
    files
}

#[test]
#[ignore = "slow sweep"]
fn each_landscape_is_compared_with_itself() {
    let removed = removed();
    let added = added();
    for (dev, live, verdict, in_files) in [
        (PROFILE, PROFILE, "accepted", &[][..]),
        (added.as_str(), PROFILE, "accepted", &[]),
        (PROFILE, added.as_str(), "accepted", &[]),
        (removed.as_str(), PROFILE, "refused", &["dev/profiles/aws.yaml"]),
        (PROFILE, removed.as_str(), "refused", &["live/profiles/aws.yaml"]),
        (added.as_str(), removed.as_str(), "refused", &["live/profiles/aws.yaml"]),
        (
            removed.as_str(),
            removed.as_str(),
            "refused",
            &["dev/profiles/aws.yaml", "live/profiles/aws.yaml"],
        ),
    ] {
        let change = Change::new(&both(PROFILE, PROFILE), &both(dev, live));
        let (output, code, report) = change.verdict(&[], &[]);
        assert_eq!(
            (output.as_str(), code),
            (verdict, i32::from(verdict == "refused")),
            "{report:#}"
        );
        assert_eq!(rejected_files(&report), in_files, "{report:#}");
        // `lint --old` finds the same.
        let lint = change.plain.run(&[
            "lint",
            "--select",
            "change/removed-in-use",
            "-f",
            "json",
            "new",
            "--old",
            "old",
        ]);
        let findings: Value = serde_json::from_str(&lint.stdout).unwrap();
        let mut files: Vec<&str> = findings["findings"]
            .as_array()
            .unwrap()
            .iter()
            .map(|finding| finding["file"].as_str().unwrap().trim_start_matches("new/"))
            .collect();
        files.sort_unstable();
        assert_eq!(files, in_files, "{}", lint.stdout);
        assert_eq!(lint.exit.code(), u8::from(verdict == "refused"), "{}", lint.stderr);
    }
}

#[test]
fn users_do_not_block_removals_in_another_landscape() {
    let idle = SHOOT.replace("1.32.5", "1.33.1");
    let files = |dev: &str| {
        let mut files = both(dev, PROFILE);
        files
            .iter_mut()
            .filter(|(at, _)| at == "dev/shoots/web.yaml")
            .for_each(|(_, text)| *text = idle.clone());
        files
    };
    let change = Change::new(&files(PROFILE), &files(&removed()));
    assert_eq!(
        change.verdict(&[], &[]).0,
        "accepted",
        "only the Shoot of the other landscape uses it"
    );
    let uses = change.plain.run(&["uses", "new", "-f", "json"]);
    let uses: Value = serde_json::from_str(&uses.stdout).unwrap();
    assert_eq!(
        uses["profiles"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|profile| profile["kind"] == "CloudProfile")
            .count(),
        2
    );
}

#[test]
fn paths_choose_what_is_compared_and_the_rest_is_context() {
    let change = Change::new(&both(PROFILE, PROFILE), &both(&removed(), &removed()));
    for (paths, in_files) in [
        (&["dev/profiles"][..], &["dev/profiles/aws.yaml"][..]),
        (&["live/profiles/aws.yaml"], &["live/profiles/aws.yaml"]),
        (&["dev", "live/profiles"], &["dev/profiles/aws.yaml", "live/profiles/aws.yaml"]),
    ] {
        let (verdict, _, report) = change.verdict(paths, &[]);
        assert_eq!(
            (verdict.as_str(), rejected_files(&report)),
            ("refused", in_files.iter().map(|file| (*file).to_owned()).collect()),
            "{paths:?}"
        );
    }
    let (verdict, code, report) = change.verdict(&["dev/shoots"], &[]);
    assert!(report["objects"].as_array().unwrap().is_empty(), "{report:#}");
    assert_eq!((verdict.as_str(), code), ("accepted", 0), "nothing of it changes");
}

#[test]
#[ignore = "slow in a debug build"]
fn moved_files_are_matched_unless_ambiguous() {
    let moved = |from: &str, to: &str, profile: &str| -> Files {
        let mut files = both(PROFILE, PROFILE);
        files
            .iter_mut()
            .filter(|(at, _)| at == from)
            .for_each(|file| *file = (to.to_owned(), profile.to_owned()));
        files
    };
    let old = both(PROFILE, PROFILE);
    let change =
        Change::new(&old, &moved("live/profiles/aws.yaml", "live/aws/profile.yaml", &removed()));
    let (verdict, _, report) = change.verdict(&[], &[]);
    assert_eq!(
        (verdict.as_str(), rejected_files(&report)),
        ("refused", vec!["live/aws/profile.yaml".to_owned()]),
        "{report:#}"
    );
    let change =
        Change::new(&old, &moved("live/profiles/aws.yaml", "live/aws/profile.yaml", PROFILE));
    let (verdict, code, report) = change.verdict(&[], &[]);
    assert!(report["objects"].as_array().unwrap().is_empty(), "{report:#}");
    assert_eq!((verdict.as_str(), code), ("accepted", 0));
    // Two files that both moved and changed cannot be matched.
    let mut new = both(&added(), &removed());
    new.iter_mut().for_each(|(at, _)| *at = at.replace("profiles/aws.yaml", "aws/profile.yaml"));
    let change = Change::new(&old, &new);
    let (verdict, code, report) = change.verdict(&[], &[]);
    assert_eq!((verdict.as_str(), code), ("notKnown", 2), "{report:#}");
    let open = &report["notKnown"][0];
    assert_eq!(
        (open["reason"].as_str(), open["places"].as_array().unwrap().len()),
        (Some("ambiguousPairing"), 4)
    );
    let lint = change.plain.run(&["lint", "new", "--old", "old"]);
    assert!(
        lint.exit.code() == 2 && lint.stderr.contains("cannot determine which old definition"),
        "{}",
        lint.stderr
    );
    // Files that only moved are matched by content.
    let mut old = both(PROFILE, &added());
    let change = Change::new(&std::mem::take(&mut old), &{
        let mut new = both(PROFILE, &added());
        new.iter_mut()
            .for_each(|(at, _)| *at = at.replace("profiles/aws.yaml", "aws/profile.yaml"));
        new
    });
    assert_eq!(change.verdict(&[], &[]).0, "accepted");
}

#[test]
fn another_landscape_does_not_supply_a_removed_profile() {
    let new: Files = both(PROFILE, PROFILE)
        .into_iter()
        .filter(|(at, _)| at != "live/profiles/aws.yaml")
        .collect();
    let (verdict, code, report) = Change::new(&both(PROFILE, PROFILE), &new).verdict(&[], &[]);
    assert_eq!((verdict.as_str(), code), ("refused", 1), "{report:#}");
    let removed = report["objects"]
        .as_array()
        .unwrap()
        .iter()
        .find(|object| object["change"] == "removed")
        .unwrap();
    assert_eq!(removed["inUse"].as_array().unwrap().len(), 2, "{report:#}");
}

#[test]
fn missing_objects_make_the_verdict_unknown() {
    let profiles = |profile: &str| vec![("dev/profiles/aws.yaml".to_owned(), profile.to_owned())];
    let shoots = |shoot: String| vec![("dev/shoots/web.yaml".to_owned(), shoot)];
    let missing = SHOOT.replace("1592.9.0", "1.2.3");
    for (old, new, reason) in [
        (profiles(PROFILE), profiles(&removed()), "noShoots"),
        (profiles(PROFILE), profiles(&without(PROFILE, "  - {name: m4", "  regions:")), "noShoots"),
        (profiles(PROFILE), profiles(&added()), ""),
        (shoots(SHOOT.to_owned()), shoots(missing.clone()), "unchecked"),
    ] {
        let change = Change::new(&old, &new);
        let (verdict, code, report) = change.verdict(&[], &[]);
        assert_eq!(
            (verdict.as_str(), code),
            (if reason.is_empty() { "accepted" } else { "notKnown" }, 0),
            "{report:#}"
        );
        let (_, denied, report) = change.verdict(&[], &["--deny-unchecked"]);
        assert_eq!(denied, i32::from(!reason.is_empty()), "{report:#}");
        match reason {
            "noShoots" => assert_eq!(report["notKnown"][0]["reason"], "noShoots"),
            "unchecked" => assert!(!report["unchecked"].as_array().unwrap().is_empty()),
            _ => assert!(report["notKnown"].as_array().unwrap().is_empty()),
        }
    }
}

#[test]
fn ambiguous_profiles_make_the_verdict_unknown() {
    let files = |dev: &str| -> Files {
        let all = [
            ("profiles/dev/aws.yaml", dev),
            ("profiles/live/aws.yaml", PROFILE),
            ("shoots/web.yaml", SHOOT),
        ];
        all.iter().map(|(at, text)| ((*at).to_owned(), (*text).to_owned())).collect()
    };
    let (verdict, code, report) = Change::new(&files(PROFILE), &files(&added())).verdict(&[], &[]);
    assert_eq!(
        (verdict.as_str(), code, report["notKnown"][0]["reason"].as_str()),
        ("notKnown", 0, Some("ambiguousReference")),
        "{report:#}"
    );
}

#[test]
fn verbs_prints_the_file_for_duplicate_names() {
    let dir = Dir::new();
    for (at, text) in both(PROFILE, PROFILE) {
        dir.write(&format!("old/{at}"), &text);
        let text = if at == "live/shoots/shop.yaml" {
            text.replace("machineImages", "kubernetes: {versions: []}\n  machineImages")
        } else {
            text
        };
        dir.write(&format!("new/{at}"), text);
    }
    let ran = dir.run(&["verbs", "new", "--old", "old"]);
    assert!(
        ran.stdout.contains("garden-shop/shop (new/dev/shoots/shop.yaml)")
            && ran.stdout.contains("(new/live/shoots/shop.yaml)"),
        "{}",
        ran.stdout
    );
    let reported: Value =
        serde_json::from_str(&dir.run(&["verbs", "new", "--old", "old", "-f", "json"]).stdout)
            .unwrap();
    assert!(
        reported["objects"]
            .as_array()
            .unwrap()
            .iter()
            .all(|object| object["operation"] == "update"),
        "{reported:#}"
    );
}

/// The verdict for two landscapes together is the worse of their separate verdicts.
#[test]
#[ignore = "slow sweep"]
fn landscapes_are_checked_independently() {
    let removed = removed();
    let added = added();
    let flavor = without(
        PROFILE,
        "      - architecture: [amd64]\n        boot: [bios]\n    - version: 1592",
        "    - version: 1592",
    );
    let smaller = PROFILE.replace(
        "  machineImages:\n  - name: gardenlinux\n    updateStrategy",
        "  limits: {maxNodesTotal: 3}\n  machineImages:\n  - name: gardenlinux\n    updateStrategy",
    );
    let revisions = [PROFILE, &removed, &added, &flavor, &smaller];
    let order = ["accepted", "notKnown", "refused"];
    let rank = |verdict: &str| order.iter().position(|known| *known == verdict).unwrap();
    let mut random = 0x2545_f491_u32;
    let mut next = |below: usize| {
        random ^= random << 13;
        random ^= random >> 17;
        random ^= random << 5;
        random as usize % below
    };
    for _ in 0..12 {
        // Landscapes without Shoots produce unknown verdicts.
        let mut side = |name: &str| {
            let old = revisions[next(5)];
            let new = revisions[next(5)];
            let with_users = next(3) > 0;
            let files = |profile| -> Files {
                landscape(name, profile)
                    .into_iter()
                    .filter(|(at, _)| with_users || at.contains("profiles"))
                    .collect()
            };
            (files(old), files(new))
        };
        let a = side("dev");
        let b = side("live");
        let [left, right] = [&a, &b].map(|(old, new)| Change::new(old, new).verdict(&[], &[]));
        let union = Change::new(&[a.0, b.0].concat(), &[a.1, b.1].concat()).verdict(&[], &[]);
        assert_eq!(rank(&union.0), rank(&left.0).max(rank(&right.0)), "{:#}", union.2);
        let number = |report: &Value| report["refused"].as_array().unwrap().len();
        assert_eq!(number(&union.2), number(&left.2) + number(&right.2), "{:#}", union.2);
        let counts = |report: &Value| {
            report["objects"]
                .as_array()
                .unwrap()
                .iter()
                .map(|object| object["impacts"].as_array().unwrap().len())
                .sum::<usize>()
        };
        assert_eq!(counts(&union.2), counts(&left.2) + counts(&right.2), "{:#}", union.2);
    }
}

#[test]
fn prefixes_resolve_against_the_old_profile() {
    let profile =
        PROFILE.replace("- version: 1.32.5\n", "- {version: 1.32.5, classification: supported}\n");
    let shoot = SHOOT
        .replace("kubernetes: {version: 1.32.5}", "kubernetes: {version: \"1.32\"}")
        .replace("version: 1592.9.0", "version: \"1592\"");
    let removed = profile.replace("    - {version: 1.32.5, classification: supported}\n", "");
    let image = without(&profile, "    - version: 1592.9.0\n      cri", "  machineTypes:");
    for (new, versions) in [(removed, ["1.32", "1.32.5"]), (image, ["1592", "1592.9.0"])] {
        let files = |profile: &str| -> Files {
            vec![
                ("dev/aws.yaml".to_owned(), profile.to_owned()),
                ("dev/web.yaml".to_owned(), shoot.clone()),
            ]
        };
        let change = Change::new(&files(&profile), &files(&new));
        let (verdict, code, report) = change.verdict(&[], &[]);
        assert_eq!((verdict.as_str(), code), ("refused", 1), "{report:#}");
        let rejection = report["refused"]
            .as_array()
            .unwrap()
            .iter()
            .find(|finding| finding["rule"] == "change/removed-in-use")
            .unwrap();
        let output = format!("`{}` resolves to `{}` in the old profile", versions[0], versions[1]);
        assert!(
            rejection["related"]
                .as_array()
                .unwrap()
                .iter()
                .any(|label| label["text"].as_str().unwrap().contains(&output)),
            "{rejection:#}"
        );
        let lint = change.plain.run(&["lint", "new", "--old", "old", "--select", "change"]);
        assert!(
            lint.exit.code() == 1 && lint.stdout.contains(&output),
            "{}{}",
            lint.stdout,
            lint.stderr
        );
        let unused = change.plain.run(&["uses", "old", "--unused", "-f", "json"]);
        let unused: Value = serde_json::from_str(&unused.stdout).unwrap();
        let entries = unused["profiles"][0]["entries"].as_array().unwrap();
        assert!(entries.iter().all(|entry| entry["name"] != versions[1]), "{unused:#}");
        let used = change.plain.run(&["uses", "old"]).stdout;
        assert!(used.contains(&format!("resolved from {}", versions[0])), "{used}");
        let csv = change.plain.run(&["uses", "old", "-f", "csv"]).stdout;
        let row = |line: &&str| line.contains(&format!(",{},listed,", versions[1]));
        let row = csv.lines().find(row).unwrap();
        let cells = format!(",{},false,old/dev/web.yaml,", versions[0]);
        assert!(row.contains(&cells), "{csv}");
    }
}

/// Admission compares capabilities on every update, for which it needs the machine type.
#[test]
#[ignore = "slow in a debug build"]
fn removing_a_machine_type_in_use_fails() {
    let line = PROFILE.lines().find(|line| line.contains("name: m5.large")).unwrap();
    let removed = PROFILE.replace(&format!("{line}\n"), "");
    let moved = SHOOT.replace("m5.large", "m4.large").replace("1877.2.0", "1592.9.0");
    let files = |profile: &str, shoot: &str| -> Files {
        vec![
            ("dev/aws.yaml".to_owned(), profile.to_owned()),
            ("dev/web.yaml".to_owned(), shoot.to_owned()),
        ]
    };
    let change = Change::new(&files(PROFILE, SHOOT), &files(&removed, SHOOT));
    let lint = |change: &Change| {
        let ran = change.plain.run(&[
            "lint",
            "new",
            "--old",
            "old",
            "--select",
            "change/machine-type-in-use",
            "-f",
            "compact",
        ]);
        (ran.exit.code(), ran.stdout)
    };
    let (found, output) = lint(&change);
    assert!(
        found == 1
            && output.contains("`m5.large` is removed")
            && output.contains("(pools blue, green)"),
        "{output}"
    );
    let (verdict, code, report) = change.verdict(&[], &[]);
    assert_eq!(
        (verdict.as_str(), code, report["refused"].as_array().unwrap().len()),
        ("refused", 1, 0),
        "{report:#}"
    );
    let change = Change::new(&files(PROFILE, &moved), &files(&removed, &moved));
    let (verdict, _, report) = change.verdict(&[], &[]);
    assert_eq!(verdict, "accepted", "{report:#}");
    assert_eq!(lint(&change), (0, String::new()));
    // A legacy profile has no capabilities to check.
    let legacy = |profile: &str| {
        let cut = without(profile, "  machineCapabilities:", "  machineImages:");
        let flavors = "      capabilityFlavors:\n      - architecture: [amd64]\n";
        cut.replace(
            &format!("{flavors}        boot: [uefi]\n      - architecture: [amd64]\n"),
            flavors,
        )
        .replace(&format!("{flavors}        boot: [bios]\n"), "      architectures: [amd64]\n")
        .replace(", capabilities: {architecture: [amd64]}", "")
        .replace(", capabilities: {architecture: [amd64], boot: [bios]}", "")
    };
    let change = Change::new(&files(&legacy(PROFILE), SHOOT), &files(&legacy(&removed), SHOOT));
    assert_eq!(lint(&change), (0, String::new()));
}

#[test]
fn kustomize_patches_are_not_compared_as_objects() {
    let patch = |maximum: usize| {
        format!(
            "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: {{name: \
             patched}}\nspec: {{limits: {{maxNodesTotal: {maximum}}}}}\n"
        )
    };
    let list =
        |more: &str| format!("resources: [../base]\npatches: [{{path: ./patch.yaml}}]{more}\n");
    for directory in ["over", "eu:west/over"] {
        let side = |parts: &[(&str, String)]| -> Files {
            let parts =
                parts.iter().map(|(name, text)| (format!("{directory}/{name}"), text.clone()));
            parts.chain([("base/profile.yaml".to_owned(), PROFILE.to_owned())]).collect()
        };
        let before = ("kustomization.yaml", list(""));
        let after = ("kustomization.yaml", list(" # changed"));
        let patched = ("patch.yaml", patch(5));
        let changed = ("patch.yaml", patch(6));
        let both = side(&[before.clone(), patched.clone()]);
        for (label, old, new) in [
            ("the list changes", &both, side(&[after.clone(), patched.clone()])),
            ("the patch changes", &both, side(&[before, changed.clone()])),
            ("both change", &both, side(&[after, changed])),
            ("both go", &both, side(&[])),
            ("both come", &side(&[]), both.clone()),
        ] {
            // The base has no kustomization, so the overlay cannot be built.
            let (verdict, code, report) = Change::new(old, &new).verdict(&[], &[]);
            let expected = if label == "both go" { ("accepted", 0) } else { ("notKnown", 2) };
            assert_eq!((verdict.as_str(), code), expected, "{directory}: {label}: {report:#}");
            assert!(
                report["objects"].as_array().unwrap().is_empty(),
                "{directory}: {label}: {report:#}"
            );
        }
    }
}

/// Only the landscape whose parent gains the entry is reported, even if the other already has it.
#[test]
fn newly_shadowed_entries_are_reported_per_landscape() {
    let own = format!(
        "{CHILD}  machineTypes:\n  - {{name: own.large, cpu: \"8\", gpu: \"0\", memory: 8Gi}}\n"
    );
    let with = |profile: &str| {
        let types = "  machineTypes:\n  - \
            {name: own.large, cpu: \"4\", gpu: \"0\", memory: 8Gi, capabilities: {architecture: [amd64]}}\n";
        profile.replacen("  machineTypes:\n", types, 1)
    };
    for (late, early) in [("dev", "live"), ("live", "dev")] {
        let side = |profile: &str, for_early: &str| -> Files {
            let mut files = [landscape(late, profile), landscape(early, for_early)].concat();
            files
                .iter_mut()
                .filter(|(at, _)| at.ends_with("shop.yaml"))
                .for_each(|(_, text)| text.clone_from(&own));
            files
        };
        let change =
            Change::new(&side(PROFILE, &with(PROFILE)), &side(&with(PROFILE), &with(&added())));
        let report = change.verdict(&[], &[]).2;
        let notes = report["notes"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|note| note["rule"] == "namespaced/shadowed-entry");
        let files: Vec<&str> = notes.map(|note| note["place"]["file"].as_str().unwrap()).collect();
        assert_eq!(files, [format!("{late}/shoots/shop.yaml")], "{report:#}");
    }
}

#[test]
fn superseded_list_items_are_not_compared() {
    let list = |items: &[&str]| -> Files {
        let items =
            items.iter().map(|item| format!("- {}\n", item.trim_end().replace('\n', "\n  ")));
        vec![(
            "all/all.yaml".to_owned(),
            format!("apiVersion: v1\nkind: List\nitems:\n{}", items.collect::<String>()),
        )]
    };
    let wrong =
        PROFILE.replace("  regions:\n  - name: eu\n    zones: [{name: eu-a}]\n", "  regions: []\n");
    let changed = added();
    for (old, new, number) in [
        ([wrong.as_str(), PROFILE], [wrong.as_str(), changed.as_str()], 1),
        ([wrong.as_str(), &changed], [PROFILE, &changed], 0),
    ] {
        let report = Change::new(&list(&old), &list(&new)).verdict(&[], &[]).2;
        assert_eq!(report["objects"].as_array().unwrap().len(), number, "{report:#}");
        let for_twin =
            |finding: &&Value| finding["field"].as_str().unwrap().starts_with("items[0]");
        assert_eq!(report["refused"].as_array().unwrap().iter().find(for_twin), None, "{report:#}");
    }
    let both = Change::new(&list(&[PROFILE]), &list(&[&wrong])).verdict(&[], &[]).2;
    assert!(!both["refused"].as_array().unwrap().is_empty(), "the one that changes is: {both:#}");
}

#[test]
fn unpaired_parents_are_not_missing() {
    let side = |names: [&str; 2], versions: [&str; 2], child: &str| -> Files {
        let profile = |version: &str| PROFILE.replace("1.33.1", version);
        let parents = names
            .iter()
            .zip(versions)
            .map(|(name, version)| (format!("all/{name}.yaml"), profile(version)));
        parents.chain([("all/child.yaml".to_owned(), child.to_owned())]).collect()
    };
    let old = side(["a", "b"], ["1.33.1", "1.33.2"], CHILD);
    let new = side(["c", "d"], ["1.33.3", "1.33.4"], &CHILD.replace("4152.2.3", "4152.2.4"));
    let (_, code, report) = Change::new(&old, &new).verdict(&[], &[]);
    assert_eq!(
        (code, report["notKnown"][0]["reason"].as_str()),
        (2, Some("ambiguousPairing")),
        "{report:#}"
    );
    let missing = |finding: &&Value| finding["rule"] == "namespaced/unknown-parent";
    assert_eq!(report["unchecked"].as_array().unwrap().iter().find(missing), None, "{report:#}");
}

/// An unchanged unreadable profile cannot hide a change, but a changed one can.
#[test]
#[ignore = "slow sweep"]
fn unchanged_unreadable_documents_do_not_count() {
    let template = "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata:\n  \
        name: {{ .Values.name }}\nspec:\n{{- if .Values.a }}\n  type: a\n{{- end }}\n";
    let broken = "apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: \
        {name: own}\nspec: [\n";
    let with = |files: Files, text: &str| -> Files {
        [files, vec![("charts/templates/profile.yaml".to_owned(), text.to_owned())]].concat()
    };
    for text in [template, broken] {
        let side = |profile: &str| with(landscape("dev", profile), text);
        for (new, verdict) in [
            (side(PROFILE), "accepted"),
            (side(&added()), "accepted"),
            (side(&removed()), "refused"),
        ] {
            let (output, code, report) = Change::new(&side(PROFILE), &new).verdict(&[], &[]);
            assert_eq!(
                (output.as_str(), code),
                (verdict, i32::from(verdict == "refused")),
                "{report:#}"
            );
            assert!(report["unreadable"].as_array().unwrap().is_empty(), "{report:#}");
        }
        let mut missing = side(PROFILE);
        missing.retain(|(at, _)| at != PARTS[0].0 && !at.ends_with("aws.yaml"));
        let (output, _, report) = Change::new(&side(PROFILE), &missing).verdict(&[], &[]);
        assert_eq!(
            (output.as_str(), &report["objects"][0]["change"]),
            ("refused", &Value::from("removed")),
            "{report:#}"
        );
        let (output, _, report) =
            Change::new(&side(PROFILE), &side(&added())).verdict(&["dev"], &[]);
        assert_eq!(output, "accepted", "as context of one path: {report:#}");
        for (old, new) in [
            (side(PROFILE), with(landscape("dev", &added()), &format!("{text}# more\n"))),
            (landscape("dev", PROFILE), side(&added())),
            (side(PROFILE), landscape("dev", &added())),
        ] {
            let (output, code, report) = Change::new(&old, &new).verdict(&[], &[]);
            assert_eq!((output.as_str(), code), ("notKnown", 2), "{report:#}");
        }
    }
}

/// The one changed object is matched last, by elimination.
#[test]
#[ignore = "slow in a debug build"]
fn objects_with_the_same_name_are_matched_by_content() {
    let shoots = |order: &mut dyn Iterator<Item = usize>, last: usize| -> Files {
        let one = |number: usize| {
            SHOOT
                .replace("name: web", "generateName: web-")
                .replace("maximum: 6", &format!("maximum: {number}"))
        };
        let text: Vec<String> = order.map(one).chain([one(last)]).collect();
        vec![
            ("all/shoots.yaml".to_owned(), text.join("---\n")),
            ("all/profile.yaml".to_owned(), PROFILE.to_owned()),
        ]
    };
    let report = Change::new(&shoots(&mut (10..150), 500), &shoots(&mut (10..150).rev(), 501))
        .verdict(&[], &[])
        .2;
    assert_eq!(report["objects"].as_array().unwrap().len(), 1, "{report:#}");
    assert!(report["notKnown"].as_array().unwrap().is_empty(), "{report:#}");
}

#[test]
fn every_format_reports_unpaired_objects() {
    let dir = Dir::new();
    for (side, versions) in [("old", ["1.33.1", "1.33.2"]), ("new", ["1.33.3", "1.33.4"])] {
        for (at, version) in versions.iter().enumerate() {
            let profile =
                PROFILE.replace("    - version: 1.33.1\n", &format!("    - version: {version}\n"));
            dir.write(&format!("{side}/{side}-{at}/aws.yaml"), profile);
        }
    }
    for format in formats("lint") {
        let ran = dir.run(&["lint", "new", "--old", "old", "-f", &format]);
        assert!(ran.stdout.contains("change/ambiguous-object"), "{format}: {}", ran.stdout);
        assert_eq!(ran.exit.code(), 2, "{format}");
    }
    for format in formats("diff") {
        let ran = dir.run(&["diff", "old", "new", "-f", &format]);
        let output = ran.stdout.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(output.contains("cannot determine which old definition"), "{format}: {output}");
        assert_eq!(ran.exit.code(), 2, "{format}");
    }
}
