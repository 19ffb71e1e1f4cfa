//! The properties on which a machine type and an image must agree.

use cpcap_base::hardware_words::{
    AZURE_GENERATION_KEYWORDS, BOOT_MODE, Feature, GENERATION, HOST_TYPE, PROCESSOR, STORAGE,
};
use cpcap_base::machine_catalog::CapabilityMapping;
use cpcap_base::model::schema::extensions::azure;

use super::mapping::recognize;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Property {
    Architecture,
    Generation,
    BootMode,
    DiskController,
    HostType,
    /// Any other capability. Only a catalog and a flavor can state it.
    Other(String),
}

/// A property that decides whether an image boots. Values have the usual spelling of the feature.
pub struct BootProperty {
    pub property: Property,
    pub feature: &'static Feature,
    /// Whether an image always has exactly one value. Only then does a name that mentions one value
    /// rule out the other: an image that is named after NVMe may also boot with SCSI.
    pub is_exclusive: bool,
    /// Whether `migrate` advises a capability for it. The architecture is always defined, and on most
    /// clouds one image serves both host types.
    pub is_advised: bool,
    /// The value of every Arm image.
    pub of_arm: Option<&'static str>,
}

pub static BOOT_PROPERTIES: [BootProperty; 5] = [
    BootProperty {
        property: Property::Architecture,
        feature: &PROCESSOR,
        is_exclusive: true,
        of_arm: None,
        is_advised: false,
    },
    BootProperty {
        property: Property::Generation,
        feature: &GENERATION,
        is_exclusive: true,
        of_arm: Some("gen2"),
        is_advised: true,
    },
    BootProperty {
        property: Property::BootMode,
        feature: &BOOT_MODE,
        is_exclusive: false,
        of_arm: Some("uefi"),
        is_advised: true,
    },
    BootProperty {
        property: Property::DiskController,
        feature: &STORAGE,
        is_exclusive: false,
        of_arm: None,
        is_advised: true,
    },
    BootProperty {
        property: Property::HostType,
        feature: &HOST_TYPE,
        is_exclusive: false,
        of_arm: None,
        is_advised: false,
    },
];

impl BootProperty {
    /// Returns the value that a word in the name of one of a provider's images means.
    pub fn read_keyword(&self, provider: &str, word: &str) -> Option<&'static str> {
        self.feature.read_keyword(word).or_else(|| {
            let mut synonyms = self.list_synonyms(provider).iter();
            synonyms
                .find(|(synonym, _)| synonym.eq_ignore_ascii_case(word))
                .map(|(_, value)| *value)
        })
    }

    /// Returns the keywords that only this provider has, each with its value.
    pub fn list_synonyms(&self, provider: &str) -> &'static [(&'static str, &'static str)] {
        if matches!(self.property, Property::Generation) && provider == azure::NAME {
            &AZURE_GENERATION_KEYWORDS
        } else {
            &[]
        }
    }

    /// Returns the property that has all of these values.
    pub fn for_values(values: &[String]) -> Option<&'static Self> {
        BOOT_PROPERTIES
            .iter()
            .find(|row| values.iter().all(|value| row.feature.normalize(value).is_some()))
    }

    /// Returns the argument of `--capability` that defines it, with the newer value first.
    pub fn format_option(&self) -> String {
        format!("{}={}", self.feature.name, self.feature.list_values().join(","))
    }
}

/// What a capability of a profile describes.
#[derive(Clone, Debug, PartialEq)]
pub struct CapabilityMeaning {
    pub capability: String,
    pub property: Property,
    /// Each value of the capability whose meaning is known, with the value of the property.
    pub values: Vec<(String, String)>,
}

impl CapabilityMeaning {
    /// `configured` says what capabilities mean if their names and values do not.
    pub fn new(name: &str, values: &[&str], configured: &[CapabilityMapping]) -> Self {
        let mapping = recognize(name, values, configured, &[]);
        let find_row = |mapping: CapabilityMapping| {
            let row = BOOT_PROPERTIES.iter().find(|row| row.feature.name == mapping.feature)?;
            let normalize = |(value, meaning): (String, String)| {
                Some((value, row.feature.normalize(&meaning)?.to_owned()))
            };
            Some((row.property.clone(), mapping.values.into_iter().filter_map(normalize).collect()))
        };
        let (property, values) = mapping.and_then(find_row).unwrap_or_else(|| {
            let same = values.iter().map(|value| ((*value).to_owned(), (*value).to_owned()));
            (Property::Other(name.to_owned()), same.collect())
        });
        Self { capability: name.to_owned(), property, values }
    }

    pub fn find_row(&self) -> Option<&'static BootProperty> {
        BOOT_PROPERTIES.iter().find(|row| row.property == self.property)
    }

    pub fn decides_boot(&self) -> bool {
        !matches!(self.property, Property::Other(_))
    }

    /// Translates a value of the capability.
    pub fn translate(&self, value: &str) -> Option<String> {
        self.values.iter().find(|(defined, _)| defined == value).map(|(_, meaning)| meaning.clone())
    }

    /// Returns the values of the capability that stand for `meanings`, in definition order.
    pub fn list_values(&self, meanings: &[String]) -> Vec<String> {
        let matching = self.values.iter().filter(|(_, meaning)| meanings.contains(meaning));
        matching.map(|(value, _)| value.clone()).collect()
    }
}
