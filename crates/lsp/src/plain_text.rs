//! Converts hovers and completion documentation for clients that do not render Markdown.

use lsp_types::{MarkupContent, MarkupKind};

/// Whether a client lists plain text as its preferred format.
pub(super) fn is_preferred(formats: Option<&[MarkupKind]>) -> bool {
    matches!(formats, Some([MarkupKind::PlainText, ..]))
}

/// Removes code fences and backslash escapes, the only markup that the features emit apart from
/// inline code. That keeps its backticks, as in diagnostics.
pub(super) fn strip_markdown(content: &mut MarkupContent) {
    let mut in_block = false;
    let mut lines = Vec::new();
    for line in content.value.lines() {
        if line.starts_with("```") {
            in_block = !in_block;
        } else {
            lines.push(if in_block { line.to_owned() } else { unescape_line(line) });
        }
    }
    content.kind = MarkupKind::PlainText;
    content.value = lines.join("\n");
}

fn unescape_line(line: &str) -> String {
    let mut plain = String::new();
    let mut in_code = false;
    let mut chars = line.chars().peekable();
    while let Some(next) = chars.next() {
        in_code ^= next == '`';
        let escaped =
            chars.next_if(|after| next == '\\' && !in_code && after.is_ascii_punctuation());
        plain.push(escaped.unwrap_or(next));
    }
    plain
}
