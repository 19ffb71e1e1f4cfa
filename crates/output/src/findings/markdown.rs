//! Writes findings as a pull request comment. Warnings and notes are collapsed, and truncation
//! keeps the most severe findings.

use std::io::{self, Write};

use cpcap_analysis::messages;
use cpcap_base::finding::Severity;
use cpcap_base::manual::rule_url;
use cpcap_base::source::{Place, Sources};
use cpcap_linter::lint::LintOutcome;

use crate::add_landscape_to_title;
use crate::findings::{
    FindingDisplayOptions, FoldedFinding, fold_consequences, format_counts, summarize_folded,
};
use crate::markdown::{COMMENT_LIMIT, escape_comment as escape};

/// The bytes reserved for headings and the truncation notice.
const RESERVE: usize = 2_000;

pub(super) fn write(
    outcome: &LintOutcome,
    sources: &Sources,
    options: FindingDisplayOptions<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let worst = outcome.findings.iter().map(|finding| finding.severity).max();
    let icon = match worst {
        Some(worst) if worst >= options.failing => "❌",
        Some(Severity::Error | Severity::Warning) => "⚠️",
        _ => "✅",
    };
    let folded = fold_consequences(&outcome.findings);
    if !options.quiet {
        writeln!(
            out,
            "### {icon} {}\n\n{}",
            escape(&add_landscape_to_title("cpcap lint", sources)),
            escape(&summarize_folded(&outcome.summary, &folded))
        )?;
    }
    let mut available = COMMENT_LIMIT - RESERVE;
    let mut omitted = Vec::new();
    for severity in Severity::ALL {
        let findings: Vec<&FoldedFinding<'_>> =
            folded.iter().filter(|finding| finding.severity() == severity).collect();
        let mut entries = Vec::new();
        for finding in &findings {
            let entry = format_entry(finding, sources, options);
            // Stop entirely, so that no less severe finding takes the space.
            if entry.len() > available {
                available = 0;
                break;
            }
            available -= entry.len();
            entries.push(entry);
        }
        omitted.push((findings.len() - entries.len(), severity.as_str()));
        if entries.is_empty() {
            continue;
        }
        let title = messages::pluralize(findings.len(), severity.as_str());
        let entries = entries.concat();
        if severity == Severity::Error {
            write!(out, "\n**{title}**\n\n{entries}")?;
        } else {
            write!(out, "\n<details><summary>{title}</summary>\n\n{entries}\n</details>\n")?;
        }
    }
    let omitted = format_counts(&omitted);
    if !omitted.is_empty() {
        writeln!(
            out,
            "\n_Truncated to {COMMENT_LIMIT} bytes. Not shown: {}. Run `cpcap lint` to see \
             all._",
            omitted.join(", ")
        )?;
    }
    Ok(())
}

/// Formats a finding with its related locations and help.
fn format_entry(
    folded: &FoldedFinding<'_>,
    sources: &Sources,
    options: FindingDisplayOptions<'_>,
) -> String {
    let finding = folded.cause;
    let place = |place: Place| {
        let source = sources.get(place.file);
        let position = source.position(place.span.start);
        format!("{}:{}:{}", options.relative_path(source.name()), position.line, position.column)
    };
    let rule = finding.rule;
    let rule =
        rule_url(rule).map_or_else(|| format!("`{rule}`"), |url| format!("[`{rule}`](<{url}>)"));
    let message = escape(&(finding.named_prefix(sources) + &finding.display_message()));
    let mut text = format!("- {message} ({}, {rule})\n", escape(&place(finding.place)));
    for label in &finding.related {
        let location = escape(&place(label.place));
        text += &format!("  - {location}: {}\n", escape(&label.text));
    }
    for line in finding.help.iter().chain(&folded.describe_consequences()) {
        text += &format!("  - {}\n", escape(line));
    }
    text
}
