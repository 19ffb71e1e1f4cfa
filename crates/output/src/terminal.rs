//! Writes documents for a terminal.

use comfy_table::{
    Attribute, Color as CellColor, ColumnConstraint, ContentArrangement, LineStyle, TableStyle,
    Width,
};
use owo_colors::OwoColorize;

use super::wrap::{LongWordPolicy, display_width, pad_to_width, wrap_text};
use super::{
    Color, ColumnWidths, DefinitionEntry, DocumentBlock, DocumentTable, Paragraph, StyledText,
    TableCell, TerminalOptions, TextStyle,
};

/// Renders blocks as text.
pub(super) fn render_blocks(blocks: &[DocumentBlock], options: TerminalOptions) -> String {
    let mut out = String::new();
    for block in blocks {
        write_block(block, options, &mut out);
    }
    out
}

pub(super) fn write_block(block: &DocumentBlock, options: TerminalOptions, out: &mut String) {
    match block {
        DocumentBlock::Heading(text) => {
            for line in wrap_text(text, options.width, options.width, LongWordPolicy::Split) {
                write_line(0, &apply_style(&line, TextStyle::BOLD, options), out);
            }
        }
        DocumentBlock::Line(spans) => write_wrapped(spans, HANGING, options, out),
        DocumentBlock::Verbatim(spans) => write_line(0, &render_spans(spans, options), out),
        DocumentBlock::Flow(spans) => write_wrapped(spans, 0, options, out),
        DocumentBlock::Paragraph(content) => write_paragraph(content, options, out),
        DocumentBlock::List(entries) => write_list(entries, options.width, out),
        DocumentBlock::Table(content) => write_table(content, options, out),
        DocumentBlock::Item(_, content) => write_block(content, options, out),
        DocumentBlock::Grid(content) => content.write(options, out),
        DocumentBlock::Remark(blocks) => {
            for block in blocks {
                write_block(block, options, out);
            }
        }
        DocumentBlock::Blank => out.push('\n'),
    }
}

fn write_paragraph(paragraph: &Paragraph, options: TerminalOptions, out: &mut String) {
    let lead: usize = paragraph.lead.iter().map(|span| display_width(&span.text)).sum();
    let long = if paragraph.breaks { LongWordPolicy::Split } else { LongWordPolicy::Overflow };
    let first = options.width.saturating_sub(paragraph.first + lead);
    let rest = options.width.saturating_sub(paragraph.rest);
    let lines = wrap_text(&paragraph.text.text, first, rest, long);
    for (index, text) in lines.iter().enumerate() {
        let text = apply_style(text, paragraph.text.style, options);
        if index == 0 {
            let line = render_spans(&paragraph.lead, options) + &text;
            write_line(paragraph.first, &line, out);
        } else {
            write_line(paragraph.rest, &text, out);
        }
    }
}

/// Writes an indented line without trailing whitespace.
fn write_line(indent: usize, line: &str, out: &mut String) {
    let line = line.trim_end();
    if !line.is_empty() {
        out.extend(std::iter::repeat_n(' ', indent));
        out.push_str(line);
    }
    out.push('\n');
}

/// Wraps spans, indenting continuation lines by `hanging` more columns.
fn write_wrapped(spans: &[StyledText], hanging: usize, options: TerminalOptions, out: &mut String) {
    if spans.iter().map(StyledText::width).sum::<usize>() <= options.width {
        return write_line(0, &render_spans(spans, options), out);
    }
    let text: String = spans.iter().map(|span| span.text.as_str()).collect();
    let indent = text.len() - text.trim_start().len() + hanging;
    let rest = options.width.saturating_sub(indent);
    let mut offset = 0;
    for (line_index, part) in
        wrap_text(&text, options.width, rest, LongWordPolicy::Overflow).iter().enumerate()
    {
        // Wrapping only removes whitespace, so each part occurs in the text.
        offset += text[offset..].find(part.as_str()).unwrap_or(0);
        let end = offset + part.len();
        write_line(
            if line_index > 0 { indent } else { 0 },
            &render_range(spans, offset, end, options),
            out,
        );
        offset = end;
    }
}

/// The indentation of continuation lines.
const HANGING: usize = 2;

/// Renders a byte range of the concatenated spans.
fn render_range(spans: &[StyledText], from: usize, to: usize, options: TerminalOptions) -> String {
    let mut start = 0;
    let mut out = String::new();
    for span in spans {
        let range = from.max(start)..to.min(start + span.text.len());
        if let Some(text) =
            span.text.get(range.start.saturating_sub(start)..range.end.saturating_sub(start))
        {
            out.push_str(&apply_style(text, span.style, options));
        }
        start += span.text.len();
    }
    out
}

fn render_spans(spans: &[StyledText], options: TerminalOptions) -> String {
    spans.iter().map(|span| apply_style(&span.text, span.style, options)).collect()
}

/// Applies a style to text that is already sanitized.
pub(super) fn apply_style(text: &str, style: TextStyle, options: TerminalOptions) -> String {
    if !options.color || style == TextStyle::PLAIN || text.is_empty() {
        return text.to_owned();
    }
    text.style(ansi_style(style)).to_string()
}

fn ansi_style(style: TextStyle) -> owo_colors::Style {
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
    if style.underlined { escapes.underline() } else { escapes }
}

/// Writes a definition list in two columns.
fn write_list(entries: &[DefinitionEntry], limit: usize, out: &mut String) {
    let longest =
        entries.iter().map(|entry| display_width(&entry.term)).max().unwrap_or(0).min(limit / 2);
    let available = limit.saturating_sub(longest + 3);
    for entry in entries {
        let mut terms = wrap_text(&entry.term, longest, longest, LongWordPolicy::Split).into_iter();
        let mut texts =
            wrap_text(&entry.text, available, available, LongWordPolicy::Split).into_iter();
        loop {
            let (term, text) = match (terms.next(), texts.next()) {
                (None, None) => break,
                (term, text) => (term.unwrap_or_default(), text.unwrap_or_default()),
            };
            let blank = " ".repeat(longest.saturating_sub(display_width(&term)));
            write_line(1, &format!("{term}{blank}  {text}"), out);
        }
    }
}

/// Returns each column's width including padding, measuring cell lines with `text`.
fn measure_columns(table: &DocumentTable, text: impl Fn(&str) -> usize) -> Vec<usize> {
    let padding = usize::from(table.padding.0 + table.padding.1);
    let rows = || std::iter::once(&table.header).chain(&table.rows);
    let needed = |index: usize| {
        rows().filter_map(|row| row.get(index)).flat_map(|cell| cell.lines.lines()).map(&text).max()
    };
    (0..table.header.len()).map(|index| needed(index).unwrap_or(0) + padding).collect()
}

/// Returns the width that each column needs for its longest word.
fn measure_words(table: &DocumentTable) -> Vec<usize> {
    measure_columns(table, |line| line.split(' ').map(display_width).max().unwrap_or(0))
}

/// Gives tables with the same columns one layout, so that either all are stacked or none.
pub(crate) fn share_layout(tables: &mut [DocumentTable]) {
    let widths = tables.iter().map(measure_words).reduce(|widest, widths| {
        widest.into_iter().zip(widths).map(|(left, right)| left.max(right)).collect()
    });
    for table in tables {
        table.widths = ColumnWidths::Shared(widths.clone().unwrap_or_default());
    }
}

/// Writes each row as `heading  value` lines, for terminals that are too narrow for the table.
fn write_stacked(table: &DocumentTable, options: TerminalOptions, out: &mut String) {
    let indent = table.indent + usize::from(table.padding.0);
    let labels = table.header.iter().skip(1).map(|cell| display_width(&cell.lines)).max();
    let first = indent + HANGING;
    let rest = labels.unwrap_or(0) + HANGING;
    for row in &table.rows {
        let texts = |cell: &TableCell, available: usize| -> Vec<String> {
            cell.lines
                .lines()
                .flat_map(|line| wrap_text(line, available, available, LongWordPolicy::Overflow))
                .map(|line| apply_style(&line, cell.style, options))
                .collect()
        };
        for (index, cell) in row.iter().enumerate() {
            let offset = if index == 0 { indent } else { first + rest };
            for (line_index, text) in
                texts(cell, options.width.saturating_sub(offset)).iter().enumerate()
            {
                match table.header.get(index) {
                    Some(heading) if index > 0 => {
                        let label = if line_index == 0 { heading.lines.as_str() } else { "" };
                        write_line(first, &(pad_to_width(label, rest) + text), out);
                    }
                    _ => write_line(offset, text, out),
                }
            }
        }
    }
}

fn write_table(source: &DocumentTable, options: TerminalOptions, out: &mut String) {
    let is_fixed = matches!(source.widths, ColumnWidths::Fixed(_));
    let available = options.width.saturating_sub(source.indent);
    let fits = |needs: &[usize]| is_fixed || needs.iter().sum::<usize>() <= available;
    let words = match &source.widths {
        ColumnWidths::Shared(widths) => widths.clone(),
        _ => measure_words(source),
    };
    if !fits(&words) {
        return write_stacked(source, options, out);
    }
    let wraps = matches!(source.widths, ColumnWidths::Within | ColumnWidths::Shared(_))
        || !fits(&measure_columns(source, display_width));
    let mut table = comfy_table::Table::new();
    table.load_style(match source.rule {
        Some(fill) => TableStyle::new().header_separator(LineStyle::none().fill(fill)),
        None => comfy_table::presets::NOTHING,
    });
    if options.color {
        table.enforce_styling();
    } else {
        table.force_no_tty();
    }
    if is_fixed || wraps {
        table.set_content_arrangement(ContentArrangement::Dynamic).set_width(if is_fixed {
            u16::MAX
        } else {
            clamp_width(available)
        });
    }
    let cells = |cells: &[TableCell]| {
        cells.iter().map(|content| convert_cell(content, options)).collect::<Vec<_>>()
    };
    table.set_header(cells(&source.header));
    table.add_rows(source.rows.iter().map(|row| cells(row)));
    for (index, column) in table.column_iter_mut().enumerate() {
        column.set_padding(source.padding);
        if let ColumnWidths::Fixed(widths) = &source.widths
            && let Some(Some(width)) = widths.get(index)
        {
            let width = clamp_width(width + usize::from(source.padding.0 + source.padding.1));
            column.set_constraint(ColumnConstraint::Absolute(Width::Fixed(width)));
        } else if wraps && let Some(word) = words.get(index) {
            // Prevent breaks inside words.
            let minimum = Width::Fixed(clamp_width(*word));
            column.set_constraint(ColumnConstraint::LowerBoundary(minimum));
        }
    }
    table.trim_fmt().lines().for_each(|line| write_line(source.indent, line, out));
}

fn clamp_width(width: usize) -> u16 {
    width.try_into().unwrap_or(u16::MAX)
}

fn convert_cell(content: &TableCell, options: TerminalOptions) -> comfy_table::Cell {
    let cell = comfy_table::Cell::new(&content.lines);
    if !options.color {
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
    if content.style.bold { cell.add_attribute(Attribute::Bold) } else { cell }
}
