use cpcap_base::message::Message;
use cpcap_base::yaml::ProblemKind;

use crate::rules::yaml::select_problems;
use crate::rules::{DocumentView, FindingBuilder, Reporter};

rule! {
    name: "yaml/bad-key",
    summary: "A key is null, a list, a map or an integer above 9223372036854775807.",
    since: "0.1.0",
    origin: Input,
    severity: Error,
    check: Document(check),
    scope: Part,
}

fn check(view: &DocumentView<'_>, reporter: &mut Reporter<'_>) {
    for problem in select_problems(view, &RULE) {
        let ProblemKind::Key(reason) = problem.kind else {
            continue;
        };
        let raw = view.text.get(problem.span.range()).unwrap_or_default();
        let help = if raw.starts_with(['{', '[']) {
            "keys must be strings; if this is a template marker such as `{{ … }}`, lint the \
             rendered output"
        } else if raw.is_empty() {
            "add the missing key before the colon"
        } else {
            "quote the key to make it a string"
        };
        reporter.report(
            FindingBuilder::new(
                problem.span,
                "",
                Message::new(reason).append(": kubectl rejects the document"),
            )
            .help(help),
        );
    }
}
