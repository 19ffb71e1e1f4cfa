//! Cuts a stream of YAML and JSON into documents and List items, without parsing them.
//!
//! The stream may be the output of several commands, appended without separators.

use std::collections::HashSet;
use std::io::{BufRead, Read as _};

use cpcap_base::source::{FilePosition, LineOrigins, Span};

use super::foreign_lines::{is_log_line, quote, reject_other_output};
use super::{ExportError, ExportWarning, MAX_BYTES, MAX_OBJECT_BYTES};

/// Lines are read in fragments of about this size, because all of the JSON can be on one line.
const FRAGMENT_BYTES: u64 = 64 << 10;
/// The number of bytes that tell what a line or document is.
const LOOKAHEAD_BYTES: usize = 1 << 10;
const BYTE_ORDER_MARK: &[u8] = "\u{feff}".as_bytes();
/// The document that stands for a JSON array, whose elements follow as documents.
pub(super) const EMPTY_ARRAY: &str = "[]";
const ESCAPE: u8 = 0x1b;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum PartKind {
    /// An item of a List or of a YAML sequence.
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

pub(super) type Consumer<'a> = dyn FnMut(PartKind, Part) -> Result<(), ExportError> + 'a;

/// Passes each part of `input` to `consume`, in order.
pub(super) fn split_stream(
    input: &mut dyn BufRead,
    consume: &mut Consumer<'_>,
) -> Result<Vec<ExportWarning>, ExportError> {
    let mut splitter = Splitter {
        parts: PendingParts { consume, document: Part::default(), item: None, has_items: false },
        json: JsonState::default(),
        yaml: YamlState::default(),
        position: FilePosition::START,
        line: LineState::Start,
        first_log_line: None,
        log_lines: 0,
    };
    let mut fragment = Vec::new();
    let mut used = 0;
    let mut total = 0;
    loop {
        let rest = &fragment[used..];
        if rest.len() < LOOKAHEAD_BYTES && !rest.ends_with(b"\n") {
            fragment.drain(..std::mem::take(&mut used));
            let mut input = (&mut *input).take(FRAGMENT_BYTES);
            total += input.read_until(b'\n', &mut fragment)? as u64;
            let line = splitter.position.line;
            if total > MAX_BYTES || line == u32::MAX - 1 {
                return Err(ExportError::TooLarge);
            }
            match memchr::memchr2(0, ESCAPE, &fragment).map(|index| fragment[index]) {
                Some(ESCAPE) if !fragment.contains(&0) => {
                    return Err(ExportError::ColorCodes { line });
                }
                Some(_) => return Err(ExportError::Binary { line }),
                None if fragment.is_empty() => return splitter.finish(),
                None => {}
            }
        }
        used += splitter.push(&fragment[used..])?;
    }
}

/// What the next bytes are.
#[derive(Clone, Copy, PartialEq, Eq)]
enum LineState {
    /// The start of a line, or what follows a JSON document on its last line.
    Start,
    /// The rest of a long line.
    Continued,
    /// The rest of a long log line.
    Skipped,
}

struct Splitter<'a, 'c> {
    parts: PendingParts<'a, 'c>,
    json: JsonState,
    yaml: YamlState,
    position: FilePosition,
    line: LineState,
    first_log_line: Option<(u32, String)>,
    log_lines: usize,
}

impl Splitter<'_, '_> {
    /// Takes at least one byte from `bytes`, which are all or part of a line. Returns how many.
    fn push(&mut self, bytes: &[u8]) -> Result<usize, ExportError> {
        let start = self.position;
        let is_start = self.line == LineState::Start;
        if is_start && bytes.starts_with(BYTE_ORDER_MARK) {
            self.position.byte = advance_position(start, BYTE_ORDER_MARK.len()).byte;
            return Ok(BYTE_ORDER_MARK.len());
        }
        let mut used = bytes.len();
        if is_start && is_log_line(bytes) {
            self.log_lines += 1;
            self.first_log_line.get_or_insert_with(|| (start.line, quote(bytes)));
            // An empty line keeps the numbers of the following ones.
            self.parts.push(b"\n", start)?;
            self.line = LineState::Skipped;
        } else if is_start {
            self.line = LineState::Continued;
            if !bytes.starts_with(b" ") {
                reject_other_output(bytes)?;
            }
            if !self.json.is_open() && !self.starts_json(bytes) {
                self.yaml.push_line(bytes, start, &mut self.parts)?;
            } else {
                self.yaml.end_content(start.line, &mut self.parts)?;
                used = self.push_json(bytes)?;
            }
        } else if self.json.is_open() && self.line == LineState::Continued {
            used = self.push_json(bytes)?;
        } else if self.line == LineState::Continued {
            self.parts.push(bytes, start)?;
        }
        self.position = advance_position(start, used);
        if bytes[..used].ends_with(b"\n") {
            self.position.line = start.line + 1;
            self.position.column = 1;
            self.line = LineState::Start;
        }
        Ok(used)
    }

    fn starts_json(&self, line: &[u8]) -> bool {
        let content = if self.yaml.has_content { line } else { line.trim_ascii_start() };
        matches!(content, [b'{' | b'[', ..])
    }

    fn push_json(&mut self, bytes: &[u8]) -> Result<usize, ExportError> {
        let used = self.json.push(bytes, self.position, &mut self.parts)?;
        if !self.json.is_open() {
            self.line = LineState::Start;
        }
        Ok(used)
    }

    fn finish(mut self) -> Result<Vec<ExportWarning>, ExportError> {
        let is_inside_line = self.line == LineState::Continued;
        let line = self.position.line - u32::from(self.position.column == 1);
        if self.json.is_open() {
            return Err(ExportError::Truncated { line });
        }
        let mut warnings = Vec::new();
        let is_cut = is_inside_line && self.yaml.is_kubernetes();
        // Nothing marks the end of a YAML object, but kubectl always ends its last line.
        if is_cut && (self.yaml.in_items || self.yaml.has_key("spec")) {
            warnings.push(ExportWarning::UnterminatedLine { line });
        }
        match self.yaml.end_document(line, &mut self.parts) {
            Err(error) if is_cut && error.is_malformed() => Err(ExportError::Truncated { line }),
            result => result,
        }?;
        if let Some((line, message)) = self.first_log_line {
            warnings.push(ExportWarning::LogLines { count: self.log_lines, line, message });
        }
        Ok(warnings)
    }
}

fn advance_position(position: FilePosition, columns: usize) -> FilePosition {
    FilePosition {
        column: position.column.saturating_add(Span::at(columns).start),
        byte: position.byte.saturating_add(Span::at(columns).start),
        ..position
    }
}

fn count_spaces(bytes: &[u8]) -> usize {
    // Half of kubectl's JSON is indentation.
    let whole = 8 * bytes.as_chunks().0.iter().take_while(|word| **word == [b' '; 8]).count();
    whole + bytes[whole..].iter().take_while(|byte| **byte == b' ').count()
}

struct PendingParts<'a, 'c> {
    consume: &'a mut Consumer<'c>,
    document: Part,
    item: Option<Part>,
    /// Whether items were cut from `document`.
    has_items: bool,
}

impl PendingParts<'_, '_> {
    fn push(&mut self, bytes: &[u8], start: FilePosition) -> Result<(), ExportError> {
        let part = self.item.as_mut().unwrap_or(&mut self.document);
        part.push(bytes, start)
    }

    fn start_item(&mut self) -> Result<(), ExportError> {
        self.end_item()?;
        self.item = Some(Part::default());
        self.has_items = true;
        Ok(())
    }

    fn end_item(&mut self) -> Result<(), ExportError> {
        let item = self.item.take();
        item.map_or(Ok(()), |item| (self.consume)(PartKind::Item, item))
    }

    fn end_document(&mut self) -> Result<(), ExportError> {
        self.end_item()?;
        let document = std::mem::take(&mut self.document);
        match std::mem::take(&mut self.has_items) {
            true => (self.consume)(PartKind::Envelope, document),
            false if document.bytes.trim_ascii().is_empty() => Ok(()),
            false => (self.consume)(PartKind::Document, document),
        }
    }
}

#[derive(Default)]
struct JsonState {
    /// Whether an array is open around the documents, as `jq .items` and `jq --slurp` write it.
    in_array: bool,
    /// The number of open brackets in the document.
    depth: usize,
    in_string: bool,
    is_escaped: bool,
    /// Whether the array of the document's `items` key is open.
    in_items: bool,
}

impl JsonState {
    fn is_open(&self) -> bool {
        self.in_array || self.depth > 0
    }

    /// Finds the next bracket or comma outside a string, or line break inside one.
    fn find_delimiter(&mut self, bytes: &[u8], mut index: usize) -> Option<usize> {
        loop {
            let mut rest = bytes[index..].iter();
            index += match (self.in_string, self.is_escaped) {
                (false, _) => {
                    rest.position(|byte| matches!(byte, b'"' | b'{' | b'}' | b'[' | b']' | b','))
                }
                (true, false) => memchr::memchr3(b'"', b'\\', b'\n', rest.as_slice()),
                (true, true) => rest.next().map(|_| 0),
            }?;
            match bytes[index] {
                b'\n' => return Some(index),
                _ if self.is_escaped => self.is_escaped = false,
                b'\\' => self.is_escaped = true,
                b'"' => self.in_string = !self.in_string,
                _ => return Some(index),
            }
            index += 1;
        }
    }

    /// Takes `bytes` up to the end of the outermost value, and returns their number.
    fn push(
        &mut self,
        bytes: &[u8],
        start: FilePosition,
        parts: &mut PendingParts<'_, '_>,
    ) -> Result<usize, ExportError> {
        // The bytes before `copied` are either in a part or not needed.
        let mut copied = match start.column {
            1 => count_spaces(bytes),
            _ => 0,
        };
        let mut next = copied;
        while let Some(index) = self.find_delimiter(bytes, next) {
            let byte = bytes[index];
            next = index + 1;
            let mut copy_until = |end: usize, parts: &mut PendingParts<'_, '_>| {
                let from = std::mem::replace(&mut copied, end);
                parts.push(&bytes[from..end], advance_position(start, from))
            };
            match (byte, self.depth) {
                (b'[', 0) if !self.in_array => {
                    parts.end_document()?;
                    parts.push(EMPTY_ARRAY.as_bytes(), advance_position(start, index))?;
                    parts.end_document()?;
                    self.in_array = true;
                    copied = index + 1;
                    continue;
                }
                (b',' | b']' | b'{', 0) => {
                    // Anything between two documents is a document too, and is refused as such.
                    copy_until(index, parts)?;
                    parts.end_document()?;
                    if byte == b']' {
                        self.in_array = false;
                        return Ok(index + 1);
                    }
                    copied += usize::from(byte == b',');
                }
                (b'[', 1) => {
                    copy_until(index, parts)?;
                    let key = parts.document.bytes.trim_ascii_end().strip_suffix(b":");
                    self.in_items =
                        key.is_some_and(|key| key.trim_ascii_end().ends_with(b"\"items\""));
                }
                (b'{', 2) if self.in_items => {
                    copy_until(index, parts)?;
                    parts.start_item()?;
                }
                (b',', 2) if self.in_items => {
                    copy_until(index, parts)?;
                    copied += 1;
                }
                (b'}', 3) if self.in_items => {
                    copy_until(index + 1, parts)?;
                    parts.end_item()?;
                }
                (b']', 2) => self.in_items = false,
                (b'}', 1) => {
                    copy_until(index + 1, parts)?;
                    parts.end_document()?;
                    if !self.in_array {
                        self.depth = 0;
                        return Ok(index + 1);
                    }
                }
                (b']', 1) | (b'\n', _) => {
                    return Err(ExportError::Syntax(advance_position(start, index)));
                }
                _ => {}
            }
            match byte {
                b'{' | b'[' => self.depth += 1,
                b'}' | b']' => self.depth = self.depth.saturating_sub(1),
                _ => {}
            }
        }
        parts.push(&bytes[copied..], advance_position(start, copied))?;
        Ok(bytes.len())
    }
}

/// The state of a document in block style.
#[derive(Default)]
struct YamlState {
    has_content: bool,
    /// The top-level keys so far. One that is repeated starts the next document.
    keys: HashSet<Vec<u8>>,
    /// Whether the block of a top-level `items` key is open, or the document is a sequence.
    in_items: bool,
    /// The indentation of the dashes in that block.
    dash: Option<usize>,
    /// The indentation to remove from the lines of the current item.
    margin: usize,
}

impl YamlState {
    fn has_key(&self, key: &str) -> bool {
        self.keys.contains(key.as_bytes())
    }

    fn is_kubernetes(&self) -> bool {
        self.in_items || self.has_key("apiVersion") || self.has_key("kind")
    }

    fn push_line(
        &mut self,
        line: &[u8],
        start: FilePosition,
        parts: &mut PendingParts<'_, '_>,
    ) -> Result<(), ExportError> {
        let indent = count_spaces(line);
        let content = &line[indent..];
        let is_dash = matches!(content, [b'-', b' ' | b'\r' | b'\n', ..]);
        self.in_items |= is_dash && !self.has_content;
        self.has_content |= !is_blank(content);
        if self.in_items {
            if is_blank(content) || self.dash.is_some_and(|dash| indent > dash) {
                if indent < self.margin && !is_blank(content) {
                    return Err(ExportError::Syntax(advance_position(start, indent)));
                }
                let removed = indent.min(self.margin);
                return parts.push(&line[removed..], advance_position(start, removed));
            }
            if is_dash && *self.dash.get_or_insert(indent) == indent {
                let first = indent + 1 + count_spaces(&content[1..]);
                self.margin = if is_blank(&line[first..]) { 0 } else { first };
                parts.start_item()?;
                return parts.push(&line[first..], advance_position(start, first));
            }
        }
        if let [b'-', b'-', b'-', rest @ ..] | [b'.', b'.', b'.', rest @ ..] = line
            && is_blank(rest)
        {
            return self.end_document(start.line, parts);
        }
        let key = find_top_level_key(line);
        let ends_sequence = self.in_items && self.keys.is_empty();
        if ends_sequence || key.is_some_and(|key| self.keys.contains(key)) {
            self.end_document(start.line, parts)?;
            self.has_content = true;
        }
        parts.end_item()?;
        self.keys.extend(key.map(<[u8]>::to_vec));
        self.in_items = line.strip_prefix(b"items:").is_some_and(is_blank);
        self.dash = None;
        self.margin = 0;
        parts.push(line, start)
    }

    /// Ends the document if it has more than comments.
    fn end_content(
        &mut self,
        line: u32,
        parts: &mut PendingParts<'_, '_>,
    ) -> Result<(), ExportError> {
        if self.has_content { self.end_document(line, parts) } else { Ok(()) }
    }

    fn end_document(
        &mut self,
        line: u32,
        parts: &mut PendingParts<'_, '_>,
    ) -> Result<(), ExportError> {
        // kubectl sorts the keys, so the `kind` of a List marks the end of its items.
        if self.has_key("apiVersion") && self.has_key("items") && !self.has_key("kind") {
            return Err(ExportError::Truncated { line });
        }
        *self = Self::default();
        parts.end_document()
    }
}

fn is_blank(text: &[u8]) -> bool {
    matches!(text.trim_ascii_start(), [] | [b'#', ..])
}

fn find_top_level_key(line: &[u8]) -> Option<&[u8]> {
    let length = line.iter().position(|byte| !byte.is_ascii_alphabetic())?;
    let is_key = matches!(line[length..], [b':'] | [b':', b' ' | b'\r' | b'\n', ..]);
    (is_key && length > 0).then_some(&line[..length])
}
