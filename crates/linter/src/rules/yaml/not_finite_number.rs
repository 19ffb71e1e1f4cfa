use crate::rules::yaml::select_problems;
use crate::rules::{DocumentView, FindingBuilder, Reporter, edit};

rule! {
    name: "yaml/not-finite-number",
    summary: "A value is `.inf` or `.nan`, which JSON cannot represent.",
    since: "0.1.0",
    origin: Input,
    severity: Error,
    check: Document(check),
    scope: Part,
}

fn check(view: &DocumentView<'_>, reporter: &mut Reporter<'_>) {
    for problem in select_problems(view, &RULE) {
        let raw = view.text.get(problem.span.range()).unwrap_or_default();
        let message = format!(
            "`{raw}` is a number that JSON cannot express, so kubectl cannot send the document"
        );
        let mut report = FindingBuilder::new(problem.span, "", message)
            .value(raw)
            .help("quote it if it is a string, or use a finite number");
        if !view.document.json {
            report = report
                .unsafe_fix("quote it", edit::replace_span(problem.span, format!("\"{raw}\"")));
        }
        reporter.report(report);
    }
}
