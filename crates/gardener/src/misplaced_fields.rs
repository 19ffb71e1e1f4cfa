//! Finds the known field that an unknown one would be with a different indentation.

use cpcap_base::model::path::FieldPath;
use cpcap_base::model::schema::{Field, Shape, Type};

/// An object in a manifest.
#[derive(Clone, Debug)]
pub struct TypedPath {
    pub path: FieldPath,
    pub object_type: &'static Type,
}

/// A known field, and its path in a manifest.
pub struct LocatedField {
    pub path: FieldPath,
    pub field: &'static Field,
}

impl TypedPath {
    pub(crate) fn locate(&self, name: &str) -> Option<LocatedField> {
        Some(LocatedField {
            field: self.object_type.field(name)?,
            path: self.path.clone().field(name),
        })
    }

    /// Returns the field if exactly one child has it.
    fn locate_in_children(&self, name: &str, enters_lists: bool) -> Option<LocatedField> {
        let children = self.object_type.fields.iter().filter(|child| child.name != "status");
        let mut found = children.filter_map(|child| {
            let path = self.path.clone().field(child.name);
            let (path, object_type) = match child.shape {
                Shape::Object(inner) => (path, inner),
                Shape::List(Shape::Object(inner)) if enters_lists => (path.any(), *inner),
                _ => return None,
            };
            Self { path, object_type }.locate(name)
        });
        let first = found.next()?;
        found.next().is_none().then_some(first)
    }
}

/// Looks for `name` in a child of `owner`, in its parent, and in a sibling.
pub fn find_adjacent_field(
    owner: &TypedPath,
    parent: Option<&TypedPath>,
    name: &str,
) -> Option<LocatedField> {
    owner
        .locate_in_children(name, true)
        .or_else(|| parent?.locate(name))
        .or_else(|| parent?.locate_in_children(name, false))
}
