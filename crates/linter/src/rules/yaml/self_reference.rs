use cpcap_base::message::Message;
use cpcap_base::yaml::ProblemKind;

use crate::rules::yaml::select_problems;
use crate::rules::{DocumentView, FindingBuilder, Reporter};

rule! {
    name: "yaml/self-reference",
    summary: "A value contains itself through an alias.",
    since: "0.1.0",
    origin: Input,
    severity: Error,
    check: Document(check),
    scope: Part,
}

fn check(view: &DocumentView<'_>, reporter: &mut Reporter<'_>) {
    for problem in select_problems(view, &RULE) {
        let ProblemKind::SelfReference(name) = &problem.kind else {
            continue;
        };
        let report = FindingBuilder::new(
            problem.span,
            "",
            Message::new(format!(
                "the alias `*{name}` is inside its own anchor `&{name}`, so the value would \
                 contain itself"
            ))
            .append(": kubectl rejects the document"),
        )
        .help("write out the inner value, or move the anchor to the part that you want to repeat");
        reporter.report(report.maybe_also(problem.related, "the anchor is defined here"));
    }
}
