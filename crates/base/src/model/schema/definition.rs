//! The notation in which API types are defined, together with their documentation.

use super::Type;

pub(crate) struct DocumentedType {
    pub api_type: &'static Type,
    /// Parallel to the type's fields.
    pub fields: &'static [FieldDocumentation],
}

pub struct FieldDocumentation {
    /// May be empty.
    pub description: &'static str,
    /// The values of an enumerated field, which editors suggest.
    pub values: Option<&'static [&'static str]>,
}

/// Defines a static for each type, and lists them in `TYPES`. A field is its description as a doc
/// comment, its JSON name, its `Shape`, its `Omit` rule and, optionally, its allowed values.
macro_rules! api_types {
    (@values) => { None };
    (@values $values:expr) => { Some($values) };
    ($($id:ident = $name:literal {
        $($(#[doc = $line:literal])* $field:literal: $shape:expr, $omit:ident $(, $values:expr)?;)*
    })*) => {
        use $crate::model::schema::definition::{DocumentedType, FieldDocumentation};
        use $crate::model::schema::{Field, Omit, Shape::*, Type};

        $(#[allow(unreachable_pub, reason = "only some extensions have rules of their own")]
        pub static $id: Type = Type {
            name: $name,
            fields: &[$(Field { name: $field, shape: $shape, omit: Omit::$omit }),*],
        };)*

        pub(super) static TYPES: &[DocumentedType] = &[$(DocumentedType {
            api_type: &$id,
            fields: &[$(FieldDocumentation {
                description: concat!($($line),*).trim_ascii_start(),
                values: api_types!(@values $($values)?),
            }),*],
        }),*];
    };
}
