//! The character encoding of an input file, which edits must preserve.

use std::borrow::Cow;

use encoding_rs::{Encoding, UTF_8, UTF_16BE, WINDOWS_1252};

/// Bytes without a usable character are mapped to the private use area, starting here.
const PRIVATE_USE: u32 = 0xF700;

/// How the text of a file maps to its bytes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum FileEncoding {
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
        let (encoding, mark) = Encoding::for_bom(bytes).filter(|(found, _)| *found != UTF_8)?;
        let text = encoding.decode_without_bom_handling_and_without_replacement(&bytes[mark..])?;
        Some((text.into_owned(), Self::Utf16 { big_endian: encoding == UTF_16BE }))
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
                let readable = WINDOWS_1252.decode(&[byte]).0.chars().next()?;
                let character = [readable, char::from_u32(PRIVATE_USE + u32::from(byte))?]
                    .into_iter()
                    .find(|character| !character.is_control() && !valid.contains(*character))?;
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
    pub fn encode<'t>(&self, text: &'t str) -> Cow<'t, [u8]> {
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

/// Decodes a file that the API server never sees, and that is not written back. Spreadsheets on
/// Windows save CSV in Windows-1252.
pub fn decode_table(bytes: &[u8]) -> Cow<'_, str> {
    let encoding = if str::from_utf8(bytes).is_ok() { UTF_8 } else { WINDOWS_1252 };
    encoding.decode(bytes).0
}
