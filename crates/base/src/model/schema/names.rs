//! Looks up the fields of all API types by name, for text whose type is not known.

use std::collections::HashMap;
use std::sync::LazyLock;

use super::{Field, Shape, extensions, gardener};
use crate::model::spelling::near_miss;

static FIELDS: LazyLock<HashMap<&str, Vec<&Field>>> = LazyLock::new(|| {
    let extensions = extensions::ALL.iter().flat_map(|schema| schema.types);
    let mut fields: HashMap<&str, Vec<&Field>> = HashMap::new();
    for documented in gardener::TYPES.iter().chain(extensions) {
        for field in documented.api_type.fields {
            fields.entry(field.name).or_default().push(field);
        }
    }
    fields
});

/// Lists the shapes of the fields with a name. A list counts as its items.
pub(crate) fn list_field_shapes(name: &str) -> impl Iterator<Item = &'static Shape> {
    FIELDS.get(name).into_iter().flatten().map(|field| {
        let mut shape = &field.shape;
        while let Shape::List(item) = shape {
            shape = item;
        }
        shape
    })
}

/// Whether a key is the name of a field, or a misspelling of one.
pub(crate) fn resembles_field(key: &str) -> bool {
    FIELDS.contains_key(key) || near_miss(key, FIELDS.keys().copied()).is_some()
}
