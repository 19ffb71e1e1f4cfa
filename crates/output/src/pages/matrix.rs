//! Renders a `cpcap table` table as accessible HTML, with row and column totals.

use cpcap_base::model::lifecycle::{Classification, CurrentClassification};
use cpcap_base::sanitize::{escape_line, escape_name};
use cpcap_ops::table::{
    CellValue, ProfileTable, TableColumn, TableFailure, TableKind, TableRow, Total,
};
use maud::{Markup, html};

use crate::html::render_prose;
use crate::views::table::{
    CellTone, ColumnHeading, TableNotation, TableTexts, cell_tone_at, column_group,
};
use crate::views::unknown::{append_unknown, write_unknown};
use crate::{DefinitionEntry, Document};

/// The heading of the totals of a compatibility table.
const RUNS: &str = "Runs";

/// Renders a table with its caption and legend. `position` is its index on the page.
pub(super) fn render_matrix(
    profile_table: &ProfileTable<'_>,
    position: usize,
    quiet: bool,
) -> Markup {
    let notation = &TableNotation::new(false);
    let texts = TableTexts::new(profile_table, notation);
    let table = render_table(profile_table, position, notation, &texts);
    let mut entries = texts.exceptions;
    if !quiet {
        entries.extend(texts.legend);
        if profile_table.kind.is_compatibility() {
            let text = "the number of pairs with which a new worker pool gets machines that boot";
            entries.push(DefinitionEntry::name(RUNS, text));
        }
        entries.extend(texts.footnotes);
    }
    let has_legend = !entries.is_empty() || !profile_table.unknown.is_empty();
    let mut legend = Document::default();
    write_unknown(&profile_table.unknown, &mut legend);
    legend.list(entries);
    html! {
        div.layout {
            div.scroll.sheet-box tabindex="0" role="group" aria-label=(notation.subtitle(profile_table)) {
                (table)
            }
            @if has_legend { div.legend { (legend.html()) } }
        }
    }
}

/// Renders the reason why there is no table.
pub(super) fn render_failure(failure: &TableFailure) -> Markup {
    html! {
        div {
            @match failure {
                TableFailure::Unknown(unknown) => (append_unknown(Document::default(), unknown).html()),
                TableFailure::Unavailable(error) => p { (render_prose(&escape_line(&error.to_string()))) },
            }
        }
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
                        (render_total(profile_table.count_row(row)))
                        @for column in 0..profile_table.columns.len() { (render_cell(profile_table, texts, row, column)) }
                    }
                }
            }
            tfoot {
                tr {
                    th scope="row" { (totals_heading(profile_table.kind)) }
                    @if second.is_some() { td {} }
                    td.count {}
                    @for column in &profile_table.columns { (render_total(profile_table.count_column(column))) }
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
        td class=(class) {
            @for (index, line) in lines.iter().enumerate() {
                @if index > 0 { br; }
                (line)
            }
        }
    }
}

/// Returns the heading of the totals.
fn totals_heading(kind: TableKind) -> &'static str {
    if kind.is_compatibility() { RUNS } else { "Available" }
}

/// Renders `6 of 8`, highlighting zero.
fn render_total(Total { matching, unknown, all }: Total) -> Markup {
    html! {
        td class=(if matching + unknown == 0 { "count none" } else { "count" }) {
            @if unknown == all {
                "?"
            } @else {
                (matching) " of " (all)
                @if unknown > 0 { ", " (unknown) " unknown" }
            }
        }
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
