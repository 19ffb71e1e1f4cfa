//! Reads the YAML inside literal block scalars, at its positions in the file.

use super::{NodeKind, Style, read};

const SEPARATOR: &[u8] = b"---";
const LINE_ENDS: [char; 2] = ['\n', '\r'];

/// Returns a text with the offsets and lines of `text`, in which each literal block scalar is a
/// document, and everything else is blank.
pub(crate) fn isolate_blocks(text: &str) -> String {
    let blank = |byte: u8| if matches!(byte, b'\n' | b'\r') { byte } else { b' ' };
    let mut isolated: Vec<u8> = text.bytes().map(blank).collect();
    for document in read(text) {
        let tree = &document.tree;
        for node in tree.ids().map(|id| tree.node(id)) {
            if !matches!(node.kind, NodeKind::Scalar { style: Style::Literal, .. }) {
                continue;
            }
            let block = node.span.range();
            let header = text[..block.start].rfind(LINE_ENDS).map_or(0, |end| end + 1);
            let Some(length) = text[header..block.end].find(LINE_ENDS) else { continue };
            let content = header + length..block.end;
            if length >= SEPARATOR.len() {
                isolated[header..][..SEPARATOR.len()].copy_from_slice(SEPARATOR);
                isolated[content.clone()].copy_from_slice(text[content].as_bytes());
            }
        }
    }
    String::from_utf8(isolated).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::isolate_blocks;

    #[test]
    fn each_block_is_a_document_at_its_position() {
        let text = "é: |\n  a: 1\nlist:\n- |- # note\n  - b\n\nc: d\n";
        assert_eq!(isolate_blocks(text), "---  \n  a: 1\n     \n---        \n  - b\n\n    \n");
    }
}
