//! The lines of a file that a change edits.

use cpcap_base::line_diff::{Hunk, list_hunks};
use cpcap_base::source::{FileChange, FileId, Source, Sources, Span};

pub(super) struct ChangedLines<'s> {
    source: &'s Source,
    /// `new` has the lines of `source`, and `old` those of its other revision.
    hunks: Vec<Hunk>,
}

impl<'s> ChangedLines<'s> {
    pub(super) fn new(sources: &'s Sources, file: FileId) -> Self {
        let source = sources.get(file);
        let hunks = match sources.change_of(file) {
            None => Vec::new(),
            Some(FileChange::Added | FileChange::Removed) => {
                vec![Hunk { old: 0..0, new: 0..count_lines(source) }]
            }
            Some(FileChange::After { old }) => compare_sources(sources.get(old), source),
            Some(FileChange::Before { new }) => {
                let hunks = compare_sources(source, sources.get(new)).into_iter();
                hunks.map(|Hunk { old, new }| Hunk { old: new, new: old }).collect()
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
        let following = &self.hunks[self.hunks.partition_point(|hunk| hunk.new.end <= first)..];
        let mut overlapping = following.iter().take_while(|hunk| hunk.new.start <= last);
        let hunk = overlapping.find(|hunk| !hunk.new.is_empty())?;
        Some((hunk.new.start.max(first), hunk))
    }

    pub(super) fn touches(&self, span: Span) -> bool {
        self.find(span).is_some()
    }

    pub(super) fn follows_deletion(&self, span: Span) -> bool {
        let line = self.source.line_index(span.start);
        let last = count_lines(self.source) - 1;
        let mut deletions = self.hunks.iter().filter(|hunk| hunk.new.len() < hunk.old.len());
        deletions.any(|hunk| hunk.new.end.min(last) == line)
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
        let offset = (line - hunk.new.start).min(hunk.old.len());
        Some(line_content(other, hunk.old.start + offset))
    }

    /// The changed lines, and the line after each deletion. Comments and blank lines are left out.
    pub(super) fn lines(&self) -> impl Iterator<Item = Span> {
        self.hunks.iter().flat_map(move |hunk| {
            let lines = hunk.new.start..hunk.new.end.max(hunk.new.start + 1);
            let spans = lines.map(|line| line_content(self.source, line));
            spans.filter(|span| {
                hunk.new.is_empty()
                    || !span.is_empty() && !self.source.slice(*span).starts_with('#')
            })
        })
    }
}

pub fn compare_sources(old: &Source, new: &Source) -> Vec<Hunk> {
    list_hunks(&list_lines(old), &list_lines(new))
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
