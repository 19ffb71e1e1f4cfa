//! Tells from the text alone that a value is no image reference. Only the cloud can confirm one.

use std::ops::RangeInclusive;

use crate::base::sanitize::escape_line;
use crate::base::yaml::template;

pub(super) const AMI_PREFIX: &str = "ami-";
const PATH_SEPARATORS: [char; 2] = ['/', ':'];
/// Invisible characters that follow an emoji, and can stay behind when it is deleted.
const VARIATION_SELECTORS: RangeInclusive<char> = '\u{fe00}'..='\u{fe0f}';

/// The bytes that any kind of reference may have.
const PLAIN_BYTES: [bool; 256] = {
    let mut table = [false; 256];
    let mut byte = 0_u8;
    while byte.is_ascii() {
        table[byte as usize] = byte.is_ascii_alphanumeric()
            || matches!(byte, b'-' | b'_' | b'.' | b'/' | b':' | b'@' | b'+' | b'=' | b'~');
        byte += 1;
    }
    table
};

/// Whether a field holds a free-form name, rather than an ID, path or URL.
pub(crate) fn is_name(field: &str, has_regions: bool) -> bool {
    matches!(field, "path" | "imageName") || field == "image" && has_regions
}

/// Returns why a value cannot refer to an image, as the predicate of a sentence.
pub(crate) fn find_defect(value: &str, is_name: bool) -> Option<&'static str> {
    let is_plain = |byte: u8| PLAIN_BYTES[usize::from(byte)];
    // A large profile has tens of thousands of references, and nearly all are like this.
    if let [b'a'..=b'z', rest @ .., b'a'..=b'z' | b'0'..=b'9'] = value.as_bytes()
        && rest.iter().copied().all(is_plain)
    {
        return None;
    }
    let defect = if value.starts_with(['#', '=']) {
        "is an error or formula from a spreadsheet"
    } else if !value.contains(|c: char| c.is_alphanumeric() && !c.is_ascii_uppercase())
        || value.starts_with('<') && value.ends_with('>')
    {
        "is a placeholder"
    } else if !is_name && (value.ends_with(['/', ':', '-', '…']) || value.ends_with("..")) {
        "is cut off"
    } else if !is_name && ends_with_placeholder(value) {
        "ends with a placeholder"
    } else if value.bytes().all(is_plain) {
        return None;
    } else if value.trim() != value
        || escape_line(value) != value
        || value
            .contains(|c: char| c.is_whitespace() && c != ' ' || VARIATION_SELECTORS.contains(&c))
    {
        "has an invisible character"
    } else if value.contains(char::REPLACEMENT_CHARACTER) {
        "has a character in an unknown encoding"
    } else if is_name {
        return None;
    } else if value.contains(' ') {
        "has more than one word"
    } else if value.contains("://") || value.starts_with('/') {
        // URLs and Azure's resource groups allow more characters.
        return None;
    } else {
        "has a character that no image ID has"
    };
    (template(value).is_none() && !value.contains("${")).then_some(defect)
}

/// Returns why `value` cannot be the next release of the image `previous`.
pub(crate) fn find_mismatch(value: &str, previous: &str) -> Option<&'static str> {
    if previous.starts_with(AMI_PREFIX) && !has_ami_prefix(value) {
        Some("is not an AMI ID")
    } else if is_complete_path(previous) && !is_complete_path(value) {
        Some("is not a complete path or URN")
    } else {
        (is_word_or_number(value) && !is_word_or_number(previous))
            .then_some("is only a word or a number")
    }
}

/// A form that the references of a profile can have in common.
pub(crate) struct Shape {
    pub plural: &'static str,
    pub matches: fn(&str) -> bool,
    /// Whether the cloud requires it, so that several references cannot excuse each other.
    pub is_required: bool,
}

impl Shape {
    const fn usual(plural: &'static str, matches: fn(&str) -> bool) -> Self {
        Self { plural, matches, is_required: false }
    }

    const fn required(plural: &'static str, matches: fn(&str) -> bool) -> Self {
        Self { plural, matches, is_required: true }
    }
}

pub(crate) const SHAPES: [Shape; 6] = [
    Shape::required("AMI IDs", has_ami_prefix),
    Shape::required("AMI IDs with 8 or 17 hexadecimal digits", is_complete_ami),
    Shape::required("UUIDs", is_uuid),
    Shape::usual("paths or URNs", |value| value.contains(PATH_SEPARATORS)),
    Shape::usual("complete paths or URNs", is_complete_path),
    Shape::usual("more than a word or a number", |value| !is_word_or_number(value)),
];

/// Recognizes an obvious example, such as `ami-1`.
pub(crate) fn is_example(value: &str) -> bool {
    value
        .strip_prefix(AMI_PREFIX)
        .is_some_and(|id| (1..=4).contains(&id.len()) && is_hexadecimal(id))
}

fn has_ami_prefix(value: &str) -> bool {
    value
        .strip_prefix(AMI_PREFIX)
        .is_some_and(|id| id.bytes().any(|byte| byte.is_ascii_digit() || byte.is_ascii_lowercase()))
}

pub(super) fn is_complete_ami(value: &str) -> bool {
    value
        .strip_prefix(AMI_PREFIX)
        .is_some_and(|id| matches!(id.len(), 8 | 17) && is_hexadecimal(id))
}

/// A URN and the path of a cloud resource have at least four parts. GCP's may omit the project.
fn is_complete_path(value: &str) -> bool {
    value.split(PATH_SEPARATORS).count() >= 4 || value.starts_with("global/images/")
}

/// Azure reads `latest` in any case.
fn ends_with_placeholder(value: &str) -> bool {
    value.rsplit_once(PATH_SEPARATORS).is_some_and(|(_, last)| {
        last.bytes().all(|byte| byte.is_ascii_uppercase()) && last != "LATEST"
    })
}

pub(super) fn is_uuid(value: &str) -> bool {
    value.split('-').map(str::len).eq([8, 4, 4, 4, 12]) && value.split('-').all(is_hexadecimal)
}

fn is_hexadecimal(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_hexdigit())
}

/// Such as `pending`, `n/a` and `1.2E+11`.
fn is_word_or_number(value: &str) -> bool {
    let is_abbreviation = || {
        value.as_bytes().windows(2).all(|pair| pair.iter().any(|byte| matches!(byte, b'/' | b'.')))
    };
    let is_number = || !value.starts_with(char::is_alphabetic) && value.parse::<f64>().is_ok();
    value.chars().all(char::is_alphabetic) || is_abbreviation() || is_number()
}

#[cfg(test)]
mod tests {
    use super::{find_defect, find_mismatch};

    #[test]
    fn an_incomplete_path_cannot_follow_a_complete_one() {
        let previous = "projects/a/global/images/linux-1";
        let is_refused =
            |value| find_defect(value, false).or_else(|| find_mismatch(value, previous)).is_some();
        for value in [
            "projects/a/global/images/",
            "projects/a/global/images/TODO",
            "projects/a/global",
            "/galleries/a/versions/1\u{fe0f}",
            "a:b:c:",
            "Err:502",
        ] {
            assert!(is_refused(value), "{value}");
        }
        for value in ["projects/a/global/images/family/b", "global/images/b", "a:b:c:LATEST"] {
            assert!(!is_refused(value), "{value}");
        }
    }
}
