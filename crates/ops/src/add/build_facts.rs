//! Translates the publisher's facts into a profile's capabilities.

use std::collections::BTreeSet;

use cpcap_base::hardware_words::{BIOS, GEN1, METAL, SECURE, SECURE_BOOT, UEFI, VIRTUAL};
use cpcap_base::model::schema::extensions::{alicloud, openstack};
use cpcap_gardener::capability::ARCHITECTURE;
use cpcap_gardener::hardware::{ImageEvidence, ImageFact, ImageIndex, Property};
use cpcap_gardener::merge::DEFAULT_ARCHITECTURE;

use super::build_features::BuildFeatures;
use super::flavor_keys::FlavorKey;
use super::release_manifest::BuildFacts;

impl BuildFacts {
    /// Only OpenStack has separate images for bare metal.
    pub(super) fn host_type(self) -> Option<&'static str> {
        let is_metal = self.features.contains(BuildFeatures::BARE_METAL);
        (self.provider == openstack::NAME).then_some(if is_metal { METAL } else { VIRTUAL })
    }

    /// Returns the `promised` features that the build is known to lack.
    pub(super) fn list_lacking(self, promised: BuildFeatures) -> BuildFeatures {
        let lacking = promised.without(self.features).without(self.unknown_features);
        match self.host_type() {
            Some(_) => lacking,
            None => lacking.without(BuildFeatures::BARE_METAL),
        }
    }

    pub(super) fn list(self) -> Vec<ImageFact> {
        let boot_modes: &[&str] = match self.generation {
            Some(GEN1) => &[BIOS],
            None if !self.requires_uefi && self.architecture == DEFAULT_ARCHITECTURE => {
                // On Alibaba Cloud, an image has one boot mode, and the publisher leaves the default.
                if self.provider == alicloud::NAME { &[BIOS] } else { &[UEFI, BIOS] }
            }
            _ => &[UEFI],
        };
        let host_type = self.host_type();
        let properties = [
            (Property::Generation, self.generation.as_slice()),
            (Property::BootMode, boot_modes),
            (Property::HostType, host_type.as_slice()),
        ];
        let known = properties.into_iter().filter(|(_, values)| !values.is_empty());
        known
            .map(|(property, values)| ImageFact {
                property,
                values: values.iter().map(|value| (*value).to_owned()).collect(),
                evidence: ImageEvidence::Publisher,
            })
            .collect()
    }

    /// Returns the architecture, and the values of the `defined` capabilities. A capability has no
    /// values if the profile defines none that the image supports.
    pub(super) fn to_capabilities(self, defined: &FlavorKey, index: &ImageIndex) -> FlavorKey {
        let mut stated = FlavorKey::from([(
            ARCHITECTURE.to_owned(),
            BTreeSet::from([self.architecture.to_owned()]),
        )]);
        for fact in self.list() {
            if let Some(meaning) = index
                .find_meaning(&fact.property)
                .filter(|meaning| defined.contains_key(&meaning.capability))
            {
                stated.insert(
                    meaning.capability.clone(),
                    BTreeSet::from_iter(meaning.list_values(&fact.values)),
                );
            }
        }
        for (name, values) in
            defined.iter().filter(|(name, values)| describes_secure_boot(name, values))
        {
            let mut values = values.clone();
            values.retain(|value| {
                SECURE_BOOT.normalize(value).is_some_and(|normalized| {
                    (normalized == SECURE) == self.features.contains(BuildFeatures::SECURE_BOOT)
                })
            });
            if !values.is_empty() {
                stated.insert(name.clone(), values);
            }
        }
        stated
    }
}

/// Values such as `enabled` and `standard` could be about anything.
pub(super) fn describes_secure_boot(name: &str, values: &BTreeSet<String>) -> bool {
    let words: String = values.iter().map(String::as_str).chain([name]).collect();
    ["secure", "boot"].iter().all(|word| words.to_ascii_lowercase().contains(word))
}
