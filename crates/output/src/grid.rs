//! A terminal table that can have notes between its rows.

use super::terminal::{self, apply_style};
use super::wrap::{LongWordPolicy, display_width, min_wrap_width, wrap_text};
use super::{DocumentBlock, Paragraph, StyledText, TerminalOptions};

const GAP: &str = "  ";
/// Columns never shrink below this width.
const MIN_COLUMN_WIDTH: usize = 8;
/// The label width in the stacked layout.
const LABEL_WIDTH: usize = 14;

/// Rows of cells, interleaved with other blocks.
#[derive(Clone, Debug)]
pub struct Grid {
    /// The headings of the columns.
    pub heading: &'static [&'static str],
    /// The columns to omit if all their cells are empty.
    pub optional: &'static [usize],
    /// The column of identifiers that users copy. It wraps only after slashes.
    pub names: usize,
    /// On narrow terminals, move the identifiers to their own lines, and stack all cells if that is
    /// not enough.
    pub folds: bool,
    pub indent: usize,
    pub rows: Vec<GridRow>,
}

/// A row of a grid.
#[derive(Clone, Debug)]
pub enum GridRow {
    Cells(Vec<StyledText>),
    Between(DocumentBlock),
}

/// The computed column widths. Zero hides a column.
struct GridLayout {
    widths: Vec<usize>,
    /// Whether the table fits without splitting short words.
    fits: bool,
}

impl Grid {
    pub(super) fn write(&self, options: TerminalOptions, out: &mut String) {
        let shown: Vec<bool> =
            (0..self.heading.len()).map(|column| self.is_shown(column)).collect();
        let mut columns = Some(self.compute_layout(&shown, options.width));
        if self.folds && columns.as_ref().is_some_and(|columns| !columns.fits) {
            let mut without_names = shown.clone();
            without_names[self.names] = false;
            columns = Some(self.compute_layout(&without_names, options.width))
                .filter(|columns| columns.fits);
        }
        if let Some(columns) = &columns
            && self.cells().next().is_some()
        {
            let heading: Vec<_> = self.heading.iter().copied().map(Into::into).collect();
            self.write_row(columns, &heading, options, out);
        }
        for row in &self.rows {
            match (row, &columns) {
                (GridRow::Between(block), _) => terminal::write_block(block, options, out),
                (GridRow::Cells(cells), Some(columns)) => {
                    self.write_row(columns, cells, options, out);
                    if columns.widths[self.names] == 0 && !cells[self.names].text.is_empty() {
                        let text =
                            format!("{}: {}", self.heading[self.names], cells[self.names].text);
                        write_paragraph(2 * self.indent, text, options, out);
                    }
                }
                (GridRow::Cells(cells), None) => self.write_stacked(cells, &shown, options, out),
            }
        }
    }

    /// Whether a column is required or has content.
    pub(super) fn is_shown(&self, column: usize) -> bool {
        !self.optional.contains(&column) || self.cells().any(|cells| !cells[column].text.is_empty())
    }

    fn cells(&self) -> impl Iterator<Item = &Vec<StyledText>> {
        self.rows.iter().filter_map(|row| match row {
            GridRow::Cells(cells) => Some(cells),
            GridRow::Between(_) => None,
        })
    }

    /// Starts from the content widths and shrinks the widest columns, splitting short words only as
    /// a last resort.
    fn compute_layout(&self, shown: &[bool], limit: usize) -> GridLayout {
        let mut widths: Vec<usize> = self.heading.iter().map(|text| display_width(text)).collect();
        let mut minimums: Vec<usize> =
            self.heading.iter().map(|text| min_wrap_width(text, false)).collect();
        for cells in self.cells() {
            for (column, cell) in cells.iter().enumerate() {
                widths[column] = widths[column].max(display_width(&cell.text));
                // An identifier that can move to a line of its own is not split.
                let minimum = if self.folds && column == self.names {
                    cell.text.split(' ').map(display_width).max().unwrap_or_default()
                } else {
                    min_wrap_width(&cell.text, column == self.names)
                };
                minimums[column] = minimums[column].max(minimum);
            }
        }
        for (width, shown) in widths.iter_mut().zip(shown) {
            *width *= usize::from(*shown);
        }
        let count = shown.iter().filter(|shown| **shown).count();
        let gaps = GAP.len() * count.saturating_sub(1);
        let available = limit.saturating_sub(self.indent + gaps);
        shrink_columns(&mut widths, &minimums, available);
        let fits = widths.iter().sum::<usize>() <= available;
        let mut broken = vec![MIN_COLUMN_WIDTH; widths.len()];
        broken[self.names] = minimums[self.names];
        shrink_columns(&mut widths, &broken, available);
        GridLayout { widths, fits }
    }

    /// Writes a row, wrapping wide cells.
    fn write_row(
        &self,
        columns: &GridLayout,
        cells: &[StyledText],
        options: TerminalOptions,
        out: &mut String,
    ) {
        let shown = |(cell, limit): (&StyledText, &usize)| {
            if *limit > 0 {
                wrap_text(&cell.text, *limit, *limit, LongWordPolicy::Split)
            } else {
                Vec::new()
            }
        };
        let wrapped: Vec<Vec<String>> = cells.iter().zip(&columns.widths).map(shown).collect();
        for line_index in 0..wrapped.iter().map(Vec::len).max().unwrap_or(0) {
            let mut line = " ".repeat(self.indent);
            for ((lines, cell), limit) in
                wrapped.iter().zip(cells).zip(&columns.widths).filter(|(_, limit)| **limit > 0)
            {
                let text = lines.get(line_index).map_or("", String::as_str);
                line.push_str(&apply_style(text, cell.style, options));
                line.extend(std::iter::repeat_n(
                    ' ',
                    limit.saturating_sub(display_width(text)) + GAP.len(),
                ));
            }
            out.push_str(line.trim_end());
            out.push('\n');
        }
    }

    /// Writes a row as `heading  value` lines.
    fn write_stacked(
        &self,
        cells: &[StyledText],
        shown: &[bool],
        options: TerminalOptions,
        out: &mut String,
    ) {
        let lines = self.heading.iter().zip(cells).zip(shown).enumerate();
        for (column, ((heading, cell), _)) in
            lines.filter(|(_, ((_, cell), shown))| **shown && !cell.text.is_empty())
        {
            let (first, label_width) =
                if column == 0 { (self.indent, 0) } else { (2 * self.indent, LABEL_WIDTH) };
            let available = options.width.saturating_sub(first + label_width);
            if column == self.names && display_width(&cell.text) > available {
                write_paragraph(first, format!("{heading}: {}", cell.text), options, out);
                continue;
            }
            for (index, line) in wrap_text(&cell.text, available, available, LongWordPolicy::Split)
                .iter()
                .enumerate()
            {
                let label = if column > 0 && index == 0 { *heading } else { "" };
                out.push_str(&format!(
                    "{:first$}{label:label_width$}{}\n",
                    "",
                    apply_style(line, cell.style, options)
                ));
            }
        }
    }
}

fn write_paragraph(indent: usize, text: String, options: TerminalOptions, out: &mut String) {
    let paragraph = Paragraph { breaks: true, ..Paragraph::new(indent, text) };
    terminal::write_block(&DocumentBlock::Paragraph(paragraph), options, out);
}

fn shrink_columns(widths: &mut [usize], minimums: &[usize], available: usize) {
    while widths.iter().sum::<usize>() > available {
        let shrinkable =
            widths.iter_mut().zip(minimums).filter(|(width, minimums)| **width > **minimums);
        match shrinkable.max_by_key(|(width, _)| **width) {
            Some((widest, _)) => *widest -= 1,
            None => break,
        }
    }
}
