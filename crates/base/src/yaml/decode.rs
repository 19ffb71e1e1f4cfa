//! Decodes the bytes of a manifest into text.
//!
//! kubectl honours a UTF-16 byte order mark. Without any byte order mark, it replaces invalid UTF-8
//! with U+FFFD. That is harmless in a comment; anywhere else it corrupts data, and is reported.

use super::comment::all_comments;
use super::text::{TextError, detect_utf16};
use crate::encoding::FileEncoding;

/// Decodes a file. A UTF-8 byte order mark remains part of the text.
///
/// # Errors
/// Returns the problem together with a lossy version of the text, for source excerpts.
pub fn decode_text(bytes: Vec<u8>) -> Result<String, (TextError, String)> {
    decode_with_encoding(bytes).map(|(text, _)| text)
}

/// Like [`decode_text`], but also returns the encoding in which to write the file back.
pub fn decode_with_encoding(bytes: Vec<u8>) -> Result<(String, FileEncoding), (TextError, String)> {
    let lossy = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    if let Some(big_endian) = detect_utf16(&bytes) {
        return FileEncoding::decode_utf16(&bytes)
            .ok_or_else(|| (TextError::Utf16 { big_endian }, lossy(&bytes)));
    }
    let error = match String::from_utf8(bytes) {
        Ok(text) => return Ok((text, FileEncoding::Utf8)),
        Err(error) => error,
    };
    let bytes = error.as_bytes();
    let may_be_legacy = !bytes.starts_with("\u{feff}".as_bytes()) && !bytes.contains(&0);
    let Some((text, encoding)) =
        may_be_legacy.then_some(bytes).and_then(FileEncoding::decode_legacy)
    else {
        let offset = error.utf8_error().valid_up_to();
        return Err((TextError::Utf8 { offset }, lossy(bytes)));
    };
    match find_legacy_byte_outside_comments(&text, &encoding) {
        Some(offset) => Err((TextError::Utf8 { offset }, text)),
        None => Ok((text, encoding)),
    }
}

fn find_legacy_byte_outside_comments(text: &str, encoding: &FileEncoding) -> Option<usize> {
    let comments = all_comments(text, &super::read(text));
    text.char_indices()
        .filter(|(_, character)| encoding.legacy_byte(*character).is_some())
        .map(|(offset, _)| offset)
        .find(|offset| {
            let next = comments.partition_point(|comment| comment.span.range().end <= *offset);
            comments.get(next).is_none_or(|comment| !comment.span.range().contains(offset))
        })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn utf8_keeps_its_byte_order_mark() {
        assert_eq!(decode_text("\u{feff}a: ü".as_bytes().to_vec()), Ok("\u{feff}a: ü".to_owned()));
    }

    #[test]
    fn a_wrong_byte_is_located() {
        assert_eq!(
            decode_text(b"a: \xff".to_vec()).map_err(|(error, _)| error),
            Err(TextError::Utf8 { offset: 3 })
        );
        assert_eq!(
            decode_text(b"a: \xe2\x80".to_vec()).map_err(|(error, _)| error),
            Err(TextError::Utf8 { offset: 3 })
        );
    }

    #[test]
    fn utf16_requires_a_byte_order_mark() {
        let little =
            |text: &str| text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>();
        let big = |text: &str| text.encode_utf16().flat_map(u16::to_be_bytes).collect::<Vec<_>>();
        assert_eq!(decode_text(little("\u{feff}a: 1")), Ok("a: 1".to_owned()));
        assert_eq!(decode_text(big("\u{feff}a: 1")), Ok("a: 1".to_owned()));
        assert_eq!(
            decode_text(little("a: 1\n")).map_err(|(error, _)| error),
            Err(TextError::Utf16 { big_endian: false })
        );
        assert_eq!(
            decode_text(big("a: 1\n")).map_err(|(error, _)| error),
            Err(TextError::Utf16 { big_endian: true })
        );
        assert!(decode_text(b"a\0".to_vec()).is_ok());
    }
}
