//! Finds the mistake in values, a patch or a template that makes a renderer fail.

use cpcap_analysis::landscape::ParsedFile;
use cpcap_analysis::probes::texts::{ParsedData, parse_data};
use cpcap_analysis::probes::{InsertionMistake, explain_failure, find_broken_insertion};
use cpcap_base::finding::{Finding, Severity};
use cpcap_base::source::rendering::Rendering;
use cpcap_base::source::{FileId, Sources};

use super::decoding::find_syntax_errors;
use super::inputs::{parse_inputs, parse_text, report_mistake};
use crate::rules::yaml::{duplicate_key, ignored_content};
use crate::suppress::anchor_findings;

/// Returns the mistakes that explain why a renderer fails: the first syntax error of each input,
/// or else an insertion or a key without which it succeeds.
pub fn explain_render_failure(rendering: &Rendering, sources: &Sources) -> Vec<Finding> {
    let is_parsed = |file: &FileId| {
        !rendering.is_helm
            || sources.get(*file).path().ends_with("/Chart.yaml")
            || rendering.data.iter().any(|data| data.file == *file)
    };
    let mut files = parse_inputs(sources, rendering.inputs.iter().copied().filter(is_parsed));
    let data = parse_data(&rendering.data, rendering.is_helm, sources);
    files.extend(data.iter().filter_map(|parsed| parse_embedded(parsed, sources)));
    let mut findings = find_syntax_errors(sources, files.iter());
    // Helm accepts a duplicate key, and any other error is more certain to stop Kustomize.
    let is_duplicate = |finding: &Finding| finding.rule == duplicate_key::RULE.name;
    findings.retain(|finding| {
        finding.severity == Severity::Error || finding.rule == ignored_content::RULE.name
    });
    if rendering.is_helm || !findings.iter().all(is_duplicate) {
        findings.retain(|finding| !is_duplicate(finding));
    }
    findings.dedup_by_key(|finding| finding.place.file);
    if findings.is_empty() {
        findings.extend(report_insertion(rendering, sources));
    }
    if findings.is_empty()
        && let Some(mistake) = explain_failure(rendering, sources)
    {
        report_mistake(&mistake, sources, &mut findings);
    }
    anchor_findings(&mut findings, files.iter());
    let finish = |finding: Finding| Finding { severity: Severity::Error, fix: None, ..finding };
    findings.into_iter().map(finish).collect()
}

fn report_insertion(rendering: &Rendering, sources: &Sources) -> Option<Finding> {
    let (place, mistake) = find_broken_insertion(rendering, sources)?;
    let (message, help) = match mistake {
        InsertionMistake::TooShallow(width) => (
            "the template indents these entries less than their key, so its output is not valid YAML",
            format!("change the width to {width}"),
        ),
        InsertionMistake::Unconverted(function) => (
            "the template prints a list or map without converting it, so its output is not valid YAML",
            format!("add `| {function}` after this value"),
        ),
    };
    Some(Finding::for_failed_render(place, message, help))
}

/// Returns a file with only the YAML that a renderer parses from its strings.
fn parse_embedded<'s>(parsed: &ParsedData<'_>, sources: &'s Sources) -> Option<ParsedFile<'s>> {
    let source = sources.get(parsed.data.file);
    let embedded = parsed.list_texts().into_iter().filter(|text| text.is_embedded);
    let spans: Vec<_> = embedded.map(|text| text.document.span).collect();
    if spans.is_empty() {
        return None;
    }
    let mut file = parse_text(parsed.data.file, source, source.blocks().text());
    file.documents.retain(|document| spans.contains(&document.span));
    Some(file)
}
