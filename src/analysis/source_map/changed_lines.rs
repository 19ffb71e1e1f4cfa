//! The lines of a file that a change edits.

use std::ops::Range;

use similar::ChangeTag;

use crate::base::line_diff::diff_lines;
use crate::base::source::{FileChange, FileId, Source, Sources, Span};

/// Lines of one revision of a file, and those that replace them in the other. Lines count from 0.
#[derive(Clone, Debug)]
struct Hunk {
    own: Range<usize>,
    other: Range<usize>,
}

pub(super) struct ChangedLines<'s> {
    source: &'s Source,
    hunks: Vec<Hunk>,
}

impl<'s> ChangedLines<'s> {
    pub(super) fn new(sources: &'s Sources, file: FileId) -> Self {
        let source = sources.get(file);
        let hunks = match sources.change_of(file) {
            None => Vec::new(),
            Some(FileChange::Added | FileChange::Removed) => {
                vec![Hunk { own: 0..count_lines(source), other: 0..0 }]
            }
            Some(FileChange::After { old }) => {
                find_hunks(sources.get(old), source, ChangeTag::Insert)
            }
            Some(FileChange::Before { new }) => {
                find_hunks(source, sources.get(new), ChangeTag::Delete)
            }
        };
        Self { source, hunks }
    }

    /// Returns the first changed line in `span`, with its hunk.
    fn find(&self, span: Span) -> Option<(usize, &Hunk)> {
        if self.hunks.is_empty() {
            return None;
        }
        let first = self.source.line_index(span.start);
        let last = self.source.line_index(span.end.saturating_sub(1)).max(first);
        let following = &self.hunks[self.hunks.partition_point(|hunk| hunk.own.end <= first)..];
        let mut overlapping = following.iter().take_while(|hunk| hunk.own.start <= last);
        let hunk = overlapping.find(|hunk| !hunk.own.is_empty())?;
        Some((hunk.own.start.max(first), hunk))
    }

    pub(super) fn touches(&self, span: Span) -> bool {
        self.find(span).is_some()
    }

    pub(super) fn follows_deletion(&self, span: Span) -> bool {
        let line = self.source.line_index(span.start);
        let last = count_lines(self.source) - 1;
        let mut deletions = self.hunks.iter().filter(|hunk| hunk.own.len() < hunk.other.len());
        deletions.any(|hunk| hunk.own.end.min(last) == line)
    }

    /// Narrows a value of several lines, such as a certificate, to its first changed line.
    pub(super) fn narrow(&self, span: Span) -> Span {
        match self.find(span) {
            Some((line, _)) if line > self.source.line_index(span.start) => {
                line_content(self.source, line)
            }
            _ => span,
        }
    }

    /// Returns the line of `other` that takes the place of a changed span.
    pub(super) fn find_replacement(&self, span: Span, other: &Source) -> Option<Span> {
        let (line, hunk) = self.find(span)?;
        let offset = (line - hunk.own.start).min(hunk.other.len());
        Some(line_content(other, hunk.other.start + offset))
    }

    /// The changed lines, and the line after each deletion. Comments and blank lines are left out.
    pub(super) fn lines(&self) -> impl Iterator<Item = Span> {
        self.hunks.iter().flat_map(move |hunk| {
            let lines = hunk.own.start..hunk.own.end.max(hunk.own.start + 1);
            let spans = lines.map(|line| line_content(self.source, line));
            spans.filter(|span| {
                hunk.own.is_empty()
                    || !span.is_empty() && !self.source.slice(*span).starts_with('#')
            })
        })
    }
}

/// `own` is the tag of the lines that only the file in question has.
fn find_hunks(old: &Source, new: &Source, own: ChangeTag) -> Vec<Hunk> {
    let lines = diff_lines(&list_lines(old), &list_lines(new));
    let mut own_line = 0;
    let mut other_line = 0;
    let mut hunks = Vec::new();
    let is_equal = |line: &(ChangeTag, &str)| line.0 == ChangeTag::Equal;
    for run in lines.chunk_by(|left, right| is_equal(left) == is_equal(right)) {
        if is_equal(&run[0]) {
            own_line += run.len();
            other_line += run.len();
            continue;
        }
        let count = run.iter().filter(|line| line.0 == own).count();
        let hunk = Hunk {
            own: own_line..own_line + count,
            other: other_line..other_line + run.len() - count,
        };
        own_line = hunk.own.end;
        other_line = hunk.other.end;
        hunks.push(hunk);
    }
    hunks
}

fn count_lines(source: &Source) -> usize {
    source.line_index(Span::at(source.text().len().saturating_sub(1)).start) + 1
}

fn list_lines(source: &Source) -> Vec<&str> {
    let lines = 0..count_lines(source);
    lines.map(|line| source.slice(source.line_span(line))).collect()
}

/// A line without its indentation. Past the end of the file, this is the last line.
fn line_content(source: &Source, line: usize) -> Span {
    let span = source.line_span(line.min(count_lines(source) - 1));
    let length = source.slice(span).trim_start().len();
    Span::new(span.range().end - length, span.range().end)
}
