use cpcap_base::message::Message;
use cpcap_base::source::Span;
use cpcap_base::text::detect_newline;

use crate::rules::yaml::select_problems;
use crate::rules::{DocumentView, FindingBuilder, Reporter, edit};

rule! {
    name: "yaml/bad-separator",
    summary: "A document separator `---` is followed by text other than a comment.",
    since: "0.1.0",
    origin: Input,
    severity: Error,
    check: Document(check),
    scope: Part,
}

fn check(view: &DocumentView<'_>, reporter: &mut Reporter<'_>) {
    for problem in select_problems(view, &RULE) {
        let line = view.text.get(problem.span.range()).unwrap_or_default();
        let rest = line.trim_start_matches('-');
        let mut report = FindingBuilder::new(
            problem.span,
            "",
            Message::new("only a comment may follow `---`")
                .append(": kubectl stops reading here and does not apply the preceding document"),
        )
        .help("write exactly three dashes, and move any content to the next line");
        let dashes = problem.span.start as usize + line.len() - rest.len();
        let content = dashes + rest.len() - rest.trim_start().len();
        if rest.is_empty() {
            report = report.safe_fix("write three dashes", edit::replace_span(problem.span, "---"));
        } else if content > dashes && line.starts_with("--- ") {
            let edits = edit::replace_span(Span::new(dashes, content), detect_newline(view.text));
            report = report.safe_fix("move the content to its own line", edits);
        }
        reporter.report(report);
    }
}
