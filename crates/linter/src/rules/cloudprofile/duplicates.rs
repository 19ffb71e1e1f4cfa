//! Finds duplicate names in a list.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

use cpcap_base::finding::ErrorType;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::FieldPath;

use crate::rules::FindingBuilder;

/// A duplicate of an earlier name.
pub(in crate::rules) struct DuplicateName<'t> {
    /// The index of the duplicate.
    pub(in crate::rules) index: usize,
    pub(in crate::rules) name: Spanned<&'t str>,
    /// The first occurrence.
    pub(in crate::rules) first: Spanned<&'t str>,
}

impl DuplicateName<'_> {
    /// Starts an error at the duplicate that labels the first occurrence.
    pub(super) fn report(&self, path: impl Into<FieldPath>, message: String) -> FindingBuilder {
        FindingBuilder::new(self.name.span, path, message)
            .error(ErrorType::Duplicate)
            .value(*self.name)
            .also(self.first.span, "first listed here")
    }
}

/// Returns all duplicates in list order.
pub(in crate::rules) fn find_duplicates<'t>(
    names: impl Iterator<Item = Spanned<&'t str>>,
) -> Vec<DuplicateName<'t>> {
    let mut first: BTreeMap<&str, Spanned<&str>> = BTreeMap::new();
    let mut repeated = Vec::new();
    for (index, name) in names.enumerate() {
        match first.entry(name.value) {
            Entry::Vacant(entry) => _ = entry.insert(name),
            Entry::Occupied(entry) => {
                repeated.push(DuplicateName { index, name, first: *entry.get() });
            }
        }
    }
    repeated
}
