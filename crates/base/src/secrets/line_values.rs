//! Splits a line into keys and values. It needs no parser, so it reads templates, damaged documents
//! and the YAML in strings alike.

use std::ops::Range;

use super::template_code::list_actions;

const MAX_KEY_LENGTH: usize = 128;

/// A scalar, without its quotes.
pub(super) struct LineValue<'t> {
    pub range: Range<usize>,
    /// The keys of the line that enclose it, innermost first.
    pub keys: Vec<&'t str>,
    /// Whether the keys lead to the root of an object, because they come from a JSON patch.
    pub is_patch_value: bool,
}

/// The positions are relative to the line.
pub(super) struct SplitLine<'t> {
    /// The column of the content, after the dashes of list items.
    pub column: usize,
    pub starts_item: bool,
    /// The key of a block map.
    pub key: Option<&'t str>,
    pub values: Vec<LineValue<'t>>,
    /// Where the comment starts, or the length of the line.
    pub comment: usize,
}

/// The line itself, or a collection in flow style.
#[derive(Clone, Copy, Default)]
struct Level<'t> {
    key: Option<&'t str>,
    /// The `path` of a JSON patch operation.
    pointer: Option<&'t str>,
    /// The `name` of a parameter.
    name: Option<&'t str>,
}

impl<'t> SplitLine<'t> {
    pub(super) fn new(line: &'t str) -> Self {
        let mut bytes = line.as_bytes().to_vec();
        for action in list_actions(line) {
            bytes[action].fill(b'x');
        }
        let column = measure_column(line);
        let starts_item = line[..column].contains('-');
        let mut split =
            Self { column, starts_item, key: None, values: Vec::new(), comment: line.len() };
        let mut levels = vec![Level::default()];
        let mut position = column;
        while let Some(byte) = bytes.get(position) {
            let is_flow = levels.len() > 1;
            match byte {
                b'#' => {
                    split.comment = position;
                    break;
                }
                b'{' | b'[' => levels.push(Level::default()),
                b'}' | b']' if is_flow => drop(levels.pop()),
                b',' if is_flow => levels.last_mut().into_iter().for_each(|level| level.key = None),
                b' ' | b'\t' | b',' | b'}' | b']' => {}
                b'\'' if starts_with_json(&bytes[position + 1..]) => {}
                b'&' if starts_with_anchor(&bytes[position..]) => {
                    position += measure_anchor(&bytes[position..]);
                }
                _ => {
                    position = split.read_scalar(line, &bytes, position, &mut levels);
                    continue;
                }
            }
            position += 1;
        }
        split.key = levels[0].key;
        split
    }

    /// Reads a key or a value, and returns its end.
    fn read_scalar(
        &mut self,
        line: &'t str,
        bytes: &[u8],
        start: usize,
        levels: &mut [Level<'t>],
    ) -> usize {
        let is_flow = levels.len() > 1;
        let Some(level) = levels.last_mut() else { return bytes.len() };
        if level.key.is_none()
            && let Some((key, end)) = find_key(bytes, start)
        {
            level.key = line.get(key);
            return end;
        }
        let (range, end) = find_quoted(bytes, start).unwrap_or_else(|| {
            let end = find_plain_end(bytes, start, is_flow);
            (start..start + bytes[start..end].trim_ascii_end().len(), end)
        });
        match level.key {
            Some("path") => level.pointer = line.get(range.clone()),
            Some("name") => level.name = line.get(range.clone()),
            _ => {}
        }
        let mut value = LineValue { range, keys: Vec::new(), is_patch_value: false };
        for level in levels.iter().rev() {
            if let (Some("value"), Some(pointer)) = (level.key, level.pointer) {
                value.keys.extend(list_pointer_keys(pointer));
                value.is_patch_value = true;
                break;
            }
            match (level.key, level.name) {
                (Some("value"), Some(name)) => value.keys.extend(name.rsplit('.')),
                (key, _) => value.keys.extend(key),
            }
        }
        self.values.push(value);
        end
    }
}

/// Lists the keys of a JSON pointer, innermost first.
pub(super) fn list_pointer_keys(pointer: &str) -> impl Iterator<Item = &str> {
    pointer.rsplit('/').filter(|step| step.contains(char::is_alphabetic))
}

/// Returns the column at which the content of a line starts.
pub(super) fn measure_column(line: &str) -> usize {
    let bytes = line.as_bytes();
    let mut column = 0;
    while let [b' ' | b'\t', ..] | [b'-', b' ', ..] | [b'-'] = &bytes[column..] {
        column += 1;
    }
    column
}

/// Whether a quoted text is a JSON document, such as an inline patch, whose keys count too.
fn starts_with_json(text: &[u8]) -> bool {
    text.starts_with(b"{\"") || text.starts_with(b"[{\"")
}

/// Returns the length of the name after the indicator of an anchor.
fn measure_anchor(rest: &[u8]) -> usize {
    rest[1..].iter().take_while(|byte| byte.is_ascii_alphanumeric() || b"_-".contains(byte)).count()
}

/// Whether the text starts with an anchor, and not with other text after such a sign.
fn starts_with_anchor(rest: &[u8]) -> bool {
    rest.get(measure_anchor(rest) + 1).is_none_or(|next| b" ,]}".contains(next))
}

/// Returns the name of the key at `start`, and the end of its colon.
fn find_key(bytes: &[u8], start: usize) -> Option<(Range<usize>, usize)> {
    if let Some((name, end)) = find_quoted(bytes, start) {
        let colon = bytes.len() - bytes[end..].trim_ascii_start().len();
        return (bytes.get(colon) == Some(&b':')).then_some((name, colon + 1));
    }
    let word = bytes[start..].iter().take(MAX_KEY_LENGTH);
    let end = start + word.take_while(|byte| !b" \t,{}[]=".contains(byte)).count();
    let is_key = end > start + 1 && bytes[end - 1] == b':';
    is_key.then_some((start..end.saturating_sub(1), end))
}

/// Returns the content of the quoted scalar at `start`, and its end.
fn find_quoted(bytes: &[u8], start: usize) -> Option<(Range<usize>, usize)> {
    let quote = *bytes.get(start).filter(|byte| matches!(byte, b'"' | b'\''))?;
    let mut end = start + 1;
    while let Some(byte) = bytes.get(end) {
        let is_escape = match quote {
            b'"' => *byte == b'\\',
            _ => bytes[end..].starts_with(b"''"),
        };
        if *byte == quote && !is_escape {
            return Some((start + 1..end, end + 1));
        }
        end += 1 + usize::from(is_escape);
    }
    Some((start + 1..bytes.len(), bytes.len()))
}

fn find_plain_end(bytes: &[u8], start: usize, is_flow: bool) -> usize {
    let is_end = |position: &usize| {
        bytes[*position..].starts_with(b" #") || is_flow && b",]}".contains(&bytes[*position])
    };
    (start + 1..bytes.len()).find(is_end).unwrap_or(bytes.len())
}
