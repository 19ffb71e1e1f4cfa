use crate::linter::rules::yaml::select_problems;
use crate::linter::rules::{DocumentView, FindingBuilder, Reporter};

rule!(
    "yaml/alias-bomb",
    Input,
    Error,
    Document(check),
    "YAML aliases expand beyond kubectl's limit.",
    Part
);

fn check(view: &DocumentView<'_>, reporter: &mut Reporter<'_>) {
    for problem in select_problems(view, &RULE) {
        reporter.report(
            FindingBuilder::new(
                problem.span,
                "",
                "excessive alias expansion: kubectl rejects the document",
            )
            .help(
                "write out the repeated parts, or generate the file with a tool, and use anchors \
                 only for small values",
            ),
        );
    }
}
