//! Fast parser: block mappings and sequences.

use std::borrow::Cow;

use super::scalar::is_blank;
use super::{ExpectedNode, FallbackReason, FastParser, LONGEST_KEY};
use crate::text::Span;
use crate::yaml::tree::{Anchor, Style};
use crate::yaml::{ProblemKind, SyntaxProblem, tokens};

const SPACES: u128 = u128::from_le_bytes([b' '; 16]);

impl<'s> FastParser<'s> {
    pub(super) fn blocks(&mut self) -> Result<(), FallbackReason> {
        let marked = self.first_line()?;
        while let Some(column) = self.next_line() {
            if column == 0 && self.rest(self.offset).starts_with(b"...") {
                return self.end_document();
            }
            self.line(column)?;
        }
        if marked && self.tree.is_empty() {
            return Err("nothing after `---`");
        }
        self.end_blocks()
    }

    fn end_blocks(&mut self) -> Result<(), FallbackReason> {
        while !self.frames.is_empty() {
            self.finish_empty_value()?;
            self.close(None);
        }
        Ok(())
    }

    /// `...`, after which kubectl drops everything.
    fn end_document(&mut self) -> Result<(), FallbackReason> {
        let from = self.offset;
        self.end_blocks()?;
        self.end_line(from + 3)?;
        if self.tree.is_empty() {
            return Err("the end of a document that did not begin");
        }
        let dropped = tokens::trailing_content(self.text, from, self.bytes.len());
        self.problems
            .extend(dropped.map(|span| SyntaxProblem::new(ProblemKind::IgnoredContent, span)));
        Ok(())
    }

    /// Reads a `---` that opens a chunk; returns whether there is one.
    fn first_line(&mut self) -> Result<bool, FallbackReason> {
        let marked = self.rest(self.offset).starts_with(b"---");
        if marked {
            self.end_line(self.offset + 3)?;
        }
        Ok(marked)
    }

    pub(super) fn rest(&self, offset: usize) -> &'s [u8] {
        self.bytes.get(offset..).unwrap_or_default()
    }

    /// Skips spaces. A carriage return can only precede a line feed here, so it counts as a space.
    #[inline]
    pub(super) fn skip_spaces(&self, from: usize) -> usize {
        let mut offset = from;
        while matches!(self.bytes.get(offset), Some(b' ' | b'\r')) {
            offset += 1;
        }
        offset
    }

    /// Like [`Self::skip_spaces`], but counts the first 16 spaces at once.
    #[inline]
    pub(super) fn skip_indentation(&self, line: usize) -> usize {
        let spaces = self
            .rest(line)
            .first_chunk()
            .map_or(0, |block| (u128::from_le_bytes(*block) ^ SPACES).trailing_zeros() / 8);
        self.skip_spaces(line + spaces as usize)
    }

    /// The offset of the line end at or after an offset, or that of the chunk's end.
    pub(super) fn line_end(&self, from: usize) -> usize {
        memchr::memchr(b'\n', self.rest(from)).map_or(self.bytes.len(), |offset| from + offset)
    }

    /// Skips blank and comment lines, and returns the start of the next line.
    fn next_line(&mut self) -> Option<usize> {
        loop {
            let offset = self.skip_indentation(self.offset);
            match self.bytes.get(offset)? {
                b'\n' => self.offset = offset + 1,
                b'#' => self.offset = (self.line_end(offset) + 1).min(self.bytes.len()),
                _ => {
                    let column = offset - self.offset;
                    self.offset = offset;
                    return Some(column);
                }
            }
        }
    }

    /// Whether a line has nothing but a comment from an offset on.
    pub(super) fn is_end(&self, offset: usize) -> bool {
        match self.bytes.get(offset) {
            None | Some(b'\n') => true,
            Some(b'#') => is_blank(offset.checked_sub(1).and_then(|offset| self.bytes.get(offset))),
            Some(_) => false,
        }
    }

    /// Moves to the next line. Only a comment may remain on this one.
    #[inline]
    pub(super) fn end_line(&mut self, from: usize) -> Result<(), FallbackReason> {
        let offset = self.skip_spaces(from);
        if !self.is_end(offset) {
            return Err("text after a value");
        }
        let end =
            if self.bytes.get(offset) == Some(&b'\n') { offset } else { self.line_end(offset) };
        self.offset = (end + 1).min(self.bytes.len());
        Ok(())
    }

    fn is_dash(&self, offset: usize) -> bool {
        self.bytes.get(offset) == Some(&b'-') && is_blank(self.bytes.get(offset + 1))
    }

    /// Completes a pending value that turned out to be empty.
    #[inline(always)]
    fn finish_empty_value(&mut self) -> Result<(), FallbackReason> {
        match std::mem::replace(&mut self.expected, ExpectedNode::Nothing) {
            ExpectedNode::Nothing => Ok(()),
            ExpectedNode::Item => Err("a dash without anything"),
            ExpectedNode::Value(_) if self.anchor.is_some() => Err("an anchor without a value"),
            ExpectedNode::Value(offset) => {
                self.push_empty_value(offset);
                Ok(())
            }
        }
    }

    #[cold]
    fn push_empty_value(&mut self, offset: usize) {
        self.push_word(offset, offset);
    }

    /// Parses a line: a new entry, or the pending value of the previous line.
    fn line(&mut self, column: usize) -> Result<(), FallbackReason> {
        let offset = self.offset;
        let dash = self.is_dash(offset);
        loop {
            let Some(frame) = self.frames.last() else {
                if !self.tree.is_empty() {
                    return Err("text after the document");
                }
                self.open(dash, offset, column)?;
                break;
            };
            let sequence = frame.sequence;
            if column > frame.column {
                if matches!(self.expected, ExpectedNode::Nothing) {
                    return Err("a line that continues a value");
                }
                self.expected = ExpectedNode::Nothing;
                if !dash {
                    return self.item(offset, column);
                }
                self.open(true, offset, column)?;
                break;
            }
            if column == frame.column && sequence == dash {
                self.finish_empty_value()?;
                break;
            }
            if column == frame.column && dash {
                // A sequence may have the same indentation as its key.
                if !matches!(self.expected, ExpectedNode::Value(_)) || self.anchor.is_some() {
                    return Err("a list among keys");
                }
                self.expected = ExpectedNode::Nothing;
                self.open(true, offset, column)?;
                break;
            }
            self.finish_empty_value()?;
            self.close(None);
        }
        if dash {
            return self.dashes(offset, column);
        }
        if let Some(colon) = self.find_word_key(offset) {
            self.push_word(offset, colon);
            return self.value(colon);
        }
        self.other_pair(offset)
    }

    /// Parses a pair whose key is not one word.
    #[inline(never)]
    fn other_pair(&mut self, offset: usize) -> Result<(), FallbackReason> {
        let (text, style, end, colon) = self.scalar(offset)?;
        let colon = colon.ok_or("a line without a key")?;
        self.pair(text, style, offset, end, colon)
    }

    /// Parses one or more dashes and the item that follows.
    fn dashes(&mut self, dash: usize, column: usize) -> Result<(), FallbackReason> {
        let line = dash - column;
        let mut offset = dash;
        loop {
            offset = self.skip_spaces(offset + 1);
            if self.is_end(offset) {
                self.expected = ExpectedNode::Item;
                return self.end_line(offset);
            }
            if !self.is_dash(offset) {
                return self.item(offset, offset - line);
            }
            self.open(true, offset, offset - line)?;
        }
    }

    /// Reads the node after a dash, or on a line of its own after a key or a dash.
    fn item(&mut self, offset: usize, column: usize) -> Result<(), FallbackReason> {
        let Some(colon) = self.find_word_key(offset) else {
            return self.other_item(offset, column);
        };
        self.open(false, offset, column)?;
        self.push_word(offset, colon);
        self.value(colon)
    }

    #[inline(never)]
    fn other_item(&mut self, offset: usize, column: usize) -> Result<(), FallbackReason> {
        match self.bytes.get(offset) {
            Some(b'&') => {
                let offset = self.read_anchor(offset)?;
                if self.is_end(offset) {
                    self.expected = ExpectedNode::Item;
                    return self.end_line(offset);
                }
                self.node(offset)
            }
            Some(b'[' | b'{' | b'|' | b'>' | b'*') => self.node(offset),
            _ => {
                let (text, style, end, colon) = self.scalar(offset)?;
                if let Some(colon) = colon {
                    self.open(false, offset, column)?;
                    self.pair(text, style, offset, end, colon)
                } else {
                    self.last_scalar(text, style, offset, end)
                }
            }
        }
    }

    /// Parses a key, and its value if that starts on the same line.
    fn pair(
        &mut self,
        key: Cow<'s, str>,
        style: Style,
        start: usize,
        end: usize,
        colon: usize,
    ) -> Result<(), FallbackReason> {
        if end - start > LONGEST_KEY {
            return Err("a long key");
        }
        self.push_scalar(key, style, start, end);
        self.value(colon)
    }

    /// Parses the value after a colon, if it starts on the same line.
    #[inline(always)]
    fn value(&mut self, colon: usize) -> Result<(), FallbackReason> {
        let mut offset = self.skip_spaces(colon + 1);
        if self.word_value(offset) {
            return Ok(());
        }
        if self.bytes.get(offset) == Some(&b'&') {
            offset = self.read_anchor(offset)?;
        }
        if self.is_end(offset) {
            self.expected = ExpectedNode::Value(colon + 1);
            return self.end_line(offset);
        }
        self.node(offset)
    }

    /// Reads an anchor; returns the beginning of its node.
    fn read_anchor(&mut self, offset: usize) -> Result<usize, FallbackReason> {
        let (name, end) = self.name(offset)?;
        if self.anchor.is_some() {
            return Err("two anchors");
        }
        self.anchor = Some(Anchor { name: name.to_owned(), span: Span::new(offset, end) });
        Ok(self.skip_spaces(end))
    }

    /// The name of an anchor or an alias.
    fn name(&self, offset: usize) -> Result<(&'s str, usize), FallbackReason> {
        let rest = self.rest(offset + 1);
        let is_name_byte = |byte: &&u8| byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-');
        let length = rest.iter().take_while(is_name_byte).count();
        if length == 0 || !is_blank(rest.get(length)) {
            return Err("an unusual anchor");
        }
        let end = offset + 1 + length;
        Ok((self.text.get(offset + 1..end).unwrap_or_default(), end))
    }

    /// A value that begins on the line of its key or dash, and is not a block collection.
    #[inline(never)]
    fn node(&mut self, offset: usize) -> Result<(), FallbackReason> {
        let column = self.frames.last().map_or(0, |frame| frame.column);
        match self.bytes.get(offset) {
            Some(b'[' | b'{') => {
                let end = self.flow(offset, column)?;
                self.end_line(end)
            }
            Some(b'|' | b'>') => self.block_scalar(offset, column),
            Some(b'*') => {
                let (name, end) = self.name(offset)?;
                if self.anchor.is_some() {
                    return Err("an anchor before an alias");
                }
                let target = *self.anchors.get(name).ok_or("an unknown alias")?;
                if self.frames.iter().any(|frame| frame.id == target) {
                    return Err("an alias inside its anchor");
                }
                self.aliases = true;
                let id = self.tree.push_alias(Some(target), Span::new(offset, end));
                self.push(id);
                self.end_line(end)
            }
            _ => {
                let (text, style, end, colon) = self.scalar(offset)?;
                if colon.is_some() {
                    return Err("a key after a key");
                }
                self.last_scalar(text, style, offset, end)
            }
        }
    }
}
