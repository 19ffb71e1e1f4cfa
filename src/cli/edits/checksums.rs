//! Recognizes what a chart derives from a checksum of a manifest, which every edit changes.

use cpcap_base::source::Sources;
use cpcap_base::yaml;
use cpcap_edit::FileTexts;

/// Charts shorten a checksum to as few as five digits.
const MIN_LENGTH: usize = 5;

/// Tells a checksum from an image ID or a digest: the chart computes it, so no source file has it.
///
/// This is a guess, because a template can also assemble an ID. So every manifest in which a
/// difference is taken for a checksum is named in a warning.
pub(super) struct Checksums<'a> {
    /// Every source file that was read, and the edited ones after the edit.
    written: Vec<&'a str>,
}

impl<'a> Checksums<'a> {
    pub(super) fn new(sources: &'a Sources, edited: &'a FileTexts) -> Self {
        let mut written: Vec<&str> = edited.values().map(String::as_str).collect();
        for (_, source) in sources.iter() {
            // An export has the checksums that were rendered before.
            if source.rendered_from().is_none() && !source.is_stored() {
                written.push(source.text());
            }
        }
        Self { written }
    }

    /// Whether two texts differ only in checksums.
    pub(super) fn explain_difference(&self, old: &str, new: &str) -> bool {
        let is_separator = |character: char| !character.is_ascii_alphanumeric();
        let mut words = old.split(is_separator).zip(new.split(is_separator));
        old.matches(is_separator).eq(new.matches(is_separator))
            && words.all(|(old, new)| old == new || self.are_checksums(old, new))
    }

    /// Returns `rendered` with the checksums that the annotations and labels of `intended` have.
    pub(super) fn restore(&self, rendered: &str, intended: &str) -> String {
        let mut text = rendered.to_owned();
        if rendered == intended {
            return text;
        }
        for ((key, new), (intended_key, old)) in
            list_candidates(rendered).iter().zip(list_candidates(intended))
        {
            if *key == intended_key && self.are_checksums(&old, new) {
                text = text.replace(new, &old);
            }
        }
        text
    }

    /// Two numbers, such as dates, are no checksums.
    fn are_checksums(&self, old: &str, new: &str) -> bool {
        old.len() == new.len()
            && is_hexadecimal(old)
            && is_hexadecimal(new)
            && old.chars().chain(new.chars()).any(|digit| digit.is_ascii_alphabetic())
            && !self.written.iter().any(|text| text.contains(old) || text.contains(new))
    }
}

/// Lists the annotations and labels whose values look like checksums, with their keys.
fn list_candidates(manifest: &str) -> Vec<(String, String)> {
    let mut candidates = Vec::new();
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
                candidates.push((tree.key(entry.key).to_owned(), value.to_owned()));
            }
        }
    }
    candidates
}

fn is_hexadecimal(word: &str) -> bool {
    word.len() >= MIN_LENGTH && word.chars().all(|digit| digit.is_ascii_hexdigit())
}

#[cfg(test)]
mod tests {
    use super::Checksums;

    #[test]
    fn only_checksums_may_differ() {
        let checksums = Checksums { written: Vec::new() };
        assert!(checksums.explain_difference("name: profile-871eabb1", "name: profile-0c4f2d99"));
        assert!(!checksums.explain_difference("version: 20250904", "version: 20251001"));
        assert!(!checksums.explain_difference("name: a-871eabb1", "name: b-0c4f2d99"));
        assert!(!checksums.explain_difference("name: 871eabb1", "name: 0c4f2d99\nkey: value"));
    }

    #[test]
    fn a_value_from_a_source_file_is_no_checksum() {
        let checksums = Checksums { written: vec!["ami: ami-0c4f2d99"] };
        assert!(!checksums.explain_difference("latest: ami-871eabb1", "latest: ami-0c4f2d99"));
    }

    #[test]
    fn an_annotation_keeps_its_checksum() {
        let manifest = |sum: &str, owner: &str| {
            format!("metadata:\n  annotations: {{sum: {sum}, owner: {owner}}}\n")
        };
        let checksums = Checksums { written: Vec::new() };
        let kept = checksums.restore(&manifest("0c4f2d99", "new"), &manifest("871eabb1", "old"));
        assert_eq!(kept, manifest("871eabb1", "new"));
    }
}
