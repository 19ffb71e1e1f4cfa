use std::collections::HashSet;

use crate::analysis::landscape::separators;
use crate::base::message::Message;
use crate::base::source::Span;
use crate::base::yaml::ProblemKind;
use crate::linter::rules::yaml::select_problems;
use crate::linter::rules::{DocumentView, FindingBuilder, Reporter};

rule! {
    name: "yaml/duplicate-key",
    summary: "A map contains a duplicate key.",
    since: "0.1.0",
    origin: Input,
    severity: Error,
    invalidates: DroppedValue,
    check: Document(check),
    scope: Part,
}

fn check(view: &DocumentView<'_>, reporter: &mut Reporter<'_>) {
    let manifests = separators::unseparated_manifests(view.document, view.text);
    let merged: HashSet<Span> =
        manifests.iter().flat_map(|manifest| &manifest.repeats).copied().collect();
    for problem in select_problems(view, &RULE) {
        let ProblemKind::DuplicateKey { key, random } = &problem.kind else {
            continue;
        };
        // Duplicates caused by a missing `---` are reported once, by `yaml/missing-separator`.
        if merged.contains(&problem.span) {
            continue;
        }
        let shown = view.text.get(problem.span.range()).unwrap_or(key);
        let message = if *random {
            Message::new(format!("`{shown}` and an earlier key both mean `{key}`"))
                .append(": the API server gets one of the two values at random")
        } else if view.document.json {
            Message::new(format!("this object has `{key}` twice"))
                .append(": the API server rejects JSON with duplicate fields")
        } else {
            Message::new(format!("this map has `{key}` twice"))
                .append(", so the first one is dropped")
        };
        let mut report = FindingBuilder::new(problem.span, "", message);
        report = match problem
            .related
            .filter(|first| !view.document.json && begins_entry(view.text, *first))
        {
            Some(_) if !*random => report.help(format!(
                "if this starts a new list entry, write `- {shown}`; otherwise keep one of the two"
            )),
            _ => report.help("keep one of the two, or merge their values by hand"),
        };
        if let Some(first) = problem.related {
            report = report.also(first, "first defined here");
        }
        reporter.report(report);
    }
}

/// Whether the key directly follows the dash of a list entry.
fn begins_entry(text: &str, key: Span) -> bool {
    let before = text.get(..key.start as usize).unwrap_or_default();
    before
        .rsplit(['\n', '\r'])
        .next()
        .is_some_and(|line| line.trim_end().ends_with('-') && line.ends_with(' '))
}
