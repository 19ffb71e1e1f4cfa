//! Fast parser: keys and values that are one unquoted word, as most are. They need no search for
//! comments, and no trimming.

use super::{FastParser, LONGEST_KEY};
use crate::short_strings::find_blank;
use crate::text::Span;
use crate::yaml::tree::Style;

impl FastParser<'_> {
    /// Returns the colon of a key that is one word.
    #[inline(always)]
    pub(super) fn find_word_key(&self, start: usize) -> Option<usize> {
        let colon = self.find_word_end(start)? - 1;
        (self.bytes[colon] == b':' && colon - start <= LONGEST_KEY).then_some(colon)
    }

    /// Parses a value that is one word and ends its line. Returns `false` for any other value.
    #[inline(always)]
    pub(super) fn word_value(&mut self, start: usize) -> bool {
        let Some(end) = self.find_word_end(start) else {
            return false;
        };
        let column = self.frames.last().map_or(0, |frame| frame.column);
        let next = self.skip_indentation(end + 1);
        let may_continue = next - (end + 1) > column || self.bytes.get(next) == Some(&b'\n');
        if may_continue || self.bytes[end] != b'\n' || self.bytes[end - 1] == b':' {
            return false;
        }
        self.push_word(start, end);
        self.offset = end + 1;
        true
    }

    #[inline(always)]
    pub(super) fn push_word(&mut self, start: usize, end: usize) {
        let id = self.tree.push_written(Style::Plain, Span::new(start, end));
        self.push(id);
    }

    /// Returns the offset of the blank after a word that starts with a letter or a digit.
    #[inline(always)]
    fn find_word_end(&self, start: usize) -> Option<usize> {
        let rest = self.rest(start);
        if !rest.first()?.is_ascii_alphanumeric() {
            return None;
        }
        Some(start + find_blank(rest)?)
    }
}
