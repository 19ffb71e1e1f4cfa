//! Reads CSV as spreadsheets, PowerShell and the clouds' CLIs save it, for machine catalogs and
//! image lists.

pub mod numbers;

use std::cmp::Reverse;

const DELIMITERS: [u8; 4] = *b",;\t|";
/// The headings have to be among this many rows, apart from comments, and within this many bytes.
const MAX_LEADING_ROWS: usize = 20;
const MAX_LEADING_BYTES: usize = 256 << 10;
/// An added last line. The reader accepts an unclosed quote, which then swallows this line.
const END_MARKER: &str = "end";

/// A row that has a value. Its cells are trimmed, and any white space within them is one space.
pub struct Row {
    pub line: u32,
    pub cells: Vec<String>,
}

pub struct Spreadsheet {
    /// The prepared text, with the [`END_MARKER`].
    text: String,
    delimiter: u8,
    pub headings: Row,
    /// Whether there is text above the headings.
    pub has_title: bool,
}

#[derive(Clone, Copy, Debug)]
pub enum RowError {
    UnclosedQuote { line: u32 },
    TooManyCells { line: u32, count: usize },
}

impl Spreadsheet {
    /// Finds the row, and the delimiter, for which `count_known` recognizes the most headings.
    pub fn open(text: &str, count_known: impl Fn(&[String]) -> usize) -> Option<Self> {
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n");
        // Each of several joined files can have a byte order mark.
        let text = text.replace("\n\u{feff}", "\n");
        let head = (0..=MAX_LEADING_BYTES.min(text.len())).rev().find_map(|end| text.get(..end))?;
        let mut candidates = Vec::new();
        for delimiter in DELIMITERS {
            let head = remove_padding(head, delimiter);
            let mut remaining = MAX_LEADING_ROWS;
            let mut has_title = false;
            for (line, record) in read_records(&head, delimiter) {
                let cells: Vec<String> = record.iter().map(normalize_cell).collect();
                let is_comment = cells[0].starts_with('#') && cells[0] != "#";
                // Excel reads an initial `sep=;` line as the delimiter.
                let is_title = !cells[0].starts_with("sep=");
                let known = count_known(&cells);
                if known > 0 {
                    let filled = cells.iter().filter(|cell| !cell.is_empty()).count();
                    let rank = (is_comment, Reverse(known), Reverse(filled), line);
                    candidates.push((rank, delimiter, Row { line, cells }, has_title));
                }
                has_title |= is_title;
                remaining -= usize::from(!is_comment);
                if remaining == 0 {
                    break;
                }
            }
        }
        let (_, delimiter, headings, has_title) =
            candidates.into_iter().min_by_key(|(rank, ..)| *rank)?;
        let text = format!("{}\n{END_MARKER}", remove_padding(&text, delimiter));
        Some(Self { text, delimiter, headings, has_title })
    }

    /// Returns the rows below the headings. None has more cells than there are headings.
    pub fn rows(&self) -> impl Iterator<Item = Result<Row, RowError>> {
        let width = self.headings.cells.len();
        let mut records = read_records(&self.text, self.delimiter).peekable();
        std::iter::from_fn(move || {
            loop {
                let (line, record) = records.next()?;
                if records.peek().is_none() {
                    let is_marker = record.len() == 1 && &record[0] == END_MARKER;
                    return (!is_marker).then_some(Err(RowError::UnclosedQuote { line }));
                }
                if line <= self.headings.line {
                    continue;
                }
                if !record.iter().skip(width).all(is_blank) {
                    return Some(Err(RowError::TooManyCells { line, count: record.len() }));
                }
                let cells: Vec<String> = record.iter().take(width).map(normalize_cell).collect();
                // Joined files repeat the headings.
                if cells != self.headings.cells {
                    return Some(Ok(Row { line, cells }));
                }
            }
        })
    }
}

/// Returns the records that have a value, with their lines. `text` has Unix line endings.
fn read_records(text: &str, delimiter: u8) -> impl Iterator<Item = (u32, csv::StringRecord)> {
    let reader = csv::ReaderBuilder::new()
        .delimiter(delimiter)
        .has_headers(false)
        .flexible(true)
        .from_reader(text.as_bytes());
    let locate = |record: csv::StringRecord| {
        // A position includes the empty lines before its record.
        let position = record.position()?;
        let rest = text.get(usize::try_from(position.byte()).ok()?..)?;
        let empty_lines = rest.bytes().take_while(|byte| *byte == b'\n').count() as u64;
        Some((u32::try_from(position.line() + empty_lines).ok()?, record))
    };
    // A flexible reader of valid UTF-8 in memory cannot fail.
    let records = reader.into_records().flatten();
    records
        .filter(|record| !is_blank(record.as_slice()) && !is_ruler(record.as_slice()))
        .filter_map(locate)
}

fn is_blank(text: &str) -> bool {
    text.trim().is_empty()
}

/// Whether a line only draws the border of a table.
fn is_ruler(text: &str) -> bool {
    text.contains("---") && text.chars().all(|character| "-+:| ".contains(character))
}

fn normalize_cell(cell: &str) -> String {
    cell.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Removes the white space before an opening quote, which the reader would otherwise take for text.
fn remove_padding(text: &str, delimiter: u8) -> String {
    let unpad =
        |part| Some(str::trim_start(part)).filter(|rest| rest.starts_with('"')).unwrap_or(part);
    text.split_inclusive([char::from(delimiter), '\n']).map(unpad).collect()
}
