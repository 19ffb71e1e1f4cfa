use cpcap_base::message::Message;
use cpcap_base::yaml::ProblemKind;

use crate::rules::yaml::select_problems;
use crate::rules::{DocumentView, FindingBuilder, Reporter};

rule! {
    name: "yaml/bad-tag",
    summary: "An explicit tag such as `!!int` does not match its value.",
    since: "0.1.0",
    origin: Input,
    severity: Error,
    check: Document(check),
    scope: Part,
}

fn check(view: &DocumentView<'_>, reporter: &mut Reporter<'_>) {
    for problem in select_problems(view, &RULE) {
        let ProblemKind::Tag(name) = &problem.kind else {
            continue;
        };
        let raw = view.text.get(problem.span.range()).unwrap_or_default();
        let expected = match name.as_str() {
            "int" => "an integer",
            "bool" => "a boolean",
            "float" => "a number",
            "null" => "null",
            "timestamp" => "a timestamp",
            "binary" => "base64",
            _ => "of that type",
        };
        reporter.report(
            FindingBuilder::new(
                problem.span,
                "",
                Message::new(format!("the value is tagged `!!{name}` but is not {expected}"))
                    .append(": kubectl rejects the document"),
            )
            .value(raw)
            .help("remove the tag, or use a matching value; Kubernetes manifests rarely need tags"),
        );
    }
}
