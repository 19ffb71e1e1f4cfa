//! Finds the path from a document's root to a byte offset.

use crate::base::text::Span;

use super::{NodeId, NodeKind, Tree};

/// A step into a collection, as it is written: aliases and merges are not followed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TreeStep {
    /// To the entry of a mapping with this key.
    Key(NodeId),
    /// To this element of a sequence.
    Item(usize, NodeId),
}

impl Tree<'_> {
    /// The path to an offset. Children are in source order, so each step is a binary search.
    #[must_use]
    pub(crate) fn way_to(&self, offset: u32) -> Vec<TreeStep> {
        let mut steps = Vec::new();
        let mut node = self.root();
        while let Some((step, child)) = node.and_then(|node| self.step_towards(node, offset)) {
            steps.push(step);
            node = (self.span(child).start <= offset).then_some(child);
        }
        steps
    }

    /// The entry or item of a collection that contains an offset, and its value.
    fn step_towards(&self, collection: NodeId, offset: u32) -> Option<(TreeStep, NodeId)> {
        let has_started = |node: &NodeId| self.span(*node).start <= offset;
        let has_ended = |node: NodeId| self.span(node).end <= offset;
        match self.node(collection).kind {
            NodeKind::Mapping(pairs) => {
                let (key, value) =
                    *pairs[..pairs.partition_point(|(key, _)| has_started(key))].last()?;
                (!has_ended(value) || !has_ended(key)).then_some((TreeStep::Key(key), value))
            }
            NodeKind::Sequence(items) => {
                let index = items.partition_point(has_started).checked_sub(1)?;
                let item = items[index];
                (!has_ended(item)).then_some((TreeStep::Item(index, item), item))
            }
            NodeKind::Scalar { .. } | NodeKind::Alias(_) => None,
        }
    }

    /// Whether `span` covers just a key, or a key and its scalar value.
    #[must_use]
    pub(crate) fn is_entry(&self, span: Span) -> bool {
        let steps = self.way_to(span.start);
        matches!(steps.last(), Some(TreeStep::Key(key)) if self.span(*key).start == span.start)
            && steps == self.way_to(span.end.saturating_sub(1))
    }
}
