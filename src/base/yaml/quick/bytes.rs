//! Fast parser: byte-level scans.

use super::FallbackReason;

/// Rejects tabs, line breaks other than LF and CRLF, and characters that kubectl forbids.
pub(super) fn check_characters(bytes: &[u8]) -> Result<(), FallbackReason> {
    // A branch-free loop over a block can be vectorised.
    let blocks = bytes.chunks(64);
    for (index, block) in blocks.enumerate() {
        let usual = block
            .iter()
            .fold(true, |usual, byte| usual & is_usual(*byte));
        if !usual {
            check_individually(bytes.get(index * 64..).unwrap_or_default(), block.len())?;
        }
    }
    Ok(())
}

const fn is_usual(byte: u8) -> bool {
    (byte >= b' ' && byte < 0x7f) || byte == b'\n'
}

/// Checks the first `first` bytes individually. A character may extend beyond them.
fn check_individually(bytes: &[u8], first: usize) -> Result<(), FallbackReason> {
    for (at, byte) in bytes.iter().enumerate().take(first) {
        let next = bytes.get(at + 1..).unwrap_or_default();
        match (byte, next) {
            (b'\t', _) => return Err("a tab"),
            (b'\r', [b'\n', ..]) => {}
            (b'\r', _) => return Err("an unusual line end"),
            // U+0080 to U+009F; U+2028, U+2029; U+FEFF, U+FFFE, U+FFFF.
            (0xC2, [0x80..=0x9F, ..])
            | (0xE2, [0x80, 0xA8 | 0xA9, ..])
            | (0xEF, [0xBB, 0xBF, ..] | [0xBF, 0xBE | 0xBF, ..]) => {
                return Err("an unusual character");
            }
            (byte, _) if *byte < 0x80 && !is_usual(*byte) => return Err("a control character"),
            _ => {}
        }
    }
    Ok(())
}

/// Finds the first byte that may end a plain scalar. Scalars are too short for `memchr` to pay off.
#[inline]
pub(super) fn find_delimiter(bytes: &[u8]) -> Option<usize> {
    const DELIMITERS: [u8; 3] = *b"\n:#";
    const ONES: u64 = u64::from_le_bytes([1; 8]);
    let (words, tail) = bytes.as_chunks();
    for (index, word) in words.iter().enumerate() {
        // XOR turns matching bytes into zero. Subtracting 1 then sets the top bit of the first one.
        let word = u64::from_le_bytes(*word);
        let [newline, colon, hash] =
            DELIMITERS.map(|byte| (word ^ (ONES * u64::from(byte))).wrapping_sub(ONES));
        let matches = (newline | colon | hash) & !word & (ONES << 7);
        if matches != 0 {
            return Some(index * 8 + matches.trailing_zeros() as usize / 8);
        }
    }
    let offset = tail.iter().position(|byte| DELIMITERS.contains(byte))?;
    Some(words.len() * 8 + offset)
}

#[cfg(test)]
mod tests {
    #[test]
    fn find_delimiter_agrees_with_memchr() {
        for filler in 0..=u8::MAX {
            for byte in *b"\n:#a" {
                for index in 0..19 {
                    let mut bytes = [filler; 19];
                    bytes[index] = byte;
                    assert_eq!(
                        super::find_delimiter(&bytes),
                        memchr::memchr3(b'\n', b':', b'#', &bytes)
                    );
                }
            }
        }
    }
}
