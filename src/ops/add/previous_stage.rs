//! Copies the image references of a version from the previous landscape of the promotion order.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use super::AddRequest;
use super::artifact_matching::{MatchedArtifacts, read_flavor_key};
use super::artifacts::find_reference_slots;
use super::new_flavors::{FlavorKey, has_flavors};
use crate::analysis::landscape::{DecodedObject, ObjectSpec};
use crate::analysis::resolution::image_locations::ImageReferenceField;
use crate::base::model::cloudprofile::CloudProfile;
use crate::gardener::provider::config::ProviderFieldNames;

/// The manifests of the landscape that gets a version first.
#[derive(Clone, Copy)]
pub(crate) struct PreviousStage<'a> {
    pub name: &'a str,
    pub items: &'a [DecodedObject<'a>],
}

/// The flavor, region and field of an image reference.
type ReferenceKey<'a> = (FlavorKey, Option<&'a str>, &'static str);

impl<'a> PreviousStage<'a> {
    /// Fills in the blank references of a CloudProfile. `siblings` are the objects of its landscape.
    pub(super) fn fill_in(
        self,
        item: &DecodedObject<'_>,
        siblings: &[&DecodedObject<'_>],
        fields: Option<&ProviderFieldNames>,
        request: AddRequest<'_>,
        matched: &mut MatchedArtifacts,
    ) {
        let ObjectSpec::CloudProfile(profile) = &item.body else {
            return;
        };
        let Some(source) = self.find_counterpart(item, siblings) else {
            return;
        };
        let image = request.entry.image;
        let slots = find_reference_slots(item, fields, image, request.like);
        let own = index_references(item, &slots);
        let [before, released] = [request.like, request.entry.name].map(|version| {
            index_references(source, &find_reference_slots(source, fields, image, version))
        });
        if released.is_empty() {
            return;
        }
        if own.iter().any(|(key, value)| before.get(key).is_some_and(|other| other != value)) {
            matched.notes.push(format!(
                "no image references were copied to `{}`, because landscape `{}` uses different \
                 images for {}",
                *item.object.meta.name, self.name, request.like
            ));
            return;
        }
        for slot in &slots {
            if let Some(value) = released.get(&build_key(item, slot)) {
                matched.values.insert(slot.path.clone(), (*value).to_owned());
            }
        }
        // A flavor that only the other landscape had before is a deliberate difference.
        let known: HashSet<&FlavorKey> =
            own.keys().chain(before.keys()).map(|(flavor, ..)| flavor).collect();
        let accepts_flavors = has_flavors(&slots);
        let mut skipped = BTreeSet::new();
        for ((flavor, region, field), value) in &released {
            let has_region =
                region.is_none_or(|name| profile.regions.iter().any(|region| *region.name == name));
            if known.contains(flavor) || !has_region {
                continue;
            }
            if accepts_flavors && defines_values(profile, flavor) {
                matched.new_flavors.insert(flavor, *region, field, value);
            } else {
                skipped.insert(format_values(flavor));
            }
        }
        for flavor in skipped {
            matched.notes.push(format!(
                "skipped a new flavor with {flavor} of landscape `{}`: `{}` must define these values, \
                 and {} must use `capabilityFlavors`",
                self.name, *item.object.meta.name, request.like
            ));
        }
    }

    /// Returns the only CloudProfile of the same provider, or else the one with the same name.
    fn find_counterpart(
        self,
        item: &DecodedObject<'_>,
        siblings: &[&DecodedObject<'_>],
    ) -> Option<&'a DecodedObject<'a>> {
        let provider = *item.body.profile()?.provider_type;
        let has_type = |other: &DecodedObject<'_>| matches!(&other.body, ObjectSpec::CloudProfile(spec) if *spec.provider_type == provider);
        let has_name =
            |other: &DecodedObject<'_>| *other.object.meta.name == *item.object.meta.name;
        let mut candidates: Vec<_> = self.items.iter().filter(|other| has_type(other)).collect();
        if candidates.len() > 1 || siblings.iter().any(|other| has_type(other) && !has_name(other))
        {
            candidates.retain(|other| has_name(other));
        }
        match candidates[..] {
            [only] => Some(only),
            _ => None,
        }
    }
}

fn build_key<'t>(item: &DecodedObject<'_>, slot: &ImageReferenceField<'t>) -> ReferenceKey<'t> {
    (read_flavor_key(item, slot), slot.region, slot.field)
}

/// Indexes the references that are neither blank nor ambiguous.
fn index_references<'t>(
    item: &DecodedObject<'_>,
    slots: &[ImageReferenceField<'t>],
) -> BTreeMap<ReferenceKey<'t>, &'t str> {
    let mut references = BTreeMap::new();
    for slot in slots {
        let value = references.entry(build_key(item, slot)).or_insert(slot.value);
        if *value != slot.value {
            *value = "";
        }
    }
    references.retain(|_, value| !value.is_empty());
    references
}

fn defines_values(profile: &CloudProfile<'_>, flavor: &FlavorKey) -> bool {
    flavor.iter().all(|(name, values)| {
        profile.machine_capabilities.iter().any(|definition| {
            *definition.name == name.as_str()
                && values
                    .iter()
                    .all(|value| definition.values.iter().any(|defined| defined.value == value))
        })
    })
}

/// `architecture=amd64, bootMode=uefi`. A flavor whose values the profile does not define has no name.
fn format_values(flavor: &FlavorKey) -> String {
    let parts = flavor.iter().map(|(name, values)| {
        format!("{name}={}", values.iter().map(String::as_str).collect::<Vec<_>>().join(" "))
    });
    parts.collect::<Vec<_>>().join(", ")
}
