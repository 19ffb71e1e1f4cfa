//! No command picks the first of two different, equally near profiles with the same name.

use cpcap::cli::Exit;

use crate::analysis::duplicate_objects::{CHILD, PROFILE, SHOOT, shoot_on_child, shorter};
use crate::common::{Dir, Ran};

const NAMES: &str =
    "has conflicting definitions in equally close files (d/a.yaml:3 and d/b.yaml:3)";

fn output(ran: &Ran) -> String {
    format!("{}{}", ran.stdout, ran.stderr)
}

/// Runs a check on two conflicting profiles and a Shoot, in both file orders.
fn each_order(then: impl Fn(&Dir)) {
    let [whole, other] = [PROFILE.to_owned(), shorter()];
    for (first, last) in [(&whole, &other), (&other, &whole)] {
        then(&Dir::with(&[("d/a.yaml", first), ("d/b.yaml", last), ("d/s.yaml", SHOOT)]));
    }
}

#[test]
fn shoot_commands_report_an_ambiguous_profile() {
    each_order(|dir| {
        for line in [
            &["resolve", "d"][..],
            &["resolve", "d/s.yaml", "-p", "d/a.yaml", "-p", "d/b.yaml"],
            &["resolve", "d/s.yaml", "--with", "d", "--print"],
            &["maintain", "d"],
            &["maintain", "d/s.yaml", "-p", "d"],
            &["uses", "d"],
        ] {
            let ran = dir.run(line);
            let output = output(&ran);
            assert_eq!(ran.exit, Exit::Failure, "{line:?}: {output}");
            assert!(output.contains(NAMES), "{line:?}: {output}");
            assert!(
                output.contains("which one Shoot `garden-a/web` references"),
                "{line:?}: {output}"
            );
            let answers = ran.stdout.contains("web") && line[0] != "uses";
            assert!(!answers, "{line:?}: {output}");
        }
        // The Shoot counts as a user of both candidates.
        let uses = dir.run(&["uses", "d"]).stdout;
        assert_eq!(uses.matches("used by 1 Shoot").count(), 2, "{uses}");
    });
}

#[test]
fn commands_report_an_ambiguous_parent() {
    let child_part = shoot_on_child();
    each_order(|dir| {
        dir.write("d/c.yaml", CHILD);
        dir.write("d/s.yaml", &child_part);
        for line in [
            &["resolve", "d"][..],
            &["maintain", "d"],
            &["maintain", "-p", "d/c.yaml", "--with", "d"],
            &["uses", "d"],
            &["render", "d"],
            &["table", "d/c.yaml", "--with", "d"],
            &["match", "-p", "d/c.yaml", "--with", "d", "--machine-type", "small"],
        ] {
            let ran = dir.run(line);
            let output = output(&ran);
            assert_eq!(ran.exit, Exit::Failure, "{line:?}: {output}");
            let means = "which one NamespacedCloudProfile `garden-a/own` references";
            assert!(output.contains(NAMES) && output.contains(means), "{line:?}: {output}");
            assert!(ran.stdout.is_empty() || line[0] == "uses", "{line:?}: {output}");
        }
        let uses = dir.run(&["uses", "d"]).stdout;
        let through = "used by 1 NamespacedCloudProfile and 1 Shoot (indirectly)";
        assert_eq!(uses.matches(through).count(), 2, "{uses}");
    });
}

#[test]
fn commands_report_an_ambiguous_child() {
    let child_part = shoot_on_child();
    let later = CHILD.replace("2027-12", "2028-01");
    for (first, last) in [(CHILD, &*later), (&*later, CHILD)] {
        let dir = Dir::with(&[
            ("d/p.yaml", PROFILE),
            ("d/a.yaml", first),
            ("d/b.yaml", last),
            ("d/s.yaml", &child_part),
        ]);
        let retire = ["retire", "kubernetes", "1.32.5", "-p", "d/p.yaml", "--with", "d"];
        for line in [&["resolve", "d"][..], &["maintain", "d"], &["uses", "d"], &retire] {
            let ran = dir.run(line);
            let output = output(&ran);
            assert_eq!(ran.exit, Exit::Failure, "{line:?}: {output}");
            assert!(output.contains(NAMES), "{line:?}: {output}");
        }
        // The shared parent counts the Shoot once.
        let uses = dir.run(&["uses", "d"]).stdout;
        assert!(uses.contains("2 NamespacedCloudProfiles and 1 Shoot (indirectly)"), "{uses}");
        assert!(!uses.contains("(w, w)"), "{uses}");
    }
}

#[test]
fn identical_children_with_different_parents_are_ambiguous() {
    let child_part = shoot_on_child();
    let other = shorter();
    for (first, last, exit) in [
        (PROFILE, &*other, Exit::Failure),
        (&*other, PROFILE, Exit::Failure),
        (PROFILE, PROFILE, Exit::Success),
    ] {
        let dir = Dir::with(&[
            ("a/p.yaml", first),
            ("a/c.yaml", CHILD),
            ("b/p.yaml", last),
            ("b/c.yaml", CHILD),
            ("c/s.yaml", &child_part),
        ]);
        for line in ["resolve", "maintain"] {
            let ran = dir.run(&[line, "."]);
            assert_eq!(ran.exit, exit, "{line}: {}{}", ran.stdout, ran.stderr);
        }
    }
}

#[test]
fn a_rejection_by_every_candidate_is_reported() {
    let other = PROFILE.replace("33.1", "33.2");
    let dir = Dir::with(&[
        ("o/a/p.yaml", PROFILE),
        ("o/b/p.yaml", &other),
        ("n/a/p.yaml", &shorter()),
        ("n/b/p.yaml", &shorter().replace("33.1", "33.2")),
        ("o/s/s.yaml", SHOOT),
        ("n/s/s.yaml", SHOOT),
    ]);
    for line in [&["lint", "n", "--old", "o"][..], &["diff", "o", "n"]] {
        let ran = dir.run(line);
        let output = output(&ran);
        assert_eq!(ran.exit, Exit::Findings, "{line:?}: {output}");
        assert!(output.contains("change/removed-in-use"), "{line:?}: {output}");
    }
}

#[test]
fn retire_uses_the_explicitly_selected_profile() {
    each_order(|dir| {
        let line = ["retire", "kubernetes", "1.33.1", "-p", "d/a.yaml", "--with", "d"];
        let ran = dir.run(&line);
        assert_ne!(ran.exit, Exit::Failure, "{}{}", ran.stdout, ran.stderr);
        let heading = ran.stdout.lines().next().unwrap();
        assert!(heading.contains("in CloudProfile example "), "{}", ran.stdout);
        assert!(heading.ends_with("(d/a.yaml:8)"), "{}", ran.stdout);
    });
}

#[test]
fn a_rejection_by_one_candidate_is_not_reported() {
    let older = SHOOT.replace("version: 1.32.5", "version: 1.32.4");
    each_order(|dir| {
        dir.write("o/s.yaml", &older);
        let lint = dir.run(&["lint", "d"]);
        assert_eq!(lint.exit, Exit::Success, "{}", lint.stdout);
        assert!(lint.stdout.contains("cpcap checked this Shoot against none"), "{}", lint.stdout);
        let mut lines = vec![vec!["diff", "o/s.yaml", "d/s.yaml", "--with", "d"]];
        // Remove the Shoot's version from one candidate.
        for file in ["a", "b"] {
            let old = format!("d/{file}.yaml");
            let new = format!("n/{file}.yaml");
            dir.write(&new, shorter().replace("33.1", "33.2"));
            let text = std::fs::read_to_string(dir.path().join(&old)).unwrap();
            if text == PROFILE {
                let line = ["diff", &old, &new, "--with", "d"].map(|word| &*word.to_owned().leak());
                lines.push(line.to_vec());
            }
        }
        for line in lines {
            let ran = dir.run(&line);
            let output = output(&ran);
            assert!(!output.contains("Rejected"), "{line:?}: {output}");
            assert!(output.contains("Unknown:"), "{line:?}: {output}");
        }
    });
}

#[test]
fn a_rejection_by_one_candidate_parent_is_not_reported() {
    let child_part = shoot_on_child();
    let child = CHILD.replace("1.32.5", "1.33.1");
    let other = PROFILE.replace("8Gi", "16Gi");
    for (first, last) in [("a", "b"), ("b", "a")] {
        let dir = Dir::with(&[("d/c.yaml", &child), ("d/s.yaml", &child_part)]);
        dir.write(&format!("d/{first}.yaml"), PROFILE);
        dir.write(&format!("d/{last}.yaml"), &other);
        let new = format!("n/{first}.yaml");
        dir.write(&new, shorter());
        let old = format!("d/{first}.yaml");
        let output = output(&dir.run(&["lint", &new, "--old", &old, "--with", "d"]));
        assert!(!output.contains("removed-in-use"), "{output}");
        let diff = dir.run(&["diff", &old, &new, "--with", "d"]).stdout;
        assert!(!diff.contains("Rejected") && diff.contains("Unknown:"), "{diff}");
    }
}

#[test]
fn shoots_of_another_landscape_do_not_prove_an_entry_unused() {
    let other =
        format!("# Another.\n{}", PROFILE.replace("- version: 1.33.1", "- version: 1.33.2"));
    for copy in [PROFILE, &*other] {
        let dir =
            Dir::with(&[("new/p.yaml", PROFILE), ("land/p.yaml", copy), ("land/s.yaml", SHOOT)]);
        let line = ["retire", "kubernetes", "1.32.5", "-p", "new/p.yaml", "--with", "land"];
        let retire = dir.run(&line);
        let reported = output(&retire);
        assert!(
            !reported.contains("so it can be removed") && !reported.contains("no notice period"),
            "{reported}"
        );
        assert!(reported.contains("closer to a different profile"), "{reported}");
        let ran = dir.run(&["uses", "--unused", "new/p.yaml", "--with", "land"]);
        let reported = output(&ran);
        assert_eq!(ran.exit, Exit::Failure, "{reported}");
        assert!(reported.contains("closer to a different profile"), "{reported}");
    }
}

#[test]
fn identical_or_distant_profiles_are_not_ambiguous() {
    let copy = PROFILE.replace("{name: example}", "{name: example, uid: x, labels: {a: b}}");
    let equal = [("d/a.yaml", PROFILE), ("d/b.yaml", &*copy), ("d/s.yaml", SHOOT)];
    let other = shorter();
    let apart = [("d/a.yaml", PROFILE), ("e/a.yaml", &*other), ("d/s.yaml", SHOOT)];
    for files in [&equal, &apart] {
        let dir = Dir::with(files);
        let coverage = "cpcap: read 1 Shoot in manifests, and no export of the live Shoots\n";
        for (command, stderr) in [("resolve", ""), ("maintain", coverage), ("uses", coverage)] {
            let line = [command, "."];
            let ran = dir.run(&line);
            assert_eq!(
                (ran.exit, &*ran.stderr),
                (Exit::Success, stderr),
                "{line:?}: {}",
                ran.stdout
            );
            assert!(ran.stdout.contains("web"), "{line:?}: {}", ran.stdout);
        }
    }
}
