//! Every command gives the same answer for a pair, and its reason is the real one.

mod model;

use std::collections::HashMap;

use fastrand::Rng;

use self::model::{Build, Profile};
use crate::common::Dir;

const SEEDS: u64 = 40;

/// What a reason blames.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Cause {
    Nothing,
    MissingArchitecture,
    Capability,
    Tie,
    NoImage,
    WrongArchitecture,
    WrongGeneration,
}

/// A cell of `table`, with its note.
#[derive(Debug, PartialEq)]
struct Cell {
    cause: Cause,
    reason: String,
}

/// Returns the output as one line, and whether the command succeeds.
fn run(dir: &Dir, command: &str) -> (String, bool) {
    let ran = dir.run(&command.split(' ').collect::<Vec<_>>());
    (join_lines(&(ran.stdout + &ran.stderr)), ran.exit == cpcap::cli::Exit::Success)
}

fn join_lines(output: &str) -> String {
    output.replace('│', "").split_whitespace().collect::<Vec<_>>().join(" ")
}

fn read_cell(dir: &Dir, machine: &str, version: &str) -> Cell {
    let command = format!("table profile.json -q --region eu -m {machine} -i linux:{version}");
    let text = join_lines(&dir.run(&command.split(' ').collect::<Vec<_>>()).stdout);
    // The first symbol is in the cell, and the second one starts its note.
    let symbols: Vec<_> = text.match_indices(['✓', '✗', '?', '!']).collect();
    let (start, symbol) = *symbols.last().unwrap_or_else(|| panic!("{command}: {text}"));
    let note = text[start + symbol.len()..].trim();
    let (cause, reason) = match symbol {
        "✓" => (Cause::Nothing, ""),
        "?" => (Cause::Tie, "are ambiguous"),
        "!" if note.contains("generation") => (Cause::WrongGeneration, note),
        "!" => (Cause::WrongArchitecture, note),
        _ if symbols.len() == 1 => (Cause::MissingArchitecture, &note["no ".len()..]),
        _ => match note.strip_prefix("no image no provider image: ") {
            Some(reason) => (Cause::NoImage, reason),
            None => (Cause::Capability, &note["a ".len()..]),
        },
    };
    Cell { cause, reason: reason.to_owned() }
}

/// Calls `check` with the indices of each pair, and requires that every cause occurs often.
fn for_each_pair(check: impl Fn(&Dir, &Profile, (usize, usize), &Cell, &str)) {
    let mut counts = HashMap::<Cause, usize>::new();
    for seed in 0..SEEDS {
        let profile = Profile::generate(&mut Rng::with_seed(seed));
        let dir = Dir::new();
        dir.write("profile.json", profile.write());
        for (row, machine) in profile.machines.iter().enumerate() {
            for (column, version) in profile.versions.iter().enumerate() {
                let cell = read_cell(&dir, &machine.name, version.name);
                let context =
                    format!("seed {seed}, {} and {}: {cell:?}", machine.name, version.name);
                check(&dir, &profile, (row, column), &cell, &context);
                *counts.entry(cell.cause).or_default() += 1;
            }
        }
    }
    assert!(counts.len() == 7 && counts.values().all(|count| *count >= 5), "{counts:?}");
}

#[test]
#[ignore = "slow sweep"]
fn match_table_resolve_and_lint_agree_on_every_pair_and_its_reason() {
    for_each_pair(|dir, profile, (row, column), cell, context| {
        let machine = &profile.machines[row].name;
        let version = profile.versions[column].name;
        dir.write("shoot.json", profile.write_shoot(machine, version));
        let (matched, _) =
            run(dir, &format!("match profile.json --region eu -m {machine} -i linux:{version}"));
        let (resolved, _) = run(dir, "resolve shoot.json --profile profile.json");
        let (linted, is_valid) = run(dir, "lint shoot.json --with profile.json");
        let context = format!("{context}\n{matched}\n{resolved}\n{linted}");

        let runs = cell.cause == Cause::Nothing;
        assert_eq!(matched.contains("× linux: ✓"), runs, "{context}");
        assert_eq!(linted.starts_with("no findings"), runs, "{context}");
        let is_accepted = match cell.cause {
            Cause::Nothing | Cause::WrongArchitecture | Cause::WrongGeneration => true,
            Cause::Tie | Cause::NoImage => profile.provider != "aws",
            Cause::MissingArchitecture | Cause::Capability => false,
        };
        assert_eq!(is_valid, is_accepted, "{context}");
        assert_eq!(resolved.contains("would accept the Shoot"), is_accepted, "{context}");
        for output in [matched, resolved, linted].map(|output| output.to_lowercase()) {
            assert!(output.contains(&cell.reason.to_lowercase()), "{context}");
            assert!(is_accepted || !output.contains("admission accepts"), "{context}");
        }
    });
}

/// Changes only what the reason blames.
fn repair(profile: &mut Profile, (row, column): (usize, usize), cause: Cause) {
    let machine = &mut profile.machines[row];
    let builds = &mut profile.versions[column].builds;
    match cause {
        Cause::Nothing => {}
        Cause::MissingArchitecture | Cause::Capability => {
            builds.push(Build::new(machine.architecture, machine.generation.unwrap_or("gen2")));
        }
        Cause::Tie => builds.iter_mut().for_each(|build| build.is_repeated = false),
        Cause::NoImage => builds.iter_mut().for_each(|build| build.is_in_region = true),
        Cause::WrongArchitecture => machine.architecture = "arm64",
        Cause::WrongGeneration => machine.name = machine.name.replace("4s_v6", "8s_v5"),
    }
}

#[test]
#[ignore = "slow sweep"]
fn repairing_what_a_reason_blames_changes_it_and_an_alternative_runs() {
    for_each_pair(|dir, profile, (row, column), cell, context| {
        if cell.cause == Cause::Nothing {
            return;
        }
        let machine = &profile.machines[row].name;
        let version = profile.versions[column].name;
        let (matched, _) =
            run(dir, &format!("match profile.json --region eu -m {machine} -i linux:{version}"));
        let named = matched.split_once("The nearest version that runs is ");
        let named = named.and_then(|(_, rest)| rest.split(' ').next());
        let versions = profile.versions.iter().map(|other| other.name);
        let running: Vec<_> = versions
            .filter(|other| read_cell(dir, machine, other).cause == Cause::Nothing)
            .collect();
        assert!(
            named.map_or(running.is_empty(), |named| running.contains(&named)),
            "{context}\n{matched}"
        );

        let mut repaired = profile.clone();
        repair(&mut repaired, (row, column), cell.cause);
        let other = Dir::new();
        other.write("profile.json", repaired.write());
        let after = read_cell(&other, &repaired.machines[row].name, version);
        assert_ne!(after.cause, cell.cause, "{context}");
    });
}
