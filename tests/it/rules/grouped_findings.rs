//! When text output groups findings, its help messages must match those of the individual findings
//! in JSON.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use crate::common::{Dir, files_below, run_at};
use serde_json::Value;

/// The number of copies of each example, enough to trigger grouping.
const COPIES: usize = 8;

/// The files and command-line arguments of a rule page's bad example.
type Example = (Vec<(String, String)>, Vec<String>);

fn example(page: &str) -> Option<Example> {
    let bad = page.split("\n## ").find(|part| part.starts_with("Bad"))?;
    let mut files = Vec::new();
    let mut lines = bad.lines();
    while let Some(line) = lines.next() {
        let Some(info) = line.strip_prefix("```").filter(|info| !info.is_empty()) else {
            continue;
        };
        let block: Vec<&str> = lines.by_ref().take_while(|line| *line != "```").collect();
        if let Some(command) = block[0].strip_prefix("$ cpcap lint ") {
            return Some((files, command.split(' ').map(str::to_owned).collect()));
        }
        let words: Vec<&str> = info.split(' ').collect();
        if words.iter().any(|word| word.contains('=') || *word == "latin-1") {
            return None;
        }
        let name =
            words.get(1).map_or_else(|| format!("bad.{}", words[0]), |name| (*name).to_owned());
        files.push((name, block.join("\n") + "\n"));
    }
    None
}

/// Copies an example with different names, swapping values that rules treat alike.
fn copy(text: &str, n: usize) -> String {
    let text = if n % 2 == 1 {
        text.replace("amd64", "\0").replace("arm64", "amd64").replace('\0', "arm64")
    } else {
        text.to_owned()
    };
    let text = if n % 4 > 1 { text.replace("gardenlinux", "suse-chost") } else { text };
    text.replace("1877.2.0", &format!("1877.{}.0", n + 2))
}

/// The number of findings for each rule and help message.
type Helps = BTreeMap<(String, String), usize>;

/// Counts the help messages in JSON output. As in text output, identical findings count once, and
/// consequences have no help.
fn count_json_helps(text: &str) -> Helps {
    let report: Value = serde_json::from_str(text).unwrap();
    let mut helps = Helps::new();
    let mut last = &Value::Null;
    for finding in report["findings"].as_array().unwrap() {
        if finding != last && finding.get("follows").is_none() {
            let help = finding["help"].as_str().unwrap_or_default();
            let key = (finding["rule"].as_str().unwrap().to_owned(), squeezed(help));
            *helps.entry(key).or_default() += 1;
        }
        last = finding;
    }
    helps
}

fn squeezed(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Counts the help messages in text output. Also counts, per rule, the findings whose help is
/// omitted because the group has several messages.
fn count_text_helps(text: &str) -> (Helps, BTreeMap<String, usize>) {
    let mut helps = Helps::new();
    let mut unnamed = BTreeMap::new();
    let mut rule = String::new();
    let mut help = String::new();
    let rule_of = |line: &str| {
        let line = line.split_once('[')?;
        ["error", "warning", "note"]
            .contains(&line.0)
            .then(|| line.1.split(']').next().unwrap().to_owned())
    };
    // The blocks of findings end with a blank line.
    for block in text.split("\n\n") {
        let Some(own) = rule_of(block.lines().next().unwrap_or_default()) else {
            continue;
        };
        rule.clone_from(&own);
        help.clear();
        let mut in_help = false;
        let mut more = Vec::new();
        for line in block.lines() {
            if let Some(text) = line.strip_prefix("  help: ") {
                text.clone_into(&mut help);
                in_help = true;
            } else if in_help && line.starts_with("        ") {
                help.push(' ');
                help.push_str(line);
            } else {
                in_help = false;
                more.push(line);
            }
        }
        let help = squeezed(&help);
        *helps.entry((rule.clone(), help.clone())).or_default() += 1;
        for line in more {
            let line = line.trim();
            let Some((number, rest)) = line.split_once(" more like this") else {
                continue;
            };
            let Ok(number) = number.parse::<usize>() else {
                continue;
            };
            let rest = rest.trim_end_matches(" (--max-findings 0 shows all)");
            if rest.starts_with(", with different help") {
                *unnamed.entry(rule.clone()).or_insert(0) += number;
                continue;
            }
            let output =
                rest.split_once(" help: ").map_or(help.clone(), |(_, help)| squeezed(help));
            *helps.entry((rule.clone(), output)).or_default() += number;
        }
    }
    (helps, unnamed)
}

#[test]
#[ignore = "slow sweep"]
fn group_help_applies_to_each_finding() {
    let mut problems = String::new();
    let mut groups = 0;
    let mut several = 0;
    for path in files_below("docs/rules") {
        let page = std::fs::read_to_string(&path).unwrap();
        let Some((files, flags)) = example(&page) else {
            continue;
        };
        let dir = Dir::new();
        let mut args = vec!["lint".to_owned()];
        let mut names = flags.iter();
        while let Some(flag) = names.next() {
            // Replace each path argument with the paths of its copies.
            match flag.as_str() {
                "--with" | "--old" => {
                    let name = names.next().unwrap();
                    for n in 0..COPIES {
                        args.extend([flag.clone(), format!("{n}/{name}")]);
                    }
                }
                "--max-findings" | "--format" => {
                    names.next();
                }
                name if files.iter().any(|(file, _)| file == name) => {
                    args.extend((0..COPIES).map(|n| format!("{n}/{name}")));
                }
                flag => args.push(flag.to_owned()),
            }
        }
        for n in 0..COPIES {
            for (name, text) in &files {
                dir.write(&format!("{n}/{name}"), copy(text, n));
            }
        }
        let args: Vec<&str> = args.iter().map(String::as_str).collect();
        let json = dir.run(&[&args[..], &["--format", "json"]].concat());
        let human = run_at(dir.path(), &args, "", &[], Some(10_000));
        let expected = count_json_helps(&json.stdout);
        let (output, mut unnamed) = count_text_helps(&human.stdout);
        groups += human.stdout.matches(" more like this").count();
        several +=
            human.stdout.matches("help: ").count() - human.stdout.matches("\n  help: ").count();
        several += human.stdout.matches("with different help").count();
        let name = path.display();
        for (key, number) in &output {
            let known = expected.get(key).copied().unwrap_or_default();
            if *number > known {
                writeln!(problems, "{name}: {number} times {key:?}, which {known} findings say")
                    .unwrap();
            }
        }
        for (key, number) in &expected {
            // The summary replaces the findings that only ask for more input.
            let is_gap = |line: &str| line.contains(" Not checked: ") && line.contains(&key.0);
            if human.stdout.lines().any(is_gap) && !human.stdout.contains(&format!("[{}]", key.0)) {
                continue;
            }
            let mut left = number - output.get(key).copied().unwrap_or_default().min(*number);
            let rule_findings = unnamed.entry(key.0.clone()).or_default();
            let taken = left.min(*rule_findings);
            *rule_findings -= taken;
            left -= taken;
            if left > 0 {
                writeln!(problems, "{name}: {left} findings with {key:?} are not shown").unwrap();
            }
        }
        for line in human.stdout.lines().filter(|line| line.contains("with different help")) {
            assert!(expected.len() > 1, "{name}: {line}");
        }
    }
    assert!(problems.is_empty(), "{problems}");
    assert!(groups > 100 && several > 10, "{groups} groups, {several} with other helps");
}
