//! Finds the forgotten dashes and spaces that would otherwise look like wrong indentation.

use cpcap_base::finding::{Edit, Finding, Repair};
use cpcap_base::source::Span;

use super::lines::{DASH, Line, Lines};
use super::{Symptom, move_to_line};
use crate::rules::schema::wrong_type;
use crate::rules::yaml::duplicate_key;

/// Gives a repair to each finding that a missing dash explains, and adds that dash to `lines`.
pub(super) fn explain_missing_dashes(findings: &mut [&mut Finding], lines: &mut Lines<'_>) {
    for finding in findings {
        let index = lines.index_at(finding.place.span.range().start);
        let is_syntax_error = Symptom::of(finding) == Some(Symptom::Syntax);
        let entry = if is_syntax_error {
            find_first_entry(lines, index)
        } else if finding.rule == duplicate_key::RULE.name && repeats_first_key(lines, index) {
            Some(index)
        } else {
            None
        };
        let Some((entry, line)) = entry.and_then(|entry| Some((entry, *lines.get(entry)?))) else {
            continue;
        };
        // A repeated key may be just that, so its own help stays.
        if is_syntax_error {
            move_to_line(finding, &line);
            finding.set_message("this list entry has no dash".to_owned());
            finding.help = line.key().map(|key| format!("write `{DASH}{key}`"));
        }
        let start = line.span().range().start;
        let edit = Edit::new(Span::new(start - DASH.len(), start), DASH);
        finding.repair = Some(Repair { file: finding.place.file, edits: vec![edit] });
        lines.add_dash(entry);
    }
}

/// Gives a repair to `name:value`, which is one text. The key below it is then a syntax error.
pub(super) fn explain_missing_spaces(findings: &mut [&mut Finding], text: &str) {
    for finding in findings.iter_mut().filter(|finding| finding.rule == wrong_type::RULE.name) {
        let range = finding.place.span.range();
        let first_line = text.get(range.clone()).and_then(|value| value.lines().next());
        if let Some((key, value)) = first_line.and_then(|line| line.split_once(':'))
            && key.chars().all(|character| character.is_ascii_alphanumeric())
            && value.starts_with(|character: char| !character.is_whitespace())
        {
            let edit = Edit::new(Span::at(range.start + key.len() + 1), " ");
            finding.repair = Some(Repair { file: finding.place.file, edits: vec![edit] });
        }
    }
}

/// Whether a line has the key that starts the list entry above it, with another value.
fn repeats_first_key(lines: &Lines<'_>, index: usize) -> bool {
    let Some(line) = lines.get(index) else {
        return false;
    };
    let entry = lines.list_enclosing(index).first().and_then(|entry| lines.get(*entry));
    entry.is_some_and(|entry| {
        lacks_dash_of(line, entry) && (line.entry() != entry.entry() || line.entry().ends_with(':'))
    })
}

/// Returns the first entry of the list that the line `second` continues, if it lacks its dash.
fn find_first_entry(lines: &Lines<'_>, second: usize) -> Option<usize> {
    let entry = lines.get(second)?;
    let is_inside =
        |index: &usize| lines.get(*index).is_some_and(|line| line.indent > entry.indent);
    let first = (0..second).rev().take_while(is_inside).last()?;
    let starts_value = lines.get(first.checked_sub(1)?)?.content.ends_with(':');
    (starts_value && lacks_dash_of(lines.get(first)?, entry)).then_some(first)
}

/// Whether `line` starts like the list entry `entry`, apart from the dash.
fn lacks_dash_of(line: &Line<'_>, entry: &Line<'_>) -> bool {
    entry.has_dash()
        && !line.has_dash()
        && line.indent == entry.indent + DASH.len()
        && line.key().is_some()
        && line.key() == entry.key()
}
