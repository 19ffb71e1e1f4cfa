//! Recognizes line breaks, and the other characters that a reader cannot see.

/// YAML accepts LF, CRLF and CR line endings.
pub const LINE_BREAKS: [char; 2] = ['\n', '\r'];

/// Returns the first line ending in `text`, or LF if there is none.
pub fn detect_newline(text: &str) -> &'static str {
    match memchr::memchr2(b'\n', b'\r', text.as_bytes()).map(|offset| &text[offset..]) {
        Some(rest) if rest.starts_with("\r\n") => "\r\n",
        Some(rest) if rest.starts_with('\r') => "\r",
        _ => "\n",
    }
}

/// Returns the start of the line after `offset`, or the end of the text.
pub fn next_line(text: &str, offset: usize) -> usize {
    let rest = text.get(offset..).unwrap_or_default();
    rest.find(LINE_BREAKS)
        .map_or(text.len(), |end| offset + end + detect_newline(&rest[end..]).len())
}

/// Whether a character is a control, bidirectional or invisible character, or looks like a space
/// without being one.
pub fn is_invisible_or_control(character: char) -> bool {
    match character {
        ' '..='~' | '\n' | '\t' => false,
        // Spaces that YAML does not treat as whitespace.
        '\u{a0}' | '\u{1680}' | '\u{2000}'..='\u{200a}' | '\u{202f}' | '\u{205f}' | '\u{3000}' => {
            true
        }
        '\u{ad}'
        | '\u{34f}'
        | '\u{61c}'
        | '\u{115f}'..='\u{1160}'
        | '\u{17b4}'..='\u{17b5}'
        | '\u{180b}'..='\u{180f}'
        | '\u{200b}'..='\u{200f}'
        | '\u{2028}'..='\u{202e}'
        | '\u{2060}'..='\u{206f}'
        | '\u{3164}'
        | '\u{feff}'
        | '\u{ffa0}'
        | '\u{fff0}'..='\u{fffb}'
        | '\u{1bca0}'..='\u{1bca3}'
        | '\u{1d173}'..='\u{1d17a}'
        | '\u{e0000}'..='\u{e0fff}' => true,
        _ => character.is_control(),
    }
}
