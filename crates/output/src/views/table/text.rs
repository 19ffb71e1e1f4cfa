//! The text format of `table`. Long names wrap, and columns that do not fit continue in blocks
//! below.

use std::ops::Range;

use cpcap_base::model::lifecycle::{Classification, CurrentClassification};
use cpcap_base::sanitize::escape_name;
use cpcap_ops::table::{ProfileTable, TableColumn, TableKind, TableRow};

use crate::views::table::headings::ColumnHeading;
use crate::views::table::labels::{Density, TableTexts};
use crate::views::table::names::column_group;
use crate::views::table::notation::{CellTone, TableNotation, cell_tone_at};
use crate::views::table::{TableDisplayOptions, availability};
use crate::views::unknown::write_unknown;
use crate::wrap::{LongWordPolicy, display_width};
use crate::{Color, ColumnWidths, Document, DocumentBlock, DocumentTable, TableCell, TextStyle};

/// Longer headings and cells wrap between words.
const HEADING: usize = 16;
/// The same for the cells of a table that does not fit otherwise.
const NARROW: usize = 12;
/// The total horizontal padding of a cell.
const PADDING: usize = 2;
/// The usual height of a block without its rows.
const HEADER_LINES: usize = 6;
/// Names move below the table only if that saves this many lines.
const MIN_SAVED_LINES: usize = 3;

pub fn render_text(tables: &[ProfileTable<'_>], options: TableDisplayOptions) -> Document {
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
    if availability::is_list(table) {
        availability::write_list(table, &notation, out);
    } else {
        write_matrix(table, &notation, options.width, out);
    }
    availability::write_details(table, out);
    write_unknown(&table.unknown, out);
}

fn write_matrix(
    table: &ProfileTable<'_>,
    notation: &TableNotation,
    width: usize,
    out: &mut Document,
) {
    let lay_out = |density| {
        let texts = TableTexts::with_density(table, notation, density).explain_large_rows(table);
        (TableLayout::new(table, notation, &texts, width), texts)
    };
    let (mut layout, mut texts) = lay_out(Density::Full);
    for density in [Density::ShortCells, Density::NoFlavorColumn] {
        if table.kind != TableKind::Versions
            || table.is_expanded
            || layout.count_lines() <= HEADER_LINES + table.rows.len() + MIN_SAVED_LINES
        {
            break;
        }
        // A list of the flavors alone is only worth it if the table splits.
        if density == Density::NoFlavorColumn
            && texts.members.is_empty()
            && layout.blocks().len() == 1
        {
            break;
        }
        let (denser, notes) = lay_out(density);
        if denser.count_lines() + notes.members.len() + notes.exceptions.len() + MIN_SAVED_LINES
            <= layout.count_lines() + texts.members.len() + texts.exceptions.len()
        {
            layout = denser;
            texts = notes;
        }
    }
    for block in layout.blocks() {
        out.blank();
        layout.write_block(block, out);
    }
    for entries in [texts.members, texts.exceptions] {
        if !entries.is_empty() {
            out.blank();
            out.list(entries);
        }
    }
    for entries in [texts.legend, texts.footnotes] {
        if !entries.is_empty() {
            out.remark(|out| {
                out.blank();
                out.list(entries);
            });
        }
    }
}

fn wrap_text(text: &str, limit: usize) -> Vec<String> {
    crate::wrap::wrap_text(text, limit, limit, LongWordPolicy::Split)
}

/// The widths at which the parts of a table wrap.
#[derive(Clone, Copy)]
struct WrapLimits {
    names: usize,
    labels: usize,
    cells: usize,
    /// Words up to this width are never split, even if they exceed another limit.
    word: usize,
    /// Whether the name of an image or region may rely on the width of all its columns.
    keeps_groups: bool,
}

impl WrapLimits {
    fn splits_word(self, label: &str) -> bool {
        label.split(' ').any(|word| display_width(word) > self.word.max(self.names))
    }

    fn wrap(self, text: &str, limit: usize) -> Vec<String> {
        let longest = text.split(' ').map(display_width).max().unwrap_or(0);
        wrap_text(text, limit.max(longest.min(self.word)))
    }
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
    columns: Vec<WrappedHeading>,
    /// The total width of the label columns.
    label_width: usize,
    /// Whether the name of a row is broken across lines.
    splits_names: bool,
}

/// The heading of a column.
struct WrappedHeading {
    names: Vec<String>,
    details: Vec<String>,
    /// Width of the whole column without padding.
    width: usize,
}

impl<'p, 't> TableLayout<'p, 't> {
    /// Takes the most generous limits that need the fewest blocks.
    fn new(
        table: &'p ProfileTable<'t>,
        notation: &'p TableNotation,
        texts: &TableTexts,
        width: usize,
    ) -> Self {
        let lay_out = |limits| Self::with_limits(table, notation, texts, width, limits);
        let wide = width * 2 / 5;
        let medium = width * 3 / 10;
        let narrow = width / 6;
        let generous = WrapLimits {
            names: if table.kind == TableKind::Regions { width * 3 / 5 } else { wide },
            labels: wide,
            cells: wide,
            word: width / 2,
            keeps_groups: false,
        };
        let moderate = WrapLimits { names: medium, labels: medium, word: medium, ..generous };
        let compact = WrapLimits { cells: HEADING, ..moderate };
        let mut best = lay_out(generous);
        for limits in [
            moderate,
            compact,
            WrapLimits { keeps_groups: true, ..compact },
            WrapLimits { names: width / 5, word: width / 5, keeps_groups: true, ..compact },
            WrapLimits { names: narrow, word: narrow, keeps_groups: true, ..compact },
            WrapLimits { labels: NARROW, ..compact },
            WrapLimits { names: HEADING, labels: NARROW, cells: NARROW, ..compact },
        ] {
            let fewest = best.count_blocks();
            if fewest == Some(1) {
                break;
            }
            let layout = lay_out(limits);
            let count = layout.count_blocks();
            if limits.keeps_groups && (count.is_none_or(|count| count > 1) || layout.splits_names) {
                continue;
            }
            if fewest.is_none_or(|fewest| count.is_some_and(|count| count < fewest)) {
                best = layout;
            }
        }
        best.widen();
        best
    }

    /// Estimates the height of all blocks.
    fn count_lines(&self) -> usize {
        let mut lines = 0;
        for block in self.blocks() {
            lines += HEADER_LINES;
            for (position, row) in self.table.rows.iter().enumerate() {
                let cells = self.table.columns[block.clone()]
                    .iter()
                    .map(|column| &self.cells[self.table.cell_index(row, column)]);
                let labels = self.second_labels.iter().map(|(_, labels)| &labels[position]);
                let texts = cells.chain(labels).chain([&self.names[position]]);
                lines += texts.map(|text| text.lines().count()).max().unwrap_or(1);
            }
        }
        lines
    }

    /// Returns the number of blocks, or `None` if a column does not fit even on its own.
    fn count_blocks(&self) -> Option<usize> {
        let fits =
            |column: &WrappedHeading| self.label_width + column.width + PADDING <= self.max_width;
        self.columns.iter().all(fits).then(|| self.blocks().len())
    }

    fn with_limits(
        table: &'p ProfileTable<'t>,
        notation: &'p TableNotation,
        texts: &TableTexts,
        width: usize,
        limits: WrapLimits,
    ) -> Self {
        let seconds = texts.row_labels.as_ref().map(|(heading, labels)| {
            let wrap = |label: &String| limits.wrap(label, limits.labels).join("\n");
            (*heading, labels.iter().map(wrap).collect::<Vec<_>>())
        });
        let starts =
            |index: usize| index == 0 || !table.rows[index].continues(&table.rows[index - 1]);
        let name = |(index, row)| {
            if starts(index) {
                wrap_row_names(notation, row, limits).join("\n")
            } else {
                String::new()
            }
        };
        let names: Vec<String> = table.rows.iter().enumerate().map(name).collect();
        let splits_names = table
            .rows
            .iter()
            .any(|row| notation.list_row_labels(row).all(|label| limits.splits_word(&label)));
        let mut left = max_line_width(names.iter().map(String::as_str))
            .max(display_width(TableNotation::row_heading(table)))
            + PADDING;
        if let Some((heading, labels)) = &seconds {
            left += max_line_width(labels.iter().map(String::as_str)).max(display_width(heading))
                + PADDING;
        }
        let cell = |lines: &Vec<String>| {
            lines
                .iter()
                .flat_map(|line| limits.wrap(line, limits.cells))
                .collect::<Vec<_>>()
                .join("\n")
        };
        let cells: Vec<String> = texts.cells.iter().map(cell).collect();
        let widths: Vec<usize> = cells.iter().map(|cell| max_line_width(cell.lines())).collect();
        let mut columns = Vec::new();
        for group in table.columns.chunk_by(|left, right| left.group == right.group) {
            let minimum = measure_group(group, limits.keeps_groups).min(limits.word);
            columns.extend(group.iter().map(|column| {
                let heading = lay_out_heading(table, notation, column, &widths, limits);
                WrappedHeading { width: heading.width.max(minimum), ..heading }
            }));
        }
        Self {
            table,
            notation,
            max_width: width,
            names,
            second_labels: seconds,
            cells,
            columns,
            label_width: left,
            splits_names,
        }
    }

    /// The width of some columns, including their padding.
    fn columns_width(&self, columns: Range<usize>) -> usize {
        self.columns[columns].iter().map(|column| column.width + PADDING).sum()
    }

    /// Uses the spare width of each block to keep the names of its groups whole.
    fn widen(&mut self) {
        for block in self.blocks() {
            let used = self.columns_width(block.clone());
            let mut spare = self.max_width.saturating_sub(self.label_width + used);
            let mut end = block.start;
            for group in self.table.columns[block].chunk_by(|left, right| left.group == right.group)
            {
                end += group.len();
                let available = self.columns_width(end - group.len()..end) - PADDING;
                let name = column_group(&group[0]);
                if !group[0].group.is_empty() {
                    let extra = display_width(&name).saturating_sub(available).min(spare);
                    self.columns[end - 1].width += extra;
                    spare -= extra;
                }
            }
        }
    }

    /// Each block has as many columns as fit, and at least one.
    fn blocks(&self) -> Vec<Range<usize>> {
        let mut blocks: Vec<Range<usize>> = Vec::new();
        let mut used = 0;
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
        if columns > 1
            && let Some(last) = text.last_mut()
        {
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

/// Returns the width that each column of a group needs for the group's name. If a block has only
/// some of the columns, the name may wrap, but not inside a word.
fn measure_group(columns: &[TableColumn<'_>], is_whole: bool) -> usize {
    let name = escape_name(columns[0].group);
    let longest_word = name.split_inclusive(['-', '.', '/', '_', ' ']).map(display_width).max();
    let share = (display_width(&name) + PADDING).div_ceil(columns.len()).saturating_sub(PADDING);
    if is_whole { share } else { share.max(longest_word.unwrap_or(0)) }
}

/// Lays out a column heading.
fn lay_out_heading(
    table: &ProfileTable<'_>,
    notation: &TableNotation,
    column: &TableColumn<'_>,
    widths: &[usize],
    limits: WrapLimits,
) -> WrappedHeading {
    let wrap = |lines: Vec<String>, limit: usize| {
        lines.iter().flat_map(|line| limits.wrap(line, limit)).collect::<Vec<String>>()
    };
    let heading = ColumnHeading::new(table, notation, column);
    // A flavor's name has several words, and its cells only one symbol.
    let limit = if table.kind == TableKind::Flavors { limits.labels.min(HEADING) } else { HEADING };
    let names = wrap(heading.names, limit);
    let mut rest = wrap(Vec::from_iter(heading.state), HEADING);
    rest.extend(wrap(Vec::from_iter(heading.detail), limit));
    let headings = max_line_width(names.iter().chain(&rest).map(String::as_str));
    let cells =
        table.rows.iter().map(|row| widths[table.cell_index(row, column)]).max().unwrap_or(0);
    WrappedHeading { names, details: rest, width: headings.max(cells) }
}

/// Shows as many names as fit on two lines, without splitting one.
fn wrap_row_names(notation: &TableNotation, row: &TableRow<'_>, limits: WrapLimits) -> Vec<String> {
    let mut lines = Vec::new();
    for label in notation.list_row_labels(row) {
        lines = limits.wrap(&label, limits.names);
        // A second line is not worth the count alone.
        let is_orphan =
            matches!(&lines[..], [_, last] if !last.contains(' ') && last.starts_with('('));
        if lines.len() <= 2 && !limits.splits_word(&label) && !is_orphan {
            break;
        }
    }
    lines
}

fn max_line_width<'a>(lines: impl Iterator<Item = &'a str>) -> usize {
    lines.flat_map(str::lines).map(display_width).max().unwrap_or(0)
}

fn tone_style(tone: CellTone) -> TextStyle {
    match tone {
        CellTone::Good => TextStyle::new(Color::Green),
        CellTone::Mixed | CellTone::Unknown => TextStyle::new(Color::Yellow),
        CellTone::No | CellTone::Expired => TextStyle::new(Color::Grey),
        CellTone::Gap => TextStyle::new(Color::Red),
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
