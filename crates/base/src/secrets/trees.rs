//! Finds the secrets in a parsed document.

use std::collections::HashSet;
use std::ops::Range;

use super::{MapIdentity, Secrecy, ValueContext};
use crate::model::cursor::Cursor;
use crate::source::Span;
use crate::yaml::{NodeId, NodeKind, NodeValue, Tree};

/// A node with its context.
#[derive(Clone, Copy)]
pub struct LocatedValue<'t> {
    tree: &'t Tree<'t>,
    pub node: NodeId,
    pub context: ValueContext,
}

impl<'t> LocatedValue<'t> {
    pub(super) fn root(tree: &'t Tree<'t>) -> Option<Self> {
        Some(Self { tree, node: tree.root()?, context: ValueContext::default() })
    }

    /// Finds the value at `span`. The span of a key finds the value of that key.
    pub fn at(tree: &'t Tree<'t>, span: Span) -> Option<Self> {
        let mut value = Self::root(tree)?;
        let is_within = |outer: Span| outer != span && outer.contains(span);
        while is_within(tree.span(value.node)) {
            value = match tree.node(value.node).kind {
                NodeKind::Mapping(pairs) => {
                    let index = find_child(pairs, span, |pair| {
                        tree.span(pair.0).start..tree.span(pair.1).end
                    })?;
                    let (key, node) = &pairs[index];
                    let key = tree.key(*key);
                    let map = MapIdentity::read_for(key, |field| value.read_string(field));
                    let context = value.context.enter(key, map);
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
            _ => self.context.enter_item(""),
        };
        Some(Self { node: *items.get(index)?, context, ..self })
    }

    fn read_string(self, key: &str) -> Option<&'t str> {
        self.tree.string(self.tree.get(self.node, key)?.value)
    }

    pub fn is_collection(self) -> bool {
        let node = self.tree.node(self.tree.target(self.node));
        matches!(node.kind, NodeKind::Mapping(_) | NodeKind::Sequence(_))
    }

    /// Whether this is a scalar that must be hidden as a whole.
    pub fn is_secret(self) -> bool {
        let node = self.tree.target(self.node);
        let NodeKind::Scalar { text, .. } = self.tree.node(node).kind else {
            return false;
        };
        !matches!(self.tree.value(node), NodeValue::Null | NodeValue::Bool(_))
            && (self.context.classify(text) == Secrecy::Secret
                || self.tree.known_secrets.occur_in(text))
    }

    /// Whether this is a password in braces, which YAML reads as a map whose keys have no values.
    fn is_misread_as_map(self) -> bool {
        let NodeKind::Mapping(pairs) = self.tree.node(self.node).kind else {
            return false;
        };
        self.context.holds_credentials()
            && !pairs.is_empty()
            && pairs.iter().all(|(_, value)| self.tree.value(*value) == NodeValue::Null)
    }

    /// Lists the secret scalars in this value, including those of duplicate keys.
    pub fn list_secrets(self) -> Vec<Self> {
        let mut secrets = Vec::new();
        self.visit(|value, _| {
            if value.is_secret_where_written() {
                secrets.push(value);
            }
        });
        secrets
    }

    pub(super) fn is_secret_where_written(self) -> bool {
        let is_alias = matches!(self.tree.node(self.node).kind, NodeKind::Alias(_));
        !is_alias && (self.is_secret() || self.is_misread_as_map())
    }

    /// Calls `visitor` with this value and each one in it, and with the key that it is written under.
    pub(super) fn visit(self, mut visitor: impl FnMut(Self, Option<NodeId>)) {
        let tree = self.tree;
        let mut followed_aliases = HashSet::new();
        let mut pending = vec![(self, None)];
        while let Some((value, key)) = pending.pop() {
            visitor(value, key);
            match tree.node(value.node).kind {
                NodeKind::Mapping(pairs) => {
                    let map = MapIdentity::read(|field| value.read_string(field));
                    for (key, node) in pairs {
                        let context = value.context.enter(tree.key(*key), map);
                        pending.push((Self { tree, node: *node, context }, Some(*key)));
                    }
                }
                NodeKind::Sequence(items) => {
                    let items = (0..items.len()).filter_map(|index| value.enter_item(items, index));
                    pending.extend(items.map(|item| (item, None)));
                }
                NodeKind::Alias(Some(node)) => {
                    if followed_aliases.insert((node, value.context)) {
                        pending.push((Self { node, ..value }, None));
                    }
                }
                NodeKind::Scalar { .. } | NodeKind::Alias(None) => {}
            }
        }
    }
}

/// Whether a Secret or a secret variable has supplied any part of a value.
pub(super) fn has_known_secret(value: Cursor<'_>) -> bool {
    let tree = value.tree();
    let Some(node) = value.node() else {
        return false;
    };
    if tree.known_secrets.is_empty() {
        return false;
    }
    let mut is_found = false;
    LocatedValue { tree, node, context: ValueContext::default() }.visit(|value, _| {
        if let NodeKind::Scalar { text, .. } = tree.node(value.node).kind {
            is_found |= tree.known_secrets.occur_in(text);
        }
    });
    is_found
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
