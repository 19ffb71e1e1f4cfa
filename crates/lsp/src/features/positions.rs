//! Converts between byte offsets and LSP positions, in the negotiated encoding.

use cpcap_base::source::{Source, Span};
use lsp_types::{Position, PositionEncodingKind, Range};

/// Whether a cursor at `byte` is inside `span` or at one of its ends.
pub(super) fn touches_cursor(span: Span, byte: u32) -> bool {
    span.start <= byte && byte <= span.end
}

/// The unit of columns.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum PositionEncoding {
    /// Bytes.
    Utf8,
    /// UTF-16 code units, which every client supports.
    #[default]
    Utf16,
}

impl PositionEncoding {
    /// The supported encodings, in order of preference.
    pub(crate) const ALL: [Self; 2] = [Self::Utf8, Self::Utf16];

    /// Picks the preferred encoding among those that the client offers.
    pub(crate) fn of(available: &[PositionEncodingKind]) -> Self {
        if available.contains(&PositionEncodingKind::UTF8) { Self::Utf8 } else { Self::Utf16 }
    }

    /// Its name in the protocol.
    pub(crate) fn kind(self) -> PositionEncodingKind {
        match self {
            Self::Utf8 => PositionEncodingKind::UTF8,
            Self::Utf16 => PositionEncodingKind::UTF16,
        }
    }
}

/// Converts positions within one file.
#[derive(Clone, Copy, Debug)]
pub struct PositionConverter<'s> {
    source: &'s Source,
    encoding: PositionEncoding,
}

impl<'s> PositionConverter<'s> {
    /// Creates a converter for a file.
    #[must_use]
    pub fn new(source: &'s Source, encoding: PositionEncoding) -> Self {
        Self { source, encoding }
    }

    /// The file.
    pub(crate) fn source(&self) -> &'s Source {
        self.source
    }

    /// The position of an offset, rounded down to a character boundary.
    #[must_use]
    pub fn position(&self, byte: u32) -> Position {
        let line = self.source.line_index(byte);
        let span = self.source.line_span(line);
        let text = self.source.slice(span);
        let end = text.floor_char_boundary(byte.saturating_sub(span.start) as usize);
        let character = match self.encoding {
            PositionEncoding::Utf8 => end,
            PositionEncoding::Utf16 => text[..end].encode_utf16().count(),
        };
        Position::new(Span::at(line).start, Span::at(character).start)
    }

    /// The range of a span.
    pub(crate) fn range(&self, span: Span) -> Range {
        Range::new(self.position(span.start), self.position(span.end))
    }

    /// The offset of a position. As the protocol requires, it is clamped to the line and file, and
    /// rounded down to a character boundary.
    #[must_use]
    pub fn byte(&self, position: Position) -> u32 {
        let line = position.line as usize;
        if line >= self.source.line_starts().len() {
            return Span::at(self.source.text().len()).start;
        }
        let span = self.source.line_span(line);
        let mut remaining = position.character as usize;
        let mut offset = span.start;
        for character in self.source.slice(span).chars() {
            let units = match self.encoding {
                PositionEncoding::Utf8 => character.len_utf8(),
                PositionEncoding::Utf16 => character.len_utf16(),
            };
            if units > remaining {
                break;
            }
            remaining -= units;
            offset += Span::at(character.len_utf8()).start;
        }
        offset
    }

    /// The span of a range. A reversed range becomes empty.
    pub(crate) fn span(&self, range: Range) -> Span {
        let start = self.byte(range.start);
        Span { start, end: self.byte(range.end).max(start) }
    }
}
