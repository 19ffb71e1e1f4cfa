//! The Markdown format of `table`: one table per profile, with no width limit.

use crate::ops::table::{ProfileTable, TableColumn, TableKind};
use crate::output::views::machine_types::write_machine_types;
use crate::output::views::table::kubernetes_versions::write_kubernetes_versions;
use crate::output::views::table::names::{column_group, list_flavor_labels, list_footnotes};
use crate::output::views::table::notation::TableNotation;
use crate::output::{ColumnWidths, Document, DocumentBlock, DocumentTable, TableCell, TextStyle};

pub(crate) fn render_markdown(tables: &[ProfileTable<'_>], ascii: bool) -> Document {
    let mut out = Document::default();
    tables.iter().for_each(|table| write_table(table, ascii, &mut out));
    out
}

fn write_table(profile_table: &ProfileTable<'_>, ascii: bool, out: &mut Document) {
    let notation = TableNotation::new(ascii);
    out.heading(TableNotation::title(profile_table));
    out.paragraph(0, notation.subtitle(profile_table));
    let before = [
        Some(TableNotation::row_heading(profile_table)),
        TableNotation::second_row_heading(profile_table),
    ]
    .into_iter()
    .flatten()
    .map(str::to_owned);
    let columns =
        profile_table.columns.iter().map(|column| format_heading(&notation, profile_table, column));
    let mut table = DocumentTable {
        aligned: true,
        ..DocumentTable::new(before.chain(columns), ColumnWidths::Natural)
    };
    let cells: Vec<TableCell> = profile_table
        .cells
        .iter()
        .map(|cell| TableCell::lines(notation.cell(cell), TextStyle::PLAIN))
        .collect();
    let mut listed = list_flavor_labels(profile_table).into_iter();
    for row in &profile_table.rows {
        let before = std::iter::once(notation.row(row)).chain(listed.next());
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
    out.remark(|out| {
        out.list(notation.legend(profile_table).into_iter().chain(list_footnotes(profile_table)));
    });
    write_machine_types(&profile_table.machine_types, false, out);
    write_kubernetes_versions(&profile_table.kubernetes_versions, out);
}

/// `gardenlinux 1.0.0 … 1.4.0 (5 deprecated)`
fn format_heading(
    notation: &TableNotation,
    table: &ProfileTable<'_>,
    column: &TableColumn<'_>,
) -> String {
    if table.kind == TableKind::Regions {
        return notation.regions(table, column).join(" ");
    }
    let mut text = column_group(column);
    let names = notation.names(column);
    if names.is_empty() && table.kind != TableKind::Images {
        text.push_str(" (no zones)");
    }
    for name in names {
        text.push(' ');
        text.push_str(&name);
    }
    if let Some(classification) = TableNotation::classification(column) {
        text.push_str(&format!(" ({classification})"));
    }
    if let Some(flavor) = TableNotation::flavor(column) {
        text.push_str(&format!(" {flavor}"));
    }
    text
}
