//! Renders lint findings as HTML, with source excerpts and links to the rule documentation.

use std::collections::HashMap;

use cpcap_analysis::messages::pluralize;
use cpcap_base::finding::{Finding, Severity};
use cpcap_base::manual::rule_url;
use cpcap_base::sanitize::escape_prose;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Sources;
use cpcap_linter::lint::FilteredCounts;
use maud::{Markup, html};

use crate::TerminalOptions;
use crate::excerpt::ExcerptRenderer;
use crate::findings::{
    FoldedFinding, fold_consequences, format_counts, group_similar, partition_labels,
};
use crate::html::render_message;

/// The maximum number of findings on a page.
const MAX_FINDINGS: usize = 500;
/// The maximum number of findings below their cause.
const MAX_CONSEQUENCES: usize = 20;
/// The width of an excerpt, in columns.
const WIDTH: usize = 100;

/// Lists findings, most severe first. `hidden` counts the suppressed and filtered ones.
pub(super) fn render_findings(
    findings: &[&Finding],
    hidden: FilteredCounts,
    sources: &Sources,
) -> Markup {
    if findings.is_empty() {
        return match &describe_hidden(hidden)[..] {
            [] => html! { p { "No findings." } },
            notes => html! { p { "Not shown: " (notes.join(", ")) "." } },
        };
    }
    let mut folded = fold_consequences(findings.iter().copied());
    folded.stable_sort_by_key(|finding| std::cmp::Reverse(finding.severity()));
    let omitted = folded.split_off(folded.len().min(MAX_FINDINGS)).len();
    let by_cause: HashMap<_, _> =
        folded.iter().map(|finding| (std::ptr::from_ref(finding.cause), finding)).collect();
    let look_up = |finding: &Finding| by_cause[&std::ptr::from_ref(finding)];
    let mut shown: Vec<&Finding> = folded.iter().map(|finding| finding.cause).collect();
    // The API server reports some errors twice on update. Show them once.
    shown.dedup();
    let options = TerminalOptions { width: WIDTH, color: false };
    let mut renderer = ExcerptRenderer::new(sources, options);
    let groups = group_similar(&shown, |_| false);
    html! {
        ul.findings {
            @for group in &groups {
                li {
                    (render_cause(look_up(group.first), sources, &mut renderer))
                    @if !group.others.is_empty() {
                        details {
                            summary { (group.others.len()) " more like this" }
                            ul.findings {
                                @for other in &group.others {
                                    li { (render_cause(look_up(other), sources, &mut renderer)) }
                                }
                            }
                        }
                    }
                }
            }
        }
        @if omitted > 0 {
            p { (omitted) " more not shown; " code { "cpcap lint" } " shows all" }
        }
    }
}

/// Renders a finding with its consequences, which are collapsed.
fn render_cause(
    folded: &FoldedFinding<'_>,
    sources: &Sources,
    renderer: &mut ExcerptRenderer<'_>,
) -> Markup {
    let omitted = folded.consequences.len().saturating_sub(MAX_CONSEQUENCES);
    html! {
        (render_finding(folded.cause, sources, renderer))
        @if let Some(cause) = &folded.cause.cause {
            @let location = sources.place_of(cause.place);
            p.in1 { "this follows from " (cause.rule) " at " (escape_prose(&location)) }
        }
        @if let Some(summary) = folded.describe_consequences() {
            details {
                summary { (escape_prose(&summary)) }
                ul.findings {
                    @for finding in folded.consequences.iter().take(MAX_CONSEQUENCES) {
                        li { (render_finding(finding, sources, renderer)) }
                    }
                }
                @if omitted > 0 { p { (omitted) " more not shown" } }
            }
        }
    }
}

fn render_finding(
    finding: &Finding,
    sources: &Sources,
    renderer: &mut ExcerptRenderer<'_>,
) -> Markup {
    let (labels, far) = partition_labels(finding, sources);
    let field = finding.field.to_string();
    html! {
        p {
            strong class=(severity_classes(finding.severity)) { (finding.severity.as_str()) }
            " "
            @if !field.is_empty() { code { (escape_prose(&field)) } ": " }
            (render_message(&finding.display_message()))
        }
        @if let Some(lines) = renderer.render_lines(finding.place, &labels) {
            pre.scroll tabindex="0" { (lines) }
        }
        @for label in far {
            details.in1 {
                summary { (render_message(&label.text)) }
                @if let Some(lines) = renderer.render_lines(label.place, &[]) {
                    pre.scroll tabindex="0" { (lines) }
                }
            }
        }
        @if let Some(help) = &finding.help { p.in1 { "help: " (render_message(help)) } }
        p.in1.dim { (link_rule(finding.rule)) }
    }
}

/// Links to a rule's documentation, or shows the command that prints it.
fn link_rule(name: &str) -> Markup {
    match rule_url(name) {
        Some(url) => html! { a href=(url) { (name) } },
        None => html! { code { "cpcap explain " (name) } },
    }
}

fn severity_classes(severity: Severity) -> &'static str {
    match severity {
        Severity::Error => "bold red",
        Severity::Warning => "bold yellow",
        Severity::Note => "bold cyan",
    }
}

/// Describes the findings that are not listed, such as `3 findings suppressed`.
pub(super) fn describe_hidden(hidden: FilteredCounts) -> Vec<String> {
    [(hidden.silenced, "suppressed"), (hidden.not_shown, "of lower severity (use --level note)")]
        .into_iter()
        .filter(|(count, _)| *count > 0)
        .map(|(count, reason)| format!("{} {reason}", pluralize(count, "finding")))
        .collect()
}

/// Returns a summary such as `2 errors, 1 warning`.
pub(super) fn summarize_counts(findings: &[&Finding], hidden: FilteredCounts) -> String {
    let counts = Severity::ALL.map(|severity| {
        let matching = findings.iter().filter(|finding| finding.severity == severity);
        (matching.count(), severity.as_str())
    });
    let mut parts = format_counts(&counts);
    parts.extend(describe_hidden(hidden));
    if parts.is_empty() { "no findings".to_owned() } else { parts.join(", ") }
}
