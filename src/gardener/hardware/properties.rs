//! The properties on which a machine type and an image must agree, and the words that show them.

use crate::base::machine_catalog::{
    BOOT_MODE, CapabilityMapping, Feature, GENERATION, HOST_TYPE, PROCESSOR, STORAGE,
};
use crate::gardener::provider::lookup::architectures::ARCHITECTURE_KEYWORDS;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Property {
    Architecture,
    Generation,
    BootMode,
    DiskController,
    HostType,
    /// Any other capability. Only a catalog and a flavor can state it, because an image that is
    /// named after a value, such as `nvidia`, often runs without it.
    Other(String),
}

/// A property that decides whether an image boots. Values have the usual spelling of the feature.
pub(crate) struct BootProperty {
    pub property: Property,
    pub feature: &'static Feature,
    /// Each word in the name or reference of an image, with the value that it implies.
    pub keywords: &'static [(&'static str, &'static str)],
    /// Whether an image always has exactly one value.
    pub is_exclusive: bool,
    /// Whether the keywords have other uses, so that they count only if the profile defines the
    /// capability, and only in the last part of a reference.
    pub is_ambiguous: bool,
    /// The value of every Arm image.
    pub of_arm: Option<&'static str>,
    pub variant: Option<VariantValues>,
}

/// If `2.1.0-gen2` has the `suffixed` value, then `2.1.0` has the `plain` one.
#[derive(Clone, Copy)]
pub(crate) struct VariantValues {
    pub suffixed: &'static str,
    pub plain: &'static str,
}

pub(crate) static BOOT_PROPERTIES: [BootProperty; 5] = [
    BootProperty {
        property: Property::Architecture,
        feature: &PROCESSOR,
        keywords: ARCHITECTURE_KEYWORDS,
        is_exclusive: true,
        is_ambiguous: false,
        of_arm: None,
        variant: None,
    },
    BootProperty {
        property: Property::Generation,
        feature: &GENERATION,
        keywords: &[("gen1", "gen1"), ("gen2", "gen2")],
        is_exclusive: true,
        is_ambiguous: false,
        of_arm: Some("gen2"),
        variant: Some(VariantValues { suffixed: "gen2", plain: "gen1" }),
    },
    BootProperty {
        property: Property::BootMode,
        feature: &BOOT_MODE,
        keywords: &[("uefi", "uefi"), ("efi", "uefi"), ("bios", "legacy-bios")],
        is_exclusive: false,
        is_ambiguous: false,
        of_arm: Some("uefi"),
        variant: Some(VariantValues { suffixed: "uefi", plain: "legacy-bios" }),
    },
    BootProperty {
        property: Property::DiskController,
        feature: &STORAGE,
        keywords: &[("nvme", "nvme"), ("scsi", "scsi")],
        is_exclusive: false,
        is_ambiguous: false,
        of_arm: None,
        variant: Some(VariantValues { suffixed: "nvme", plain: "scsi" }),
    },
    BootProperty {
        property: Property::HostType,
        feature: &HOST_TYPE,
        keywords: &[("metal", "metal"), ("baremetal", "metal")],
        is_exclusive: false,
        is_ambiguous: true,
        of_arm: None,
        variant: None,
    },
];

impl BootProperty {
    /// Returns the values of a new capability. That of unsuffixed versions is preferred, so that
    /// defining it changes no image that boots.
    pub(crate) fn list_preferred_values(&self) -> Vec<&'static str> {
        match self.variant {
            Some(variant) => vec![variant.plain, variant.suffixed],
            None => self.feature.list_values(),
        }
    }

    /// Returns the argument of `--capability` that defines it.
    pub(crate) fn format_option(&self) -> String {
        format!("{}={}", self.feature.name, self.list_preferred_values().join(","))
    }
}

/// What a capability of a profile describes.
#[derive(Clone, Debug)]
pub(crate) struct CapabilityMeaning {
    pub capability: String,
    pub property: Property,
    /// Each value of the capability whose meaning is known, with the value of the property.
    pub values: Vec<(String, String)>,
}

impl CapabilityMeaning {
    /// `mapping` is the feature that the names or the settings indicate, if any.
    pub(super) fn new(name: &str, values: &[&str], mapping: Option<CapabilityMapping>) -> Self {
        let find_row = |mapping: CapabilityMapping| {
            let row = BOOT_PROPERTIES.iter().find(|row| row.feature.name == mapping.feature)?;
            let normalize = |(own, meaning): (String, String)| {
                Some((own, row.feature.normalize(&meaning)?.to_owned()))
            };
            Some((row.property.clone(), mapping.values.into_iter().filter_map(normalize).collect()))
        };
        let (property, values) = mapping.and_then(find_row).unwrap_or_else(|| {
            let same = values.iter().map(|value| ((*value).to_owned(), (*value).to_owned()));
            (Property::Other(name.to_owned()), same.collect())
        });
        Self { capability: name.to_owned(), property, values }
    }

    pub(crate) fn find_row(&self) -> Option<&'static BootProperty> {
        BOOT_PROPERTIES.iter().find(|row| row.property == self.property)
    }

    pub(crate) fn decides_boot(&self) -> bool {
        !matches!(self.property, Property::Other(_))
    }

    /// Translates a value of the capability.
    pub(super) fn translate(&self, own: &str) -> Option<String> {
        self.values.iter().find(|(value, _)| value == own).map(|(_, meaning)| meaning.clone())
    }

    /// Returns the values of the capability that stand for `meanings`, in definition order.
    pub(crate) fn list_values(&self, meanings: &[String]) -> Vec<String> {
        let matching = self.values.iter().filter(|(_, meaning)| meanings.contains(meaning));
        matching.map(|(own, _)| own.clone()).collect()
    }
}
