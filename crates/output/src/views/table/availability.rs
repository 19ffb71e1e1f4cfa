//! The parts of `table --availability` that are lists rather than a matrix.

use cpcap_analysis::messages::pluralize;
use cpcap_ops::table::{CellValue, ProfileTable, TableColumn, TableKind, TableRow};

use crate::views::machine_types::write_machine_types;
use crate::views::table::kubernetes_versions::write_kubernetes_versions;
use crate::views::table::names::{column_group, column_names};
use crate::views::table::notation::TableNotation;
use crate::{DefinitionEntry, Document};

/// A wider matrix is printed as a list.
const MAX_COLUMNS: usize = 6;
/// The sizes of more machine types are printed only on request.
const MAX_SIZES: usize = 50;

/// Whether [`write_list`] replaces the matrix.
pub(super) fn is_list(table: &ProfileTable<'_>) -> bool {
    matches!(table.kind, TableKind::MachineTypes | TableKind::VolumeTypes)
        && !table.is_expanded
        && table.columns.len() > MAX_COLUMNS
}

/// Writes one entry for the types that are available in the same zones.
pub(super) fn write_list(table: &ProfileTable<'_>, notation: &TableNotation, out: &mut Document) {
    out.blank();
    out.list(
        table
            .rows
            .iter()
            .map(|row| DefinitionEntry::name(notation.short_row(row), describe_zones(table, row))),
    );
}

/// Names the zones that have the types, or those that lack them if that is shorter.
fn describe_zones(table: &ProfileTable<'_>, row: &TableRow<'_>) -> String {
    let available = list_zones(table, row, &CellValue::Available);
    let unavailable = list_zones(table, row, &CellValue::Unavailable);
    if unavailable.is_empty() {
        "available everywhere".to_owned()
    } else if available.is_empty() {
        "available nowhere".to_owned()
    } else if available.len() < unavailable.len() {
        format!("only in {}", available.join(", "))
    } else {
        format!("not in {}", unavailable.join(", "))
    }
}

/// Lists the regions with cells of this value. If not all zones have it, they follow in brackets.
fn list_zones(table: &ProfileTable<'_>, row: &TableRow<'_>, value: &CellValue<'_>) -> Vec<String> {
    let describe = |columns: &[TableColumn<'_>]| {
        let matching: Vec<_> =
            columns.iter().filter(|column| table.mark(row, column) == value).collect();
        let region = column_group(matching.first()?);
        if matching.len() == columns.len() {
            return Some(region);
        }
        let mut zones: Vec<String> = matching.into_iter().flat_map(column_names).collect();
        zones.sort_unstable();
        let noun = match zones.as_slice() {
            [first, ..] if first.parse::<u32>().is_err() => "",
            // A bare number would read as a count.
            [_] => "zone ",
            _ => "zones ",
        };
        Some(format!("{region} ({noun}{})", zones.join(", ")))
    };
    table.columns.chunk_by(|left, right| left.group == right.group).filter_map(describe).collect()
}

/// Writes the sizes of the machine types, and the Kubernetes versions.
pub(super) fn write_details(table: &ProfileTable<'_>, out: &mut Document) {
    let count = table.machine_types.len();
    if table.is_expanded || count <= MAX_SIZES {
        write_machine_types(&table.machine_types, false, out);
    } else {
        out.remark(|out| {
            let types = pluralize(count, "machine type");
            out.blank();
            out.paragraph(1, format!("To list the {types} with their sizes, use --expand, or select some with --machine-type."));
        });
    }
    write_kubernetes_versions(&table.kubernetes_versions, out);
}
