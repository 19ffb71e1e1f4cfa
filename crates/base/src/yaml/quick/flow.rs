//! Fast parser: flow mappings and sequences.

use std::borrow::Cow;

use super::scalar::{ScannedScalar, is_blank};
use super::{FallbackReason, FastParser, LONGEST_KEY};
use crate::yaml::tree::Style;

impl<'s> FastParser<'s> {
    /// Parses a flow collection and returns its end. Continuation lines must be indented beyond
    /// `column`.
    pub(super) fn flow(&mut self, start: usize, column: usize) -> Result<usize, FallbackReason> {
        let outside = self.frames.len();
        let mut offset = self.open_bracket(start, column)?;
        loop {
            // An entry, or the end of the collection.
            offset = self.to_token(offset, column)?;
            match self.bytes.get(offset) {
                Some(b']' | b'}') => offset = self.close_bracket(offset)?,
                Some(b'[' | b'{') if self.in_sequence() => {
                    offset = self.open_bracket(offset, column)?;
                    continue;
                }
                _ if self.in_sequence() => offset = self.flow_value(offset)?,
                _ => {
                    offset = self.flow_key(offset)?;
                    if matches!(self.bytes.get(offset), Some(b'[' | b'{')) {
                        offset = self.open_bracket(offset, column)?;
                        continue;
                    }
                    offset = self.flow_value(offset)?;
                }
            }
            // The end of an entry.
            loop {
                if self.frames.len() == outside {
                    return Ok(offset);
                }
                offset = self.to_token(offset, column)?;
                match self.bytes.get(offset) {
                    Some(b',') => break,
                    Some(b']' | b'}') => offset = self.close_bracket(offset)?,
                    _ => return Err("text after an entry in brackets"),
                }
            }
            offset += 1;
        }
    }

    fn in_sequence(&self) -> bool {
        self.frames.last().is_some_and(|frame| frame.sequence)
    }

    fn open_bracket(&mut self, offset: usize, column: usize) -> Result<usize, FallbackReason> {
        self.open(self.bytes.get(offset) == Some(&b'['), offset, column)?;
        Ok(offset + 1)
    }

    fn close_bracket(&mut self, offset: usize) -> Result<usize, FallbackReason> {
        if self.in_sequence() != (self.bytes.get(offset) == Some(&b']')) {
            return Err("mismatched brackets");
        }
        self.close(Some(offset + 1));
        Ok(offset + 1)
    }

    /// The next token, maybe on another line.
    fn to_token(&self, from: usize, column: usize) -> Result<usize, FallbackReason> {
        let mut offset = self.skip_spaces(from);
        loop {
            match self.bytes.get(offset) {
                None => return Err("open brackets"),
                Some(b'#')
                    if !is_blank(
                        offset.checked_sub(1).and_then(|offset| self.bytes.get(offset)),
                    ) =>
                {
                    return Err("a comment without a blank");
                }
                Some(b'#') => {
                    offset += memchr::memchr(b'\n', self.rest(offset)).ok_or("open brackets")?;
                }
                Some(b'\n') => {
                    let line = offset + 1;
                    offset = self.skip_spaces(line);
                    let empty = matches!(self.bytes.get(offset), Some(b'\n' | b'#'));
                    if !empty && offset - line <= column {
                        return Err("brackets over lines without indentation");
                    }
                }
                Some(_) => return Ok(offset),
            }
        }
    }

    /// Reads a key; returns the beginning of its value.
    fn flow_key(&mut self, offset: usize) -> Result<usize, FallbackReason> {
        let (text, style, end, colon) = self.flow_scalar(offset)?;
        let colon = colon.ok_or("a key without a value in brackets")?;
        if end - offset > LONGEST_KEY {
            return Err("a long key");
        }
        self.push_scalar(text, style, offset, end);
        Ok(self.skip_spaces(colon + 1))
    }

    fn flow_value(&mut self, offset: usize) -> Result<usize, FallbackReason> {
        let (text, style, end, colon) = self.flow_scalar(offset)?;
        if colon.is_some() {
            return Err("a pair in a list");
        }
        self.value_scalar(text, style, offset, end)?;
        Ok(end)
    }

    fn flow_scalar(&self, offset: usize) -> Result<ScannedScalar<'s>, FallbackReason> {
        if let Some(scalar) = self.quoted(offset)? {
            return Ok(scalar);
        }
        let can_start = |byte: &u8| {
            byte.is_ascii_alphanumeric() || *byte >= 0x80 || matches!(byte, b'.' | b'_' | b'/')
        };
        let first = match self.bytes.get(offset) {
            Some(b'-' | b'+') => self.bytes.get(offset + 1),
            first => first,
        };
        if !first.is_some_and(can_start) {
            return Err("an indicator in brackets");
        }
        let mut stop = offset + 1;
        let mut colon = None;
        while let Some(byte) = self.bytes.get(stop) {
            match byte {
                b'\n' | b',' | b']' | b'}' => break,
                b'[' | b'{' | b'?' => return Err("an indicator in brackets"),
                b':' => match self.bytes.get(stop + 1) {
                    None | Some(b'\r' | b'\n' | b',' | b'[' | b']' | b'{' | b'}') => {
                        return Err("a colon in brackets");
                    }
                    Some(b' ') => {
                        colon = Some(stop);
                        break;
                    }
                    Some(_) => stop += 1,
                },
                b'#' if self.bytes.get(stop - 1) == Some(&b' ') => break,
                _ => stop += 1,
            }
        }
        let (text, end) = self.trimmed(offset, stop);
        Ok((Cow::Borrowed(text), Style::Plain, end, colon))
    }
}
