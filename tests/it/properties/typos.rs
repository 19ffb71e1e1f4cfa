//! After a typo that `lint` rejects, each command gives the answers of the clean profile, or leaves
//! them out and names an error.

use std::collections::BTreeSet;
use std::convert::identity;

use regex::Regex;
use serde_json::Value;

use crate::common::recorded::count_seeds;
use crate::common::sweep::Sample;
use crate::common::{Dir, root};

const FILES: [&str; 3] = ["profile.yaml", "child.yaml", "shoots.yaml"];

/// Each line of their output is one answer, in so many fields. The rest are explanations.
const COMMANDS: [(&str, usize); 9] = [
    ("match profile.yaml child.yaml -m * -i * --quiet", usize::MAX),
    ("table profile.yaml child.yaml -f csv", usize::MAX),
    ("table profile.yaml child.yaml -f csv --by image", usize::MAX),
    ("table profile.yaml child.yaml -f csv --availability", usize::MAX),
    ("resolve shoots.yaml --with profile.yaml --with child.yaml -f csv", 16),
    (
        "maintain shoots.yaml --with profile.yaml --with child.yaml --until 2029-01-01 -f csv",
        usize::MAX,
    ),
    ("maintain profile.yaml child.yaml -f csv", 8),
    ("retire image linux 1.0.0 profile.yaml child.yaml shoots.yaml -f csv", usize::MAX),
    ("verbs child.yaml profile.yaml --quiet", usize::MAX),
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

/// Drops, adds or moves a dash, changes the indentation of a line or block, or repeats a key.
fn damage_structure(text: &str, random: &mut fastrand::Rng) -> String {
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    let start = lines.iter().position(|line| line == "spec:").unwrap() + 1;
    let index = random.usize(start..lines.len());
    let indentation = |line: &str| line.len() - line.trim_start_matches([' ', '-']).len();
    let set_dash = |line: &mut String, dash: &str| {
        let end = indentation(line);
        line.replace_range(end - 2..end, dash);
    };
    let depth = indentation(&lines[index]);
    let nested = lines[index + 1..].iter().take_while(|line| indentation(line) > depth).count();
    let end = index + 1 + if random.bool() { nested } else { 0 };
    let has_dash = lines[index].trim_start().starts_with('-');
    match random.u8(..6) {
        0 | 1 => set_dash(&mut lines[index], if has_dash { "  " } else { "- " }),
        2 if has_dash && index + 1 < lines.len() => {
            set_dash(&mut lines[index], "  ");
            set_dash(&mut lines[index + 1], "- ");
        }
        2 | 3 => lines[index..end].iter_mut().for_each(|line| drop(line.drain(..2))),
        4 => lines[index..end].iter_mut().for_each(|line| line.insert_str(0, "  ")),
        _ => {
            // The last value wins, and differs from the first.
            let mut copy = lines[index].replace("bios", "uefi").replace("false", "true");
            set_dash(&mut copy, "  ");
            lines.insert(index + 1 + nested, copy);
        }
    }
    lines.join("\n") + "\n"
}

type Mutation = fn(&str, &mut fastrand::Rng) -> String;

/// Returns the answers, and what the command printed on stderr.
fn ask(dir: &Dir, command: &str) -> (BTreeSet<String>, String) {
    let ran = dir.run(&command.split(' ').collect::<Vec<_>>());
    // `retire` keeps the row of a Shoot for which it has no answer.
    let lines = ran.stdout.lines().filter(|line| !line.ends_with(",unknown"));
    // `match` names the profile only if there are several.
    let answers = lines.map(|line| line.trim_start_matches("aws ").to_owned());
    (answers.collect(), ran.stderr)
}

/// A field that cannot be determined is empty.
fn agrees(answer: &str, clean: &str, fields: usize) -> bool {
    let mut pairs = answer.split(',').zip(clean.split(',')).take(fields);
    pairs.all(|(own, clean)| own == clean || own.is_empty())
}

/// `respell` is applied to every file before the typo.
fn assert_typos_are_noticed(
    file: &str,
    respell: fn(String) -> String,
    mutate: Mutation,
    seeds: u64,
) {
    let dir = Dir::new();
    let read = |name| {
        respell(std::fs::read_to_string(root().join("testdata/fixtures/typos").join(name)).unwrap())
    };
    for name in FILES {
        dir.write(name, read(name));
    }
    let clean = COMMANDS.map(|(command, _)| ask(&dir, command).0);
    assert!(clean[..7].iter().all(|answers| answers.len() > 2), "{clean:#?}");
    assert!(clean[7..].iter().all(|answers| answers.len() > 1), "{clean:#?}");
    let position = Regex::new(r"(profile|child)\.yaml:\d+").unwrap();
    let undecodable = Regex::new("cannot be (decoded|simulated)").unwrap();
    let mut rejected = 0;
    let mut partial = 0;
    let mut failures = Vec::new();
    let sample = Sample::one_in(4).select(0..seeds);
    let count = sample.len() as u64;
    for seed in sample {
        let text = mutate(&read(file), &mut fastrand::Rng::with_seed(seed));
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
        // A version or image with another valid name only lacks its provider images, which is an answer.
        let lacks_image = rules.iter().all(|rule| rule.starts_with("provider/unmapped-"));
        let is_renamed =
            text.split("providerConfig").next() != read(file).split("providerConfig").next();
        for ((command, fields), expected) in COMMANDS.iter().zip(&clean) {
            let (answers, stderr) = ask(&dir, command);
            let wrong = answers
                .iter()
                .find(|answer| !expected.iter().any(|clean| agrees(answer, clean, *fields)));
            let wrong = wrong.filter(|_| {
                !(lacks_image
                    && (is_renamed
                        || command.starts_with("maintain shoots")
                        || command.starts_with("retire")))
            });
            let is_explained = position.is_match(&stderr)
                || command.starts_with("retire") && undecodable.is_match(&stderr);
            if wrong.is_some() || answers != *expected && !is_explained {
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
        rejected > count / 2 && partial > count,
        "{rejected} rejected, {partial} partial answers"
    );
}

#[test]
fn a_typo_in_a_profile_changes_no_answer() {
    assert_typos_are_noticed("profile.yaml", identity, make_typo, count_seeds(80, 600));
}

#[test]
fn a_typo_in_a_namespaced_profile_changes_no_answer() {
    assert_typos_are_noticed("child.yaml", identity, make_typo, count_seeds(40, 300));
}

#[test]
fn damage_to_the_structure_of_a_profile_changes_no_answer() {
    let seeds = count_seeds(80, 600);
    assert_typos_are_noticed("profile.yaml", identity, damage_structure, seeds);
}

#[test]
fn damage_to_the_structure_of_a_namespaced_profile_changes_no_answer() {
    let seeds = count_seeds(40, 300);
    assert_typos_are_noticed("child.yaml", identity, damage_structure, seeds);
}

/// With one architecture, a version that loses its derived flavors is not an error in itself.
#[test]
fn a_typo_in_derived_flavors_changes_no_answer() {
    let derive_flavors = |text: String| {
        let flavors = Regex::new(r"(?m)^ {6}capabilityFlavors:\n( {6}[- ] .*\n)+").unwrap();
        let arm = Regex::new(r" +- capabilities:\n +architecture: \[arm64\]\n(.*\n){4}").unwrap();
        arm.replace(&flavors.replace_all(&text, ""), "")
            .replace(", arm64", "")
            .replace("arm64", "amd64")
    };
    assert_typos_are_noticed("profile.yaml", derive_flavors, make_typo, count_seeds(40, 300));
}
