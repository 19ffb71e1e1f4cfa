//! One test per transcript and per manual page, named by its path. See [`replay`] for the syntax.
//!
//! Run one with `cargo test --locked --test transcripts apply/users-first`.
#![allow(unreachable_pub, reason = "a binary exports nothing")]
#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

mod advice;
mod full_size;
mod replay;
mod rule_pages;
#[path = "../support/mod.rs"]
mod support;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use libtest_mimic::{Arguments, Trial};

use support::{files_below, root};

/// Pages whose commands name their inputs by paths in `testdata`.
const PAGES: [&str; 2] = ["docs", "testdata/cases/commands"];

/// Pages that need `helm` or `kustomize`, and therefore run only with `--ignored`.
const RENDERED: &str = "testdata/cases/rendered";

/// Slow cases, which also run only with `--ignored`.
const FULL_SIZE: &str = "testdata/cases/full-size";

fn main() -> ExitCode {
    let cases = find_transcripts(&["testdata/cases"]).filter(|path| path.ends_with("case.md"));
    let pages = find_transcripts(&PAGES)
        .filter(|path| !path.starts_with(root().join("docs/rules")))
        .chain([root().join("README.md")]);
    let mut trials = Vec::new();
    trials.extend(cases.map(|case| {
        let is_slow = case.starts_with(root().join(FULL_SIZE));
        new_trial(case, replay::run_case).with_ignored_flag(is_slow)
    }));
    trials.extend(pages.map(|page| new_trial(page, replay::run_page)));
    let rule_pages = files_below("docs/rules").into_iter();
    trials.extend(rule_pages.map(|page| {
        let needs_helm = fs::read_to_string(&page).unwrap().contains("```yaml chart/Chart.yaml");
        new_trial(page, rule_pages::run_rule_page).with_ignored_flag(needs_helm)
    }));
    trials.extend(
        find_transcripts(&[RENDERED])
            .map(|page| new_trial(page, replay::run_page).with_ignored_flag(true)),
    );
    libtest_mimic::run(&Arguments::from_args(), trials).exit_code()
}

/// The Markdown files below `directories` that contain a command. Every `case.md` must have one.
fn find_transcripts(directories: &[&str]) -> impl Iterator<Item = PathBuf> {
    let files = directories.iter().flat_map(|path| files_below(path));
    files.filter(|path| {
        let has_command = path.extension().is_some_and(|extension| extension == "md")
            && fs::read_to_string(path).unwrap().contains("console\n$ ");
        assert!(has_command || !path.ends_with("case.md"), "{} has no command", path.display());
        has_command
    })
}

fn new_trial(path: PathBuf, run: fn(&Path) -> Result<(), String>) -> Trial {
    let name = path.strip_prefix(root()).unwrap().display().to_string();
    Trial::test(name, move || Ok(run(&path)?))
}
