//! Reads the YAML inside literal block scalars, at its positions in the file.

use super::{NodeKind, Style, read};
use crate::base::source::Source;

const SEPARATOR: &[u8] = b"---";

/// Returns a text with the offsets and lines of `source`, in which each literal block scalar is a
/// document, and everything else is blank.
pub(crate) fn isolate_blocks(source: &Source) -> &str {
    source.blocks.get_or_init(|| {
        let text = source.text().as_bytes();
        let blank = |byte: &u8| if matches!(byte, b'\n' | b'\r') { *byte } else { b' ' };
        let mut isolated: Vec<u8> = text.iter().map(blank).collect();
        for document in read(source.text()) {
            let tree = &document.tree;
            for node in tree.ids().map(|id| tree.node(id)) {
                if !matches!(node.kind, NodeKind::Scalar { style: Style::Literal, .. }) {
                    continue;
                }
                let header = source.line_index(node.span.start);
                let separator = source.line_span(header).range();
                let Some(&start) = source.line_starts().get(header + 1) else { continue };
                let content = start as usize..node.span.range().end;
                if separator.len() >= SEPARATOR.len() && !content.is_empty() {
                    isolated[separator.start..][..SEPARATOR.len()].copy_from_slice(SEPARATOR);
                    isolated[content.clone()].copy_from_slice(&text[content]);
                }
            }
        }
        String::from_utf8(isolated).unwrap_or_default()
    })
}

#[cfg(test)]
mod tests {
    use super::{Source, isolate_blocks};

    #[test]
    fn each_block_is_a_document_at_its_position() {
        let source = Source::new("", "é: |\n  a: 1\nlist:\n- |- # note\n  - b\n\nc: d\n");
        assert_eq!(isolate_blocks(&source), "---  \n  a: 1\n     \n---        \n  - b\n\n    \n");
    }
}
