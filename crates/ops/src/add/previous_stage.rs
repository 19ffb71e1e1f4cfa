//! Copies the image references of a version from the previous landscape of the promotion order.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use cpcap_analysis::landscape::{DecodedObject, ObjectSpec};
use cpcap_analysis::resolution::image_locations::ImageReferenceField;
use cpcap_gardener::provider::config::ProviderFieldNames;

use super::AddRequest;
use super::artifact_matching::MatchedArtifacts;
use super::artifacts::find_reference_slots;
use super::flavor_keys::{
    FlavorKey, find_replaced, find_undefined, format_values, has_flavors, read_definitions,
    read_flavor_key,
};

/// The manifests of the landscape that gets a version first.
#[derive(Clone, Copy)]
pub struct PreviousStage<'a> {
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
        let current = index_references(item, &slots);
        let released_slots = find_reference_slots(source, fields, image, request.entry.name);
        let released = index_references(source, &released_slots);
        let before =
            index_references(source, &find_reference_slots(source, fields, image, request.like));
        if released.is_empty() {
            return;
        }
        if current.iter().any(|(key, value)| before.get(key).is_some_and(|other| other != value)) {
            matched.remarks.notes.push(format!(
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
            current.keys().chain(before.keys()).map(|(flavor, ..)| flavor).collect();
        let accepts_flavors = has_flavors(&slots);
        let defined = read_definitions(profile);
        // The release has replaced or dropped these flavors.
        let mut ended = matched.flavors.copied().to_vec();
        ended.retain(|flavor| {
            accepts_flavors
                && has_flavors(&released_slots)
                && before.keys().any(|(other, ..)| other == flavor)
                && released_slots.iter().all(|slot| read_flavor_key(source, slot) != *flavor)
        });
        let mut skipped = BTreeSet::new();
        for ((flavor, region, field), value) in &released {
            let has_region =
                region.is_none_or(|name| profile.regions.iter().any(|region| *region.name == name));
            if known.contains(flavor) || !has_region {
                continue;
            }
            if accepts_flavors && find_undefined(flavor, &defined).is_none() {
                let origin = find_replaced(flavor, ended.iter(), &defined);
                matched.flavors.insert(flavor, origin, *region, field, value);
            } else {
                skipped.insert(format_values(flavor));
            }
        }
        if skipped.is_empty() {
            for flavor in &ended {
                matched.flavors.remove(flavor);
            }
        }
        for flavor in skipped {
            matched.remarks.notes.push(format!(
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
