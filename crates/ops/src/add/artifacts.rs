//! Locates the image references of a new version.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::image_locations::{ImageReferenceField, find_version_lists};
use cpcap_base::source::Place;
use cpcap_gardener::provider::config::ProviderFieldNames;

/// An image reference that the user has to fill in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BlankReference {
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
pub(super) fn find_reference_slots<'t>(
    item: &'t DecodedObject<'_>,
    fields: Option<&ProviderFieldNames>,
    image: &str,
    version: &str,
) -> Vec<ImageReferenceField<'t>> {
    fields
        .into_iter()
        .flat_map(|fields| find_version_lists(item, fields, image))
        .flat_map(|list| list.versions)
        .filter(|listed| listed.version == version)
        .flat_map(|listed| listed.references)
        .collect()
}

/// Pairs the references of the new version with those of the copied version `like`.
pub(super) fn list_blank_references(
    new: &DecodedObject<'_>,
    fields: Option<&ProviderFieldNames>,
    (image, version): (&str, &str),
    (old, like): (&DecodedObject<'_>, &str),
) -> Vec<BlankReference> {
    let new_slots = find_reference_slots(new, fields, image, version);
    let old_slots = find_reference_slots(old, fields, image, like);
    let find_before = |slot: &ImageReferenceField<'_>| {
        let same = old_slots.iter().find(|old| {
            (old.region, old.field, &old.flavor) == (slot.region, slot.field, &slot.flavor)
        });
        same.map_or("", |old| old.value).to_owned()
    };
    new_slots
        .into_iter()
        .filter(|slot| slot.value.is_empty())
        .map(|slot| BlankReference {
            before: find_before(&slot),
            place: Place { file: new.file, span: new.document.tree.span(slot.node) },
            path: slot.path.to_string(),
            field: slot.field,
            region: slot.region.map(str::to_owned),
            of: slot.flavor,
        })
        .collect()
}
