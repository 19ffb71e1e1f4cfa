//! Finds the pairs that Gardener accepts, but that the hardware cannot boot. This needs no capabilities,
//! but it needs evidence: without any, there is no conflict.

use super::FlavorMap;
use crate::base::model::shoot::Worker;
use crate::gardener::capability::traits;
use crate::gardener::hardware::{Authority, BootLimits, Generation};
use crate::gardener::matching::{IndexedImageVersion, IndexedMachineType};
use crate::gardener::merge::DEFAULT_ARCHITECTURE;
use crate::gardener::node_setup::BootDisk;
use crate::gardener::provider::lookup::Artifact;
use crate::gardener::provider::lookup::architectures::find_named_architecture;

const GEN2: &str = "gen2";

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum HardwareConflict {
    Architecture {
        real: &'static str,
        authority: Authority,
        declared: String,
    },
    Generation {
        needed: Generation,
        authority: Authority,
        image: Generation,
        evidence: ImageEvidence,
    },
    /// The catalog says that the machine type takes no premium disk, and the pool has this volume type.
    PremiumDisk(String),
    /// The catalog says that the machine type has no disk, and nothing gives it a volume.
    NoRootDisk,
}

/// What shows the generation of an image, in order of authority.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum ImageEvidence {
    Reference,
    Flavor,
    /// The name of the image or version.
    Name,
    /// The profile has the same version with `gen2` in its name.
    Variant,
}

/// What a machine type gets from a version.
#[derive(Clone, Copy)]
pub(super) struct SelectedImage<'s, 't> {
    pub version: usize,
    pub flavor: Option<usize>,
    pub artifact: Option<&'s Artifact<'t>>,
}

impl<'t> FlavorMap<'_, 't> {
    pub(super) fn limits(&self, machine: &IndexedMachineType<'_, '_>) -> BootLimits {
        self.boot_index.map(|index| index.limits(machine)).unwrap_or_default()
    }

    pub(super) fn find_image_conflict(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        image: SelectedImage<'_, 't>,
    ) -> Option<HardwareConflict> {
        let limits = self.limits(machine);
        let declared = machine.architecture?;
        if let Some((real, authority)) = limits.architecture
            && !list_references(image).any(|name| find_named_architecture(name) == Some(real))
        {
            return Some(HardwareConflict::Architecture {
                real,
                authority,
                declared: declared.to_owned(),
            });
        }
        let (needed, authority) = limits.generation?;
        let (image, evidence) = self.find_generation(image, declared)?;
        (image != needed).then_some(HardwareConflict::Generation {
            needed,
            authority,
            image,
            evidence,
        })
    }

    pub(super) fn find_disk_conflict(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        worker: &Worker<'_>,
    ) -> Option<HardwareConflict> {
        let limits = self.limits(machine);
        let provider = *self.matcher.profile().provider_type;
        match &worker.volume {
            Some(volume) => {
                let name = volume.volume_type.filter(|_| limits.lacks_premium_storage)?;
                let is_premium = name.to_ascii_lowercase().starts_with("premium");
                is_premium.then(|| HardwareConflict::PremiumDisk(name.to_owned()))
            }
            None => (limits.lacks_root_disk
                && provider == "openstack"
                && BootDisk::new(provider, machine.machine_type) == BootDisk::Local)
                .then_some(HardwareConflict::NoRootDisk),
        }
    }

    fn find_generation(
        &self,
        image: SelectedImage<'_, 't>,
        architecture: &str,
    ) -> Option<(Generation, ImageEvidence)> {
        let version = &self.matcher.versions()[image.version];
        let of_flavor =
            || self.boot_index?.find_flavor_generation(self.matcher, version, image.flavor?);
        let of_variant = || {
            // Arm images exist only in the second generation, so they need no suffix.
            let is_possible = architecture == DEFAULT_ARCHITECTURE
                && !list_references(image).flat_map(traits::words).any(|word| word == "g2");
            (is_possible && self.has_gen2_variant(version)).then_some(Generation::First)
        };
        let of_reference = find_named_generation(list_references(image));
        (of_reference.map(|found| (found, ImageEvidence::Reference)))
            .or_else(|| Some((of_flavor()?, ImageEvidence::Flavor)))
            .or_else(|| Some((find_named_generation(list_names(version))?, ImageEvidence::Name)))
            .or_else(|| Some((of_variant()?, ImageEvidence::Variant)))
    }

    fn has_gen2_variant(&self, version: &IndexedImageVersion<'_, '_>) -> bool {
        let own: Vec<String> = list_names(version).flat_map(traits::words).collect();
        let has_keyword = |name: &str| {
            name.as_bytes()
                .windows(GEN2.len())
                .any(|part| part.eq_ignore_ascii_case(GEN2.as_bytes()))
        };
        self.matcher.versions().iter().any(|other| {
            let list_words = || list_names(other).flat_map(traits::words);
            list_names(other).any(has_keyword)
                && other.architectures.contains(&DEFAULT_ARCHITECTURE)
                && list_words().any(|word| word == GEN2)
                && list_words().filter(|word| word != GEN2).eq(own.iter().cloned())
        })
    }
}

fn list_references<'s>(image: SelectedImage<'s, 's>) -> impl Iterator<Item = &'s str> {
    image.artifact.into_iter().flat_map(|artifact| &artifact.fields).map(|(_, value)| value.value)
}

fn list_names<'t>(version: &IndexedImageVersion<'_, 't>) -> std::array::IntoIter<&'t str, 2> {
    [*version.image.name, *version.version.version()].into_iter()
}

fn find_named_generation<'n>(names: impl Iterator<Item = &'n str>) -> Option<Generation> {
    let generations = names.flat_map(traits::words).filter_map(|word| match word.as_str() {
        "gen1" => Some(Generation::First),
        GEN2 => Some(Generation::Second),
        _ => None,
    });
    Generation::find_only(generations.map(Some))
}
