use crate::linter::rules::yaml::select_problems;
use crate::linter::rules::{DocumentView, FindingBuilder, Reporter};

rule!(
    "yaml/too-deep",
    Input,
    Error,
    Document(check),
    "Lists and maps are nested more than 100 levels deep.",
    Part
);

fn check(view: &DocumentView<'_>, reporter: &mut Reporter<'_>) {
    for problem in select_problems(view, &RULE) {
        reporter.report(
            FindingBuilder::new(
                problem.span,
                "",
                "the document is nested more than 100 levels deep, so cpcap did not read the rest",
            )
            .help(
                "look for stray opening brackets, or for a bug in the tool that generated the file",
            ),
        );
    }
}
