//! Locates dashes, colons and block scalar headers, for which the parser reports no position.

use crate::text::Span;

/// The first byte at or after `from` that is neither blank, line end nor inside a comment.
pub(super) fn next_token(bytes: &[u8], from: usize, end: usize) -> usize {
    let mut offset = from;
    while offset < end {
        match bytes[offset] {
            b' ' | b'\t' | b'\n' | b'\r' => offset += 1,
            // kubectl takes it for a comment where a token may begin, even without a blank before
            // it.
            b'#' => {
                offset = memchr::memchr2(b'\n', b'\r', &bytes[offset..end])
                    .map_or(end, |eol| offset + eol);
            }
            _ => break,
        }
    }
    offset
}

/// The first dash of an unindented sequence below a key.
pub(super) fn first_dash(bytes: &[u8], from: usize, end: usize) -> Option<usize> {
    find_after_properties(bytes, from, end, b":?", |byte| byte == b'-')
}

/// The `|` or `>` of a block scalar after the token before it.
pub(super) fn block_header(bytes: &[u8], from: usize, end: usize) -> Option<usize> {
    find_after_properties(bytes, from, end, b":?-", |byte| matches!(byte, b'|' | b'>'))
}

/// Skips indicators, anchors and tags.
fn find_after_properties(
    bytes: &[u8],
    from: usize,
    end: usize,
    indicators: &[u8],
    is_target: impl Fn(u8) -> bool,
) -> Option<usize> {
    let mut offset = from;
    loop {
        offset = next_token(bytes, offset, end);
        let byte = *bytes[..end].get(offset)?;
        if is_target(byte) {
            return Some(offset);
        } else if indicators.contains(&byte) {
            offset += 1;
        } else if matches!(byte, b'&' | b'!') {
            offset +=
                bytes[offset..end].iter().take_while(|byte| !byte.is_ascii_whitespace()).count();
        } else {
            return None;
        }
    }
}

/// The offset just after the colon that follows a key, or the key's end when there is none.
pub(super) fn after_colon(bytes: &[u8], key_end: usize, end: usize) -> usize {
    let offset = next_token(bytes, key_end, end);
    if offset < end && bytes[offset] == b':' { offset + 1 } else { key_end }
}

/// The offset just after the dash whose item is missing.
pub(super) fn after_dash(bytes: &[u8], from: usize, offset: usize) -> usize {
    let mut end = offset;
    while end > from && matches!(bytes[end - 1], b' ' | b'\t') {
        end -= 1;
    }
    if end > from && bytes[end - 1] == b'-' { end } else { offset }
}

/// The content after the end of a document, skipping whitespace and `...` markers.
pub(super) fn trailing_content(text: &str, from: usize, end: usize) -> Option<Span> {
    let bytes = text.as_bytes();
    let mut offset = next_token(bytes, from, end);
    while text[offset..end].starts_with("...")
        && (offset == 0 || matches!(bytes[offset - 1], b'\n' | b'\r'))
    {
        offset = next_token(bytes, offset + 3, end);
    }
    let length = text[offset..end].trim_end().len();
    (length > 0).then(|| Span::new(offset, offset + length))
}

/// The end of a block scalar's content: the event's range also holds the blank lines and the
/// indentation after it.
pub(super) fn block_end(bytes: &[u8], start: usize, end: usize) -> usize {
    let length = bytes[start..end]
        .iter()
        .rposition(|byte| !matches!(byte, b' ' | b'\n' | b'\r'))
        .map_or(0, |last| last + 1);
    start + length.max(1)
}

/// The column of an offset, in bytes from its line's start.
pub(super) fn byte_column(bytes: &[u8], offset: usize) -> usize {
    offset - memchr::memrchr2(b'\n', b'\r', &bytes[..offset]).map_or(0, |eol| eol + 1)
}
