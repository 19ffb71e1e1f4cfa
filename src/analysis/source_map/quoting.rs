//! A Helm template decides whether a value is rendered in quotes, whatever the values file has.

use crate::base::finding::Finding;
use crate::base::source::{FileId, Place, Source, Sources, Span};

pub(super) const QUOTES: [char; 2] = ['"', '\''];

/// Returns the help for a finding that quotes would fix, if they must change in the template.
/// `origin` is the source of the rendered value.
pub(super) fn explain_quotes(
    finding: &Finding,
    origin: Option<Place>,
    find_template: impl FnOnce() -> Option<FileId>,
    sources: &Sources,
) -> Option<String> {
    let [edit] = finding.fix.as_ref()?.edits.as_slice() else {
        return None;
    };
    let rendered = sources.get(finding.place.file).slice(edit.span);
    let needs_quotes = edit.text.starts_with(QUOTES);
    let value = rendered.trim_matches(QUOTES);
    if edit.text.trim_matches(QUOTES) != value || rendered.starts_with(QUOTES) == needs_quotes {
        return None;
    }
    let file = find_template()?;
    let template = sources.get(file);
    let expression = find_expression(template, finding.field.last_name());
    let location = match expression {
        Some(span) => sources.place_of(Place { file, span }),
        None => template.name().to_owned(),
    };
    // Whether the value has quotes where it is defined, if that is known.
    let is_quoted = origin.and_then(|origin| {
        let text = sources.get(origin.file).text();
        let start = origin.span.start as usize;
        let written = text.get(start..)?.trim_start_matches(QUOTES);
        let has_quotes = text[start..].starts_with(QUOTES) || text[..start].ends_with(QUOTES);
        written.starts_with(value).then_some(has_quotes)
    });
    let is_literal = origin.is_some_and(|origin| origin.file == file) && is_quoted.is_some();
    let advice = if needs_quotes {
        format!("add `| quote` in {location}, which renders the value without quotes")
    } else {
        format!("remove the quotes or `| quote` in {location}, which renders the value in quotes")
    };
    if is_quoted == Some(needs_quotes) {
        return Some(advice);
    }
    // `toYaml` and literals keep the quotes as they are written.
    if is_literal {
        return None;
    }
    let expression = template.slice(expression?);
    let adds_quotes = expression.starts_with(QUOTES) || expression.contains("quote");
    let keeps_type = expression.contains("toYaml") || expression.contains("toJson");
    if keeps_type || adds_quotes == needs_quotes {
        None
    } else if needs_quotes && is_quoted.is_some() {
        Some(format!("write `{}`, and {advice}", edit.text))
    } else {
        Some(advice)
    }
}

/// Finds the expression that a template prints for `key`, if there is only one.
fn find_expression(template: &Source, key: &str) -> Option<Span> {
    let mut expressions = (0..template.line_starts().len()).filter_map(|line| {
        let span = template.line_span(line);
        let entry = template.slice(span).trim_start_matches([' ', '-']);
        let value = entry.strip_prefix(key)?.strip_prefix(':')?.trim_start();
        let end = span.end as usize;
        value.contains("{{").then(|| Span::new(end - value.len(), end))
    });
    let first = expressions.next()?;
    if expressions.next().is_some() {
        return None;
    }
    Some(first)
}
