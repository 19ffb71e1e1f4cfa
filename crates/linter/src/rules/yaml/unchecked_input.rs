//! Decided by [`cpcap_analysis::probes`].

use cpcap_analysis::probes::MAX_RENDERS;
use cpcap_base::source::Span;

use crate::rules::{FindingBuilder, messages};

rule! {
    name: "yaml/unchecked-input",
    summary: "It was not determined whether a renderer loses something in Helm values or a Kustomize patch.",
    since: "1.8.0",
    origin: Input,
    severity: Note,
    verdict: Gap(UndeterminedValue),
    check: Apply,
}

/// `span` is the first of `count` places.
pub(crate) fn report(span: Span, count: usize) -> FindingBuilder {
    let subject = match count - 1 {
        0 => "this".to_owned(),
        others => format!("this and {}", messages::pluralize(others, "other place")),
    };
    let message = format!("{subject} may not be rendered as written, which was not checked");
    FindingBuilder::new(Span::at(span.range().start), "", message).help(format!(
        "cpcap renders a source at most {MAX_RENDERS} times to find out; correct its other findings, and run it again"
    ))
}
