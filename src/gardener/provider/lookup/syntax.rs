//! Tells from the text alone that a value is no image reference. Only the cloud can confirm one.

use crate::base::sanitize::escape_line;
use crate::base::yaml::template;

const AMI_PREFIX: &str = "ami-";

/// Whether a field holds a free-form name, rather than an ID, path or URL.
pub(crate) fn is_name(field: &str, has_regions: bool) -> bool {
    matches!(field, "path" | "imageName") || field == "image" && has_regions
}

/// Returns why a value cannot refer to an image, as the predicate of a sentence.
pub(crate) fn find_defect(value: &str, is_name: bool) -> Option<&'static str> {
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-_./:@+=~".contains(&byte);
    let defect = if value.starts_with(['#', '=']) {
        "is an error or formula from a spreadsheet"
    } else if !value.contains(|c: char| c.is_alphanumeric() && !c.is_ascii_uppercase()) {
        "is a placeholder"
    } else if value.bytes().all(is_plain) {
        return None;
    } else if value.trim() != value
        || escape_line(value) != value
        || value.contains(|c: char| c.is_whitespace() && c != ' ')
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
    } else {
        (is_word_or_number(value) && !is_word_or_number(previous))
            .then_some("is only a word or a number")
    }
}

/// A form that the references of a profile can have in common.
pub(crate) struct Shape {
    pub plural: &'static str,
    pub matches: fn(&str) -> bool,
}

pub(crate) const SHAPES: [Shape; 5] = [
    Shape { plural: "AMI IDs", matches: has_ami_prefix },
    Shape { plural: "AMI IDs with 8 or 17 hexadecimal digits", matches: is_complete_ami },
    Shape { plural: "UUIDs", matches: is_uuid },
    Shape { plural: "paths or URNs", matches: |value| value.contains(['/', ':']) },
    Shape { plural: "more than a word or a number", matches: |value| !is_word_or_number(value) },
];

/// Recognizes `ami-1`, which nobody takes for a real image.
pub(crate) fn is_example(value: &str) -> bool {
    value
        .strip_prefix(AMI_PREFIX)
        .is_some_and(|id| (1..=4).contains(&id.len()) && is_hexadecimal(id))
}

fn has_ami_prefix(value: &str) -> bool {
    value
        .strip_prefix(AMI_PREFIX)
        .is_some_and(|id| id.contains(|c: char| c.is_ascii_digit() || c.is_ascii_lowercase()))
}

fn is_complete_ami(value: &str) -> bool {
    value
        .strip_prefix(AMI_PREFIX)
        .is_some_and(|id| matches!(id.len(), 8 | 17) && is_hexadecimal(id))
}

fn is_uuid(value: &str) -> bool {
    value.split('-').map(str::len).eq([8, 4, 4, 4, 12]) && value.split('-').all(is_hexadecimal)
}

fn is_hexadecimal(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_hexdigit())
}

/// Such as `pending`, `n/a` and `1.2E+11`.
fn is_word_or_number(value: &str) -> bool {
    value.chars().all(char::is_alphabetic)
        || value.split(['/', '.']).all(|part| part.len() <= 1)
        || value.parse::<f64>().is_ok()
}
