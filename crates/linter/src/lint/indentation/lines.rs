//! The indentation of a YAML document's lines, and the ways to change it.

use std::collections::HashSet;
use std::ops::Range;

use cpcap_base::finding::Edit;
use cpcap_base::source::Span;

use crate::lint::search_budget::Shift;

pub(super) const DASH: &str = "- ";

/// An excerpt keeps the list entries within this many lines of a suspect.
const CONTEXT_LINES: usize = 12;

/// A line that is neither blank nor a comment.
#[derive(Clone, Copy)]
pub(super) struct Line<'t> {
    /// The offset of the line in its file.
    pub start: usize,
    /// The text after the indentation.
    pub content: &'t str,
    /// The number of spaces before `content` in the file.
    written_indent: usize,
    /// That number after the shifts so far.
    pub indent: usize,
    /// Whether a dash has been added before `content`. It starts at `indent`.
    has_added_dash: bool,
}

impl<'t> Line<'t> {
    pub(super) fn has_dash(&self) -> bool {
        self.has_added_dash || self.content.starts_with(DASH)
    }

    /// The text after the dashes of list entries.
    pub(super) fn entry(&self) -> &'t str {
        let mut entry = self.content;
        while let Some(rest) = entry.strip_prefix(DASH) {
            entry = rest.trim_start_matches(' ');
        }
        entry
    }

    /// The number of bytes between the indentation and [`Self::entry`].
    pub(super) fn dash_width(&self) -> usize {
        self.content.len() - self.entry().len()
    }

    pub(super) fn column(&self) -> usize {
        let added = if self.has_added_dash { DASH.len() } else { 0 };
        self.indent + added + self.dash_width()
    }

    /// Returns the key of a line of the form `key: value`.
    pub(super) fn key(&self) -> Option<&'t str> {
        let entry = self.entry();
        let key = entry.split_once(": ").map(|(key, _)| key).or(entry.strip_suffix(':'))?;
        (!key.contains([' ', '\t', '{', '['])).then_some(key)
    }

    /// Whether the line starts an entry of a block map or list.
    pub(super) fn starts_entry(&self) -> bool {
        self.has_dash() || self.key().is_some()
    }

    /// The key in the file, or else the dash.
    pub(super) fn span(&self) -> Span {
        let content = self.start + self.written_indent;
        match self.key() {
            Some(key) => {
                let start = content + self.dash_width();
                Span::new(start, start + key.len())
            }
            None => Span::new(content, content + 1),
        }
    }

    /// The whole line in the file.
    pub(super) fn range(&self) -> Range<usize> {
        self.start..self.start + self.written_indent + self.content.len()
    }
}

/// The lines of one document.
#[derive(Clone)]
pub(super) struct Lines<'t>(Vec<Line<'t>>);

impl<'t> Lines<'t> {
    pub(super) fn new(text: &'t str, document: Span) -> Self {
        let mut lines = Vec::new();
        let mut start = document.range().start;
        for line in text[document.range()].split_inclusive('\n') {
            let content = line.trim_start_matches(' ');
            let indent = line.len() - content.len();
            let content = content.trim_end_matches([' ', '\r', '\n']);
            if !content.is_empty() && !content.starts_with('#') {
                lines.push(Line {
                    start,
                    content,
                    written_indent: indent,
                    indent,
                    has_added_dash: false,
                });
            }
            start += line.len();
        }
        Self(lines)
    }

    pub(super) fn get(&self, index: usize) -> Option<&Line<'t>> {
        self.0.get(index)
    }

    pub(super) fn has_key(&self, key: &str) -> bool {
        self.0.iter().any(|line| line.key() == Some(key))
    }

    /// Returns the index of the line at an offset in the file.
    pub(super) fn index_at(&self, offset: usize) -> usize {
        self.0.partition_point(|line| line.start <= offset).saturating_sub(1)
    }

    /// Whether a line starts the value of the key above it.
    pub(super) fn is_first_entry(&self, index: usize) -> bool {
        let above = index.checked_sub(1).and_then(|above| self.0.get(above));
        above.is_some_and(|above| {
            above.content.ends_with(':') && above.column() < self.0[index].indent
        })
    }

    /// Returns the text of the lines, and the offset at which the content of each starts.
    pub(super) fn render(&self) -> (String, Vec<usize>) {
        let mut text = String::new();
        let mut starts = Vec::with_capacity(self.0.len());
        for line in &self.0 {
            text.extend(std::iter::repeat_n(' ', line.indent));
            if line.has_added_dash {
                text.push_str(DASH);
            }
            starts.push(text.len());
            text.push_str(line.content);
            text.push('\n');
        }
        (text, starts)
    }

    /// Returns the document without the list entries that are far from all `suspects`, and the
    /// original index of each line. A list keeps its first and last entry, and those with an anchor.
    pub(super) fn excerpt(&self, suspects: &[usize]) -> (Self, Vec<usize>) {
        let mut kept = Vec::new();
        let mut index = 0;
        while index < self.0.len() {
            match self.find_inner_entry(index) {
                Some(entry) if !self.is_needed(&entry, suspects) => index = entry.end,
                _ => {
                    kept.push(index);
                    index += 1;
                }
            }
        }
        (Self(kept.iter().map(|index| self.0[*index]).collect()), kept)
    }

    /// Returns the list entry that starts at a line, if it is between two others.
    fn find_inner_entry(&self, index: usize) -> Option<Range<usize>> {
        let first = &self.0[index];
        if !first.has_dash() {
            return None;
        }
        let is_outside = |line: &Line<'_>| line.indent <= first.indent;
        let is_sibling = |line: &Line<'_>| line.indent == first.indent && line.has_dash();
        let previous = self.0[..index].iter().rposition(is_outside)?;
        let next = index + 1 + self.0[index + 1..].iter().position(is_outside)?;
        (is_sibling(&self.0[previous]) && is_sibling(&self.0[next])).then_some(index..next)
    }

    fn is_needed(&self, entry: &Range<usize>, suspects: &[usize]) -> bool {
        let context = entry.start.saturating_sub(CONTEXT_LINES)..entry.end + CONTEXT_LINES;
        suspects.iter().any(|suspect| context.contains(suspect))
            || self.0[entry.clone()].iter().any(|line| line.content.contains('&'))
    }

    /// Returns `None` if a line has too little indentation to remove.
    pub(super) fn shift(&self, shift: &Shift) -> Option<Self> {
        let mut shifted = self.clone();
        for line in &mut shifted.0[shift.lines.clone()] {
            line.indent = line.indent.checked_add_signed(shift.columns)?;
        }
        Some(shifted)
    }

    /// Gives a line another text. Its offsets in the file no longer apply.
    pub(super) fn replace(&mut self, index: usize, indent: usize, content: &'t str) {
        self.0[index] = Line { content, indent, ..self.0[index] };
    }

    pub(super) fn count_bytes(&self) -> usize {
        self.0.iter().map(|line| line.range().len()).sum()
    }

    /// Writes a dash in place of the last spaces before a key.
    pub(super) fn add_dash(&mut self, index: usize) {
        let line = &mut self.0[index];
        line.indent -= DASH.len();
        line.has_added_dash = true;
    }

    /// Returns the edits that make a shift in the file.
    pub(super) fn list_edits(&self, shift: &Shift) -> Vec<Edit> {
        let width = shift.columns.unsigned_abs();
        let edit = |line: &Line<'_>| {
            if shift.columns > 0 {
                Edit::new(Span::at(line.start), " ".repeat(width))
            } else {
                Edit::deletion(Span::new(line.start, line.start + width))
            }
        };
        self.0[shift.lines.clone()].iter().map(edit).collect()
    }

    /// Returns what may have been shifted together: the line, its field, and its list entry.
    pub(super) fn list_blocks(&self, index: usize) -> Vec<Range<usize>> {
        let first = &self.0[index];
        let below = || self.0[index + 1..].iter();
        let in_field = below().take_while(|line| line.column() > first.column()).count();
        let in_entry = below().take_while(|line| line.indent > first.indent).count();
        let mut blocks = Vec::new();
        for length in [0, in_field, in_entry] {
            let block = index..index + 1 + length;
            if !blocks.contains(&block) {
                blocks.push(block);
            }
        }
        blocks
    }

    /// Returns the lines of the keys and list entries around a line, innermost first.
    pub(super) fn list_enclosing(&self, index: usize) -> Vec<usize> {
        // The dashes of a list may be level with its key.
        let depth = |line: &Line<'_>| (line.indent, line.has_dash());
        let mut enclosing = Vec::new();
        let mut current = depth(&self.0[index]);
        for (position, line) in self.0[..index].iter().enumerate().rev() {
            if depth(line) < current {
                enclosing.push(position);
                current = depth(line);
            }
        }
        enclosing
    }

    /// Counts the different pairs of a key and the key that encloses it, with their distance.
    pub(super) fn count_nestings(&self) -> usize {
        let mut nestings = HashSet::new();
        let mut enclosing: Vec<&Line<'_>> = Vec::new();
        for line in &self.0 {
            enclosing.retain(|outer| outer.column() < line.column());
            let outer = enclosing.last();
            let distance = line.column() - outer.map_or(0, |outer| outer.column());
            nestings.insert((outer.and_then(|outer| outer.key()), line.key(), distance));
            enclosing.push(line);
        }
        nestings.len()
    }

    /// Counts the different ways in which values are indented below their keys. A consistent
    /// document has one for maps and one for lists.
    pub(super) fn count_styles(&self) -> usize {
        let mut styles = HashSet::new();
        for [key, value] in self.0.array_windows() {
            if key.content.ends_with(':') {
                styles.insert((value.has_dash(), value.indent.checked_sub(key.column())));
            }
        }
        styles.len()
    }
}
