//! The default format: findings with source excerpts.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};

use crate::base::finding::{Finding, Label, Severity, Subject};
use crate::base::model::path::FieldPath;
use crate::base::source::{FileId, Place, Source, Sources, Span};
use crate::check::lint::LintOutcome;
use crate::output::excerpt::{Excerpt, ExcerptRenderer, ExcerptTitle, LONG_LINE};
use crate::output::findings::compact;
use crate::output::findings::shoot_groups::group_across_shoots;
use crate::output::findings::similar::{SimilarFindings, group_similar};
use crate::output::findings::{FindingDisplayOptions, statistics, summary};
use crate::output::{self, Color, Document, DocumentBlock, Paragraph, TextStyle};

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
        return write_summary(outcome, options, out);
    }
    let mut renderer = ExcerptRenderer::new(sources, options.terminal_options());
    let groups = options
        .folded
        .then(|| group_across_shoots(&outcome.findings));
    let findings: Vec<&Finding> = match &groups {
        Some(groups) => groups.iter().map(|group| group.first).collect(),
        // The API server reports some errors twice on update. Show them once.
        None => outcome
            .findings
            .chunk_by(|a, b| a == b)
            .map(|same| &same[0])
            .collect(),
    };
    let folded = |at: usize| {
        groups
            .as_ref()
            .and_then(|groups| groups.get(at))
            .filter(|group| group.count > 1)
    };
    // Follow-on findings are listed below their cause instead of getting their own excerpt.
    let (findings, consequences) = match options.folded {
        true => (findings, BTreeMap::new()),
        false => split_by_cause(findings),
    };
    let all = options.max_findings == usize::MAX;
    let alike = group_similar(&findings, |at| all || folded(at).is_some());
    // When truncating, keep the most severe findings in their original order.
    let shown = select_visible(&alike, options.max_findings);
    let mut text = String::new();
    for (one, _) in alike.iter().zip(&shown).filter(|(_, shown)| **shown) {
        if let Some(group) = folded(one.at) {
            compact::folded(group, sources, options, out)?;
            writeln!(out)?;
            continue;
        }
        text.clear();
        let owner = object_prefix(one.first, outcome);
        draw(
            one.first,
            &owner,
            sources,
            options,
            &mut renderer,
            &mut text,
        )?;
        out.write_all(text.as_bytes())?;
        let mut more = Document::default();
        for line in one.summary_lines(sources) {
            more.push(DocumentBlock::Paragraph(Paragraph {
                text: output::StyledText::prose(&line),
                first: 2,
                rest: 2,
                ..Paragraph::default()
            }));
        }
        out.write_all(more.text(options.terminal_options()).as_bytes())?;
        let causes = std::iter::once(one.first).chain(one.others.iter().copied());
        let behind = causes.filter_map(|cause| consequences.get(&key(cause)));
        let (inherited, own): (Vec<&Finding>, Vec<_>) = behind
            .flatten()
            .copied()
            .partition(|finding| is_inherited(finding));
        for consequence in own {
            write_note(&describe_consequence(consequence, sources), options, out)?;
        }
        if let Some(line) = describe_inheritance(&inherited) {
            write_note(&line, options, out)?;
        }
        out.write_all(b"\n")?;
    }
    let hidden: usize = alike
        .iter()
        .zip(&shown)
        .filter(|(_, shown)| !**shown)
        .flat_map(|(one, _)| std::iter::once(one.first).chain(one.others.iter().copied()))
        .map(|finding| 1 + consequences.get(&key(finding)).map_or(0, Vec::len))
        .sum();
    if hidden > 0 {
        let line = format!(
            "{hidden} more not shown (--max-findings {}; --max-findings 0 shows all)",
            options.max_findings
        );
        let line = Document::from_line([line]).text(options.terminal_options());
        out.write_all(line.as_bytes())?;
    }
    write_summary(outcome, options, out)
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
    let worst = Severity::ALL.into_iter().find(|severity| {
        outcome
            .findings
            .iter()
            .any(|finding| finding.severity == *severity)
    });
    let style = worst
        .map_or(TextStyle::new(Color::Green), TextStyle::for_severity)
        .bold();
    out.write_all(
        Document::from_line([output::StyledText::new(line, style)])
            .text(options.terminal_options())
            .as_bytes(),
    )
}

/// Writes a fatal error with a source excerpt, for example from a configuration file. `what` is the
/// title, usually a field path.
///
/// # Errors
/// Returns the writer's error.
pub fn write_fatal_error(
    what: &str,
    message: &str,
    help: Option<&str>,
    place: Place,
    sources: &Sources,
    options: FindingDisplayOptions<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let title = Some(ExcerptTitle {
        own: "",
        own_width: 0,
        of_input: what,
    });
    let mut text = String::new();
    let excerpt = Excerpt {
        message,
        title,
        severity: Severity::Error,
        help,
        place,
        labels: &[],
    };
    ExcerptRenderer::new(sources, options.terminal_options()).draw(&excerpt, &mut text)?;
    writeln!(out, "{text}")
}

/// Identifies a finding as the cause of others.
type FindingKey<'a> = (&'a str, &'a FieldPath, Place);

fn key(finding: &Finding) -> FindingKey<'_> {
    (finding.rule, &finding.field, finding.place)
}

/// Splits findings into independent ones and follow-on findings, which are keyed by their root
/// cause.
fn split_by_cause(
    findings: Vec<&Finding>,
) -> (Vec<&Finding>, BTreeMap<FindingKey<'_>, Vec<&Finding>>) {
    let causes: BTreeMap<FindingKey<'_>, Option<FindingKey<'_>>> = findings
        .iter()
        .map(|finding| {
            let cause = finding.cause.as_ref();
            let cause = cause.map(|cause| (cause.rule, &cause.field, cause.place));
            (key(finding), cause)
        })
        .collect();
    let mut consequences: BTreeMap<FindingKey<'_>, Vec<&Finding>> = BTreeMap::new();
    let mut own = Vec::new();
    for finding in findings {
        let mut first = key(finding);
        // The iteration limit guards against cycles.
        for _ in 0..causes.len() {
            match causes.get(&first) {
                Some(Some(cause)) if causes.contains_key(cause) => first = *cause,
                _ => break,
            }
        }
        if first == key(finding) || causes.get(&first).is_some_and(Option::is_some) {
            own.push(finding);
        } else {
            consequences.entry(first).or_default().push(finding);
        }
    }
    (own, consequences)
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
            let here = finding.related.last().map_or(finding.place, |at| at.place);
            (here.file, &*finding.subject)
        })
        .collect();
    let (_, first) = children.first()?;
    let name = [&first.namespace, &first.name].map(|part| part.as_deref().unwrap_or_default());
    let name = name.join("/");
    let those = match children.len() {
        1 => format!("NamespacedCloudProfile `{name}` inherits"),
        more => format!("{more} NamespacedCloudProfiles, such as `{name}`, inherit"),
    };
    Some(format!("{those} this from the parent"))
}

fn describe_consequence(finding: &Finding, sources: &Sources) -> String {
    let source = sources.get(finding.place.file);
    let at = source.position(finding.place.span.start).line;
    format!(
        "this probably also causes: {}[{}] {} (line {at}): {}",
        finding.severity,
        finding.rule,
        finding.field,
        finding.display_message()
    )
}

fn write_note(
    line: &str,
    options: FindingDisplayOptions<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let mut behind = Document::default();
    behind.push(DocumentBlock::Paragraph(Paragraph {
        text: output::StyledText::prose(line),
        first: 2,
        rest: 4,
        ..Paragraph::default()
    }));
    out.write_all(behind.text(options.terminal_options()).as_bytes())
}

/// Selects up to `limit` findings, preferring higher severities.
fn select_visible(findings: &[SimilarFindings<'_>], limit: usize) -> Vec<bool> {
    let mut shown = vec![findings.len() <= limit; findings.len()];
    let mut left = if findings.len() <= limit { 0 } else { limit };
    for severity in Severity::ALL {
        for (finding, shown) in findings.iter().zip(&mut shown) {
            if left > 0 && finding.first.severity == severity {
                *shown = true;
                left -= 1;
            }
        }
    }
    shown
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
fn draw(
    finding: &Finding,
    owner: &str,
    sources: &Sources,
    options: FindingDisplayOptions<'_>,
    renderer: &mut ExcerptRenderer<'_>,
    out: &mut String,
) -> io::Result<()> {
    let (labels, far) = partition_labels(finding, sources);
    let own = format!("{}[{}]", finding.severity, link(finding.rule, options));
    let message = finding.display_message();
    let path = match finding.is_in_export(sources) {
        true => finding.named_lead(sources),
        false => format!("{owner}{}", finding.field),
    };
    let excerpt = Excerpt {
        message: &message,
        title: Some(ExcerptTitle {
            own: &own,
            own_width: finding.severity.as_str().len() + finding.rule.len() + 2,
            of_input: path.trim_end_matches(": "),
        }),
        severity: finding.severity,
        help: finding.help.as_deref(),
        place: finding.place,
        labels: &labels,
    };
    renderer.draw(&excerpt, out)?;
    far.into_iter().try_for_each(|label| {
        let (message, place) = (label.text.as_str(), label.place);
        renderer.draw(
            &Excerpt {
                message,
                title: None,
                severity: Severity::Note,
                help: None,
                place,
                labels: &[],
            },
            out,
        )
    })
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
    let labels = near
        .into_iter()
        .map(|label| (label.place.span, label.text.as_str()));
    (labels.collect(), far)
}

/// Returns whether two spans can share an excerpt.
fn is_near(source: &Source, a: Span, b: Span) -> bool {
    match source
        .line_index(a.start)
        .abs_diff(source.line_index(b.start))
    {
        0 => a.start.abs_diff(b.start) <= NEAR_COLUMNS,
        // The lines in between are printed in full, so they must be short.
        lines => lines <= NEAR_LINES && (a.start.abs_diff(b.start) as usize) < LONG_LINE,
    }
}

/// Returns the rule name, linked to its documentation if the terminal and the build support that.
fn link(rule: &str, options: FindingDisplayOptions<'_>) -> String {
    match (options.links, crate::docs_url(rule)) {
        (true, Some(url)) => format!("\u{1b}]8;;{url}\u{1b}\\{rule}\u{1b}]8;;\u{1b}\\"),
        _ => rule.to_owned(),
    }
}
