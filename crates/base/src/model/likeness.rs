//! Tells whether an unknown key may be another word for a field, by its name and by its value.

use super::schema::Shape;
use super::shape::has_shape;
use crate::yaml::{NodeId, NodeValue, Tree};

/// Names that start with this many equal letters resemble each other: `expiryDate`, `expirationDate`.
const MIN_STEM: usize = 5;
/// The length of the shortest abbreviation, such as `max`.
const MIN_ABBREVIATION: usize = 3;

pub fn can_hold(tree: &Tree<'_>, value: NodeId, shape: &Shape) -> bool {
    match shape {
        Shape::Raw => tree.value(value) == NodeValue::Mapping,
        _ => tree.value(value) != NodeValue::Null && has_shape(tree, value, shape),
    }
}

/// Whether few other shapes would fit the value. It may have mistakes of its own.
pub fn is_typical_value(tree: &Tree<'_>, value: NodeId, shape: &Shape) -> bool {
    match shape {
        Shape::Time => can_hold(tree, value, shape),
        Shape::Raw => tree.get(value, "apiVersion").is_some(),
        Shape::List(inner) => {
            tree.items(value).first().is_some_and(|item| is_typical_value(tree, *item, inner))
        }
        Shape::Object(owner) => {
            let known =
                tree.entries(value).filter(|entry| owner.field(tree.key(entry.key)).is_some());
            2 * known.count() > tree.entries(value).len()
        }
        _ => false,
    }
}

pub fn are_similar(key: &str, field: &str) -> bool {
    let key = key.to_ascii_lowercase().replace(['_', '-'], "");
    let field = field.to_ascii_lowercase();
    let stem = key.bytes().zip(field.bytes()).take_while(|(left, right)| left == right).count();
    stem >= MIN_STEM
        || key.len().min(field.len()) >= MIN_ABBREVIATION
            && (key.contains(&field) || field.contains(&key))
}
