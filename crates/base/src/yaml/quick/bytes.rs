//! Fast parser: checks that a document contains only supported characters.

use super::FallbackReason;

/// Rejects tabs, line breaks other than LF and CRLF, and characters that kubectl forbids.
pub(super) fn check_characters(bytes: &[u8]) -> Result<(), FallbackReason> {
    // A branch-free loop over a block can be vectorised.
    let blocks = bytes.chunks(64);
    for (index, block) in blocks.enumerate() {
        let usual = block.iter().fold(true, |usual, byte| usual & is_usual(*byte));
        if !usual {
            check_individually(bytes.get(index * 64..).unwrap_or_default(), block.len())?;
        }
    }
    Ok(())
}

const fn is_usual(byte: u8) -> bool {
    (byte >= b' ' && byte < 0x7f) || byte == b'\n'
}

/// Checks the first `count` bytes individually. A character may extend beyond them.
fn check_individually(bytes: &[u8], count: usize) -> Result<(), FallbackReason> {
    for (offset, byte) in bytes.iter().enumerate().take(count) {
        let next = bytes.get(offset + 1..).unwrap_or_default();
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
