//! The text format of `table`. Long names wrap, and columns that do not fit continue in blocks
//! below.

use std::ops::Range;

use crate::base::model::lifecycle::{Classification, CurrentClassification};
use crate::base::sanitize::escape_name;
use crate::ops::table::{CellValue, ProfileTable, TableColumn, TableKind};
use crate::output::views::machine_types::write_machine_types;
use crate::output::views::table::TableDisplayOptions;
use crate::output::views::table::kubernetes_versions::write_kubernetes_versions;
use crate::output::views::table::names::{column_group, list_flavor_labels, list_footnotes};
use crate::output::views::table::notation::{CellTone, TableNotation, cell_tone_at};
use crate::output::wrap::{LongWordPolicy, display_width};
use crate::output::{
    Color, ColumnWidths, Document, DocumentBlock, DocumentTable, TableCell, TextStyle,
};

/// Longer headings wrap, unless all columns fit.
const HEADING: usize = 16;
/// The minimum width available for row names.
const NAMES: usize = 16;
/// The total horizontal padding of a cell.
const PADDING: usize = 2;

pub(crate) fn render_text(tables: &[ProfileTable<'_>], options: TableDisplayOptions) -> Document {
    let mut out = Document::default();
    for (index, table) in tables.iter().enumerate() {
        if index > 0 {
            out.blank();
        }
        write_table(table, options, &mut out);
    }
    out
}

fn write_table(table: &ProfileTable<'_>, options: TableDisplayOptions, out: &mut Document) {
    let notation = TableNotation::new(options.ascii);
    out.heading(TableNotation::title(table));
    out.wrapped(0, notation.subtitle(table));
    let layout = TableLayout::new(table, &notation, options);
    for block in layout.blocks() {
        out.blank();
        layout.write_block(block, out);
    }
    for entries in [notation.legend(table), list_footnotes(table)] {
        if !entries.is_empty() {
            out.remark(|out| {
                out.blank();
                out.list(entries);
            });
        }
    }
    write_machine_types(&table.machine_types, false, out);
    write_kubernetes_versions(&table.kubernetes_versions, out);
}

fn wrap_text(text: &str, limit: usize) -> Vec<String> {
    crate::output::wrap::wrap_text(text, limit, limit, LongWordPolicy::Split)
}

/// The layout that all blocks of a table share.
struct TableLayout<'p, 't> {
    table: &'p ProfileTable<'t>,
    notation: &'p TableNotation,
    /// The terminal width.
    max_width: usize,
    /// The names of the rows, wrapped.
    names: Vec<String>,
    /// An optional second label column, for architectures or flavors.
    second_labels: Option<(&'static str, Vec<String>)>,
    /// The wrapped text of each distinct cell.
    cells: Vec<String>,
    columns: Vec<ColumnHeading>,
    /// The total width of the label columns.
    label_width: usize,
}

/// The heading of a column.
struct ColumnHeading {
    names: Vec<String>,
    details: Vec<String>,
    /// Width of the whole column without padding.
    width: usize,
}

impl<'p, 't> TableLayout<'p, 't> {
    /// Tries successively narrower row names and headings until the table fits.
    fn new(
        table: &'p ProfileTable<'t>,
        notation: &'p TableNotation,
        options: TableDisplayOptions,
    ) -> Self {
        let headings = table.columns.iter().map(|column| longest_word(notation, column));
        let versions = table.cells.iter().map(|value| {
            if let CellValue::Default { version, .. } = value {
                display_width(&escape_name(version))
            } else {
                0
            }
        });
        let longest = headings.chain(versions).max().unwrap_or(0);
        let lay_out = |names: usize, headings: usize| {
            Self::with_limits(table, notation, options, names.max(NAMES), headings.max(HEADING))
        };
        for (names, heading) in [
            (options.width * 2 / 5, longest),
            (options.width * 2 / 5, HEADING),
            (options.width * 3 / 10, longest),
        ] {
            let layout = lay_out(names, heading);
            if layout.label_width + layout.columns_width(0..layout.columns.len()) <= options.width {
                return layout;
            }
        }
        let mut layout = lay_out(options.width * 3 / 10, HEADING);
        layout.widen();
        layout
    }

    /// Lays out the table with the given maximum widths for row names and headings.
    fn with_limits(
        table: &'p ProfileTable<'t>,
        notation: &'p TableNotation,
        options: TableDisplayOptions,
        names: usize,
        headings: usize,
    ) -> Self {
        let seconds = second_label_column(table, names);
        let starts =
            |index: usize| index == 0 || !table.rows[index].continues(&table.rows[index - 1]);
        let name = |(index, row)| {
            if starts(index) {
                wrap_text(&notation.row(row), names).join("\n")
            } else {
                String::new()
            }
        };
        let names: Vec<String> = table.rows.iter().enumerate().map(name).collect();
        let mut left = max_line_width(names.iter().map(String::as_str))
            .max(display_width(TableNotation::row_heading(table)))
            + PADDING;
        if let Some((heading, labels)) = &seconds {
            left += max_line_width(labels.iter().map(String::as_str)).max(display_width(heading))
                + PADDING;
        }
        let cell = |value| {
            notation
                .cell(value)
                .iter()
                .flat_map(|line| wrap_text(line, headings))
                .collect::<Vec<String>>()
                .join("\n")
        };
        let cells: Vec<String> = table.cells.iter().map(cell).collect();
        let widths: Vec<usize> = cells.iter().map(|cell| max_line_width(cell.lines())).collect();
        let columns = table
            .columns
            .iter()
            .map(|column| lay_out_heading(table, notation, column, &widths, headings))
            .collect();
        Self {
            table,
            notation,
            max_width: options.width,
            names,
            second_labels: seconds,
            cells,
            columns,
            label_width: left,
        }
    }

    /// The width of some columns, including their padding.
    fn columns_width(&self, columns: Range<usize>) -> usize {
        self.columns[columns].iter().map(|column| column.width + PADDING).sum()
    }

    /// Uses the spare width of each block to avoid wrapping the names of single-column groups.
    fn widen(&mut self) {
        for block in self.blocks() {
            let used = self.columns_width(block.clone());
            let mut spare = self.max_width.saturating_sub(self.label_width + used);
            for index in block.clone() {
                let group = self.table.columns[index].group;
                let same = |index: usize| {
                    block.contains(&index) && self.table.columns[index].group == group
                };
                if !same(index + 1) && !index.checked_sub(1).is_some_and(same) {
                    let extra = display_width(&escape_name(group))
                        .min(HEADING)
                        .saturating_sub(self.columns[index].width)
                        .min(spare);
                    self.columns[index].width += extra;
                    spare -= extra;
                }
            }
        }
    }

    /// Each block has as many columns as fit, and at least one.
    fn blocks(&self) -> Vec<Range<usize>> {
        let mut blocks: Vec<Range<usize>> = Vec::new();
        let mut used = usize::MAX;
        for (index, column) in self.columns.iter().enumerate() {
            let needed = column.width + PADDING;
            match blocks.last_mut() {
                Some(block) if used + needed <= self.max_width => {
                    block.end = index + 1;
                    used += needed;
                }
                _ => {
                    blocks.push(index..index + 1);
                    used = self.label_width + needed;
                }
            }
        }
        blocks
    }

    fn write_block(&self, block: Range<usize>, out: &mut Document) {
        for line in self.format_group_lines(block.clone()) {
            out.line([line]);
        }
        let before = 1 + usize::from(self.second_labels.is_some());
        let columns = self.columns[block.clone()].iter().map(|heading| Some(heading.width));
        let widths =
            ColumnWidths::Fixed(std::iter::repeat_n(None, before).chain(columns).collect());
        let mut table = DocumentTable {
            rule: self.notation.rule.chars().next(),
            ..DocumentTable::new(self.header(block.clone()), widths)
        };
        for (position, row) in self.table.rows.iter().enumerate() {
            let mut line = vec![TableCell::lines(self.names[position].lines(), TextStyle::PLAIN)];
            line.extend(
                self.second_labels.iter().map(|(_, labels)| {
                    TableCell::lines(labels[position].lines(), TextStyle::PLAIN)
                }),
            );
            line.extend(self.table.columns[block.clone()].iter().map(|column| {
                let index = self.table.cell_index(row, column);
                TableCell::lines(
                    self.cells[index].lines(),
                    tone_style(cell_tone_at(self.table, row, column)),
                )
            }));
            table.row(line);
        }
        out.push(DocumentBlock::Table(table));
    }

    fn header(&self, block: Range<usize>) -> Vec<TableCell> {
        let headings = &self.columns[block.clone()];
        let lines = headings.iter().map(|heading| heading.names.len()).max().unwrap_or(0);
        let mut header =
            vec![TableCell::new(TableNotation::row_heading(self.table), TextStyle::BOLD)];
        header.extend(
            self.second_labels.iter().map(|(heading, _)| TableCell::new(heading, TextStyle::BOLD)),
        );
        header.extend(headings.iter().zip(&self.table.columns[block]).map(|(heading, column)| {
            // Align the classifications of adjacent columns.
            let blank = vec![String::new(); lines - heading.names.len()];
            TableCell::lines(
                heading.names.iter().chain(&blank).chain(&heading.details),
                heading_colour(column.classification),
            )
        }));
        header
    }

    /// Returns the header lines in which each image or region spans its columns.
    fn format_group_lines(&self, block: Range<usize>) -> Vec<String> {
        let mut lines: Vec<String> = Vec::new();
        // In these tables, the images or regions are the column headings themselves.
        if matches!(self.table.kind, TableKind::Images | TableKind::Regions) {
            return lines;
        }
        let mut start = self.label_width;
        let mut first = block.start;
        for columns in self.table.columns[block].chunk_by(|left, right| left.group == right.group) {
            let available = self.columns_width(first..first + columns.len());
            self.write_group(columns[0].group, start, available, columns.len(), &mut lines);
            start += available;
            first += columns.len();
        }
        lines
    }

    fn write_group(
        &self,
        group: &str,
        start: usize,
        available: usize,
        columns: usize,
        lines: &mut Vec<String>,
    ) {
        let mut text = wrap_text(&escape_name(group), available - PADDING);
        if let Some(last) = text.last_mut().filter(|_| columns > 1) {
            // A rule shows which columns the name spans.
            let left = (available - PADDING).saturating_sub(display_width(last) + 1);
            if left > 0 {
                last.push(' ');
                last.push_str(&self.notation.rule.repeat(left));
            }
        }
        for (index, part) in text.iter().enumerate() {
            if lines.len() == index {
                lines.push(String::new());
            }
            let gap = (start + PADDING / 2).saturating_sub(display_width(&lines[index]));
            lines[index].push_str(&" ".repeat(gap));
            lines[index].push_str(part);
        }
    }
}

/// Lays out a column heading, wrapping it at `limit`.
fn lay_out_heading(
    table: &ProfileTable<'_>,
    notation: &TableNotation,
    column: &TableColumn<'_>,
    widths: &[usize],
    limit: usize,
) -> ColumnHeading {
    let wrapped = |lines: Vec<String>| {
        lines.iter().flat_map(|line| wrap_text(line, limit)).collect::<Vec<String>>()
    };
    let names = match table.kind {
        TableKind::Images => vec![column_group(column)],
        TableKind::Regions => notation.regions(table, column),
        _ if column.names.is_empty() => vec!["(no zones)".to_owned()],
        _ => notation.names(column),
    };
    let names = wrapped(names);
    let rest = wrapped(
        TableNotation::classification(column)
            .into_iter()
            .chain(TableNotation::flavor(column))
            .collect(),
    );
    let headings = max_line_width(names.iter().chain(&rest).map(String::as_str));
    let cells =
        table.rows.iter().map(|row| widths[table.cell_index(row, column)]).max().unwrap_or(0);
    // A group that has only this column in a block should not break inside a word.
    let longest_part =
        column_group(column).split(['-', '.', '/', '_', ' ']).map(display_width).max().unwrap_or(0)
            + 1;
    let group = if table.kind == TableKind::Regions {
        0
    } else {
        longest_part.min(display_width(&column_group(column))).min(HEADING)
    };
    ColumnHeading { names, details: rest, width: headings.max(cells).max(group) }
}

/// Returns the heading and cells of the second label column.
fn second_label_column(
    table: &ProfileTable<'_>,
    limit: usize,
) -> Option<(&'static str, Vec<String>)> {
    if let Some(heading) = TableNotation::second_row_heading(table) {
        let text = |name: String| wrap_text(&name, limit).join("\n");
        return Some((heading, list_flavor_labels(table).into_iter().map(text).collect()));
    }
    let first = table.rows.first().and_then(|row| row.architecture);
    let differ = table.rows.iter().any(|row| row.architecture != first);
    differ.then(|| {
        (
            "Arch",
            table
                .rows
                .iter()
                .map(|row| escape_name(row.architecture.unwrap_or("unknown")).into_owned())
                .collect(),
        )
    })
}

fn longest_word(notation: &TableNotation, column: &TableColumn<'_>) -> usize {
    let longest = |text: &str| text.split(' ').map(display_width).max().unwrap_or(0);
    let names = notation.names(column);
    names
        .iter()
        .map(|name| longest(name))
        .chain([longest(&column_group(column))])
        .max()
        .unwrap_or(0)
}

fn max_line_width<'a>(lines: impl Iterator<Item = &'a str>) -> usize {
    lines.flat_map(str::lines).map(display_width).max().unwrap_or(0)
}

fn tone_style(tone: CellTone) -> TextStyle {
    match tone {
        CellTone::Good => TextStyle::new(Color::Green),
        CellTone::Mixed => TextStyle::new(Color::Yellow),
        CellTone::No | CellTone::Expired => TextStyle::new(Color::Grey),
        CellTone::Wrong => TextStyle::new(Color::Red).bold(),
    }
}

fn heading_colour(classification: Option<CurrentClassification<'_>>) -> TextStyle {
    match classification {
        Some(CurrentClassification::Known(Classification::Preview)) => TextStyle::new(Color::Cyan),
        Some(CurrentClassification::Known(Classification::Deprecated)) => {
            TextStyle::new(Color::Yellow)
        }
        Some(CurrentClassification::Known(Classification::Expired)) => TextStyle::new(Color::Red),
        Some(CurrentClassification::Known(Classification::Unavailable)) => {
            TextStyle::new(Color::Grey)
        }
        _ => TextStyle::BOLD,
    }
}
