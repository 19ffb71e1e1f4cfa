//! Splits a file at `---` lines as kubectl does, without parsing YAML
//! (`docs/gardener/reading.md#documents`).

use super::{ProblemKind, SyntaxProblem};
use crate::text::Span;

/// The input for one document.
#[derive(Debug, PartialEq)]
pub(super) struct Chunk {
    /// Its bytes in the text.
    pub(super) span: Span,
    /// An invalid separator line that makes kubectl reject the chunk.
    pub(super) separator: Option<SyntaxProblem>,
}

/// Returns the non-empty chunks, starting at `from`.
pub(super) fn split_chunks(text: &str, from: usize) -> Vec<Chunk> {
    let bytes = text.as_bytes();
    let mut chunks = Vec::new();
    let mut start = from;
    let mut separator = None;
    let later_lines =
        memchr::memmem::find_iter(&bytes[from..], "\n---").map(|offset| from + offset + 1);
    for line in std::iter::once(from).chain(later_lines) {
        let next =
            memchr::memchr(b'\n', &bytes[line..]).map_or(bytes.len(), |offset| line + offset + 1);
        if let Some(rest) = text[line..next].strip_prefix("---") {
            let content = rest.trim();
            let has_content = !content.is_empty() && !content.starts_with('#');
            // A separator line that nothing precedes becomes part of the chunk after it.
            let closes = line > start;
            if has_content {
                let span = Span::new(line, line + text[line..next].trim_end().len());
                let problem = SyntaxProblem::new(ProblemKind::Separator, span);
                if closes {
                    // kubectl fails on this line before it parses the preceding chunk.
                    chunks.push(Chunk { span: Span::new(start, line), separator: Some(problem) });
                } else {
                    separator = Some(problem);
                }
                // Content on such a line, as YAML allows it, belongs to the document that the line
                // opens.
                start = if rest.starts_with([' ', '\t']) { line } else { next };
            } else if closes {
                chunks.push(Chunk { span: Span::new(start, line), separator: separator.take() });
                start = next;
            }
        }
    }
    if start < bytes.len() || separator.is_some() {
        chunks.push(Chunk { span: Span::new(start, bytes.len()), separator });
    }
    chunks
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cut(text: &str) -> Vec<(&str, bool)> {
        split_chunks(text, 0)
            .into_iter()
            .map(|chunk| (&text[chunk.span.range()], chunk.separator.is_some()))
            .collect()
    }

    #[test]
    fn lines_of_dashes_separate() {
        assert_eq!(cut("a: 1\n---\nb: 2\n"), [("a: 1\n", false), ("b: 2\n", false)]);
        assert_eq!(cut("---\na: 1\n--- # next\r\nb: 2"), [("---\na: 1\n", false), ("b: 2", false)]);
        assert_eq!(cut(" ---\na: |\n  ---\n"), [(" ---\na: |\n  ---\n", false)]);
        assert_eq!(cut(""), []);
        assert_eq!(cut("---\n---\n"), [("---\n", false)]);
    }

    #[test]
    fn a_separator_with_content_invalidates_the_preceding_chunk() {
        assert_eq!(cut("a: 1\n---x\nb: 2\n"), [("a: 1\n", true), ("b: 2\n", false)]);
        assert_eq!(cut("--- {a: 1}\n"), [("--- {a: 1}\n", true)]);
        assert_eq!(cut("----\n"), [("", true)]);
        assert_eq!(cut("----\n---\na: 1\n"), [("---\na: 1\n", true)]);
    }
}
