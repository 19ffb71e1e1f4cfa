//! Visits the values of an object together with their schemas.

use std::collections::BTreeSet;
use std::ptr;

use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::path::Path;
use cpcap_base::model::schema::{self, Shape, Type};
use cpcap_base::yaml::{NodeId, NodeValue, Tree};

/// A value and its field.
#[derive(Clone, Copy, Debug)]
pub(crate) struct VisitedValue<'v> {
    pub node: NodeId,
    /// The key, or `None` for a list entry.
    pub key: Option<NodeId>,
    pub shape: &'v Shape,
    pub path: &'v Path<'v>,
}

/// Restricts a traversal to values of certain shapes.
#[derive(Debug)]
pub(crate) struct ShapeFilter {
    matches: fn(&Shape) -> bool,
    /// The object types that can contain such values. They are static, and their addresses are
    /// cheaper than their names to look up for every field of every object.
    containers: BTreeSet<usize>,
}

impl ShapeFilter {
    /// Precomputes which object types can contain matching values.
    pub(crate) fn new(is: fn(&Shape) -> bool) -> Self {
        let mut filter = Self { matches: is, containers: BTreeSet::new() };
        for kind in ObjectKind::ALL {
            if let Some(root) = schema::root(kind.as_str()) {
                filter.add(&Shape::Object(root));
            }
        }
        filter
    }

    /// Records the types inside `shape`, and returns whether it can contain a match.
    fn add(&mut self, shape: &Shape) -> bool {
        let holds = match shape {
            Shape::List(inner) | Shape::Map(inner) => self.add(inner),
            Shape::Object(object_type) => {
                // No short-circuiting: the types in every field must be recorded.
                let holds =
                    object_type.fields.iter().filter(|field| self.add(&field.shape)).count() > 0;
                if holds {
                    self.containers.insert(ptr::from_ref(*object_type).addr());
                }
                holds
            }
            _ => false,
        };
        holds || (self.matches)(shape)
    }

    fn may_be_in(&self, shape: &Shape) -> bool {
        (self.matches)(shape)
            || match shape {
                Shape::List(inner) | Shape::Map(inner) => self.may_be_in(inner),
                Shape::Object(object_type) => {
                    self.containers.contains(&ptr::from_ref(*object_type).addr())
                }
                _ => false,
            }
    }
}

/// Visits values in source order, skipping unknown fields and type mismatches. With `filter`,
/// visits only matching values and prunes subtrees that cannot contain any.
pub(crate) fn visit_values(
    tree: &Tree<'_>,
    object: NodeId,
    root: &'static Type,
    filter: Option<&ShapeFilter>,
    visit: &mut dyn FnMut(VisitedValue<'_>),
) {
    let visited =
        VisitedValue { node: object, key: None, shape: &Shape::Object(root), path: &Path::ROOT };
    SchemaWalker { tree, filter, visit }.visit_value(visited);
}

struct SchemaWalker<'w> {
    tree: &'w Tree<'w>,
    filter: Option<&'w ShapeFilter>,
    visit: &'w mut dyn FnMut(VisitedValue<'_>),
}

impl SchemaWalker<'_> {
    fn visit_value(&mut self, visited: VisitedValue<'_>) {
        let tree = self.tree;
        if self.filter.is_none_or(|filter| (filter.matches)(visited.shape)) {
            (self.visit)(visited);
        }
        match (visited.shape, tree.value(visited.node)) {
            (Shape::List(shape), NodeValue::Sequence) => {
                for (index, node) in tree.items(visited.node).iter().enumerate() {
                    self.visit_value(VisitedValue {
                        node: *node,
                        key: None,
                        shape,
                        path: &visited.path.index(index),
                    });
                }
            }
            (Shape::Map(shape), NodeValue::Mapping) => {
                for entry in tree.entries(visited.node) {
                    self.visit_value(VisitedValue {
                        node: entry.value,
                        key: Some(entry.key),
                        shape,
                        path: &visited.path.field(tree.key(entry.key)),
                    });
                }
            }
            (Shape::Object(object_type), NodeValue::Mapping) => {
                for entry in tree.entries(visited.node) {
                    let name = tree.key(entry.key);
                    let Some(field) = object_type.field(name) else {
                        continue;
                    };
                    if self.filter.is_none_or(|filter| filter.may_be_in(&field.shape)) {
                        self.visit_value(VisitedValue {
                            node: entry.value,
                            key: Some(entry.key),
                            shape: &field.shape,
                            path: &visited.path.field(name),
                        });
                    }
                }
            }
            _ => {}
        }
    }
}
