use cpcap_base::message::Message;
use cpcap_base::source::Span;

use crate::rules::yaml::select_problems;
use crate::rules::{DocumentView, FindingBuilder, Reporter, edit};

rule! {
    name: "yaml/directive",
    summary: "The file contains a `%YAML` or `%TAG` directive.",
    since: "0.1.0",
    origin: Input,
    severity: Error,
    check: Document(check),
    scope: Part,
}

fn check(view: &DocumentView<'_>, reporter: &mut Reporter<'_>) {
    for problem in select_problems(view, &RULE) {
        let line = view.text.get(problem.span.range()).unwrap_or_default();
        let word = line.split_whitespace().next().unwrap_or("%");
        let mut report = FindingBuilder::new(
            problem.span,
            "",
            Message::new(format!("`{word}` directives are not supported"))
                .append(": kubectl splits the file at `---` before parsing it"),
        )
        .help("remove the line: Kubernetes manifests need no directives");
        if word == "%YAML" {
            let end = problem.span.end as usize + line_end(view.text, problem.span.end as usize);
            report = report.safe_fix(
                "remove the directive",
                edit::replace_span(Span::new(problem.span.start as usize, end), ""),
            );
        }
        reporter.report(report);
    }
}

/// The length of the line ending at an offset.
fn line_end(text: &str, offset: usize) -> usize {
    let rest = text.get(offset..).unwrap_or_default();
    if rest.starts_with("\r\n") { 2 } else { usize::from(rest.starts_with(['\n', '\r'])) }
}
