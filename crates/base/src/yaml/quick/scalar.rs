//! Fast parser: plain, single-line quoted and block scalars.

use std::borrow::Cow;

use super::{FallbackReason, FastParser};
use crate::short_strings::find_any;
use crate::yaml::resolve::{self, ResolvedScalar};
use crate::yaml::tree::Style;

/// A scalar: its text, its style, where it ends, and the colon after it if it is a key.
pub(super) type ScannedScalar<'s> = (Cow<'s, str>, Style, usize, Option<usize>);

/// Whether this is whitespace or the end of the input.
pub(super) fn is_blank(byte: Option<&u8>) -> bool {
    byte.is_none_or(|byte| matches!(byte, b' ' | b'\r' | b'\n'))
}

impl<'s> FastParser<'s> {
    fn slice(&self, start: usize, end: usize) -> &'s str {
        self.text.get(start..end).unwrap_or_default()
    }

    /// Parses a scalar in block context.
    #[inline(always)]
    pub(super) fn scalar(&self, offset: usize) -> Result<ScannedScalar<'s>, FallbackReason> {
        if !self.bytes.get(offset).is_some_and(u8::is_ascii_alphanumeric) {
            if let Some(scalar) = self.quoted(offset)? {
                return Ok(scalar);
            }
            self.check_start(offset)?;
        }
        let (text, end, colon) = self.plain(offset);
        Ok((Cow::Borrowed(text), Style::Plain, end, colon))
    }

    /// Parses one line of a plain scalar.
    #[inline(always)]
    fn plain(&self, offset: usize) -> (&'s str, usize, Option<usize>) {
        let mut stop = offset;
        let mut colon = None;
        loop {
            let Some(length) = find_any(*b"\n:#", self.rest(stop)) else {
                stop = self.bytes.len().max(stop);
                break;
            };
            stop += length;
            match self.bytes.get(stop) {
                Some(b':') if is_blank(self.bytes.get(stop + 1)) => {
                    colon = Some(stop);
                    break;
                }
                Some(b'#') if stop > offset && self.bytes.get(stop - 1) == Some(&b' ') => break,
                Some(b':' | b'#') => stop += 1,
                _ => break,
            }
        }
        let (text, end) = self.trimmed(offset, stop);
        (text, end, colon)
    }

    /// Parses a value that ends its line. A plain scalar may continue on more deeply indented
    /// lines.
    #[inline(always)]
    pub(super) fn last_scalar(
        &mut self,
        mut text: Cow<'s, str>,
        style: Style,
        start: usize,
        mut end: usize,
    ) -> Result<(), FallbackReason> {
        let column = self.frames.last().map_or(0, |frame| frame.column);
        while let Some((next, blank_lines)) = self.find_continuation(style, end, column) {
            let (continuation, stop, colon) = self.plain(next);
            if colon.is_some() {
                return Err("a key over several lines");
            }
            let text = text.to_mut();
            if blank_lines == 0 {
                text.push(' ');
            }
            text.extend(std::iter::repeat_n('\n', blank_lines));
            text.push_str(continuation);
            end = stop;
        }
        self.value_scalar(text, style, start, end)?;
        self.end_line(end)
    }

    /// The next continuation line of a plain scalar, and the number of blank lines before it.
    fn find_continuation(&self, style: Style, end: usize, column: usize) -> Option<(usize, usize)> {
        let line_end = self.skip_spaces(end);
        if style != Style::Plain || self.bytes.get(line_end) != Some(&b'\n') {
            return None;
        }
        let mut line = line_end + 1;
        let mut blank_lines = 0;
        let mut next = self.skip_indentation(line);
        while self.bytes.get(next) == Some(&b'\n') {
            blank_lines += 1;
            line = next + 1;
            next = self.skip_spaces(line);
        }
        let continues = next - line > column && !matches!(self.bytes.get(next), None | Some(b'#'));
        continues.then_some((next, blank_lines))
    }

    /// A plain scalar without trailing spaces.
    pub(super) fn trimmed(&self, offset: usize, mut end: usize) -> (&'s str, usize) {
        while end > offset && matches!(self.bytes.get(end - 1), Some(b' ' | b'\r')) {
            end -= 1;
        }
        (self.slice(offset, end), end)
    }

    /// Checks that a plain scalar can start here.
    fn check_start(&self, offset: usize) -> Result<(), FallbackReason> {
        match self.bytes.get(offset) {
            Some(b'-') if !is_blank(self.bytes.get(offset + 1)) => Ok(()),
            None
            | Some(
                b'-' | b'?' | b':' | b',' | b'[' | b']' | b'{' | b'}' | b'#' | b'&' | b'*' | b'!'
                | b'|' | b'>' | b'\'' | b'"' | b'%' | b'@' | b'`' | b' ' | b'\r' | b'\n',
            ) => Err("an indicator"),
            Some(_) => Ok(()),
        }
    }

    /// Parses a scalar in value position.
    #[inline(always)]
    pub(super) fn value_scalar(
        &mut self,
        text: Cow<'s, str>,
        style: Style,
        start: usize,
        end: usize,
    ) -> Result<(), FallbackReason> {
        if style == Style::Plain
            && matches!(text.as_bytes().first(), Some(b'.' | b'+' | b'-'))
            && matches!(resolve::resolve_plain(&text), ResolvedScalar::Float(value) if !value.is_finite())
        {
            return Err("a number that JSON lacks");
        }
        self.push_scalar(text, style, start, end);
        Ok(())
    }

    /// Parses a single-line quoted scalar, if one starts here.
    pub(super) fn quoted(
        &self,
        offset: usize,
    ) -> Result<Option<ScannedScalar<'s>>, FallbackReason> {
        let ((text, end), style) = match self.bytes.get(offset) {
            Some(b'"') => (self.double_quoted(offset + 1)?, Style::DoubleQuoted),
            Some(b'\'') => (self.single_quoted(offset + 1)?, Style::SingleQuoted),
            _ => return Ok(None),
        };
        let is_key = self.bytes.get(end) == Some(&b':') && is_blank(self.bytes.get(end + 1));
        Ok(Some((text, style, end, is_key.then_some(end))))
    }

    fn double_quoted(&self, start: usize) -> Result<(Cow<'s, str>, usize), FallbackReason> {
        let mut text = Cow::Borrowed("");
        let mut from = start;
        loop {
            let length =
                memchr::memchr3(b'"', b'\\', b'\n', self.rest(from)).ok_or("open quotes")?;
            let stop = from + length;
            append_text(&mut text, self.slice(from, stop));
            match self.bytes.get(stop) {
                Some(b'"') => return Ok((text, stop + 1)),
                Some(b'\\') => {
                    let character = match self.bytes.get(stop + 1) {
                        Some(b'"') => '"',
                        Some(b'\\') => '\\',
                        Some(b'n') => '\n',
                        Some(b't') => '\t',
                        Some(b'r') => '\r',
                        _ => return Err("an unusual escape"),
                    };
                    text.to_mut().push(character);
                    from = stop + 2;
                }
                _ => return Err("quotes over several lines"),
            }
        }
    }

    fn single_quoted(&self, start: usize) -> Result<(Cow<'s, str>, usize), FallbackReason> {
        let mut text = Cow::Borrowed("");
        let mut from = start;
        loop {
            let length = memchr::memchr2(b'\'', b'\n', self.rest(from)).ok_or("open quotes")?;
            let stop = from + length;
            append_text(&mut text, self.slice(from, stop));
            match (self.bytes.get(stop), self.bytes.get(stop + 1)) {
                (Some(b'\''), Some(b'\'')) => {
                    text.to_mut().push('\'');
                    from = stop + 2;
                }
                (Some(b'\''), _) => return Ok((text, stop + 1)),
                _ => return Err("quotes over several lines"),
            }
        }
    }

    /// `|` or `>`, and the lines below it that are indented deeper than a column.
    pub(super) fn block_scalar(
        &mut self,
        start: usize,
        column: usize,
    ) -> Result<(), FallbackReason> {
        let folded = self.bytes.get(start) == Some(&b'>');
        let chomping = self.bytes.get(start + 1).copied();
        let chomping = chomping.filter(|byte| matches!(byte, b'-' | b'+'));
        self.end_line(start + 1 + usize::from(chomping.is_some()))?;
        let indentation = self.skip_spaces(self.offset) - self.offset;
        let mut text = String::new();
        let mut end = start;
        let mut blank_lines = 0_usize;
        loop {
            let line = self.offset;
            let content = self.skip_spaces(line);
            let stop = match memchr::memchr(b'\n', self.rest(content)) {
                Some(length) => content + length,
                None if content >= self.bytes.len() && content == line => break,
                None => return Err("a block scalar without a line end"),
            };
            if stop == content {
                if content - line > indentation || text.is_empty() {
                    return Err("blank lines in a block scalar");
                }
                blank_lines += 1;
            } else if content - line < indentation || indentation <= column {
                break;
            } else {
                if folded && content - line > indentation {
                    return Err("lines of their own in a folded scalar");
                }
                match (text.is_empty(), folded, blank_lines) {
                    (true, ..) => {}
                    (false, true, 0) => text.push(' '),
                    (false, true, lines) => text.extend(std::iter::repeat_n('\n', lines)),
                    (false, false, lines) => text.extend(std::iter::repeat_n('\n', lines + 1)),
                }
                blank_lines = 0;
                let written = self.slice(line + indentation, stop);
                text.push_str(written.trim_suffix('\r'));
                end = self.trimmed(content, stop).1;
            }
            self.offset = stop + 1;
        }
        if text.is_empty() {
            return Err("an empty block scalar");
        }
        match chomping {
            Some(b'-') => {}
            Some(_) => text.extend(std::iter::repeat_n('\n', blank_lines + 1)),
            None => text.push('\n'),
        }
        let style = if folded { Style::Folded } else { Style::Literal };
        self.push_scalar(Cow::Owned(text), style, start, end);
        Ok(())
    }
}

fn append_text<'s>(text: &mut Cow<'s, str>, run: &'s str) {
    match text {
        Cow::Borrowed("") => *text = Cow::Borrowed(run),
        text => text.to_mut().push_str(run),
    }
}
