//! The default format: findings with source excerpts.

use std::collections::HashMap;
use std::io::{self, Write};

use cpcap_base::finding::{Finding, Label, Severity};
use cpcap_base::limit::Limit;
use cpcap_base::manual::rule_url;
use cpcap_base::source::{Place, Source, Sources, Span};
use cpcap_linter::lint::LintOutcome;

use crate::excerpt::{Excerpt, ExcerptRenderer, ExcerptTitle, LONG_LINE};
use crate::findings::folding::{FoldedFinding, describe_consequences, fold_consequences};
use crate::findings::shoot_groups::{ShootFindingGroup, group_across_shoots};
use crate::findings::similar::{SimilarFindings, group_by_cause};
use crate::findings::{
    FindingDisplayOptions, select_most_severe, statistics, summarize_folded, summary,
};
use crate::findings::{closing, compact};
use crate::{Color, Document, StyledText, TextStyle};

/// A related location within this many lines shares the finding's excerpt.
const NEAR_LINES: usize = 4;
/// A related location on the same line shares the excerpt if it is within this many columns.
const NEAR_COLUMNS: u32 = 80;

pub(super) fn write(
    outcome: &LintOutcome,
    sources: &Sources,
    options: FindingDisplayOptions<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    if options.statistics {
        statistics::write(outcome, options, out)?;
        return write_summary(summary(&outcome.summary), outcome, options, out);
    }
    let shows_all = Limit::from(options.max_findings) == Limit::Unlimited;
    let folded = fold_consequences(&outcome.findings);
    let (gaps, excerpted): (Vec<_>, Vec<_>) = folded.iter().partition(|finding| {
        !shows_all && closing::replaces_excerpt(finding.cause, &outcome.implications)
    });
    write_excerpts(excerpted, outcome, sources, options, out)?;
    // A single excerpt is its own summary, but nothing else shows the gaps.
    let is_summarized = !options.quiet && outcome.findings.len() > 1;
    let summarized = if is_summarized { folded.iter().collect() } else { gaps };
    options.print(
        &closing::build(&summarized, &outcome.findings, &outcome.implications, sources),
        out,
    )?;
    if !options.quiet
        && let Some(advice) = &outcome.implications.migration_advice
    {
        options.print(&Document::from_line([format!("help: {advice}")]), out)?;
    }
    write_summary(summarize_folded(&outcome.summary, &folded), outcome, options, out)
}

/// A finding that gets an excerpt.
struct Shown<'f> {
    finding: &'f Finding,
    /// The findings that are only counted below it.
    consequences: &'f [&'f Finding],
    /// Set if its cause is shown above it.
    cause: Option<&'f Finding>,
}

/// With `shows_all`, the consequences come after their cause. Otherwise they are folded.
fn list_shown<'f>(findings: Vec<&'f FoldedFinding<'f>>, shows_all: bool) -> Vec<Shown<'f>> {
    let mut shown = Vec::new();
    for FoldedFinding { cause, consequences } in findings {
        if shows_all {
            shown.push(Shown { finding: cause, consequences: &[], cause: None });
            for finding in consequences {
                shown.push(Shown { finding, consequences: &[], cause: Some(cause) });
            }
        } else {
            shown.push(Shown { finding: cause, consequences, cause: None });
        }
    }
    shown
}

/// Finds what is shown with a finding, by the finding's address.
struct ShownIndex<'s>(HashMap<*const Finding, &'s Shown<'s>>);

impl<'s> ShownIndex<'s> {
    fn new(shown: &'s [Shown<'s>]) -> Self {
        Self(shown.iter().map(|entry| (std::ptr::from_ref(entry.finding), entry)).collect())
    }

    fn get(&self, finding: &Finding) -> &'s Shown<'s> {
        self.0[&std::ptr::from_ref(finding)]
    }

    /// Lists the findings that are only counted below a group.
    fn list_consequences(&self, group: &SimilarFindings<'_>) -> Vec<&'s Finding> {
        let mut consequences = self.get(group.first).consequences.to_vec();
        for other in &group.others {
            consequences.extend_from_slice(self.get(other).consequences);
        }
        consequences
    }

    /// The highest severity in a group, including its consequences.
    fn highest_severity(&self, group: &SimilarFindings<'_>) -> Severity {
        let mut severity = group.first.severity;
        for consequence in self.list_consequences(group) {
            severity = severity.max(consequence.severity);
        }
        severity
    }
}

/// Returns the group at `index`, unless it has only one finding.
fn find_shoot_group<'g, 'f>(
    groups: &'g [ShootFindingGroup<'f>],
    index: usize,
) -> Option<&'g ShootFindingGroup<'f>> {
    groups.get(index).filter(|group| group.count > 1)
}

fn write_excerpts(
    folded: Vec<&FoldedFinding<'_>>,
    outcome: &LintOutcome,
    sources: &Sources,
    options: FindingDisplayOptions<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let mut renderer = ExcerptRenderer::new(sources, options.terminal_options());
    let shows_all = Limit::from(options.max_findings) == Limit::Unlimited;
    let shown = list_shown(folded, shows_all);
    let shown_index = ShownIndex::new(&shown);
    let mut findings: Vec<&Finding> = shown.iter().map(|entry| entry.finding).collect();
    let mut shoot_groups = Vec::new();
    if options.folded {
        shoot_groups = group_across_shoots(findings.iter().copied());
        findings = shoot_groups.iter().map(|group| group.first).collect();
    } else {
        // The API server reports some errors twice on update. Show them once.
        findings.dedup();
    }
    let similar = group_by_cause(&findings, |index| {
        shows_all || find_shoot_group(&shoot_groups, index).is_some()
    });
    // When truncating, keep the most severe findings in their original order.
    let severities = similar.iter().map(|group| shown_index.highest_severity(group));
    let selected = select_most_severe(severities, options.max_findings);
    let mut text = String::new();
    let mut hidden = 0;
    let mut hint = " (--max-findings 0 shows all)";
    for (group, is_selected) in similar.iter().zip(selected) {
        let caused = shown_index.list_consequences(group);
        if !is_selected {
            hidden += 1 + group.others.len() + caused.len();
            continue;
        }
        if let Some(shoot_group) = find_shoot_group(&shoot_groups, group.index) {
            compact::write_group(shoot_group, sources, options, out)?;
        } else {
            text.clear();
            let owner = object_prefix(group.first, outcome);
            draw_finding(group.first, &owner, sources, options, &mut renderer, &mut text)?;
            out.write_all(text.as_bytes())?;
            let cause = shown_index.get(group.first).cause;
            options.print(&build_notes(group, cause, &caused, &mut hint, sources), out)?;
        }
        writeln!(out)?;
    }
    if hidden > 0 {
        let line = format!(
            "{hidden} more not shown (--max-findings {}; --max-findings 0 shows all)",
            options.max_findings
        );
        options.print(&Document::from_line([line]), out)?;
    }
    Ok(())
}

/// Returns the lines below an excerpt: the similar findings, its cause, and what it causes.
/// The first line that leaves something out takes the `hint`.
fn build_notes(
    group: &SimilarFindings<'_>,
    cause: Option<&Finding>,
    caused: &[&Finding],
    hint: &mut &str,
    sources: &Sources,
) -> Document {
    let mut notes = Document::default();
    if let Some(line) = group.describe_others(sources) {
        notes.paragraph(2, StyledText::prose(&(line + std::mem::take(hint))));
    }
    for line in group.list_other_helps(sources) {
        notes.hanging_paragraph(4, Vec::new(), StyledText::prose(&line));
    }
    if let Some(cause) = cause {
        let line = format!("this follows from {} at {}", cause.rule, sources.place_of(cause.place));
        notes.hanging_paragraph(2, Vec::new(), StyledText::prose(&line));
    }
    if let Some(line) = describe_consequences(group.first, caused) {
        notes.hanging_paragraph(2, Vec::new(), StyledText::prose(&(line + std::mem::take(hint))));
    }
    notes
}

fn write_summary(
    line: String,
    outcome: &LintOutcome,
    options: FindingDisplayOptions<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    if options.quiet {
        return Ok(());
    }
    let worst = outcome.findings.iter().map(|finding| finding.severity).max();
    let color = if outcome.summary.validated_nothing() { Color::Yellow } else { Color::Green };
    let style = worst.map_or(TextStyle::new(color), TextStyle::for_severity).bold();
    options.print(&Document::from_line([StyledText::new(line, style)]), out)
}

/// Writes a fatal error with a source excerpt, for example from a configuration file. `path` is the
/// title, usually a field path.
///
/// # Errors
/// Returns the writer's error.
pub fn write_fatal_error(
    path: &str,
    message: &str,
    help: Option<&str>,
    place: Place,
    sources: &Sources,
    options: FindingDisplayOptions<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let title = Some(ExcerptTitle { prefix: "", prefix_width: 0, path });
    let mut text = String::new();
    let excerpt = Excerpt { message, title, severity: Severity::Error, help, place, labels: &[] };
    ExcerptRenderer::for_settings(sources, options.terminal_options()).draw(&excerpt, &mut text)?;
    writeln!(out, "{text}")
}

/// Returns the object's kind and name as a prefix, if its file contains several objects.
fn object_prefix(finding: &Finding, outcome: &LintOutcome) -> String {
    let subject = &finding.subject;
    match &subject.kind {
        Some(kind) if outcome.crowded.contains(&finding.place.file) => {
            format!("{kind} {}: ", subject.qualified())
        }
        _ => String::new(),
    }
}

/// Draws a finding with its nearby labels, followed by a separate excerpt for each distant
/// location.
fn draw_finding(
    finding: &Finding,
    owner: &str,
    sources: &Sources,
    options: FindingDisplayOptions<'_>,
    renderer: &mut ExcerptRenderer<'_>,
    out: &mut String,
) -> io::Result<()> {
    let (labels, far) = partition_labels(finding, sources);
    let heading = format!("{}[{}]", finding.severity, link_rule(finding.rule, options));
    let message = finding.display_message();
    let path = if finding.is_in_export(sources) {
        finding.named_prefix(sources)
    } else {
        format!("{owner}{}", finding.field)
    };
    let excerpt = Excerpt {
        message: &message,
        title: Some(ExcerptTitle {
            prefix: &heading,
            prefix_width: finding.severity.as_str().len() + finding.rule.len() + 2,
            path: path.trim_end_matches(": "),
        }),
        severity: finding.severity,
        help: finding.help.as_deref(),
        place: finding.place,
        labels: &labels,
    };
    renderer.draw(&excerpt, out)?;
    for label in far {
        renderer.draw(&Excerpt::note(&label.text, label.place, &[]), out)?;
    }
    Ok(())
}

/// The labels that share a finding's excerpt, and those that need their own.
type PartitionedLabels<'f> = (Vec<(Span, &'f str)>, Vec<&'f Label>);

/// Splits a finding's related locations into nearby and distant ones.
pub(crate) fn partition_labels<'f>(
    finding: &'f Finding,
    sources: &Sources,
) -> PartitionedLabels<'f> {
    let source = sources.get(finding.place.file);
    let near = |label: &&Label| {
        label.place.file == finding.place.file
            && is_near(source, finding.place.span, label.place.span)
    };
    let (near, far): (Vec<&Label>, Vec<&Label>) = finding.related.iter().partition(near);
    let labels = near.into_iter().map(|label| (label.place.span, label.text.as_str()));
    (labels.collect(), far)
}

/// Returns whether two spans can share an excerpt.
fn is_near(source: &Source, a: Span, b: Span) -> bool {
    match source.line_index(a.start).abs_diff(source.line_index(b.start)) {
        0 => a.start.abs_diff(b.start) <= NEAR_COLUMNS,
        // The lines in between are printed in full, so they must be short.
        lines => lines <= NEAR_LINES && (a.start.abs_diff(b.start) as usize) < LONG_LINE,
    }
}

/// Returns the rule name, linked to its documentation if the terminal and the build support that.
fn link_rule(rule: &str, options: FindingDisplayOptions<'_>) -> String {
    match (options.links, rule_url(rule)) {
        (true, Some(url)) => format!("\u{1b}]8;;{url}\u{1b}\\{rule}\u{1b}]8;;\u{1b}\\"),
        _ => rule.to_owned(),
    }
}
