//! Finds the values in a line that there is no reason to show, unless a finding marks them.

use std::cell::{OnceCell, RefCell};
use std::collections::{HashMap, HashSet};
use std::ops::Range;

use super::forms::{find_generated_words, is_harmless};
use super::known_fields::{is_known_field, is_misplaced_field, is_typed_field};
use super::line_values::{LineValue, SplitLine, list_pointer_keys, measure_column};
use super::template_code::list_code;
use crate::model::object::GROUP;
use crate::source::Source;

const SEPARATOR: &[u8] = b"\n---";
/// The `path` of a JSON patch operation is at most this many lines after its `value`.
const POINTER_REACH: usize = 40;

/// What a file says about all of its values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileKind {
    /// cpcap knows all of its fields or columns.
    Known,
    /// It has a Gardener object.
    Manifest,
    /// Values, a patch or any other object.
    Other,
    /// Any value may be the data of a Secret.
    Confidential,
}

impl Source {
    #[doc(hidden)]
    pub fn classify_for_excerpts(&self) -> FileKind {
        let is_table = [".csv", ".tsv"].iter().any(|ending| self.name().ends_with(ending));
        if self.is_confidential && !self.is_chart_template {
            FileKind::Confidential
        } else if is_table {
            FileKind::Known
        } else if mentions_gardener(self.text()) {
            FileKind::Manifest
        } else {
            FileKind::Other
        }
    }
}

fn mentions_gardener(text: &str) -> bool {
    memchr::memmem::find(text.as_bytes(), GROUP.as_bytes()).is_some()
}

/// Lists the ranges to hide in `text[line]`, which has no line break.
pub fn find_unknown_values(text: &str, line: Range<usize>, kind: FileKind) -> Vec<Range<usize>> {
    UnknownValueFinder::new(text, kind).find(line)
}

/// Like [`find_unknown_values`], for many lines of one text.
pub(super) struct UnknownValueFinder<'t> {
    text: &'t str,
    kind: FileKind,
    /// For each column, the starts of the lines that the last search for an enclosing key passed.
    /// Without it, each entry of a long list would pass all earlier ones.
    searches: RefCell<HashMap<usize, Range<usize>>>,
}

impl<'t> UnknownValueFinder<'t> {
    pub(super) fn new(text: &'t str, kind: FileKind) -> Self {
        Self { text, kind, searches: RefCell::default() }
    }

    pub(super) fn find(&self, line: Range<usize>) -> Vec<Range<usize>> {
        let Self { text, kind, .. } = *self;
        let content = text.get(line.clone()).unwrap_or_default();
        if kind == FileKind::Known || content.starts_with("---") {
            return Vec::new();
        }
        let split = SplitLine::new(content);
        let reader = LineReader {
            finder: self,
            text,
            line: line.clone(),
            split: &split,
            kind,
            anchors: OnceCell::new(),
        };
        let hidden = split.values.iter().filter(|value| !reader.is_shown(value));
        let mut ranges: Vec<_> = hidden.map(|value| value.range.clone()).collect();
        let comment = &content[split.comment..];
        let words = comment.trim_start_matches(['#', ' ']);
        let start = content.len() - words.len();
        // A suppression is no value.
        if !words.starts_with("cpcap") && (!ranges.is_empty() || reader.hides_comment(words)) {
            ranges.push(start..content.len());
        } else if kind == FileKind::Other {
            ranges.extend(
                find_generated_words(words).map(|word| start + word.start..start + word.end),
            );
        }
        let ranges = subtract_ranges(ranges, &list_code(content));
        let ranges = ranges.into_iter().filter(|range| {
            content.get(range.clone()).is_none_or(|part| part.contains(char::is_alphanumeric))
        });
        ranges.map(|range| line.start + range.start..line.start + range.end).collect()
    }

    /// Returns the nearest line above `start` that has a key left of `column`, with its start.
    fn find_enclosing_line(&self, start: usize, column: usize) -> Option<(usize, SplitLine<'t>)> {
        let mut searches = self.searches.borrow_mut();
        let passed = searches.entry(column).or_default();
        let mut end = start;
        let found = loop {
            if passed.contains(&end) {
                end = passed.start;
            }
            let Some(length) = end.checked_sub(1) else { break None };
            let above = &self.text[..length];
            let next = memchr::memrchr(b'\n', above.as_bytes()).map_or(0, |offset| offset + 1);
            let line = above[next..].trim_end();
            if measure_column(line) < column
                && let split = SplitLine::new(line)
                && split.key.is_some()
            {
                break Some((next, split));
            }
            end = next;
        };
        *passed = end..start + 1;
        found
    }
}

/// Removes the bytes in `removed` from `ranges`.
pub(super) fn subtract_ranges(
    mut ranges: Vec<Range<usize>>,
    removed: &[Range<usize>],
) -> Vec<Range<usize>> {
    for cut in removed {
        let split = |range: &Range<usize>| {
            [range.start..range.end.min(cut.start), range.start.max(cut.end)..range.end]
        };
        ranges = ranges.iter().flat_map(split).filter(|range| !range.is_empty()).collect();
    }
    ranges
}

struct LineReader<'t> {
    finder: &'t UnknownValueFinder<'t>,
    text: &'t str,
    line: Range<usize>,
    split: &'t SplitLine<'t>,
    kind: FileKind,
    /// The anchors up to this line.
    anchors: OnceCell<HashSet<&'t str>>,
}

fn list_anchors(text: &str) -> HashSet<&str> {
    text.split_whitespace().filter_map(|word| word.strip_prefix('&')).collect()
}

impl<'t> LineReader<'t> {
    fn is_shown(&self, value: &LineValue<'t>) -> bool {
        let content = self.text[self.line.clone()].get(value.range.clone()).unwrap_or_default();
        let is_header = matches!(value.keys[..], ["apiVersion" | "kind"]);
        if is_header || is_harmless(content) || self.is_alias(content) {
            return true;
        }
        if self.kind == FileKind::Confidential {
            return false;
        }
        if value.is_patch_value {
            return is_known_field(value.keys.iter().copied());
        }
        let inner = value.keys.len().saturating_sub(usize::from(self.split.key.is_some()));
        let enclosing = EnclosingKeys::new(self.finder, self.line.start, self.split);
        let mut keys = value.keys[..inner].iter().copied().chain(enclosing);
        if is_known_field(keys.clone()) {
            return true;
        }
        // Such a line of a manifest has probably lost its colon.
        let is_damaged = value.keys.is_empty() && !self.split.starts_item;
        self.kind == FileKind::Manifest
            && if is_damaged {
                keys.next().is_none_or(is_typed_field)
            } else {
                is_misplaced_field(keys)
            }
            && self.is_in_gardener_object()
    }

    /// A password may start with an asterisk too, but no anchor has its name.
    fn is_alias(&self, content: &str) -> bool {
        content.strip_prefix('*').is_some_and(|name| {
            self.anchors.get_or_init(|| list_anchors(&self.text[..self.line.end])).contains(name)
        })
    }

    fn is_in_gardener_object(&self) -> bool {
        let (above, below) = self.text.split_at(self.line.start);
        let start = memchr::memmem::rfind(above.as_bytes(), SEPARATOR).unwrap_or(0);
        let length = memchr::memmem::find(below.as_bytes(), SEPARATOR).unwrap_or(below.len());
        mentions_gardener(&self.text[start..above.len() + length])
    }

    /// Whether a comment is an unknown value that has been commented out.
    fn hides_comment(&self, words: &str) -> bool {
        match self.kind {
            FileKind::Confidential => true,
            FileKind::Known | FileKind::Manifest => false,
            FileKind::Other => SplitLine::new(words).values.iter().any(|value| {
                let content = words.get(value.range.clone()).unwrap_or_default();
                !value.keys.is_empty()
                    && !content.contains(' ')
                    && !is_harmless(content)
                    && !is_known_field(value.keys.iter().copied())
            }),
        }
    }
}

/// Yields the key of a line and those above it, by their indentation. It reads only as far as it is
/// asked to, because the key of a long list is far away.
#[derive(Clone)]
struct EnclosingKeys<'t> {
    finder: &'t UnknownValueFinder<'t>,
    /// The start of the line that was read last.
    start: usize,
    column: usize,
    /// The next keys, outermost first.
    pending: Vec<&'t str>,
}

impl<'t> EnclosingKeys<'t> {
    fn new(finder: &'t UnknownValueFinder<'t>, start: usize, line: &SplitLine<'t>) -> Self {
        let mut keys = Self { finder, start, column: line.column, pending: Vec::new() };
        if let Some(key) = line.key {
            keys.push(key);
        }
        keys
    }

    /// The `value` of a JSON patch operation has the keys of its `path`.
    fn push(&mut self, key: &'t str) {
        if key == "value"
            && let Some(pointer) = self.find_pointer()
        {
            self.pending.extend(list_pointer_keys(pointer));
            self.pending.reverse();
            self.start = 0;
        } else {
            self.pending.push(key);
        }
    }

    fn find_pointer(&self) -> Option<&'t str> {
        let mut below = self.finder.text[self.start..].lines();
        let own = below.next()?;
        let is_inside = |line: &&str| measure_column(line) >= self.column;
        let starts_item = |line: &str| {
            measure_column(line) == self.column && line.trim_start().starts_with(['-', '{'])
        };
        let mut lines = Vec::new();
        if !starts_item(own) {
            for line in self.finder.text[..self.start].lines().rev().take_while(is_inside) {
                lines.push(line);
                if starts_item(line) {
                    break;
                }
            }
        }
        lines.extend(
            below.take(POINTER_REACH).take_while(is_inside).take_while(|line| !starts_item(line)),
        );
        lines.into_iter().find_map(|line| {
            let split = SplitLine::new(line);
            let is_path = split.column == self.column && split.key == Some("path");
            let pointer = line.get(split.values.first()?.range.clone())?;
            (is_path && pointer.starts_with('/')).then_some(pointer)
        })
    }
}

impl<'t> Iterator for EnclosingKeys<'t> {
    type Item = &'t str;

    fn next(&mut self) -> Option<&'t str> {
        while self.pending.is_empty() && self.column > 0 {
            let (start, split) = self.finder.find_enclosing_line(self.start, self.column)?;
            self.start = start;
            self.column = split.column;
            self.push(split.key?);
        }
        self.pending.pop()
    }
}
