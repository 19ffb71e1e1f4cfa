//! Finds the YAML nodes that enclose an offset, with their schema types.

use crate::analysis::landscape::DecodedObject;
use crate::base::model::schema::{Field, Shape, Type, root};
use crate::base::source::Span;
use crate::base::yaml::{NodeId, NodeKind, NodeValue, Tree, TreeStep};
use crate::gardener::shoot::validation::{ShootConfigType, shoot_config_types};
use crate::output::schemas;

/// A node on the path from an object's root to an offset.
#[derive(Clone, Copy, Debug)]
pub(super) struct EnclosingNode {
    pub node: NodeId,
    /// Its schema type, if known.
    pub shape: Option<Shape>,
    /// The schema field whose value it is.
    pub field: Option<SchemaField>,
    /// Its key, if it is a map value.
    pub key: Option<NodeId>,
}

/// A field of a known type.
#[derive(Clone, Copy, Debug)]
pub(super) struct SchemaField {
    pub owner: &'static Type,
    pub field: &'static Field,
    /// The location of its key.
    pub key: Span,
}

/// The nodes that enclose an offset, outermost first. Empty if it is outside the object.
pub(super) fn enclosing_nodes(item: &DecodedObject<'_>, byte: u32) -> Vec<EnclosingNode> {
    let tree = &item.document.tree;
    let Some(outermost) = tree.root() else {
        return Vec::new();
    };
    let start = |node: NodeId| EnclosingNode {
        node,
        shape: root(item.object.kind.as_str()).map(Shape::Object),
        field: None,
        key: None,
    };
    let mut node = outermost;
    let mut levels = Vec::new();
    if node == item.object.node {
        levels.push(start(node));
    }
    for turn in tree.way_to(byte) {
        let shape = levels.last().and_then(|level: &EnclosingNode| level.shape);
        let (next, shape, field, key) = match turn {
            TreeStep::Key(key) => {
                let Some(value) = value_of(tree, node, key) else {
                    break;
                };
                let (shape, field) = child_schema(tree, shape, node, key, value);
                (value, shape, field, Some(key))
            }
            TreeStep::Item(_, element) => match shape {
                Some(Shape::List(inner)) => (element, Some(*inner), None, None),
                _ => (element, None, None, None),
            },
        };
        node = next;
        if node == item.object.node {
            levels = vec![start(node)];
        } else if !levels.is_empty() {
            levels.push(EnclosingNode {
                node,
                shape,
                field,
                key,
            });
        }
    }
    levels
}

/// The schema type of a map value and, if the map is a struct, its field.
fn child_schema(
    tree: &Tree<'_>,
    shape: Option<Shape>,
    map: NodeId,
    key: NodeId,
    value: NodeId,
) -> (Option<Shape>, Option<SchemaField>) {
    match shape {
        Some(Shape::Object(owner)) => {
            let Some(field) = owner.field(tree.key(key)) else {
                return (None, None);
            };
            let shape = match field.shape {
                Shape::Raw => schemas::provider_config_type(tree, value)
                    .or_else(|| {
                        shoot_config_type(tree, map, field.name).map(|config| config.schema)
                    })
                    .map(Shape::Object),
                shape => Some(shape),
            };
            let key = tree.span(key);
            (shape, Some(SchemaField { owner, field, key }))
        }
        Some(Shape::Map(inner)) => (Some(*inner), None),
        _ => (None, None),
    }
}

/// The type of a section of `spec.provider`, as implied by `spec.provider.type`.
fn shoot_config_type(tree: &Tree<'_>, provider: NodeId, field: &str) -> Option<ShootConfigType> {
    let NodeValue::String(name) = tree.value(tree.get(provider, "type")?.value) else {
        return None;
    };
    shoot_config_types(name)?
        .into_iter()
        .find(|config| config.field == field)
}

/// The value of a key node, without resolving merges.
fn value_of(tree: &Tree<'_>, map: NodeId, key: NodeId) -> Option<NodeId> {
    match tree.node(map).kind {
        NodeKind::Mapping(pairs) => pairs
            .iter()
            .find(|(candidate, _)| *candidate == key)
            .map(|(_, value)| *value),
        _ => None,
    }
}
