//! Finds comments. The parser drops them, so they are located as `#` characters outside scalar
//! spans.

use super::{NodeId, NodeKind, Style, Tree, YamlDocument};
use crate::text::Span;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Comment {
    /// From its `#` to the end of the line.
    pub span: Span,
    /// The line contains only comments.
    pub alone: bool,
}

/// Finds comments of the form `# word …`, even after another comment on the line. Costs one search
/// if `word` does not occur.
#[must_use]
pub fn comments(text: &str, documents: &[YamlDocument<'_>], word: &str) -> Vec<Comment> {
    let hashes: Vec<usize> = memchr::memmem::find_iter(text.as_bytes(), word)
        .filter_map(|offset| hash_before(text, offset))
        .collect();
    filter_comments(hashes, text, documents).collect()
}

/// Finds all comments, each extending to the end of its line.
#[must_use]
pub fn all_comments(text: &str, documents: &[YamlDocument<'_>]) -> Vec<Comment> {
    let hashes = memchr::memchr_iter(b'#', text.as_bytes())
        .filter(|hash| starts_comment(text, *hash))
        .collect();
    let mut end = 0;
    let is_first = |comment: &Comment| {
        let first = comment.span.start >= end;
        end = comment.span.end.max(end);
        first
    };
    filter_comments(hashes, text, documents).filter(is_first).collect()
}

/// Keeps the candidate `#` positions that are outside scalars.
fn filter_comments<'t>(
    hashes: Vec<usize>,
    text: &'t str,
    documents: &[YamlDocument<'_>],
) -> impl Iterator<Item = Comment> + use<'t> {
    let searched = if hashes.is_empty() { &[] } else { documents };
    let mut scalars: Vec<Span> =
        searched.iter().flat_map(|document| scalar_spans(document, text)).collect();
    scalars.sort_unstable();
    let is_comment = move |hash: &usize| {
        let next = scalars.partition_point(|span| span.start as usize <= *hash);
        next.checked_sub(1).is_none_or(|index| scalars[index].end as usize <= *hash)
    };
    hashes.into_iter().filter(is_comment).map(|hash| comment_at(text, hash))
}

/// The comment-opening `#` that precedes `word`, separated only by whitespace.
fn hash_before(text: &str, word: usize) -> Option<usize> {
    let before = text[..word].trim_end_matches([' ', '\t']);
    let hash = before.strip_suffix('#')?.len();
    starts_comment(text, hash).then_some(hash)
}

/// A `#` starts a comment only after whitespace.
fn starts_comment(text: &str, hash: usize) -> bool {
    text[..hash]
        .chars()
        .next_back()
        .is_none_or(|c| c.is_whitespace() || c == '#' || c == '\u{feff}')
}

fn comment_at(text: &str, hash: usize) -> Comment {
    let end = text[hash..].find(['\n', '\r']).map_or(text.len(), |length| hash + length);
    let line = text[..hash].rfind(['\n', '\r']).map_or(0, |offset| offset + 1);
    let before = text[line..hash].trim_start_matches('\u{feff}').trim_start();
    Comment { span: Span::new(hash, end), alone: before.is_empty() || before.starts_with('#') }
}

/// The spans in which `#` is not a comment: all scalars, or the whole document for JSON.
fn scalar_spans(document: &YamlDocument<'_>, text: &str) -> Vec<Span> {
    if document.json {
        return vec![document.span];
    }
    let tree = &document.tree;
    tree.ids().filter_map(|id| scalar_content_span(tree, id, text)).collect()
}

fn scalar_content_span(tree: &Tree<'_>, id: NodeId, text: &str) -> Option<Span> {
    let NodeKind::Scalar { style, .. } = tree.node(id).kind else {
        return None;
    };
    let span = tree.span(id);
    if !matches!(style, Style::Literal | Style::Folded) {
        return Some(span);
    }
    // The line of `|` may end with a comment.
    let header = text.get(span.range())?.find(['\n', '\r'])?;
    Some(Span::new(span.start as usize + header, span.end as usize))
}
