//! Adds a version and its images to the value of a profile, in the form that its provider reads.

use cpcap_analysis::landscape::{DecodedObject, ObjectSpec};
use cpcap_analysis::uses::{EntryKey, EntryKind};
use cpcap_base::model::lifecycle::Classification;
use cpcap_gardener::capability::ARCHITECTURE;
use cpcap_gardener::merge::DEFAULT_ARCHITECTURE;
use cpcap_gardener::provider::Provider;
use cpcap_gardener::provider::config::ArchitectureAt;
use cpcap_gardener::provider::part::CONFIG_KIND;
use serde_json::{Value as Json, json};

use super::images::{ImageMapping, NewImages};
use crate::add::flavor_edits::read_key;
use crate::add::flavor_keys::FLAVORS;
use crate::editing::{enter_image, enter_list, enter_map, find_or_append, list_versions_mut};

/// The value that the API server gives an image of a CloudProfile. A project has to state it.
const DEFAULT_UPDATE_STRATEGY: &str = "major";

pub(super) struct VersionWriter<'w> {
    pub item: &'w DecodedObject<'w>,
    pub entry: EntryKey<'w>,
    pub provider: Option<&'static Provider>,
    pub has_capabilities: bool,
    /// Whether neither the profile nor its parent has the image.
    pub is_new_image: bool,
    pub classification: Classification,
}

impl VersionWriter<'_> {
    pub(super) fn build_object(&self, images: &NewImages) -> Option<Json> {
        let mut object = self.item.document.tree.to_json(self.item.object.node);
        let spec = object.get_mut("spec")?;
        self.add_to_spec(spec, images)?;
        for mapping in &images.mappings {
            self.add_to_provider_config(spec, mapping, images.has_flavors)?;
        }
        Some(object)
    }

    fn add_to_spec(&self, spec: &mut Json, images: &NewImages) -> Option<()> {
        let is_image = self.entry.what == EntryKind::ImageVersion;
        if is_image
            && self.is_new_image
            && matches!(self.item.body, ObjectSpec::NamespacedCloudProfile(_))
        {
            enter_image(spec, self.entry.image)?["updateStrategy"] = json!(DEFAULT_UPDATE_STRATEGY);
        }
        let mut new =
            json!({"version": self.entry.name, "classification": self.classification.as_str()});
        if is_image {
            new["cri"] = json!([{"name": "containerd"}]);
            new[if self.has_capabilities { FLAVORS } else { "architectures" }] = json!([]);
        }
        let versions = list_versions_mut(spec, self.entry)?;
        let version =
            find_or_append(versions, |version| version["version"] == self.entry.name, new);
        for mapping in images.mappings.iter().filter(|mapping| mapping.is_new_flavor) {
            // The provider's webhook derives the flavors if the list is omitted.
            if let Some(Json::Array(flavors)) = version.get_mut(FLAVORS) {
                find_or_append(
                    flavors,
                    |flavor| read_key(flavor) == mapping.flavor,
                    json!(mapping.flavor),
                );
            }
            let architecture = mapping.architecture();
            if !self.has_capabilities
                && architecture != DEFAULT_ARCHITECTURE
                && version["architectures"].is_null()
            {
                version["architectures"] = json!([DEFAULT_ARCHITECTURE]);
            }
            if let Some(Json::Array(names)) = version.get_mut("architectures") {
                find_or_append(names, |name| name == architecture, json!(architecture));
            }
        }
        Some(())
    }

    fn add_to_provider_config(
        &self,
        spec: &mut Json,
        mapping: &ImageMapping,
        has_flavors: bool,
    ) -> Option<()> {
        let provider = self.provider?;
        if spec["providerConfig"].is_null() {
            spec["providerConfig"] =
                json!({"apiVersion": provider.api_version, "kind": CONFIG_KIND});
        }
        let level =
            if has_flavors { ArchitectureAt::Nowhere } else { provider.fields.architecture };
        // Returns the item with this key and, if the format has one here, with the architecture.
        let enter_item = |list, key: &str, value: &str, here: ArchitectureAt| {
            let mut new = json!({key: value});
            if level == here {
                new[ARCHITECTURE] = json!(mapping.architecture());
            }
            let is_wanted = |item: &Json| {
                let architecture = item[ARCHITECTURE].as_str().unwrap_or(DEFAULT_ARCHITECTURE);
                item[key] == value && (level != here || architecture == mapping.architecture())
            };
            find_or_append(list, is_wanted, new)
        };
        let versions = list_versions_mut(enter_map(spec, "providerConfig")?, self.entry)?;
        let mut owner = enter_item(versions, "version", self.entry.name, ArchitectureAt::Version);
        if has_flavors {
            let is_wanted = |flavor: &Json| read_key(&flavor["capabilities"]) == mapping.flavor;
            owner = find_or_append(
                enter_list(owner, FLAVORS)?,
                is_wanted,
                json!({"capabilities": mapping.flavor}),
            );
        }
        if let Some(region) = &mapping.region {
            owner =
                enter_item(enter_list(owner, "regions")?, "name", region, ArchitectureAt::Region);
        }
        owner.as_object_mut()?.insert(mapping.field.to_owned(), json!(mapping.value));
        Some(())
    }
}
