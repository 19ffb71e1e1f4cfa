//! The table that compares a machine type's capabilities with each flavor of a version.

use std::collections::HashSet;

use crate::analysis::messages::join_with_and;
use crate::gardener::capability::SelectionOutcome;
use crate::gardener::matching::{CapabilityComparison, ComparedValues, ValuesOrigin};
use crate::output::views::match_::printer::MatchStatus;
use crate::output::views::match_::{MatchDisplayOptions, messages};
use crate::output::wrap::display_width;
use crate::output::{
    Color, ColumnWidths, Document, DocumentBlock, DocumentTable, StyledText, TableCell, TextStyle,
};

/// Wider columns wrap.
const MAX_COLUMN_WIDTH: usize = 30;
/// Longer lists of defaulted values are replaced by their count.
const LONG_DEFAULT: usize = 20;
const INDENT: usize = 4;

/// Writes the table, split into several blocks if it is wider than the terminal.
pub(super) fn write(
    comparison: &CapabilityComparison<'_>,
    legacy: bool,
    has_fallback: bool,
    options: MatchDisplayOptions,
    out: &mut Document,
) {
    let labels = row_labels(comparison, legacy, has_fallback);
    let label_width = labels.iter().map(|(label, _)| display_width(label)).max().unwrap_or(0);
    let available = options.width.saturating_sub(INDENT + label_width + 2).max(20);
    let all_columns: Vec<CapabilityColumn> = (0..comparison.capabilities.len())
        .map(|index| CapabilityColumn { index, width: natural_width(comparison, index) })
        .collect();
    // To save space, omit the capabilities that neither side restricts.
    let (shown, unrestricted): (Vec<CapabilityColumn>, Vec<CapabilityColumn>) =
        if total_width(&all_columns) <= available {
            (all_columns, Vec::new())
        } else {
            all_columns.into_iter().partition(|column| is_restricted(comparison, column.index))
        };
    for (number, columns) in split_into_blocks(&shown, available).into_iter().enumerate() {
        if number > 0 {
            out.blank();
        }
        write_block(comparison, &labels, label_width, columns, out);
    }
    if !unrestricted.is_empty() {
        let names: Vec<&str> =
            unrestricted.iter().map(|column| comparison.capabilities[column.index]).collect();
        out.paragraph(INDENT, format!("Not restricted by either side: {}", join_with_and(&names)));
    }
    write_legend(comparison, legacy, out);
}

/// A capability as a column.
#[derive(Clone, Copy)]
struct CapabilityColumn {
    index: usize,
    width: usize,
}

fn total_width(columns: &[CapabilityColumn]) -> usize {
    columns.iter().map(|column| column.width + 2).sum::<usize>().saturating_sub(2)
}

fn is_restricted(comparison: &CapabilityComparison<'_>, index: usize) -> bool {
    let flavors = comparison.flavors.iter().map(|flavor| &flavor.values[index]);
    let request = |requested: &Vec<Option<&str>>| requested[index].is_some();
    comparison.worker.as_ref().is_some_and(request)
        || std::iter::once(&comparison.machine[index])
            .chain(flavors)
            .any(|side| side.origin != ValuesOrigin::Defaulted)
}

/// Splits the columns into blocks that fit the available width.
fn split_into_blocks(columns: &[CapabilityColumn], available: usize) -> Vec<&[CapabilityColumn]> {
    let mut blocks = Vec::new();
    let mut rest = columns;
    while !rest.is_empty() {
        let fitting_count = (1..=rest.len())
            .take_while(|count| total_width(&rest[..*count]) <= available)
            .last()
            .unwrap_or(1);
        let (block, after) = rest.split_at(fitting_count);
        blocks.push(block);
        rest = after;
    }
    blocks
}

fn natural_width(comparison: &CapabilityComparison<'_>, index: usize) -> usize {
    let flavors = comparison
        .flavors
        .iter()
        .map(|flavor| cell_text(&flavor.values[index], flavor.clashes[index]));
    let cells = flavors
        .chain([cell_text(&comparison.machine[index], false)])
        .chain(comparison.worker.iter().map(|requested| requirement_text(requested[index])))
        .map(|text| display_width(&text));
    let name = display_width(comparison.capabilities[index]);
    cells.max().unwrap_or(0).min(MAX_COLUMN_WIDTH).max(name)
}

/// Returns the row labels: the machine type, the worker pool's requirements, then the flavors.
fn row_labels(
    comparison: &CapabilityComparison<'_>,
    legacy: bool,
    has_fallback: bool,
) -> Vec<(String, Option<MatchStatus>)> {
    let mut labels = vec![("machine type".to_owned(), None)];
    if comparison.worker.is_some() {
        labels.push(("worker pool".to_owned(), None));
    }
    for (index, flavor) in comparison.flavors.iter().enumerate() {
        let (status, suffix) = match &comparison.selection.selected {
            _ if !flavor.fits() => (MatchStatus::No, ""),
            SelectionOutcome::One(chosen) if *chosen == index && has_fallback => {
                (MatchStatus::Yes, " preferred")
            }
            SelectionOutcome::One(chosen) if *chosen == index => (MatchStatus::Yes, " selected"),
            SelectionOutcome::Ambiguous(ties) if ties.contains(&index) => {
                (MatchStatus::Caveat, " ambiguous")
            }
            _ => (MatchStatus::Yes, ""),
        };
        let name = if legacy { "version".to_owned() } else { format!("flavor {index}") };
        labels.push((format!("{name} {}{suffix}", status.symbol()), Some(status)));
    }
    labels
}

fn write_block(
    comparison: &CapabilityComparison<'_>,
    labels: &[(String, Option<MatchStatus>)],
    label_width: usize,
    columns: &[CapabilityColumn],
    out: &mut Document,
) {
    let widths = std::iter::once(label_width).chain(columns.iter().map(|column| column.width));
    let header = columns.iter().map(|column| comparison.capabilities[column.index]);
    let widths = ColumnWidths::Fixed(widths.map(Some).collect());
    let mut table = DocumentTable {
        indent: INDENT,
        padding: (0, 2),
        ..DocumentTable::new(std::iter::once("").chain(header), widths)
    };
    for (row, (label, status)) in labels.iter().enumerate() {
        let cells = columns.iter().map(|column| {
            let index = column.index;
            match (row, &comparison.worker) {
                (0, _) => build_cell(&comparison.machine[index], false),
                (1, Some(requested)) => TableCell::from(requirement_text(requested[index])),
                (row, requested) => {
                    let flavor = &comparison.flavors[row - 1 - usize::from(requested.is_some())];
                    build_cell(&flavor.values[index], flavor.clashes[index])
                }
            }
        });
        table.row(
            std::iter::once(TableCell::new(label, status.map_or(TextStyle::PLAIN, status_style)))
                .chain(cells),
        );
    }
    out.push(DocumentBlock::Table(table));
}

/// Formats a worker pool's requirement for one capability.
fn requirement_text(requested: Option<&str>) -> String {
    requested.map_or_else(|| "any".to_owned(), |value| messages::format_values(&[value]))
}

fn cell_text(side: &ComparedValues<'_>, clash: bool) -> String {
    let sign = messages::origin_symbol(side.origin);
    let values = match side.origin {
        ValuesOrigin::Defaulted
            if side.values.len() > 2
                && display_width(&messages::format_values(&side.values)) > LONG_DEFAULT =>
        {
            format!("all {}", side.values.len())
        }
        _ => messages::format_values(&side.values),
    };
    format!("{values}{sign}{}", if clash { " ✗" } else { "" })
}

fn build_cell(side: &ComparedValues<'_>, clash: bool) -> TableCell {
    let style = match side.origin {
        _ if clash => status_style(MatchStatus::No),
        ValuesOrigin::Defaulted | ValuesOrigin::Converted => TextStyle::new(Color::Grey),
        ValuesOrigin::Written => TextStyle::PLAIN,
    };
    TableCell::new(cell_text(side, clash), style)
}

fn status_style(status: MatchStatus) -> TextStyle {
    match status {
        MatchStatus::Yes => TextStyle::new(Color::Green),
        MatchStatus::No => TextStyle::new(Color::Red),
        MatchStatus::Caveat => TextStyle::new(Color::Yellow),
        MatchStatus::Inactive => TextStyle::PLAIN,
    }
}

/// Explains the symbols that appear in the table.
fn write_legend(comparison: &CapabilityComparison<'_>, legacy: bool, out: &mut Document) {
    let flavors = comparison.flavors.iter().flat_map(|flavor| &flavor.values);
    let origins: HashSet<ValuesOrigin> =
        comparison.machine.iter().chain(flavors).map(|side| side.origin).collect();
    if origins.contains(&ValuesOrigin::Defaulted) {
        let text = if legacy {
            "* not set; defaults to amd64"
        } else {
            "* not set; defaults to all values in machineCapabilities"
        };
        out.paragraph(INDENT, StyledText::new(text, TextStyle::DIMMED));
    }
    if origins.contains(&ValuesOrigin::Converted) {
        let text = "† converted from the legacy architectures by the API server when machineCapabilities \
         is added";
        out.paragraph(INDENT, StyledText::new(text, TextStyle::DIMMED));
    }
}
