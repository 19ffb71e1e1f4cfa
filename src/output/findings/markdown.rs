//! Writes findings as a pull request comment. Warnings and notes are collapsed, and truncation
//! keeps the most severe findings.

use std::io::{self, Write};

use crate::analysis::messages;
use crate::base::finding::{Finding, Severity};
use crate::base::source::{Place, Sources};
use crate::check::lint::LintOutcome;
use crate::output::findings::{FindingDisplayOptions, format_counts, summary};
use crate::output::markdown::{COMMENT_LIMIT, escape_comment as escape, escape_html};

/// The bytes reserved for headings and the truncation notice.
const RESERVE: usize = 2_000;

pub(super) fn write(
    outcome: &LintOutcome,
    sources: &Sources,
    options: FindingDisplayOptions<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let worst = outcome
        .findings
        .iter()
        .map(|finding| finding.severity)
        .max();
    let sign = match worst {
        Some(worst) if worst >= options.failing => "❌",
        Some(Severity::Error | Severity::Warning) => "⚠️",
        _ => "✅",
    };
    if !options.quiet {
        writeln!(
            out,
            "### {sign} cpcap lint\n\n{}",
            escape(&summary(&outcome.summary))
        )?;
    }
    let mut available = COMMENT_LIMIT - RESERVE;
    let mut left_out = Vec::new();
    for severity in Severity::ALL {
        let all: Vec<&Finding> = outcome
            .findings
            .iter()
            .filter(|finding| finding.severity == severity)
            .collect();
        let mut entries = Vec::new();
        for finding in &all {
            let entry = entry(finding, sources, options);
            // Stop entirely, so that no less severe finding takes the space.
            if entry.len() > available {
                available = 0;
                break;
            }
            available -= entry.len();
            entries.push(entry);
        }
        left_out.push((all.len() - entries.len(), severity.as_str()));
        if entries.is_empty() {
            continue;
        }
        let title = messages::pluralize(all.len(), severity.as_str());
        let entries = entries.concat();
        if severity == Severity::Error {
            write!(out, "\n**{title}**\n\n{entries}")?;
        } else {
            let title = escape_html(&title);
            write!(
                out,
                "\n<details><summary>{title}</summary>\n\n{entries}\n</details>\n"
            )?;
        }
    }
    let left_out = format_counts(&left_out);
    if !left_out.is_empty() {
        writeln!(
            out,
            "\n_Truncated to {COMMENT_LIMIT} bytes. Not shown: {}. Run `cpcap lint` to see \
             all._",
            left_out.join(", ")
        )?;
    }
    Ok(())
}

/// Formats a finding with its related locations and help.
fn entry(finding: &Finding, sources: &Sources, options: FindingDisplayOptions<'_>) -> String {
    let place = |place: Place| {
        let source = sources.get(place.file);
        let at = source.position(place.span.start);
        format!("{}:{}:{}", options.name(source.name()), at.line, at.column)
    };
    let rule = finding.rule;
    let rule = crate::docs_url(rule)
        .map_or_else(|| format!("`{rule}`"), |url| format!("[`{rule}`](<{url}>)"));
    let message = escape(&format!(
        "{}{}",
        finding.named_lead(sources),
        finding.display_message()
    ));
    let first = format!("- {message} ({}, {rule})\n", escape(&place(finding.place)));
    first + &details(finding, place)
}

/// Formats the related locations and help as nested list items.
pub(crate) fn details(finding: &Finding, place: impl Fn(Place) -> String) -> String {
    let mut text = String::new();
    for related in &finding.related {
        let (at, what) = (place(related.place), &related.text);
        text += &format!("  - {}: {}\n", escape(&at), escape(what));
    }
    if let Some(help) = &finding.help {
        text += &format!("  - {}\n", escape(help));
    }
    text
}
