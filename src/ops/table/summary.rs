//! Condenses the rows of a table for people to read.

use std::collections::{HashMap, HashSet};

use crate::gardener::capability::ARCHITECTURE;
use crate::gardener::matching::Matcher;
use crate::ops::table::cells::CellBuilder;
use crate::ops::table::flavor_names::list_values;
use crate::ops::table::grouping::{Interner, merge_equal};
use crate::ops::table::{FlavorText, ProfileTable, TableRow};

/// In a profile with more capabilities than this, the rows show all that differ.
const MAX_MINIMIZED: usize = 32;

/// Labels each row with the capabilities that decide its cells, and merges the rows that are then
/// equal.
pub(super) fn merge_equivalent_rows<'t>(
    table: &mut ProfileTable<'t>,
    builder: &CellBuilder<'_, 't>,
) {
    let matcher = builder.matcher;
    let label = |class: usize, names: &[&'t str]| -> FlavorText<'t> {
        let capabilities = &matcher.representative(class).machine_type.capabilities;
        names.iter().map(|name| (*name, list_values(matcher, capabilities, name))).collect()
    };
    let mut seen = HashSet::new();
    let classes: Vec<usize> =
        table.rows.iter().map(|row| row.key).filter(|class| seen.insert(*class)).collect();
    let decides_cells = |names: &[&'t str]| {
        let mut first_by_label = HashMap::new();
        classes.iter().all(|&class| {
            let key = (matcher.representative(class).architecture, label(class, names));
            have_equal_cells(table, class, *first_by_label.entry(key).or_insert(class))
        })
    };
    let mut names: Vec<&str> = matcher.vocabulary().names().collect();
    names.retain(|name| {
        let first = label(classes[0], &[name]);
        classes.iter().any(|class| label(*class, &[name]) != first)
    });
    if classes.iter().all(|class| matcher.representative(*class).architecture.is_some()) {
        names.retain(|name| *name != ARCHITECTURE);
    }
    if names.len() <= MAX_MINIMIZED {
        for index in (0..names.len()).rev() {
            let name = names.remove(index);
            if !decides_cells(&names) {
                names.insert(index, name);
            }
        }
    }
    let mut labels = Interner::new();
    let rows = std::mem::take(&mut table.rows).into_iter().map(|mut row| {
        row.capabilities = label(row.key, &names);
        ((labels.intern(row.capabilities.clone()), row.usable, row.architecture), row)
    });
    table.rows = merge_equal(rows, table.is_expanded, TableRow::append);
}

fn have_equal_cells(table: &ProfileTable<'_>, first: usize, second: usize) -> bool {
    let range = |class: usize| class * table.column_keys..(class + 1) * table.column_keys;
    table.cells[range(first)] == table.cells[range(second)]
        && table.details[range(first)] == table.details[range(second)]
}

/// Records the families whose machine types are all in one row.
pub(super) fn find_families<'t>(table: &mut ProfileTable<'t>, matcher: &Matcher<'_, 't>) {
    let totals =
        count_families(matcher.machines().iter().map(|machine| *machine.machine_type.name));
    for row in &mut table.rows {
        let counts = count_families(row.names.iter().copied());
        let is_whole =
            |prefix: &&str| counts[prefix] > 1 && counts.get(prefix) == totals.get(prefix);
        row.families = row.names.iter().map(|name| find_prefix(name).filter(is_whole)).collect();
    }
}

fn count_families<'t>(names: impl Iterator<Item = &'t str>) -> HashMap<&'t str, usize> {
    let mut counts = HashMap::new();
    for prefix in names.filter_map(find_prefix) {
        *counts.entry(prefix).or_default() += 1;
    }
    counts
}

/// Returns `m5.` for `m5.large`, and `n2-` for `n2-standard-4`.
fn find_prefix(name: &str) -> Option<&str> {
    Some(&name[..=name.find(['.', '-'])?])
}

/// Returns the values that several capabilities define, so that they need the capability's name.
pub(super) fn find_shared_values<'t>(matcher: &Matcher<'_, 't>) -> HashSet<&'t str> {
    let mut seen = HashSet::new();
    matcher.layout().bits().map(|(_, bit)| bit.value).filter(|value| !seen.insert(*value)).collect()
}
