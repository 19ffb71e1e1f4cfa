//! The table that compares a machine type's capabilities with each flavor of a version.

use std::collections::{BTreeMap, HashSet};

use cpcap_analysis::messages::{join_with_and, numbered_name};
use cpcap_gardener::capability::SelectionOutcome;
use cpcap_gardener::matching::{
    CapabilityComparison, ComparedValues, FlavorSide, IndexedImageVersion, Matcher, ValuesOrigin,
    count_occurrence,
};

use crate::views::match_::MatchDisplayOptions;
use crate::views::match_::printer::MatchStatus;
use crate::wrap::display_width;
use crate::{
    Color, ColumnWidths, Document, DocumentBlock, DocumentTable, StyledText, TableCell, TextStyle,
};

/// Wider columns wrap.
const MAX_COLUMN_WIDTH: usize = 30;
const INDENT: usize = 4;

/// The rows of the table.
pub(super) struct ComparisonTable<'c, 't> {
    comparison: &'c CapabilityComparison<'t>,
    /// The name of each flavor. Empty in the legacy format.
    names: Vec<String>,
    /// The indices of the flavors to show.
    flavors: Vec<usize>,
    /// Whether some region lacks the preferred flavor.
    has_fallback: bool,
    is_complete: bool,
}

impl<'c, 't> ComparisonTable<'c, 't> {
    pub(super) fn new(
        matcher: &Matcher<'_, '_>,
        version: &IndexedImageVersion<'_, '_>,
        comparison: &'c CapabilityComparison<'t>,
        has_fallback: bool,
    ) -> Self {
        let names = if matcher.vocabulary().is_empty() {
            Vec::new()
        } else {
            list_row_names(matcher, version)
        };
        let flavors = (0..comparison.flavors.len()).collect();
        Self { comparison, names, flavors, has_fallback, is_complete: true }
    }

    pub(super) fn limit_to(self, flavors: Vec<usize>) -> Self {
        Self { flavors, is_complete: false, ..self }
    }

    fn sides(&self) -> impl Iterator<Item = &'c FlavorSide<'t>> + Clone {
        self.flavors.iter().map(|index| &self.comparison.flavors[*index])
    }

    fn is_legacy(&self) -> bool {
        self.names.is_empty()
    }

    /// Whether a capability keeps its column in a table that is too wide.
    fn is_essential(&self, index: usize) -> bool {
        let comparison = self.comparison;
        let mut flavors = self.sides().map(|flavor| &flavor.values[index]);
        if !self.is_complete {
            let first = flavors.next().map(|side| &side.values);
            return self.sides().any(|flavor| flavor.clashes[index])
                || flavors.any(|side| Some(&side.values) != first);
        }
        let request = |requested: &Vec<Option<&str>>| requested[index].is_some();
        comparison.worker.as_ref().is_some_and(request)
            || std::iter::once(&comparison.machine[index])
                .chain(flavors)
                .any(|side| side.origin != ValuesOrigin::Defaulted)
    }
}

/// Returns the names of a version's flavors. Those that tie are numbered.
pub(super) fn list_row_names(
    matcher: &Matcher<'_, '_>,
    version: &IndexedImageVersion<'_, '_>,
) -> Vec<String> {
    let mut occurrences = BTreeMap::new();
    let names = (0..version.flavors.len()).map(|index| matcher.flavor_name(version, index));
    names
        .map(|name| numbered_name(name, count_occurrence(&mut occurrences, name)).into_owned())
        .collect()
}

/// Writes the table, split into several blocks if it is wider than the terminal.
pub(super) fn write(
    table: &ComparisonTable<'_, '_>,
    options: MatchDisplayOptions,
    out: &mut Document,
) {
    let comparison = table.comparison;
    let labels = row_labels(table);
    let label_width = labels.iter().map(|(label, _)| display_width(label)).max().unwrap_or(0);
    let available = options.width.saturating_sub(INDENT + label_width + 2).max(20);
    let all_columns: Vec<CapabilityColumn> = (0..comparison.capabilities.len())
        .map(|index| CapabilityColumn { index, width: natural_width(table, index) })
        .collect();
    let (shown, omitted): (Vec<CapabilityColumn>, Vec<CapabilityColumn>) =
        if total_width(&all_columns) <= available
            || !table.is_complete
                && !all_columns.iter().any(|column| table.is_essential(column.index))
        {
            (all_columns, Vec::new())
        } else {
            all_columns.into_iter().partition(|column| table.is_essential(column.index))
        };
    for (number, columns) in split_into_blocks(&shown, available).into_iter().enumerate() {
        if number > 0 {
            out.blank();
        }
        write_block(table, &labels, label_width, columns, out);
    }
    if !omitted.is_empty() {
        let names: Vec<&str> =
            omitted.iter().map(|column| comparison.capabilities[column.index]).collect();
        let reason = if table.is_complete {
            "Not restricted by either side"
        } else {
            "Compatible, and not shown for lack of space (see --explain)"
        };
        out.paragraph(INDENT, format!("{reason}: {}", join_with_and(&names)));
    }
    write_legend(table, &labels, out);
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

fn natural_width(table: &ComparisonTable<'_, '_>, index: usize) -> usize {
    let comparison = table.comparison;
    let flavors =
        table.sides().map(|flavor| cell_text(table, &flavor.values[index], flavor.clashes[index]));
    let cells = flavors
        .chain([cell_text(table, &comparison.machine[index], false)])
        .chain(comparison.worker.iter().map(|requested| requirement_text(requested[index])))
        .map(|text| display_width(&text));
    let name = display_width(comparison.capabilities[index]);
    cells.max().unwrap_or(0).min(MAX_COLUMN_WIDTH).max(name)
}

/// Returns the row labels: the machine type, the worker pool's requirements, then the flavors.
fn row_labels(table: &ComparisonTable<'_, '_>) -> Vec<(String, Option<MatchStatus>)> {
    let comparison = table.comparison;
    let mut labels = vec![("machine type".to_owned(), None)];
    if comparison.worker.is_some() {
        labels.push(("worker pool".to_owned(), None));
    }
    for &index in &table.flavors {
        let status = match &comparison.selection.selected {
            _ if !comparison.flavors[index].fits() => Some(MatchStatus::No),
            SelectionOutcome::One(chosen) if *chosen == index => Some(MatchStatus::Yes),
            SelectionOutcome::Ambiguous(ties) if ties.contains(&index) => Some(MatchStatus::Caveat),
            _ if table.is_legacy() => Some(MatchStatus::Yes),
            _ => None,
        };
        let symbol = status.map_or("o", MatchStatus::symbol);
        let name = table.names.get(index).map_or("version", String::as_str);
        let is_preferred = table.has_fallback && status == Some(MatchStatus::Yes);
        let suffix = if is_preferred { " (preferred)" } else { "" };
        labels.push((format!("{symbol} {name}{suffix}"), status));
    }
    labels
}

fn write_block(
    rows: &ComparisonTable<'_, '_>,
    labels: &[(String, Option<MatchStatus>)],
    label_width: usize,
    columns: &[CapabilityColumn],
    out: &mut Document,
) {
    let comparison = rows.comparison;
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
                (0, _) => build_cell(rows, &comparison.machine[index], false),
                (1, Some(requested)) => TableCell::from(requirement_text(requested[index])),
                (row, requested) => {
                    let flavor = &comparison.flavors
                        [rows.flavors[row - 1 - usize::from(requested.is_some())]];
                    build_cell(rows, &flavor.values[index], flavor.clashes[index])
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
    requested.unwrap_or("any").to_owned()
}

fn cell_text(table: &ComparisonTable<'_, '_>, side: &ComparedValues<'_>, clash: bool) -> String {
    let values = match (side.origin, side.values.as_slice()) {
        (ValuesOrigin::Defaulted, values) if table.is_legacy() => format!("{}*", values.join(", ")),
        (ValuesOrigin::Defaulted, [_, _, ..]) => "any".to_owned(),
        (_, []) => "[]".to_owned(),
        (ValuesOrigin::Converted, values) => format!("{}†", values.join(", ")),
        (_, values) => values.join(", "),
    };
    format!("{values}{}", if clash { " ✗" } else { "" })
}

fn build_cell(
    table: &ComparisonTable<'_, '_>,
    side: &ComparedValues<'_>,
    clash: bool,
) -> TableCell {
    let style = match side.origin {
        _ if clash => status_style(MatchStatus::No),
        ValuesOrigin::Defaulted | ValuesOrigin::Converted => TextStyle::new(Color::Grey),
        ValuesOrigin::Written => TextStyle::PLAIN,
    };
    TableCell::new(cell_text(table, side, clash), style)
}

fn status_style(status: MatchStatus) -> TextStyle {
    match status {
        MatchStatus::Yes => TextStyle::new(Color::Green),
        MatchStatus::No => TextStyle::new(Color::Red),
        MatchStatus::Caveat => TextStyle::new(Color::Yellow),
        MatchStatus::Inactive | MatchStatus::Unknown => TextStyle::PLAIN,
    }
}

/// Explains the symbols that appear in the table.
fn write_legend(
    table: &ComparisonTable<'_, '_>,
    labels: &[(String, Option<MatchStatus>)],
    out: &mut Document,
) {
    if labels.iter().rev().take(table.flavors.len()).any(|(_, status)| status.is_none()) {
        out.paragraph(INDENT, StyledText::new("o compatible, but not selected", TextStyle::DIMMED));
    }
    let flavors = table.sides().flat_map(|flavor| &flavor.values);
    let origins: HashSet<ValuesOrigin> =
        table.comparison.machine.iter().chain(flavors).map(|side| side.origin).collect();
    if table.is_legacy() && origins.contains(&ValuesOrigin::Defaulted) {
        out.paragraph(INDENT, StyledText::new("* not set; defaults to amd64", TextStyle::DIMMED));
    }
    if origins.contains(&ValuesOrigin::Converted) {
        let text =
            "† filled in by the API server from the legacy architecture, which defaults to amd64";
        out.paragraph(INDENT, StyledText::new(text, TextStyle::DIMMED));
    }
}
