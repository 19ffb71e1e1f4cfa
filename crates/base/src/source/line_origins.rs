//! Maps positions in a text that was cut from a larger file back to that file.

use std::ops::Range;

use crate::source::Span;

/// A one-based line and column, with its byte offset. Each saturates in a very large file.
#[derive(Clone, Copy, Debug)]
pub struct FilePosition {
    pub line: u32,
    pub column: u32,
    pub byte: u32,
}

impl FilePosition {
    pub const START: Self = Self { line: 1, column: 1, byte: 0 };
}

/// The original positions of a text that lacks some lines and some indentation.
#[derive(Clone, Debug, Default)]
pub struct LineOrigins {
    runs: Vec<Run>,
    /// The number of spaces that were removed after each line break.
    indents: Vec<u8>,
}

/// Text that is contiguous in the original file.
#[derive(Clone, Copy, Debug)]
struct Run {
    offset: u32,
    start: FilePosition,
    /// The index into `indents` of the run's first line break. `None` if the text was reformatted.
    first_indent: Option<u32>,
}

impl LineOrigins {
    /// Records that the text from `offset` on was at `start`.
    pub fn start_run(&mut self, offset: usize, start: FilePosition) {
        self.runs.push(Run {
            offset: Span::at(offset).start,
            start,
            first_indent: Some(Span::at(self.indents.len()).start),
        });
    }

    /// Like [`Self::start_run`], for reformatted text. All of it maps to `start`.
    pub fn start_reformatted_run(&mut self, offset: usize, start: FilePosition) {
        self.runs.push(Run { offset: Span::at(offset).start, start, first_indent: None });
    }

    /// Records the indentation that was removed from the next line of the current run.
    pub fn push_indent(&mut self, spaces: usize) {
        self.indents.push(u8::try_from(spaces).unwrap_or(u8::MAX));
    }

    /// Records that `range` of `text`, whose origins are `other`, was copied to `offset`.
    pub fn copy_run(&mut self, offset: usize, other: &Self, text: &str, range: Range<usize>) {
        let (start, first) = other.locate(text, range.start);
        self.start_run(offset, start);
        let lines = memchr::memchr_iter(b'\n', &text.as_bytes()[range]).count();
        self.indents.extend(other.indents.iter().skip(first).take(lines));
    }

    /// Records that the whole text of `other` was copied to `offset`.
    pub fn append(&mut self, offset: usize, other: &Self) {
        let offset = Span::at(offset).start;
        let indents = Span::at(self.indents.len()).start;
        self.runs.extend(other.runs.iter().map(|run| Run {
            offset: run.offset.saturating_add(offset),
            start: run.start,
            first_indent: run.first_indent.map(|first| first + indents),
        }));
        self.indents.extend_from_slice(&other.indents);
    }

    /// The original position of a byte of `text`.
    pub fn position(&self, text: &str, offset: usize) -> FilePosition {
        self.locate(text, offset).0
    }

    /// Also returns the index into `indents` of the next line break.
    fn locate(&self, text: &str, offset: usize) -> (FilePosition, usize) {
        let index = self.runs.partition_point(|run| run.offset as usize <= offset);
        let Some(run) = self.runs.get(index.saturating_sub(1)) else {
            return (FilePosition::START, 0);
        };
        let before = text.get(run.offset as usize..offset);
        let (Some(first), Some(before)) = (run.first_indent, before) else {
            return (run.start, 0);
        };
        let lines = memchr::memchr_iter(b'\n', before.as_bytes()).count();
        let next = first as usize + lines;
        let (first_column, line) = match before.rsplit_once('\n') {
            Some((_, line)) => {
                let indent = self.indents.get(next - 1).copied().unwrap_or_default();
                (u32::from(indent) + 1, line)
            }
            None => (run.start.column, before),
        };
        let removed = self.indents.iter().skip(first as usize).take(lines);
        let removed: usize = removed.map(|indent| usize::from(*indent)).sum();
        let position = FilePosition {
            byte: run.start.byte.saturating_add(Span::at(before.len() + removed).start),
            line: run.start.line.saturating_add(Span::at(lines).start),
            column: first_column.saturating_add(Span::at(line.chars().count()).start),
        };
        (position, next)
    }
}
