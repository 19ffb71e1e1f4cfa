//! JSON with spans, as Go's `encoding/json` reads a stream of values. Fills the same tree as the
//! YAML builder.

use std::borrow::Cow;

use super::build::MAX_DEPTH;
use super::resolve::{ResolvedScalar, json_literal};
use super::tree::{NodeId, Style, Tree};
use super::{ProblemKind, SyntaxProblem, YamlDocument, merge};
use crate::sort::StableSort as _;
use crate::text::Span;

/// Whether kubectl tries to parse `text` as JSON first.
pub fn looks_like_json(text: &str) -> bool {
    skip_preamble(text).starts_with('{')
}

/// Skips a byte order mark and leading whitespace.
fn skip_preamble(text: &str) -> &str {
    text.trim_prefix('\u{feff}').trim_start()
}

/// How a stream that began like JSON ended.
pub(super) enum JsonStreamEnd {
    Done,
    /// A YAML separator follows the JSON values; from this offset on the text is YAML.
    Separator(usize),
    /// The first value is not valid JSON.
    NotJson(SyntaxProblem),
}

/// Parses a stream of JSON values.
pub(super) fn parse_stream<'s>(
    text: &'s str,
    documents: &mut Vec<YamlDocument<'s>>,
) -> JsonStreamEnd {
    let mut offset = 0;
    // The file may start with characters that are not JSON whitespace.
    let mut start = text.len() - skip_preamble(text).len();
    loop {
        if start == text.len() {
            return JsonStreamEnd::Done;
        }
        // Estimate the size of the next value from the previous one.
        let rest = text.len() - start;
        let bytes =
            documents.last().map_or(rest, |last: &YamlDocument<'_>| last.span.len().min(rest));
        let mut parser = JsonParser {
            text,
            offset: start,
            tree: Tree::with_capacity(text, bytes, true),
            problems: Vec::new(),
            pending: Vec::new(),
        };
        let failure = parser.value(0).err();
        let incomplete = failure.is_some();
        if let Some(problem) = failure {
            if documents.is_empty() && offset == 0 {
                return JsonStreamEnd::NotJson(problem);
            }
            if text[offset..].trim_start().starts_with("---") {
                return JsonStreamEnd::Separator(offset);
            }
            parser.problems.push(problem);
        }
        let end = if incomplete { text.len() } else { parser.offset };
        let empty = parser.tree.root.is_none_or(|root| parser.tree.raw(root, text) == "null");
        if incomplete || !empty {
            parser.problems.stable_sort_by_key(|problem| problem.span);
            let mut tree = parser.tree;
            let problems = parser.problems;
            tree.trim();
            documents.push(YamlDocument {
                index: documents.len(),
                span: Span::new(start, end),
                tree,
                problems,
                json: true,
                incomplete,
                quick: false,
            });
        }
        if incomplete {
            return JsonStreamEnd::Done;
        }
        offset = end;
        start = skip_whitespace(text.as_bytes(), end);
    }
}

fn skip_whitespace(bytes: &[u8], from: usize) -> usize {
    from + bytes[from..]
        .iter()
        .take_while(|byte| matches!(byte, b' ' | b'\t' | b'\n' | b'\r'))
        .count()
}

struct JsonParser<'s> {
    text: &'s str,
    offset: usize,
    tree: Tree<'s>,
    problems: Vec<SyntaxProblem>,
    /// Children of all open collections, in order.
    pending: Vec<NodeId>,
}

impl<'s> JsonParser<'s> {
    fn peek(&self) -> Option<u8> {
        self.text.as_bytes().get(self.offset).copied()
    }

    fn skip(&mut self) {
        self.offset = skip_whitespace(self.text.as_bytes(), self.offset);
    }

    /// Reports an unexpected character, as Go does.
    fn unexpected(&self, context: &str) -> SyntaxProblem {
        let reason = match self.text[self.offset..].chars().next() {
            None => "unexpected end of JSON input".to_owned(),
            Some(character) => format!("invalid character {character:?} {context}"),
        };
        SyntaxProblem::new(ProblemKind::JsonSyntax(reason), Span::at(self.offset))
    }

    /// The bytes from an offset up to here.
    fn since(&self, start: usize) -> Span {
        Span::new(start, self.offset)
    }

    fn push_scalar(&mut self, text: Cow<'_, str>, style: Style, start: usize) -> NodeId {
        let id = self.tree.push_scalar(text, style, self.since(start));
        self.tree.root.get_or_insert(id);
        id
    }

    /// Depth is bounded, so recursion is too.
    fn value(&mut self, depth: usize) -> Result<NodeId, SyntaxProblem> {
        let start = self.offset;
        match self.peek() {
            Some(b'"') => {
                let text = self.string()?;
                Ok(self.push_scalar(text, Style::DoubleQuoted, start))
            }
            Some(open @ (b'{' | b'[')) => {
                if depth >= MAX_DEPTH {
                    return Err(SyntaxProblem::new(ProblemKind::Depth, Span::at(start)));
                }
                self.offset += 1;
                let id = self.tree.push_collection(open == b'[', self.since(start));
                self.tree.root.get_or_insert(id);
                let first = self.pending.len();
                let result = if open == b'[' { self.items(depth) } else { self.pairs(depth) };
                if result.is_err() {
                    self.tree.side_tables_mut().open.push(id);
                    let last = self.tree.ids().next_back();
                    self.offset = last
                        .map_or(self.offset, |last| self.tree.span(last).end as usize)
                        .max(start + 1);
                }
                let span = self.since(start);
                let children = self.pending.get(first..).unwrap_or_default();
                self.tree.set_children(id, children, span);
                self.pending.truncate(first);
                // JSON has no merge keys, so this always succeeds.
                merge::check_keys(&mut self.tree, id, &mut self.problems);
                result.map(|()| id)
            }
            Some(b'-' | b'0'..=b'9') => {
                self.number()?;
                let text = &self.text[start..self.offset];
                if matches!(json_literal(text), ResolvedScalar::Float(value) if !value.is_finite())
                {
                    let problem = SyntaxProblem::new(ProblemKind::NotFinite, self.since(start));
                    self.problems.push(problem);
                }
                Ok(self.push_scalar(Cow::Borrowed(text), Style::Plain, start))
            }
            Some(first @ (b't' | b'f' | b'n')) => {
                let word = match first {
                    b't' => "true",
                    b'f' => "false",
                    _ => "null",
                };
                for expected in word.bytes() {
                    if self.peek() != Some(expected) {
                        return Err(self.unexpected(&format!(
                            "in literal {word} (expecting '{}')",
                            char::from(expected)
                        )));
                    }
                    self.offset += 1;
                }
                Ok(self.push_scalar(Cow::Borrowed(word), Style::Plain, start))
            }
            _ => Err(self.unexpected("looking for beginning of value")),
        }
    }

    fn items(&mut self, depth: usize) -> Result<(), SyntaxProblem> {
        self.parse_elements(b']', "after array element", |parser| {
            // The node of a broken element is kept too.
            let next = parser.tree.next();
            let result = parser.value(depth + 1);
            if next < parser.tree.next() {
                parser.pending.push(next);
            }
            result.map(drop)
        })
    }

    fn pairs(&mut self, depth: usize) -> Result<(), SyntaxProblem> {
        self.parse_elements(b'}', "after object key:value pair", |parser| {
            if parser.peek() != Some(b'"') {
                return Err(parser.unexpected("looking for beginning of object key string"));
            }
            let key = parser.value(depth + 1)?;
            let after_key = parser.offset;
            parser.skip();
            let (value, result) = if parser.peek() == Some(b':') {
                parser.offset += 1;
                let after_colon = parser.offset;
                parser.skip();
                let next = parser.tree.next();
                let result = parser.value(depth + 1).map(drop);
                let has_node = next < parser.tree.next();
                (if has_node { Ok(next) } else { Err(after_colon) }, result)
            } else {
                (Err(after_key), Err(parser.unexpected("after object key")))
            };
            let value = value.unwrap_or_else(|offset| {
                parser.tree.push_scalar(Cow::Borrowed(""), Style::Plain, Span::at(offset))
            });
            parser.pending.extend([key, value]);
            result
        })
    }

    /// Parses comma-separated elements up to the closing bracket.
    fn parse_elements(
        &mut self,
        close: u8,
        after: &str,
        mut element: impl FnMut(&mut Self) -> Result<(), SyntaxProblem>,
    ) -> Result<(), SyntaxProblem> {
        self.skip();
        if self.peek() == Some(close) {
            self.offset += 1;
            return Ok(());
        }
        loop {
            element(self)?;
            self.skip();
            match self.peek() {
                Some(b',') => self.offset += 1,
                Some(byte) if byte == close => {
                    self.offset += 1;
                    return Ok(());
                }
                _ => return Err(self.unexpected(after)),
            }
            self.skip();
        }
    }

    fn number(&mut self) -> Result<(), SyntaxProblem> {
        self.offset += usize::from(self.peek() == Some(b'-'));
        if self.peek() == Some(b'0') {
            self.offset += 1;
        } else {
            self.digits("in numeric literal")?;
        }
        if self.peek() == Some(b'.') {
            self.offset += 1;
            self.digits("after decimal point in numeric literal")?;
        }
        if matches!(self.peek(), Some(b'e' | b'E')) {
            self.offset += 1;
            self.offset += usize::from(matches!(self.peek(), Some(b'+' | b'-')));
            self.digits("in exponent of numeric literal")?;
        }
        Ok(())
    }

    fn digits(&mut self, context: &str) -> Result<(), SyntaxProblem> {
        let start = self.offset;
        while matches!(self.peek(), Some(b'0'..=b'9')) {
            self.offset += 1;
        }
        if self.offset == start { Err(self.unexpected(context)) } else { Ok(()) }
    }

    /// A string; borrowed unless it holds escapes.
    fn string(&mut self) -> Result<Cow<'s, str>, SyntaxProblem> {
        self.offset += 1;
        let mut text = Cow::Borrowed("");
        loop {
            let bytes = &self.text.as_bytes()[self.offset..];
            let plain = bytes
                .iter()
                .position(|byte| matches!(byte, b'"' | b'\\' | 0..0x20))
                .unwrap_or(bytes.len());
            let run = &self.text[self.offset..self.offset + plain];
            match &mut text {
                Cow::Borrowed("") => text = Cow::Borrowed(run),
                text => text.to_mut().push_str(run),
            }
            self.offset += plain;
            match self.peek() {
                Some(b'"') => {
                    self.offset += 1;
                    return Ok(text);
                }
                Some(b'\\') => {
                    self.offset += 1;
                    let character = self.escape()?;
                    text.to_mut().push(character);
                }
                _ => return Err(self.unexpected("in string literal")),
            }
        }
    }

    fn escape(&mut self) -> Result<char, SyntaxProblem> {
        let character = match self.peek() {
            Some(byte @ (b'"' | b'\\' | b'/')) => char::from(byte),
            Some(b'b') => '\u{8}',
            Some(b'f') => '\u{c}',
            Some(b'n') => '\n',
            Some(b'r') => '\r',
            Some(b't') => '\t',
            Some(b'u') => {
                self.offset += 1;
                let unit = self.unit()?;
                // A lone surrogate becomes U+FFFD, as in Go.
                if (0xD800..0xDC00).contains(&unit)
                    && self.text.as_bytes()[self.offset..].starts_with(b"\\u")
                {
                    let after_first_unit = self.offset;
                    self.offset += 2;
                    let low = self.unit()?;
                    if let Some(Ok(character)) = char::decode_utf16([unit, low]).next() {
                        return Ok(character);
                    }
                    self.offset = after_first_unit;
                }
                return Ok(char::from_u32(u32::from(unit)).unwrap_or(char::REPLACEMENT_CHARACTER));
            }
            _ => return Err(self.unexpected("in string escape code")),
        };
        self.offset += 1;
        Ok(character)
    }

    fn unit(&mut self) -> Result<u16, SyntaxProblem> {
        let mut unit = 0;
        for _ in 0..4 {
            let Some(digit) = self.peek().and_then(|byte| char::from(byte).to_digit(16)) else {
                return Err(self.unexpected("in \\u hexadecimal character escape"));
            };
            unit = unit << 4 | digit as u16;
            self.offset += 1;
        }
        Ok(unit)
    }
}
