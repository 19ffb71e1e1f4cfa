//! Renders a `cpcap table` table as accessible HTML, with row and column totals.

use cpcap_base::model::lifecycle::{Classification, CurrentClassification};
use cpcap_base::sanitize::{escape_line, escape_name};
use cpcap_ops::table::{
    ArtifactAvailability, CellValue, ProfileTable, TableColumn, TableKind, TableRow, VersionHeading,
};
use maud::{Markup, html};

use crate::Document;
use crate::html::render_prose;
use crate::views::table::{
    CellTone, ColumnHeading, TableNotation, TableTexts, cell_tone_at, column_group,
};
use crate::views::unknown::write_unknown;

/// Renders a table with its caption and legend. `position` is its index on the page.
pub(super) fn render_matrix(
    profile_table: &ProfileTable<'_>,
    position: usize,
    notation: &TableNotation,
    quiet: bool,
) -> Markup {
    let texts = TableTexts::new(profile_table, notation);
    let table = render_table(profile_table, position, notation, &texts);
    let mut entries = texts.exceptions;
    if !quiet {
        entries.extend(texts.legend.into_iter().chain(texts.footnotes));
    }
    let has_legend = !entries.is_empty() || !profile_table.unknown.is_empty();
    let mut legend = Document::default();
    write_unknown(&profile_table.unknown, &mut legend);
    legend.list(entries);
    html! {
        div.scroll.sheet-box tabindex="0" role="group" aria-label=(notation.subtitle(profile_table)) {
            (table)
        }
        @if has_legend { div.legend { (legend.html()) } }
    }
}

fn render_table(
    profile_table: &ProfileTable<'_>,
    position: usize,
    notation: &TableNotation,
    texts: &TableTexts,
) -> Markup {
    let (second, labels) =
        texts.row_labels.as_ref().map(|(heading, labels)| (heading, labels)).unzip();
    let groups: Vec<&[TableColumn<'_>]> = profile_table
        .columns
        .chunk_by(|a, b| a.group == b.group && a.group_nth == b.group_nth)
        .collect();
    let grouped = !matches!(profile_table.kind, TableKind::Images | TableKind::Regions);
    let depth = if grouped { "2" } else { "1" };
    html! {
        table.sheet data-sheet=(position) data-kind=(kind_code(profile_table.kind)) {
            caption { (render_prose(&notation.subtitle(profile_table))) }
            thead {
                tr {
                    th.corner scope="col" rowspan=(depth) { (TableNotation::row_heading(profile_table)) }
                    @if let Some(second) = second { th scope="col" rowspan=(depth) { (second) } }
                    th.count scope="col" rowspan=(depth) { (totals_heading(profile_table.kind)) }
                    @if grouped {
                        @for group in &groups {
                            th.group scope="colgroup" colspan=(group.len()) {
                                (render_prose(&column_group(&group[0])))
                            }
                        }
                    } @else {
                        @for column in 0..profile_table.columns.len() { (render_column_heading(profile_table, notation, column)) }
                    }
                }
                @if grouped {
                    tr { @for column in 0..profile_table.columns.len() { (render_column_heading(profile_table, notation, column)) } }
                }
            }
            tbody {
                @for (index, row) in profile_table.rows.iter().enumerate() {
                    tr {
                        (render_row_heading(notation, row))
                        @if let Some(labels) = labels {
                            td.arch { (render_prose(&labels[index])) }
                        }
                        @if row.is_unknown {
                            td.count { "?" }
                        } @else {
                            (render_count(count_row_matches(profile_table, row)))
                        }
                        @for column in 0..profile_table.columns.len() { (render_cell(profile_table, texts, row, column)) }
                    }
                }
            }
            tfoot {
                tr {
                    th scope="row" { (totals_heading(profile_table.kind)) }
                    @if second.is_some() { td {} }
                    td.count {}
                    @for column in &profile_table.columns { @if column.heading == VersionHeading::Unknown {
                            td.count { "?" }
                        } @else {
                            (render_count(count_column_matches(profile_table, column)))
                        } }
                }
            }
        }
    }
}

fn render_column_heading(
    table: &ProfileTable<'_>,
    notation: &TableNotation,
    index: usize,
) -> Markup {
    let column = &table.columns[index];
    let heading = ColumnHeading::new(table, notation, column);
    html! {
        th scope="col" {
            span.names { (render_prose(&heading.names.join(" "))) }
            @if let Some(classification) = heading.state {
                " " small class=(note_class(column.classification)) { (render_prose(&classification)) }
            }
            @if let Some(flavor) = heading.detail { " " span.flavor { (render_prose(&flavor)) } }
        }
    }
}

fn render_row_heading(notation: &TableNotation, row: &TableRow<'_>) -> Markup {
    let note = TableNotation::note(row);
    html! {
        th scope="row" {
            @if let Some(listed) = &row.listed {
                span.of { (render_prose(&escape_name(listed.image))) } " "
            }
            @if let Some(hardware) = &row.hardware {
                span.of { (render_prose(&escape_line(&hardware.label))) ":" } " "
            }
            span.names { (render_prose(&notation.row_names(row))) }
            @if !note.is_empty() {
                @let classification = row.listed.as_ref().map(|listed| listed.classification);
                " " small class=(note_class(classification)) { (render_prose(&note)) }
            }
        }
    }
}

/// Returns the CSS classes that highlight a classification.
fn note_class(classification: Option<CurrentClassification<'_>>) -> &'static str {
    match classification {
        Some(CurrentClassification::Known(Classification::Preview)) => "note preview",
        Some(CurrentClassification::Known(Classification::Deprecated)) => "note deprecated",
        Some(CurrentClassification::Known(Classification::Expired)) => "note expired",
        _ => "note",
    }
}

fn render_cell(
    table: &ProfileTable<'_>,
    texts: &TableTexts,
    row: &TableRow<'_>,
    column: usize,
) -> Markup {
    let value = table.mark(row, &table.columns[column]);
    let lines = &texts.cells[table.cell_index(row, &table.columns[column])];
    let class = match cell_tone_at(table, row, &table.columns[column]) {
        _ if *value == CellValue::Unavailable => "hole",
        CellTone::Good => "yes",
        CellTone::Expired => "expired",
        CellTone::Mixed => "mixed",
        CellTone::No => "no",
        CellTone::Gap => "gap",
        CellTone::Wrong => "wrong",
        CellTone::Unknown => "mixed unknown",
    };
    html! {
        td class=(class) data-counts=[(!counts_as_match(value)).then_some("0")] {
            @for (index, line) in lines.iter().enumerate() {
                @if index > 0 { br; }
                (line)
            }
        }
    }
}

/// Returns whether a cell counts as compatible or available in the totals.
fn counts_as_match(value: &CellValue<'_>) -> bool {
    !matches!(
        value,
        CellValue::Unfit
            | CellValue::Unavailable
            | CellValue::NoDefault
            | CellValue::Listed(ArtifactAvailability::None | ArtifactAvailability::Nameless)
    )
}

/// Returns the heading of the totals.
fn totals_heading(kind: TableKind) -> &'static str {
    match kind {
        TableKind::Versions | TableKind::Flavors | TableKind::Images => "Compatible",
        TableKind::MachineTypes | TableKind::VolumeTypes | TableKind::Regions => "Available",
    }
}

fn count_row_matches(table: &ProfileTable<'_>, row: &TableRow<'_>) -> (usize, usize) {
    let columns = table
        .columns
        .iter()
        .map(|column| (column.names.len().max(1), counts_as_match(table.mark(row, column))));
    sum_matches(columns)
}

fn count_column_matches(table: &ProfileTable<'_>, column: &TableColumn<'_>) -> (usize, usize) {
    let rows =
        table.rows.iter().map(|row| (row.names.len(), counts_as_match(table.mark(row, column))));
    sum_matches(rows)
}

/// Returns the number of matching names and the total number of names.
fn sum_matches(groups: impl Iterator<Item = (usize, bool)>) -> (usize, usize) {
    groups.fold((0, 0), |(matching, total), (names, is_match)| {
        (matching + if is_match { names } else { 0 }, total + names)
    })
}

/// Renders `6 of 8`, highlighting zero.
fn render_count((matching, total): (usize, usize)) -> Markup {
    html! {
        td class=(if matching == 0 { "count none" } else { "count" }) { (matching) " of " (total) }
    }
}

/// Returns the table kind's name in JSON.
fn kind_code(kind: TableKind) -> &'static str {
    match kind {
        TableKind::Versions => "versions",
        TableKind::Flavors => "flavors",
        TableKind::Images => "images",
        TableKind::MachineTypes => "machineTypeAvailability",
        TableKind::VolumeTypes => "volumeTypeAvailability",
        TableKind::Regions => "regions",
    }
}
