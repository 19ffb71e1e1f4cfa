//! Finds the line of a manifest that a message of the API server is about.

use cpcap_analysis::neighbors::object::InputObject;
use cpcap_base::finding::Finding;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::Span;
use cpcap_base::yaml::NodeValue;

/// Returns the first field path in a message, such as `spec.provider.workers[0].minimum`.
pub(super) fn find_field_path(message: &str) -> Option<&str> {
    let words = message.split([' ', ',', ':', '(', ')']);
    let mut words = words.map(|word| word.trim_matches(['"', '\'', '\\', '.']));
    words.find_map(|word| {
        let word = word.trim_start_matches('[');
        let word = word.trim_prefix("object.");
        (word.starts_with("spec.") || word.starts_with("metadata.")).then_some(word)
    })
}

/// Whether an error of the simulation is about a field that the server names.
pub(super) fn is_about_field(error: &Finding, object: InputObject<'_>, path: &str) -> bool {
    let named = resolve_path(object.cursor(), path);
    error.field.below(&object.prefix()).is_some_and(|field| FieldPath::of(field) == path)
        || named.is_set()
            && [locate(named), named.at()].map(|span| object.place(span)).contains(&error.place)
}

/// Returns the field, or the nearest enclosing one that the manifest has.
pub(super) fn locate_path(manifest: Cursor<'_>, path: &str) -> Span {
    locate(resolve_path(manifest, path))
}

pub(super) fn resolve_path<'t>(manifest: Cursor<'t>, path: &str) -> Cursor<'t> {
    let mut field = manifest;
    let mut rest = path;
    while !rest.is_empty() {
        if let Some(selector) = rest.strip_prefix('[') {
            let (selector, tail) = selector.split_once(']').unwrap_or((selector, ""));
            let entry = select_entry(field, selector);
            field = entry.unwrap_or(field);
            rest = entry.map_or("", |_| tail);
        } else {
            let end = rest.find(['.', '[']).unwrap_or(rest.len());
            field = field.field(&rest[..end]);
            rest = &rest[end..];
        }
        rest = rest.trim_start_matches('.');
    }
    field
}

/// `selector` is an index, the key of a map, or `name="value"`.
fn select_entry<'t>(field: Cursor<'t>, selector: &str) -> Option<Cursor<'t>> {
    let entries = field.list(|entry| entry).value;
    match selector.split_once('=') {
        _ if field.value() == NodeValue::Mapping => Some(field.field(selector)),
        Some((key, value)) => {
            entries.into_iter().find(|entry| *entry.field(key).string() == value.trim_matches('"'))
        }
        None => entries.get(selector.parse::<usize>().ok()?).copied(),
    }
}

/// Returns the innermost field that contains all edits, unless that is the whole object.
pub(super) fn locate_edits(old: Cursor<'_>, new: Cursor<'_>) -> Option<Span> {
    let mut old = old;
    let mut new = new;
    let mut found = None;
    loop {
        let before = old.list(|entry| entry).value;
        let after = new.list(|entry| entry).value;
        let mut children = new.map(|key, value| (old.field(key.value), value)).value;
        if before.len() == after.len() {
            children.extend(before.into_iter().zip(after));
        }
        children.retain(|(old, new)| !old.same_as(*new));
        let [(old_child, new_child)] = children[..] else {
            return found;
        };
        old = old_child;
        new = new_child;
        found = Some(locate(new_child));
    }
}

fn locate(field: Cursor<'_>) -> Span {
    match field.value() {
        NodeValue::Mapping | NodeValue::Sequence => field.at(),
        _ => field.span(),
    }
}
