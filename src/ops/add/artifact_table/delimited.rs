//! Reads the rows of an image list from CSV, as spreadsheets export it.

use std::cmp::Reverse;

use super::{ArtifactError, ArtifactTable, MAX_ROWS};
use crate::gardener::capability::ARCHITECTURE;
use crate::gardener::provider;

const DELIMITERS: [u8; 4] = *b",;\t|";
/// The header has to be among this many records.
const MAX_LEADING_RECORDS: usize = 20;
/// An added last line. The reader accepts an unclosed quote, which then swallows this line.
const END_MARKER: &str = "end";

struct Record {
    line: u32,
    cells: Vec<String>,
}

pub(super) struct Header {
    delimiter: u8,
    record: Record,
}

fn is_column_name(cell: &str) -> bool {
    let fields = provider::ALL
        .iter()
        .flat_map(|provider| provider.fields.references.iter().chain(&provider.fields.in_region));
    fields.chain(&["region", "profile", ARCHITECTURE]).any(|name| name.eq_ignore_ascii_case(cell))
}

/// Returns up to `limit` records that have a value. `text` has Unix line endings.
fn read_records(text: &str, delimiter: u8, limit: usize) -> Vec<Record> {
    let text = remove_padding(text, char::from(delimiter));
    let mut reader = csv::ReaderBuilder::new()
        .delimiter(delimiter)
        .has_headers(false)
        .flexible(true)
        .trim(csv::Trim::All)
        .from_reader(text.as_bytes());
    let convert = |record: csv::StringRecord| {
        // A position includes the empty lines before its record.
        let position = record.position()?;
        let rest = text.get(usize::try_from(position.byte()).ok()?..)?;
        let empty_lines = rest.bytes().take_while(|byte| *byte == b'\n').count() as u64;
        let line = u32::try_from(position.line() + empty_lines).ok()?;
        Some(Record { line, cells: record.iter().map(str::to_owned).collect() })
    };
    // A flexible reader of valid UTF-8 in memory cannot fail.
    reader
        .records()
        .flatten()
        .filter(|record| !record.as_slice().is_empty())
        .filter_map(convert)
        .take(limit)
        .collect()
}

/// Removes the spaces before an opening quote, which the reader would otherwise take for text.
fn remove_padding(text: &str, delimiter: char) -> String {
    let unpad = |part| {
        Some(str::trim_start_matches(part, ' '))
            .filter(|rest| rest.starts_with('"'))
            .unwrap_or(part)
    };
    text.split_inclusive([delimiter, '\n']).map(unpad).collect()
}

/// Finds the record, and the delimiter, with the most known column names.
pub(super) fn find_header(text: &str) -> Option<Header> {
    let count =
        |header: &Header| header.record.cells.iter().filter(|cell| is_column_name(cell)).count();
    DELIMITERS
        .into_iter()
        .flat_map(|delimiter| {
            read_records(text, delimiter, MAX_LEADING_RECORDS)
                .into_iter()
                .map(move |record| Header { delimiter, record })
        })
        .filter(|header| count(header) > 0)
        .min_by_key(|header| (Reverse(count(header)), header.record.line))
}

impl ArtifactTable {
    pub(super) fn parse_csv(&mut self, text: &str, header: &Header) -> Result<(), ArtifactError> {
        let mut records =
            read_records(&format!("{text}\n{END_MARKER}"), header.delimiter, MAX_ROWS + 1);
        if records.len() > MAX_ROWS {
            return Err(self.report_excess(&format!("{MAX_ROWS} rows")));
        }
        if let Some(last) = records.pop().filter(|last| last.cells != [END_MARKER]) {
            return Err(self.error(Some(last.line), "unclosed quote"));
        }
        let Record { line: header_line, cells: names } = &header.record;
        // Excel reads an initial `sep=;` line as the delimiter.
        if records
            .iter()
            .any(|record| record.line < *header_line && !record.cells[0].starts_with("sep="))
        {
            self.notes.push(format!(
                "{}: skipped the text above the header on line {header_line}",
                self.file
            ));
        }
        for Record { line, cells } in
            records.into_iter().filter(|record| record.line > *header_line)
        {
            if cells.iter().skip(names.len()).any(|cell| !cell.is_empty()) {
                return Err(self.error(Some(line), "the row has more cells than the header"));
            }
            self.push_row(line, names.iter().cloned().zip(cells).collect());
        }
        Ok(())
    }
}
