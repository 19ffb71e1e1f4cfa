//! Converts findings to LSP diagnostics.

use cpcap_base::finding::{Finding, Severity};
use cpcap_base::manual::rule_url;
use cpcap_base::sanitize::escape_prose;
use cpcap_base::source::{FileId, Source, Sources, Span};
use cpcap_linter::rules::{self, RuleRole};
use cpcap_output::findings::{FoldedFinding, fold_consequences};
use lsp_types::{
    CodeDescription, Diagnostic, DiagnosticRelatedInformation, DiagnosticSeverity, DiagnosticTag,
    Location, NumberOrString, Uri,
};

use super::workspace_edit::DocumentUris;
use super::{PositionConverter, PositionEncoding};

/// The diagnostics of one file. Secondary locations become related information, and the findings that
/// follow from another one are only counted there.
pub(crate) fn diagnostics(
    findings: &[Finding],
    file: FileId,
    sources: &Sources,
    uris: &dyn DocumentUris,
    encoding: PositionEncoding,
) -> Vec<Diagnostic> {
    fold_consequences(findings)
        .iter()
        .filter(|finding| finding.cause.place.file == file)
        .map(|finding| convert_finding(finding, sources, uris, encoding))
        .collect()
}

fn convert_finding(
    folded: &FoldedFinding<'_>,
    sources: &Sources,
    uris: &dyn DocumentUris,
    encoding: PositionEncoding,
) -> Diagnostic {
    let finding = folded.cause;
    let positions = |file| PositionConverter::new(sources.get(file), encoding);
    let related = finding.related.iter().filter_map(|label| {
        Some(DiagnosticRelatedInformation {
            location: Location::new(
                uris.uri(label.place.file)?,
                positions(label.place.file).range(label.place.span),
            ),
            message: escape_prose(&label.text).into_owned(),
        })
    });
    let related: Vec<DiagnosticRelatedInformation> = related.collect();
    let text = format!("{}{}", finding.lead(), finding.display_message());
    let mut message = with_help(&text, finding.help.as_deref());
    message.extend(folded.describe_consequences().map(|line| format!("\n{}", escape_prose(&line))));
    Diagnostic {
        range: positions(finding.place.file).range(finding.place.span),
        severity: Some(convert_severity(folded.severity())),
        code: Some(NumberOrString::String(finding.rule.to_owned())),
        code_description: find_docs_uri(finding.rule).map(|href| CodeDescription { href }),
        source: Some("cpcap".to_owned()),
        message,
        related_information: (!related.is_empty()).then_some(related),
        tags: find_tag(finding.rule).map(|tag| vec![tag]),
        data: None,
    }
}

/// An error in a configuration file.
#[derive(Debug)]
pub(crate) struct ConfigDiagnostic {
    /// The error message.
    pub message: String,
    /// How to fix it.
    pub help: Option<String>,
    /// Its location.
    pub span: Span,
}

/// Converts configuration errors to diagnostics.
pub(crate) fn config_diagnostics(
    problems: impl Iterator<Item = ConfigDiagnostic>,
    source: &Source,
    encoding: PositionEncoding,
) -> Vec<Diagnostic> {
    let positions = PositionConverter::new(source, encoding);
    let convert = |problem: ConfigDiagnostic| Diagnostic {
        range: positions.range(problem.span),
        severity: Some(DiagnosticSeverity::ERROR),
        source: Some("cpcap".to_owned()),
        message: with_help(&problem.message, problem.help.as_deref()),
        ..Diagnostic::default()
    };
    problems.map(convert).collect()
}

/// Appends the help text to a message.
fn with_help(text: &str, help: Option<&str>) -> String {
    let mut message = escape_prose(text).into_owned();
    if let Some(help) = help {
        message.push_str("\nhelp: ");
        message.push_str(&escape_prose(help));
    }
    message
}

fn convert_severity(level: Severity) -> DiagnosticSeverity {
    match level {
        Severity::Error => DiagnosticSeverity::ERROR,
        Severity::Warning => DiagnosticSeverity::WARNING,
        Severity::Note => DiagnosticSeverity::INFORMATION,
    }
}

/// The rule's documentation URL, if the build has one.
fn find_docs_uri(rule: &str) -> Option<Uri> {
    rule_url(rule)?.parse().ok()
}

fn find_tag(rule: &str) -> Option<DiagnosticTag> {
    match rules::role(rule) {
        Some(RuleRole::Unused) => Some(DiagnosticTag::UNNECESSARY),
        Some(RuleRole::Outdated) => Some(DiagnosticTag::DEPRECATED),
        _ => None,
    }
}
