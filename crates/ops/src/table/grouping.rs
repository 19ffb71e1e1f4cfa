//! Merges the rows and columns of a table that have the same content.

use cpcap_base::sort::StableSort as _;
use std::collections::BTreeMap;

/// Merges each item into the first one with the same key, unless `expand` is set.
pub(super) fn merge_equal<K: Ord, T>(
    items: impl Iterator<Item = (K, T)>,
    expand: bool,
    merge: impl Fn(&mut T, T),
) -> Vec<T> {
    if expand {
        return items.map(|(_, item)| item).collect();
    }
    let mut merged = Vec::new();
    let mut keys = Interner::new();
    for (key, item) in items {
        match merged.get_mut(keys.intern(key)) {
            Some(first) => merge(first, item),
            None => merged.push(item),
        }
    }
    merged
}

/// Numbers distinct values in order of first appearance.
pub(super) struct Interner<T>(BTreeMap<T, usize>);

impl<T: Ord> Interner<T> {
    pub(super) fn new() -> Self {
        Self(BTreeMap::new())
    }

    pub(super) fn intern(&mut self, value: T) -> usize {
        let next = self.0.len();
        *self.0.entry(value).or_insert(next)
    }

    /// Returns the values, indexed by their numbers.
    pub(super) fn into_values(self) -> Vec<T> {
        let mut values: Vec<_> = self.0.into_iter().collect();
        values.stable_sort_by_key(|(_, number)| *number);
        values.into_iter().map(|(value, _)| value).collect()
    }
}
