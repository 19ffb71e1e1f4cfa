use cpcap_base::message::Message;

use crate::rules::yaml::select_problems;
use crate::rules::{DocumentView, FindingBuilder, Reporter};

rule! {
    name: "yaml/alias-bomb",
    summary: "YAML aliases expand beyond the limits of kubectl or the API server.",
    since: "0.1.0",
    origin: Input,
    severity: Error,
    check: Document(check),
    scope: Part,
}

fn check(view: &DocumentView<'_>, reporter: &mut Reporter<'_>) {
    for problem in select_problems(view, &RULE) {
        reporter.report(
            FindingBuilder::new(
                problem.span,
                "",
                Message::new("excessive alias expansion")
                    .append(": the document is too large to apply"),
            )
            .help(
                "write out the repeated parts, or generate the file with a tool, and use anchors \
                 only for small values",
            ),
        );
    }
}
