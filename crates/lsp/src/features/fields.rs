//! Finds the YAML nodes that enclose an offset, with their schema types.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::schema::{Field, Shape, Type, root};
use cpcap_base::source::Span;
use cpcap_base::yaml::{NodeId, TreeStep};
use cpcap_gardener::shoot::validation::{ConfigSection, Extension};
use cpcap_output::schemas;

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

impl EnclosingNode {
    pub(crate) fn field_name(&self) -> Option<&'static str> {
        self.field.map(|schema| schema.field.name)
    }

    pub(crate) fn is_field(&self, name: &str) -> bool {
        self.field_name() == Some(name)
    }
}

/// A field of a known type.
#[derive(Clone, Copy, Debug)]
pub(super) struct SchemaField {
    pub owner: &'static Type,
    pub field: &'static Field,
    /// The map that has it.
    pub map: NodeId,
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
    for step in tree.way_to(byte) {
        let shape = levels.last().and_then(|level: &EnclosingNode| level.shape);
        let (next, shape, field, key) = match step {
            TreeStep::Key(key, value) => {
                let (shape, field) = child_schema(item, shape, node, key, value);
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
            levels.push(EnclosingNode { node, shape, field, key });
        }
    }
    levels
}

/// The schema type of a map value and, if the map is a struct, its field.
fn child_schema(
    item: &DecodedObject<'_>,
    shape: Option<Shape>,
    map: NodeId,
    key: NodeId,
    value: NodeId,
) -> (Option<Shape>, Option<SchemaField>) {
    let tree = &item.document.tree;
    match shape {
        Some(Shape::Object(owner)) => {
            let Some(field) = owner.field(tree.key(key)) else {
                return (None, None);
            };
            let key = tree.span(key);
            let located = SchemaField { owner, field, map, key };
            let shape = match field.shape {
                Shape::Raw => schemas::provider_config_type(tree, value)
                    .or_else(|| {
                        let (extension, section) = find_shoot_config(item, located)?;
                        extension.schema(section)
                    })
                    .map(Shape::Object),
                shape => Some(shape),
            };
            (shape, Some(located))
        }
        Some(Shape::Map(inner)) => (Some(*inner), None),
        _ => (None, None),
    }
}

/// The extension that decodes a field of a Shoot, as implied by the `type` that belongs to it.
pub(super) fn find_shoot_config(
    item: &DecodedObject<'_>,
    located: SchemaField,
) -> Option<(&'static Extension, ConfigSection)> {
    let type_of = |section| *item.cursor().field("spec").field(section).field("type").string();
    let section = match (located.owner.name, located.field.name) {
        ("v1beta1.Provider", "infrastructureConfig") => ConfigSection::Infrastructure,
        ("v1beta1.Provider", "controlPlaneConfig") => ConfigSection::ControlPlane,
        ("v1beta1.Worker", "providerConfig") => ConfigSection::Worker,
        ("v1beta1.Networking", "providerConfig") => {
            return Some((Extension::find_network(type_of("networking"))?, ConfigSection::Network));
        }
        ("v1beta1.Extension", "providerConfig") => {
            let tree = &item.document.tree;
            return Extension::find_addon(
                *Cursor::new(tree, item.text, located.map).field("type").string(),
            );
        }
        _ => return None,
    };
    Some((Extension::find_provider(type_of("provider"))?, section))
}
