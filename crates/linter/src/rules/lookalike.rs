//! Detects characters that look like spaces but are not YAML whitespace, typically pasted from web
//! pages or chats.

/// Unicode spaces and zero-width characters.
pub(super) const LOOKALIKES: &[char] = &[
    '\u{a0}', '\u{2002}', '\u{2003}', '\u{2007}', '\u{2009}', '\u{200b}', '\u{202f}', '\u{3000}',
    '\u{feff}',
];

/// Further into a text, such a character is unlikely to be the mistake.
const MAX_LENGTH: usize = 200;

/// Returns help for the first such character in the first line of `text`.
pub(super) fn suggest_replacement(text: &str) -> Option<String> {
    let mut line = text.chars().take(MAX_LENGTH).take_while(|c| !matches!(c, '\n' | '#'));
    let character = line.find(|c| LOOKALIKES.contains(c))?;
    Some(format!(
        "replace U+{:04X} with a regular space, or delete it; such characters usually come from text pasted \
         from a web page or chat",
        u32::from(character)
    ))
}
