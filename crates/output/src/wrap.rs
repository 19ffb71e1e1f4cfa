//! Word wrapping by terminal display width.

use cpcap_base::advice::COMMAND_START;
use unicode_width::UnicodeWidthStr;

/// Returns the display width in columns.
pub fn display_width(text: &str) -> usize {
    if text.is_ascii() { text.len() } else { text.width() }
}

/// Pads text with spaces to the given display width.
pub(crate) fn pad_to_width(text: &str, columns: usize) -> String {
    format!("{text}{}", " ".repeat(columns.saturating_sub(display_width(text))))
}

/// The characters after which a long word may break.
const PUNCTUATION: [char; 5] = ['-', '.', '_', ':', ','];
/// Words up to this width are split only as a last resort.
const MAX_UNBROKEN_WIDTH: usize = 24;

/// Returns the minimum width for wrapping at spaces, and inside long words after slashes or
/// punctuation. With `names`, punctuation is not a break point.
pub(crate) fn min_wrap_width(text: &str, names: bool) -> usize {
    let pieces = text.split(' ').flat_map(|word| {
        let is_long = |text: &str| display_width(text) > MAX_UNBROKEN_WIDTH;
        let parts: Vec<&str> =
            if is_long(word) { word.split_inclusive('/').collect() } else { vec![word] };
        parts.into_iter().flat_map(move |part| {
            if is_long(part) && !names {
                part.split_inclusive(PUNCTUATION).collect()
            } else {
                vec![part]
            }
        })
    });
    pieces.map(display_width).max().unwrap_or(0)
}

/// The treatment of a word that is longer than a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LongWordPolicy {
    /// Split it after slashes, then after other punctuation, then anywhere.
    Split,
    /// Put it on its own line and let it overflow.
    Overflow,
}

/// Wraps text to `first` columns on the first line and `rest` on the others. Only trailing spaces
/// are dropped.
pub fn wrap_text(text: &str, first: usize, rest: usize, long: LongWordPolicy) -> Vec<String> {
    let mut lines = LineWrapper {
        done: Vec::new(),
        line: String::new(),
        first: first.max(1),
        rest: rest.max(1),
        long,
    };
    for word in split_words(text) {
        if word.contains(COMMAND_START) {
            lines.add_whole(word);
            continue;
        }
        if long == LongWordPolicy::Overflow || display_width(word.trim_end()) <= lines.rest {
            lines.add(word);
            continue;
        }
        for part in word.split_inclusive('/') {
            if display_width(part.trim_end()) <= lines.rest {
                lines.add(part);
            } else {
                part.split_inclusive(PUNCTUATION).for_each(|piece| lines.add(piece));
            }
        }
    }
    if !lines.line.is_empty() || lines.done.is_empty() {
        lines.end();
    }
    lines.done
}

/// Splits text after each space, except within a command, which must stay on one line to be pasted.
pub(crate) fn split_words(mut text: &str) -> impl Iterator<Item = &str> {
    let find_word_end = |text: &str| text.find(' ').map_or(text.len(), |space| space + 1);
    std::iter::from_fn(move || {
        let mut end = find_word_end(text);
        if text[..end].ends_with(COMMAND_START)
            && let Some(closing) = text[end..].find('`')
        {
            end += closing + find_word_end(&text[end + closing..]);
        }
        let word;
        (word, text) = text.split_at(end);
        (!word.is_empty()).then_some(word)
    })
}

struct LineWrapper {
    done: Vec<String>,
    line: String,
    first: usize,
    rest: usize,
    long: LongWordPolicy,
}

impl LineWrapper {
    fn available(&self) -> usize {
        if self.done.is_empty() { self.first } else { self.rest }
    }

    fn make_room(&mut self, piece: &str) {
        if display_width(&self.line) + display_width(piece.trim_end()) > self.available()
            && !self.line.is_empty()
        {
            self.end();
        }
    }

    fn add_whole(&mut self, piece: &str) {
        self.make_room(piece);
        self.line.push_str(piece);
    }

    fn add(&mut self, piece: &str) {
        self.make_room(piece);
        // Only a piece that begins a line can be too long for it.
        let is_long = self.long == LongWordPolicy::Split
            && self.line.is_empty()
            && display_width(piece.trim_end()) > self.available();
        let mut rest = piece;
        while let Some((line, remainder)) = rest
            .split_at_checked(fitting_prefix_len(rest, self.available()))
            .filter(|(_, remainder)| is_long && !remainder.trim().is_empty())
        {
            self.line.push_str(line);
            self.end();
            rest = remainder;
        }
        self.line.push_str(rest);
    }

    fn end(&mut self) {
        let end = self.line.trim_end().len();
        self.line.truncate(end);
        self.done.push(std::mem::take(&mut self.line));
    }
}

/// Returns the byte length of the longest prefix that fits, which has at least one character.
fn fitting_prefix_len(text: &str, limit: usize) -> usize {
    let mut used = 0;
    for (offset, c) in text.char_indices() {
        used += display_width(c.encode_utf8(&mut [0; 4]));
        if used > limit && offset > 0 {
            return offset;
        }
    }
    text.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_break_at_blanks_and_slashes() {
        assert_eq!(
            wrap_text("m5.large, m5.xlarge, and more", 12, 12, LongWordPolicy::Split),
            ["m5.large,", "m5.xlarge,", "and more"]
        );
        assert_eq!(
            wrap_text("at 12:00, m5.xlarge", 9, 9, LongWordPolicy::Split),
            ["at 12:00,", "m5.xlarge"]
        );
        assert_eq!(
            wrap_text("memoryone-gardenlinux", 16, 16, LongWordPolicy::Split),
            ["memoryone-", "gardenlinux"]
        );
        assert_eq!(
            wrap_text("projects/a-b/global/images/x-y-1.2", 14, 14, LongWordPolicy::Split),
            ["projects/a-b/", "global/images/", "x-y-1.2"]
        );
        assert_eq!(wrap_text("abcdefghij", 4, 4, LongWordPolicy::Split), ["abcd", "efgh", "ij"]);
        assert_eq!(wrap_text("", 4, 4, LongWordPolicy::Split), [""]);
        assert_eq!(wrap_text("größe", 3, 3, LongWordPolicy::Split), ["grö", "ße"]);
        assert_eq!(wrap_text("漢字漢字", 5, 5, LongWordPolicy::Split), ["漢字", "漢字"]);
        assert_eq!(wrap_text("漢字", 1, 1, LongWordPolicy::Split), ["漢", "字"]);
    }

    #[test]
    fn a_command_stays_on_one_line() {
        assert_eq!(
            wrap_text("see (`cpcap lint a.yaml`), and `a b`", 8, 8, LongWordPolicy::Split),
            ["see", "(`cpcap lint a.yaml`),", "and `a", "b`"]
        );
    }

    /// Splitting a very long word must take linear time.
    #[test]
    fn words_of_megabytes_are_broken_at_once() {
        let lines = wrap_text(&"x".repeat(4 << 20), 3, 4, LongWordPolicy::Split);
        assert_eq!(
            (lines.len(), lines[0].as_str(), lines[1].as_str()),
            ((4 << 20) / 4 + 1, "xxx", "xxxx")
        );
    }

    #[test]
    fn long_words_run_over_where_they_are_to_be_copied() {
        assert_eq!(
            wrap_text("a-word-that-is-wider and more", 8, 12, LongWordPolicy::Overflow),
            ["a-word-that-is-wider", "and more"]
        );
        assert_eq!(
            wrap_text("aaaa bbbb cccc dddd", 4, 9, LongWordPolicy::Overflow),
            ["aaaa", "bbbb cccc", "dddd"]
        );
        assert_eq!(
            wrap_text("漢字 漢字 漢字", 9, 9, LongWordPolicy::Overflow),
            ["漢字 漢字", "漢字"],
            "columns, not characters"
        );
        assert_eq!(wrap_text("", 20, 20, LongWordPolicy::Overflow), [""]);
    }

    #[test]
    fn short_words_stay_whole() {
        assert_eq!(min_wrap_width("gardenlinux (expired)", false), 11);
        assert_eq!(min_wrap_width("projects/gardener/images/gardenlinux-gcp-amd64-1592", true), 26);
        assert_eq!(
            min_wrap_width("projects/gardener/images/gardenlinux-gcp-amd64-1592", false),
            12
        );
    }
}
