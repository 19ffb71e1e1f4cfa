//! A single-pass parser for common YAML (`docs/gardener/reading.md#fast-parser`). It builds the same
//! tree as the general parser, and falls back to that parser on any unusual syntax.

mod block;
mod bytes;
mod flow;
mod scalar;
mod words;

use std::borrow::Cow;
use std::collections::HashMap;

use super::tree::{Anchor, NodeId, Style, Tree};
use super::{SyntaxProblem, YamlDocument, alias, merge};
use crate::text::Span;

/// The reason for falling back to the general parser.
pub(super) type FallbackReason = &'static str;

/// The maximum nesting depth, well below the general parser's limit.
const MAX_DEPTH: usize = 60;

/// The maximum key length, well below the general parser's limit.
const LONGEST_KEY: usize = 500;

/// An open collection.
struct PendingCollection {
    id: NodeId,
    /// The position of its first child among the pending ones.
    first: usize,
    /// The column of its entries, if it is not a flow collection.
    column: usize,
    sequence: bool,
}

/// The node that the innermost collection still expects at the end of a line.
#[derive(Clone, Copy)]
enum ExpectedNode {
    Nothing,
    /// A key's value, with the offset to use if it is empty.
    Value(usize),
    /// The node after a dash.
    Item,
}

struct FastParser<'s> {
    text: &'s str,
    /// The text up to the end of the chunk.
    bytes: &'s [u8],
    offset: usize,
    tree: Tree<'s>,
    problems: Vec<SyntaxProblem>,
    frames: Vec<PendingCollection>,
    /// Children of all open collections, in order.
    pending: Vec<NodeId>,
    expected: ExpectedNode,
    /// An anchor whose node comes next.
    anchor: Option<Anchor>,
    /// The last node with each anchor.
    anchors: HashMap<String, NodeId>,
    /// Maps with merge keys, inner ones first.
    merging: Vec<NodeId>,
    aliases: bool,
}

/// Parses one chunk, or returns the reason for falling back.
pub(super) fn parse_chunk(text: &str, chunk: Span) -> Result<YamlDocument<'_>, FallbackReason> {
    bytes::check_characters(&text.as_bytes()[chunk.range()])?;
    let mut parser = FastParser {
        text,
        bytes: &text.as_bytes()[..chunk.end as usize],
        offset: chunk.start as usize,
        tree: Tree::with_capacity(text, chunk.len(), false),
        problems: Vec::new(),
        frames: Vec::with_capacity(16),
        pending: Vec::with_capacity(64),
        expected: ExpectedNode::Nothing,
        anchor: None,
        anchors: HashMap::new(),
        merging: Vec::new(),
        aliases: false,
    };
    parser.blocks()?;
    Ok(parser.finish(chunk))
}

impl<'s> FastParser<'s> {
    #[inline(always)]
    fn push(&mut self, id: NodeId) {
        self.pending.push(id);
        if self.anchor.is_some() {
            self.attach_anchor(id);
        }
    }

    #[cold]
    fn attach_anchor(&mut self, id: NodeId) {
        if let Some(anchor) = self.anchor.take() {
            self.anchors.insert(anchor.name.clone(), id);
            self.tree.side_tables_mut().anchors.insert(id, anchor);
        }
    }

    #[inline(always)]
    fn push_scalar(&mut self, text: Cow<'s, str>, style: Style, start: usize, end: usize) {
        let span = Span::new(start, end);
        let id = match text {
            // Store a string only if it differs from the source.
            Cow::Borrowed(_) => self.tree.push_written(style, span),
            Cow::Owned(_) => self.tree.push_scalar(text, style, span),
        };
        self.push(id);
    }

    /// A collection that begins at an offset.
    fn open(&mut self, sequence: bool, start: usize, column: usize) -> Result<(), FallbackReason> {
        if self.frames.len() >= MAX_DEPTH {
            return Err("deep collections");
        }
        let id = self.tree.push_collection(sequence, Span::at(start));
        self.push(id);
        self.frames.push(PendingCollection { id, first: self.pending.len(), column, sequence });
        Ok(())
    }

    /// Closes the innermost collection. `end` is the end of its bracket, if it has one.
    fn close(&mut self, end: Option<usize>) {
        let Some(frame) = self.frames.pop() else {
            return;
        };
        let children = self.pending.get(frame.first..).unwrap_or_default();
        let end = match (end, children.last()) {
            (Some(end), _) => Span::at(end).end,
            (None, Some(last)) => self.tree.span(*last).end,
            (None, None) => 0,
        };
        let mut span = self.tree.span(frame.id);
        span.end = end.max(span.end);
        let has_distinct_keys = self.tree.set_children(frame.id, children, span);
        self.pending.truncate(frame.first);
        if !has_distinct_keys && !merge::check_keys(&mut self.tree, frame.id, &mut self.problems) {
            self.merging.push(frame.id);
        }
    }

    /// Runs the steps that need the whole tree.
    fn finish(mut self, chunk: Span) -> YamlDocument<'s> {
        if !self.tree.is_empty() {
            self.tree.root = Some(NodeId(0));
        }
        if self.aliases {
            alias::enforce_budget(&mut self.tree, &mut self.problems);
        }
        for mapping in std::mem::take(&mut self.merging) {
            merge::apply_merge_keys(&mut self.tree, mapping, &mut self.problems);
        }
        self.tree.trim();
        YamlDocument {
            index: 0,
            span: chunk,
            tree: self.tree,
            problems: self.problems,
            json: false,
            incomplete: false,
            quick: true,
        }
    }
}
