//! Visits the values of an object together with their schemas.

use std::collections::BTreeSet;
use std::ptr;

use crate::base::model::object::ObjectKind;
use crate::base::model::path::Path;
use crate::base::model::schema::{self, Shape, Type};
use crate::base::yaml::{NodeId, NodeValue, Tree};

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
    is: fn(&Shape) -> bool,
    /// The addresses of the object types that can contain such values.
    holders: BTreeSet<usize>,
}

impl ShapeFilter {
    /// Precomputes which object types can contain matching values.
    #[must_use]
    pub(crate) fn new(is: fn(&Shape) -> bool) -> Self {
        let mut wanted = Self {
            is,
            holders: BTreeSet::new(),
        };
        for kind in ObjectKind::ALL {
            if let Some(root) = schema::root(kind.as_str()) {
                wanted.add(&Shape::Object(root));
            }
        }
        wanted
    }

    /// Records the types inside `shape`, and returns whether it can contain a match.
    fn add(&mut self, shape: &Shape) -> bool {
        let holds = match shape {
            Shape::List(inner) | Shape::Map(inner) => self.add(inner),
            Shape::Object(object_type) => {
                // No short-circuiting: the types in every field must be recorded.
                let fields = object_type.fields.iter();
                let holds = fields.filter(|field| self.add(&field.shape)).count() > 0;
                if holds {
                    self.holders.insert(ptr::from_ref(*object_type).addr());
                }
                holds
            }
            _ => false,
        };
        holds || (self.is)(shape)
    }

    fn may_be_in(&self, shape: &Shape) -> bool {
        (self.is)(shape)
            || match shape {
                Shape::List(inner) | Shape::Map(inner) => self.may_be_in(inner),
                Shape::Object(object_type) => {
                    self.holders.contains(&ptr::from_ref(*object_type).addr())
                }
                _ => false,
            }
    }
}

/// Visits values in source order, skipping unknown fields and type mismatches. With `wanted`,
/// visits only matching values and prunes subtrees that cannot contain any.
pub(crate) fn visit_values(
    tree: &Tree<'_>,
    object: NodeId,
    root: &'static Type,
    wanted: Option<&ShapeFilter>,
    visit: &mut dyn FnMut(VisitedValue<'_>),
) {
    let at = VisitedValue {
        node: object,
        key: None,
        shape: &Shape::Object(root),
        path: &Path::ROOT,
    };
    SchemaWalker {
        tree,
        wanted,
        visit,
    }
    .value(at);
}

struct SchemaWalker<'w> {
    tree: &'w Tree<'w>,
    wanted: Option<&'w ShapeFilter>,
    visit: &'w mut dyn FnMut(VisitedValue<'_>),
}

impl SchemaWalker<'_> {
    fn value(&mut self, at: VisitedValue<'_>) {
        let tree = self.tree;
        if self.wanted.is_none_or(|wanted| (wanted.is)(at.shape)) {
            (self.visit)(at);
        }
        match (at.shape, tree.value(at.node)) {
            (Shape::List(shape), NodeValue::Sequence) => {
                for (index, node) in tree.items(at.node).iter().enumerate() {
                    self.value(VisitedValue {
                        node: *node,
                        key: None,
                        shape,
                        path: &at.path.index(index),
                    });
                }
            }
            (Shape::Map(shape), NodeValue::Mapping) => {
                for entry in tree.entries(at.node) {
                    self.value(VisitedValue {
                        node: entry.value,
                        key: Some(entry.key),
                        shape,
                        path: &at.path.field(tree.key(entry.key)),
                    });
                }
            }
            (Shape::Object(object_type), NodeValue::Mapping) => {
                for entry in tree.entries(at.node) {
                    let name = tree.key(entry.key);
                    let Some(field) = object_type.field(name) else {
                        continue;
                    };
                    if self
                        .wanted
                        .is_none_or(|wanted| wanted.may_be_in(&field.shape))
                    {
                        self.value(VisitedValue {
                            node: entry.value,
                            key: Some(entry.key),
                            shape: &field.shape,
                            path: &at.path.field(name),
                        });
                    }
                }
            }
            _ => {}
        }
    }
}
