use crate::rules::yaml::select_problems;
use crate::rules::{DocumentView, FindingBuilder, Reporter};

rule! {
    name: "yaml/too-deep",
    summary: "Lists and maps are nested more than 100 levels deep.",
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
                "the document is nested more than 100 levels deep, so cpcap did not read the rest",
            )
            .help(
                "look for stray opening brackets, or for a bug in the tool that generated the file",
            ),
        );
    }
}
