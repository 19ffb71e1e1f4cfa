use cpcap_base::message::Message;
use cpcap_base::source::Span;
use cpcap_base::yaml::{ProblemKind, YamlDocument};

use crate::rules::yaml::parser_messages::{self, SyntaxExplanation};
use crate::rules::yaml::select_problems;
use crate::rules::yaml::unclosed::{self, UnclosedDelimiter};
use crate::rules::{DocumentView, FindingBuilder, Reporter, edit};

rule! {
    name: "yaml/syntax-error",
    summary: "The file is not valid YAML or JSON.",
    since: "0.1.0",
    origin: Input,
    severity: Error,
    check: Document(check),
    scope: Part,
}

/// The reason for giving up on a document that kubectl accepts.
const GAVE_UP: &str = "too much of this document uses YAML that only kubectl's reader accepts";

fn check(view: &DocumentView<'_>, reporter: &mut Reporter<'_>) {
    for problem in select_problems(view, &RULE) {
        let offset = problem.span.start as usize;
        let (before, line) = split_at_offset(view.text, offset);
        let rest = &view.text[before.len()..];
        let report = match &problem.kind {
            ProblemKind::Syntax(reason) => {
                let (clause, help) = parser_messages::explain_yaml_error(reason, before, line);
                let tab = find_stopping_tab(view, reason, problem.span);
                // Report the other tabs as the same error, even those that other parsers accept.
                for other in
                    find_rejected_tabs(view).filter(|other| tab.is_some_and(|tab| tab != *other))
                {
                    let message = format!("{clause} here, too");
                    reporter.report(FindingBuilder::new(other, "", message).help(help));
                }
                if let Some(UnclosedDelimiter { span, reason: (clause, help), end }) =
                    unclosed::find_in_yaml(reason, view.text, offset)
                {
                    let message =
                        Message::new(clause).append("; cpcap read only a part of the document");
                    reporter.report(
                        FindingBuilder::new(span, "", message)
                            .help(help)
                            .also(widen_to_word(problem.span, before, line), end),
                    );
                    continue;
                }
                let (span, (clause, help)) = locate_error(view, reason, problem.span);
                FindingBuilder::new(
                    span,
                    "",
                    Message::new(clause).append("; cpcap read the document only up to here"),
                )
                .help(help)
            }
            ProblemKind::GaveUp => {
                let message = format!("{GAVE_UP}: cpcap read it only up to here");
                let help = "use standard YAML, for example a space before the `#` of each comment";
                FindingBuilder::new(widen_to_word(problem.span, before, line), "", message)
                    .help(help)
            }
            ProblemKind::JsonSyntax(reason) => {
                let (clause, help) =
                    parser_messages::explain_json_error(reason, before, rest.chars().next());
                let message = format!(
                    "{clause}: a file that starts with `{{` is parsed as JSON, and kubectl \
                     rejects the document"
                );
                let mut report =
                    FindingBuilder::new(widen_to_word(problem.span, before, line), "", message)
                        .help(help);
                if let Some(bracket) = unclosed::find_in_json(reason, view.text, offset) {
                    report = report.also(bracket, "this bracket is open");
                }
                if let Some(kept) = before.trim_end().strip_suffix(',')
                    && line.starts_with(['}', ']'])
                {
                    let comma = Span::new(kept.len(), kept.len() + 1);
                    report = report.safe_fix("remove the comma", edit::replace_span(comma, ""));
                }
                match problem.related {
                    // A YAML error on the same line has the same cause.
                    Some(yaml)
                        if rest
                            .get(..(yaml.start.saturating_sub(problem.span.start)) as usize)
                            .is_some_and(|text| text.contains('\n')) =>
                    {
                        report.also(yaml, "and this is not valid YAML either")
                    }
                    _ => report,
                }
            }
            _ => continue,
        };
        reporter.report(report);
    }
}

/// Returns the location and explanation of a syntax error.
fn locate_error(
    view: &DocumentView<'_>,
    parser_message: &str,
    error_span: Span,
) -> (Span, SyntaxExplanation) {
    let offset = error_span.start as usize;
    let (before, line) = split_at_offset(view.text, offset);
    let reason = parser_messages::explain_yaml_error(parser_message, before, line);
    if let Some(tab) = find_stopping_tab(view, parser_message, error_span) {
        return (tab, reason);
    }
    parser_messages::find_obvious_cause(view.text, offset)
        .unwrap_or((widen_to_word(error_span, before, line), reason))
}

/// Returns the text before an offset, and the rest of its line.
fn split_at_offset(text: &str, offset: usize) -> (&str, &str) {
    let (before, rest) = text.split_at_checked(offset).unwrap_or((text, ""));
    (before, rest.lines().next().unwrap_or_default())
}

/// Returns where and why parsing stopped, or `None` if the document is complete.
pub fn parse_failure(document: &YamlDocument<'_>, text: &str) -> Option<(Span, String)> {
    let view = DocumentView { document, text, template: None, templated: false };
    document.problems.iter().find_map(|problem| {
        let offset = problem.span.start as usize;
        let (before, line) = split_at_offset(text, offset);
        let word = widen_to_word(problem.span, before, line);
        Some(match &problem.kind {
            ProblemKind::Syntax(reason) => match unclosed::find_in_yaml(reason, text, offset) {
                Some(opened) => (word, opened.reason.0),
                None => {
                    let (span, (clause, _)) = locate_error(&view, reason, problem.span);
                    (span, clause)
                }
            },
            ProblemKind::GaveUp => (word, GAVE_UP.to_owned()),
            ProblemKind::JsonSyntax(reason) => {
                let (clause, _) = parser_messages::explain_json_error(
                    reason,
                    before,
                    text[before.len()..].chars().next(),
                );
                (word, clause)
            }
            _ => return None,
        })
    })
}

/// The tab that stopped the parser, if any. `yaml/unportable-syntax` then skips all tabs.
pub(super) fn find_stopping_tab(
    view: &DocumentView<'_>,
    reason: &str,
    error_span: Span,
) -> Option<Span> {
    find_rejected_tabs(view).find(|tab| reason.contains("tab") && tab.end >= error_span.start)
}

/// The tabs that kubectl rejects.
fn find_rejected_tabs<'v>(view: &'v DocumentView<'_>) -> impl Iterator<Item = Span> + 'v {
    let problems = view.document.problems.iter().filter(|problem| {
        matches!(problem.kind, ProblemKind::Unportable(_))
            && view.text.get(problem.span.range()) == Some("\t")
    });
    problems.map(|problem| problem.span)
}

/// Widens the parser's position to the word that starts there, or to the last word before the end.
fn widen_to_word(point: Span, before: &str, line: &str) -> Span {
    let offset = point.start as usize;
    let word = line.find(|c: char| c.is_whitespace()).unwrap_or(line.len());
    if word > 0 {
        return Span::new(offset, offset + word);
    }
    let end = before.trim_end().len();
    let start = before[..end]
        .char_indices()
        .rev()
        .find(|(_, c)| c.is_whitespace())
        .map_or(0, |(blank, c)| blank + c.len_utf8());
    // Keep a position that precedes spaces in the middle of a line.
    if before[end..].contains(['\n', '\r']) || line.is_empty() {
        Span::new(start, end)
    } else {
        point
    }
}
