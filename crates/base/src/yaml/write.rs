//! Serializes YAML so that kubectl reads back the same value.

use serde::ser::{Serialize, SerializeMap, SerializeSeq, Serializer};
use serde_json::Value as Json;

use super::{NodeId, Tree, YamlDocument, read};
use crate::sort::StableSort as _;
use crate::text::is_invisible_or_control;

/// A step from a collection to one of its values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AnnotationStep {
    /// The value of a key.
    Key(String),
    /// The element of a list.
    Item(usize),
}

/// Serializes a value in block style, keeping key order. Long strings are not folded, and control
/// and invisible characters are escaped.
///
/// # Errors
/// Never in practice: every JSON value can be written.
pub fn write(value: &Json) -> std::io::Result<String> {
    let text = serialize_value(value)?;
    if !text.contains(is_invisible_or_control) {
        return Ok(text);
    }
    let escaped = serialize_value(&mark_invisible_characters(value))?.replace(ESCAPED_MARK, "\\U");
    // Skip escaping if the input itself contains the marker.
    Ok(if parse_values(&escaped) == parse_values(&text) { escaped } else { text })
}

fn serialize_value(value: &Json) -> std::io::Result<String> {
    let options = serde_yaml::ser_options! { folded_wrap_chars: usize::MAX };
    let text = serde_yaml::to_string_with_options(&SerializableValue(value), options)
        .map_err(std::io::Error::other)?;
    Ok(quote_separator_lines(text))
}

/// Quotes lines that start with `---`, such as `---a: b`, which kubectl would take for separators.
fn quote_separator_lines(text: String) -> String {
    if !text.lines().any(|line| line.starts_with("---")) {
        return text;
    }
    let quoted = |line: &str| {
        if !line.starts_with("---") {
            return format!("{line}\n");
        }
        let length = line.trim_suffix(':').len();
        let (plain, rest) = line.split_at(line.find(": ").unwrap_or(length));
        format!("'{}'{rest}\n", plain.replace('\'', "''"))
    };
    text.lines().map(quoted).collect()
}

/// A noncharacter that forces the serializer to quote and escape a string.
const MARK: char = '\u{fffe}';
const ESCAPED_MARK: &str = "\\uFFFE";

/// Replaces each invisible character with the marker and eight digits.
fn mark_invisible_characters(value: &Json) -> Json {
    let mark = |text: &str| -> String {
        let mut marked = String::with_capacity(text.len());
        for character in text.chars() {
            // The serializer escapes controls itself.
            if !character.is_control() && is_invisible_or_control(character) {
                let code = u32::from(character);
                marked.push_str(&format!("{MARK}{code:08X}"));
            } else {
                marked.push(character);
            }
        }
        marked
    };
    match value {
        Json::String(text) => Json::String(mark(text)),
        Json::Array(items) => items.iter().map(mark_invisible_characters).collect(),
        Json::Object(entries) => {
            let marked =
                entries.iter().map(|(key, value)| (mark(key), mark_invisible_characters(value)));
            Json::Object(marked.collect())
        }
        Json::Null | Json::Bool(_) | Json::Number(_) => value.clone(),
    }
}

/// Appends each comment to the line of its key or dash. Returns the text unchanged if the comments
/// would alter its meaning.
#[must_use]
pub fn annotate(text: String, comments: &[(Vec<AnnotationStep>, String)]) -> String {
    let value = parse_values(&text);
    let mut insertions: Vec<(usize, &str)> = Vec::new();
    if let Some(document) = read(&text).first()
        && let Some(root) = document.tree.root()
    {
        for (path, comment) in comments {
            if let Some(offset) = find_value_offset(&document.tree, root, path) {
                insertions.push((
                    text[offset..].find('\n').map_or(text.len(), |end| offset + end),
                    comment,
                ));
            }
        }
    }
    insertions.stable_sort_by_key(|(offset, _)| *offset);
    let mut annotated = String::with_capacity(text.len() + insertions.len() * 16);
    let mut copied = 0;
    for (offset, comment) in insertions {
        annotated.push_str(&text[copied..offset]);
        annotated.push_str(" # ");
        let is_unsafe =
            |character: char| character.is_control() || is_invisible_or_control(character);
        annotated.push_str(&comment.replace(is_unsafe, " "));
        copied = offset;
    }
    annotated.push_str(&text[copied..]);
    if parse_values(&annotated) == value { annotated } else { text }
}

fn parse_values(text: &str) -> Vec<Option<Json>> {
    read(text).iter().map(YamlDocument::to_json).collect()
}

/// An offset on the line on which a value begins.
fn find_value_offset(tree: &Tree<'_>, root: NodeId, path: &[AnnotationStep]) -> Option<usize> {
    let mut node = root;
    let mut offset = 0;
    for step in path {
        (node, offset) = match step {
            AnnotationStep::Key(name) => {
                tree.get(node, name).map(|entry| (entry.value, tree.span(entry.key).start))?
            }
            AnnotationStep::Item(index) => {
                tree.items(node).get(*index).map(|item| (*item, tree.span(*item).start))?
            }
        };
    }
    Some(offset as usize)
}

/// A value for the serializer, which does not know `serde_json`'s numbers.
struct SerializableValue<'v>(&'v Json);

impl Serialize for SerializableValue<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self.0 {
            Json::Null => serializer.serialize_unit(),
            Json::Bool(value) => serializer.serialize_bool(*value),
            Json::String(text) => serializer.serialize_str(text),
            Json::Number(number) => match (number.as_i64(), number.as_u64(), number.as_f64()) {
                (Some(number), _, _) => serializer.serialize_i64(number),
                (_, Some(number), _) => serializer.serialize_u64(number),
                (_, _, number) => serializer.serialize_f64(number.unwrap_or(f64::MAX)),
            },
            Json::Array(items) => {
                let mut list = serializer.serialize_seq(Some(items.len()))?;
                items
                    .iter()
                    .try_for_each(|item| list.serialize_element(&SerializableValue(item)))?;
                list.end()
            }
            Json::Object(entries) => {
                let mut map = serializer.serialize_map(Some(entries.len()))?;
                entries.iter().try_for_each(|(key, value)| {
                    map.serialize_entry(key, &SerializableValue(value))
                })?;
                map.end()
            }
        }
    }
}
