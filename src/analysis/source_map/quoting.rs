//! A Helm template decides whether a value is rendered in quotes, whatever the values file has.

use crate::base::finding::Finding;
use crate::base::model::path::{FieldPath, PathStep};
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
    let expression = find_expression(template, &finding.field);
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

/// Finds the expression that a template prints for a field, if there is only one.
pub(super) fn find_expression(template: &Source, field: &FieldPath) -> Option<Span> {
    let mut keys = field.steps().iter().rev().filter_map(|step| match step {
        PathStep::Name(name) => Some(format!("{name}:")),
        PathStep::Index(_) => None,
    });
    let key = keys.next()?;
    let parent = keys.next();
    let lines: Vec<&str> = template.text().lines().collect();
    let mut expressions = lines.iter().enumerate().filter_map(|(index, line)| {
        let (before, after) = line.split_once(&key)?;
        let value = after.trim_start();
        let is_below_parent = |parent: &String| {
            before.contains(parent)
                || find_parent_line(&lines[..=index]).is_none_or(|line| line.starts_with(parent))
        };
        let end = template.line_span(index).range().end;
        let is_entry = !before.ends_with(char::is_alphanumeric) && value.contains("{{");
        (is_entry && parent.as_ref().is_none_or(is_below_parent))
            .then(|| Span::new(end - value.len(), end))
    });
    let first = expressions.next()?;
    expressions.next().is_none().then_some(first)
}

/// Returns the nearest entry above the last of `lines` that is indented less.
fn find_parent_line<'l>(lines: &[&'l str]) -> Option<&'l str> {
    let split = |line: &&'l str| {
        let entry = line.trim_start_matches([' ', '-']);
        (line.len() - entry.len(), entry)
    };
    let mut entries =
        lines.iter().rev().map(split).filter(|(_, entry)| entry.starts_with(char::is_alphabetic));
    let (indentation, _) = split(lines.last()?);
    entries.find(|(other, _)| *other < indentation).map(|(_, entry)| entry)
}
