//! One mistake gives one finding, which marks it. Two mistakes do not hide each other.
//!
//! `--nocapture` prints the figures, and each mistake that falls short.

mod commands;
mod edits;
mod embedded;
mod embedding;
mod fixed_sources;
mod landscape;
mod layout;
mod noise;
#[cfg(unix)]
mod probes;
mod rendered;
mod stored_files;
mod structure;
#[cfg(unix)]
mod workflow;

use std::collections::BTreeMap;

use fastrand::Rng;

use self::edits::{Kind, list_mistakes};
use self::landscape::{Case, Finding, Landscape, ListMistakes};
use self::noise::Noise;
use self::structure::list_slips;

const LANDSCAPES: [&str; 5] = ["aws", "aws-legacy", "azure", "gcp-legacy", "openstack-legacy"];

#[derive(Clone, Copy, Debug, Default)]
struct Counts {
    /// The mistakes that give any finding. The others leave a valid manifest.
    reported: usize,
    marked_first: usize,
    single: usize,
    /// Those that `--fix --unsafe-fixes` undoes exactly.
    restored: usize,
}

impl Counts {
    fn add(&mut self, case: &Case, findings: &[Finding]) {
        self.reported += 1;
        self.marked_first += usize::from(case.is_marked_by(&findings[0]));
        self.single += usize::from(findings.len() == 1);
    }
}

fn open_in_both_orders() -> Vec<Landscape> {
    LANDSCAPES
        .into_iter()
        .flat_map(|name| [Landscape::open(name), Landscape::open_sorted(name)])
        .collect()
}

/// Makes every `step`th mistake. Returns the counts, and the number of kinds.
fn sweep(landscapes: &[Landscape], list: ListMistakes, step: usize) -> (Counts, usize) {
    let mut random = Rng::with_seed(1);
    let mut total = Counts::default();
    let mut by_kind: BTreeMap<Kind, Counts> = BTreeMap::new();
    let mut wrong_fixes = Vec::new();
    for landscape in landscapes {
        let mut cases = landscape.list_cases(list, &mut random);
        random.shuffle(&mut cases);
        for case in cases.iter().step_by(step) {
            landscape.make(&[case]);
            let (findings, has_fix) = landscape.read_report();
            let Some(first) = findings.first() else {
                continue;
            };
            total.add(case, &findings);
            by_kind.entry(case.mistake.kind).or_default().add(case, &findings);
            if findings.len() > 1 || !case.is_marked_by(first) {
                println!("{case}: {findings:?}");
            }
            if has_fix {
                let fixed = landscape.fix(&[case], Noise::None);
                total.restored += usize::from(fixed.is_restored);
                by_kind.entry(case.mistake.kind).or_default().restored +=
                    usize::from(fixed.is_restored);
                wrong_fixes.extend(fixed.wrong_edits);
            }
        }
    }
    println!("{by_kind:#?}\n{total:?}");
    assert!(wrong_fixes.is_empty(), "{}", wrong_fixes.join("\n"));
    (total, by_kind.len())
}

fn sweep_slips(step: usize) {
    let (total, kinds) = sweep(&open_in_both_orders(), list_slips, step);
    assert!(total.reported * step > 2_000 && (step > 1 || kinds == 7), "{total:?}");
    assert!(total.marked_first * 100 >= total.reported * 95, "{total:?}");
    assert!(total.single * 100 >= total.reported * 92, "{total:?}");
}

fn sweep_single_mistakes(step: usize) {
    let (total, kinds) = sweep(&LANDSCAPES.map(Landscape::open), list_mistakes, step);
    assert!(total.reported * step > 2_000 && kinds == 5, "{total:?}");
    assert!(total.marked_first * 100 >= total.reported * 95, "{total:?}");
    assert!(total.single * 100 >= total.reported * 85, "{total:?}");
}

/// Whether two mistakes are in different entries, neither of which contains the other.
fn are_apart(one: &Case, other: &Case) -> bool {
    let entry = &one.mistake.entry;
    let other_entry = &other.mistake.entry;
    one.file != other.file || entry.end <= other_entry.start || other_entry.end <= entry.start
}

/// Returns a mistake with the findings that mark it and follow from no other.
fn list_own_findings(landscape: &Landscape, case: &Case) -> Vec<Finding> {
    landscape.make(&[case]);
    let mut findings = landscape.list_findings();
    findings.retain(|(finding, follows)| !follows && case.is_marked_by(finding));
    findings.into_iter().map(|(finding, _)| finding).collect()
}

/// Makes `count` pairs of mistakes in each landscape. The first of each pair is from `list`.
fn sweep_pairs(landscapes: &[Landscape], list: ListMistakes, count: usize) {
    let mut random = Rng::with_seed(2);
    let mut shown = 0;
    let mut unchecked = 0;
    let mut hidden = Vec::new();
    let mut wrong_fixes = Vec::new();
    let mut noises = Noise::ALL.into_iter().cycle();
    for landscape in landscapes {
        let firsts = landscape.list_cases(list, &mut random.clone());
        let cases = landscape.list_cases(list_mistakes, &mut random);
        for _ in 0..count {
            let first = &firsts[random.usize(..firsts.len())];
            let second = &cases[random.usize(..cases.len())];
            let pair = [first, second];
            if !are_apart(pair[0], pair[1]) {
                continue;
            }
            let alone = pair.map(|case| list_own_findings(landscape, case));
            if alone.iter().any(Vec::is_empty) {
                continue;
            }
            landscape.make(&pair);
            let together = landscape.list_findings();
            wrong_fixes.extend(landscape.fix(&pair, noises.next().unwrap()).wrong_edits);
            for (case, expected) in pair.into_iter().zip(alone) {
                let is_shown = together
                    .iter()
                    .any(|(finding, follows)| !follows && case.is_marked_by(finding));
                if is_shown {
                    shown += 1;
                } else if together.iter().any(|(finding, _)| expected.contains(finding)) {
                    hidden.push(format!("{case}, of {} and {}", pair[0], pair[1]));
                } else {
                    // No rule reads it, for example because it comes after a syntax error.
                    unchecked += 1;
                }
            }
        }
    }
    println!("{shown} shown, {unchecked} not checked, {} hidden", hidden.len());
    assert!(wrong_fixes.is_empty(), "{}", wrong_fixes.join("\n"));
    assert!(hidden.is_empty(), "{}", hidden.join("\n"));
    assert!(shown > count * 3, "{shown} shown, {unchecked} not checked");
}

#[test]
fn a_sample_of_mistakes_gives_one_finding_each() {
    sweep_single_mistakes(25);
}

#[test]
#[ignore = "slow sweep"]
fn every_mistake_gives_one_finding() {
    sweep_single_mistakes(1);
}

#[test]
fn a_sample_of_pairs_shows_both_mistakes() {
    sweep_pairs(&LANDSCAPES.map(Landscape::open), list_mistakes, 10);
}

#[test]
#[ignore = "slow sweep"]
fn many_pairs_show_both_mistakes() {
    sweep_pairs(&LANDSCAPES.map(Landscape::open), list_mistakes, 200);
}

#[test]
fn a_sample_of_slips_gives_one_finding_each() {
    sweep_slips(20);
}

#[test]
#[ignore = "slow sweep"]
fn every_slip_gives_one_finding() {
    sweep_slips(1);
}

#[test]
#[ignore = "slow sweep"]
fn no_slip_hides_another_mistake() {
    sweep_pairs(&open_in_both_orders(), list_slips, 80);
}
