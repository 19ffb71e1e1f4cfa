//! `-q` omits explanations. It never changes the exit code or adds output.

use std::collections::BTreeSet;

use crate::common::{Dir, root, run_in, samples};
use crate::output::widths::COMMANDS;
use clap::CommandFactory as _;

/// Command lines in addition to those of the width tests: machine-readable formats, failures, and
/// commands without explanatory output.
pub const MORE: &[&str] = &[
    "lint testdata/examples/valid.yaml",
    "lint testdata/examples --format json --verbose",
    "lint testdata/examples --format compact",
    "lint testdata/fixtures/maintain --statistics",
    "lint no-such-file.yaml",
    "lint testdata/examples --diff",
    "match -m * --profile testdata/examples/valid.yaml --format json",
    "match -m no-such-type --profile testdata/examples/valid.yaml",
    "match -m general-medium --profile testdata/examples/valid.yaml --expand",
    "table testdata/examples/valid.yaml --by image --format markdown",
    "table testdata/examples/valid.yaml --availability --ascii",
    "table testdata/examples/valid.yaml --format csv",
    "render testdata/fixtures/render/child.yaml --with testdata/fixtures/render/parent.yaml",
    "render testdata/fixtures/render/child.yaml",
    "render testdata/fixtures/render/child.yaml --with testdata/fixtures/render/parent.yaml --operation create --now 2031-01-01",
    "verbs testdata/examples/namespaced.yaml --rbac --user somebody",
    "uses testdata/fixtures/uses --format markdown",
    "uses testdata/fixtures/maintain/shoots.yaml",
    "diff testdata/fixtures/diff/old.yaml testdata/fixtures/diff/new.yaml --format markdown",
    "diff testdata/fixtures/diff/old.yaml testdata/fixtures/diff/new.yaml --format html",
    "maintain testdata/fixtures/maintain --format html",
    "resolve testdata/fixtures/resolve/shoots.yaml --profile testdata/examples/valid.yaml --print",
    "resolve testdata/fixtures/artifacts --format markdown",
    "maintain testdata/fixtures/maintain --format csv",
    "maintain testdata/fixtures/maintain --settle",
    "migrate testdata/fixtures/small/legacy.yaml --diff",
    "migrate testdata/examples/valid.yaml",
    "add image local 1.1.0 --like 1.0.0 -p testdata/examples/valid.yaml --diff",
    "add image local 1.1.0 --like 1.0.0 -p testdata/examples/valid.yaml --format json",
    "add image local 1.0.0 --like 1.0.0 -p testdata/examples/valid.yaml",
    "retire machine-type no-such-type -p testdata/examples/valid.yaml",
    "rules --format json",
    "rules namespaced",
    "explain lifecycle",
    "explain no/such-rule",
    "config --no-config",
    "config --no-config --format json",
    "schema lint",
    "completions bash",
    "man lint",
];

#[test]
#[ignore = "slow sweep"]
fn quiet_keeps_the_exit_code_and_never_prints_more() {
    let commands: Vec<&str> = COMMANDS.iter().map(|(_, args)| *args).collect();
    let mut shorter = BTreeSet::new();
    for line in commands.iter().chain(MORE) {
        let args: Vec<&str> = line.split_whitespace().collect();
        let usual = run_in(&samples(), &args, "", &[]);
        for flag in ["-q", "--quiet"] {
            let quiet = run_in(&samples(), &[&args[..], &[flag]].concat(), "", &[]);
            assert_eq!(quiet.exit, usual.exit, "{line} {flag}: {}", quiet.stderr);
            assert!(
                quiet.stdout.len() <= usual.stdout.len()
                    && quiet.stderr.len() <= usual.stderr.len(),
                "{line} {flag} prints more:\n{}{}",
                quiet.stdout,
                quiet.stderr
            );
            if quiet.stdout.len() + quiet.stderr.len() < usual.stdout.len() + usual.stderr.len() {
                shorter.insert(args[0]);
            }
        }
        // `-q` does not affect JSON output.
        if line.contains(" json") {
            let quiet = run_in(&samples(), &[&args[..], &["-q"]].concat(), "", &[]);
            assert_eq!(quiet.stdout, usual.stdout, "{line}");
        }
    }
    let dir = || Dir::with(&[]);
    let [usual, quiet] = [&["init"][..], &["init", "-q"]].map(|args| dir().run(args));
    assert!(usual.stdout.starts_with("wrote .cpcap.yaml\n"));
    assert_eq!((quiet.exit, quiet.stdout.as_str()), (usual.exit, ""));
    shorter.insert("init");
    let profile = root().join("testdata/examples/valid.yaml");
    let report = |flags: &[&str]| {
        let args = ["report", profile.to_str().unwrap(), "-o", "site"];
        dir().run(&[&args, flags].concat())
    };
    let [usual, quiet] = [report(&[]), report(&["-q"])];
    assert!(
        usual.stderr.ends_with("wrote a report for 1 profile: site/index.html\n"),
        "{}",
        usual.stderr
    );
    assert_eq!((quiet.exit, quiet.stderr.as_str()), (usual.exit, ""));
    shorter.insert("report");
    let here = dir();
    let check = |flags: &[&str]| here.run(&[&["lsp", "--check"], flags].concat());
    let [usual, quiet] = [check(&[]), check(&["-q"])];
    assert_eq!(quiet.exit, usual.exit);
    assert!(usual.stdout.starts_with(&quiet.stdout) && usual.stdout != quiet.stdout);
    shorter.insert("lsp");
    let change = crate::commands::check::rejected_change();
    let [usual, quiet] = [change.run(&["check"]), change.run(&["check", "-q"])];
    assert_eq!(quiet.exit, usual.exit);
    assert!(usual.stdout.contains(&quiet.stdout) && usual.stdout != quiet.stdout);
    shorter.insert("check");
    // Every command with explanatory output must omit some of it.
    for command in cpcap::cli::Cli::command().get_subcommands() {
        let name = command.get_name();
        let silent = ["schema", "completions", "man"].contains(&name);
        assert_eq!(shorter.contains(name), !silent, "{name}");
    }
}

#[test]
#[ignore = "slow in a debug build"]
fn the_last_of_quiet_and_verbose_wins() {
    let run = |flags: &[&str]| {
        let args = [&["lint", "testdata/fixtures/small"], flags].concat();
        run_in(&samples(), &args, "", &[]).stderr
    };
    assert_eq!(run(&["-v", "-q"]), run(&["-q"]));
    assert_eq!(run(&["-q", "-v"]), run(&["-v"]));
    assert_ne!(run(&["-q"]), run(&["-v"]));
}

#[test]
fn quiet_output_is_a_subset_of_normal_output() {
    for (name, line) in COMMANDS {
        // These commands have a separate quiet format: bare names or a one-sentence summary.
        if line.starts_with("match ") || ["rules", "explain"].contains(name) {
            continue;
        }
        let args: Vec<&str> = line.split_whitespace().collect();
        let usual = run_in(&samples(), &args, "", &[]).stdout;
        let quiet = run_in(&samples(), &[&args[..], &["-q"]].concat(), "", &[]).stdout;
        let mut rest = usual.lines();
        for line in quiet.lines() {
            assert!(rest.any(|other| other == line), "{name}: {line}");
        }
    }
}
