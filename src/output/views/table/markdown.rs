//! The Markdown format of `table`: one table per profile, with no width limit.

use crate::ops::table::{ProfileTable, TableColumn, TableKind};
use crate::output::views::table::names::{group_of, listed_names, notes};
use crate::output::views::table::notation::TableNotation;
use crate::output::{ColumnWidths, Document, DocumentBlock, DocumentTable, TableCell, TextStyle};

pub(crate) fn document(sheets: &[ProfileTable<'_>], ascii: bool) -> Document {
    let mut out = Document::default();
    sheets.iter().for_each(|sheet| draw(sheet, ascii, &mut out));
    out
}

fn draw(sheet: &ProfileTable<'_>, ascii: bool, out: &mut Document) {
    let words = TableNotation::new(ascii);
    out.heading(TableNotation::title(sheet));
    out.paragraph(0, words.subtitle(sheet));
    let before = [
        Some(TableNotation::row_heading(sheet)),
        TableNotation::second_row_heading(sheet),
    ]
    .into_iter()
    .flatten()
    .map(str::to_owned);
    let columns = sheet
        .columns
        .iter()
        .map(|column| heading(&words, sheet, column));
    let mut table = DocumentTable {
        aligned: true,
        ..DocumentTable::new(before.chain(columns), ColumnWidths::Natural)
    };
    let cells: Vec<TableCell> = sheet
        .marks
        .iter()
        .map(|mark| TableCell::lines(words.cell(mark), TextStyle::PLAIN))
        .collect();
    let mut listed = listed_names(sheet).into_iter();
    for row in &sheet.rows {
        let before = std::iter::once(words.row(row)).chain(listed.next());
        table.row(
            before.map(TableCell::from).chain(
                sheet
                    .columns
                    .iter()
                    .map(|column| cells[sheet.index(row, column)].clone()),
            ),
        );
    }
    out.push(DocumentBlock::Table(table));
    out.remark(|out| out.list(words.legend(sheet).into_iter().chain(notes(sheet))));
}

/// `gardenlinux 1.0.0 … 1.4.0 (5 deprecated)`
fn heading(words: &TableNotation, sheet: &ProfileTable<'_>, column: &TableColumn<'_>) -> String {
    if sheet.kind == TableKind::Regions {
        return words.regions(sheet, column).join(" ");
    }
    let mut text = group_of(column);
    let names = words.names(column);
    if names.is_empty() && sheet.kind != TableKind::Images {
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
