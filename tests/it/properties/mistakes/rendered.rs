//! A mistake in Helm values or in a Kustomize patch is reported at its line, as in a manifest.
//!
//! `--nocapture` prints the figures, and each mistake that falls short. `CPCAP_BINARY` names another
//! build to measure.

use std::collections::BTreeMap;
use std::process::{Command, Stdio};
use std::sync::{LazyLock, Mutex};

use fastrand::Rng;
use regex::Regex;

use super::edits::{Kind, Mistake, list_mistakes, list_yaml_mistakes};
use super::layout::{HEADER_LINES, Layout, read_fixture};
use crate::common::Dir;
use crate::common::recorded::all_cases;
use crate::common::sweep::{Sample, check_in_parallel};

/// What the reports say about one mistake.
#[derive(Clone, Copy)]
struct Outcome {
    is_noticed: bool,
    /// By `lint` and by `check`.
    is_marked: [bool; 2],
    is_ticked: bool,
}

/// Returns whether the command succeeds, and its output.
pub(super) fn run(dir: &Dir, arguments: &[&str]) -> (bool, String) {
    let binary = std::env::var("CPCAP_BINARY").unwrap_or(env!("CARGO_BIN_EXE_cpcap").to_owned());
    let mut command = Command::new(binary);
    command
        .args(arguments)
        .args(["--now", "2027-01-01"])
        .current_dir(dir.path())
        .stdin(Stdio::null());
    let inherited = std::env::vars_os().filter(|(name, _)| name == "PATH" || name == "GOGC");
    let output = command.env_clear().envs(inherited).output().unwrap();
    (output.status.success(), String::from_utf8(output.stdout).unwrap())
}

/// Returns the file and the zero-based line of the first location in a report.
pub(super) fn find_first_location(report: &str) -> Option<(&str, usize)> {
    static LOCATION: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r"([a-z][\w./@#-]*):(\d+):\d+").unwrap());
    let (_, [file, line]) = LOCATION.captures(report)?.extract();
    Some((file, line.parse::<usize>().unwrap() - 1))
}

/// Selects up to `count` mistakes of each kind that `lint` reports in a plain manifest.
pub(super) fn select_mistakes(profile: &str, count: usize) -> Vec<Mistake> {
    let mut random = Rng::with_seed(3);
    let mut mistakes = list_mistakes(profile, &mut random);
    mistakes.extend(list_yaml_mistakes(profile, &mut random));
    random.shuffle(&mut mistakes);
    let plain = Layout::Plain.create();
    let mut counts: BTreeMap<Kind, usize> = BTreeMap::new();
    mistakes.retain(|mistake| {
        let selected = counts.entry(mistake.kind).or_default();
        if *selected == count || mistake.replaced.start < HEADER_LINES {
            return false;
        }
        plain.write(Layout::Plain.file(), mistake.apply(profile));
        let (is_clean, _) = run(&plain, &["lint", "--deny", "warning"]);
        *selected += usize::from(!is_clean);
        !is_clean
    });
    assert_eq!(counts.len(), 8);
    mistakes
}

/// Skips mistakes that the layout cannot express, or that leave its rendered output unchanged.
fn sweep_layout(layout: Layout, profile: &str, mistakes: &[&Mistake]) -> Vec<Outcome> {
    let dir = layout.create();
    let (is_clean, report) = run(&dir, &["lint", "--deny", "warning"]);
    assert!(is_clean, "{layout:?} must be clean: {report}");
    let original = layout.render(&dir);
    let mut outcomes = Vec::new();
    for mistake in mistakes {
        let text = mistake.apply(profile);
        // A map of versions has no key `version` and no dash to get wrong.
        if layout == Layout::Subchart
            && text.matches("- version: ").count() != profile.matches("- version: ").count()
        {
            continue;
        }
        dir.write(layout.file(), layout.convert(&text));
        if layout != Layout::Plain && layout.render(&dir) == original {
            continue;
        }
        let (is_clean, lint) = run(&dir, &["lint", "--deny", "warning"]);
        let (_, check) = run(&dir, &["check", "--base", "main"]);
        let locations = [&lint, &check].map(|report| find_first_location(report));
        let [by_lint, by_check] = locations.map(|location| {
            location
                .is_some_and(|(file, line)| file == layout.file() && mistake.marked.contains(&line))
        });
        let is_ticked = check.starts_with('✓');
        outcomes.push(Outcome { is_noticed: !is_clean, is_marked: [by_lint, by_check], is_ticked });
        if !by_lint || !by_check || is_ticked {
            let Mistake { kind, replaced, replacement, .. } = mistake;
            println!(
                "{layout:?} {kind:?} {replaced:?} {:?}: {locations:?}, ticked: {is_ticked}",
                replacement[0]
            );
        }
    }
    let count = |test: fn(&&Outcome) -> bool| outcomes.iter().filter(test).count();
    println!(
        "{layout:?}: {} mistakes, {} noticed, {} marked by lint, {} by check, {} ticked",
        outcomes.len(),
        count(|outcome| outcome.is_noticed),
        count(|outcome| outcome.is_marked[0]),
        count(|outcome| outcome.is_marked[1]),
        count(|outcome| outcome.is_ticked)
    );
    outcomes
}

#[test]
#[ignore = "needs helm and kustomize"]
fn a_mistake_is_marked_in_every_layout() {
    let profile = read_fixture("mistakes/aws/profile.yaml");
    let count = if all_cases() { 16 } else { 6 };
    let mistakes = select_mistakes(&profile, count);
    let plain = sweep_layout(Layout::Plain, &profile, &Vec::from_iter(&mistakes));
    assert!(plain.iter().all(|outcome| outcome.is_noticed));
    let results = Mutex::new(Vec::new());
    // Sample pairs rather than mistakes: a mistake that every layout misses would count six times.
    let list_cases = |layout| mistakes.iter().map(move |mistake| (layout, mistake));
    let cases = Sample::one_in(8).select(Layout::RENDERED.into_iter().flat_map(list_cases));
    check_in_parallel(&Layout::RENDERED, |layout| {
        let own = cases.iter().filter(|(other, _)| other == layout).map(|(_, mistake)| *mistake);
        let outcomes = sweep_layout(*layout, &profile, &Vec::from_iter(own));
        results.lock().unwrap().extend(outcomes);
    });
    let results = results.into_inner().unwrap();
    assert!(results.len() * 6 > cases.len() * 5);
    assert!(results.iter().all(|outcome| !outcome.is_ticked));
    for (position, command) in ["lint", "check"].into_iter().enumerate() {
        let marked = results.iter().filter(|outcome| outcome.is_marked[position]).count();
        println!("{command} marks {marked} of {}", results.len());
        assert!(marked * 100 >= results.len() * 95);
    }
}
