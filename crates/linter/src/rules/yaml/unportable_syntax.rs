use cpcap_base::yaml::ProblemKind;

use crate::rules::yaml::select_problems;
use crate::rules::yaml::syntax_error::find_stopping_tab;
use crate::rules::{DocumentView, FindingBuilder, Reporter, edit};

rule! {
    name: "yaml/unportable-syntax",
    summary: "The file uses YAML syntax that newer parsers accept but kubectl rejects.",
    since: "0.1.0",
    origin: Input,
    severity: Error,
    check: Document(check),
    scope: Part,
}

fn check(view: &DocumentView<'_>, reporter: &mut Reporter<'_>) {
    let stops_at_tab = view.document.problems.iter().any(|problem| match &problem.kind {
        ProblemKind::Syntax(reason) => find_stopping_tab(view, reason, problem.span).is_some(),
        _ => false,
    });
    for problem in select_problems(view, &RULE) {
        let ProblemKind::Unportable(construct) = problem.kind else {
            continue;
        };
        let raw = view.text.get(problem.span.range()).unwrap_or_default();
        // If a tab stopped the parser, `yaml/syntax-error` reports all tabs.
        if stops_at_tab && raw == "\t" {
            continue;
        }
        let message = format!(
            "kubectl rejects the document because of {construct}, although newer YAML parsers \
             accept this syntax"
        );
        let report = FindingBuilder::new(problem.span, "", message).help(help_for(raw));
        reporter.report(if raw == "\\/" {
            let edits = edit::replace_span(problem.span, "/");
            report.safe_fix("write the slash without the backslash", edits)
        } else {
            report
        });
    }
}

fn help_for(raw: &str) -> &'static str {
    match raw {
        "\\/" => "a slash needs no escape in YAML: write `/`",
        "\t" => {
            "indent with spaces; a block scalar that starts with a tab needs an indentation \
             indicator, as in `|2`"
        }
        "..." => "remove the line: there is no document yet that `...` could end",
        _ if raw.starts_with("\\u") => {
            "write the character itself, or one `\\U` escape with eight digits"
        }
        _ if raw.starts_with(['?', ':']) => "put the text in quotes",
        _ => {
            "write it in plain YAML: block style, quotes around unusual text, each key on one \
             line with its colon"
        }
    }
}
