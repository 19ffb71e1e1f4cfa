//! Converts values to the canonical JSON that the API server prints or compares. Unset and
//! undecodable fields are omitted.

use serde_json::{Map, Value as Json};

use crate::model::cloudprofile::{Capabilities, Capability};
use crate::model::duration::Duration;
use crate::model::quantity::Quantity;
use crate::model::schema::{Field, Omit, Shape, Type};
use crate::model::time::Time;
use crate::yaml::{NodeId, NodeValue, Tree};

/// What the JSON is used for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SerializationPurpose {
    /// Display a stored object.
    Print,
    /// Encode an in-memory object. Required fields distinguish an empty list from null.
    Encode,
    /// Compare in-memory objects. This distinguishes absent from empty collections, different
    /// spellings of a quantity, and fractions of a second.
    Compare,
}

/// The JSON of an object of this type. Unset fields that are always printed get their zero value.
#[must_use]
pub fn object_to_json(
    tree: &Tree<'_>,
    node: NodeId,
    schema: &Type,
    purpose: SerializationPurpose,
) -> Map<String, Json> {
    object_to_json_without(tree, node, schema, purpose, &[])
}

/// Like [`object_to_json`], without the fields that the caller replaces.
pub fn object_to_json_without(
    tree: &Tree<'_>,
    node: NodeId,
    schema: &Type,
    purpose: SerializationPurpose,
    omitted: &[&str],
) -> Map<String, Json> {
    let mut map = Map::new();
    for field in schema.fields {
        if omitted.contains(&field.name) {
            continue;
        }
        let written = tree.get(node, field.name).map(|entry| entry.value);
        if let Some(json) = written.map_or_else(
            || unset_field_to_json(field, purpose),
            |node| self::field_to_json(tree, node, field, purpose),
        ) {
            map.insert(field.name.to_owned(), json);
        }
    }
    map
}

/// The JSON of an omitted, non-nullable object.
#[must_use]
pub fn omitted_object_to_json(schema: &Type, purpose: SerializationPurpose) -> Map<String, Json> {
    let unset = |field: &Field| Some((field.name.to_owned(), unset_field_to_json(field, purpose)?));
    schema.fields.iter().filter_map(unset).collect()
}

/// The fields whose value differs from the unset value.
pub fn set_fields<'a>(
    tree: &'a Tree<'_>,
    node: NodeId,
    schema: &'static Type,
) -> impl Iterator<Item = &'static str> + use<'a> {
    let set = move |schema: &&Field| {
        let written = tree.get(node, schema.name);
        written.is_some_and(|entry| {
            field_to_json(tree, entry.value, schema, SerializationPurpose::Print)
                != unset_field_to_json(schema, SerializationPurpose::Print)
        })
    };
    schema.fields.iter().filter(set).map(|field| field.name)
}

/// The JSON of the value of a field; none where it is not printed.
fn field_to_json(
    tree: &Tree<'_>,
    node: NodeId,
    field: &Field,
    purpose: SerializationPurpose,
) -> Option<Json> {
    let json = value_to_json(tree, node, &field.shape, purpose);
    let Some(json) = json else {
        return unset_field_to_json(field, purpose);
    };
    match &json {
        Json::Array(items) if items.is_empty() && purpose == SerializationPurpose::Print => {
            unset_field_to_json(field, purpose)
        }
        Json::Array(items)
            if items.is_empty()
                && purpose == SerializationPurpose::Encode
                && field.omit == Omit::Empty =>
        {
            None
        }
        Json::Object(map)
            if map.is_empty()
                && purpose != SerializationPurpose::Compare
                && field.omit == Omit::Empty =>
        {
            None
        }
        Json::Array(_) | Json::Object(_) => Some(json),
        zero if field.omit == Omit::Empty && *zero == zero_value(&field.shape, purpose) => None,
        _ => Some(json),
    }
}

fn unset_field_to_json(field: &Field, purpose: SerializationPurpose) -> Option<Json> {
    (field.omit == Omit::Never).then(|| zero_value(&field.shape, purpose))
}

fn zero_value(shape: &Shape, purpose: SerializationPurpose) -> Json {
    match shape {
        Shape::String => Json::from(""),
        Shape::Bool => Json::from(false),
        Shape::Int32 | Shape::Int64 | Shape::Float64 | Shape::IntOrString => Json::from(0),
        Shape::Quantity if purpose != SerializationPurpose::Compare => Json::from("0"),
        Shape::Duration => Json::from("0s"),
        Shape::Quantity | Shape::Time | Shape::Raw | Shape::List(_) | Shape::Map(_) => Json::Null,
        Shape::Object(schema) => Json::Object(omitted_object_to_json(schema, purpose)),
    }
}

/// The JSON of a value of this shape; none where it is null or has another shape.
#[must_use]
pub fn value_to_json(
    tree: &Tree<'_>,
    node: NodeId,
    shape: &Shape,
    purpose: SerializationPurpose,
) -> Option<Json> {
    let node_value = tree.value(node);
    let inner = |node: NodeId, inner: &Shape| {
        value_to_json(tree, node, inner, purpose).unwrap_or_else(|| zero_value(inner, purpose))
    };
    Some(match (shape, node_value) {
        (_, NodeValue::Null | NodeValue::Invalid) => return None,
        (Shape::String, NodeValue::String(text)) => Json::from(text),
        (Shape::Bool, NodeValue::Bool(value)) => Json::from(value),
        (Shape::Int32 | Shape::Int64, NodeValue::Int(value)) => {
            Json::from(i64::try_from(value).ok()?)
        }
        (Shape::Int32 | Shape::Int64, NodeValue::Float(value)) if value.fract() == 0.0 => {
            Json::from(i64::try_from(value as i128).ok()?)
        }
        (Shape::Quantity, NodeValue::String(text)) => quantity_to_json(text, purpose)?,
        (Shape::Quantity, NodeValue::Int(_) | NodeValue::Float(_)) => {
            quantity_to_json(&tree.to_json(node).to_string(), purpose)?
        }
        (Shape::Time, NodeValue::String(text)) => time_to_json(Time::parse(text).ok()?, purpose),
        (Shape::Duration, NodeValue::String(text)) => {
            Json::from(Duration::parse(text).ok()?.to_string())
        }
        (Shape::Float64 | Shape::IntOrString | Shape::Raw, _) => tree.to_json(node),
        (Shape::List(schema), NodeValue::Sequence) => {
            Json::Array(tree.items(node).iter().map(|item| inner(*item, schema)).collect())
        }
        (Shape::Map(schema), NodeValue::Mapping) => Json::Object(
            tree.entries(node)
                .map(|entry| (tree.key(entry.key).to_owned(), inner(entry.value, schema)))
                .collect(),
        ),
        (Shape::Object(schema), NodeValue::Mapping) => {
            Json::Object(object_to_json(tree, node, schema, purpose))
        }
        _ => return None,
    })
}

fn quantity_to_json(text: &str, purpose: SerializationPurpose) -> Option<Json> {
    let quantity = Quantity::decode(text).ok()?;
    Some(match purpose {
        SerializationPurpose::Print | SerializationPurpose::Encode => {
            Json::from(quantity.to_string())
        }
        SerializationPurpose::Compare => Json::from(quantity.in_memory()),
    })
}

fn time_to_json(time: Time, purpose: SerializationPurpose) -> Json {
    match purpose {
        SerializationPurpose::Print | SerializationPurpose::Encode => Json::from(time.to_string()),
        SerializationPurpose::Compare => Json::from(format!("{time} {}", time.nanoseconds())),
    }
}

/// The JSON of a capability map.
#[must_use]
pub fn capabilities_to_json(capabilities: &Capabilities<'_>) -> Json {
    let entry = |capability: &Capability<'_>| {
        let values = capability.values.iter().map(|value| Json::from(value.value)).collect();
        ((*capability.name).to_owned(), Json::Array(values))
    };
    Json::Object(capabilities.iter().map(entry).collect())
}
