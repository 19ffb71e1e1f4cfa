use std::collections::HashSet;

use cpcap_analysis::landscape::separators;
use cpcap_base::finding::Severity;
use cpcap_base::message::Message;
use cpcap_base::source::Span;
use cpcap_base::yaml::ProblemKind;

use crate::rules::yaml::select_problems;
use crate::rules::{DocumentView, FindingBuilder, Reporter};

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
        let is_first_key = problem.related.is_some_and(|first| begins_entry(view.text, first));
        let help = advise(shown, is_first_key && !view.document.json && !*random);
        let mut report = FindingBuilder::new(problem.span, "", message).help(help);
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

/// Reports a duplicate in the input of a renderer.
pub(crate) fn report_in_input(
    span: Span,
    key: &str,
    first: Span,
    lacks_dash: bool,
    keeps_first: bool,
) -> FindingBuilder {
    let dropped = if keeps_first { "second" } else { "first" };
    let message = Message::new(format!("this map has `{key}` twice"))
        .append(format!(", so the {dropped} one is dropped"));
    FindingBuilder::new(span, "", message)
        .severity(Severity::Warning)
        .also(first, "first defined here")
        .help(advise(key, lacks_dash))
}

fn advise(key: &str, may_lack_dash: bool) -> String {
    if may_lack_dash {
        format!("if this starts a new list entry, write `- {key}`; otherwise keep one of the two")
    } else {
        "correct the name if you meant another key; otherwise keep one of the two, or merge their values".to_owned()
    }
}
