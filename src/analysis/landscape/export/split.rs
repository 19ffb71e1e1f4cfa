//! Cuts a stream of YAML or JSON into documents and List items, without parsing them.

use std::io::{BufRead, Read as _};

use super::{ExportError, MAX_BYTES, MAX_OBJECT_BYTES};
use crate::base::source::LineOrigins;
use crate::base::source::{FilePosition, Span};

/// JSON is read in fragments of at most this size, because all of it can be on one line.
const FRAGMENT_BYTES: u64 = 64 << 10;
const BYTE_ORDER_MARK: &[u8] = "\u{feff}".as_bytes();

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum PartKind {
    /// An item of a List.
    Item,
    /// What remains of a List after its items, which come first.
    Envelope,
    /// Any other document.
    Document,
}

/// A document or item, without the indentation that it does not need.
#[derive(Default)]
pub(super) struct Part {
    pub bytes: Vec<u8>,
    pub origins: LineOrigins,
    /// The original line that the text ends in.
    line: Option<u32>,
}

impl Part {
    /// Appends text that was at `start`. It has no line break except at its end.
    fn push(&mut self, bytes: &[u8], start: FilePosition) -> Result<(), ExportError> {
        if bytes.is_empty() {
            return Ok(());
        }
        if self.bytes.len() + bytes.len() > MAX_OBJECT_BYTES {
            let line = self.origins.position("", 0).line;
            return Err(ExportError::ObjectTooLarge { line });
        }
        if self.line != Some(start.line) {
            self.origins.start_run(self.bytes.len(), start);
        } else if self.bytes.last() == Some(&b'\n') {
            self.origins.push_indent(start.column as usize - 1);
        }
        self.line = Some(start.line + u32::from(bytes.last() == Some(&b'\n')));
        self.bytes.extend_from_slice(bytes);
        Ok(())
    }
}

/// Receives each part, and whether the stream is JSON.
pub(super) type Consumer<'a> = dyn FnMut(PartKind, Part, bool) -> Result<(), ExportError> + 'a;

/// Passes each part of `input` to `consume`, in order.
pub(super) fn split_stream(
    input: &mut dyn BufRead,
    consume: &mut Consumer<'_>,
) -> Result<(), ExportError> {
    let mut parts = PendingParts {
        consume,
        document: Part::default(),
        item: None,
        has_items: false,
        is_json: false,
    };
    let (mut json, mut yaml) = (JsonState::default(), YamlState::default());
    let (mut line, mut total) = (Vec::new(), 0);
    let mut position = FilePosition::START;
    if input.fill_buf()?.starts_with(BYTE_ORDER_MARK) {
        input.consume(BYTE_ORDER_MARK.len());
        position.byte = Span::at(BYTE_ORDER_MARK.len()).start;
    }
    let is_json = input.fill_buf()?.trim_ascii_start().starts_with(b"{");
    parts.is_json = is_json;
    let limit = match is_json {
        true => FRAGMENT_BYTES,
        false => MAX_OBJECT_BYTES as u64 + 1,
    };
    while (&mut *input).take(limit).read_until(b'\n', &mut line)? > 0 {
        total += line.len() as u64;
        if total > MAX_BYTES || position.line == u32::MAX - 1 {
            return Err(ExportError::TooLarge);
        }
        match is_json {
            true => json.push_fragment(&line, position, &mut parts)?,
            false => yaml.push_line(&line, position, &mut parts)?,
        }
        position = match line.last() {
            Some(b'\n') => FilePosition {
                line: position.line + 1,
                column: 1,
                ..advance_position(position, line.len())
            },
            _ => advance_position(position, line.len()),
        };
        line.clear();
    }
    if json.depth > 0 {
        return Err(ExportError::Truncated);
    }
    parts.end_document()
}

fn advance_position(position: FilePosition, columns: usize) -> FilePosition {
    FilePosition {
        column: position.column.saturating_add(Span::at(columns).start),
        byte: position.byte.saturating_add(Span::at(columns).start),
        ..position
    }
}

fn count_spaces(bytes: &[u8]) -> usize {
    bytes.iter().take_while(|byte| **byte == b' ').count()
}

struct PendingParts<'a, 'c> {
    consume: &'a mut Consumer<'c>,
    document: Part,
    item: Option<Part>,
    /// Whether items were cut from `document`.
    has_items: bool,
    is_json: bool,
}

impl PendingParts<'_, '_> {
    fn push(&mut self, bytes: &[u8], start: FilePosition) -> Result<(), ExportError> {
        let part = self.item.as_mut().unwrap_or(&mut self.document);
        part.push(bytes, start)
    }

    fn start_item(&mut self) -> Result<(), ExportError> {
        self.end_item()?;
        (self.item, self.has_items) = (Some(Part::default()), true);
        Ok(())
    }

    fn end_item(&mut self) -> Result<(), ExportError> {
        self.item.take().map_or(Ok(()), |item| {
            (self.consume)(PartKind::Item, item, self.is_json)
        })
    }

    fn end_document(&mut self) -> Result<(), ExportError> {
        self.end_item()?;
        let kind = match std::mem::take(&mut self.has_items) {
            true => PartKind::Envelope,
            false => PartKind::Document,
        };
        (self.consume)(kind, std::mem::take(&mut self.document), self.is_json)
    }
}

#[derive(Default)]
struct JsonState {
    depth: usize,
    in_string: bool,
    is_escaped: bool,
    /// Whether the array of a top-level `items` key is open.
    in_items: bool,
}

impl JsonState {
    fn push_fragment(
        &mut self,
        bytes: &[u8],
        start: FilePosition,
        parts: &mut PendingParts<'_, '_>,
    ) -> Result<(), ExportError> {
        // The bytes before `copied` are either in a part or not needed.
        let mut copied = match start.column {
            1 => count_spaces(bytes),
            _ => 0,
        };
        for (index, &byte) in bytes.iter().enumerate().skip(copied) {
            if self.in_string {
                self.in_string = self.is_escaped || byte != b'"';
                self.is_escaped = !self.is_escaped && byte == b'\\';
                continue;
            }
            let mut copy_until = |end: usize, parts: &mut PendingParts<'_, '_>| {
                let from = std::mem::replace(&mut copied, end);
                parts.push(&bytes[from..end], advance_position(start, from))
            };
            match (byte, self.depth) {
                (b'"', _) => self.in_string = true,
                (b'[', 1) => {
                    copy_until(index, parts)?;
                    let key = parts.document.bytes.trim_ascii_end().strip_suffix(b":");
                    self.in_items = key.is_some_and(|key| key.ends_with(b"\"items\""));
                }
                (b'{', 2) if self.in_items => {
                    copy_until(index, parts)?;
                    parts.start_item()?;
                }
                (b',', 2) if self.in_items => copied = index + 1,
                (b'}', 3) if self.in_items => {
                    copy_until(index + 1, parts)?;
                    parts.end_item()?;
                }
                (b']', 2) => self.in_items = false,
                (b'}', 1) => {
                    copy_until(index + 1, parts)?;
                    parts.end_document()?;
                }
                _ => {}
            }
            match byte {
                b'{' | b'[' => self.depth += 1,
                b'}' | b']' => self.depth = self.depth.saturating_sub(1),
                _ => {}
            }
        }
        parts.push(&bytes[copied..], advance_position(start, copied))
    }
}

#[derive(Default)]
struct YamlState {
    /// Whether the block of a top-level `items` key is open.
    in_items: bool,
    /// The indentation of the dashes in that block.
    dash: Option<usize>,
    /// The indentation to remove from the lines of the current item.
    margin: usize,
}

impl YamlState {
    fn push_line(
        &mut self,
        line: &[u8],
        start: FilePosition,
        parts: &mut PendingParts<'_, '_>,
    ) -> Result<(), ExportError> {
        let indent = count_spaces(line);
        let content = &line[indent..];
        let is_blank = |text: &[u8]| matches!(text.first(), None | Some(b'\r' | b'\n' | b'#'));
        if self.in_items {
            if is_blank(content) || self.dash.is_some_and(|dash| indent > dash) {
                if indent < self.margin && !is_blank(content) {
                    return Err(ExportError::Syntax(advance_position(start, indent)));
                }
                let removed = indent.min(self.margin);
                return parts.push(&line[removed..], advance_position(start, removed));
            }
            if let [b'-', b' ' | b'\r' | b'\n', ..] = content
                && *self.dash.get_or_insert(indent) == indent
            {
                let first = indent + 1 + count_spaces(&content[1..]);
                self.margin = if is_blank(&line[first..]) { 0 } else { first };
                parts.start_item()?;
                return parts.push(&line[first..], advance_position(start, first));
            }
            parts.end_item()?;
            *self = Self::default();
        }
        if line
            .strip_prefix(b"---")
            .is_some_and(|rest| is_blank(rest.trim_ascii_start()))
        {
            return parts.end_document();
        }
        self.in_items = line.trim_ascii_end() == b"items:";
        parts.push(line, start)
    }
}
