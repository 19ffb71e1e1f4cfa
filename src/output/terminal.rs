//! Writes documents for a terminal.

use comfy_table::{
    Attribute, Color as CellColor, ColumnConstraint, ContentArrangement, LineStyle, TableStyle,
    Width,
};
use owo_colors::OwoColorize;

use super::wrap::{Long, padded, width, wrap};
use super::{Block, Cell, Color, Entry, Look, Paragraph, Span, Style, Table, Widths};

/// Renders blocks as text.
pub(super) fn text(blocks: &[Block], look: Look) -> String {
    let mut out = String::new();
    blocks
        .iter()
        .for_each(|block| self::block(block, look, &mut out));
    out
}

pub(super) fn block(block: &Block, look: Look, out: &mut String) {
    match block {
        Block::Heading(text) => {
            for line in wrap(text, look.width, look.width, Long::Breaks) {
                push(0, &painted(&line, Style::BOLD, look), out);
            }
        }
        Block::Line(spans) => lines(spans, HANGING, look, out),
        Block::Flow(spans) => lines(spans, 0, look, out),
        Block::Paragraph(content) => paragraph(content, look, out),
        Block::List(entries) => list(entries, look.width, out),
        Block::Table(content) => table(content, look, out),
        Block::Item(_, content) => self::block(content, look, out),
        Block::Grid(content) => content.write(look, out),
        Block::Remark(blocks) => {
            for block in blocks {
                self::block(block, look, out);
            }
        }
        Block::Blank => out.push('\n'),
    }
}

fn paragraph(paragraph: &Paragraph, look: Look, out: &mut String) {
    let lead: usize = paragraph.lead.iter().map(|span| width(&span.text)).sum();
    let long = if paragraph.breaks {
        Long::Breaks
    } else {
        Long::RunsOver
    };
    let (first, rest) = (
        look.width.saturating_sub(paragraph.first + lead),
        look.width.saturating_sub(paragraph.rest),
    );
    for (at, text) in wrap(&paragraph.text.text, first, rest, long)
        .into_iter()
        .enumerate()
    {
        let text = painted(&text, paragraph.text.style, look);
        if at == 0 {
            push(paragraph.first, &(line(&paragraph.lead, look) + &text), out);
        } else {
            push(paragraph.rest, &text, out);
        }
    }
}

/// Writes an indented line without trailing whitespace.
fn push(indent: usize, line: &str, out: &mut String) {
    let line = line.trim_end();
    if !line.is_empty() {
        out.extend(std::iter::repeat_n(' ', indent));
        out.push_str(line);
    }
    out.push('\n');
}

/// Wraps spans, indenting continuation lines by `hanging` more columns.
fn lines(spans: &[Span], hanging: usize, look: Look, out: &mut String) {
    if spans.iter().map(Span::width).sum::<usize>() <= look.width {
        return push(0, &line(spans, look), out);
    }
    let text: String = spans.iter().map(|span| span.text.as_str()).collect();
    let indent = text.len() - text.trim_start().len() + hanging;
    let rest = look.width.saturating_sub(indent);
    let mut at = 0;
    for (n, part) in wrap(&text, look.width, rest, Long::RunsOver)
        .iter()
        .enumerate()
    {
        // Wrapping only removes whitespace, so each part occurs in the text.
        at += text[at..].find(part.as_str()).unwrap_or(0);
        let end = at + part.len();
        push(
            if n > 0 { indent } else { 0 },
            &cut(spans, at, end, look),
            out,
        );
        at = end;
    }
}

/// The indentation of continuation lines.
const HANGING: usize = 2;

/// Renders a byte range of the concatenated spans.
fn cut(spans: &[Span], from: usize, to: usize, look: Look) -> String {
    let mut start = 0;
    let mut out = String::new();
    for span in spans {
        let range = from.max(start)..to.min(start + span.text.len());
        if let Some(text) = span
            .text
            .get(range.start.saturating_sub(start)..range.end.saturating_sub(start))
        {
            out.push_str(&painted(text, span.style, look));
        }
        start += span.text.len();
    }
    out
}

fn line(spans: &[Span], look: Look) -> String {
    spans
        .iter()
        .map(|span| painted(&span.text, span.style, look))
        .collect()
}

/// Applies a style to text that is already sanitized.
pub(super) fn painted(text: &str, style: Style, look: Look) -> String {
    if !look.color || style == Style::PLAIN || text.is_empty() {
        return text.to_owned();
    }
    text.style(escapes(style)).to_string()
}

fn escapes(style: Style) -> owo_colors::Style {
    let mut escapes = owo_colors::Style::new();
    escapes = match style.color {
        None => escapes,
        Some(Color::Red) => escapes.red(),
        Some(Color::Green) => escapes.green(),
        Some(Color::Yellow) => escapes.yellow(),
        Some(Color::Cyan) => escapes.cyan(),
        Some(Color::Grey) => escapes.bright_black(),
    };
    if style.bold {
        escapes = escapes.bold();
    }
    if style.dimmed {
        escapes = escapes.dimmed();
    }
    if style.underlined {
        escapes.underline()
    } else {
        escapes
    }
}

/// Writes a definition list in two columns.
fn list(entries: &[Entry], limit: usize, out: &mut String) {
    let longest = entries
        .iter()
        .map(|entry| width(&entry.term))
        .max()
        .unwrap_or(0)
        .min(limit / 2);
    let available = limit.saturating_sub(longest + 3);
    for entry in entries {
        let mut terms = wrap(&entry.term, longest, longest, Long::Breaks).into_iter();
        let mut texts = wrap(&entry.text, available, available, Long::Breaks).into_iter();
        loop {
            let (term, text) = match (terms.next(), texts.next()) {
                (None, None) => break,
                (term, text) => (term.unwrap_or_default(), text.unwrap_or_default()),
            };
            let blank = " ".repeat(longest.saturating_sub(width(&term)));
            push(1, &format!("{term}{blank}  {text}"), out);
        }
    }
}

/// Returns each column's width including padding, measuring cell lines with `text`.
fn needs(table: &Table, text: impl Fn(&str) -> usize) -> Vec<usize> {
    let padding = usize::from(table.padding.0 + table.padding.1);
    let rows = || std::iter::once(&table.header).chain(&table.rows);
    let needed = |at: usize| {
        rows()
            .filter_map(|row| row.get(at))
            .flat_map(|cell| cell.lines.lines())
            .map(&text)
            .max()
    };
    (0..table.header.len())
        .map(|at| needed(at).unwrap_or(0) + padding)
        .collect()
}

/// Writes each row as `heading  value` lines, for terminals that are too narrow for the table.
fn stacked(table: &Table, look: Look, out: &mut String) {
    let indent = table.indent + usize::from(table.padding.0);
    let labels = table
        .header
        .iter()
        .skip(1)
        .map(|cell| width(&cell.lines))
        .max();
    let (first, rest) = (indent + HANGING, labels.unwrap_or(0) + HANGING);
    for row in &table.rows {
        let texts = |cell: &Cell, available: usize| -> Vec<String> {
            cell.lines
                .lines()
                .flat_map(|line| wrap(line, available, available, Long::RunsOver))
                .map(|line| painted(&line, cell.style, look))
                .collect()
        };
        for (at, cell) in row.iter().enumerate() {
            let offset = if at == 0 { indent } else { first + rest };
            for (n, text) in texts(cell, look.width.saturating_sub(offset))
                .iter()
                .enumerate()
            {
                match table.header.get(at).filter(|_| at > 0) {
                    Some(heading) => {
                        let label = if n == 0 { heading.lines.as_str() } else { "" };
                        push(first, &(padded(label, rest) + text), out);
                    }
                    None => push(offset, text, out),
                }
            }
        }
    }
}

fn table(source: &Table, look: Look, out: &mut String) {
    let fixed = matches!(source.widths, Widths::Fixed(_));
    let available = look.width.saturating_sub(source.indent);
    let fits = |needs: &[usize]| fixed || needs.iter().sum::<usize>() <= available;
    let words = needs(source, |line| line.split(' ').map(width).max().unwrap_or(0));
    if !fits(&words) {
        return stacked(source, look, out);
    }
    let within = matches!(source.widths, Widths::Within) || !fits(&needs(source, width));
    let mut table = comfy_table::Table::new();
    table.load_style(match source.rule {
        Some(fill) => TableStyle::new().header_separator(LineStyle::none().fill(fill)),
        None => comfy_table::presets::NOTHING,
    });
    if look.color {
        table.enforce_styling();
    } else {
        table.force_no_tty();
    }
    match &source.widths {
        Widths::Natural | Widths::Within if within => {
            table
                .set_content_arrangement(ContentArrangement::Dynamic)
                .set_width(columns(available));
        }
        Widths::Natural | Widths::Within => {}
        Widths::Fixed(_) => {
            table
                .set_content_arrangement(ContentArrangement::Dynamic)
                .set_width(u16::MAX);
        }
    }
    let cells = |cells: &[Cell]| {
        cells
            .iter()
            .map(|content| cell(content, look))
            .collect::<Vec<_>>()
    };
    table.set_header(cells(&source.header));
    table.add_rows(source.rows.iter().map(|row| cells(row)));
    for (at, column) in table.column_iter_mut().enumerate() {
        column.set_padding(source.padding);
        let fixed = if let Widths::Fixed(all) = &source.widths {
            all.get(at).copied().flatten()
        } else {
            None
        };
        if let Some(fixed) = fixed {
            let all = columns(fixed + usize::from(source.padding.0 + source.padding.1));
            column.set_constraint(ColumnConstraint::Absolute(Width::Fixed(all)));
        } else if within && let Some(word) = words.get(at) {
            // Prevent breaks inside words.
            column.set_constraint(ColumnConstraint::LowerBoundary(Width::Fixed(columns(
                *word,
            ))));
        }
    }
    table
        .trim_fmt()
        .lines()
        .for_each(|line| push(source.indent, line, out));
}

fn columns(width: usize) -> u16 {
    width.try_into().unwrap_or(u16::MAX)
}

fn cell(content: &Cell, look: Look) -> comfy_table::Cell {
    let cell = comfy_table::Cell::new(&content.lines);
    if !look.color {
        return cell;
    }
    let cell = match content.style.color {
        None => cell,
        Some(Color::Red) => cell.fg(CellColor::Red),
        Some(Color::Green) => cell.fg(CellColor::Green),
        Some(Color::Yellow) => cell.fg(CellColor::Yellow),
        Some(Color::Cyan) => cell.fg(CellColor::Cyan),
        Some(Color::Grey) => cell.fg(CellColor::DarkGrey),
    };
    if content.style.bold {
        cell.add_attribute(Attribute::Bold)
    } else {
        cell
    }
}
