//! The indexes of the entries that several lists share. Each is built on first use.
//!
//! They hold positions instead of references, which keeps a list covariant.

use std::hash::BuildHasher;
use std::sync::OnceLock;

use foldhash::fast::RandomState;
use foldhash::{HashMap, HashMapExt as _};
use hashbrown::HashTable;

use super::{Named, Referencing};

#[derive(Clone, Default)]
pub(super) struct Indexes {
    pub names: OnceLock<NameIndex>,
    /// The values of `names`, in the order of the names.
    pub sorted: OnceLock<Vec<usize>>,
    /// For each entry, the position of the next one with the same name.
    pub next_namesake: OnceLock<Vec<Option<usize>>>,
    pub joined_names: OnceLock<JoinedNames>,
    /// For each entry, the position of the first one with the same matching key.
    pub first_equal: OnceLock<Vec<usize>>,
    /// The distinct values of `first_equal`.
    pub distinct: OnceLock<Vec<usize>>,
    /// The positions of the entries that are not inherited.
    pub defined: OnceLock<Vec<usize>>,
    pub references: OnceLock<ReferenceIndex>,
}

/// The position of the first entry with each name.
#[derive(Clone, Default)]
pub(super) struct NameIndex {
    positions: HashTable<usize>,
    hasher: RandomState,
}

impl NameIndex {
    pub(super) fn new<T: Named>(entries: &[T]) -> Self {
        let positions = HashTable::with_capacity(entries.len());
        let mut index = Self { positions, hasher: RandomState::default() };
        for position in 0..entries.len() {
            index.insert(entries, position);
        }
        index
    }

    pub(super) fn len(&self) -> usize {
        self.positions.len()
    }

    pub(super) fn insert<T: Named>(&mut self, entries: &[T], position: usize) {
        let name = entries[position].name();
        let hash = |position: &usize| self.hasher.hash_one(entries[*position].name());
        let is_same = |other: &usize| entries[*other].name() == name;
        self.positions.entry(hash(&position), is_same, hash).or_insert(position);
    }

    pub(super) fn find<T: Named>(&self, entries: &[T], name: &str) -> Option<usize> {
        let is_same = |position: &usize| entries[*position].name() == name;
        self.positions.find(self.hasher.hash_one(name), is_same).copied()
    }
}

/// Returns [`Indexes::next_namesake`].
pub(super) fn link_namesakes<T: Named>(entries: &[T]) -> Vec<Option<usize>> {
    let mut later = HashMap::with_capacity(entries.len());
    let mut links = vec![None; entries.len()];
    for (position, entry) in entries.iter().enumerate().rev() {
        links[position] = later.insert(entry.name(), position);
    }
    links
}

/// All names in one text, which is much faster to search than each name.
#[derive(Clone)]
pub(super) struct JoinedNames {
    text: String,
    /// The offset after each name and its line break.
    ends: Vec<usize>,
}

impl JoinedNames {
    pub(super) fn new<T: Named>(entries: &[T]) -> Self {
        let mut names = Self { text: String::new(), ends: Vec::with_capacity(entries.len()) };
        for entry in entries {
            names.text.extend([entry.name(), "\n"]);
            names.ends.push(names.text.len());
        }
        names
    }

    /// Returns the positions of the names in which an occurrence of `part` starts.
    pub(super) fn find(&self, part: &str) -> Vec<usize> {
        let finder = memchr::memmem::Finder::new(part);
        let mut positions = Vec::new();
        let mut start = 0;
        while start < self.text.len()
            && let Some(offset) = finder.find(&self.text.as_bytes()[start..])
        {
            let position = self.ends.partition_point(|end| *end <= start + offset);
            positions.push(position);
            start = self.ends[position];
        }
        positions
    }
}

/// The hash of each reference, with the position of its entry. It is sorted.
#[derive(Clone)]
pub(super) struct ReferenceIndex {
    hashes: Vec<(u64, usize)>,
    hasher: RandomState,
}

impl ReferenceIndex {
    pub(super) fn new<T: Referencing>(entries: &[T]) -> Self {
        let hasher = RandomState::default();
        let mut hashes = Vec::new();
        for (position, entry) in entries.iter().enumerate() {
            hashes.extend(entry.list_references().map(|text| (hasher.hash_one(text), position)));
        }
        hashes.sort_unstable();
        Self { hashes, hasher }
    }

    /// Returns the positions of the entries that may have a reference.
    pub(super) fn find(&self, reference: &str) -> impl Iterator<Item = usize> {
        let wanted = self.hasher.hash_one(reference);
        let start = self.hashes.partition_point(|(hash, _)| *hash < wanted);
        let equal = self.hashes[start..].iter().take_while(move |(hash, _)| *hash == wanted);
        equal.map(|(_, position)| *position)
    }
}
