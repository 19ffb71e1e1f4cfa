//! The `with` and `exclude` settings apply to every command that reads files, in every format.

use crate::common::diff::{CHILD, PROFILE, SHOOT};
use crate::common::{Dir, Ran, formats, run_in};

/// The working directory and arguments of each command. Each needs context from other files.
const WITH: &[(&str, &[&str])] = &[
    ("projects", &["lint", "shop.yaml"]),
    ("projects", &["match", "-m", "m5.large", "-p", "shop.yaml"]),
    ("projects", &["table", "shop.yaml"]),
    ("projects", &["table"]),
    ("landscape", &["uses", "aws.yaml"]),
    ("projects", &["maintain", "web.yaml"]),
    ("projects", &["maintain", "-p", "shop.yaml"]),
    ("projects", &["resolve", "web.yaml"]),
    ("projects", &["render", "shop.yaml"]),
    ("projects", &["diff", "web.yaml", "../moved.yaml"]),
];

/// Commands that search a directory with excluded files.
const EXCLUDE: &[&[&str]] = &[
    &["lint", "new"],
    &["lint", "new", "--old", "old"],
    &["match", "-m", "m5.large", "-p", "new"],
    &["table", "new"],
    &["uses", "new"],
    &["maintain", "new"],
    &["maintain", "-p", "new"],
    &["resolve", "new"],
    &["render", "new"],
    &["verbs", "new"],
    &["verbs", "new", "--old", "old"],
    &["migrate", "new"],
    &["retire", "machine-type", "m5.large", "-p", "new"],
    &["add", "kubernetes", "1.34.0", "--like", "1.33.1", "-p", "new"],
    &["diff", "old", "new"],
];

/// Leaves out the flags that an advised command repeats.
fn exit_and_output(ran: &Ran) -> (u8, String, String) {
    let flags = regex::Regex::new(r" --(with|config) [^ `]+| --no-config").unwrap();
    let remove_flags = |text: &str| flags.replace_all(text, "").into_owned();
    (ran.exit.code(), remove_flags(&ran.stdout), remove_flags(&ran.stderr))
}

#[test]
fn configured_context_applies_to_every_command() {
    let dir = Dir::with(&[
        ("landscape/aws.yaml", PROFILE),
        ("projects/shop.yaml", CHILD),
        ("projects/web.yaml", SHOOT),
        ("moved.yaml", &SHOOT.replace("1592.9.0", "1877.2.0")),
        (".cpcap.yaml", "with: [landscape, projects]\n"),
    ]);
    for (cwd, args) in WITH {
        for format in formats(args[0]) {
            let run = |more: &[&str]| {
                let line = [args, &["--format", &format][..], more].concat();
                run_in(&dir.path().join(cwd), &line, "", &[])
            };
            let by_file = run(&[]);
            let by_flags = run(&["--no-config", "--with", "../landscape", "--with", "../projects"]);
            let without = run(&["--no-config"]);
            assert_eq!(exit_and_output(&by_file), exit_and_output(&by_flags), "{args:?} {format}");
            assert_ne!(exit_and_output(&by_file), exit_and_output(&without), "{args:?} {format}");
            let elsewhere = run(&["--config", "../.cpcap.yaml"]);
            assert_eq!(exit_and_output(&by_file), exit_and_output(&elsewhere), "{args:?} {format}");
        }
    }
}

#[test]
fn every_command_honours_exclude() {
    let dir = Dir::with(&[(".cpcap.yaml", "exclude: [generated/]\n")]);
    for side in ["old", "new"] {
        // Make the revisions differ, because an unchanged unreadable document would not affect the
        // result.
        let broken =
            format!("apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\n{side}: [\n");
        for (name, text) in [
            ("aws.yaml", PROFILE),
            ("shop.yaml", CHILD),
            ("web.yaml", SHOOT),
            ("generated/broken.yaml", broken.as_str()),
        ] {
            dir.write(&format!("{side}/{name}"), text);
        }
    }
    for args in EXCLUDE {
        for format in formats(args[0]) {
            let run = |more: &[&str]| dir.run(&[args, &["--format", &format][..], more].concat());
            let speaks = |ran: &Ran| ran.stdout.contains("broken") || ran.stderr.contains("broken");
            let by_file = run(&[]);
            let without = run(&["--no-config"]);
            assert!(!speaks(&by_file), "{args:?} {format}: {:?}", exit_and_output(&by_file));
            assert!(speaks(&without), "{args:?} {format}: {:?}", exit_and_output(&without));
        }
    }
    // A named file is still read.
    let ran = dir.run(&["table", "new/generated/broken.yaml"]);
    assert!(ran.stderr.contains("new/generated/broken.yaml:"), "{}", ran.stderr);
}

/// An input file is not also loaded as context, however its path is spelled.
#[test]
fn named_files_are_not_context() {
    let dir = Dir::with(&[
        ("landscape/aws.yaml", PROFILE),
        ("shop.yaml", CHILD),
        (".cpcap.yaml", "with: landscape\n"),
    ]);
    let file = dir.path().join("landscape/aws.yaml");
    for path in ["landscape/aws.yaml", "landscape", file.to_str().unwrap()] {
        let ran = dir.run(&["table", path, "-f", "json"]);
        let findings: serde_json::Value = serde_json::from_str(&ran.stdout).unwrap();
        assert_eq!(findings["tables"].as_array().unwrap().len(), 1, "{path}: {findings:#}");
        let ran = dir.run(&["match", "-m", "m5.large", "-q", "-p", path]);
        assert_eq!((ran.exit.code(), ran.stderr.as_str()), (0, ""), "{path}: {}", ran.stdout);
    }
}

#[test]
fn server_settings_apply_to_commands_other_than_lint() {
    let dir = Dir::with(&[
        ("aws.yaml", &PROFILE.replace("ami: ami-1", "amy: ami-1")),
        ("shop.yaml", CHILD),
        (".cpcap.yaml", "provider-rules: off\n"),
    ]);
    for args in [
        &["match", "-m", "m5.large", "-i", "gardenlinux", "-p", "aws.yaml"][..],
        &["render", "shop.yaml", "--with", "aws.yaml"],
        &["table", "--regions", "aws.yaml"],
    ] {
        let run = |more: &[&str]| dir.run(&[args, more].concat());
        let by_file = run(&[]);
        let by_flags = run(&["--no-config", "--provider-rules", "off"]);
        assert_eq!(exit_and_output(&by_file), exit_and_output(&by_flags), "{args:?}");
        assert_ne!(exit_and_output(&by_file), exit_and_output(&run(&["--no-config"])), "{args:?}");
    }
}

/// Without a separator, one of two manifests is lost. No command may behave as if it had read both.
#[test]
fn every_command_reports_a_missing_separator() {
    let other = PROFILE.replace("name: aws", "name: gcp");
    let both = format!("{PROFILE}{other}");
    let split = format!("{PROFILE}---\n{other}");
    let dir = Dir::with(&[("aws.yaml", PROFILE), ("shop.yaml", CHILD), ("web.yaml", SHOOT)]);
    for args in [
        &["lint", "-"][..],
        &["table", "-"],
        &["uses", "-"],
        &["match", "-m", "m5.large", "-p", "-"],
        &["maintain", "-p", "-"],
        &["migrate", "-"],
        &["retire", "machine-type", "m5.large", "-p", "-"],
        &["add", "kubernetes", "1.34.0", "--like", "1.33.1", "-p", "-"],
        &["verbs", "shop.yaml", "-"],
        &["render", "shop.yaml", "-", "--with", "aws.yaml"],
        &["resolve", "web.yaml", "-p", "-", "--with", "aws.yaml"],
        &["maintain", "web.yaml", "-p", "-", "--with", "aws.yaml"],
        &["diff", "aws.yaml", "-"],
    ] {
        let unseparated = dir.run_with(args, &both, &[]);
        let output = [unseparated.stdout.as_str(), &unseparated.stderr].concat();
        let output = output.split_whitespace().collect::<Vec<_>>().join(" ");
        let code = if args[0] == "lint" { 1 } else { 2 };
        assert_eq!(unseparated.exit.code(), code, "{args:?}: {output}");
        let reports_it = |text: &str| text.contains("`---`") || text.contains("separator");
        assert!(reports_it(&output), "{args:?}: {output}");
        let whole = dir.run_with(args, &split, &[]);
        let findings = [whole.stdout.as_str(), &whole.stderr].concat();
        assert!(!reports_it(&findings), "{args:?}: {findings}");
    }
}

/// The error also states where the path was specified.
#[test]
fn missing_inputs_are_reported_with_the_reason() {
    let dir = Dir::with(&[
        ("set/.cpcap.yaml", "exclude: [left/]\nwith:\n- nowhere\n"),
        ("set/left/aws.yaml", PROFILE),
        ("set/mixed/left/aws.yaml", PROFILE),
        ("set/mixed/own/aws.yaml", PROFILE),
        ("set/.gitignore", "own/\n"),
        ("set/held/own/aws.yaml", PROFILE),
        ("set/aws.yaml", PROFILE),
    ]);
    std::fs::create_dir_all(dir.path().join("set/.git")).unwrap();
    std::fs::create_dir_all(dir.path().join("set/none")).unwrap();
    let at = dir.path().join("set");
    for command in [&["lint"][..], &["uses"], &["table"], &["match", "-m", "m5.large", "-p"]] {
        for (path, reason) in [
            ("none", "the directory contains no *.yaml, *.yml or *.json files"),
            ("left", "all manifests in the directory match `exclude`"),
            ("held", "hidden or git-ignored; use --no-ignore to read them"),
            ("mixed", "hidden, git-ignored or excluded"),
            ("gone.yaml", "no such file or directory"),
            (
                "HEAD:set/aws.yaml",
                "write it to a file first: `git show HEAD:set/aws.yaml > old.yaml`",
            ),
        ] {
            let ran = run_in(&at, &[command, &[path]].concat(), "", &[]);
            let output = ran.stderr.split_whitespace().collect::<Vec<_>>().join(" ");
            let start = format!("cannot read {path}: ");
            assert!(
                output.contains(&start) && output.contains(reason),
                "{command:?} {path}: {output}"
            );
            assert_eq!(ran.exit.code(), 2, "{command:?} {path}");
        }
        let ran = run_in(&at, &[command, &["aws.yaml"]].concat(), "", &[]);
        assert!(
            ran.stderr.contains(
                "cannot read nowhere: no such file or directory; listed under `with` at \
                 .cpcap.yaml:3:3"
            ),
            "{command:?}: {}",
            ran.stderr
        );
        let ran = run_in(
            &at,
            &[command, &["aws.yaml", "--no-config", "--with", "../nowhere"]].concat(),
            "",
            &[],
        );
        assert!(!ran.stderr.contains("`with` names it"), "{}", ran.stderr);
    }
}
