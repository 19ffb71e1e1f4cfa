//! Says what a name stands for, from the field that refers to it.

use cpcap_base::model::path::{FieldPath, PathStep};
use cpcap_gardener::capability::{ARCHITECTURE, ARCHITECTURES};
use cpcap_gardener::provider;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum NameKind {
    Profile,
    Provider,
    /// A capability, or one of its values.
    Capability,
    VolumeType,
    MachineType,
    /// An image, or one of its versions.
    Image,
    KubernetesVersion,
    /// A region, or a zone or access restriction in it.
    Region,
    /// A name that only the provider's extension knows.
    ProviderSetting,
}

impl NameKind {
    /// The innermost key decides: in `machineImages[0].regions[0].name`, the name is that of a region.
    pub(super) fn for_field(field: &FieldPath) -> Self {
        let keys: Vec<&str> = field.steps().iter().filter_map(PathStep::name).collect();
        if let [.., "spec" | "provider", "type"] = keys[..] {
            return Self::Provider;
        }
        keys.into_iter().rev().find_map(Self::for_key).unwrap_or(Self::ProviderSetting)
    }

    fn for_key(key: &str) -> Option<Self> {
        Some(match key {
            "cloudProfile" | "cloudProfileName" | "parent" => Self::Profile,
            "architecture" | "architectures" => Self::Capability,
            "capabilities" | "capabilityFlavors" | "machineCapabilities" => Self::Capability,
            "volume" | "dataVolumes" | "unavailableVolumeTypes" => Self::VolumeType,
            "machine" | "machineType" | "machineTypes" => Self::MachineType,
            "unavailableMachineTypes" => Self::MachineType,
            "image" | "machineImage" | "machineImages" => Self::Image,
            "kubernetes" => Self::KubernetesVersion,
            "region" | "regions" | "zone" | "zones" | "accessRestrictions" => Self::Region,
            _ => return None,
        })
    }

    /// The fields of `spec` that define such names. Those that also repeat them come last.
    pub(super) fn sections(self) -> &'static [&'static str] {
        match self {
            Self::Profile => &[],
            Self::Provider => &["type", "provider"],
            Self::Capability => &["machineCapabilities"],
            Self::VolumeType => &["volumeTypes", "machineTypes", "providerConfig"],
            Self::MachineType => &["machineTypes"],
            Self::Image => &["machineImages"],
            Self::KubernetesVersion => &["kubernetes"],
            Self::Region => &["regions", "providerConfig"],
            Self::ProviderSetting => &["regions", "providerConfig", "provider"],
        }
    }

    /// Whether Gardener or an extension, and not the user, has chosen a name.
    pub(super) fn is_built_in(self, name: &str) -> bool {
        match self {
            Self::Provider => provider::find(name).is_some(),
            Self::Capability => name == ARCHITECTURE || ARCHITECTURES.contains(&name),
            _ => false,
        }
    }
}
