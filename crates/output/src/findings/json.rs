//! The versioned JSON format of `lint`, independent of the internal types.

use std::borrow::Cow;
use std::io::{self, Write};

use cpcap_base::finding::{ErrorType, Finding, Fix, Origin, Severity, Subject};
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::{Source, Sources, Span};
use cpcap_linter::lint::{LintOutcome, SkippedDocument, Summary};
use schemars::JsonSchema;
use serde::Serialize;

use super::printable_fixes::PrintableFixes;
use crate::findings::FindingDisplayOptions;
use crate::findings::shoot_groups::group_across_shoots;
use crate::findings::statistics::{RuleCount, count_by_rule};
use crate::json;

/// Incremented when a field is removed or changes its meaning, but not when one is added.
pub(crate) const SCHEMA_VERSION: u32 = 1;

/// The output of `cpcap lint --format json`.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Report<'a> {
    /// The version of this format.
    schema_version: u32,
    /// The totals for the run.
    summary: Summary,
    /// The findings, sorted by file, document, position and rule.
    findings: Vec<JsonFinding<'a>>,
    /// The skipped documents of other kinds, in input order.
    skipped: Vec<JsonSkipped<'a>>,
    /// With `--summary`: Shoot findings, grouped if they differ only in Shoot and worker pool
    /// names.
    #[serde(skip_serializing_if = "Option::is_none")]
    folded: Option<Vec<JsonFolded<'a>>>,
    /// With `--statistics`: the rules with findings, most findings first.
    #[serde(skip_serializing_if = "Option::is_none")]
    statistics: Option<Vec<RuleCount<'a>>>,
}

/// A group of findings that differ only in their Shoot and worker pool names.
#[derive(Debug, Serialize, JsonSchema)]
struct JsonFolded<'a> {
    /// The rule, `group/name`.
    rule: &'a str,
    /// The severity.
    #[schemars(with = "String", extend("enum" = ["error", "warning", "note"]))]
    severity: Severity,
    /// The message, with Shoot and worker pool names replaced by `…`.
    message: String,
    /// The number of findings.
    count: usize,
    /// The number of affected Shoots.
    shoots: usize,
    /// The index of the group's first finding in `findings`.
    first: usize,
}

/// A document that is not a CloudProfile, NamespacedCloudProfile or Shoot.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct JsonSkipped<'a> {
    /// The file.
    file: &'a str,
    /// The zero-based index of the YAML document in the file.
    document: usize,
    /// Its `apiVersion`.
    #[serde(skip_serializing_if = "Option::is_none")]
    api_version: Option<&'a str>,
    /// Its kind.
    #[serde(skip_serializing_if = "Option::is_none")]
    kind: Option<&'a str>,
}

/// A finding.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct JsonFinding<'a> {
    /// The rule, `group/name`.
    rule: &'a str,
    /// The severity.
    #[schemars(with = "String", extend("enum" = ["error", "warning", "note"]))]
    severity: Severity,
    /// The source of the requirement, such as static validation or a provider webhook.
    #[schemars(with = "String", extend("enum" = ["decode", "static", "admission", "provider", "documented", "selection", "design", "time", "size", "change", "input"]))]
    origin: Origin,
    /// The file.
    file: &'a str,
    #[serde(flatten)]
    subject: &'a Subject,
    /// The path as the API server prints it.
    #[serde(skip_serializing_if = "Option::is_none")]
    field: Option<&'a FieldPath>,
    /// The field error type that the API server would report.
    #[serde(rename = "type", skip_serializing_if = "Option::is_none")]
    error_type: Option<&'static str>,
    /// Whether the API server reports this only after earlier errors are fixed. Omitted if false.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schemars(default)]
    afterwards: bool,
    /// The finding that this one follows from, which should be fixed first.
    #[serde(skip_serializing_if = "Option::is_none")]
    follows: Option<JsonFollows<'a>>,
    /// The offending value.
    #[serde(skip_serializing_if = "Option::is_none")]
    value: Option<&'a str>,
    /// What is wrong and why it matters.
    message: Cow<'a, str>,
    /// Advice on how to fix the problem.
    #[serde(skip_serializing_if = "Option::is_none")]
    help: Option<&'a str>,
    /// The source range. For a missing field, the nearest enclosing key.
    span: JsonSpan,
    /// Related locations.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    related: Vec<Related<'a>>,
    /// An automatic fix.
    #[serde(skip_serializing_if = "Option::is_none")]
    fix: Option<JsonFix<'a>>,
}

/// A finding that causes another.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "Follows")]
struct JsonFollows<'a> {
    /// Its rule.
    rule: &'a str,
    /// Its path.
    #[serde(skip_serializing_if = "Option::is_none")]
    field: Option<&'a FieldPath>,
    /// Its file, if it is about another object.
    #[serde(skip_serializing_if = "Option::is_none")]
    file: Option<&'a str>,
    /// Its object, if that is another one.
    #[serde(flatten)]
    subject: Option<&'a Subject>,
}

/// A related location.
#[derive(Debug, Serialize, JsonSchema)]
struct Related<'a> {
    /// The file.
    file: &'a str,
    /// The source range.
    span: JsonSpan,
    /// A description of the location.
    message: &'a str,
}

/// A range in a source file.
#[derive(Debug, Serialize, JsonSchema)]
struct JsonSpan {
    /// The first character.
    start: Position,
    /// Just after the last character.
    end: Position,
}

/// A position in a source file.
#[derive(Debug, Serialize, JsonSchema)]
struct Position {
    /// The one-based line number.
    line: u32,
    /// The one-based column, in characters.
    column: u32,
    /// The zero-based byte offset.
    byte: u32,
}

/// An automatic fix.
#[derive(Debug, Serialize, JsonSchema)]
struct JsonFix<'a> {
    /// A short description of the fix.
    title: &'a str,
    /// Whether the fix is certain to preserve the author's intent.
    #[schemars(extend("enum" = ["safe", "unsafe"]))]
    applicability: &'a str,
    /// Sorted, non-overlapping edits to the finding's file.
    edits: Vec<JsonEdit<'a>>,
}

/// A text replacement.
#[derive(Debug, Serialize, JsonSchema)]
struct JsonEdit<'a> {
    /// The start of the replaced byte range.
    start: u32,
    /// The exclusive end of the replaced byte range.
    end: u32,
    /// The replacement text.
    text: &'a str,
}

pub(super) fn write(
    outcome: &LintOutcome,
    sources: &Sources,
    options: FindingDisplayOptions<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let mut fixes = PrintableFixes::default();
    let findings =
        outcome.findings.iter().map(|finding| json_finding(finding, sources, &mut fixes));
    let skipped = outcome.skipped.iter().map(|skipped| json_skipped(skipped, sources));
    let report = Report {
        schema_version: SCHEMA_VERSION,
        summary: outcome.summary,
        findings: findings.collect(),
        skipped: skipped.collect(),
        folded: options.folded.then(|| json_folded(outcome)),
        statistics: options.statistics.then(|| count_by_rule(&outcome.findings)),
    };
    json::write_report(&report, out)
}

fn json_skipped<'a>(skipped: &'a SkippedDocument, sources: &'a Sources) -> JsonSkipped<'a> {
    JsonSkipped {
        file: sources.get(skipped.file).name(),
        document: skipped.document,
        api_version: skipped.api_version.as_deref(),
        kind: skipped.kind.as_deref(),
    }
}

fn json_folded(outcome: &LintOutcome) -> Vec<JsonFolded<'_>> {
    let about_shoots =
        group_across_shoots(&outcome.findings).into_iter().filter(|group| group.shoots() > 0);
    let folded = about_shoots.map(|group| JsonFolded {
        rule: group.first.rule,
        severity: group.first.severity,
        count: group.count,
        shoots: group.shoots(),
        first: group.index,
        message: group.message.into_owned(),
    });
    folded.collect()
}

fn json_finding<'a>(
    finding: &'a Finding,
    sources: &'a Sources,
    fixes: &mut PrintableFixes,
) -> JsonFinding<'a> {
    let source = sources.get(finding.place.file);
    let related = finding.related.iter().map(|label| {
        let source = sources.get(label.place.file);
        Related {
            file: source.name(),
            span: json_span(source, label.place.span),
            message: &label.text,
        }
    });
    JsonFinding {
        rule: finding.rule,
        severity: finding.severity,
        origin: finding.origin,
        file: source.name(),
        subject: &finding.subject,
        field: (!finding.field.is_root()).then_some(&finding.field),
        error_type: finding.error_type.map(ErrorType::as_str),
        afterwards: finding.afterwards,
        follows: finding.cause.as_ref().map(|cause| JsonFollows {
            rule: cause.rule,
            field: (!cause.field.is_root()).then_some(&cause.field),
            file: cause.subject.as_ref().map(|_| sources.get(cause.place.file).name()),
            subject: cause.subject.as_deref(),
        }),
        value: finding.value.as_deref(),
        message: finding.display_message(),
        help: finding.help.as_deref(),
        span: json_span(source, finding.place.span),
        related: related.collect(),
        fix: fixes.select(finding, sources).map(json_fix),
    }
}

fn json_fix(fix: &Fix) -> JsonFix<'_> {
    let edits = fix.edits.iter().map(|edit| JsonEdit {
        start: edit.span.start,
        end: edit.span.end,
        text: &edit.text,
    });
    JsonFix {
        title: &fix.title,
        applicability: if fix.safe { "safe" } else { "unsafe" },
        edits: edits.collect(),
    }
}

fn json_span(source: &Source, span: Span) -> JsonSpan {
    let position = |byte| {
        let location = source.position(byte);
        Position { line: location.line, column: location.column, byte: source.file_offset(byte) }
    };
    JsonSpan { start: position(span.start), end: position(span.end) }
}
