//! Prepares untrusted text for display: escapes control and invisible characters, and hides logins.
//! Reports get published, and any value that they quote can be an address.

use std::borrow::Cow;

use crate::secrets::hide_logins;
use crate::text::is_invisible_or_control;

/// Escapes unsafe characters, keeping line breaks and tabs.
pub fn escape_text(text: &str) -> Cow<'_, str> {
    escape_matching(text, is_invisible_or_control)
}

/// Escapes unsafe characters, including line breaks and tabs.
pub fn escape_line(text: &str) -> Cow<'_, str> {
    escape_matching(text, |character| {
        matches!(character, '\n' | '\t') || is_invisible_or_control(character)
    })
}

/// Escapes unsafe characters and replaces line breaks and tabs with spaces.
pub fn escape_prose(text: &str) -> Cow<'_, str> {
    if text.contains(['\n', '\t', '\r']) {
        self::escape_text(&text.split_whitespace().collect::<Vec<_>>().join(" "))
            .into_owned()
            .into()
    } else {
        self::escape_text(text)
    }
}

/// Escapes a name. An empty name is shown as `""`.
pub fn escape_name(name: &str) -> Cow<'_, str> {
    if name.is_empty() { Cow::Borrowed("\"\"") } else { escape_line(name) }
}

fn escape_matching(text: &str, needs_escape: impl Fn(char) -> bool) -> Cow<'_, str> {
    let text = hide_logins(text);
    if !text.contains(&needs_escape) {
        return text;
    }
    let mut escaped_text = String::with_capacity(text.len() + 8);
    for character in text.chars() {
        match character {
            character if !needs_escape(character) => escaped_text.push(character),
            '\n' | '\t' => escaped_text.extend(character.escape_default()),
            character => escaped_text.extend(character.escape_unicode()),
        }
    }
    Cow::Owned(escaped_text)
}

/// Finds characters other than printable ASCII and line breaks. They are rare, so the input is
/// scanned in blocks.
fn non_printable_characters(text: &str) -> impl Iterator<Item = (usize, char)> {
    const BLOCK: usize = 64;
    let is_usual = |byte: u8| matches!(byte, b' '..=b'~' | b'\n');
    let blocks = text.as_bytes().chunks(BLOCK).enumerate();
    blocks
        .filter(|(_, block)| {
            block.len() < BLOCK || block.as_chunks().0.iter().any(has_unusual_byte)
        })
        .flat_map(move |(offset, block)| (offset * BLOCK..).zip(block))
        .filter(move |(_, byte)| !is_usual(**byte))
        .filter_map(|(offset, _)| Some((offset, text.get(offset..)?.chars().next()?)))
}

/// Whether one of eight bytes is neither printable ASCII nor a line feed.
fn has_unusual_byte(bytes: &[u8; 8]) -> bool {
    const ONES: u64 = u64::from_le_bytes([1; 8]);
    let word = u64::from_le_bytes(*bytes);
    // Each sum leaves its result in the top bit of a byte, and never carries into the next byte.
    let ascii = word & (ONES * 0x7f);
    let is_delete = ascii + ONES;
    let is_control = !(ascii + ONES * 0x60);
    let is_no_line_feed = (ascii ^ (ONES * 0x0a)) + ONES * 0x7f;
    (word | is_delete | (is_control & is_no_line_feed)) & (ONES << 7) != 0
}

/// Replaces each unsafe character with a placeholder of the same byte length, so that spans stay
/// valid.
pub fn mask_unsafe_characters(text: &str) -> Cow<'_, str> {
    // Keep the CR of a CRLF, and a leading byte order mark.
    let needs_mask = |(offset, character): (usize, char)| {
        is_invisible_or_control(character)
            && !text[offset..].starts_with("\r\n")
            && (offset, character) != (0, '\u{feff}')
    };
    if !non_printable_characters(text).any(needs_mask) {
        return Cow::Borrowed(text);
    }
    let replacement = |(offset, character): (usize, char)| -> &str {
        match character.len_utf8() {
            length if !needs_mask((offset, character)) => &text[offset..offset + length],
            1 if character == '\0' => " ",
            1 => "?",
            2 => "\u{bf}",
            3 => "\u{fffd}",
            // No single narrow character has this byte length.
            _ => "\u{fffd}?",
        }
    };
    Cow::Owned(text.char_indices().map(replacement).collect())
}

#[cfg(test)]
mod tests {
    use super::{escape_line, escape_name, escape_prose, escape_text, mask_unsafe_characters};

    #[test]
    fn nothing_reaches_a_terminal_that_it_would_obey() {
        assert_eq!(escape_text("plain ü\n"), "plain ü\n");
        assert_eq!(escape_text("a\u{1b}[31m\u{202e}b"), "a\\u{1b}[31m\\u{202e}b");
        assert_eq!(escape_line("a\u{1b}[1m\n\tb\u{200b}"), "a\\u{1b}[1m\\n\\tb\\u{200b}");
        assert_eq!(escape_prose("a\n  b\u{7}"), "a b\\u{7}");
        assert_eq!([escape_name("a"), escape_name("")], ["a", "\"\""]);
        for text in
            ["a\u{1b}[31mb", "\u{9b}31m\r\nx\ry", "\u{202e}\0", "tags \u{e0041}", "plain\r\n"]
        {
            let shown = mask_unsafe_characters(text);
            assert_eq!(shown.len(), text.len());
            assert!(
                !shown.contains(['\u{1b}', '\u{9b}', '\u{202e}', '\0', '\u{e0041}']),
                "{shown:?}"
            );
            assert_eq!(shown.matches("\r\n").count(), shown.matches('\r').count(), "{shown:?}");
        }
    }

    #[test]
    fn unusual_bytes_are_found_at_every_position() {
        for byte in 0..=u8::MAX {
            for index in 0..8 {
                let mut bytes = *b"a ~\n~ \nz";
                bytes[index] = byte;
                assert_eq!(super::has_unusual_byte(&bytes), !matches!(byte, b' '..=b'~' | b'\n'));
            }
        }
    }
}
