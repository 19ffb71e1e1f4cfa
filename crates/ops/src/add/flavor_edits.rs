//! The differences between the flavors of a new version and those of the copied version.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::image_locations::ImageReferenceField;
use cpcap_gardener::capability::ARCHITECTURE;
use serde_json::{Value as Json, json};

use super::flavor_keys::{FLAVORS, FlavorKey, has_flavors, read_flavor_key};

/// A flavor that the copied version lacks.
#[derive(Default)]
struct AddedFlavor {
    /// The copied flavor whose position and other settings it takes.
    origin: Option<FlavorKey>,
    /// The image references, by region and field.
    references: BTreeMap<(Option<String>, String), String>,
}

#[derive(Default)]
pub(super) struct FlavorEdits {
    /// The flavors of the copied version, in the order of `providerConfig`.
    copied: Vec<FlavorKey>,
    /// The fields in which they have image references.
    fields: Vec<&'static str>,
    has_flavors: bool,
    added: BTreeMap<FlavorKey, AddedFlavor>,
    removed: BTreeSet<FlavorKey>,
}

impl FlavorEdits {
    /// `slots` are the references of the copied version.
    pub(super) fn new(item: &DecodedObject<'_>, slots: &[ImageReferenceField<'_>]) -> Self {
        let mut edits = Self { has_flavors: has_flavors(slots), ..Self::default() };
        for slot in slots {
            let flavor = read_flavor_key(item, slot);
            if !edits.copied.contains(&flavor) {
                edits.copied.push(flavor);
            }
            if !edits.fields.contains(&slot.field) {
                edits.fields.push(slot.field);
            }
        }
        edits
    }

    pub(super) fn copied(&self) -> &[FlavorKey] {
        &self.copied
    }

    /// Adds an image reference of a new flavor. Returns `false` if it was already set.
    pub(super) fn insert(
        &mut self,
        flavor: &FlavorKey,
        origin: Option<&FlavorKey>,
        region: Option<&str>,
        field: &str,
        value: &str,
    ) -> bool {
        let added = self
            .added
            .entry(flavor.clone())
            .or_insert_with(|| AddedFlavor { origin: origin.cloned(), ..AddedFlavor::default() });
        let key = (region.map(str::to_owned), field.to_owned());
        added.references.insert(key, value.to_owned()).is_none()
    }

    pub(super) fn remove(&mut self, flavor: &FlavorKey) {
        self.removed.insert(flavor.clone());
    }

    pub(super) fn is_empty(&self) -> bool {
        self.added.is_empty() && self.removed.is_empty()
    }

    pub(super) fn count_references(&self) -> usize {
        self.added.values().map(|added| added.references.len()).sum()
    }

    /// Returns each removed flavor with those that replace it, if any.
    pub(super) fn list_removed(&self) -> impl Iterator<Item = (&FlavorKey, Vec<&FlavorKey>)> {
        self.removed.iter().map(|old| (old, self.list_derived(Some(old))))
    }

    /// Returns the new flavors that replace no other.
    pub(super) fn list_additional(&self) -> impl Iterator<Item = &FlavorKey> {
        let additional = self.added.iter().filter(|(_, added)| {
            added.origin.as_ref().is_none_or(|origin| !self.removed.contains(origin))
        });
        additional.map(|(flavor, _)| flavor)
    }

    fn list_derived(&self, origin: Option<&FlavorKey>) -> Vec<&FlavorKey> {
        let derived = self.added.iter().filter(|(_, added)| added.origin.as_ref() == origin);
        derived.map(|(flavor, _)| flavor).collect()
    }

    /// Returns the flavors of the new version.
    fn list_flavors(&self) -> Vec<&FlavorKey> {
        let mut flavors = Vec::new();
        for copied in &self.copied {
            flavors.extend((!self.removed.contains(copied)).then_some(copied));
            flavors.extend(self.list_derived(Some(copied)));
        }
        flavors.extend(self.list_derived(None));
        flavors
    }

    /// Edits a version in `spec.machineImages`. The provider's webhook derives an omitted list, so that
    /// is only written once a flavor states something else than before.
    pub(super) fn apply_to_spec(&self, version: &mut Json) {
        let flavors = self.list_flavors();
        let kept = list_architectures(flavors.iter().copied());
        let mut dropped = list_architectures(self.removed.iter());
        dropped.retain(|name| !kept.contains(name));
        let is_dropped = |name: &Json| name.as_str().is_some_and(|name| dropped.contains(&name));
        let is_restated = self.added.values().any(|added| added.origin.is_some());
        match version.get_mut(FLAVORS) {
            Some(Json::Array(written)) if !self.has_flavors => {
                written.retain(|flavor| !is_dropped(&flavor[ARCHITECTURE][0]));
            }
            Some(Json::Array(written)) if !is_restated && self.removed.is_empty() => {
                written.extend(self.added.keys().map(|flavor| json!(flavor)));
            }
            Some(Json::Array(written)) => {
                let build = |flavor: &&FlavorKey| {
                    let same = written.iter().find(|other| read_key(other) == **flavor);
                    same.cloned().unwrap_or_else(|| json!(flavor))
                };
                *written = flavors.iter().map(build).collect();
            }
            _ if is_restated => version[FLAVORS] = json!(flavors),
            _ => {}
        }
        if let Some(Json::Array(listed)) = version.get_mut("architectures") {
            listed.retain(|name| !is_dropped(name));
            for name in list_architectures(self.added.keys()) {
                if !listed.contains(&json!(name)) {
                    listed.push(json!(name));
                }
            }
        }
    }

    /// Edits a version in `providerConfig`.
    pub(super) fn apply_to_provider_config(&self, version: &mut Json) {
        let Some(Json::Array(flavors)) = version.get_mut(FLAVORS) else {
            return;
        };
        for copied in std::mem::take(flavors) {
            let key = read_key(&copied["capabilities"]);
            if !self.removed.contains(&key) {
                flavors.push(copied.clone());
            }
            let derived = self.list_derived(Some(&key)).into_iter();
            flavors.extend(derived.map(|flavor| self.build_flavor(flavor, &copied)));
        }
        let others = self.list_derived(None).into_iter();
        flavors.extend(others.map(|flavor| self.build_flavor(flavor, &Json::Null)));
    }

    /// Keeps everything of `origin` but its capabilities and image references.
    fn build_flavor(&self, capabilities: &FlavorKey, origin: &Json) -> Json {
        let references = &self.added[capabilities].references;
        let mut flavor = origin.as_object().cloned().unwrap_or_default();
        flavor.retain(|name, _| name != "regions" && !self.fields.contains(&name.as_str()));
        flavor.insert("capabilities".to_owned(), json!(capabilities));
        let mut regions = origin["regions"].as_array().cloned().unwrap_or_default();
        regions.retain(|region| {
            references.keys().any(|(name, _)| name.as_deref() == region["name"].as_str())
        });
        for ((region, field), value) in references {
            let Some(name) = region else {
                flavor.insert(field.clone(), json!(value));
                continue;
            };
            match regions.iter_mut().find(|region| region["name"] == *name) {
                Some(region) => region[field] = json!(value),
                None => regions.push(json!({"name": name, field: value})),
            }
        }
        if !regions.is_empty() {
            flavor.insert("regions".to_owned(), Json::Array(regions));
        }
        Json::Object(flavor)
    }
}

pub(super) fn read_key(capabilities: &Json) -> FlavorKey {
    let entries = capabilities.as_object().into_iter().flatten().map(|(name, values)| {
        let values = values.as_array().into_iter().flatten().filter_map(Json::as_str);
        (name.clone(), values.map(str::to_owned).collect())
    });
    entries.collect()
}

fn list_architectures<'k>(flavors: impl Iterator<Item = &'k FlavorKey>) -> Vec<&'k str> {
    flavors.filter_map(|flavor| flavor.get(ARCHITECTURE)).flatten().map(String::as_str).collect()
}
