//! Finds the secrets in a parsed document.

use std::collections::HashSet;
use std::ops::Range;

use super::{MapIdentity, Secrecy, ValueContext};
use crate::base::source::Span;
use crate::base::yaml::{NodeId, NodeKind, NodeValue, Tree};

/// A node with its context.
#[derive(Clone, Copy)]
pub(crate) struct LocatedValue<'t> {
    tree: &'t Tree<'t>,
    pub node: NodeId,
    pub context: ValueContext,
}

impl<'t> LocatedValue<'t> {
    pub(super) fn root(tree: &'t Tree<'t>) -> Option<Self> {
        Some(Self { tree, node: tree.root()?, context: ValueContext::default() })
    }

    /// Finds the value at `span`. The span of a key finds the value of that key.
    pub(crate) fn at(tree: &'t Tree<'t>, span: Span) -> Option<Self> {
        let mut value = Self::root(tree)?;
        let is_within =
            |outer: Span| outer != span && outer.start <= span.start && span.end <= outer.end;
        while is_within(tree.span(value.node)) {
            value = match tree.node(value.node).kind {
                NodeKind::Mapping(pairs) => {
                    let index = find_child(pairs, span, |pair| {
                        tree.span(pair.0).start..tree.span(pair.1).end
                    })?;
                    let (key, node) = &pairs[index];
                    let context = value.context.enter(tree.key(*key), value.identify());
                    Self { tree, node: *node, context }
                }
                NodeKind::Sequence(items) => {
                    let index = find_child(items, span, |item| {
                        tree.span(*item).start..tree.span(*item).end
                    });
                    value.enter_item(items, index.unwrap_or(0))?
                }
                NodeKind::Scalar { .. } | NodeKind::Alias(_) => break,
            };
        }
        Some(value)
    }

    fn enter_item(self, items: &[NodeId], index: usize) -> Option<Self> {
        let context = match items.get(..index)?.last().map(|node| self.tree.value(*node)) {
            Some(NodeValue::String(previous)) => self.context.enter_item(previous),
            _ => self.context,
        };
        Some(Self { node: *items.get(index)?, context, ..self })
    }

    fn identify(self) -> MapIdentity<'t> {
        MapIdentity::read(|key| match self.tree.value(self.tree.get(self.node, key)?.value) {
            NodeValue::String(text) => Some(text),
            _ => None,
        })
    }

    pub(crate) fn is_collection(self) -> bool {
        let node = self.tree.node(self.tree.target(self.node));
        matches!(node.kind, NodeKind::Mapping(_) | NodeKind::Sequence(_))
    }

    /// Whether this is a scalar that must be hidden as a whole.
    pub(crate) fn is_secret(self) -> bool {
        let node = self.tree.target(self.node);
        let NodeKind::Scalar { text, .. } = self.tree.node(node).kind else {
            return false;
        };
        !matches!(self.tree.value(node), NodeValue::Null | NodeValue::Bool(_))
            && self.context.classify(text) == Secrecy::Secret
    }

    /// Lists the secret scalars in this value, including those of duplicate keys.
    pub(crate) fn list_secrets(self) -> Vec<Self> {
        let tree = self.tree;
        let mut secrets = Vec::new();
        let mut followed_aliases = HashSet::new();
        let mut pending = vec![self];
        while let Some(value) = pending.pop() {
            match tree.node(value.node).kind {
                NodeKind::Mapping(pairs) => {
                    let map = value.identify();
                    pending.extend(pairs.iter().map(|(key, node)| Self {
                        tree,
                        node: *node,
                        context: value.context.enter(tree.key(*key), map),
                    }));
                }
                NodeKind::Sequence(items) => {
                    pending.extend(
                        (0..items.len()).filter_map(|index| value.enter_item(items, index)),
                    );
                }
                NodeKind::Alias(Some(node)) => {
                    if followed_aliases.insert((node, value.context)) {
                        pending.push(Self { node, ..value });
                    }
                }
                NodeKind::Scalar { .. } if value.is_secret() => secrets.push(value),
                NodeKind::Scalar { .. } | NodeKind::Alias(None) => {}
            }
        }
        secrets
    }
}

/// Returns the position of the child in which `span` starts, or else of the one before it.
fn find_child<T>(children: &[T], span: Span, extent: impl Fn(&T) -> Range<u32>) -> Option<usize> {
    let contains = |child: &T| extent(child).contains(&span.start);
    let nearest =
        children.partition_point(|child| extent(child).start <= span.start).checked_sub(1);
    // A simulated apply appends the stored fields, whose spans are out of order.
    nearest
        .filter(|index| contains(&children[*index]))
        .or_else(|| children.iter().position(contains))
        .or(nearest)
}
