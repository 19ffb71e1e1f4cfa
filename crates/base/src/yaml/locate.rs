//! Finds the path from a document's root to a byte offset.

use crate::text::Span;

use super::{NodeId, NodeKind, Tree};

/// A step into a collection, as it is written: aliases and merges are not followed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TreeStep {
    /// To the entry of a mapping with this key and value.
    Key(NodeId, NodeId),
    /// To this element of a sequence.
    Item(usize, NodeId),
}

impl TreeStep {
    pub fn key(self) -> Option<NodeId> {
        match self {
            Self::Key(key, _) => Some(key),
            Self::Item(..) => None,
        }
    }

    /// The value or the item.
    pub fn node(self) -> NodeId {
        let (Self::Key(_, node) | Self::Item(_, node)) = self;
        node
    }
}

/// The innermost key or value at an offset.
pub struct Location {
    pub node: NodeId,
    /// Set if `node` is a key.
    pub value: Option<NodeId>,
    /// The keys that lead to it, including itself.
    pub keys: Vec<NodeId>,
    /// The collections around it, innermost first.
    pub collections: Vec<NodeId>,
}

impl Tree<'_> {
    pub fn locate(&self, offset: u32) -> Option<Location> {
        let steps = self.way_to(offset);
        let mut collections = Vec::from_iter(steps.iter().rev().map(|step| step.node()));
        collections.push(self.root()?);
        let innermost = collections.remove(0);
        let keys = Vec::from_iter(steps.iter().filter_map(|step| step.key()));
        let key = keys.last().copied().filter(|key| offset < self.span(*key).end);
        let node = key.unwrap_or(innermost);
        Some(Location { node, value: key.map(|_| innermost), keys, collections })
    }

    /// The value that `keys` lead to from a map.
    pub fn follow(&self, map: NodeId, keys: &[&str]) -> Option<NodeId> {
        keys.iter().try_fold(map, |map, key| Some(self.get(map, key)?.value))
    }

    /// The path to an offset. Children are in source order, so each step is a binary search.
    #[must_use]
    pub fn way_to(&self, offset: u32) -> Vec<TreeStep> {
        let mut steps = Vec::new();
        let mut node = self.root();
        while let Some(step) = node.and_then(|node| self.step_towards(node, offset)) {
            steps.push(step);
            node = Some(step.node()).filter(|child| self.span(*child).start <= offset);
        }
        steps
    }

    /// The entry or item of a collection that contains an offset.
    fn step_towards(&self, collection: NodeId, offset: u32) -> Option<TreeStep> {
        let has_started = |node: &NodeId| self.span(*node).start <= offset;
        let has_ended = |node: NodeId| self.span(node).end <= offset;
        match self.node(collection).kind {
            NodeKind::Mapping(pairs) => {
                let (key, value) =
                    *pairs[..pairs.partition_point(|(key, _)| has_started(key))].last()?;
                (!has_ended(value) || !has_ended(key)).then_some(TreeStep::Key(key, value))
            }
            NodeKind::Sequence(items) => {
                let index = items.partition_point(has_started).checked_sub(1)?;
                let item = items[index];
                (!has_ended(item)).then_some(TreeStep::Item(index, item))
            }
            NodeKind::Scalar { .. } | NodeKind::Alias(_) => None,
        }
    }

    /// Whether `span` covers just a key, or a key and its scalar value.
    #[must_use]
    pub fn is_entry(&self, span: Span) -> bool {
        let steps = self.way_to(span.start);
        matches!(steps.last(), Some(TreeStep::Key(key, _)) if self.span(*key).start == span.start)
            && steps == self.way_to(span.end.saturating_sub(1))
    }
}
