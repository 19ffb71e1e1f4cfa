//! Writes documents as HTML. Styling uses only classes, so the content security policy can forbid
//! inline styles.

use std::collections::BTreeMap;

use cpcap_base::sanitize::escape_prose;
use maud::{Markup, html};
use serde::Serialize;

use super::{
    Color, DefinitionEntry, Document, DocumentBlock, DocumentTable, Grid, GridRow, Paragraph,
    StyledText, TableCell, TextStyle,
};

/// The deepest indentation level with a CSS class.
const MAX_INDENT_LEVEL: usize = 4;

impl Document {
    /// Renders the document as the body of a page section.
    pub(crate) fn html(&self) -> Markup {
        render_blocks(&self.blocks)
    }
}

fn render_blocks(content: &[DocumentBlock]) -> Markup {
    html! { @for block in content { (render_block(block)) } }
}

fn render_block(content: &DocumentBlock) -> Markup {
    match content {
        DocumentBlock::Heading(text) => html! { h3 { (render_prose(text)) } },
        DocumentBlock::Line(spans) | DocumentBlock::Verbatim(spans) => {
            html! { p.line { @for span in spans { (self::render_span(span)) } } }
        }
        DocumentBlock::Flow(spans) => {
            html! { p { @for span in spans { (self::render_span(span)) } } }
        }
        DocumentBlock::Paragraph(content) => render_paragraph(content),
        DocumentBlock::List(entries) => html! {
            dl.list { @for entry in entries { (self::render_definition(entry)) } }
        },
        DocumentBlock::Table(content) => render_table(content),
        DocumentBlock::Item(_, content) => render_block(content),
        DocumentBlock::Grid(content) => render_grid(content),
        DocumentBlock::Remark(content) => html! { div.remark { (render_blocks(content)) } },
        DocumentBlock::Blank => html! {},
    }
}

fn render_paragraph(paragraph: &Paragraph) -> Markup {
    html! {
        p class=[indent_class(paragraph.first)] {
            @for span in &paragraph.lead { (self::render_span(span)) }
            (render_span(&paragraph.text))
        }
    }
}

/// Returns the CSS class for an indentation, if there is any.
fn indent_class(indent: usize) -> Option<String> {
    let level = (indent / 2).min(MAX_INDENT_LEVEL);
    (level > 0).then(|| format!("in{level}"))
}

fn render_definition(entry: &DefinitionEntry) -> Markup {
    html! {
        dt { @if entry.is_symbol { b.sign { (entry.term) } } @else { (entry.term) } }
        dd { (render_prose(&entry.text)) }
    }
}

fn render_table(source: &DocumentTable) -> Markup {
    html! {
        div.scroll tabindex="0" {
            table.plain {
                thead { tr { @for cell in &source.header { th scope="col" { (render_cell(cell)) } } } }
                tbody { @for row in &source.rows { (self::render_row(row)) } }
            }
        }
    }
}

fn render_row(cells: &[TableCell]) -> Markup {
    html! {
        tr {
            @for (index, cell) in cells.iter().enumerate() {
                @if index == 0 {
                    th scope="row" class=[style_classes(cell.style)] { (render_cell(cell)) }
                } @else {
                    td class=[style_classes(cell.style)] { (render_cell(cell)) }
                }
            }
        }
    }
}

fn render_cell(cell: &TableCell) -> Markup {
    html! {
        @for (index, line) in cell.lines.lines().enumerate() {
            @if index > 0 { br; }
            (render_unbroken(line))
        }
    }
}

/// Renders text without line breaks at the hyphens of short numeric words, such as dates.
fn render_unbroken(text: &str) -> Markup {
    const MAX_WORD_LENGTH: usize = 24;

    let is_unbroken = |word: &str| {
        word.len() <= MAX_WORD_LENGTH
            && word.contains('-')
            && word.trim_start_matches('(').starts_with(|first: char| first.is_ascii_digit())
    };
    if text.contains('`') || !text.split(' ').any(is_unbroken) {
        return render_prose(text);
    }
    html! {
        @for (index, word) in text.split(' ').enumerate() {
            @if index > 0 { " " }
            @if is_unbroken(word) { span.time { (word) } } @else { (word) }
        }
    }
}

fn render_grid(grid: &Grid) -> Markup {
    let shown: Vec<usize> =
        (0..grid.heading.len()).filter(|column| grid.is_shown(*column)).collect();
    html! {
        div.scroll tabindex="0" {
            table.plain {
                thead { tr { @for index in &shown { th scope="col" { (grid.heading[*index]) } } } }
                tbody {
                    @for row in &grid.rows {
                        @match row {
                            GridRow::Cells(cells) => tr {
                                @for index in &shown { td { (render_span(&cells[*index])) } }
                            },
                            GridRow::Between(between) => tr.between {
                                td colspan=(shown.len()) { (render_block(between)) }
                            },
                        }
                    }
                }
            }
        }
    }
}

fn render_span(styled: &StyledText) -> Markup {
    match style_classes(styled.style) {
        Some(class) => html! { span class=(class) { (render_unbroken(&styled.text)) } },
        None => render_unbroken(&styled.text),
    }
}

/// Renders text, turning backtick spans into `<code>`.
pub(crate) fn render_prose(text: &str) -> Markup {
    let code = super::markdown::find_code_spans(text);
    let starts = std::iter::once(0).chain(code.iter().map(|code| code.end));
    let plain = starts.zip(code.iter().map(|code| code.start));
    html! {
        @for (plain, code) in plain.map(|(start, end)| &text[start..end]).zip(&code) {
            (plain) code { (text[code.start + 1..code.end - 1]) }
        }
        (text[code.last().map_or(0, |code| code.end)..])
    }
}

/// Renders untrusted text on one line, turning backtick spans into `<code>`.
pub(crate) fn render_message(text: &str) -> Markup {
    render_prose(&escape_prose(text))
}

/// Returns the CSS classes for a style, or `None` for plain text.
fn style_classes(style: TextStyle) -> Option<String> {
    let color = style.color.map(|color| match color {
        Color::Red => "red",
        Color::Green => "green",
        Color::Yellow => "yellow",
        Color::Cyan => "cyan",
        Color::Grey => "grey",
    });
    let emphasis = [(style.bold, "bold"), (style.dimmed, "dim"), (style.underlined, "under")];
    let emphasis = emphasis.iter().filter(|(set, _)| *set).map(|(_, name)| *name);
    let classes: Vec<&str> = color.into_iter().chain(emphasis).collect();
    (!classes.is_empty()).then(|| classes.join(" "))
}

/// Interns the strings, table rows and blocks of many documents, to keep embedded data small.
#[derive(Debug, Default, Serialize)]
pub(crate) struct DocumentInterner {
    texts: ValueInterner<InternedText>,
    lines: ValueInterner<Vec<usize>>,
    blocks: ValueInterner<InternedBlock>,
    documents: ValueInterner<Vec<usize>>,
}

/// A string with optional CSS classes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(untagged)]
enum InternedText {
    Plain(String),
    Styled(String, String),
}

/// A block that refers to interned strings and rows by index.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
enum InternedBlock {
    /// The indentation level and the strings.
    #[serde(rename = "p")]
    Paragraph(usize, Vec<usize>),
    /// The rows, starting with the header.
    #[serde(rename = "t")]
    Table(Vec<usize>),
}

/// Assigns an index to each distinct value.
#[derive(Debug, Serialize)]
#[serde(transparent)]
pub(crate) struct ValueInterner<T> {
    pub values: Vec<T>,
    #[serde(skip)]
    indexes: BTreeMap<T, usize>,
}

impl<T> Default for ValueInterner<T> {
    fn default() -> Self {
        Self { values: Vec::new(), indexes: BTreeMap::new() }
    }
}

impl<T: Clone + Ord> ValueInterner<T> {
    pub(crate) fn add(&mut self, value: T) -> usize {
        if let Some(index) = self.indexes.get(&value) {
            return *index;
        }
        self.indexes.insert(value.clone(), self.values.len());
        self.values.push(value);
        self.values.len() - 1
    }
}

impl DocumentInterner {
    /// Interns a document and returns its index.
    pub(crate) fn add(&mut self, document: &Document) -> usize {
        let parts = self.intern_blocks(&document.blocks);
        self.documents.add(parts)
    }

    /// Interns a span and returns its index.
    pub(crate) fn intern_span(&mut self, span: &StyledText) -> usize {
        self.intern_text(&span.text, span.style)
    }

    fn intern_blocks(&mut self, blocks: &[DocumentBlock]) -> Vec<usize> {
        blocks.iter().flat_map(|block| self.intern_block(block)).collect()
    }

    fn intern_block(&mut self, block: &DocumentBlock) -> Vec<usize> {
        let part = match block {
            DocumentBlock::Paragraph(content) => {
                let spans = content.lead.iter().chain([&content.text]);
                let spans = spans.map(|span| self.intern_span(span));
                InternedBlock::Paragraph((content.first / 2).min(MAX_INDENT_LEVEL), spans.collect())
            }
            DocumentBlock::Line(spans)
            | DocumentBlock::Verbatim(spans)
            | DocumentBlock::Flow(spans) => {
                let spans = spans.iter().map(|span| self.intern_span(span));
                InternedBlock::Paragraph(0, spans.collect())
            }
            DocumentBlock::Heading(text) => {
                InternedBlock::Paragraph(0, vec![self.intern_text(text, TextStyle::BOLD)])
            }
            DocumentBlock::Table(content) => {
                let rows = std::iter::once(&content.header).chain(&content.rows);
                let rows = rows.map(|row| {
                    let cells = row.iter().map(|cell| self.intern_text(&cell.lines, cell.style));
                    let cells = cells.collect();
                    self.lines.add(cells)
                });
                InternedBlock::Table(rows.collect())
            }
            DocumentBlock::Item(_, content) => return self.intern_block(content),
            DocumentBlock::List(entries) => {
                let blocks = entries.iter().map(|entry| {
                    let term = self.intern_text(&entry.term, TextStyle::BOLD);
                    let text = self.intern_text(&format!(" {}", entry.text), TextStyle::PLAIN);
                    let paragraph = InternedBlock::Paragraph(0, vec![term, text]);
                    self.blocks.add(paragraph)
                });
                return blocks.collect();
            }
            DocumentBlock::Grid(content) => return self.intern_grid(content),
            DocumentBlock::Remark(content) => return self.intern_blocks(content),
            DocumentBlock::Blank => return Vec::new(),
        };
        vec![self.blocks.add(part)]
    }

    /// Interns a grid as several tables, split at the blocks between its rows.
    fn intern_grid(&mut self, grid: &Grid) -> Vec<usize> {
        let heading: Vec<usize> =
            grid.heading.iter().map(|text| self.intern_text(text, TextStyle::default())).collect();
        let heading = self.lines.add(heading);
        let mut parts = Vec::new();
        let mut rows = vec![heading];
        for row in &grid.rows {
            match row {
                GridRow::Cells(cells) => {
                    let cells = cells.iter().map(|cell| self.intern_span(cell)).collect();
                    rows.push(self.lines.add(cells));
                }
                GridRow::Between(between) => {
                    if rows.len() > 1 {
                        let rows = std::mem::replace(&mut rows, vec![heading]);
                        parts.push(self.blocks.add(InternedBlock::Table(rows)));
                    }
                    parts.extend(self.intern_block(between));
                }
            }
        }
        if rows.len() > 1 {
            parts.push(self.blocks.add(InternedBlock::Table(rows)));
        }
        parts
    }

    fn intern_text(&mut self, text: &str, style: TextStyle) -> usize {
        let text = text.to_owned();
        self.texts.add(match style_classes(style) {
            Some(class) => InternedText::Styled(text, class),
            None => InternedText::Plain(text),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_block_is_shared_with_all_its_texts() {
        let mut document = Document::default();
        document.list([DefinitionEntry::name("term", "meaning")]);
        document.blocks.push(DocumentBlock::Heading("heading".into()));
        document.blocks.push(DocumentBlock::Remark(vec![DocumentBlock::Flow(vec![
            StyledText::new("remark", TextStyle::default()),
        ])]));
        let cell = |text: &str| StyledText::new(text, TextStyle::default());
        document.blocks.push(DocumentBlock::Grid(Grid {
            heading: &["column"],
            optional: &[],
            names: 0,
            folds: false,
            indent: 0,
            rows: vec![
                GridRow::Cells(vec![cell("first")]),
                GridRow::Between(DocumentBlock::Line(vec![cell("between")])),
                GridRow::Cells(vec![cell("second")]),
            ],
        }));
        let mut shared = DocumentInterner::default();
        shared.add(&document);
        let data = serde_json::to_value(shared).unwrap();
        let texts = data["texts"].to_string();
        for text in ["term", "meaning", "heading", "remark", "column", "first", "between", "second"]
        {
            assert!(texts.contains(text), "{text}: {data}");
        }
        // The grid becomes three blocks: a table, the note and another table.
        assert_eq!(data["documents"][0].as_array().unwrap().len(), 6, "{data}");
    }
}
