//! The Markdown format of `table`: one table per profile, with no width limit.

use cpcap_ops::table::{ProfileTable, TableColumn, TableKind};

use crate::views::table::availability;
use crate::views::table::headings::ColumnHeading;
use crate::views::table::labels::TableTexts;
use crate::views::table::names::column_group;
use crate::views::table::notation::TableNotation;
use crate::views::unknown::write_unknown;
use crate::{ColumnWidths, Document, DocumentBlock, DocumentTable, TableCell, TextStyle};

pub fn render_markdown(tables: &[ProfileTable<'_>], ascii: bool) -> Document {
    let mut out = Document::default();
    tables.iter().for_each(|table| write_table(table, ascii, &mut out));
    out
}

fn write_table(profile_table: &ProfileTable<'_>, ascii: bool, out: &mut Document) {
    let notation = TableNotation::new(ascii);
    out.heading(TableNotation::title(profile_table));
    out.paragraph(0, notation.subtitle(profile_table));
    if availability::is_list(profile_table) {
        availability::write_list(profile_table, &notation, out);
    } else {
        write_matrix(profile_table, &notation, out);
    }
    availability::write_details(profile_table, out);
    write_unknown(&profile_table.unknown, out);
}

fn write_matrix(profile_table: &ProfileTable<'_>, notation: &TableNotation, out: &mut Document) {
    let texts = TableTexts::new(profile_table, notation).explain_large_rows(profile_table);
    let (heading, labels) = texts.row_labels.unzip();
    let before = std::iter::once(TableNotation::row_heading(profile_table))
        .chain(heading)
        .map(str::to_owned);
    let columns =
        profile_table.columns.iter().map(|column| format_heading(notation, profile_table, column));
    let mut table = DocumentTable {
        aligned: true,
        ..DocumentTable::new(before.chain(columns), ColumnWidths::Natural)
    };
    let cells: Vec<TableCell> =
        texts.cells.iter().map(|cell| TableCell::lines(cell, TextStyle::PLAIN)).collect();
    let mut listed = labels.into_iter().flatten();
    for row in &profile_table.rows {
        let before = std::iter::once(notation.short_row(row)).chain(listed.next());
        table.row(
            before.map(TableCell::from).chain(
                profile_table
                    .columns
                    .iter()
                    .map(|column| cells[profile_table.cell_index(row, column)].clone()),
            ),
        );
    }
    out.push(DocumentBlock::Table(table));
    out.list(texts.members.into_iter().chain(texts.exceptions));
    out.remark(|out| out.list(texts.legend.into_iter().chain(texts.footnotes)));
}

/// `gardenlinux 1.0.0 … 1.4.0 (5 deprecated)`
fn format_heading(
    notation: &TableNotation,
    table: &ProfileTable<'_>,
    column: &TableColumn<'_>,
) -> String {
    let heading = ColumnHeading::new(table, notation, column);
    let is_grouped = !matches!(table.kind, TableKind::Images | TableKind::Regions);
    let group = is_grouped.then(|| column_group(column));
    let state = heading.state.map(|state| format!("({state})"));
    let parts = group.into_iter().chain(heading.names).chain(state).chain(heading.detail);
    parts.collect::<Vec<_>>().join(" ")
}
