//! Capability maps as rows of bits: one bit for each (capability, value) of the vocabulary, in
//! order. Two rows are compatible if they share a bit in every capability. Preference compares
//! the rows as binary numbers (`docs/gardener/capabilities.md#selection`).

use std::collections::BTreeMap;
use std::ptr;

use cpcap_base::model::cloudprofile::Capabilities;
use cpcap_base::short_strings::strings_equal;
use smallvec::SmallVec;

use crate::capability::{Definition, Vocabulary};

/// Up to this many names are quicker to compare one by one than to look up in a tree.
const MAX_SCANNED_NAMES: usize = 8;

/// The positions of distinct names.
#[derive(Clone, Debug, Default)]
struct NamePositions<'t> {
    first: Vec<(&'t str, usize)>,
    others: BTreeMap<&'t str, usize>,
}

impl<'t> NamePositions<'t> {
    fn insert(&mut self, name: &'t str, position: usize) {
        if self.first.len() < MAX_SCANNED_NAMES {
            self.first.push((name, position));
        } else {
            self.others.insert(name, position);
        }
    }

    #[inline]
    fn get(&self, name: &str) -> Option<usize> {
        for &(known, position) in &self.first {
            if strings_equal(known, name) {
                return Some(position);
            }
        }
        self.others.get(name).copied()
    }
}

/// Maps each capability value to its bit position.
#[derive(Clone, Debug, Default)]
pub struct BitLayout<'t> {
    columns: Vec<CapabilityColumn<'t>>,
    /// The index of each capability, cached because lookups are frequent.
    positions: NamePositions<'t>,
    /// A mask with the bit of every value set.
    all: Vec<u64>,
    /// The bits of a flavor that omits every capability.
    flavor_defaults: Vec<u64>,
}

/// The bits of one capability.
#[derive(Clone, Debug)]
struct CapabilityColumn<'t> {
    name: &'t str,
    /// The distinct values, most preferred first.
    values: Vec<&'t str>,
    positions: NamePositions<'t>,
    first_bit: usize,
    /// The capability's bits as (word index, mask) pairs.
    masks: Vec<(usize, u64)>,
}

impl<'t> CapabilityColumn<'t> {
    fn new(definition: &Definition<'t>, first_bit: usize) -> Self {
        let mut values: Vec<&str> = Vec::new();
        let mut positions = NamePositions::default();
        for value in &definition.values {
            if positions.get(value.value).is_none() {
                positions.insert(value.value, values.len());
                values.push(value.value);
            }
        }
        let mut masks: Vec<(usize, u64)> = Vec::new();
        for position in first_bit..first_bit + values.len() {
            let (word, mask) = locate_bit(position);
            match masks.last_mut() {
                Some((last, bits)) if *last == word => *bits |= mask,
                _ => masks.push((word, mask)),
            }
        }
        Self { name: *definition.name, values, positions, first_bit, masks }
    }

    /// Clears the capability's bits in `words`, and sets that of `value`.
    fn restrict_to(&self, value: &str, words: &mut [u64]) {
        for (word, mask) in &self.masks {
            words[*word] &= !mask;
        }
        if let Some(position) = self.positions.get(value) {
            let (word, mask) = locate_bit(self.first_bit + position);
            words[word] |= mask;
        }
    }
}

/// A defaulted capability map. Rows compare as binary numbers whose highest bit is the most
/// preferred value of the highest-priority capability.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct CapabilityRow<'t> {
    known: SmallVec<u64, 2>,
    /// Undefined values, sorted. They affect compatibility but not preference.
    unknown: Vec<(usize, &'t str)>,
}

/// Interns rows, so that each capability map is encoded once and equal rows share an ID.
#[derive(Debug)]
pub struct RowCache<'l, 'a, 't> {
    layout: &'l BitLayout<'t>,
    rows: Vec<CapabilityRow<'t>>,
    numbers: Vec<(&'a Capabilities<'t>, usize)>,
}

/// One bit of a layout.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bit<'t> {
    pub capability: &'t str,
    pub value: &'t str,
}

impl<'l, 'a, 't> RowCache<'l, 'a, 't> {
    #[must_use]
    pub fn new(layout: &'l BitLayout<'t>) -> Self {
        Self { layout, rows: Vec::new(), numbers: Vec::new() }
    }

    /// Returns the row ID of a long-lived capability map, caching the result.
    pub(crate) fn number(&mut self, map: &'a Capabilities<'t>) -> usize {
        // The address is only a cache key: on a miss, `add` finds an equal row by value.
        if let Some((_, number)) = self.numbers.iter().find(|(cached, _)| ptr::eq(*cached, map)) {
            return *number;
        }
        let number = self.add(map);
        self.numbers.push((map, number));
        number
    }

    /// Returns the row ID of a temporary capability map.
    pub(crate) fn add(&mut self, capabilities: &Capabilities<'t>) -> usize {
        let row = self.layout.row(capabilities);
        if let Some(number) = self.rows.iter().position(|cached| *cached == row) {
            return number;
        }
        self.rows.push(row);
        self.rows.len() - 1
    }
}

impl<'t> BitLayout<'t> {
    /// Builds the layout. A duplicate value gets one bit, at its first occurrence.
    #[must_use]
    pub fn new(vocabulary: &Vocabulary<'t>) -> Self {
        let mut columns = Vec::new();
        let mut positions = NamePositions::default();
        let mut bit_count: usize = 0;
        for definition in vocabulary.definitions() {
            let column = CapabilityColumn::new(definition, bit_count);
            bit_count += column.values.len();
            positions.insert(column.name, columns.len());
            columns.push(column);
        }
        let mut all = vec![0_u64; bit_count.div_ceil(64)];
        for (word, mask) in columns.iter().flat_map(|column| &column.masks) {
            all[*word] |= mask;
        }
        let mut flavor_defaults = all.clone();
        for (column, definition) in columns.iter().zip(vocabulary.definitions()) {
            if let Some(default) = definition.by_default {
                column.restrict_to(default, &mut flavor_defaults);
            }
        }
        Self { columns, positions, all, flavor_defaults }
    }

    /// Returns the number of capabilities.
    #[must_use]
    pub fn capabilities(&self) -> usize {
        self.columns.len()
    }

    /// Returns the name of the capability at the given index.
    #[must_use]
    pub fn name(&self, capability: usize) -> &'t str {
        self.columns.get(capability).map_or("", |column| column.name)
    }

    /// All bits, most preferred first.
    pub fn bits(&self) -> impl Iterator<Item = (usize, Bit<'t>)> + '_ {
        self.columns.iter().flat_map(|column| {
            column.values.iter().enumerate().map(|(offset, value)| {
                (column.first_bit + offset, Bit { capability: column.name, value })
            })
        })
    }

    /// Encodes a flavor, applying defaults.
    #[must_use]
    pub fn row(&self, capabilities: &Capabilities<'t>) -> CapabilityRow<'t> {
        self.encode(&self.flavor_defaults, capabilities)
    }

    /// Whether a capability is an optional feature: one of its values, such as `none`, means its absence.
    pub(crate) fn is_feature(&self, capability: usize) -> bool {
        self.defined_values(capability).iter().any(|value| super::traits::is_absence(value))
    }

    /// Encodes a machine type or worker pool. Omitted capabilities are unrestricted.
    #[must_use]
    pub fn machine_row(&self, capabilities: &Capabilities<'t>) -> CapabilityRow<'t> {
        self.encode(&self.all, capabilities)
    }

    fn encode(&self, defaults: &[u64], capabilities: &Capabilities<'t>) -> CapabilityRow<'t> {
        let mut row = CapabilityRow { known: SmallVec::from(defaults), unknown: Vec::new() };
        let mut seen = smallvec::from_elem::<bool, 16>(false, self.columns.len());
        for written in capabilities {
            let Some(index) = self.positions.get(*written.name) else {
                continue;
            };
            if std::mem::replace(&mut seen[index], true) {
                continue;
            }
            let column = &self.columns[index];
            for (word, mask) in &column.masks {
                row.known[*word] &= !mask;
            }
            for value in written.values.iter() {
                if let Some(position) = column.positions.get(value.value) {
                    let (word, mask) = locate_bit(column.first_bit + position);
                    row.known[word] |= mask;
                } else {
                    row.unknown.push((index, value.value));
                }
            }
        }
        row.unknown.sort_unstable();
        row.unknown.dedup();
        row
    }

    /// Whether two rows share a value in every capability.
    #[must_use]
    pub fn compatible(&self, a: &CapabilityRow<'t>, b: &CapabilityRow<'t>) -> bool {
        (0..self.columns.len()).all(|capability| self.has_common_value(capability, &[a, b]))
    }

    /// Returns the indices of the capabilities in which no value is shared by all rows. This can
    /// happen even if the rows are pairwise compatible.
    #[must_use]
    pub fn clashes(&self, rows: &[&CapabilityRow<'t>]) -> Vec<usize> {
        (0..self.columns.len())
            .filter(|capability| !self.has_common_value(*capability, rows))
            .collect()
    }

    /// Returns the indices of the capabilities in which two rows differ.
    #[must_use]
    pub fn differing(&self, a: &CapabilityRow<'t>, b: &CapabilityRow<'t>) -> Vec<usize> {
        (0..self.columns.len()).filter(|capability| self.differs_in(*capability, a, b)).collect()
    }

    fn differs_in(&self, capability: usize, a: &CapabilityRow<'t>, b: &CapabilityRow<'t>) -> bool {
        let masks = &self.columns[capability].masks;
        masks.iter().any(|(word, mask)| (a.known[*word] ^ b.known[*word]) & mask != 0)
            || a.undefined_values(capability).ne(b.undefined_values(capability))
    }

    /// Returns the values of one capability in a row, most preferred first and undefined ones last.
    pub fn values(&self, row: &CapabilityRow<'t>, capability: usize) -> Vec<&'t str> {
        let column = &self.columns[capability];
        let defined = (column.first_bit..).zip(&column.values).filter(|(bit, _)| row.has(*bit));
        defined.map(|(_, value)| *value).chain(row.undefined_values(capability)).collect()
    }

    /// Returns the defined values of one capability, most preferred first.
    pub fn defined_values(&self, capability: usize) -> &[&'t str] {
        &self.columns[capability].values
    }

    /// Returns the index of a capability.
    pub fn position(&self, name: &str) -> Option<usize> {
        self.positions.get(name)
    }

    /// Returns `row` with the values that `other` has for one capability.
    pub fn replace(
        &self,
        row: &CapabilityRow<'t>,
        capability: usize,
        other: &CapabilityRow<'t>,
    ) -> CapabilityRow<'t> {
        let mut row = row.clone();
        for (word, mask) in &self.columns[capability].masks {
            row.known[*word] = row.known[*word] & !mask | other.known[*word] & mask;
        }
        row
    }

    /// Returns the most preferred value that `winner` has and `loser` lacks.
    #[must_use]
    pub fn deciding(
        &self,
        winner: &CapabilityRow<'t>,
        loser: &CapabilityRow<'t>,
    ) -> Option<Bit<'t>> {
        self.bits()
            .find(|(position, _)| winner.has(*position) && !loser.has(*position))
            .map(|(_, bit)| bit)
    }

    fn has_common_value(&self, capability: usize, rows: &[&CapabilityRow<'t>]) -> bool {
        let Some((first, rest)) = rows.split_first() else {
            return true;
        };
        let column = &self.columns[capability];
        let shares_defined_value = column.masks.iter().any(|(word, mask)| {
            rest.iter().fold(first.known[*word] & mask, |bits, row| bits & row.known[*word]) != 0
        });
        if shares_defined_value {
            return true;
        }
        first.unknown.iter().any(|value| {
            value.0 == capability && rest.iter().all(|row| row.unknown.contains(value))
        })
    }
}

impl<'t> CapabilityRow<'t> {
    /// Whether a bit is set.
    #[must_use]
    pub fn has(&self, bit: usize) -> bool {
        let (word, mask) = locate_bit(bit);
        self.known.get(word).is_some_and(|bits| bits & mask != 0)
    }

    #[must_use]
    pub fn common(&self, other: &Self) -> Self {
        let known = self.known.iter().zip(&other.known).map(|(left, right)| left & right).collect();
        let unknown = self
            .unknown
            .iter()
            .filter(|value| other.unknown.binary_search(value).is_ok())
            .copied()
            .collect();
        Self { known, unknown }
    }

    /// Returns the bits used for ranking.
    #[must_use]
    pub fn preference(&self) -> &[u64] {
        &self.known
    }

    fn undefined_values(&self, capability: usize) -> impl Iterator<Item = &'t str> {
        self.unknown.iter().filter(move |(index, _)| *index == capability).map(|(_, value)| *value)
    }
}

/// Returns the word index and mask of a bit. Bit 0 is the highest bit of the first word.
fn locate_bit(bit: usize) -> (usize, u64) {
    (bit / 64, 1 << (63 - bit % 64))
}
