//! Copies part of a tree while adding, replacing and removing values.
//!
//! The copy keeps the spans of the original, so findings about it point into the original text.

use std::borrow::Cow;

use serde_json::Value as Json;

use crate::text::Span;
use crate::yaml::tree::{NodeId, NodeKind, NodeValue, Style, Tree};

/// A step of the path of a [`ValueEdit`].
pub trait EditStep: PartialEq {
    /// The key, for a step into a mapping.
    fn key(&self) -> Option<&str>;
    /// The index in the original, for a step into a sequence. An index past the end appends.
    fn index(&self) -> Option<usize>;
}

/// A path and its new value: a scalar, an empty collection, or `None` to remove it.
pub(crate) type ValueEdit<'e, S> = (&'e [S], Option<&'e Json>);

impl Tree<'_> {
    /// Copies the subtree at `root` with aliases expanded and `edits` applied.
    ///
    /// `text` is the source of this tree, and `edits` must be sorted by path. An added value is
    /// located at the nearest enclosing key.
    #[must_use]
    pub fn edited_copy<'s, S: EditStep>(
        &self,
        text: &'s str,
        root: NodeId,
        edits: &[ValueEdit<'_, S>],
    ) -> Tree<'s> {
        let span = self.span(root);
        let mut copier =
            TreeCopier { original: self, copy: Tree::with_capacity(text, span.len(), self.json) };
        copier.copy.is_copy = true;
        copier.copy.substitution = self.substitution;
        copier.copy.known_secrets = self.known_secrets.clone();
        copier.copy.root = copier.copy_value(Some(root), span, edits, 0);
        copier.copy
    }
}

struct TreeCopier<'o, 's> {
    original: &'o Tree<'o>,
    copy: Tree<'s>,
}

impl TreeCopier<'_, '_> {
    /// All `edits` share their first `depth` steps, which lead to `node`.
    fn copy_value<S: EditStep>(
        &mut self,
        node: Option<NodeId>,
        key_span: Span,
        edits: &[ValueEdit<'_, S>],
        depth: usize,
    ) -> Option<NodeId> {
        let original = self.original;
        let span = node.map_or(Span::at(key_span.range().end), |node| original.span(node));
        let nested = match edits {
            [(path, None), ..] if path.len() == depth => return None,
            [(path, Some(value))] if path.len() == depth => return Some(self.add(value, span)),
            [(path, _), nested @ ..] if path.len() == depth => nested,
            _ => edits,
        };
        let is_sequence = match (node.map(|node| original.value(node)), nested.first()) {
            (Some(NodeValue::Sequence), _) => true,
            (Some(NodeValue::Mapping), _) => false,
            (None | Some(NodeValue::Null), Some((path, _))) => path[depth].index().is_some(),
            _ => return node.map(|node| self.copy_scalar(node)),
        };
        let collection = self.copy.push_collection(is_sequence, span);
        let children = if is_sequence {
            self.copy_items(node, key_span, nested, depth)
        } else {
            self.copy_entries(node, key_span, nested, depth)
        };
        self.copy.set_children(collection, &children, span);
        Some(collection)
    }

    fn copy_items<S: EditStep>(
        &mut self,
        node: Option<NodeId>,
        key_span: Span,
        edits: &[ValueEdit<'_, S>],
        depth: usize,
    ) -> Vec<NodeId> {
        let original = self.original;
        let mut groups = edits.chunk_by(|a, b| a.0[depth] == b.0[depth]).peekable();
        let items = node.map_or(&[][..], |node| original.items(node));
        let mut children = Vec::with_capacity(items.len());
        for (index, &item) in items.iter().enumerate() {
            let group = groups.next_if(|group| group[0].0[depth].index() == Some(index));
            let first_key = original.entries(item).next().map(|entry| entry.key);
            let span = original.span(first_key.unwrap_or(item));
            children.extend(self.copy_value(Some(item), span, group.unwrap_or(&[]), depth + 1));
        }
        for group in groups {
            children.extend(self.copy_value(None, key_span, group, depth + 1));
        }
        children
    }

    fn copy_entries<S: EditStep>(
        &mut self,
        node: Option<NodeId>,
        key_span: Span,
        edits: &[ValueEdit<'_, S>],
        depth: usize,
    ) -> Vec<NodeId> {
        let original = self.original;
        let mut groups: Vec<_> = edits
            .chunk_by(|a, b| a.0[depth] == b.0[depth])
            .map(|group| (group[0].0[depth].key().unwrap_or_default(), group))
            .collect();
        let mut children = Vec::new();
        for entry in node.into_iter().flat_map(|node| original.entries(node)) {
            let name = original.key(entry.key);
            let span = original.span(entry.key);
            let group = groups.binary_search_by_key(&name, |group| group.0);
            let group = group.map_or(&[][..], |index| std::mem::take(&mut groups[index].1));
            let key = self.copy.push_scalar(name.into(), Style::Plain, span);
            if let Some(value) = self.copy_value(Some(entry.value), span, group, depth + 1) {
                children.extend([key, value]);
            }
        }
        for (name, group) in groups.into_iter().filter(|group| !group.1.is_empty()) {
            let key = self.copy.push_scalar(name.into(), Style::Plain, key_span);
            if let Some(value) = self.copy_value(None, key_span, group, depth + 1) {
                children.extend([key, value]);
            }
        }
        children
    }

    fn copy_scalar(&mut self, node: NodeId) -> NodeId {
        let original = self.original;
        let target = original.target(node);
        let span = original.span(node);
        match original.node(target).kind {
            NodeKind::Scalar { text, style } if original.tag(target).is_none() => {
                self.copy.push_scalar(text.into(), style, span)
            }
            _ => self.add(&original.to_json(target), span),
        }
    }

    fn add(&mut self, value: &Json, span: Span) -> NodeId {
        match value {
            Json::Array(_) | Json::Object(_) => self.copy.push_collection(value.is_array(), span),
            Json::String(text) => {
                self.copy.push_scalar(Cow::Borrowed(text), Style::DoubleQuoted, span)
            }
            _ => self.copy.push_scalar(value.to_string().into(), Style::Plain, span),
        }
    }
}
