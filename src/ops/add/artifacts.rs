//! Locates the image references of a new version.

use crate::analysis::landscape::Item;
use crate::analysis::resolution::written::{Slot, lists};
use crate::base::source::Place;
use crate::gardener::provider::config::Fields;

/// An image reference that the user has to fill in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ToFill {
    /// The empty value in the new text.
    pub place: Place,
    /// The path of the field in the object.
    pub path: String,
    /// The name of the field.
    pub field: &'static str,
    /// The region, or `None` for a global image.
    pub region: Option<String>,
    /// The flavor's capabilities, or the architecture in the legacy format.
    pub of: Option<String>,
    /// The value in the copied version.
    pub before: String,
}

/// Returns the image reference fields of a version.
pub(super) fn reference_slots<'t>(
    item: &'t Item<'_>,
    fields: Option<&Fields>,
    image: &str,
    version: &str,
) -> Vec<Slot<'t>> {
    fields
        .into_iter()
        .flat_map(|fields| lists(item, fields, image))
        .flat_map(|list| list.versions)
        .filter(|listed| listed.version == version)
        .flat_map(|listed| listed.slots)
        .collect()
}

/// Pairs the references of the new version with those of the copied version `like`.
pub(super) fn blank_references(
    new: &Item<'_>,
    fields: Option<&Fields>,
    (image, version): (&str, &str),
    (old, like): (&Item<'_>, &str),
) -> Vec<ToFill> {
    let new_slots = reference_slots(new, fields, image, version);
    let old_slots = reference_slots(old, fields, image, like);
    new_slots
        .into_iter()
        .zip(old_slots)
        .map(|(slot, before)| ToFill {
            place: Place {
                file: new.file,
                span: new.document.tree.span(slot.node),
            },
            path: slot.path.to_string(),
            field: slot.field,
            region: slot.region.map(str::to_owned),
            of: slot.of,
            before: before.value.to_owned(),
        })
        .collect()
}
