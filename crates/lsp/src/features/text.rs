//! Applies the client's edits to a buffer.

use cpcap_base::source::Source;
use lsp_types::TextDocumentContentChangeEvent;

use super::{PositionConverter, PositionEncoding};

/// Applies changes in order. A change without a range replaces the whole buffer.
#[must_use]
pub fn apply_changes(
    source: &Source,
    changes: Vec<TextDocumentContentChangeEvent>,
    encoding: PositionEncoding,
) -> Source {
    let mut current = source.with_text(source.text());
    for change in changes {
        let text = match change.range {
            None => change.text,
            Some(range) => {
                let span = PositionConverter::new(&current, encoding).span(range);
                let mut text = current.text().to_owned();
                text.replace_range(span.range(), &change.text);
                text
            }
        };
        current = current.with_text(text);
    }
    current
}
