//! Reads the YAML inside strings. If it is written without escapes, it keeps its positions in the file.

use serde_json::Value;

use super::{NodeId, NodeKind, Style, Tree, YamlDocument, read};
use crate::text::{LINE_BREAKS, Span, next_line};

const SEPARATOR: &[u8] = b"---";

impl Tree<'_> {
    /// Returns the lines of a literal block scalar, or the JSON in a quoted string without escapes.
    pub fn find_block(&self, node: NodeId) -> Option<Span> {
        let span = self.span(node).range();
        if let NodeKind::Scalar { style: Style::Literal, .. } = self.node(node).kind {
            let [start, end] = [span.start, span.end].map(|offset| next_line(self.text(), offset));
            return Some(Span::new(start, end));
        }
        let written = self.text().get(span.clone())?;
        let quote = written.chars().next().filter(|first| matches!(first, '"' | '\''))?;
        let inner = written.strip_circumfix(quote, quote)?;
        let is_json = inner.starts_with('[') || inner.starts_with("{\"");
        (is_json && !inner.contains([quote, '\\'])).then(|| Span::new(span.start + 1, span.end - 1))
    }

    pub fn list_blocks(&self) -> impl Iterator<Item = Span> {
        self.ids().filter_map(|node| self.find_block(node))
    }
}

/// Returns a text with the offsets and lines of `text`, in which each block of its `documents` is a
/// document, and everything else is blank.
pub(crate) fn isolate_blocks(text: &str, documents: &[YamlDocument<'_>]) -> String {
    let blank = |byte: u8| if matches!(byte, b'\n' | b'\r') { byte } else { b' ' };
    let mut isolated: Vec<u8> = text.bytes().map(blank).collect();
    for block in documents.iter().flat_map(|document| document.tree.list_blocks()) {
        let before = text[..block.range().start].trim_end_matches(LINE_BREAKS);
        let header = before.rfind(LINE_BREAKS).map_or(0, |end| end + 1);
        let room = &mut isolated[header..before.len()];
        let fits = room.len() >= SEPARATOR.len() && header + SEPARATOR.len() < block.range().start;
        if fits && room.trim_ascii().is_empty() {
            room[..SEPARATOR.len()].copy_from_slice(SEPARATOR);
            isolated[block.range()].copy_from_slice(text[block.range()].as_bytes());
        }
    }
    String::from_utf8(isolated).unwrap_or_default()
}

/// Replaces each string that has YAML with its documents, up to `depth` levels of strings.
pub fn parse_strings(value: Value, depth: usize) -> Value {
    match value {
        Value::String(text) if depth > 0 && text.contains([':', '\n']) => {
            let parse = |document: &YamlDocument<'_>| {
                let data = document.to_json().filter(|_| document.problems.is_empty())?;
                (data.is_object() || data.is_array()).then(|| parse_strings(data, depth - 1))
            };
            let documents: Option<Vec<Value>> = read(&text).iter().map(parse).collect();
            documents.filter(|all| !all.is_empty()).map_or(Value::String(text), Value::Array)
        }
        Value::Array(items) => items.into_iter().map(|item| parse_strings(item, depth)).collect(),
        Value::Object(fields) => {
            fields.into_iter().map(|(key, field)| (key, parse_strings(field, depth))).collect()
        }
        scalar => scalar,
    }
}

#[cfg(test)]
mod tests {
    use super::{isolate_blocks, read};

    #[test]
    fn each_block_is_a_document_at_its_position() {
        let text = "é: |\n  a: 1\nlist:\n- |- # note\n  - b\n\nc: d\n";
        assert_eq!(
            isolate_blocks(text, &read(text)),
            "---  \n  a: 1\n     \n---        \n  - b\n\n    \n"
        );
    }

    #[test]
    fn the_first_json_string_of_a_line_becomes_a_document() {
        let text = "- {a: '[1]', b: '[2]'}\n- cc: \"[\\t]\"\n";
        assert_eq!(isolate_blocks(text, &read(text)), "---    [1]            \n            \n");
    }
}
