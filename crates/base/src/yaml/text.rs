//! Encoding errors.

use std::fmt;

/// The reason why a file cannot be decoded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TextError {
    /// The file contains invalid UTF-8.
    Utf8 {
        /// The offset of the invalid byte in the lossily decoded text.
        offset: usize,
    },
    /// The file is UTF-16, but is malformed or has no byte order mark.
    Utf16 {
        /// The more significant byte comes first.
        big_endian: bool,
    },
}

impl fmt::Display for TextError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Utf8 { offset } => write!(f, "not UTF-8: invalid byte at offset {offset}"),
            Self::Utf16 { big_endian } => {
                write!(
                    f,
                    "UTF-16 ({} endian) that is malformed or has no byte order mark",
                    if *big_endian { "big" } else { "little" }
                )
            }
        }
    }
}

impl std::error::Error for TextError {}

/// If the bytes look like UTF-16, returns whether they are big-endian.
pub fn detect_utf16(bytes: &[u8]) -> Option<bool> {
    match bytes {
        [0xFF, 0xFE, ..] => return Some(false),
        [0xFE, 0xFF, ..] => return Some(true),
        _ => {}
    }
    let (pairs, _) = bytes[..bytes.len().min(64)].as_chunks::<2>();
    // In UTF-16, every other byte of ASCII text is zero. A stray NUL in UTF-8 does not match this.
    let zero = |side: usize| {
        pairs.len() >= 2 && pairs.iter().all(|pair| pair[side] == 0 && pair[1 - side] != 0)
    };
    if zero(1) {
        Some(false)
    } else if zero(0) {
        Some(true)
    } else {
        None
    }
}
