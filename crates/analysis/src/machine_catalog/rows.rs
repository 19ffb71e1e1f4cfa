//! Turns the rows of a spreadsheet into machine types.

use std::io;

use cpcap_base::machine_catalog::{
    CapabilityColumn, ColumnValue, FieldColumn, MachineCatalog, MachineFacts,
};
use cpcap_base::model::schema::extensions::{azure, gcp, openstack};
use cpcap_base::secrets::mask_cell;
use cpcap_base::spreadsheet::{Row, RowError, Spreadsheet};
use cpcap_gardener::provider::machine_names::MachineName;

use super::clouds::limit_to_usable_cpus;
use super::columns::{Column, normalize_heading};
use super::{Collector, FORMATS};
use crate::messages::quoted;

/// Every cell of an unknown column is kept, so the limit is lower than for JSON.
pub(super) const MAX_BYTES: usize = 16 << 20;
const MAX_COLUMNS: usize = 64;
/// A column with more distinct values is no capability, so their positions are not kept.
const MAX_LOCATED_VALUES: usize = 256;

pub(super) fn report_excess() -> io::Error {
    io::Error::other(format!(
        "it is too large: the limits for CSV are 16 MiB and {MAX_COLUMNS} columns"
    ))
}

/// Returns 0 unless a row has the one heading that is required.
fn count_known_headings(cells: &[String]) -> usize {
    let columns: Vec<Column> = cells.iter().map(|cell| Column::from_heading(cell)).collect();
    let known = columns.iter().filter(|column| !matches!(column, Column::Capability(_)));
    if columns.contains(&Column::Name) { known.count() } else { 0 }
}

/// Recognizes a cloud by a heading that only its CLI prints.
fn find_provider(headings: &[String]) -> Option<&'static str> {
    headings.iter().find_map(|heading| match normalize_heading(heading).as_str() {
        "ispublic" | "rxtxfactor" => Some(openstack::NAME),
        "issharedcpu" | "sharedcpu" | "guestacceleratorcount" => Some(gcp::NAME),
        _ => None,
    })
}

fn locate_columns(catalog: &mut MachineCatalog, columns: &[Column], headings: &Row) {
    let line = u64::from(headings.line);
    for (column, heading) in columns.iter().zip(&headings.cells) {
        if let Some(field) = column.field() {
            let heading = heading.clone();
            catalog.field_columns.push(FieldColumn { field, heading, line });
        } else if let Column::Capability(name) = column
            && catalog.columns.iter().all(|known| known.name != *name)
        {
            catalog.columns.push(CapabilityColumn { name: name.clone(), line, values: Vec::new() });
        }
    }
}

/// Records where the values of one row are.
fn locate_values(columns: &mut [CapabilityColumn], facts: &MachineFacts, line: u64) {
    for column in columns {
        for value in facts.features.get(&column.name).into_iter().flatten() {
            if let Some(known) = column.values.iter_mut().find(|known| known.value == *value) {
                known.count += 1;
            } else if column.values.len() < MAX_LOCATED_VALUES {
                column.values.push(ColumnValue {
                    value: value.clone(),
                    first_line: line,
                    count: 1,
                });
            }
        }
    }
}

pub(super) fn read_rows(text: &str, collector: &mut Collector<'_>) -> io::Result<()> {
    let spreadsheet =
        Spreadsheet::open(text, count_known_headings).ok_or_else(|| io::Error::other(FORMATS))?;
    let headings = &spreadsheet.headings.cells;
    // A spreadsheet may export empty columns after the last one.
    let width = headings.iter().rposition(|heading| !heading.is_empty()).map_or(0, |last| last + 1);
    if width > MAX_COLUMNS {
        return Err(report_excess());
    }
    let headings = &headings[..headings.len().min(MAX_COLUMNS)];
    let columns: Vec<Column> = headings.iter().map(|cell| Column::from_heading(cell)).collect();
    let name_index = columns.iter().position(|column| *column == Column::Name).unwrap_or_default();
    let provider = find_provider(headings);
    collector.catalog.provider = provider;
    collector.catalog.is_spreadsheet = true;
    locate_columns(&mut collector.catalog, &columns, &spreadsheet.headings);
    let fail = |line: u32, problem: &str| io::Error::other(format!("line {line}: {problem}"));
    let fail_width = |line: u32, count: usize, cause: &str| {
        fail(line, &format!("expected {width} columns, but found {count}; {cause}"))
    };
    for row in spreadsheet.rows() {
        let Row { line, cells } = row.map_err(|error| match error {
            RowError::UnclosedQuote { line } => fail(line, "unclosed quote"),
            RowError::TooManyCells { line, count } => fail_width(
                line,
                count,
                "separate several values with spaces, and quote a number that has a comma",
            ),
        })?;
        if cells.len() < width {
            return Err(fail_width(line, cells.len(), "the file may be cut off"));
        }
        let name = &cells[name_index];
        if name.is_empty() {
            return Err(fail(line, "the name is empty"));
        }
        let mut facts = MachineFacts::default();
        let mut available = MachineFacts::default();
        for (column, cell) in columns.iter().zip(&cells).filter(|(_, cell)| !cell.is_empty()) {
            let target = if *column == Column::AvailableCpu { &mut available } else { &mut facts };
            // A secret is no fact about hardware, and messages quote the cells that they cannot use.
            let cell = &mask_cell(cell);
            column
                .read(cell, target)
                .map_err(|expected| fail(line, &format!("{} is not {expected}", quoted(cell))))?;
        }
        // No heading reveals Azure, but its names do.
        let parsed = MachineName::parse(provider.unwrap_or(azure::NAME), name);
        let usable = facts.millicpus.iter().map(|cpus| limit_to_usable_cpus(parsed, *cpus));
        facts.millicpus = available.millicpus.into_iter().chain(usable).collect();
        if provider.is_none() {
            facts.stated_gpus.clone_from(&facts.gpus);
        }
        if !facts.gpus.is_empty() && parsed.has_other_accelerators() {
            facts.gpus.push(0);
        }
        locate_values(&mut collector.catalog.columns, &facts, line.into());
        collector.add(name, &facts)?;
        if facts != MachineFacts::default() {
            collector.catalog.lines.entry(name.clone()).or_insert(line.into());
        }
    }
    Ok(())
}
