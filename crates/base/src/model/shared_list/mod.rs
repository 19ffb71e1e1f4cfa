//! A list of named entries whose copies share them. A NamespacedCloudProfile thus refers to the
//! entries of its parent, and stores only those that it adds or overrides.

mod indexes;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::hash::Hash;
use std::ops::{Index, Range};
use std::sync::Arc;

use foldhash::{HashMap, HashMapExt as _};

use self::indexes::{Indexes, JoinedNames, NameIndex, ReferenceIndex, link_namesakes};
use crate::model::cursor::Spanned;
use crate::model::natural::compare_naturally;
use crate::sort::StableSort as _;

/// An entry of a [`SharedList`].
pub trait Named: Clone {
    /// The key by which lists are merged.
    fn name(&self) -> &str;
}

/// An entry that takes part in matching.
pub trait Matchable {
    /// Entries with equal keys have equal results.
    fn matching_key(&self) -> impl Hash + Eq;
}

/// An entry that a NamespacedCloudProfile can have from its parent.
pub trait Inheritable {
    fn is_inherited(&self) -> bool;
}

/// An entry that refers to provider images.
pub trait Referencing {
    fn list_references(&self) -> impl Iterator<Item = &str>;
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

#[derive(Clone)]
struct SharedEntries<T> {
    entries: Vec<T>,
    indexes: Indexes,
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
    pub fn own_positions(&self) -> impl Iterator<Item = usize> + '_ {
        self.replaced.keys().copied().chain(self.shared.entries.len()..self.len())
    }

    fn is_shared(&self, position: usize) -> bool {
        position < self.shared.entries.len() && !self.replaced.contains_key(&position)
    }

    /// Returns the entries that pass a `test`, with their positions and in order. Of the shared
    /// entries, only the `candidates` are tested.
    fn search(
        &self,
        candidates: impl Iterator<Item = usize>,
        test: impl Fn(&T) -> bool,
    ) -> Vec<(usize, &T)> {
        let mut positions: Vec<usize> = candidates.chain(self.own_positions()).collect();
        positions.sort_unstable();
        positions.dedup();
        let entries = positions.into_iter().map(|position| (position, &self[position]));
        entries.filter(|(_, entry)| test(entry)).collect()
    }

    /// Returns the entries that are not inherited, with their positions.
    pub fn list_defined(&self) -> Vec<(usize, &T)>
    where
        T: Inheritable,
    {
        let shared = &self.shared.entries;
        let defined = self.shared.indexes.defined.get_or_init(|| {
            (0..shared.len()).filter(|position| !shared[*position].is_inherited()).collect()
        });
        self.search(defined.iter().copied(), |entry| !entry.is_inherited())
    }

    /// Returns the entries that have any of some references, with their positions.
    pub fn find_referencing(&self, references: &BTreeSet<&str>) -> Vec<(usize, &T)>
    where
        T: Referencing,
    {
        let build = || ReferenceIndex::new(&self.shared.entries);
        let index = self.shared.indexes.references.get_or_init(build);
        let candidates = references.iter().flat_map(|reference| index.find(reference));
        self.search(candidates, |entry| {
            entry.list_references().any(|reference| references.contains(reference))
        })
    }
}

impl<T: Named> SharedList<T> {
    /// Returns the position of the first entry with a name.
    pub fn position(&self, name: &str) -> Option<usize> {
        let shared = &self.shared.entries;
        self.shared_names()
            .find(shared, name)
            .or_else(|| Some(shared.len() + self.added_names.find(&self.added, name)?))
    }

    /// Returns the first entry with a name.
    pub fn find(&self, name: &str) -> Option<&T> {
        self.get(self.position(name)?)
    }

    /// Returns all entries with a name, in order.
    pub fn find_all<'l>(&'l self, name: &str) -> impl Iterator<Item = &'l T> + Clone + use<'l, T> {
        let shared = &self.shared.entries;
        let links = self.shared.indexes.next_namesake.get_or_init(|| link_namesakes(shared));
        let first = self.shared_names().find(shared, name);
        let positions = std::iter::successors(first, |position| links[*position]);
        let later =
            self.added_names.find(&self.added, name).map_or(&[][..], |at| &self.added[at..]);
        let added = later.iter().filter(|entry| entry.name() == later[0].name());
        positions.map(|position| &self[position]).chain(added)
    }

    /// Returns the entries whose names contain any of some `parts`, in order.
    pub fn find_by_name_parts(&self, parts: &[&str]) -> impl Iterator<Item = &T> + use<'_, T> {
        let build = || JoinedNames::new(&self.shared.entries);
        let names = self.shared.indexes.joined_names.get_or_init(build);
        let candidates = parts.iter().flat_map(|part| names.find(part));
        let has_part = |entry: &T| parts.iter().any(|part| entry.name().contains(part));
        self.search(candidates, has_part).into_iter().map(|(_, entry)| entry)
    }

    pub fn has_duplicates(&self) -> bool {
        let mut added = self.added.iter().zip(self.shared.entries.len()..);
        self.shared_names().len() < self.shared.entries.len()
            || added.any(|(entry, position)| self.position(entry.name()) != Some(position))
    }

    /// Returns the position of the first entry with each name, in natural order.
    pub fn sort_by_name(&self) -> Vec<usize> {
        let compare = |a: &usize, b: &usize| compare_naturally(self[*a].name(), self[*b].name());
        let sort_first = |range: Range<usize>| {
            let is_first =
                |position: &usize| self.position(self[*position].name()) == Some(*position);
            let mut positions: Vec<usize> = range.filter(is_first).collect();
            positions.stable_sort_by(compare);
            positions
        };
        let count = self.shared.entries.len();
        let mut rest = self.shared.indexes.sorted.get_or_init(|| sort_first(0..count)).as_slice();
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

    /// Returns the position of each entry in [`Self::sort_by_name`]. A duplicate comes first.
    pub fn rank_by_name(&self) -> Vec<usize> {
        let mut ranks = vec![0; self.len()];
        for (rank, position) in self.sort_by_name().into_iter().enumerate() {
            ranks[position] = rank;
        }
        ranks
    }

    /// Copies one entry for an edit, which must not rename it.
    pub fn edit(&mut self, position: usize) -> &mut T {
        let shared = &self.shared.entries;
        match shared.get(position) {
            Some(entry) => self.replaced.entry(position).or_insert_with(|| entry.clone()),
            None => &mut self.added[position - shared.len()],
        }
    }

    pub fn push(&mut self, entry: T) {
        self.added.push(entry);
        self.added_names.insert(&self.added, self.added.len() - 1);
    }

    /// Returns all entries for editing. They are copied if another list shares them.
    pub fn to_mut(&mut self) -> &mut Vec<T> {
        let shared = Arc::make_mut(&mut self.shared);
        shared.indexes = Indexes::default();
        for (position, entry) in std::mem::take(&mut self.replaced) {
            shared.entries[position] = entry;
        }
        shared.entries.append(&mut self.added);
        self.added_names = NameIndex::default();
        &mut shared.entries
    }

    /// Returns a list of the first entry and those with some `names`, in their order. A list with
    /// duplicates is returned whole.
    pub fn select<'n>(&self, names: impl Iterator<Item = &'n str>) -> Self {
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
    pub fn first_equal(&self, position: usize) -> usize
    where
        T: Matchable,
    {
        let first_equal = self.shared.indexes.first_equal.get_or_init(|| {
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
    pub fn list_distinct(&self) -> Vec<&T>
    where
        T: Matchable,
    {
        if !self.replaced.is_empty() {
            return self.iter().collect();
        }
        let shared = &self.shared.entries;
        let distinct = self.shared.indexes.distinct.get_or_init(|| {
            (0..shared.len()).filter(|position| self.first_equal(*position) == *position).collect()
        });
        distinct.iter().map(|position| &shared[*position]).chain(&self.added).collect()
    }

    fn shared_names(&self) -> &NameIndex {
        self.shared.indexes.names.get_or_init(|| NameIndex::new(&self.shared.entries))
    }
}

impl<T> From<Vec<T>> for SharedList<T> {
    fn from(entries: Vec<T>) -> Self {
        let shared = SharedEntries { entries, indexes: Indexes::default() };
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

    impl Inheritable for Entry {
        fn is_inherited(&self) -> bool {
            self.1 == 0
        }
    }

    impl Referencing for Entry {
        fn list_references(&self) -> impl Iterator<Item = &str> {
            ["a", "b"].into_iter().take(self.1.into())
        }
    }

    fn assert_searches(list: &SharedList<Entry>, model: &[Entry]) {
        let select = |test: fn(&Entry) -> bool| {
            Vec::from_iter(model.iter().enumerate().filter(|(_, entry)| test(entry)))
        };
        assert_eq!(list.list_defined(), select(|entry| entry.1 > 0));
        assert_eq!(list.find_referencing(&["b", "c"].into()), select(|entry| entry.1 == 2));
        assert!(list.find_all("3").eq(model.iter().filter(|entry| entry.0 == "3")));
        let with_parts =
            model.iter().filter(|entry| entry.0.contains("11") || entry.0.contains('0'));
        assert!(list.find_by_name_parts(&["11", "0"]).eq(with_parts));
        assert!(list.find_by_name_parts(&[""]).eq(model));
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
                assert_searches(&list, &model);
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
