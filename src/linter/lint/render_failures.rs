//! Finds the mistake in values or in a patch that makes a renderer fail.

use super::decoding::find_syntax_errors;
use super::inputs::{parse_inputs, report_mistake};
use crate::analysis::probes::explain_failure;
use crate::base::finding::{Finding, Severity};
use crate::base::reported::Reported;
use crate::base::source::rendering::Rendering;
use crate::base::source::{FileId, Sources};
use crate::linter::rules::yaml::{duplicate_key, ignored_content};
use crate::linter::suppress::anchor_findings;

/// Returns the mistakes that explain why a renderer fails: the first syntax error of each input,
/// or else a key without which it succeeds.
pub(crate) fn explain_render_failure(rendering: &Rendering, sources: &Sources) -> Vec<Finding> {
    let is_parsed = |file: &FileId| {
        !rendering.is_helm
            || sources.get(*file).path().ends_with("/Chart.yaml")
            || rendering.data.iter().any(|data| data.file == *file)
    };
    let files = parse_inputs(sources, rendering.inputs.iter().copied().filter(is_parsed));
    let mut findings = find_syntax_errors(sources, files.iter());
    // Helm accepts a duplicate key, and any other error is more certain to stop Kustomize.
    let is_duplicate = |finding: &Reported| finding.rule == duplicate_key::RULE.name;
    findings.retain(|finding| {
        finding.severity == Severity::Error || finding.rule == ignored_content::RULE.name
    });
    if rendering.is_helm || !findings.iter().all(is_duplicate) {
        findings.retain(|finding| !is_duplicate(finding));
    }
    findings.dedup_by_key(|finding| finding.place.file);
    if findings.is_empty()
        && let Some(mistake) = explain_failure(rendering, sources)
    {
        report_mistake(&mistake, sources, &mut findings);
    }
    anchor_findings(&mut findings, files.iter());
    let finish = |finding: Reported| Finding {
        severity: Severity::Error,
        fix: None,
        ..finding.into_finding()
    };
    findings.into_iter().map(finish).collect()
}
