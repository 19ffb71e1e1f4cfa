//! Every format of one run has the same findings and counts, on generated changes.

use std::collections::{BTreeMap, BTreeSet};

use fastrand::Rng;
use regex::Regex;
use serde_json::Value;

use super::{commit, fixture};
use crate::common::Dir;

const SEEDS: u64 = 40;

/// Replacements in the profile that lead to errors, risks, warnings and routine changes.
const PROFILE_EDITS: [(&str, &str); 11] = [
    ("    - {version: 1.32.9}\n", ""),
    ("    - {version: 1.33.4}\n", ""),
    ("{version: 1.31.7}", "{version: 1.31.7, expirationDate: \"2026-12-01T00:00:00Z\"}"),
    ("{version: 1.32.9}", "{version: 1.32.9, expirationDate: \"2027-06-01T00:00:00Z\"}"),
    ("values: [uefi, bios]", "values: [bios, uefi]"),
    ("  - {name: m4.large, cpu: \"2\", gpu: \"0\", memory: 8Gi}\n", ""),
    ("  - {name: gp3, class: standard}\n", ""),
    ("    - {name: eu-west-1a}\n", ""),
    ("ami-0000002a", "ami-0000002c"),
    ("{name: eu-west-1, ami: ami-0000001a}", "{name: us-east-1, ami: ami-0000001a}"),
    ("  type: aws\n", "  type: aws\n  seedSelector: {matchLabels: {tier: a}}\n"),
];

/// Replacements in the first Shoot.
const SHOOT_EDITS: [(&str, &str); 3] = [
    ("size: 50Gi", "size: lots"),
    ("name: aws}", "name: missing}"),
    ("  region:", "  purpose: production\n  region:"),
];

const POLICIES: [&str; 3] = [
    "",
    "check: {fail-on: [forcedUpgrade, updatesBlocked]}\n",
    "check: {accept: [{risk: unavailable, reason: Planned.}]}\n",
];

/// Creates a repository with some Shoots, and an uncommitted change.
fn generate(rng: &mut Rng) -> Dir {
    let mut profile = fixture("profile.yaml");
    let dir =
        Dir::with(&[("profile.yaml", &profile), (".cpcap.yaml", rng.choice(POLICIES).unwrap())]);
    let mut first = String::new();
    for number in (0..rng.usize(0..7)).rev() {
        first = fixture("shoot.yaml")
            .replace("name: web", &format!("name: web{number}"))
            .replace("1.32.9", rng.choice(["1.33.4", "1.32.9", "1.31.7"]).unwrap())
            .replace("m5.large", rng.choice(["m5.large", "m4.large"]).unwrap())
            .replace("2.0.0", rng.choice(["2.0.0", "1.0.0"]).unwrap());
        dir.write(&format!("web{number}.yaml"), &first);
    }
    commit(&dir);
    for _ in 0..rng.usize(1..4) {
        let (from, to) = rng.choice(PROFILE_EDITS).unwrap();
        profile = profile.replacen(from, to, 1);
    }
    dir.write("profile.yaml", profile);
    if !first.is_empty() && rng.u8(..3) == 0 {
        let (from, to) = rng.choice(SHOOT_EDITS).unwrap();
        dir.write("web0.yaml", first.replacen(from, to, 1));
    }
    dir
}

fn sorted<T: Ord>(items: impl Iterator<Item = T>) -> Vec<T> {
    let mut items: Vec<T> = items.collect();
    items.sort();
    items
}

fn text(value: &Value) -> String {
    value.as_str().unwrap().to_owned()
}

/// Returns the rule of each finding in a line-based format, and whether it is an error.
fn listed(output: &str, pattern: &str) -> Vec<(String, bool)> {
    let pattern = Regex::new(pattern).unwrap();
    let finding = pattern.captures_iter(output);
    sorted(finding.map(|finding| (finding["rule"].to_owned(), &finding["level"] == "error")))
}

fn assert_same_annotations(findings: &[Value], read: &dyn Fn(&str) -> String, context: &str) {
    let expected =
        sorted(findings.iter().map(|finding| (text(&finding["rule"]), finding["fails"] == true)));
    let sarif: Value = serde_json::from_str(&read("sarif")).unwrap();
    let results = sarif["runs"][0]["results"]
        .as_array()
        .unwrap()
        .iter()
        .map(|result| (text(&result["ruleId"]), result["level"] == "error"));
    assert_eq!(sorted(results), expected, "{context}");
    let gitlab: Vec<Value> = serde_json::from_str(&read("gitlab")).unwrap();
    let issues =
        gitlab.iter().map(|issue| (text(&issue["check_name"]), issue["severity"] == "major"));
    assert_eq!(sorted(issues), expected, "{context}");
    let github = listed(&read("github"), r"(?m)^::(?<level>\w+) title=cpcap \((?<rule>[^)]+)\)");
    assert_eq!(github, expected, "{context}");
    let compact = listed(&read("compact"), r"(?m)^\S+ (?<level>\w+)\[(?<rule>[^\]]+)\]");
    assert_eq!(compact, expected, "{context}");
    let failing = expected.iter().filter(|(_, fails)| *fails).count();
    assert_eq!(read("junit").matches("<failure ").count(), failing, "{context}");
}

/// Compares the headline and the entries of an expanded report with the JSON output.
fn assert_same_report(json: &Value, report: &str, context: &str) {
    let findings = json["findings"].as_array().unwrap();
    let report = report.split_whitespace().collect::<Vec<_>>().join(" ");
    let letters = |text: &str| text.replace(|c: char| !c.is_alphanumeric(), "");
    let headline = text(&json["headline"]);
    assert!(letters(&report).contains(&letters(&headline)), "{context}\n{report}");
    assert_eq!(
        headline.starts_with("Failed: "),
        findings.iter().any(|finding| finding["fails"] == true),
        "{context}"
    );

    // The first line can end its count of accepted risks with a colon.
    let report = report.replace("accepted risk: ", "");
    let mut names = Vec::new();
    let label = Regex::new(r" (?:rule: (\S+/[\w-]+)|risk: (\w+(?:, \w+)*))").unwrap();
    for finding in label.captures_iter(&report) {
        let list = finding.get(1).or(finding.get(2)).unwrap().as_str();
        names.extend(list.split(", ").map(str::to_owned));
    }
    let expected = findings.iter().filter_map(|finding| {
        let rule = finding["rule"].as_str().filter(|rule| !rule.starts_with("check/"));
        finding["risk"].as_str().or(rule).map(str::to_owned)
    });
    assert_eq!(sorted(names.into_iter()), sorted(expected), "{context}\n{report}");
}

/// Returns the text of a page, without its embedded data.
fn page_text(page: &str) -> String {
    let markup = Regex::new(r"(?s)<script.*?</script>|<style.*?</style>|<[^>]*>").unwrap();
    markup.replace_all(page, " ").into_owned()
}

/// Returns the affected Shoots by the category and name of their risk.
fn risks(findings: &[Value]) -> BTreeMap<(String, String), BTreeSet<String>> {
    let mut risks: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
    for finding in findings.iter().filter(|finding| finding["risk"].is_string()) {
        let shoots = finding["shoots"].as_array().into_iter().flatten().map(text);
        let key = (text(&finding["category"]), text(&finding["risk"]));
        risks.entry(key).or_default().extend(shoots);
    }
    risks
}

#[test]
#[ignore = "slow sweep"]
fn formats_and_commands_agree() {
    let mut categories = BTreeSet::new();
    for seed in 0..SEEDS {
        let dir = generate(&mut Rng::with_seed(seed));
        let out = Dir::new();
        let formats = ["json", "sarif", "gitlab", "github", "compact", "junit", "markdown", "html"];
        let files =
            formats.map(|format| format!("-f{format}={}", out.path().join(format).display()));
        let mut args = vec!["check", "--base", "main", "--expand", "-fhuman"];
        args.extend(files.iter().map(String::as_str));
        let ran = dir.run(&args);
        let context = format!("seed {seed}\n{}{}", ran.stdout, ran.stderr);
        let read = |format: &str| std::fs::read_to_string(out.path().join(format)).expect(&context);
        let json: Value = serde_json::from_str(&read("json")).unwrap();
        let findings = json["findings"].as_array().unwrap();
        categories.extend(findings.iter().map(|finding| text(&finding["category"])));

        let fails = findings.iter().any(|finding| finding["fails"] == true);
        assert_eq!(ran.exit.code(), u8::from(fails), "{context}");
        assert_eq!(json["verdict"] != "passed", fails, "{context}");
        assert_same_annotations(findings, &read, &context);
        for report in [ran.stdout.clone(), read("markdown"), page_text(&read("html"))] {
            assert_same_report(&json, &report, &context);
        }

        let diff = dir.run(&["diff", "--git", "main", "-f", "json"]);
        let diff: Value = serde_json::from_str(&diff.stdout).expect(&context);
        assert_eq!(risks(diff["findings"].as_array().unwrap()), risks(findings), "{context}");
    }
    for category in ["error", "risk", "unknown", "accepted", "warning"] {
        assert!(categories.contains(category), "no change has a finding of category {category}");
    }
}

#[test]
fn the_page_shows_a_diff_as_text() {
    let shoot = fixture("shoot.yaml");
    let dir = Dir::with(&[("profile.yaml", &fixture("profile.yaml")), ("web.yaml", &shoot)]);
    commit(&dir);
    let extension = "  extensions: [{type: a<b>, providerConfig: {note: own, apiKey: hunter2}}]\n";
    dir.write("web.yaml", shoot.replacen("  region:", &format!("{extension}  region:"), 1));
    let page = dir.run(&["check", "--base", "main", "--format", "html"]).stdout;
    let diff = "<pre class=\"value-diff\"><ins>+ providerConfig:</ins>\n\
                <ins>+   apiKey: (hidden)</ins>\n\
                <ins>+   note: (hidden)</ins>\n\
                <ins>+ type: a&lt;b&gt;</ins>\n</pre>";
    assert!(page.contains(diff), "{page}");
    assert!(page.contains("1 changed since main"), "{page}");
    assert!(!page.contains("hunter2"), "{page}");
}
