//! The character encoding of an input file, which edits must preserve.

use std::borrow::Cow;

/// The characters that Windows-1252 assigns to the bytes 0x80 to 0x9F. `?` marks unassigned bytes.
const WINDOWS_1252: &str = "€?‚ƒ„…†‡ˆ‰Š‹Œ?Ž??‘’“”•–—˜™š›œ?žŸ";
/// Bytes without a usable character are mapped to the private use area, starting here.
const PRIVATE_USE: u32 = 0xF700;

/// How the text of a file maps to its bytes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum FileEncoding {
    /// UTF-8. A byte order mark is part of the text.
    #[default]
    Utf8,
    /// UTF-16 with a byte order mark, which is not part of the text.
    Utf16 { big_endian: bool },
    /// UTF-8, except that each listed character represents a single byte, as in Latin-1.
    Legacy(Vec<(char, u8)>),
}

impl FileEncoding {
    /// Decodes valid UTF-16 that starts with a byte order mark.
    pub(crate) fn decode_utf16(bytes: &[u8]) -> Option<(String, Self)> {
        let (big_endian, rest) = match bytes {
            [0xFF, 0xFE, rest @ ..] => (false, rest),
            [0xFE, 0xFF, rest @ ..] => (true, rest),
            _ => return None,
        };
        let (pairs, remainder) = rest.as_chunks::<2>();
        let units = pairs.iter().map(|pair| {
            if big_endian { u16::from_be_bytes(*pair) } else { u16::from_le_bytes(*pair) }
        });
        let text = char::decode_utf16(units).collect::<Result<String, _>>().ok()?;
        remainder.is_empty().then_some((text, Self::Utf16 { big_endian }))
    }

    /// Decodes the bytes that are not valid UTF-8 as Windows-1252, a superset of Latin-1. Each byte
    /// gets a character that the rest of the file does not contain, so the mapping is reversible.
    pub(crate) fn decode_legacy(bytes: &[u8]) -> Option<(String, Self)> {
        let valid: String = bytes.utf8_chunks().map(|chunk| chunk.valid()).collect();
        let mut text = String::new();
        let mut table = Vec::<(char, u8)>::new();
        for chunk in bytes.utf8_chunks() {
            text.push_str(chunk.valid());
            for &byte in chunk.invalid() {
                if let Some((character, _)) = table.iter().find(|(_, known)| *known == byte) {
                    text.push(*character);
                    continue;
                }
                let readable =
                    WINDOWS_1252.chars().nth(usize::from(byte - 0x80)).unwrap_or(char::from(byte));
                let character = [readable, char::from_u32(PRIVATE_USE + u32::from(byte))?]
                    .into_iter()
                    .find(|character| *character != '?' && !valid.contains(*character))?;
                table.push((character, byte));
                text.push(character);
            }
        }
        Some((text, Self::Legacy(table)))
    }

    /// Returns the invalid byte that `character` represents, if any.
    pub(crate) fn legacy_byte(&self, character: char) -> Option<u8> {
        match self {
            Self::Legacy(table) if !character.is_ascii() => {
                table.iter().find(|(known, _)| *known == character).map(|(_, byte)| *byte)
            }
            _ => None,
        }
    }

    /// Encodes `text`. Unchanged text yields the original bytes.
    pub(crate) fn encode<'t>(&self, text: &'t str) -> Cow<'t, [u8]> {
        let mut bytes: Vec<u8> = Vec::new();
        match self {
            Self::Utf8 => return Cow::Borrowed(text.as_bytes()),
            Self::Utf16 { big_endian } => {
                for unit in "\u{feff}".encode_utf16().chain(text.encode_utf16()) {
                    bytes.extend(if *big_endian { unit.to_be_bytes() } else { unit.to_le_bytes() });
                }
            }
            Self::Legacy(_) => {
                for character in text.chars() {
                    match self.legacy_byte(character) {
                        Some(byte) => bytes.push(byte),
                        None => bytes.extend(character.encode_utf8(&mut [0; 4]).bytes()),
                    }
                }
            }
        }
        Cow::Owned(bytes)
    }
}
