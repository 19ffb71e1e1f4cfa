//! What an image needs from the hardware, according to its flavor, its reference and its name.

use std::collections::HashSet;

use super::mapping::recognize;
use super::properties::{BOOT_PROPERTIES, BootProperty, CapabilityMeaning, Property};
use crate::base::machine_catalog::CapabilityMapping;
use crate::base::model::cloudprofile::{Capabilities, CloudProfile, MachineImageVersion};
use crate::base::model::cursor::Spanned;
use crate::gardener::capability::{ARCHITECTURE, declared_values, traits};
use crate::gardener::merge::DEFAULT_ARCHITECTURE;

/// What shows a property of an image, in order of authority.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum ImageEvidence {
    Reference,
    Flavor,
    /// All Arm images have the same value.
    Arm,
    /// The name of the image or version.
    Name,
    /// The profile has the same version with this keyword in its name.
    Variant(&'static str),
    /// Gardener selects the image by the architecture that the machine type declares.
    Selection,
}

/// The values of a property that an image supports.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct ImageFact {
    pub property: Property,
    pub values: Vec<String>,
    pub evidence: ImageEvidence,
}

/// What a profile says about one flavor, or about a legacy version in one architecture.
pub(crate) struct ImageDescription<'d> {
    pub image: &'d str,
    pub version: &'d str,
    /// `None` unless there is exactly one.
    pub architecture: Option<&'d str>,
    pub references: Vec<&'d str>,
    /// The capabilities of the flavor. The first map that has a capability counts.
    pub capabilities: Vec<&'d Capabilities<'d>>,
}

/// Reads the facts about the images of one profile.
#[derive(Debug)]
pub(crate) struct ImageIndex {
    pub meanings: Vec<CapabilityMeaning>,
    /// For each suffixed amd64 version, the other words of its image and version.
    variants: HashSet<(Property, Vec<String>)>,
}

impl ImageIndex {
    /// `root` defines the capabilities, and `own` has the images. They differ for a child that is not
    /// merged. `configured` says what capabilities mean if their names do not.
    pub(crate) fn new(
        root: &CloudProfile<'_>,
        own: &CloudProfile<'_>,
        configured: &[CapabilityMapping],
    ) -> Self {
        let definitions = root.machine_capabilities.iter();
        let meanings = definitions
            .filter(|definition| *definition.name != ARCHITECTURE)
            .map(|definition| {
                let name = *definition.name;
                let values: Vec<_> = definition.values.iter().map(|value| value.value).collect();
                CapabilityMeaning::new(name, &values, recognize(name, &values, configured, &[]))
            })
            .collect();
        let mut variants = HashSet::new();
        let images = own.machine_images.iter();
        let versions =
            images.flat_map(|image| image.versions.iter().map(move |version| (image, version)));
        for (image, version) in versions.filter(|(_, version)| has_amd64(version)) {
            let words = list_words([*image.name, *version.version()]);
            for row in &BOOT_PROPERTIES {
                let Some(variant) = row.variant else { continue };
                let is_keyword = |word: &String| row.read_keyword(word) == Some(variant.suffixed);
                if words.iter().any(is_keyword) {
                    let others = words.iter().filter(|word| !is_keyword(word));
                    variants.insert((row.property.clone(), others.cloned().collect()));
                }
            }
        }
        Self { meanings, variants }
    }

    pub(crate) fn find_meaning(&self, property: &Property) -> Option<&CapabilityMeaning> {
        self.meanings.iter().find(|meaning| meaning.property == *property)
    }

    /// Returns at most one fact for each property.
    pub(crate) fn list_facts(&self, image: &ImageDescription<'_>) -> Vec<ImageFact> {
        let references = list_words(image.references.iter().copied());
        let rows =
            BOOT_PROPERTIES.iter().filter_map(|row| self.read_property(row, image, &references));
        let others = self.meanings.iter().filter(|meaning| !meaning.decides_boot());
        let others = others.filter_map(|meaning| {
            Some(ImageFact {
                property: meaning.property.clone(),
                values: image.find_declared(meaning)?,
                evidence: ImageEvidence::Flavor,
            })
        });
        rows.chain(others).collect()
    }

    /// `words` are those of the image's references.
    fn read_property(
        &self,
        row: &BootProperty,
        image: &ImageDescription<'_>,
        words: &[String],
    ) -> Option<ImageFact> {
        let build =
            |values, evidence| ImageFact { property: row.property.clone(), values, evidence };
        let single = |value: &str, evidence| build(vec![value.to_owned()], evidence);
        let meaning = self.find_meaning(&row.property);
        if row.is_ambiguous && meaning.is_none() {
            return None;
        }
        let declared = meaning.and_then(|meaning| image.find_declared(meaning));
        let declared = declared.filter(|values| !row.is_exclusive || values.len() == 1);
        let last_parts = row.is_ambiguous.then(|| {
            list_words(image.references.iter().filter_map(|reference| reference.rsplit('/').next()))
        });
        let references = last_parts.as_deref().unwrap_or(words);
        if let Some(named) = row.find_named_value(references)
            && declared
                .as_ref()
                .is_none_or(|values| row.is_exclusive || values.iter().all(|own| own != named))
        {
            return Some(single(named, ImageEvidence::Reference));
        }
        if row.property == Property::Architecture {
            return Some(single(image.architecture?, ImageEvidence::Selection));
        }
        if let Some(values) = declared {
            return Some(build(values, ImageEvidence::Flavor));
        }
        let is_amd64 = image.architecture? == DEFAULT_ARCHITECTURE;
        if let Some(value) = row.of_arm.filter(|_| !is_amd64) {
            return Some(single(value, ImageEvidence::Arm));
        }
        let names = list_words([image.image, image.version]);
        if let Some(named) = row.find_named_value(&names) {
            return Some(single(named, ImageEvidence::Name));
        }
        // `g2` is too common to be evidence, but casts doubt. So does a reference with several values.
        let is_doubtful = |word: &String| word == "g2" || row.read_keyword(word).is_some();
        let variant = row.variant.filter(|_| is_amd64 && !references.iter().any(is_doubtful))?;
        let has_variant = self.variants.contains(&(row.property.clone(), names));
        has_variant.then(|| single(variant.plain, ImageEvidence::Variant(variant.suffixed)))
    }
}

impl ImageDescription<'_> {
    /// Returns the values that the flavor declares, unless the meaning of one is unknown.
    fn find_declared(&self, meaning: &CapabilityMeaning) -> Option<Vec<String>> {
        let mut lists =
            self.capabilities.iter().map(|map| declared_values(map, &meaning.capability));
        let values = lists.find(|values| !values.is_empty())?;
        values.iter().map(|value| meaning.translate(value.value)).collect()
    }
}

impl BootProperty {
    pub(crate) fn read_keyword(&self, word: &str) -> Option<&'static str> {
        self.keywords.iter().find(|(keyword, _)| *keyword == word).map(|(_, value)| *value)
    }

    /// Returns the only value that `words` name. An image that is `uefi-preferred` boots either way.
    fn find_named_value(&self, words: &[String]) -> Option<&'static str> {
        let is_optional =
            |pair: &[String]| pair[1] == "preferred" && self.read_keyword(&pair[0]).is_some();
        let mut values = words.iter().filter_map(|word| self.read_keyword(word));
        let first = values.next()?;
        (values.all(|other| other == first) && !words.windows(2).any(is_optional)).then_some(first)
    }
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

fn list_words<'n>(names: impl IntoIterator<Item = &'n str>) -> Vec<String> {
    names.into_iter().flat_map(traits::words).collect()
}
