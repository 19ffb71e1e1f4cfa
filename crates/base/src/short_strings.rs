//! Compares and searches strings that are too short for `memcmp` and `memchr` to pay off.

const ONES: u64 = u64::from_le_bytes([1; 8]);

/// String equality that is faster than `==` for field names and other short strings.
#[inline]
pub fn strings_equal(left: &str, right: &str) -> bool {
    bytes_equal(left.as_bytes(), right.as_bytes())
}

/// Compares short slices as two overlapping words, which avoids a call to `memcmp`.
#[inline(always)]
pub(super) fn bytes_equal(left: &[u8], right: &[u8]) -> bool {
    left.len() == right.len() && contents_equal(left, right)
}

/// Separate from the comparison of lengths, which is worth inlining at any optimisation level.
#[inline]
fn contents_equal(left: &[u8], right: &[u8]) -> bool {
    #[inline(always)]
    fn ends_equal<const N: usize>(left: &[u8], right: &[u8]) -> bool {
        left.last_chunk::<N>() == right.last_chunk()
            && left.first_chunk::<N>() == right.first_chunk()
    }
    match left.len() {
        2..4 => ends_equal::<2>(left, right),
        4..8 => ends_equal::<4>(left, right),
        8..=16 => ends_equal::<8>(left, right),
        _ => left == right,
    }
}

/// Finds the first occurrence of any of the ASCII `needles`, eight bytes at a time.
#[inline(always)]
pub(crate) fn find_any<const N: usize>(needles: [u8; N], bytes: &[u8]) -> Option<usize> {
    let find_in = |word: &[u8; 8]| {
        // XOR turns matching bytes into zero. Subtracting 1 then sets the top bit of the first one.
        let word = u64::from_le_bytes(*word);
        let marks = needles.iter().fold(0, |marks, needle| {
            marks | (word ^ (ONES * u64::from(*needle))).wrapping_sub(ONES)
        });
        let matches = marks & !word & (ONES << 7);
        (matches != 0).then(|| matches.trailing_zeros() as usize / 8)
    };
    for (index, word) in bytes.as_chunks().0.iter().enumerate() {
        if let Some(offset) = find_in(word) {
            return Some(index * 8 + offset);
        }
    }
    match bytes.last_chunk() {
        Some(word) => Some(bytes.len() - 8 + find_in(word)?),
        None => bytes.iter().position(|byte| needles.contains(byte)),
    }
}

/// Finds the first space or control character, eight bytes at a time. The last seven bytes may not
/// be searched.
#[inline(always)]
pub(crate) fn find_blank(bytes: &[u8]) -> Option<usize> {
    for (index, word) in bytes.as_chunks().0.iter().enumerate() {
        let word = u64::from_le_bytes(*word);
        let matches = word.wrapping_sub(ONES * u64::from(b'!')) & !word & (ONES << 7);
        if matches != 0 {
            return Some(index * 8 + matches.trailing_zeros() as usize / 8);
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::{bytes_equal, find_any, find_blank};

    #[test]
    fn find_blank_agrees_with_a_plain_search() {
        for filler in 0..=u8::MAX {
            for byte in *b"\n !\r" {
                for index in 0..16 {
                    let mut bytes = [filler; 16];
                    bytes[index] = byte;
                    assert_eq!(find_blank(&bytes), bytes.iter().position(|byte| *byte <= b' '));
                }
            }
        }
    }

    #[test]
    fn find_any_agrees_with_memchr() {
        for filler in 0..=u8::MAX {
            for byte in *b"\n:#a" {
                for index in 0..19 {
                    let mut bytes = [filler; 19];
                    bytes[index] = byte;
                    for bytes in [&bytes[..], &bytes[..5]] {
                        assert_eq!(
                            find_any(*b"\n:#", bytes),
                            memchr::memchr3(b'\n', b':', b'#', bytes)
                        );
                    }
                }
            }
        }
    }

    #[test]
    fn every_byte_is_compared() {
        for length in 0..20 {
            let original = vec![b'a'; length];
            assert!(bytes_equal(&original, &original.clone()));
            assert!(!bytes_equal(&original, &vec![b'a'; length + 1]));
            for index in 0..length {
                let mut changed = original.clone();
                changed[index] = b'b';
                assert!(!bytes_equal(&original, &changed), "{index} of {length}");
            }
        }
    }
}
