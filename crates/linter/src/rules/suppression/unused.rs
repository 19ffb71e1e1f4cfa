use cpcap_base::finding::Edit;
use cpcap_base::source::Span;

use crate::rules::suggestions::{did_you_mean, selectors};
use crate::rules::{FindingBuilder, Reporter, SuppressionView};
use crate::suppress::{SelectorState, SuppressionScope, SuppressionSelector};

rule! {
    name: "suppression/unused",
    summary: "A suppression matches no finding, or refers to an unknown rule.",
    since: "0.1.0",
    origin: Input,
    severity: Warning,
    verdict: Remark,
    role: Unused,
    check: Silence(check),
    scope: Part,
}

fn check(view: &SuppressionView<'_>, reporter: &mut Reporter<'_>) {
    let suppression = view.silence;
    let is_unused = |selector: &&SuppressionSelector| {
        matches!(selector.state, SelectorState::Unused | SelectorState::Unknown)
    };
    // A misspelled name may stand for a suppression that is needed.
    let are_all_unused =
        suppression.selectors.iter().all(|selector| selector.state == SelectorState::Unused);
    for selector in suppression.selectors.iter().filter(is_unused) {
        let name = &selector.text;
        let report = if selector.state == SelectorState::Unknown {
            let help = did_you_mean(name, selectors())
                .unwrap_or_else(|| "`cpcap rules` lists the rules".to_owned());
            FindingBuilder::new(
                selector.span,
                "",
                format!("there is no rule or group `{name}`, so nothing is suppressed"),
            )
            .help(help)
        } else {
            let place = match suppression.reach {
                SuppressionScope::Line(_) if suppression.alone => "on the line below",
                SuppressionScope::Line(_) => "on this line",
                SuppressionScope::File => "in this file",
                SuppressionScope::Object { .. } => "for this object",
            };
            let message = format!(
                "`{name}` reports nothing {place}: the suppression is unused and would hide a \
                 future finding"
            );
            let report = FindingBuilder::new(selector.span, "", message);
            let comment = !matches!(suppression.reach, SuppressionScope::Object { .. });
            if comment && are_all_unused {
                report
                    .help("remove the comment")
                    .safe_fix("remove the comment", vec![remove_comment(view)])
            } else {
                report.help(format!("remove `{name}` from the list"))
            }
        };
        reporter.report(report);
    }
}

/// Builds the edit that removes the comment with its leading whitespace, or its whole line if it is
/// alone.
fn remove_comment(view: &SuppressionView<'_>) -> Edit {
    let source = view.source;
    let span = view.silence.place.span;
    let line = source.line_index(span.start);
    let line_start = source.line_span(line).start as usize;
    let before = source.text().get(line_start..span.start as usize).unwrap_or_default();
    let next = source.line_starts().get(line + 1).copied().unwrap_or(span.end);
    let span = if before.trim_start_matches('\u{feff}').trim().is_empty() {
        Span::new(line_start + if before.starts_with('\u{feff}') { 3 } else { 0 }, next as usize)
    } else {
        Span::new(line_start + before.trim_end().len(), span.end as usize)
    };
    Edit { span, text: String::new() }
}
