//! Finds the template that has to pass a field on. This only words an error: rendering has already shown
//! that no edit of the values has the intended effect.

use super::changes::{Change, Operation, Step};
use crate::analysis::embedded::string_field;
use crate::base::source::{FileId, Source, Sources, Span};

/// Where a template writes the map that has a field.
pub(super) struct TemplatePosition {
    pub file: FileId,
    pub offset: u32,
    /// Whether the template writes the field somewhere below.
    pub has_field: bool,
}

pub(crate) fn is_template(source: &Source) -> bool {
    source.path().rsplit(['/', '\\']).any(|part| part == "templates")
        && source.text().contains("{{")
}

/// Returns `None` unless `change` is about a field. `origin` is the template that Helm names.
pub(super) fn find_template(
    change: &Change<'_>,
    origin: Option<&str>,
    inputs: &[FileId],
    sources: &Sources,
) -> Option<TemplatePosition> {
    let (Operation::Set { key: field, .. }
    | Operation::Remove(field)
    | Operation::Rename { from: field, .. }) = change.operation
    else {
        return None;
    };
    let kind =
        format!("kind: {}", string_field(change.current, change.ancestors.first()?.1, "kind")?);
    let templates = inputs.iter().rev().filter(|file| is_template(sources.get(**file)));
    let candidates = templates.filter_map(|file| {
        let source = sources.get(*file);
        let text = source.text();
        let is_origin = origin.is_some_and(|path| source.path().ends_with(path));
        let start = text.find(&kind);
        let mut offset = start.or(is_origin.then_some(0))?;
        for (step, _) in &change.ancestors {
            if let Step::Key(key) = step {
                let Some(found) = find_key(text, offset, key) else { break };
                offset = found;
            }
        }
        let written = find_key(text, offset, field);
        let position = TemplatePosition {
            file: *file,
            offset: Span::at(written.unwrap_or(offset)).start,
            has_field: written.is_some(),
        };
        // The named template may only include a helper, but never the template of another subchart.
        let is_helper = source.path().ends_with(".tpl");
        let directory =
            origin.and_then(|path| path.rsplit_once('/')).map_or("", |(directory, _)| directory);
        let rank =
            (is_origin || is_helper, start.is_some(), source.path().contains(directory), is_origin);
        Some((rank, position))
    });
    candidates.max_by_key(|(rank, _)| *rank).map(|(_, position)| position)
}

/// Finds the next line with a key.
fn find_key(text: &str, start: usize, key: &str) -> Option<usize> {
    let key = format!("{key}:");
    let mut offsets = text[start..].match_indices(&key).map(|(offset, _)| start + offset);
    offsets.find(|offset| text[..*offset].ends_with([' ', '\n', '{']))
}
