//! Writes a GitLab Code Quality report, which is a subset of the Code Climate format.

use std::borrow::Cow;
use std::io::{self, Write};

use cpcap_base::finding::{Finding, Severity};
use cpcap_base::source::Sources;
use cpcap_linter::lint::LintOutcome;
use serde::Serialize;

use crate::findings::fingerprint::compute_fingerprints;
use crate::findings::origins::{locate_in_repository, name_file};
use crate::findings::{FindingDisplayOptions, full_message};
use crate::json;

#[derive(Serialize)]
struct CodeQualityIssue<'a> {
    description: String,
    check_name: &'a str,
    fingerprint: String,
    severity: &'static str,
    location: CodeQualityLocation<'a>,
}

#[derive(Serialize)]
struct CodeQualityLocation<'a> {
    path: Cow<'a, str>,
    lines: CodeQualityLines,
}

#[derive(Serialize)]
struct CodeQualityLines {
    begin: u32,
    end: u32,
}

pub(super) fn write(
    outcome: &LintOutcome,
    sources: &Sources,
    options: FindingDisplayOptions<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let fingerprints = compute_fingerprints(outcome, sources, options);
    let findings = locate_in_repository(&outcome.findings, sources);
    let issues = findings
        .iter()
        .zip(fingerprints)
        .map(|(finding, fingerprint)| build_issue(finding, fingerprint, sources, options));
    json::write_report(&issues.collect::<Vec<_>>(), out)
}

fn build_issue<'a>(
    finding: &'a Finding,
    fingerprint: String,
    sources: &'a Sources,
    options: FindingDisplayOptions<'_>,
) -> CodeQualityIssue<'a> {
    let source = sources.get(finding.place.file);
    let line = |offset| source.position(offset).line;
    CodeQualityIssue {
        description: full_message(finding, sources),
        check_name: finding.rule,
        fingerprint,
        severity: match finding.severity {
            Severity::Error => "major",
            Severity::Warning => "minor",
            Severity::Note => "info",
        },
        location: CodeQualityLocation {
            path: options.relative_path(name_file(finding.place.file, sources)),
            lines: CodeQualityLines {
                begin: line(finding.place.span.start),
                end: line(finding.place.span.end),
            },
        },
    }
}
