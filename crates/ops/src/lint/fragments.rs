//! Validates the pasted fragments that `match` and `table` read, as if they had their header.

use cpcap_analysis::landscape::InputFile;
use cpcap_base::config::Settings;
use cpcap_base::finding::{Edit, Finding};
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::{Place, Span};
use cpcap_edit::examples::ExampleEdits;
use cpcap_edit::patch::Patch;
use cpcap_linter::lint::LintOutcome;
use cpcap_linter::rules::schema::{missing_kind, renamed_field};

use super::LintJob;
use crate::lint::run::LintFiles;

/// Adds the findings of each fragment after the one about its missing header.
pub(super) fn add_fragment_findings(outcome: &mut LintOutcome, job: &LintJob<'_>) {
    let is_header_error = |finding: &Finding| finding.rule == missing_kind::RULE.name;
    let headless = outcome.findings.iter().filter(|finding| is_header_error(finding));
    let mut files: Vec<_> = headless.map(|finding| finding.place.file).collect();
    files.dedup();
    for input in job.primary.iter().filter(|input| files.contains(&input.file)) {
        let edits = ExampleEdits::find(job.sources.get(input.file));
        if edits.headers.is_empty() {
            continue;
        }
        // With the draft names, every capability would seem to be undefined.
        let mut findings = lint_edited(*input, &edits.headers, job);
        findings.retain(|finding| finding.rule == renamed_field::RULE.name);
        findings.extend(lint_edited(*input, &edits.combine(), job));
        findings.stable_sort_by_key(|finding| finding.place);
        findings.dedup_by(|next, first| (next.rule, next.place) == (first.rule, first.place));
        for header in &edits.headers {
            let Some(position) = outcome.findings.iter().rposition(|finding| {
                is_header_error(finding)
                    && finding.place.file == input.file
                    && finding.place.span.start <= header.span.start
            }) else {
                continue;
            };
            let document = outcome.findings[position].subject.document;
            // A fragment is expected to lack whole sections, which is reported at `spec`.
            let in_fragment = findings.iter().filter(|finding| {
                finding.subject.document == document && finding.place.span.start > header.span.start
            });
            outcome.findings.splice(position + 1..=position, in_fragment.cloned());
            let count = outcome.skipped.len();
            outcome.skipped.retain(|other| (other.file, other.document) != (input.file, document));
            outcome.summary.skipped -= count - outcome.skipped.len();
        }
    }
    outcome.recount();
}

/// Lints a file with `edits` applied, and returns findings that point into the unedited text.
fn lint_edited(input: InputFile, edits: &[Edit], job: &LintJob<'_>) -> Vec<Finding> {
    let source = job.sources.get(input.file);
    let Some(text) = Patch::new(edits).and_then(|patch| patch.apply(source.text())) else {
        return Vec::new();
    };
    let mut sources = job.sources.clone();
    sources.reuse(input.file, source.with_text(text));
    let settings = Settings { baseline: None, ..job.settings.clone() };
    let files = LintFiles {
        sources: &sources,
        input: &[input],
        context: &[],
        old: &[],
        settings: &settings,
        budget: job.budget,
    };
    let mut findings = files.lint(None).findings;
    findings.retain(|finding| finding.place.file == input.file);
    let restore = |place: &mut Place| {
        if place.file == input.file {
            place.span = restore_span(place.span, edits);
        }
    };
    for finding in &mut findings {
        // The API server never sees the fragment, and a fix would need the header first.
        finding.error_type = None;
        finding.fix = None;
        restore(&mut finding.place);
        finding.related.iter_mut().for_each(|label| restore(&mut label.place));
        finding.cause.iter_mut().for_each(|cause| restore(&mut cause.place));
    }
    findings
}

/// Returns the text that a span had before the `edits`, which are in order. New text maps to
/// all that it replaces.
fn restore_span(span: Span, edits: &[Edit]) -> Span {
    let restore = |offset: usize, is_end: bool| {
        let mut read = 0;
        let mut written = 0;
        for edit in edits {
            let old = edit.span.range();
            let start = written + (old.start - read);
            if offset < start + usize::from(is_end) {
                break;
            }
            read = old.end;
            written = start + edit.text.len();
            if offset < written {
                return if is_end { old.end } else { old.start };
            }
        }
        read + (offset - written)
    };
    let start = restore(span.range().start, false);
    Span::new(start, restore(span.range().end, true).max(start))
}
