//! Translates the publisher's facts into a profile's capabilities, and finds the machine types that they rule out.

use std::collections::{BTreeSet, HashMap};

use super::flavor_keys::FlavorKey;
use super::release_manifest::BuildFacts;
use crate::base::grouping::group_by_key;
use crate::base::hardware_words::{
    BIOS, BOOT_MODE, GEN1, GENERATION, METAL, SECURE, SECURE_BOOT, UEFI, VIRTUAL,
};
use crate::gardener::capability::{ARCHITECTURE, declared_values};
use crate::gardener::flavor_map::FlavorMap;
use crate::gardener::flavor_map::comparison::MappedPair;
use crate::gardener::hardware::{
    BootIndex, HardwareIndex, ImageConflict, ImageEvidence, ImageFact, ImageIndex, Property,
};
use crate::gardener::matching::IndexedMachineType;
use crate::gardener::merge::DEFAULT_ARCHITECTURE;

/// Machine types that Gardener admits on an image, although they may not boot it.
#[derive(Debug)]
pub(crate) struct BootWarning {
    /// `None` if the image requires UEFI, and nothing says whether they support it.
    pub conflict: Option<ImageConflict>,
    pub machine_types: Vec<String>,
}

impl BuildFacts {
    pub(super) fn host_type(self) -> Option<&'static str> {
        self.is_metal.map(|is_metal| if is_metal { METAL } else { VIRTUAL })
    }

    fn list(self) -> Vec<ImageFact> {
        let boot_modes: &[&str] = match self.generation {
            Some(GEN1) => &[BIOS],
            None if !self.requires_uefi && self.architecture == DEFAULT_ARCHITECTURE => {
                &[UEFI, BIOS]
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
                .filter(|own| defined.contains_key(&own.capability))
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
                SECURE_BOOT
                    .normalize(value)
                    .is_some_and(|own| (own == SECURE) == self.has_secure_boot)
            });
            if !values.is_empty() {
                stated.insert(name.clone(), values);
            }
        }
        stated
    }
}

/// Values such as `enabled` and `standard` could be about anything.
fn describes_secure_boot(name: &str, values: &BTreeSet<String>) -> bool {
    let words: String = values.iter().map(String::as_str).chain([name]).collect();
    ["secure", "boot"].iter().all(|word| words.to_ascii_lowercase().contains(word))
}

/// Compares the images of a new version with the hardware that gets them.
pub(super) struct BootCheck<'c> {
    /// The facts about each provider image, by its reference.
    pub published: &'c HashMap<String, BuildFacts>,
    pub boot_index: &'c BootIndex,
    pub hardware: &'c HardwareIndex<'c>,
}

impl BootCheck<'_> {
    pub(super) fn list_warnings(
        &self,
        map: &FlavorMap<'_, '_>,
        version: usize,
    ) -> Vec<BootWarning> {
        let machines = map.matcher.machines().iter().enumerate();
        let usable = machines.filter(|(_, machine)| {
            !self.published.is_empty() && machine.is_usable() && machine.nth == 1
        });
        let warnings = usable.filter_map(|(index, machine)| {
            let images = map.list_node_images(MappedPair { machine: index, version });
            let mut references = images.iter().flatten().flat_map(|image| image.artifact.names());
            let facts = references.find_map(|(_, name)| self.published.get(name))?;
            let conflict = self.boot_index.find_conflict(machine, &facts.list());
            let is_unknown = facts.requires_uefi
                && facts.architecture == DEFAULT_ARCHITECTURE
                && !self.knows_firmware(machine);
            (conflict.is_some() || is_unknown)
                .then(|| (conflict, (*machine.machine_type.name).to_owned()))
        });
        group_by_key(warnings)
            .into_iter()
            .map(|(conflict, machine_types)| BootWarning { conflict, machine_types })
            .collect()
    }

    fn knows_firmware(&self, machine: &IndexedMachineType<'_, '_>) -> bool {
        let hardware = self.hardware.look_up(*machine.machine_type.name);
        [(Property::BootMode, BOOT_MODE.name), (Property::Generation, GENERATION.name)].iter().any(
            |(property, feature)| {
                let meaning = self.boot_index.images.find_meaning(property);
                hardware.listed_values(feature).is_some()
                    || self
                        .boot_index
                        .limits(machine)
                        .facts
                        .iter()
                        .any(|fact| fact.property == *property)
                    || meaning.is_some_and(|own| {
                        !declared_values(&machine.machine_type.capabilities, &own.capability)
                            .is_empty()
                    })
            },
        )
    }
}
