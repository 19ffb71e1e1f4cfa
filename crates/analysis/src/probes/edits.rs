//! Writes the corrections of suspicions. Only a renderer reads them, so they use JSON.

use cpcap_base::finding::Edit;
use cpcap_base::source::{Sources, Span};
use cpcap_base::yaml::{NodeValue, merge_json};
use serde_json::{Map as JsonMap, Value};

use super::maps::Map;

pub(super) fn format_entry(key: &str, value: &Value) -> String {
    format!("{}: {value}", Value::from(key))
}

/// Returns the span from the key of an entry to the end of its value.
pub(super) fn span_entry(map: &Map<'_>, index: usize, sources: &Sources) -> Span {
    let (key, value) = map.pairs()[index];
    let key = map.tree.span(key);
    let span = key.to(map.tree.span(value));
    // An empty value ends before the colon, and a block scalar after its last line break.
    let text = sources.get(map.file).text();
    let written = text[span.range()].trim_end();
    let has_colon = written.len() == key.len() && text[key.range().end..].starts_with(':');
    Span::new(span.range().start, span.range().start + written.len() + usize::from(has_colon))
}

/// Adds an entry at the top of a map. The node of `target` can also be a key without a value.
pub(super) fn insert_entry(target: &Map<'_>, entry: &str, sources: &Sources) -> Edit {
    let tree = target.tree;
    let source = sources.get(target.file);
    let extent = tree.span(target.node);
    if tree.value(target.node) != NodeValue::Mapping {
        let line = source.line_span(source.line_index(extent.end));
        return Edit::new(Span { start: extent.end, ..line }, format!(": {{{entry}}}"));
    }
    let Some((first, _)) = target.pairs().first() else {
        return Edit::new(extent, format!("{{{entry}}}"));
    };
    let start = tree.span(*first).start;
    let separator = if source.slice(extent).starts_with('{') {
        ", ".to_owned()
    } else {
        format!("\n{}", " ".repeat(source.position(start).column as usize - 1))
    };
    Edit::new(Span { start, end: start }, format!("{entry}{separator}"))
}

/// Sets the value at a path below a map, and keeps what the maps on the way already have.
pub(super) fn merge_at(
    target: &Map<'_>,
    path: &[&str],
    value: Value,
    sources: &Sources,
) -> Option<Edit> {
    let (key, rest) = path.split_first()?;
    let nest = |value, key: &&str| Value::Object(JsonMap::from_iter([((*key).to_owned(), value)]));
    let value = rest.iter().rev().fold(value, nest);
    let Some(index) = target.position(key) else {
        return Some(insert_entry(target, &format_entry(key, &value), sources));
    };
    let mut merged = target.tree.to_json(target.pairs()[index].1);
    merge_json(&mut merged, &value);
    Some(Edit::new(span_entry(target, index, sources), format_entry(key, &merged)))
}
