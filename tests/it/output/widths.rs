//! Checks every command at four terminal widths. Only an unbreakable word may overflow a line.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use crate::common::{Dir, files_below, golden, recorded, run_at, samples};
use clap::CommandFactory as _;
use unicode_width::UnicodeWidthStr;

const WIDTHS: [usize; 4] = [60, 80, 100, 160];

/// An example for each command with text output, by golden file name.
pub const COMMANDS: &[(&str, &str)] = &[
    ("lint", "lint testdata/examples --level note"),
    ("lint-shoots", "lint testdata/fixtures/maintain --level note"),
    ("lint-summary", "lint testdata/fixtures/maintain --level note --summary"),
    (
        "match-machine-type",
        "match -m general-medium --profile testdata/examples/valid.yaml --explain",
    ),
    ("match-image", "match -i gardenlinux --profile testdata/fixtures/match/lifecycle.yaml"),
    ("match-bastion", "match --bastion --profile testdata/fixtures/match/bastion.yaml"),
    ("table", "table testdata/examples/valid.yaml"),
    ("table-flavors", "table testdata/fixtures/table/flavors.yaml --by flavor"),
    ("table-regions", "table testdata/fixtures/regions/aws.yaml --regions"),
    (
        "render",
        "render testdata/fixtures/render/child.yaml --with testdata/fixtures/render/parent.yaml --diff",
    ),
    ("verbs", "verbs testdata/examples/namespaced.yaml"),
    ("uses", "uses testdata/fixtures/uses"),
    (
        "diff",
        "diff testdata/fixtures/diff/old.yaml testdata/fixtures/diff/new.yaml --with testdata/fixtures/diff/shoot.yaml",
    ),
    (
        "resolve",
        "resolve testdata/fixtures/resolve/shoots.yaml --profile testdata/examples/valid.yaml",
    ),
    ("resolve-artifacts", "resolve testdata/fixtures/artifacts"),
    ("maintain", "maintain testdata/fixtures/maintain"),
    (
        "retire",
        "retire kubernetes 1.32.9 --profile testdata/fixtures/maintain/profile.yaml --with testdata/fixtures/maintain/shoots.yaml",
    ),
    (
        "retire-image",
        "retire image gardenlinux 1592.3.0 -p testdata/fixtures/maintain/profile.yaml --with testdata/fixtures/maintain/shoots.yaml",
    ),
    ("add", "add image local 1.1.0 --like 1.0.0 -p testdata/examples/valid.yaml --now 2026-12-01"),
    (
        "add-kubernetes",
        "add kubernetes 1.34.3 --like 1.32.9 -p testdata/fixtures/maintain/profile.yaml --with testdata/fixtures/maintain/shoots.yaml --now 2026-12-01",
    ),
    ("maintain-explain", "maintain testdata/fixtures/maintain --explain"),
    ("maintain-profile", "maintain --profile testdata/fixtures/maintain/profile.yaml"),
    ("rules", "rules namespaced yaml"),
    ("explain", "explain namespaced/missing-cri"),
];

fn run(args: &str, width: usize) -> String {
    let args: Vec<&str> = args.split_whitespace().collect();
    run_at(&samples(), &args, "", &[], Some(width)).stdout
}

/// Returns the overlong lines that could have been wrapped. Source excerpts and code blocks are
/// exempt.
pub fn too_long(text: &str, most: usize) -> Vec<String> {
    let mut code = false;
    let mut found = Vec::new();
    for line in text.lines() {
        code ^= line.starts_with("```");
        let lead = line.chars().take_while(|c| " -+~*·│╰─┤".contains(*c)).count();
        // An advised command is never wrapped, so that it can be pasted.
        let commands = line.split('`').filter(|part| part.starts_with("cpcap "));
        let longest = line.split_whitespace().chain(commands).map(UnicodeWidthStr::width).max();
        let is_text = code || is_numbered(line);
        if line.width() > most && lead + longest.unwrap_or(0) <= most && !is_text {
            found.push(line.to_owned());
        }
    }
    found
}

/// Returns whether this is a numbered source line.
fn is_numbered(line: &str) -> bool {
    let number = line.split_once(" │ ").map(|(number, _)| number.trim());
    number.is_some_and(|number| number.parse::<usize>().is_ok())
}

#[test]
#[ignore = "slow sweep"]
fn every_command_at_every_width() {
    let mut wrong = String::new();
    for width in WIDTHS {
        for (name, args) in COMMANDS {
            let text = run(args, width);
            assert!(!text.is_empty(), "{name}");
            golden(format!("testdata/golden/widths/{width}/{name}.txt"), &text);
            for line in too_long(&text, width) {
                writeln!(wrong, "{name} {width}: {line}").unwrap();
            }
        }
    }
    assert!(wrong.is_empty(), "lines that are too long:\n{wrong}");
}

/// Narrow output has every word of wide output, and breaks only words that are too long.
#[test]
#[ignore = "slow sweep"]
fn words_that_fit_are_never_broken() {
    let mut wrong = String::new();
    for (name, args) in COMMANDS {
        let wide = run(args, 160);
        for width in [60, 80, 100] {
            let narrow = run(args, width);
            let words: BTreeSet<&str> = narrow.split_whitespace().collect();
            let is_missing = |word: &&str| {
                // The stacked layout omits these headings.
                let is_heading = ["Pool", "ID", "Object", "Date", "Field", "Rule"].contains(word);
                let is_word = !is_heading && word.starts_with(|c: char| c.is_alphanumeric());
                is_word && word.width() <= width / 3 && !words.contains(word)
            };
            for word in wide.split_whitespace().filter(is_missing) {
                writeln!(wrong, "{name} {width}: {word}").unwrap();
            }
        }
    }
    assert!(wrong.is_empty(), "words that are broken:\n{wrong}");
}

#[test]
fn help_fits() {
    let mut wrong = String::new();
    let all = cpcap::cli::Cli::command();
    let commands: Vec<&str> = all.get_subcommands().map(clap::Command::get_name).collect();
    for width in WIDTHS {
        for command in [&[""], &commands[..]].concat() {
            for flag in ["-h", "--help"] {
                for line in too_long(&run(&format!("{command} {flag}"), width), width) {
                    writeln!(wrong, "{command} {flag} {width}: {line}").unwrap();
                }
            }
        }
    }
    assert!(wrong.is_empty(), "lines that are too long:\n{wrong}");
}

/// Runs the same check on public manifests.
#[test]
#[ignore = "requires CPCAP_REAL"]
fn output_for_public_files_fits_the_terminal() {
    let directory = recorded::required_real_files();
    let mut wrong = BTreeMap::<String, usize>::new();
    for file in files_below(directory.to_str().unwrap())
        .iter()
        .filter(|file| file.extension().is_some_and(|extension| extension == "yaml"))
    {
        let dir = Dir::with(&[("f.yaml", &std::fs::read_to_string(file).unwrap_or_default())]);
        for width in [60, 100] {
            for command in [
                &["lint", "--level", "note"][..],
                &["match", "-i", "*", "--profile"],
                &["table"],
                &["uses"],
                &["maintain"],
                &["resolve"],
                &["diff", "f.yaml"],
            ] {
                let text =
                    run_at(dir.path(), &[command, &["f.yaml"]].concat(), "", &[], Some(width))
                        .stdout;
                for line in too_long(&text, width) {
                    *wrong.entry(format!("{} {width}: {line}", command[0])).or_default() += 1;
                }
            }
        }
    }
    assert!(wrong.is_empty(), "lines that are too long:\n{wrong:#?}");
}
