//! Compares `check` with a reference model that shares no code with cpcap. A loss in the model gives
//! `!` or `✗` and names an affected machine type, and cpcap reports no other loss. `✗` needs a reason
//! in the model.

mod generator;
mod manifests;
mod model;

use std::collections::BTreeSet;

use fastrand::Rng;

use self::generator::{add_constraints, edit_garden, edit_kubelets, generate_garden};
use self::manifests::{write_parent, write_projects, write_shoot};
use self::model::{Garden, has_unbootable_pair, list_failing_rules, list_harmed_types};
use crate::common::Dir;
use crate::common::recorded::count_seeds;

/// Each sentence about a loss has one of these.
const LOSS_PHRASES: [&str; 6] = [
    "can no longer run",
    "no image is left",
    "no version of linux is left",
    "no version from linux",
    "does not run on",
    "variant for",
];

/// In these gardens, an image continues only for the machine types of a project.
const RARE_SEEDS: &[u64] = &[455, 1633];

/// The model has no upgrade paths, so `noUpgradePath` must not decide the mark.
const SETTINGS: &str = "check:
  allow-missing: [shoots]
  fail-on: [updatesBlocked, unavailable, noArtifact, wrongArchitecture, maintenanceFails, unbootable]
";

fn check_edit(old: &Garden, new: &Garden, are_projects_stored: bool) -> String {
    let dir = Dir::with(&[
        (".cpcap.yaml", SETTINGS),
        ("old/parent.yaml", &write_parent(old)),
        ("new/parent.yaml", &write_parent(new)),
    ]);
    let mut export = if old.has_shoot { write_shoot(old) } else { String::new() };
    if are_projects_stored {
        export += &write_projects(old);
    } else if old.profiles.len() > 1 {
        dir.write("old/projects.yaml", write_projects(old));
        dir.write("new/projects.yaml", write_projects(new));
    }
    let mut args = vec!["check", "--rendered", "old", "new", "--expand"];
    if !export.is_empty() {
        dir.write("export.yaml", &export);
        args.push("--stored=export.yaml");
    }
    dir.run(&args).stdout
}

/// Joins the wrapped lines of the verdict, and those of each entry and each detail.
fn list_sentences(report: &str) -> Vec<String> {
    let (verdict, entries) = report.split_once("\n\n").unwrap_or((report, ""));
    let entries =
        entries.replace("\n          ", " ").replace("\n        ", "\n").replace("\n      ", " ");
    let entries = entries.lines().filter(|line| !line.starts_with("help:")).map(str::to_owned);
    entries.chain([verdict.replace("\n  ", " ")]).collect()
}

fn find_unexplained_failure(report: &str, garden: &Garden) -> Option<String> {
    let errors =
        report.split("\n\n").find(|section| section.starts_with("Errors\n")).unwrap_or_default();
    let rules: Vec<&str> =
        errors.lines().filter_map(|line| line.trim().strip_prefix("rule: ")).collect();
    let expected = list_failing_rules(garden);
    let is_explained = if rules.is_empty() {
        report.contains("risk: unbootable") && has_unbootable_pair(garden)
    } else {
        rules.iter().all(|rule| expected.contains(rule))
    };
    (!is_explained).then(|| format!("the model has no reason to fail for {rules:?}"))
}

fn find_disagreement(report: &str, garden: &Garden, harmed: &BTreeSet<String>) -> Option<String> {
    let sentences = list_sentences(report);
    let machines = garden.profiles.iter().flat_map(|profile| &profile.machines);
    let unharmed = machines.filter(|machine| !harmed.contains(&machine.name));
    let false_alarm = sentences.iter().find(|sentence| {
        LOSS_PHRASES.iter().any(|phrase| sentence.contains(phrase))
            && (harmed.is_empty() || unharmed.clone().any(|own| sentence.contains(&own.name)))
    });
    if let Some(sentence) = false_alarm {
        return Some(format!("the model has no such loss: {sentence}"));
    }
    if report.starts_with('✗') {
        return find_unexplained_failure(report, garden);
    }
    if harmed.is_empty() {
        return None;
    }
    if !report.starts_with('!') {
        return Some("the mark hides a loss".to_owned());
    }
    let unnamed = harmed.iter().find(|name| !sentences.iter().any(|own| own.contains(*name)));
    unnamed.map(|name| format!("{name} is not named"))
}

#[test]
fn check_reports_exactly_the_losses_of_the_model() {
    compare_with_model(count_seeds(120, 2000), RARE_SEEDS, |_, _| {}, edit_garden);
}

#[test]
fn check_reports_exactly_the_losses_through_kubelet_constraints() {
    compare_with_model(count_seeds(60, 2000), &[], add_constraints, edit_kubelets);
}

fn compare_with_model(
    seeds: u64,
    rare_seeds: &[u64],
    prepare: fn(&mut Rng, &mut Garden),
    edit: fn(&mut Rng, &Garden, bool) -> Garden,
) {
    let mut failures = Vec::new();
    let mut warned = 0;
    let mut ticked = 0;
    for seed in (0..seeds).chain(rare_seeds.iter().copied().filter(|seed| *seed >= seeds)) {
        let mut rng = Rng::with_seed(seed);
        let mut old = generate_garden(&mut rng);
        prepare(&mut rng, &mut old);
        let are_projects_stored = rng.bool();
        let new = edit(&mut rng, &old, !are_projects_stored);
        let harmed = list_harmed_types(&old, &new);
        let report = check_edit(&old, &new, are_projects_stored);
        if let Some(reason) = find_disagreement(&report, &new, &harmed) {
            failures.push(format!(
                "seed {seed}: {reason}\nharmed: {harmed:?}\n{old:?}\n{new:?}\n{report}"
            ));
        }
        warned += u64::from(!harmed.is_empty() && report.starts_with('!'));
        ticked += u64::from(report.starts_with('✓'));
    }
    assert!(failures.is_empty(), "{}\n{} seeds fail", failures.join("\n"), failures.len());
    assert!(warned > seeds / 8 && ticked > seeds / 8, "{warned} warnings, {ticked} ticks");
}
