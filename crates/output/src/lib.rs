//! Renders results as text, Markdown, CSV, JSON and HTML.
//!
//! Views build a `Document` of headings, paragraphs, tables and lists, and one writer per format
//! prints it. Text is sanitized when it enters a document, so manifests cannot inject terminal
//! control sequences.

#![cfg_attr(not(test), warn(clippy::too_many_lines))]

mod csv;
mod excerpt;
pub mod findings;
mod grid;
mod html;
pub mod json;
pub mod markdown;
pub mod pages;
pub mod profile_order;
pub mod runner_commands;
pub mod schemas;
pub mod secrets;
pub mod shared_values;
mod terminal;
pub mod views;
pub mod wrap;

use std::borrow::Cow;

use cpcap_base::finding::Severity;
use cpcap_base::sanitize;
use cpcap_base::source::Sources;

pub(crate) use grid::{Grid, GridRow};
pub(crate) use terminal::share_layout;

/// Terminal display options, determined by `cli`.
#[derive(Clone, Copy, Debug)]
pub struct TerminalOptions {
    /// Width to wrap at, in columns.
    pub width: usize,
    pub color: bool,
}

/// A terminal colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Color {
    Red,
    Green,
    Yellow,
    Cyan,
    Grey,
}

/// Text colour and emphasis.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TextStyle {
    color: Option<Color>,
    bold: bool,
    dimmed: bool,
    underlined: bool,
}

impl TextStyle {
    pub const PLAIN: Self = Self { color: None, bold: false, dimmed: false, underlined: false };
    pub const BOLD: Self = Self { bold: true, ..Self::PLAIN };
    pub(crate) const DIMMED: Self = Self { dimmed: true, ..Self::PLAIN };
    pub(crate) const UNDERLINED: Self = Self { underlined: true, ..Self::PLAIN };

    pub const fn new(color: Color) -> Self {
        Self { color: Some(color), ..Self::PLAIN }
    }

    pub(crate) const fn bold(self) -> Self {
        Self { bold: true, ..self }
    }

    /// The colour of a severity.
    pub(crate) const fn for_severity(severity: Severity) -> Self {
        match severity {
            Severity::Error => Self::new(Color::Red),
            Severity::Warning => Self::new(Color::Yellow),
            Severity::Note => Self::new(Color::Cyan),
        }
    }
}

/// Sanitized, styled text without line breaks.
#[derive(Clone, Debug, Default)]
pub struct StyledText {
    text: String,
    style: TextStyle,
}

impl StyledText {
    pub fn new(text: impl AsRef<str>, style: TextStyle) -> Self {
        Self { text: sanitize::escape_line(text.as_ref()).into_owned(), style }
    }

    /// Returns the display width in columns.
    pub(crate) fn width(&self) -> usize {
        wrap::display_width(&self.text)
    }

    /// Creates a plain span, replacing line breaks with spaces.
    pub(crate) fn prose(text: &str) -> Self {
        Self { text: sanitize::escape_prose(text).into_owned(), style: TextStyle::PLAIN }
    }
}

impl From<&str> for StyledText {
    fn from(text: &str) -> Self {
        Self::new(text, TextStyle::PLAIN)
    }
}

impl From<String> for StyledText {
    fn from(text: String) -> Self {
        let text = match sanitize::escape_line(&text) {
            Cow::Borrowed(_) => text,
            Cow::Owned(escaped) => escaped,
        };
        Self { text, style: TextStyle::PLAIN }
    }
}

/// Word-wrapped text.
#[derive(Clone, Debug, Default)]
pub struct Paragraph {
    /// A prefix for the first line, which is never wrapped.
    pub lead: Vec<StyledText>,
    pub text: StyledText,
    /// The indentation of the first line.
    pub first: usize,
    /// The indentation of continuation lines.
    pub rest: usize,
    /// Whether to split words that are longer than a line. Otherwise they overflow, so that they
    /// can be copied.
    pub breaks: bool,
}

impl Paragraph {
    /// Creates a paragraph whose lines all have the same indentation.
    pub(crate) fn new(indent: usize, text: impl Into<StyledText>) -> Self {
        Self { text: text.into(), first: indent, rest: indent, ..Self::default() }
    }
}

/// A table that the writer lays out.
#[derive(Clone, Debug)]
pub struct DocumentTable {
    pub header: Vec<TableCell>,
    pub rows: Vec<Vec<TableCell>>,
    pub widths: ColumnWidths,
    pub indent: usize,
    /// The character for the line below the header, if any.
    pub rule: Option<char>,
    /// The left and right padding of each cell.
    pub padding: (u16, u16),
    /// Whether columns are aligned in Markdown, too.
    pub aligned: bool,
}

impl DocumentTable {
    /// Creates an empty table.
    pub fn new<T: Into<TableCell>>(
        header: impl IntoIterator<Item = T>,
        widths: ColumnWidths,
    ) -> Self {
        Self {
            header: header.into_iter().map(Into::into).collect(),
            rows: Vec::new(),
            widths,
            indent: 0,
            rule: None,
            padding: (1, 1),
            aligned: false,
        }
    }

    pub fn row<T: Into<TableCell>>(&mut self, cells: impl IntoIterator<Item = T>) {
        self.rows.push(cells.into_iter().map(Into::into).collect());
    }
}

/// The strategy for column widths.
#[derive(Clone, Debug)]
pub enum ColumnWidths {
    /// As wide as their cells.
    Natural,
    /// Wrap cells to fit the terminal.
    Within,
    /// Like `Within`, with the minimum widths that several tables have in common.
    Shared(Vec<usize>),
    /// Explicit widths, excluding padding. `None` uses the content's width.
    Fixed(Vec<Option<usize>>),
}

/// A table cell with one or more sanitized lines.
#[derive(Clone, Debug, Default)]
pub struct TableCell {
    lines: String,
    style: TextStyle,
}

impl TableCell {
    pub(crate) fn new(text: impl AsRef<str>, style: TextStyle) -> Self {
        Self { lines: sanitize::escape_line(text.as_ref()).into_owned(), style }
    }

    /// Creates a multi-line cell.
    pub(crate) fn lines<T: AsRef<str>>(
        lines: impl IntoIterator<Item = T>,
        style: TextStyle,
    ) -> Self {
        let lines: Vec<String> = lines
            .into_iter()
            .map(|line| sanitize::escape_line(line.as_ref()).into_owned())
            .collect();
        Self { lines: lines.join("\n"), style }
    }
}

impl<T: AsRef<str>> From<T> for TableCell {
    fn from(text: T) -> Self {
        Self::new(text, TextStyle::PLAIN)
    }
}

/// An entry of a definition list.
#[derive(Clone, Debug)]
pub struct DefinitionEntry {
    term: String,
    text: String,
    /// Whether the term is a legend symbol rather than a name from a manifest.
    is_symbol: bool,
}

impl DefinitionEntry {
    pub fn name(term: impl AsRef<str>, text: impl AsRef<str>) -> Self {
        let [term, text] =
            [term.as_ref(), text.as_ref()].map(|text| sanitize::escape_line(text).into_owned());
        Self { term, text, is_symbol: false }
    }

    pub(crate) fn symbol(term: impl AsRef<str>, text: impl AsRef<str>) -> Self {
        Self { is_symbol: true, ..Self::name(term, text) }
    }
}

/// The marker of a list item.
#[derive(Clone, Copy, Debug)]
pub enum ListMarker {
    Bullet,
    /// A one-based number.
    Number(usize),
    /// No marker: the block continues the previous item.
    Below,
}

/// A part of a document.
#[derive(Clone, Debug)]
pub enum DocumentBlock {
    Heading(String),
    /// A line that wraps with a hanging indent.
    Line(Vec<StyledText>),
    /// A line that is never wrapped, so that it can be pasted.
    Verbatim(Vec<StyledText>),
    /// Wrapped text with mixed styles.
    Flow(Vec<StyledText>),
    /// Word-wrapped text.
    Paragraph(Paragraph),
    /// A definition list.
    List(Vec<DefinitionEntry>),
    Table(DocumentTable),
    /// A list item. The terminal writer ignores the marker and uses the block's own prefix and
    /// indentation.
    Item(ListMarker, Box<DocumentBlock>),
    /// A table with notes between its rows.
    Grid(Grid),
    /// Explanatory text that `--quiet` omits.
    Remark(Vec<DocumentBlock>),
    Blank,
}

impl DocumentBlock {
    /// Removes nested remarks, and returns whether `--quiet` keeps the block.
    fn retain_when_quiet(&mut self) -> bool {
        if let Self::Grid(grid) = self {
            grid.rows.retain_mut(|row| match row {
                GridRow::Cells(_) => true,
                GridRow::Between(block) => block.retain_when_quiet(),
            });
        }
        !matches!(self, Self::Remark(_))
    }
}

/// Appends the configured landscapes of `sources` to a title.
pub(crate) fn add_landscape_to_title(title: &str, sources: &Sources) -> String {
    match sources.deployment().landscapes.as_slice() {
        [] => title.to_owned(),
        [name] => format!("{title} in landscape {name}"),
        names => format!("{title} in landscapes {}", names.join(", ")),
    }
}

/// Human-readable output, independent of its format.
#[derive(Clone, Debug, Default)]
pub struct Document {
    blocks: Vec<DocumentBlock>,
}

impl Document {
    /// Creates a single-line document.
    pub fn from_line(spans: impl IntoIterator<Item = impl Into<StyledText>>) -> Self {
        let mut document = Self::default();
        document.line(spans);
        document
    }

    pub fn is_empty(&self) -> bool {
        self.blocks.is_empty()
    }

    pub fn push(&mut self, block: DocumentBlock) {
        self.blocks.push(block);
    }

    /// Appends the blocks of another document.
    pub fn append(&mut self, other: Self) {
        self.blocks.extend(other.blocks);
    }

    /// Adds explanatory text that `--quiet` omits, such as a legend.
    pub fn remark(&mut self, write: impl FnOnce(&mut Self)) {
        let mut remark = Self::default();
        write(&mut remark);
        if !remark.blocks.is_empty() {
            self.push(DocumentBlock::Remark(remark.blocks));
        }
    }

    /// Removes all remarks if `quiet` is set.
    pub fn quiet(mut self, quiet: bool) -> Self {
        if quiet {
            self.blocks.retain_mut(DocumentBlock::retain_when_quiet);
        }
        self
    }

    /// Starts a document that is read on its own with the name of its landscape, if it has one.
    pub fn in_landscape(mut self, sources: &Sources) -> Self {
        for name in sources.deployment().landscapes.iter().rev() {
            let text = StyledText::new(format!("Landscape {name}"), TextStyle::BOLD);
            self.blocks.splice(0..0, [DocumentBlock::Flow(vec![text]), DocumentBlock::Blank]);
        }
        self
    }

    /// Returns a copy of the first block.
    pub fn headline(&self) -> Self {
        Self { blocks: self.blocks.iter().take(1).cloned().collect() }
    }

    pub fn blank(&mut self) {
        self.push(DocumentBlock::Blank);
    }

    /// Adds a blank line, unless the document ends with one.
    pub(crate) fn separate(&mut self) {
        if !matches!(self.blocks.last(), Some(DocumentBlock::Blank)) {
            self.blank();
        }
    }

    pub fn heading(&mut self, text: impl AsRef<str>) {
        self.push(DocumentBlock::Heading(sanitize::escape_line(text.as_ref()).into_owned()));
    }

    /// Adds a line that wraps with a hanging indent.
    pub fn line(&mut self, spans: impl IntoIterator<Item = impl Into<StyledText>>) {
        self.push(DocumentBlock::Line(spans.into_iter().map(Into::into).collect()));
    }

    /// Adds wrapped text with mixed styles.
    pub fn flow(&mut self, spans: Vec<StyledText>) {
        self.push(DocumentBlock::Flow(spans));
    }

    /// Adds an indented paragraph. Long words overflow.
    pub fn paragraph(&mut self, indent: usize, text: impl Into<StyledText>) {
        self.push(DocumentBlock::Paragraph(Paragraph::new(indent, text)));
    }

    /// Adds a paragraph that starts with `lead`, and whose further lines are indented two columns
    /// more.
    pub(crate) fn hanging_paragraph(
        &mut self,
        indent: usize,
        lead: Vec<StyledText>,
        text: impl Into<StyledText>,
    ) {
        self.push(DocumentBlock::Paragraph(Paragraph {
            lead,
            rest: indent + 2,
            ..Paragraph::new(indent, text)
        }));
    }

    /// Adds an indented paragraph. Long words are split.
    pub fn wrapped(&mut self, indent: usize, text: impl Into<StyledText>) {
        self.push(DocumentBlock::Paragraph(Paragraph {
            breaks: true,
            ..Paragraph::new(indent, text)
        }));
    }

    /// Adds the blocks that the closure writes as one list item.
    pub(crate) fn item(&mut self, marker: ListMarker, write: impl FnOnce(&mut Self)) {
        let mut item = Self::default();
        write(&mut item);
        self.blocks.extend(item.blocks.into_iter().enumerate().map(|(index, block)| {
            let marker = if index == 0 { marker } else { ListMarker::Below };
            DocumentBlock::Item(marker, Box::new(block))
        }));
    }

    /// Adds a definition list, unless it is empty.
    pub fn list(&mut self, entries: impl IntoIterator<Item = DefinitionEntry>) {
        let entries: Vec<DefinitionEntry> = entries.into_iter().collect();
        if !entries.is_empty() {
            self.push(DocumentBlock::List(entries));
        }
    }

    /// Renders the document for a terminal.
    pub fn text(&self, options: TerminalOptions) -> String {
        runner_commands::escape_runner_commands(terminal::render_blocks(&self.blocks, options))
    }

    pub fn markdown(&self) -> String {
        markdown::render_blocks(&self.blocks)
    }
}
