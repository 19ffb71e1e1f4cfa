//! A list of named entries whose copies share them. A NamespacedCloudProfile thus refers to the
//! entries of its parent, and stores only those that it adds or overrides.

use std::collections::BTreeMap;
use std::fmt;
use std::hash::{BuildHasher, Hash};
use std::ops::{Index, Range};
use std::sync::{Arc, OnceLock};

use foldhash::fast::RandomState;
use foldhash::{HashMap, HashMapExt as _};
use hashbrown::HashTable;

use crate::base::model::cursor::Spanned;
use crate::base::model::natural::compare_naturally;
use crate::base::sort::StableSort as _;

/// An entry of a [`SharedList`].
pub trait Named: Clone {
    /// The key by which lists are merged.
    fn name(&self) -> &str;
}

/// An entry that takes part in matching.
pub(crate) trait Matchable {
    /// Entries with equal keys have equal results.
    fn matching_key(&self) -> impl Hash + Eq;
}

/// Cloning it copies only the entries that were replaced or added since it was built.
#[derive(Clone)]
pub struct SharedList<T> {
    shared: Arc<SharedEntries<T>>,
    /// By position among the shared entries.
    replaced: BTreeMap<usize, T>,
    added: Vec<T>,
    added_names: NameIndex,
}

/// Shows only the entries, so that equal lists look the same.
impl<T: fmt::Debug> fmt::Debug for SharedList<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.iter()).finish()
    }
}

/// The indexes hold positions instead of references, which keeps the list covariant.
#[derive(Clone)]
struct SharedEntries<T> {
    entries: Vec<T>,
    names: OnceLock<NameIndex>,
    /// The values of `names`, in the order of the names.
    sorted: OnceLock<Vec<usize>>,
    /// For each entry, the position of the first one with the same matching key.
    first_equal: OnceLock<Vec<usize>>,
    /// The distinct values of `first_equal`.
    distinct: OnceLock<Vec<usize>>,
}

/// The position of the first entry with each name.
#[derive(Clone, Default)]
struct NameIndex {
    positions: HashTable<usize>,
    hasher: RandomState,
}

impl NameIndex {
    fn new<T: Named>(entries: &[T]) -> Self {
        let positions = HashTable::with_capacity(entries.len());
        let mut index = Self { positions, hasher: RandomState::default() };
        for position in 0..entries.len() {
            index.insert(entries, position);
        }
        index
    }

    fn insert<T: Named>(&mut self, entries: &[T], position: usize) {
        let name = entries[position].name();
        let hash = |position: &usize| self.hasher.hash_one(entries[*position].name());
        let is_same = |other: &usize| entries[*other].name() == name;
        self.positions.entry(hash(&position), is_same, hash).or_insert(position);
    }

    fn find<T: Named>(&self, entries: &[T], name: &str) -> Option<usize> {
        let is_same = |position: &usize| entries[*position].name() == name;
        self.positions.find(self.hasher.hash_one(name), is_same).copied()
    }
}

impl<T> SharedList<T> {
    pub fn len(&self) -> usize {
        self.shared.entries.len() + self.added.len()
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    pub fn get(&self, position: usize) -> Option<&T> {
        let shared = &self.shared.entries;
        if position >= shared.len() {
            self.added.get(position - shared.len())
        } else if self.replaced.is_empty() {
            Some(&shared[position])
        } else {
            Some(self.replaced.get(&position).unwrap_or(&shared[position]))
        }
    }

    pub fn first(&self) -> Option<&T> {
        self.get(0)
    }

    pub fn iter(&self) -> Entries<'_, T> {
        Entries { list: self, positions: 0..self.len() }
    }

    /// The positions of the entries that were replaced or added, in order.
    pub(crate) fn own_positions(&self) -> impl Iterator<Item = usize> + '_ {
        self.replaced.keys().copied().chain(self.shared.entries.len()..self.len())
    }

    fn is_shared(&self, position: usize) -> bool {
        position < self.shared.entries.len() && !self.replaced.contains_key(&position)
    }
}

impl<T: Named> SharedList<T> {
    /// Returns the position of the first entry with a name.
    pub(crate) fn position(&self, name: &str) -> Option<usize> {
        let shared = &self.shared.entries;
        self.shared_names()
            .find(shared, name)
            .or_else(|| Some(shared.len() + self.added_names.find(&self.added, name)?))
    }

    /// Returns the first entry with a name.
    pub(crate) fn find(&self, name: &str) -> Option<&T> {
        self.get(self.position(name)?)
    }

    pub(crate) fn has_duplicates(&self) -> bool {
        let mut added = self.added.iter().zip(self.shared.entries.len()..);
        self.shared_names().positions.len() < self.shared.entries.len()
            || added.any(|(entry, position)| self.position(entry.name()) != Some(position))
    }

    /// Returns the position of the first entry with each name, in natural order.
    pub(crate) fn sort_by_name(&self) -> Vec<usize> {
        let compare = |a: &usize, b: &usize| compare_naturally(self[*a].name(), self[*b].name());
        let sort_first = |range: Range<usize>| {
            let is_first =
                |position: &usize| self.position(self[*position].name()) == Some(*position);
            let mut positions: Vec<usize> = range.filter(is_first).collect();
            positions.stable_sort_by(compare);
            positions
        };
        let count = self.shared.entries.len();
        let mut rest = self.shared.sorted.get_or_init(|| sort_first(0..count)).as_slice();
        let mut sorted = Vec::with_capacity(self.len());
        for added in sort_first(count..self.len()) {
            let split = rest.partition_point(|position| compare(position, &added).is_lt());
            sorted.extend_from_slice(&rest[..split]);
            sorted.push(added);
            rest = &rest[split..];
        }
        sorted.extend_from_slice(rest);
        sorted
    }

    /// Copies one entry for an edit, which must not rename it.
    pub(crate) fn edit(&mut self, position: usize) -> &mut T {
        let shared = &self.shared.entries;
        match shared.get(position) {
            Some(entry) => self.replaced.entry(position).or_insert_with(|| entry.clone()),
            None => &mut self.added[position - shared.len()],
        }
    }

    pub(crate) fn push(&mut self, entry: T) {
        self.added.push(entry);
        self.added_names.insert(&self.added, self.added.len() - 1);
    }

    /// Returns all entries for editing. They are copied if another list shares them.
    pub fn to_mut(&mut self) -> &mut Vec<T> {
        let shared = Arc::make_mut(&mut self.shared);
        shared.names.take();
        shared.sorted.take();
        shared.first_equal.take();
        shared.distinct.take();
        for (position, entry) in std::mem::take(&mut self.replaced) {
            shared.entries[position] = entry;
        }
        shared.entries.append(&mut self.added);
        self.added_names.positions.clear();
        &mut shared.entries
    }

    /// Returns a list of the first entry and those with some `names`, in their order. A list with
    /// duplicates is returned whole.
    pub(crate) fn select<'n>(&self, names: impl Iterator<Item = &'n str>) -> Self {
        if self.is_empty() || self.has_duplicates() {
            return self.clone();
        }
        let mut positions: Vec<usize> = names.filter_map(|name| self.position(name)).collect();
        positions.push(0);
        positions.sort_unstable();
        positions.dedup();
        positions.into_iter().map(|position| self[position].clone()).collect()
    }

    /// Returns the position of an entry that has the same matching key as the one at `position`, and
    /// is not after it. Most entries of a large list yield one of only a few positions.
    pub(crate) fn first_equal(&self, position: usize) -> usize
    where
        T: Matchable,
    {
        let first_equal = self.shared.first_equal.get_or_init(|| {
            let mut seen = HashMap::new();
            let entries = self.shared.entries.iter().enumerate();
            entries
                .map(|(position, entry)| *seen.entry(entry.matching_key()).or_insert(position))
                .collect()
        });
        match first_equal.get(position) {
            Some(first) if self.replaced.is_empty() => *first,
            Some(first) if self.is_shared(position) && self.is_shared(*first) => *first,
            _ => position,
        }
    }

    /// Returns at least one entry for each matching key.
    pub(crate) fn list_distinct(&self) -> Vec<&T>
    where
        T: Matchable,
    {
        if !self.replaced.is_empty() {
            return self.iter().collect();
        }
        let shared = &self.shared.entries;
        let distinct = self.shared.distinct.get_or_init(|| {
            (0..shared.len()).filter(|position| self.first_equal(*position) == *position).collect()
        });
        distinct.iter().map(|position| &shared[*position]).chain(&self.added).collect()
    }

    fn shared_names(&self) -> &NameIndex {
        self.shared.names.get_or_init(|| NameIndex::new(&self.shared.entries))
    }
}

impl<T> From<Vec<T>> for SharedList<T> {
    fn from(entries: Vec<T>) -> Self {
        let shared = SharedEntries {
            entries,
            names: OnceLock::new(),
            sorted: OnceLock::new(),
            first_equal: OnceLock::new(),
            distinct: OnceLock::new(),
        };
        Self {
            shared: Arc::new(shared),
            replaced: BTreeMap::new(),
            added: Vec::new(),
            added_names: NameIndex::default(),
        }
    }
}

impl<T> From<Spanned<Vec<T>>> for Spanned<SharedList<T>> {
    fn from(list: Spanned<Vec<T>>) -> Self {
        Self::new(list.value.into(), list.span)
    }
}

impl<T> Default for SharedList<T> {
    fn default() -> Self {
        Vec::new().into()
    }
}

impl<T> FromIterator<T> for SharedList<T> {
    fn from_iter<I: IntoIterator<Item = T>>(entries: I) -> Self {
        Vec::from_iter(entries).into()
    }
}

impl<T> Index<usize> for SharedList<T> {
    type Output = T;

    fn index(&self, position: usize) -> &T {
        self.get(position).expect("a position in the list")
    }
}

impl<'l, T> IntoIterator for &'l SharedList<T> {
    type Item = &'l T;
    type IntoIter = Entries<'l, T>;

    fn into_iter(self) -> Entries<'l, T> {
        self.iter()
    }
}

/// Iterates over a [`SharedList`].
#[derive(Debug)]
pub struct Entries<'l, T> {
    list: &'l SharedList<T>,
    positions: Range<usize>,
}

impl<T> Clone for Entries<'_, T> {
    fn clone(&self) -> Self {
        Self { list: self.list, positions: self.positions.clone() }
    }
}

impl<'l, T> Iterator for Entries<'l, T> {
    type Item = &'l T;

    fn next(&mut self) -> Option<&'l T> {
        self.list.get(self.positions.next()?)
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        self.positions.size_hint()
    }
}

impl<T> DoubleEndedIterator for Entries<'_, T> {
    fn next_back(&mut self) -> Option<Self::Item> {
        self.list.get(self.positions.next_back()?)
    }
}

impl<T> ExactSizeIterator for Entries<'_, T> {}

#[cfg(test)]
mod tests {
    use super::*;

    type Entry = (String, u8);

    impl Named for Entry {
        fn name(&self) -> &str {
            &self.0
        }
    }

    impl Matchable for Entry {
        fn matching_key(&self) -> impl Hash + Eq {
            self.1
        }
    }

    #[test]
    fn an_edited_copy_behaves_like_a_vector_and_leaves_the_original_alone() {
        for seed in 0..500 {
            let mut random = fastrand::Rng::with_seed(seed);
            let entry = |random: &mut fastrand::Rng| (random.u8(..12).to_string(), random.u8(..3));
            let before: Vec<Entry> = (0..random.usize(..6)).map(|_| entry(&mut random)).collect();
            let original = SharedList::from(before.clone());
            let mut list = original.clone();
            let mut model = before.clone();
            for _ in 0..8 {
                let new = entry(&mut random);
                match random.u8(..5) {
                    0 | 1 if !model.is_empty() => {
                        let position = random.usize(..model.len());
                        list.edit(position).1 = new.1;
                        model[position].1 = new.1;
                    }
                    2 => {
                        list.to_mut().insert(0, new.clone());
                        model.insert(0, new);
                    }
                    _ => {
                        list.push(new.clone());
                        model.push(new);
                    }
                }
                assert!(list.iter().eq(&model) && list.iter().rev().eq(model.iter().rev()));
                let mut has_duplicates = false;
                for (position, entry) in model.iter().enumerate() {
                    let first = model.iter().position(|other| other.0 == entry.0);
                    assert_eq!(list.position(&entry.0), first);
                    has_duplicates |= first != Some(position);
                    assert!(list.list_distinct().iter().any(|other| other.1 == entry.1));
                    let equal = list.first_equal(position);
                    assert!(equal <= position && model[equal].1 == entry.1);
                }
                let names =
                    BTreeMap::from_iter(model.iter().map(Named::name).zip(0..model.len()).rev());
                let mut sorted = Vec::from_iter(names);
                sorted.stable_sort_by(|a, b| compare_naturally(a.0, b.0));
                assert!(list.sort_by_name().into_iter().eq(sorted.iter().map(|(_, first)| *first)));
                assert_eq!(list.has_duplicates(), has_duplicates);
                assert_eq!(list.position("absent"), None);
            }
            assert!(original.iter().eq(&before));
        }
    }
}
