//! The default format: findings with source excerpts.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::io::{self, Write};

use crate::base::finding::{Finding, Label, Severity, Subject};
use crate::base::model::path::FieldPath;
use crate::base::source::{FileId, Place, Source, Sources, Span};
use crate::linter::lint::{Consequences, LintOutcome};
use crate::output::excerpt::{Excerpt, ExcerptRenderer, ExcerptTitle, LONG_LINE};
use crate::output::findings::shoot_groups::group_across_shoots;
use crate::output::findings::similar::{SimilarFindings, group_by_cause};
use crate::output::findings::{FindingDisplayOptions, select_most_severe, statistics, summary};
use crate::output::findings::{closing, compact};
use crate::output::{Color, Document, StyledText, TextStyle};

/// A related location within this many lines shares the finding's excerpt.
const NEAR_LINES: usize = 4;
/// A related location on the same line shares the excerpt if it is within this many columns.
const NEAR_COLUMNS: u32 = 80;

pub(super) fn write(
    outcome: &LintOutcome,
    consequences: &Consequences,
    sources: &Sources,
    options: FindingDisplayOptions<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    if options.statistics {
        statistics::write(outcome, options, out)?;
        return write_summary(outcome, options, out);
    }
    let shows_all = options.max_findings == usize::MAX;
    let (gaps, excerpted): (Vec<&Finding>, Vec<&Finding>) = outcome
        .findings
        .iter()
        .partition(|finding| !shows_all && closing::replaces_excerpt(finding, consequences));
    write_excerpts(excerpted, outcome, sources, options, out)?;
    // A single excerpt is its own summary, but nothing else shows the gaps.
    let is_summarized = !options.quiet && outcome.findings.len() > 1;
    let summarized = if is_summarized { outcome.findings.iter().collect() } else { gaps };
    options.print(&closing::build(&summarized, &outcome.findings, consequences, sources), out)?;
    if let Some(advice) = consequences.migration_advice.as_ref().filter(|_| !options.quiet) {
        options.print(&Document::from_line([format!("help: {advice}")]), out)?;
    }
    write_summary(outcome, options, out)
}

fn write_excerpts(
    mut findings: Vec<&Finding>,
    outcome: &LintOutcome,
    sources: &Sources,
    options: FindingDisplayOptions<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let mut renderer = ExcerptRenderer::new(sources, options.terminal_options());
    let groups = options.folded.then(|| group_across_shoots(findings.iter().copied()));
    match &groups {
        Some(groups) => findings = groups.iter().map(|group| group.first).collect(),
        // The API server reports some errors twice on update. Show them once.
        None => findings.dedup(),
    }
    let folded = |index: usize| groups.as_ref()?.get(index).filter(|group| group.count > 1);
    // Follow-on findings are listed below their cause instead of getting their own excerpt.
    let (findings, follow_ons) =
        if options.folded { (findings, BTreeMap::new()) } else { split_by_cause(findings) };
    let shows_all = options.max_findings == usize::MAX;
    let similar = group_by_cause(&findings, |index| shows_all || folded(index).is_some());
    // When truncating, keep the most severe findings in their original order.
    let severities = similar.iter().map(|group| {
        let caused = follow_ons.get(&cause_key(group.first)).into_iter().flatten();
        caused.map(|finding| finding.severity).fold(group.first.severity, Severity::max)
    });
    let shown = select_most_severe(severities, options.max_findings);
    let mut text = String::new();
    let mut hidden = 0;
    let mut hint = " (--max-findings 0 shows all)";
    for (group, is_shown) in similar.iter().zip(shown) {
        let members = std::iter::once(&group.first).chain(&group.others);
        let caused = members.filter_map(|cause| follow_ons.get(&cause_key(cause)));
        let caused = caused.flatten().copied();
        if !is_shown {
            hidden += 1 + group.others.len() + caused.count();
            continue;
        }
        if let Some(group) = folded(group.index) {
            compact::write_group(group, sources, options, out)?;
        } else {
            text.clear();
            let first = group.first;
            let owner = object_prefix(group.first, outcome);
            draw_finding(first, &owner, sources, options, &mut renderer, &mut text)?;
            out.write_all(text.as_bytes())?;
            options.print(&build_notes(group, caused, shows_all, &mut hint, sources), out)?;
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

/// Returns the lines below an excerpt: the similar findings, and the findings that they cause.
/// The first line about similar findings takes the `hint`.
fn build_notes<'f>(
    group: &SimilarFindings<'_>,
    caused: impl Iterator<Item = &'f Finding>,
    shows_all: bool,
    hint: &mut &str,
    sources: &Sources,
) -> Document {
    let mut notes = Document::default();
    let mut describe_others = |group: &SimilarFindings<'_>| {
        group.describe_others(sources).map(|line| line + std::mem::take(hint))
    };
    if let Some(line) = describe_others(group) {
        notes.paragraph(2, StyledText::prose(&line));
    }
    for line in group.list_other_helps(sources) {
        notes.hanging_paragraph(4, Vec::new(), StyledText::prose(&line));
    }
    let (inherited, own): (Vec<_>, Vec<_>) = caused.partition(|finding| is_inherited(finding));
    let follow_ons = group_by_cause(&own, |_| shows_all).into_iter().flat_map(|group| {
        std::iter::once(describe_consequence(group.first, sources)).chain(describe_others(&group))
    });
    for line in follow_ons.chain(describe_inheritance(&inherited)) {
        notes.hanging_paragraph(2, Vec::new(), StyledText::prose(&line));
    }
    notes
}

/// Writes the summary line.
fn write_summary(
    outcome: &LintOutcome,
    options: FindingDisplayOptions<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    if options.quiet {
        return Ok(());
    }
    let line = summary(&outcome.summary);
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
    ExcerptRenderer::new(sources, options.terminal_options()).draw(&excerpt, &mut text)?;
    writeln!(out, "{text}")
}

/// Identifies a finding as the cause of others.
type FindingKey<'a> = (&'a str, &'a FieldPath, Place);

fn cause_key(finding: &Finding) -> FindingKey<'_> {
    (finding.rule, &finding.field, finding.place)
}

/// Splits findings into independent ones and follow-on findings, which are keyed by their root
/// cause.
fn split_by_cause(
    findings: Vec<&Finding>,
) -> (Vec<&Finding>, BTreeMap<FindingKey<'_>, Vec<&Finding>>) {
    let causes: HashMap<FindingKey<'_>, Option<FindingKey<'_>>> = findings
        .iter()
        .map(|finding| {
            let cause = finding.cause.as_ref();
            let cause = cause.map(|cause| (cause.rule, &cause.field, cause.place));
            (cause_key(finding), cause)
        })
        .collect();
    let mut consequences: BTreeMap<FindingKey<'_>, Vec<&Finding>> = BTreeMap::new();
    let mut independent = Vec::new();
    for finding in findings {
        let mut root = cause_key(finding);
        // The iteration limit guards against cycles.
        for _ in 0..causes.len() {
            match causes.get(&root) {
                Some(Some(cause)) if causes.contains_key(cause) => root = *cause,
                _ => break,
            }
        }
        if root == cause_key(finding) || causes.get(&root).is_some_and(Option::is_some) {
            independent.push(finding);
        } else {
            consequences.entry(root).or_default().push(finding);
        }
    }
    (independent, consequences)
}

/// Whether a finding only repeats one about the parent.
fn is_inherited(finding: &Finding) -> bool {
    let cause = finding.cause.as_ref();
    finding.inherited && cause.is_some_and(|cause| cause.subject.is_some())
}

/// Summarizes the NamespacedCloudProfiles that inherit a problem, if any.
fn describe_inheritance(findings: &[&Finding]) -> Option<String> {
    let children: BTreeSet<(FileId, &Subject)> = findings
        .iter()
        .map(|finding| {
            let place = finding.related.last().map_or(finding.place, |label| label.place);
            (place.file, &*finding.subject)
        })
        .collect();
    let (_, first) = children.first()?;
    let name = [&first.namespace, &first.name].map(|part| part.as_deref().unwrap_or_default());
    let name = name.join("/");
    let subject = match children.len() {
        1 => format!("NamespacedCloudProfile `{name}` inherits"),
        count => format!("{count} NamespacedCloudProfiles, such as `{name}`, inherit"),
    };
    Some(format!("{subject} this from the parent"))
}

fn describe_consequence(finding: &Finding, sources: &Sources) -> String {
    let source = sources.get(finding.place.file);
    let line = source.position(finding.place.span.start).line;
    format!(
        "this probably also causes: {}[{}] {} (line {line}): {}",
        finding.severity,
        finding.rule,
        finding.field,
        finding.display_message()
    )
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
    match (options.links, crate::docs_url(rule)) {
        (true, Some(url)) => format!("\u{1b}]8;;{url}\u{1b}\\{rule}\u{1b}]8;;\u{1b}\\"),
        _ => rule.to_owned(),
    }
}
