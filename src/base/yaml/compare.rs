//! Fast comparison of short strings.

/// String equality that is faster than `==` for field names and other short strings.
#[inline]
pub(crate) fn strings_equal(one: &str, other: &str) -> bool {
    bytes_equal(one.as_bytes(), other.as_bytes())
}

/// Compares short slices as two overlapping words, which avoids a call to `memcmp`.
#[inline]
pub(super) fn bytes_equal(one: &[u8], other: &[u8]) -> bool {
    fn ends_equal<const N: usize>(one: &[u8], other: &[u8]) -> bool {
        one.last_chunk::<N>() == other.last_chunk() && one.first_chunk::<N>() == other.first_chunk()
    }
    one.len() == other.len()
        && match one.len() {
            2..4 => ends_equal::<2>(one, other),
            4..8 => ends_equal::<4>(one, other),
            8..=16 => ends_equal::<8>(one, other),
            _ => one == other,
        }
}

#[cfg(test)]
mod tests {
    use super::bytes_equal;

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
