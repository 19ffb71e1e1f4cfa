//! Tests of the layout of help and rule pages at several terminal widths.

use std::fmt::Write as _;

use crate::common::{root, run_at};
use crate::output::widths::too_long;
use clap::CommandFactory as _;
use regex::Regex;

fn printed(args: &[&str], width: usize) -> String {
    run_at(&root(), args, "", &[], Some(width)).stdout
}

#[test]
#[ignore = "slow sweep"]
fn rule_pages_fit_the_terminal() {
    let mut wrong = String::new();
    let mut names = Vec::new();
    for rule in cpcap_linter::rules::all() {
        names.extend([rule.name, rule.group()]);
    }
    names.sort_unstable();
    names.dedup();
    for width in [60, 80, 100] {
        for name in &names {
            for line in too_long(&printed(&["explain", name], width), width) {
                writeln!(wrong, "explain {name} {width}: {line}").unwrap();
            }
        }
    }
    assert!(wrong.is_empty(), "lines that are too long:\n{wrong}");
}

/// Extracts the example commands from a help text, joining continuation lines.
fn examples(help: &str) -> Vec<String> {
    let Some((_, examples)) = help.split_once("Examples:\n") else {
        return Vec::new();
    };
    let examples = examples.split("\n\n").next().unwrap();
    let joined = Regex::new(r" \\\n +").unwrap().replace_all(examples, " ");
    let commands = joined.lines().filter_map(|line| line.strip_prefix("  "));
    commands
        .filter(|line| line.contains("cpcap") && !line.starts_with("  "))
        .map(|line| {
            let (left, right) = line.split_once("  ").unwrap_or((line, ""));
            // A single word names a shell.
            if left.contains(' ') { left } else { right }.trim().to_owned()
        })
        .filter(|command| !command.is_empty())
        .collect()
}

#[test]
fn narrow_examples_are_the_same_commands() {
    let all = cpcap::cli::Cli::command();
    for command in all.get_subcommands().map(clap::Command::get_name) {
        for flag in ["-h", "--help"] {
            let wide = examples(&printed(&[command, flag], 100));
            for width in [60, 80] {
                let narrow = printed(&[command, flag], width);
                assert_eq!(examples(&narrow), wide, "{command} {flag} {width}");
            }
        }
    }
    assert!(examples(&printed(&["lint", "--help"], 100)).len() > 8);
}

/// clap wraps paragraphs, so their source must not break lines within a sentence.
#[test]
fn paragraphs_have_no_hard_line_breaks() {
    let all = cpcap::cli::Cli::command();
    for command in all.get_subcommands() {
        let after = command.get_after_help().map(ToString::to_string).unwrap_or_default();
        for line in after.lines().filter(|line| !line.starts_with("  ")) {
            let ends = line.is_empty() || line.ends_with(['.', ':']);
            assert!(ends, "{}: {line}", command.get_name());
        }
    }
}

#[test]
fn short_help_has_one_line_per_option_and_at_most_60_lines() {
    for command in cpcap::cli::Cli::command().get_subcommands() {
        let help = printed(&[command.get_name(), "-h"], 100);
        assert!(help.lines().count() <= 60, "{help}");
        let wrapped = help.lines().filter(|line| line.starts_with(&" ".repeat(10)));
        assert_eq!(wrapped.collect::<Vec<_>>(), [""; 0], "{}", command.get_name());
    }
}

#[test]
fn the_overview_lists_every_command_once_with_those_for_everybody_first() {
    let help = printed(&["--help"], 100);
    let lines = help
        .lines()
        .skip_while(|line| *line != "Validate and match:")
        .take_while(|line| *line != "Options:");
    let mut listed: Vec<&str> =
        lines.filter_map(|line| line.strip_prefix("  ")?.split(' ').next()).collect();
    assert_eq!(listed[..3], ["lint", "match", "table"]);
    let cli = cpcap::cli::Cli::command();
    let mut defined: Vec<&str> = cli.get_subcommands().map(clap::Command::get_name).collect();
    listed.sort_unstable();
    defined.sort_unstable();
    assert_eq!(listed, defined);
}

#[test]
fn examples_come_before_the_options() {
    let cli = cpcap::cli::Cli::command();
    let names = cli.get_subcommands().map(|command| vec![command.get_name()]);
    for command in names.chain([Vec::new()]) {
        for flag in ["-h", "--help"] {
            let help = printed(&[&command[..], &[flag]].concat(), 100);
            let examples = help.find("\nExamples:\n").expect(&help);
            assert!(examples < help.find("\nOptions:\n").expect(&help), "{help}");
        }
    }
}

#[test]
fn a_piped_rule_page_has_no_relative_link_and_one_whole_example() {
    let link = Regex::new(r"\]\([^)]*(\.md|#)").unwrap();
    for rule in cpcap_linter::rules::all() {
        let page = run_at(&root(), &["explain", rule.name], "", &[], None).stdout;
        assert!(!link.is_match(&page), "{page}");
    }
    let page = printed(&["explain", "cloudprofile/missing-type"], 100);
    let (_, good) = page.split_once("## Good").unwrap();
    assert!(good.contains("\n+  type: ") && !good.contains("apiVersion"), "{page}");
}
