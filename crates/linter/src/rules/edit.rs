//! Attaches common fixes to findings.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::finding::Edit;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::FieldPath;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Span;
use cpcap_edit::{remove_duplicate_item, replace_name, replace_scalar};

use crate::rules::FindingBuilder;

/// Proposes the nearest name that the user has defined for a reference that finds nothing.
pub(super) fn propose_reference(
    report: FindingBuilder,
    text: &str,
    written: Spanned<&str>,
    defined: Option<&str>,
) -> FindingBuilder {
    match defined {
        Some(defined) => report.propose_name(format!("write `{defined}`"), text, written, defined),
        None => report,
    }
}

/// Adds an unsafe fix that replaces a name. For a reference, use [`propose_reference`].
pub(super) fn add_name_fix(
    report: FindingBuilder,
    text: &str,
    old: Spanned<&str>,
    intended: Option<&str>,
) -> FindingBuilder {
    add_replacement(report, "write", text, old, intended)
}

/// Adds an unsafe fix that replaces a value with one from a fixed list.
pub(super) fn add_value_fix(
    report: FindingBuilder,
    text: &str,
    old: Spanned<&str>,
    intended: Option<&str>,
) -> FindingBuilder {
    add_replacement(report, "replace it by", text, old, intended)
}

fn add_replacement(
    report: FindingBuilder,
    verb: &str,
    text: &str,
    old: Spanned<&str>,
    intended: Option<&str>,
) -> FindingBuilder {
    let Some(intended) = intended else {
        return report;
    };
    let edit = replace_name(text, old.span, old.value, intended);
    report.maybe_unsafe_fix(format!("{verb} `{intended}`"), edit)
}

/// Adds a fix that replaces a misspelled keyword. It is safe if only the case differs.
pub(super) fn correct_keyword(
    report: FindingBuilder,
    text: &str,
    old: Spanned<&str>,
    intended: &str,
) -> FindingBuilder {
    let title = format!("write `{intended}`");
    let edit = replace_scalar(text, old, intended);
    if old.eq_ignore_ascii_case(intended) {
        report.maybe_safe_fix(title, edit)
    } else {
        report.maybe_unsafe_fix(title, edit)
    }
}

/// Returns the edits of a fix that replaces one span.
pub(super) fn replace_span(span: Span, text: impl Into<String>) -> Vec<Edit> {
    let text = text.into();
    vec![Edit { span, text }]
}

/// Adds a safe fix that removes a list item if it is identical to an earlier one.
pub(super) fn add_duplicate_removal(
    report: FindingBuilder,
    item: &DecodedObject<'_>,
    path: impl Into<FieldPath>,
    span: Span,
) -> FindingBuilder {
    let edit = remove_duplicate_item(item, &path.into(), span);
    report.maybe_safe_fix("remove the repetition", edit)
}

/// Sorts and deduplicates edits. Returns none if any overlap.
pub(super) fn sort_edits(mut edits: Vec<Edit>) -> Vec<Edit> {
    edits.stable_sort_by(|a, b| (a.span, &a.text).cmp(&(b.span, &b.text)));
    edits.dedup();
    let overlap = edits.array_windows().any(|[a, b]| a.span.end > b.span.start);
    if overlap { Vec::new() } else { edits }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn edits_are_sorted_and_do_not_overlap() {
        let edit = |start, end| Edit { span: Span::new(start, end), text: "x".to_owned() };
        assert_eq!(sort_edits(vec![edit(4, 5), edit(1, 2), edit(4, 5)]), [edit(1, 2), edit(4, 5)]);
        assert_eq!(sort_edits(vec![edit(1, 3), edit(2, 4)]), []);
    }
}
