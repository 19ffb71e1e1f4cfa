//! Locates decoding problems: the objects along a field path, and spans inside scalars.

use std::ops::Range;

use cpcap_base::model::path::{FieldPath, PathStep, element};
use cpcap_base::model::schema::{self, Shape, Type};
use cpcap_base::model::shape::{ShapeKind, ShapeProblem};
use cpcap_base::source::Span;
use cpcap_base::yaml::{NodeId, NodeKind, NodeValue, Style, Tree};
use cpcap_gardener::provider::part::ProviderConfigSection;

use crate::rules::{ObjectView, messages};

/// An object that encloses a value.
#[derive(Clone, Debug)]
pub(crate) struct EnclosingObject {
    pub object_type: &'static Type,
    pub path: FieldPath,
    pub node: NodeId,
}

/// Returns the objects along a path, outermost first, and the schema of its last step if known.
pub(crate) fn enclosing_objects(
    view: &ObjectView<'_>,
    path: &FieldPath,
) -> (Vec<EnclosingObject>, Option<&'static Shape>) {
    let item = view.item;
    let tree = &item.document.tree;
    let mut owners = Vec::new();
    let mut shape = None::<&'static Shape>;
    let mut object_type = schema::root(item.object.kind.as_str());
    let mut node = item.object.node;
    for (depth, step) in path.steps().iter().enumerate() {
        if let Some(owner) = object_type {
            let path = FieldPath::of(&path.steps()[..depth]);
            owners.push(EnclosingObject { object_type: owner, path, node });
        }
        let next = match (step, object_type, shape) {
            (PathStep::Name(name), Some(owner), _) => owner
                .field(name)
                .and_then(|known| Some((tree.get(node, known.name)?.value, &known.shape))),
            (PathStep::Name(key), None, Some(Shape::Map(inner))) => {
                tree.get(node, key).map(|entry| (entry.value, *inner))
            }
            (PathStep::Index(index), None, Some(Shape::List(inner))) => {
                tree.items(node).get(*index).map(|item| (*item, *inner))
            }
            _ => None,
        };
        let Some((below, next_shape)) = next else {
            return (owners, None);
        };
        node = below;
        shape = Some(next_shape);
        object_type = match next_shape {
            Shape::Object(next) => Some(next),
            Shape::Raw => view
                .part
                .filter(|part| part.cursor.node() == Some(node))
                .and_then(ProviderConfigSection::named_type),
            _ => None,
        };
    }
    (owners, shape)
}

/// The flavor that a path leads through.
pub(crate) fn find_flavor(view: &ObjectView<'_>, path: &FieldPath) -> Option<NodeId> {
    let tree = &view.item.document.tree;
    let (version, index) = flavor_step(path)?;
    // Extend the path by one step, so that the innermost enclosing object is the version.
    let list = FieldPath::of(version).field("capabilityFlavors");
    let flavors =
        tree.get(enclosing_objects(view, &list).0.last()?.node, "capabilityFlavors")?.value;
    tree.items(flavors).get(index).copied()
}

/// Returns the path of the version that contains the innermost flavor, and the flavor's index.
pub(crate) fn flavor_step(path: &FieldPath) -> Option<(&[PathStep], usize)> {
    let steps = path.steps();
    (0..steps.len()).rev().find_map(|depth| {
        let (index, _) = element(&steps[depth..], "capabilityFlavors")?;
        Some((&steps[..depth], index))
    })
}

/// The type of an object or of the objects in a list.
pub(crate) fn find_object_type(shape: &Shape) -> Option<&'static Type> {
    match shape {
        Shape::Object(object_type) => Some(object_type),
        Shape::List(inner) => find_object_type(inner),
        _ => None,
    }
}

/// The span of a substring of a scalar, or of the whole scalar if it has escapes or folding.
pub(crate) fn substring_span(
    tree: &Tree<'_>,
    text: &str,
    node: NodeId,
    range: Range<usize>,
) -> Span {
    match unquoted_span(tree, text, node) {
        Some(content) if range.end <= content.len() && !range.is_empty() => {
            Span::new(content.start as usize + range.start, content.start as usize + range.end)
        }
        _ => tree.span(node),
    }
}

/// The span of a scalar without its quotes, if the source equals the value.
pub(crate) fn unquoted_span(tree: &Tree<'_>, text: &str, node: NodeId) -> Option<Span> {
    let NodeKind::Scalar { text: value, style } = tree.node(node).kind else {
        return None;
    };
    let span = tree.span(node);
    let quotes = match style {
        Style::Plain => 0,
        Style::SingleQuoted | Style::DoubleQuoted => 1,
        Style::Literal | Style::Folded => return None,
    };
    let content =
        Span::new(span.start as usize + quotes, (span.end as usize).saturating_sub(quotes));
    (text.get(content.range()) == Some(value)).then_some(content)
}

/// Whether the node is a plain scalar, and neither an alias nor tagged.
pub(crate) fn is_plain(tree: &Tree<'_>, node: NodeId) -> bool {
    tree.tag(node).is_none()
        && matches!(tree.node(node).kind, NodeKind::Scalar { style: Style::Plain, .. })
}

/// Whether an unknown flavor field looks like a capability: a list of strings whose name resembles
/// none of the flavor's fields.
pub(in crate::rules) fn is_unwrapped(view: &ObjectView<'_>, problem: &ShapeProblem) -> bool {
    let ShapeKind::UnknownField { name, .. } = &problem.kind else {
        return false;
    };
    let tree = &view.item.document.tree;
    let is_text =
        |item: &NodeId| !matches!(tree.value(*item), NodeValue::Sequence | NodeValue::Mapping);
    if flavor_path(&problem.field).is_none()
        || tree.value(problem.node) != NodeValue::Sequence
        || !tree.items(problem.node).iter().all(is_text)
    {
        return false;
    }
    let steps = enclosing_objects(view, &problem.field).0;
    let fields = || {
        steps.last().map_or(&[][..], |step| step.object_type.fields).iter().map(|field| field.name)
    };
    fields().any(|field| field == "capabilities")
        && messages::closest_match(name, fields()).is_none()
}

/// The path of the flavor that a field of `providerConfig` lies in.
pub(crate) fn flavor_path(path: &FieldPath) -> Option<FieldPath> {
    path.after(["spec", "providerConfig"])?;
    let (version, index) = flavor_step(path)?;
    let is_in = path.steps().len() > version.len() + 2;
    let flavors = FieldPath::of(version).field("capabilityFlavors");
    is_in.then(|| flavors.index(index))
}
