//! Applies the client's edits to a buffer.

use lsp_types::TextDocumentContentChangeEvent;

use super::{PositionConverter, PositionEncoding};
use crate::base::source::Source;

/// Applies changes in order. A change without a range replaces the whole buffer.
#[must_use]
pub fn apply_changes(
    source: &Source,
    changes: Vec<TextDocumentContentChangeEvent>,
    encoding: PositionEncoding,
) -> Source {
    let mut now = source.with_text(source.text());
    for change in changes {
        let text = match change.range {
            None => change.text,
            Some(range) => {
                let span = PositionConverter::new(&now, encoding).span(range);
                let mut text = now.text().to_owned();
                text.replace_range(span.range(), &change.text);
                text
            }
        };
        now = now.with_text(text);
    }
    now
}
