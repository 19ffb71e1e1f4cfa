//! Reports the mistakes in Helm values and Kustomize patches, which the rendered objects do not show.

use std::collections::BTreeSet;
use std::sync::Arc;

use cpcap_analysis::landscape::ParsedFile;
use cpcap_base::finding::{Edit, Finding, Origin, Repair, Severity};
use cpcap_base::line_diff::{Hunk, list_hunks};
use cpcap_base::model::path::FieldPath;
use cpcap_base::secrets::{HIDDEN, SecretSpans, mask_cell, mask_key};
use cpcap_base::source::rendering::{DataFile, InputMistake, InputMistakeKind};
use cpcap_base::source::{FileId, Source, Sources, Span};
use cpcap_base::yaml;

use super::document_rules::run_document_rules;
use crate::rules::FindingBuilder;
use crate::rules::schema::wrong_type;
use crate::rules::yaml::{
    changed_number, duplicate_key, late_merge_key, replaced_value, unchecked_input,
    unmatched_target, unread_key,
};
use crate::suppress::anchor_findings;

/// Returns the positions of the renderings that produce any of the `files`. One that produces nothing counts too.
fn select_renderings(files: &[&ParsedFile<'_>], sources: &Sources) -> BTreeSet<usize> {
    let mut positions = BTreeSet::new();
    if sources.probes.is_some() {
        for file in files {
            positions.extend(sources.list_renderings(file.file).map(|(position, _)| position));
        }
        positions.extend(
            (0..sources.renderings.len())
                .filter(|position| sources.renderings[*position].output.is_empty()),
        );
    }
    positions
}

/// Lists the values and patches behind `files` that may have a suppression comment.
pub(super) fn list_commented_inputs<'s>(
    files: &[&ParsedFile<'_>],
    sources: &'s Sources,
) -> Vec<&'s DataFile> {
    let renderings = select_renderings(files, sources);
    if renderings.is_empty() {
        return Vec::new();
    }
    let mut seen: BTreeSet<FileId> = files.iter().map(|file| file.file).collect();
    let inputs = renderings.into_iter().flat_map(|position| &sources.renderings[position].data);
    inputs
        .filter(|data| {
            seen.insert(data.file)
                && memchr::memmem::find(sources.get(data.file).text().as_bytes(), b"cpcap")
                    .is_some()
        })
        .collect()
}

/// Parses inputs of a renderer. Any `{{` in them is data, and all of their documents count.
pub(super) fn parse_inputs(
    sources: &Sources,
    files: impl Iterator<Item = FileId>,
) -> Vec<ParsedFile<'_>> {
    files.map(|file| parse_text(file, sources.get(file), sources.get(file).text())).collect()
}

/// `text` has the offsets of `source`.
pub(super) fn parse_text<'s>(file: FileId, source: &'s Source, text: &'s str) -> ParsedFile<'s> {
    ParsedFile {
        file,
        home: file,
        source,
        text,
        documents: yaml::read(text),
        template: None,
        strangers: BTreeSet::new(),
        patch_of: None,
    }
}

/// Reports the confirmed mistakes in the inputs from which `files` are rendered.
pub(super) fn report_input_mistakes(files: &[&ParsedFile<'_>], sources: &Sources) -> Vec<Finding> {
    let mistakes = sources.probes.as_ref().map_or(&[][..], |probes| &probes.mistakes);
    let mut findings = Vec::new();
    if mistakes.is_empty() {
        return findings;
    }
    let renderings = select_renderings(files, sources);
    let mut places = BTreeSet::new();
    for mistake in mistakes {
        if renderings.contains(&mistake.rendering) && places.insert(mistake.place) {
            let count = findings.len();
            report_mistake(mistake, sources, &mut findings);
            if let Some(finding) = findings.get_mut(count) {
                finding.repair = build_repair(mistake, files);
            }
        }
    }
    let inputs: BTreeSet<FileId> = places.iter().map(|place| place.file).collect();
    anchor_findings(&mut findings, parse_inputs(sources, inputs.into_iter()).iter());
    findings
}

pub(super) fn report_mistake(
    mistake: &InputMistake,
    sources: &Sources,
    findings: &mut Vec<Finding>,
) {
    let source = sources.get(mistake.place.file);
    let span = mistake.place.span;
    let written = source.slice(span).trim_matches(['"', '\'']);
    let is_secret = SecretSpans::find(source.text()).overlap(span.range());
    // Elsewhere the text resembles a word of the templates, or of Gardener.
    let is_arbitrary =
        matches!(mistake.kind, InputMistakeKind::DuplicateKey { .. } | InputMistakeKind::DottedKey);
    let text = &if is_secret && is_arbitrary { HIDDEN.to_owned() } else { mask_key(written) };
    let (rule, report) = match &mistake.kind {
        InputMistakeKind::DuplicateKey { first, lacks_dash, keeps_first } => (
            &duplicate_key::RULE,
            duplicate_key::report_in_input(span, text, *first, *lacks_dash, *keeps_first),
        ),
        InputMistakeKind::LateMerge { keys, first } => {
            let hidden = [HIDDEN.to_owned()];
            let keys = if is_secret { &hidden[..] } else { keys };
            (&late_merge_key::RULE, late_merge_key::report_in_input(span, keys, *first))
        }
        InputMistakeKind::SyntaxError => {
            let mut problems = Vec::new();
            run_document_rules(
                &parse_text(mistake.place.file, source, source.text()),
                &mut problems,
            );
            let error = problems.into_iter().find(|finding| finding.severity == Severity::Error);
            return findings.extend(error);
        }
        InputMistakeKind::ChangedScalar { rendered, loses_quotes } => {
            let rendered = mask_cell(rendered);
            (
                &changed_number::RULE,
                changed_number::report(
                    span,
                    (!is_secret).then_some(text),
                    &rendered,
                    *loses_quotes,
                ),
            )
        }
        InputMistakeKind::ReplacedScalar { rendered } => {
            let rendered = mask_cell(rendered);
            (
                &replaced_value::RULE,
                replaced_value::report(span, (!is_secret).then_some(text), &rendered),
            )
        }
        InputMistakeKind::DottedKey => (&unread_key::RULE, unread_key::report_dotted(span, text)),
        InputMistakeKind::AliasedSubchart { alias } => {
            (&unread_key::RULE, unread_key::report_aliased(span, text, alias))
        }
        InputMistakeKind::Unchecked { count } => {
            (&unchecked_input::RULE, unchecked_input::report(span, *count))
        }
        InputMistakeKind::MisspelledKey { intended, is_gardener_name } => (
            &unread_key::RULE,
            unread_key::report_misspelled(span, text, intended, *is_gardener_name),
        ),
        InputMistakeKind::MisspelledPath { intended } => {
            (&unread_key::RULE, unread_key::report_misspelled_path(span, text, intended))
        }
        InputMistakeKind::MisplacedKey { owner, is_too_deep } => {
            (&unread_key::RULE, unread_key::report_misplaced(span, text, owner, *is_too_deep))
        }
        InputMistakeKind::UnmatchedTarget { field, intended } => {
            (&unmatched_target::RULE, unmatched_target::report(span, field, text, intended))
        }
        InputMistakeKind::ScalarForList => {
            let report = FindingBuilder::new(
                Span::at(span.range().start),
                "",
                "the chart expects a list here, but this is a string",
            );
            (&wrong_type::RULE, report.origin(Origin::Input).help("put the value in `[` and `]`"))
        }
    };
    rule.text_reporter(mistake.place.file, &Arc::default(), &FieldPath::ROOT, findings)
        .report(report);
}

/// Returns the edits that the correction makes in the rendered object, which show what follows from the mistake.
fn build_repair(mistake: &InputMistake, files: &[&ParsedFile<'_>]) -> Option<Repair> {
    let (before, after) = mistake.correction.as_ref()?;
    let file = files.iter().find(|file| file.text == before)?.file;
    let old: Vec<&str> = before.split_inclusive('\n').collect();
    let new: Vec<&str> = after.split_inclusive('\n').collect();
    let ends = before.match_indices('\n').map(|(end, _)| end + 1);
    let starts: Vec<usize> = std::iter::once(0).chain(ends).chain([before.len()]).collect();
    let replace = |hunk: Hunk| {
        Edit::new(Span::new(starts[hunk.old.start], starts[hunk.old.end]), new[hunk.new].concat())
    };
    let edits = list_hunks(&old, &new).into_iter().map(replace).collect();
    Some(Repair { file, edits })
}
