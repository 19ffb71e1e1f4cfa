//! Rules out secrets in one pass over a text, without parsing it. Most profiles have none.

use std::sync::LazyLock;

use super::keys::{SIGNATURE_PREFIX, list_sensitive_words};
use super::text::{BEARER_PREFIX, PRIVATE_KEY_BOUNDARY};
use crate::source::Source;

/// The low five bits of an ASCII letter identify it, whatever its case.
const LETTER_BITS: u32 = 5;
const LETTER_MASK: u8 = (1 << LETTER_BITS) - 1;
/// Selects the last three letters. No word is shorter.
const ENDING_MASK: u64 = (1 << (3 * LETTER_BITS)) - 1;

/// The words without which [`super::ValueContext::classify`] finds no secret, as packed letters.
struct WordTable {
    /// For the last three letters of each word, a bit for each letter that can precede them.
    endings: Box<[u32]>,
    words: Vec<u64>,
}

static WORDS: LazyLock<WordTable> = LazyLock::new(|| {
    let words: Vec<u64> = list_sensitive_words()
        .chain([BEARER_PREFIX, PRIVATE_KEY_BOUNDARY, SIGNATURE_PREFIX])
        .map(|word| word.bytes().filter(u8::is_ascii_alphabetic).fold(0, push_letter))
        .collect();
    let mut endings = vec![0; ENDING_MASK as usize + 1];
    for word in &words {
        let preceding = if *word <= ENDING_MASK { u32::MAX } else { encode_preceding(*word) };
        endings[(word & ENDING_MASK) as usize] |= preceding;
    }
    WordTable { endings: endings.into(), words }
});

/// Appends a letter. Only the last twelve are kept in full.
#[inline(always)]
fn push_letter(letters: u64, letter: u8) -> u64 {
    (letters << LETTER_BITS) | (letter & LETTER_MASK) as u64
}

/// Returns the bit of the fourth letter from the end.
fn encode_preceding(letters: u64) -> u32 {
    1 << ((letters >> (3 * LETTER_BITS)) & u64::from(LETTER_MASK))
}

fn ends_with(letters: u64, word: u64) -> bool {
    let length = (word.ilog2() + 1).next_multiple_of(LETTER_BITS).min(u64::BITS);
    (letters ^ word).trailing_zeros() >= length
}

/// Returns `false` only if no value or comment in `text` is secret, apart from logins. Like the
/// classification of keys, this ignores everything but letters.
pub fn may_hold_secrets(text: &str) -> bool {
    // An escape or a `!!binary` tag can spell any word.
    if memchr::memchr2(b'\\', b'!', text.as_bytes()).is_some() {
        return true;
    }
    let endings = &WORDS.endings[..=ENDING_MASK as usize];
    let mut letters = 0;
    let mut remaining = text.as_bytes();
    while let [byte, rest @ ..] = remaining {
        remaining = rest;
        if byte.is_ascii_alphabetic() {
            letters = push_letter(letters, *byte);
            let preceding = endings[(letters & ENDING_MASK) as usize];
            if preceding != 0
                && preceding & encode_preceding(letters) != 0
                && WORDS.words.iter().any(|word| ends_with(letters, *word))
            {
                return true;
            }
        }
    }
    false
}

impl Source {
    /// Returns `false` only if the file has no secret, apart from logins.
    #[doc(hidden)]
    pub fn may_hold_secrets(&self) -> bool {
        !self.known_secrets.is_empty()
            || *self.has_sensitive_words.get_or_init(|| may_hold_secrets(self.text()))
    }
}
