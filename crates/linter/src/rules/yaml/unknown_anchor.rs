use std::collections::BTreeMap;

use cpcap_base::message::Message;
use cpcap_base::model::spelling::{near, unique_closest_match};
use cpcap_base::source::Span;
use cpcap_base::yaml::ProblemKind;

use crate::rules::yaml::select_problems;
use crate::rules::{DocumentView, FindingBuilder, Reporter, edit};

rule! {
    name: "yaml/unknown-anchor",
    summary: "An alias `*name` has no anchor `&name` before it in the same document.",
    since: "0.1.0",
    origin: Input,
    severity: Error,
    check: Document(check),
    scope: Part,
}

/// Maximum number of anchors searched for a suggestion; generated files may have thousands.
const CANDIDATES: usize = 100;

fn check(view: &DocumentView<'_>, reporter: &mut Reporter<'_>) {
    if view.document.problems.is_empty() {
        return;
    }
    let anchors: BTreeMap<&str, Span> = view
        .document
        .tree
        .ids()
        .filter_map(|id| view.document.tree.anchor(id))
        .map(|anchor| (anchor.name.as_str(), anchor.span))
        .collect();
    for problem in select_problems(view, &RULE) {
        let ProblemKind::UnknownAnchor(name) = &problem.kind else {
            continue;
        };
        let mut report = FindingBuilder::new(
            problem.span,
            "",
            Message::new(format!(
                "the alias `*{name}` has no anchor `&{name}` before it in this document"
            ))
            .append(": kubectl rejects the document"),
        );
        report = match (
            anchors.get(name.as_str()),
            near(name, anchors.keys().copied().take(CANDIDATES)),
        ) {
            (Some(later), _) => report
                .also(*later, "the anchor is defined here, after the alias")
                .help("move the anchor before its first alias"),
            (None, Some(intended)) => {
                let place = anchors.get(intended).copied().unwrap_or_default();
                let report = report
                    .also(place, "a similar anchor is defined here")
                    .help(format!("did you mean `*{intended}`?"));
                let is_literal = view.text.get(problem.span.range()) == Some(&*format!("*{name}"));
                let others = anchors.keys().copied().take(CANDIDATES);
                match unique_closest_match(name, others) {
                    Some(intended) if is_literal => report.unsafe_fix(
                        format!("write `*{intended}`"),
                        edit::replace_span(problem.span, format!("*{intended}")),
                    ),
                    _ => report,
                }
            }
            (None, None) => report.help(
                "define the anchor in the same document, or put the text in quotes if it is a \
                 string that starts with `*`",
            ),
        };
        reporter.report(report);
    }
}
