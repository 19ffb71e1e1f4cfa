//! The output formats of `cpcap lint`, one per module.

mod checkout;
mod closing;
pub mod codes;
mod compact;
mod fingerprint;
mod folding;
mod github;
mod gitlab;
mod human;
mod json;
mod junit;
mod line_hash;
mod markdown;
mod origins;
mod printable_fixes;
pub mod rendered;
mod sarif;
mod shoot_groups;
mod similar;
mod statistics;

use std::borrow::Cow;
use std::cmp::Reverse;
use std::io::{self, Write};

use cpcap_analysis::messages::pluralize;
use cpcap_base::finding::{Finding, Severity};
use cpcap_base::limit::Limit;
use cpcap_base::sanitize;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Sources;
use cpcap_linter::lint::{FixCounts, Fixable, LintOutcome, Summary};

use crate::secrets::hide_in_findings;
use crate::{Document, TerminalOptions};

use crate::runner_commands::escape_runner_commands;

pub use checkout::Checkout;
pub use folding::{FoldedFinding, fold_consequences};
pub(crate) use human::partition_labels;
pub use human::write_fatal_error;
pub use json::Report as JsonReport;
pub use origins::move_to_existing_files;
pub use sarif::sarif_truncation_warning;
pub(crate) use similar::group_similar;

/// An output format for findings.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, clap::ValueEnum)]
pub enum FindingFormat {
    /// Findings with source excerpts.
    #[default]
    Human,
    /// One line per finding.
    Compact,
    /// JSON, described by `cpcap schema lint`.
    Json,
    /// SARIF 2.1.0, for code scanning.
    Sarif,
    /// GitHub Actions annotations.
    Github,
    /// A GitLab Code Quality report.
    Gitlab,
    /// JUnit XML.
    Junit,
    /// A pull request comment of at most 60 KB.
    Markdown,
}

/// Display options for findings, determined by `cli`.
#[derive(Clone, Copy, Debug)]
pub struct FindingDisplayOptions<'a> {
    pub color: bool,
    /// Width to wrap at, in columns.
    pub width: usize,
    /// The maximum number of findings in the human format.
    pub max_findings: usize,
    /// Whether terminal hyperlinks may be written.
    pub links: bool,
    /// Whether equal findings of several Shoots are shown as one.
    pub folded: bool,
    /// Whether findings are counted by rule.
    pub statistics: bool,
    /// Omit the summary.
    pub quiet: bool,
    /// The minimum severity that fails the run.
    pub failing: Severity,
    /// The checkout that paths are made relative to, if any.
    pub checkout: Option<&'a Checkout>,
}

impl Default for FindingDisplayOptions<'_> {
    fn default() -> Self {
        Self {
            color: false,
            width: 100,
            max_findings: Limit::Unlimited.to_count(),
            links: false,
            folded: false,
            statistics: false,
            quiet: false,
            failing: Severity::Error,
            checkout: None,
        }
    }
}

impl FindingDisplayOptions<'_> {
    fn terminal_options(&self) -> TerminalOptions {
        TerminalOptions { width: self.width, color: self.color }
    }

    fn print(&self, document: &Document, out: &mut dyn Write) -> io::Result<()> {
        out.write_all(document.text(self.terminal_options()).as_bytes())
    }

    /// Returns a file's path relative to the checkout root.
    fn relative_path<'n>(&self, name: &'n str) -> Cow<'n, str> {
        self.checkout.map_or(Cow::Borrowed(name), |checkout| checkout.name(name))
    }
}

/// Writes lint results in the given format.
///
/// # Errors
/// Returns the writer's error.
pub fn write(
    format: FindingFormat,
    outcome: &LintOutcome,
    sources: &Sources,
    options: FindingDisplayOptions<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let outcome = &*hide_in_findings(outcome, &sources.list_message_secrets());
    match format {
        FindingFormat::Human => human::write(outcome, sources, options, out),
        FindingFormat::Compact => compact::write(outcome, sources, options, out),
        FindingFormat::Json => json::write(outcome, sources, options, out),
        FindingFormat::Sarif => sarif::write(outcome, sources, options, out),
        FindingFormat::Github => github::write(outcome, sources, options, out),
        FindingFormat::Gitlab => gitlab::write(outcome, sources, options, out),
        FindingFormat::Junit => junit::write(outcome, sources, options, out),
        FindingFormat::Markdown => markdown::write(outcome, sources, options, out),
    }
}

const NOTHING_VALIDATED: &str = "no profiles or Shoots were validated";

/// Formats the summary line, without a newline.
#[must_use]
pub fn summary(summary: &Summary) -> String {
    let Summary { errors, warnings, notes, .. } = *summary;
    let counts = format_counts(&[(errors, "error"), (warnings, "warning"), (notes, "note")]);
    format_summary(summary, &counts.join(", "))
}

/// Like [`summary`], but counts the consequences apart from their causes.
fn summarize_folded(totals: &Summary, findings: &[FoldedFinding<'_>]) -> String {
    let count: usize = findings.iter().map(|finding| finding.consequences.len()).sum();
    if count == 0 {
        return summary(totals);
    }
    let causes = folding::count_by_severity(findings.iter().map(|finding| finding.cause));
    let consequences = pluralize(count, "finding");
    let verb = if count == 1 { "follows" } else { "follow" };
    let pronoun = if findings.len() == 1 { "it" } else { "them" };
    let counts = format!("{}, and {consequences} that {verb} from {pronoun},", causes.join(", "));
    format_summary(totals, &counts)
}

fn format_summary(summary: &Summary, counts: &str) -> String {
    let Summary { files, documents, skipped, ignored, not_shown, fixable, fixes, .. } = *summary;
    let result = match counts {
        "" if summary.validated_nothing() => NOTHING_VALIDATED,
        "" => "no findings",
        counts => counts,
    };
    let mut line =
        format!("{result} in {}, {}", pluralize(files, "file"), pluralize(documents, "document"));
    if skipped > 0 {
        line += &format!(" ({skipped} skipped)");
    }
    if summary.validated_nothing() && !counts.is_empty() {
        line += &format!("; {NOTHING_VALIDATED}");
    }
    if ignored > 0 {
        line += &format!(", {ignored} suppressed");
    }
    if let Some(fixes) = fixes {
        line += &format!("; fixed {}", describe_fixes(fixes));
    } else if let Some(fixable) = self::describe_fixable(fixable) {
        line += &format!("; {fixable}");
    }
    let level = if not_shown.notes > 0 { Severity::Note } else { Severity::Warning };
    let hidden = format_counts(&[(not_shown.warnings, "warning"), (not_shown.notes, "note")]);
    if !hidden.is_empty() {
        let them = if not_shown.warnings + not_shown.notes == 1 { "it" } else { "them" };
        line += &format!("; {} not shown (--level {level} shows {them})", hidden.join(", "));
    }
    if let Some(release) = summary.unknown_release {
        line += &format!("; cpcap does not know Gardener {release}");
    }
    line
}

/// Returns `3 fixable with --fix (2 more with --unsafe-fixes)`, or `None` if nothing is fixable.
fn describe_fixable(Fixable { safe, doubtful }: Fixable) -> Option<String> {
    match (safe, doubtful) {
        (0, 0) => None,
        (0, doubtful) => Some(format!("{doubtful} fixable with --fix --unsafe-fixes")),
        (safe, 0) => Some(format!("{safe} fixable with --fix")),
        (safe, doubtful) => {
            Some(format!("{safe} fixable with --fix ({doubtful} more with --unsafe-fixes)"))
        }
    }
}

/// Formats the non-zero counts with their nouns.
pub(crate) fn format_counts(counts: &[(usize, &str)]) -> Vec<String> {
    counts
        .iter()
        .filter(|(count, _)| *count > 0)
        .map(|(count, noun)| pluralize(*count, noun))
        .collect()
}

/// Summarizes the changes that `--fix` would make, without a newline.
#[must_use]
pub fn would_fix(summary: &Summary) -> String {
    let fixes = summary.fixes.unwrap_or_default();
    format!("would fix {}", describe_fixes(fixes))
}

/// Returns `3 findings in 2 files (1 more with --unsafe-fixes)`.
fn describe_fixes(fixes: FixCounts) -> String {
    let mut text = match fixes.fixed {
        0 => "nothing".to_owned(),
        fixed => format!("{} in {}", pluralize(fixed, "finding"), pluralize(fixes.files, "file")),
    };
    if fixes.more > 0 {
        text += &format!(" ({} more with --unsafe-fixes)", fixes.more);
    }
    text
}

/// Writes the `--verbose` details: skipped documents and parser statistics.
///
/// # Errors
/// Returns the writer's error.
pub fn write_details(
    outcome: &LintOutcome,
    sources: &Sources,
    out: &mut dyn Write,
) -> io::Result<()> {
    for skipped in &outcome.skipped {
        let description = match (&skipped.api_version, &skipped.kind) {
            (Some(version), Some(kind)) => format!("{kind} ({version})"),
            (_, Some(kind)) => format!("{kind} without apiVersion"),
            (Some(version), None) => format!("{version} object without a kind"),
            (None, None) => "not a Kubernetes object".to_owned(),
        };
        let name = sources.get(skipped.file).name();
        writeln!(
            out,
            "skipped: {} (document {}): {}",
            escape_runner_commands(sanitize::escape_line(name).into_owned()),
            skipped.document,
            escape_runner_commands(sanitize::escape_line(&description).into_owned())
        )?;
    }
    let readers = outcome.readers;
    writeln!(
        out,
        "read: YAML documents in one pass: {}, by the full parser: {}",
        readers.quick, readers.parser
    )
}

/// Marks the `limit` most severe findings. Among equally severe ones, the first are selected.
fn select_most_severe(severities: impl Iterator<Item = Severity>, limit: usize) -> Vec<bool> {
    let mut ranking: Vec<_> = severities.map(Reverse).enumerate().collect();
    ranking.stable_sort_by_key(|(_, severity)| *severity);
    let mut selected = vec![false; ranking.len()];
    for (index, _) in ranking.into_iter().take(limit) {
        selected[index] = true;
    }
    selected
}

/// Combines the field, message and help, for formats with a single message field.
fn full_message(finding: &Finding, sources: &Sources) -> String {
    let field = finding.named_prefix(sources);
    let help = finding.help.as_ref().map_or_else(String::new, |help| format!("\nhelp: {help}"));
    format!("{field}{}{help}", finding.display_message())
}
