//! Condenses the rows of a table for people to read.

use std::collections::HashMap;
use std::mem::discriminant;

use cpcap_analysis::messages::machine_types::MachineTypePatterns;
use cpcap_base::grouping::group_by_key;
use cpcap_gardener::matching::Matcher;

use crate::table::grouping::merge_equal;
use crate::table::{CellLabel, CellValue, ProfileTable, TableRow};

/// Numbers the cells of a compatibility table, so that those that read the same get the same number.
pub(super) fn number_cells(table: &ProfileTable<'_>) -> Vec<usize> {
    let mut numbers = HashMap::new();
    let cells = table.cells.iter().zip(&table.details).map(|(cell, details)| {
        let (version, cell) = match cell {
            CellValue::Default { version, fit, .. } => (Some(*version), &**fit),
            _ => (None, cell),
        };
        let differs_from_guide =
            matches!(cell, CellValue::Flavor { documented, .. } if !documented.is_empty());
        let next = numbers.len();
        *numbers.entry((version, discriminant(cell), differs_from_guide, details)).or_insert(next)
    });
    cells.collect()
}

/// Merges the rows that have the same cells, and finds the flavor of each.
pub(super) fn merge_equivalent_rows(table: &mut ProfileTable<'_>) {
    let numbers = number_cells(table);
    let rows = std::mem::take(&mut table.rows).into_iter().map(|mut row| {
        row.flavor = find_usual_flavor(table, &row);
        let cells = table.columns.iter().map(|column| numbers[table.cell_index(&row, column)]);
        ((cells.collect::<Vec<_>>(), row.usable, row.architecture), row)
    });
    table.rows =
        merge_equal(rows.collect::<Vec<_>>().into_iter(), table.is_expanded, TableRow::append);
}

/// Returns the flavor that a row gets in most versions. The first column wins a tie.
pub(super) fn find_usual_flavor(table: &ProfileTable<'_>, row: &TableRow<'_>) -> Option<String> {
    let flavors = table.columns.iter().filter_map(|column| {
        match &table.details[table.cell_index(row, column)].label {
            CellLabel::Flavor(name) => Some((name, column.names.len().max(1))),
            _ => None,
        }
    });
    let groups = group_by_key(flavors).into_iter().rev();
    groups.max_by_key(|(_, counts)| counts.iter().sum::<usize>()).map(|(name, _)| name.clone())
}

/// Abbreviates the machine types of each row. A pattern matches no other type of `matcher`.
pub(super) fn abbreviate_rows<'t>(table: &mut ProfileTable<'t>, matcher: &Matcher<'_, 't>) {
    let patterns = MachineTypePatterns::new(matcher.profile());
    for row in &mut table.rows {
        row.patterns = patterns.abbreviate(&row.names);
    }
}
