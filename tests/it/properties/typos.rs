//! After a typo that `lint` rejects, each command gives the answers of the clean profile, or leaves
//! them out and names an error.

use std::collections::BTreeSet;

use regex::Regex;
use serde_json::Value;

use crate::common::recorded::all_cases;
use crate::common::{Dir, root};

const FILES: [&str; 3] = ["profile.yaml", "child.yaml", "shoots.yaml"];

/// Each line of their output is one answer.
const COMMANDS: [&str; 7] = [
    "match profile.yaml child.yaml -m * -i * --quiet",
    "table profile.yaml child.yaml -f csv",
    "table profile.yaml child.yaml -f csv --by image",
    "table profile.yaml child.yaml -f csv --availability",
    "resolve shoots.yaml --with profile.yaml --with child.yaml -f csv",
    "maintain shoots.yaml --with profile.yaml --with child.yaml --until 2029-01-01 -f csv",
    "maintain profile.yaml child.yaml -f csv",
];

fn make_typo(text: &str, random: &mut fastrand::Rng) -> String {
    let start = text.find("\nspec:").unwrap();
    let words = Regex::new(r"\[\w+\]|\w[\w.]+").unwrap();
    let words: Vec<_> = words.find_iter(text).filter(|word| word.start() > start).collect();
    let found = words[random.usize(..words.len())];
    let mut word = found.as_str().to_owned();
    let position = random.usize(1..word.len());
    match random.u8(..4) {
        0 if word.starts_with('[') => word.retain(char::is_alphanumeric),
        0 => word[..1].make_ascii_uppercase(),
        1 => drop(word.remove(position)),
        2 => word.insert(position, 'x'),
        _ => word.insert(position, '!'),
    }
    format!("{}{word}{}", &text[..found.start()], &text[found.end()..])
}

/// Returns the answers, and what the command printed on stderr.
fn ask(dir: &Dir, command: &str) -> (BTreeSet<String>, String) {
    let ran = dir.run(&command.split(' ').collect::<Vec<_>>());
    // `match` names the profile only if there are several.
    let answers = ran.stdout.lines().map(|line| line.trim_start_matches("aws ").to_owned());
    (answers.collect(), ran.stderr)
}

fn assert_typos_are_noticed(file: &str, seeds: u64) {
    let dir = Dir::new();
    let read =
        |name| std::fs::read_to_string(root().join("testdata/fixtures/typos").join(name)).unwrap();
    for name in FILES {
        dir.write(name, read(name));
    }
    let clean = COMMANDS.map(|command| ask(&dir, command).0);
    assert!(clean.iter().all(|answers| answers.len() > 2), "{clean:#?}");
    let position = Regex::new(r"(profile|child)\.yaml:\d+").unwrap();
    let mut rejected = 0;
    let mut partial = 0;
    let mut failures = Vec::new();
    for seed in 0..seeds {
        let text = make_typo(&read(file), &mut fastrand::Rng::with_seed(seed));
        dir.write(file, &text);
        let lint = dir.run(&["lint", file, "--with", "profile.yaml", "-f", "json"]);
        let report: Value = serde_json::from_str(&lint.stdout).unwrap();
        let errors = report["findings"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|finding| finding["severity"] == "error");
        let rules: Vec<&str> = errors.map(|finding| finding["rule"].as_str().unwrap()).collect();
        if rules.is_empty() {
            continue;
        }
        rejected += 1;
        for (command, expected) in COMMANDS.iter().zip(&clean) {
            let (answers, stderr) = ask(&dir, command);
            let wrong = answers.difference(expected).next();
            if wrong.is_some() || answers != *expected && !position.is_match(&stderr) {
                let clean = read(file);
                let typo = text.lines().zip(clean.lines()).find(|(new, old)| new != old);
                failures
                    .push(format!("seed {seed} {typo:?} {rules:?}: {command}: {wrong:?} {stderr}"));
                break;
            }
            partial += u64::from((2..expected.len()).contains(&answers.len()));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert!(
        rejected > seeds / 2 && partial > seeds,
        "{rejected} rejected, {partial} partial answers"
    );
}

#[test]
fn a_typo_in_a_profile_changes_no_answer() {
    assert_typos_are_noticed("profile.yaml", if all_cases() { 600 } else { 80 });
}

#[test]
fn a_typo_in_a_namespaced_profile_changes_no_answer() {
    assert_typos_are_noticed("child.yaml", if all_cases() { 300 } else { 40 });
}
