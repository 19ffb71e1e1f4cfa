//! Finds the capabilities that tell the rows of a table, and the flavors of a version, apart.

use std::collections::{BTreeSet, HashMap};

use crate::gardener::capability::ARCHITECTURE;
use crate::gardener::matching::Matcher;
use crate::ops::table::{FlavorText, ProfileTable, list_capabilities};

/// The distinguishing capabilities in a compatibility table.
#[derive(Debug, Default)]
pub(crate) struct Distinctions<'t> {
    /// For each row. The architecture has its own column, so it is left out.
    pub rows: Vec<FlavorText<'t>>,
    /// For each column, by flavor index.
    pub flavors: Vec<Vec<FlavorText<'t>>>,
}

impl<'t> Distinctions<'t> {
    pub(super) fn new(matcher: &Matcher<'_, 't>, table: &ProfileTable<'t>) -> Self {
        let machines: HashMap<_, _> = matcher
            .machines()
            .iter()
            .map(|machine| ((*machine.machine_type.name, machine.nth), machine.machine_type))
            .collect();
        let versions: HashMap<_, _> = matcher
            .versions()
            .iter()
            .map(|entry| ((*entry.image.name, *entry.version.version(), entry.nth), entry.version))
            .collect();
        let rows = table.rows.iter().map(|row| {
            let first = row.names.first().zip(row.nth.first());
            let machine = first.and_then(|(name, nth)| machines.get(&(*name, *nth)));
            machine.map_or_else(Vec::new, |machine| list_capabilities(&machine.capabilities))
        });
        let mut rows = keep_differences(rows.collect());
        for row in &mut rows {
            row.retain(|(name, _)| *name != ARCHITECTURE);
        }
        let flavors = table.columns.iter().map(|column| {
            let first = column.names.first().zip(column.nth.first());
            let version = first.and_then(|(name, nth)| versions.get(&(column.group, *name, *nth)));
            let flavors = version.into_iter().flat_map(|version| version.capability_flavors.iter());
            let flavors = flavors.map(|flavor| list_capabilities(&flavor.capabilities));
            keep_differences(flavors.collect())
        });
        Self { rows, flavors: flavors.collect() }
    }
}

/// Reduces each set of capabilities to those that are not the same in all sets.
fn keep_differences<'t>(mut sets: Vec<FlavorText<'t>>) -> Vec<FlavorText<'t>> {
    let key = |(name, values): &(&'t str, Vec<&'t str>)| {
        (*name, BTreeSet::from_iter(values.iter().copied()))
    };
    let mut counts: HashMap<_, usize> = HashMap::new();
    for capability in sets.iter().flatten() {
        *counts.entry(key(capability)).or_default() += 1;
    }
    let total = sets.len();
    for set in &mut sets {
        set.retain(|capability| counts[&key(capability)] < total);
    }
    sets
}
