//! Tells harmless values from generated ones by their form.

use std::ops::Range;

use super::text::is_inert;

/// A longer number may be a PIN or an account.
const MAX_DIGITS: usize = 5;
/// A shorter word with digits is a name such as `arm64`.
const MIN_GENERATED_LENGTH: usize = 7;
/// A longer word is more likely to be a passphrase than part of a name.
const MAX_NAME_LETTERS: usize = 12;
const UNITS: [&str; 17] =
    ["", "%", "Ki", "Mi", "Gi", "Ti", "Pi", "k", "M", "G", "T", "P", "ms", "s", "m", "h", "d"];
const PRERELEASE_WORDS: [&str; 7] = ["alpha", "beta", "dev", "gardener", "gen", "preview", "rc"];
/// The start of a date, in which each zero stands for a digit.
const DATE: &str = "0000-00-00";

/// Such a value is shown even if it comes from a Secret: a boolean, a variable, a version, a quantity, a duration or a date.
pub(super) fn is_harmless(text: &str) -> bool {
    is_inert(text) || text == "null" || is_quantity(text) || is_version(text) || is_date(text)
}

/// Whether a text looks like `europe-west1-b`: words in lower case, each with at most two digits.
pub(super) fn is_plain_name(text: &str) -> bool {
    text.split(['-', '.']).all(|word| {
        let letters = word.bytes().filter(u8::is_ascii_lowercase).count();
        let digits = word.bytes().filter(u8::is_ascii_digit).count();
        letters + digits == word.len() && letters <= MAX_NAME_LETTERS && digits <= 2
    })
}

/// Finds the words of a comment that have both letters and digits, and are no names with dots.
pub(super) fn find_generated_words(comment: &str) -> impl Iterator<Item = Range<usize>> {
    let mut start = 0;
    comment.split(' ').filter_map(move |word| {
        let range = start..start + word.len();
        start = range.end + 1;
        let is_generated = word.len() >= MIN_GENERATED_LENGTH
            && word.contains(char::is_alphabetic)
            && word.contains(|next: char| next.is_ascii_digit())
            && !word.trim_end_matches('.').contains(['.', '['])
            && !is_harmless(word);
        is_generated.then_some(range)
    })
}

fn is_number(text: &str, max_digits: usize) -> bool {
    (1..=max_digits).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// A duration such as `1h30m` has several parts.
fn is_quantity(text: &str) -> bool {
    let mut rest = text.trim_prefix('-');
    for _ in 0..3 {
        let unit = rest.trim_start_matches(|next: char| next.is_ascii_digit());
        let next = unit.trim_start_matches(|next: char| !next.is_ascii_digit());
        if !is_number(&rest[..rest.len() - unit.len()], MAX_DIGITS)
            || !UNITS.contains(&&unit[..unit.len() - next.len()])
        {
            return false;
        }
        if next.is_empty() {
            return true;
        }
        rest = next;
    }
    false
}

/// This includes decimal numbers. The last part of an image version can be a date.
fn is_version(text: &str) -> bool {
    let text = text.trim_prefix('v');
    let (release, suffix) = text.split_once('-').unwrap_or((text, ""));
    let word = suffix.trim_matches(|next: char| next.is_ascii_digit() || next == '.');
    let parts: Vec<&str> = release.split('.').collect();
    (2..=3).contains(&parts.len())
        && is_number(parts[0], MAX_DIGITS)
        && parts.iter().all(|part| is_number(part, 10))
        && (suffix.is_empty() || PRERELEASE_WORDS.contains(&word))
}

fn is_date(text: &str) -> bool {
    let Some((date, time)) = text.split_at_checked(DATE.len()) else {
        return false;
    };
    let matches = |(byte, pattern): (u8, u8)| match pattern {
        b'0' => byte.is_ascii_digit(),
        _ => byte == pattern,
    };
    date.bytes().zip(DATE.bytes()).all(matches)
        && (time.is_empty() || time.contains(':'))
        && time.bytes().all(|byte| byte.is_ascii_digit() || b"TZ:+-. ".contains(&byte))
}
