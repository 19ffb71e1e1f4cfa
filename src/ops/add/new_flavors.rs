//! The flavors that a new version has in addition to those of the copied version.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value as Json, json};

use crate::analysis::resolution::image_locations::ImageReferenceField;
use crate::gardener::capability::ARCHITECTURE;

const FLAVORS: &str = "capabilityFlavors";

/// The capability values that identify a flavor.
pub(super) type FlavorKey = BTreeMap<String, BTreeSet<String>>;

/// The image references of a flavor, by region and field.
type References = BTreeMap<(Option<String>, String), String>;

#[derive(Default)]
pub(super) struct NewFlavors(BTreeMap<FlavorKey, References>);

/// Whether the references belong to a version in the capability format.
pub(super) fn has_flavors(slots: &[ImageReferenceField<'_>]) -> bool {
    slots.iter().flat_map(|slot| slot.path.steps()).any(|step| step.name() == Some(FLAVORS))
}

impl NewFlavors {
    /// Adds an image reference. Returns `false` if it was already set.
    pub(super) fn insert(
        &mut self,
        flavor: &FlavorKey,
        region: Option<&str>,
        field: &str,
        value: &str,
    ) -> bool {
        let key = (region.map(str::to_owned), field.to_owned());
        self.0.entry(flavor.clone()).or_default().insert(key, value.to_owned()).is_none()
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn count_references(&self) -> usize {
        self.0.values().map(BTreeMap::len).sum()
    }

    pub(super) fn keys(&self) -> impl Iterator<Item = &FlavorKey> {
        self.0.keys()
    }

    /// Extends a version in `spec.machineImages`. The provider's webhook derives omitted lists.
    pub(super) fn add_to_spec(&self, version: &mut Json) {
        if let Some(Json::Array(flavors)) = version.get_mut(FLAVORS) {
            flavors.extend(self.0.keys().map(|flavor| json!(flavor)));
        }
        if let Some(Json::Array(listed)) = version.get_mut("architectures") {
            for name in self.0.keys().filter_map(|flavor| flavor.get(ARCHITECTURE)).flatten() {
                if !listed.contains(&json!(name)) {
                    listed.push(json!(name));
                }
            }
        }
    }

    /// Extends a version in `providerConfig`.
    pub(super) fn add_to_provider_config(&self, version: &mut Json) {
        let Some(Json::Array(flavors)) = version.get_mut(FLAVORS) else {
            return;
        };
        for (capabilities, references) in &self.0 {
            let mut flavor = json!({"capabilities": capabilities});
            let mut regions = Vec::new();
            for ((region, field), value) in references {
                match region {
                    Some(name) => regions.push(json!({"name": name, field: value})),
                    None => flavor[field] = json!(value),
                }
            }
            if !regions.is_empty() {
                flavor["regions"] = Json::Array(regions);
            }
            flavors.push(flavor);
        }
    }
}
