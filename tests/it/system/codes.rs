//! Every name that a report prints can be looked up, with `explain` and in the manual.

use std::collections::BTreeSet;

use regex::Regex;

use crate::common::{Dir, files_below, golden, source_files};

#[test]
fn every_printed_name_has_an_explanation() {
    let mut names = BTreeSet::new();
    for (files, pattern) in [
        (source_files(), r#""((?:check|input)/[a-z-]+)""#),
        (files_below("testdata/cases"), r"(?m)^ {6,}(?:rule|risk): ([a-zA-Z/-]+)$"),
    ] {
        let pattern = Regex::new(pattern).unwrap();
        for file in files {
            let text = std::fs::read_to_string(file).unwrap_or_default();
            let markers = ["\"check/", "\"input/", " rule: ", " risk: "];
            for line in
                text.lines().filter(|line| markers.iter().any(|marker| line.contains(marker)))
            {
                names.extend(pattern.captures_iter(line).map(|found| found[1].to_owned()));
            }
        }
    }
    assert!(names.contains("input/partial-fleet") && names.contains("forcedUpgrade"));
    let dir = Dir::new();
    names.retain(|name| dir.run(&["explain", name]).exit.code() != 0);
    assert_eq!(names, BTreeSet::new());
}

#[test]
fn the_generated_page_has_every_risk_and_code() {
    let dir = Dir::new();
    let explain = |name: &str| dir.run(&["explain", name]).stdout;
    let mut page = "# Codes and risks\n\nGenerated from `cpcap explain`. Lint rules have [their own list](../rules.md). \
                    You can [accept a risk](../check.md#accept-a-risk) that is intended.\n".to_owned();
    for line in format!("{}\n{}", explain("risks"), explain("codes"))
        .lines()
        .filter(|line| !line.is_empty())
    {
        let Some((name, summary)) =
            line.strip_prefix("- `").and_then(|rest| rest.split_once("`: "))
        else {
            page += &format!("\n{}\n", line.replace("# ", "## "));
            continue;
        };
        let text = explain(name);
        let advice = text.split("\n\n").nth(3).unwrap_or("See the [list of risks](#risks).");
        page += &format!("\n### {name}\n\n{summary} {}\n", advice.trim());
    }
    golden("docs/reference/codes.md", &page);
}
