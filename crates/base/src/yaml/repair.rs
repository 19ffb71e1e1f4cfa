//! Rewrites YAML that only kubectl accepts, so that the general parser reads it the same way.
//! Repairs are made only where the context is known, and every offset maps back to the original.

use std::borrow::Cow;
use std::collections::BTreeMap;

use granit_parser::ErrorKind;

use super::tokens;
use crate::text::Span;

/// Maximum number of bytes parsed again for repairs; after them the text stays as it is.
const BUDGET: usize = 32 << 20;

/// A replacement of a byte range.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct SyntaxRepair {
    span: Span,
    with: &'static str,
}

impl SyntaxRepair {
    fn insert(offset: usize, with: &'static str) -> Self {
        Self { span: Span::at(offset), with }
    }

    fn replace(offset: usize, length: usize, with: &'static str) -> Self {
        Self { span: Span::new(offset, offset + length), with }
    }
}

/// The repairs of a chunk, by position.
#[derive(Debug, Default)]
pub(super) struct RepairSet {
    edits: BTreeMap<u32, SyntaxRepair>,
    spent: usize,
    /// There was more to repair than the budget allows.
    pub(super) gave_up: bool,
}

/// The repaired input that is passed to the parser.
pub(super) struct RepairedInput<'s> {
    pub(super) text: Cow<'s, str>,
    base: usize,
    /// The beginning of each edit in the repaired text, and the edit.
    edits: Vec<(usize, SyntaxRepair)>,
}

impl RepairSet {
    /// Adds repairs, and returns whether to parse again.
    pub(super) fn add(&mut self, edits: Vec<SyntaxRepair>, bytes: usize) -> bool {
        let before = self.edits.len();
        for edit in edits {
            self.edits.entry(edit.span.start).or_insert(edit);
        }
        self.spent += bytes.max(1024);
        let has_new = self.edits.len() > before;
        self.gave_up = has_new && self.spent > BUDGET;
        has_new && !self.gave_up
    }

    /// Returns `range` with the repairs applied.
    pub(super) fn apply<'s>(&self, text: &'s str, range: Span) -> RepairedInput<'s> {
        let base = range.start as usize;
        if self.edits.is_empty() {
            return RepairedInput {
                text: Cow::Borrowed(&text[range.range()]),
                base,
                edits: Vec::new(),
            };
        }
        let mut repaired = String::with_capacity(range.len() + 16);
        let mut offset = base;
        let mut edits = Vec::new();
        for edit in self
            .edits
            .values()
            .filter(|edit| edit.span.start >= range.start && edit.span.end <= range.end)
        {
            repaired.push_str(&text[offset..edit.span.start as usize]);
            edits.push((repaired.len(), edit.clone()));
            repaired.push_str(edit.with);
            offset = edit.span.end as usize;
        }
        repaired.push_str(&text[offset..range.end as usize]);
        RepairedInput { text: Cow::Owned(repaired), base, edits }
    }
}

impl RepairedInput<'_> {
    /// Maps a parser offset back to the original file.
    pub(super) fn original(&self, offset: usize) -> usize {
        let Some((start, edit)) = self
            .edits
            .partition_point(|(start, _)| *start <= offset)
            .checked_sub(1)
            .map(|last| &self.edits[last])
        else {
            return self.base + offset;
        };
        let distance = offset - start;
        if distance < edit.with.len() {
            return edit.span.start as usize + distance.min(edit.span.len());
        }
        edit.span.end as usize + distance - edit.with.len()
    }
}

/// Returns the repairs for a parse error. `flow` is set inside a flow collection.
pub(super) fn repair_parse_error(
    text: &str,
    kind: &ErrorKind,
    offset: usize,
    end: usize,
    flow: bool,
) -> Vec<SyntaxRepair> {
    let bytes = &text.as_bytes()[..end];
    match kind {
        // A comment may follow a closing quote or bracket, a comma or the header of a block scalar
        // directly.
        ErrorKind::CommentNotSeparated if bytes.get(offset) == Some(&b'#') => {
            vec![SyntaxRepair::insert(offset, " ")]
        }
        ErrorKind::PlainScalarStartsWithDashFlowIndicator if bytes.get(offset) == Some(&b'-') => {
            vec![SyntaxRepair::insert(offset, "'"), SyntaxRepair::insert(offset + 1, "'")]
        }
        ErrorKind::InvalidTagTerminator => repair_tag(bytes, offset),
        ErrorKind::UnknownQuotedScalarEscape => repair_escaped_apostrophes(bytes, offset),
        ErrorKind::TabInBlockIndentation if flow => {
            let line = offset.min(end) - tokens::byte_column(bytes, offset.min(end));
            let indentation =
                bytes[line..].iter().take_while(|byte| matches!(byte, b' ' | b'\t')).count();
            (line..line + indentation)
                .filter(|offset| bytes[*offset] == b'\t')
                .map(|offset| SyntaxRepair::replace(offset, 1, " "))
                .collect()
        }
        // Names of aliases end before a colon.
        ErrorKind::SimpleKeyExpected if bytes.get(offset) == Some(&b'*') => {
            repair_alias_key(bytes, offset)
        }
        _ => Vec::new(),
    }
}

/// For kubectl, a tag extends over brackets and commas. No meaningful tag contains them, so they
/// can be replaced.
fn repair_tag(bytes: &[u8], offset: usize) -> Vec<SyntaxRepair> {
    let is_tag_byte =
        |byte: &u8| byte.is_ascii_alphanumeric() || b"_-;/?:@&=+$,.!~*'()[]%".contains(byte);
    let Some(rest) = bytes.get(offset..).filter(|rest| rest.starts_with(b"!")) else {
        return Vec::new();
    };
    let length = rest.iter().take_while(|byte| is_tag_byte(byte)).count();
    if !is_blank(rest.get(length)) {
        return Vec::new();
    }
    (offset..offset + length)
        .filter(|offset| matches!(bytes[*offset], b'[' | b']' | b','))
        .map(|offset| SyntaxRepair::replace(offset, 1, "_"))
        .collect()
}

/// Repairs `\'` in the double-quoted scalar at `offset`.
fn repair_escaped_apostrophes(bytes: &[u8], offset: usize) -> Vec<SyntaxRepair> {
    let mut edits = Vec::new();
    let mut next = offset + 1;
    while let Some(length) = bytes.get(next..).and_then(|rest| memchr::memchr2(b'"', b'\\', rest)) {
        let position = next + length;
        if bytes[position] == b'"' {
            break;
        }
        if bytes.get(position + 1) == Some(&b'\'') {
            edits.push(SyntaxRepair::replace(position, 1, ""));
        }
        next = position + 2;
    }
    edits
}

/// Inserts a space before the colon of `*name: value`.
pub(super) fn repair_alias_key(bytes: &[u8], offset: usize) -> Vec<SyntaxRepair> {
    let colon = anchor_name_end(bytes, offset + 1);
    let is_key =
        colon > offset + 1 && bytes.get(colon) == Some(&b':') && is_blank(bytes.get(colon + 1));
    if is_key { vec![SyntaxRepair::insert(colon, " ")] } else { Vec::new() }
}

/// `&name:text`, outside of brackets: the name ends where kubectl's ends, and text follows.
pub(super) fn repair_anchor(bytes: &[u8], offset: usize) -> Vec<SyntaxRepair> {
    let end = anchor_name_end(bytes, offset + 1);
    let text_follows = end > offset + 1
        && matches!(bytes.get(end), Some(b':' | b'?'))
        && !is_blank(bytes.get(end + 1));
    if text_follows { vec![SyntaxRepair::insert(end, " ")] } else { Vec::new() }
}

fn anchor_name_end(bytes: &[u8], from: usize) -> usize {
    let rest = bytes.get(from..).unwrap_or_default();
    from + rest
        .iter()
        .take_while(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-'))
        .count()
}

/// Repairs a plain scalar in flow context. For kubectl, a leading `?` is always an indicator, and a
/// colon without a following space is content.
pub(super) fn repair_flow_scalar(bytes: &[u8], span: Span) -> Vec<SyntaxRepair> {
    let start = span.start as usize;
    let end = span.end as usize;
    if bytes[start] == b'?' {
        return if end > start + 1 {
            vec![SyntaxRepair::insert(start + 1, " ")]
        } else {
            Vec::new()
        };
    }
    if bytes.get(end) != Some(&b':') || is_blank(bytes.get(end + 1)) {
        return Vec::new();
    }
    let mut scalar_end = end;
    while let Some(byte) =
        bytes.get(scalar_end).filter(|byte| !is_blank(Some(byte)) && !b",?[]{}".contains(byte))
    {
        if *byte == b':' && is_blank(bytes.get(scalar_end + 1)) {
            break;
        }
        scalar_end += 1;
    }
    // Between quotes it would have to be written differently.
    let raw = &bytes[start..scalar_end];
    let quote = match (raw.contains(&b'\''), raw.contains(&b'"') || raw.contains(&b'\\')) {
        (false, _) => "'",
        (true, false) => "\"",
        (true, true) => return Vec::new(),
    };
    vec![SyntaxRepair::insert(start, quote), SyntaxRepair::insert(scalar_end, quote)]
}

/// Characters that end a line in YAML 1.1.
pub(super) fn repair_line_breaks(spans: impl Iterator<Item = Span>) -> Vec<SyntaxRepair> {
    spans.map(|span| SyntaxRepair { span, with: "\n" }).collect()
}

/// Whether this is whitespace or the end of the input.
fn is_blank(byte: Option<&u8>) -> bool {
    byte.is_none_or(|byte| matches!(byte, b' ' | b'\t' | b'\n' | b'\r'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn offsets_lead_back_to_the_text() {
        let text = "a: [-, b]#c";
        let mut repairs = RepairSet::default();
        assert!(repairs.add(
            vec![
                SyntaxRepair::insert(4, "'"),
                SyntaxRepair::insert(5, "'"),
                SyntaxRepair::insert(9, " ")
            ],
            text.len()
        ));
        let repaired = repairs.apply(text, Span::new(0, text.len()));
        assert_eq!(repaired.text, "a: ['-', b] #c");
        let original: Vec<usize> =
            (0..=repaired.text.len()).map(|offset| repaired.original(offset)).collect();
        assert_eq!(original, [0, 1, 2, 3, 4, 4, 5, 5, 6, 7, 8, 9, 9, 10, 11]);
        assert!(!repairs.add(vec![SyntaxRepair::insert(9, " ")], text.len()));
    }

    #[test]
    fn parts_of_a_text_keep_their_offsets() {
        let text = "---\na: \"\"#\u{2028}b";
        let mut repairs = RepairSet::default();
        repairs.add(repair_line_breaks([Span::new(10, 13)].into_iter()), 1);
        let repaired = repairs.apply(text, Span::new(4, text.len()));
        assert_eq!(repaired.text, "a: \"\"#\nb");
        assert_eq!(
            (
                repaired.original(0),
                repaired.original(6),
                repaired.original(7),
                repaired.original(8)
            ),
            (4, 10, 13, 14)
        );
    }
}
