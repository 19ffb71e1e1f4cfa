//! Recognizes what a chart derives from a checksum of a manifest, which every edit changes.

use crate::base::yaml;

/// Charts shorten a checksum to as few as five digits.
const MIN_LENGTH: usize = 5;

/// Whether two texts differ only in words that look like checksums.
pub(super) fn differ_only_in_checksums(old: &str, new: &str) -> bool {
    let is_separator = |character: char| !character.is_ascii_alphanumeric();
    let mut words = old.split(is_separator).zip(new.split(is_separator));
    old.matches(is_separator).eq(new.matches(is_separator))
        && words.all(|(old, new)| old == new || are_checksums(old, new))
}

/// Returns `rendered` with the checksums that the annotations and labels of `intended` have.
pub(super) fn keep_checksums(rendered: &str, intended: &str) -> String {
    let mut text = rendered.to_owned();
    if rendered == intended {
        return text;
    }
    for ((key, new), (intended_key, old)) in
        list_checksums(rendered).iter().zip(list_checksums(intended))
    {
        if *key == intended_key && are_checksums(&old, new) {
            text = text.replace(new, &old);
        }
    }
    text
}

/// Lists the annotations and labels whose values look like checksums, with their keys.
fn list_checksums(manifest: &str) -> Vec<(String, String)> {
    let mut checksums = Vec::new();
    for document in yaml::read(manifest) {
        let tree = &document.tree;
        let Some(metadata) = tree.root().and_then(|root| tree.get(root, "metadata")) else {
            continue;
        };
        let maps =
            ["annotations", "labels"].iter().filter_map(|name| tree.get(metadata.value, name));
        for entry in maps.flat_map(|map| tree.entries(map.value)) {
            if let yaml::NodeValue::String(value) = tree.value(entry.value)
                && is_hexadecimal(value)
            {
                checksums.push((tree.key(entry.key).to_owned(), value.to_owned()));
            }
        }
    }
    checksums
}

/// Two numbers, such as dates, are no checksums.
fn are_checksums(old: &str, new: &str) -> bool {
    old.len() == new.len()
        && is_hexadecimal(old)
        && is_hexadecimal(new)
        && old.chars().chain(new.chars()).any(|digit| digit.is_ascii_alphabetic())
}

fn is_hexadecimal(word: &str) -> bool {
    word.len() >= MIN_LENGTH && word.chars().all(|digit| digit.is_ascii_hexdigit())
}

#[cfg(test)]
mod tests {
    use super::{differ_only_in_checksums, keep_checksums};

    #[test]
    fn only_checksums_may_differ() {
        assert!(differ_only_in_checksums("name: profile-871eabb1", "name: profile-0c4f2d99"));
        assert!(!differ_only_in_checksums("version: 20250904", "version: 20251001"));
        assert!(!differ_only_in_checksums("name: a-871eabb1", "name: b-0c4f2d99"));
        assert!(!differ_only_in_checksums("name: 871eabb1", "name: 0c4f2d99\nkey: value"));
    }

    #[test]
    fn an_annotation_keeps_its_checksum() {
        let manifest = |sum: &str, owner: &str| {
            format!("metadata:\n  annotations: {{sum: {sum}, owner: {owner}}}\n")
        };
        let kept = keep_checksums(&manifest("0c4f2d99", "new"), &manifest("871eabb1", "old"));
        assert_eq!(kept, manifest("871eabb1", "new"));
    }
}
