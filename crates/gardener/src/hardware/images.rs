//! What an image needs from the hardware, according to its flavor, its reference and its name.
//!
//! A name says what an image has, not what it lacks. So it restricts only a property of which an image
//! has exactly one value.
//!
//! Those properties are the architecture and the generation. `gen1` or `gen2` in a name states the
//! generation, and on Azure so does `bios` or `uefi`. An Arm image is gen2 and UEFI. `2.1.0` is
//! gen1 if there is a `2.1.0-gen2`, and gen2 if there is a `2.1.0-gen1`. The generation belongs to
//! the provider image, so versions with the same reference have the same one.
//!
//! Garden Linux's `gardenlinux-nvme` also boots with SCSI. In a community gallery it is gen1, and a
//! name such as `gardenlinux-nvme-gardener_prod-amd64` is gen2.

use std::collections::HashMap;

use cpcap_base::hardware_words::split_words;
use cpcap_base::machine_catalog::CapabilityMapping;
use cpcap_base::model::cloudprofile::{Capabilities, CloudProfile, MachineImageVersion};
use cpcap_base::model::cursor::Spanned;

use super::properties::{BOOT_PROPERTIES, BootProperty, CapabilityMeaning, Property};
use super::published::find_published_generation;
use crate::capability::{ARCHITECTURE, declared_values};
use crate::merge::DEFAULT_ARCHITECTURE;
use crate::provider::config::ProviderImages;
use crate::provider::lookup::shared_names::list_shared_names;

/// What shows a property of an image.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ImageEvidence {
    Reference,
    Flavor,
    /// A release manifest.
    Publisher,
    /// All Arm images have the same value.
    Arm,
    /// The name of the image or version.
    Name,
    /// Another version with the same reference states it.
    SameImage,
    /// The profile has the same version with this value in its name.
    Variant(&'static str),
    /// Gardener selects the image by the architecture that the machine type declares.
    Selection,
}

/// The values of a property that an image supports.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ImageFact {
    pub property: Property,
    pub values: Vec<String>,
    pub evidence: ImageEvidence,
}

/// What a profile says about one flavor, or about a legacy version in one architecture.
pub struct ImageDescription<'d> {
    pub image: &'d str,
    pub version: &'d str,
    /// `None` unless there is exactly one.
    pub architecture: Option<&'d str>,
    pub references: Vec<&'d str>,
    /// The capabilities of the flavor. The first map that has a capability counts.
    pub capabilities: Vec<&'d Capabilities<'d>>,
    /// The `providerConfig`, in which other versions may have the same references.
    pub config: Option<&'d ProviderImages<'d>>,
}

/// Reads the facts about the images of one profile.
#[derive(Debug)]
pub struct ImageIndex {
    pub meanings: Vec<CapabilityMeaning>,
    provider: String,
    /// The generation in the name of each amd64 version, by the other words of its image and version.
    /// `None` if there are variants for both generations.
    variants: HashMap<Vec<String>, Option<&'static str>>,
}

impl ImageIndex {
    /// `root` defines the capabilities, and `profile` has the images. They differ for a child that is not
    /// merged. `configured` says what capabilities mean if their names do not.
    pub fn new(
        root: &CloudProfile<'_>,
        profile: &CloudProfile<'_>,
        configured: &[CapabilityMapping],
    ) -> Self {
        let definitions = root.machine_capabilities.iter();
        let meanings = definitions
            .filter(|definition| *definition.name != ARCHITECTURE)
            .map(|definition| {
                let name = *definition.name;
                let values: Vec<_> = definition.values.iter().map(|value| value.value).collect();
                CapabilityMeaning::new(name, &values, configured)
            })
            .collect();
        let mut variants = HashMap::new();
        let provider = *root.provider_type;
        let row = BOOT_PROPERTIES.iter().find(|row| row.property == Property::Generation);
        let read_generation = |word: &str| row?.read_keyword(provider, word);
        let images = profile.machine_images.iter();
        let versions =
            images.flat_map(|image| image.versions.iter().map(move |version| (image, version)));
        for (image, version) in versions {
            let words = list_words([*image.name, *version.version()]);
            if let Some(value) = words.iter().find_map(|word| read_generation(word))
                && has_amd64(version)
            {
                let others = words.iter().filter(|word| read_generation(word).is_none());
                let key = others.map(|word| word.to_ascii_lowercase()).collect();
                variants.entry(key).or_insert(Some(value)).take_if(|known| *known != value);
            }
        }
        Self { meanings, provider: provider.to_owned(), variants }
    }

    pub fn find_meaning(&self, property: &Property) -> Option<&CapabilityMeaning> {
        self.meanings.iter().find(|meaning| meaning.property == *property)
    }

    /// Returns at most one fact for each property.
    pub fn list_facts(&self, image: &ImageDescription<'_>) -> Vec<ImageFact> {
        self.select_facts(image, &|_| true)
    }

    /// Like [`Self::list_facts`], but reads only some properties.
    pub(super) fn select_facts(
        &self,
        image: &ImageDescription<'_>,
        is_selected: &dyn Fn(&Property) -> bool,
    ) -> Vec<ImageFact> {
        let references = list_words(image.references.iter().copied());
        let rows = BOOT_PROPERTIES.iter().filter(|row| is_selected(&row.property));
        let rows = rows.filter_map(|row| self.read_property(row, image, &references));
        let others = self
            .meanings
            .iter()
            .filter(|meaning| !meaning.decides_boot() && is_selected(&meaning.property));
        rows.chain(others.filter_map(|meaning| read_declared(&image.capabilities, meaning)))
            .collect()
    }

    /// Returns only what the capabilities of a flavor state.
    pub(crate) fn list_stated_facts(&self, capabilities: &Capabilities<'_>) -> Vec<ImageFact> {
        self.meanings.iter().filter_map(|meaning| read_declared(&[capabilities], meaning)).collect()
    }

    /// `references` has the words of the image's references.
    fn read_property(
        &self,
        row: &BootProperty,
        image: &ImageDescription<'_>,
        references: &[&str],
    ) -> Option<ImageFact> {
        let build = |value: &str, evidence| ImageFact {
            property: row.property.clone(),
            values: vec![value.to_owned()],
            evidence,
        };
        // A reference counts even if the flavor says otherwise, because that reveals swapped images.
        if let Some(named) = self.find_named_value(row, references) {
            return Some(build(named, ImageEvidence::Reference));
        }
        if row.property == Property::Generation
            && let Some(known) =
                image.references.iter().find_map(|reference| find_published_generation(reference))
        {
            return Some(build(known, ImageEvidence::Reference));
        }
        if row.property == Property::Architecture {
            return Some(build(image.architecture?, ImageEvidence::Selection));
        }
        let declared = self
            .find_meaning(&row.property)
            .and_then(|meaning| read_declared(&image.capabilities, meaning))
            .filter(|fact| !row.is_exclusive || fact.values.len() == 1);
        if declared.is_some() {
            return declared;
        }
        if image.architecture? != DEFAULT_ARCHITECTURE {
            return Some(build(row.of_arm?, ImageEvidence::Arm));
        }
        if !row.is_exclusive {
            return None;
        }
        let names = list_words([image.image, image.version]);
        let shared = image.config.map(|config| {
            list_shared_names(config, (image.image, image.version), &image.references)
        });
        let shared = list_words(shared.into_iter().flatten());
        if shared.iter().any(|word| row.read_keyword(&self.provider, word).is_some()) {
            let named = self.find_named_value(row, &[names, shared].concat())?;
            return Some(build(named, ImageEvidence::SameImage));
        }
        if let Some(named) = self.find_named_value(row, &names) {
            return Some(build(named, ImageEvidence::Name));
        }
        let key: Vec<_> = names.iter().map(|word| word.to_ascii_lowercase()).collect();
        let variant = (*self.variants.get(&key)?)?;
        // `g2` is too common to be evidence, but casts doubt. So does a reference with both values.
        if references.iter().any(|word| row.feature.read_suffix(word) == Some(variant)) {
            return None;
        }
        let other = row.feature.values.iter().find(|value| value.name != variant)?;
        Some(build(other.name, ImageEvidence::Variant(variant)))
    }

    /// Returns the value of an exclusive property, if `words` name exactly one.
    fn find_named_value(&self, row: &BootProperty, words: &[&str]) -> Option<&'static str> {
        if !row.is_exclusive {
            return None;
        }
        let mut values = words.iter().filter_map(|word| row.read_keyword(&self.provider, word));
        let first = values.next()?;
        values.all(|other| other == first).then_some(first)
    }
}

/// Returns what the first map with the capability declares, unless the meaning of a value is unknown.
fn read_declared(maps: &[&Capabilities<'_>], meaning: &CapabilityMeaning) -> Option<ImageFact> {
    let mut lists = maps.iter().map(|map| declared_values(map, &meaning.capability));
    let values = lists.find(|values| !values.is_empty())?;
    Some(ImageFact {
        property: meaning.property.clone(),
        values: values.iter().map(|value| meaning.translate(value.value)).collect::<Option<_>>()?,
        evidence: ImageEvidence::Flavor,
    })
}

fn has_amd64(version: &MachineImageVersion<'_>) -> bool {
    let includes = |values: &[Spanned<&str>]| {
        values.is_empty() || values.iter().any(|value| value.value == DEFAULT_ARCHITECTURE)
    };
    let mut flavors = version.capability_flavors.iter();
    if version.capability_flavors.is_empty() {
        includes(&version.architectures)
    } else {
        flavors.any(|flavor| includes(declared_values(&flavor.capabilities, ARCHITECTURE)))
    }
}

fn list_words<'n>(names: impl IntoIterator<Item = &'n str>) -> Vec<&'n str> {
    names.into_iter().flat_map(split_words).collect()
}
