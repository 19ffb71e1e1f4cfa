//! The paths of a Shoot's main sections, and accessors for its optional fields.

use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::Path;

pub(crate) static SPEC: Path<'static> = Path::new("spec");
pub static KUBERNETES: Path<'static> = SPEC.field("kubernetes");
pub(crate) static PROVIDER: Path<'static> = SPEC.field("provider");
pub static WORKERS: Path<'static> = PROVIDER.field("workers");

/// Returns the value of an optional field with its location, if the field is set.
pub fn read_if_set(field: Spanned<Option<&str>>) -> Option<Spanned<&str>> {
    field.map(|value| Spanned::new(value, field.span))
}

/// Returns the value of an optional field with its location, or `""` if the field is unset.
pub(super) fn read_or_empty(field: Spanned<Option<&str>>) -> Spanned<&str> {
    Spanned::new(field.unwrap_or_default(), field.span)
}
