//! What a node gets from its machine type and image version.

use std::fmt;

use cpcap_base::model::cloudprofile::MachineType;
use cpcap_base::model::schema::extensions::openstack;

/// The setting that Azure enables for a pair of machine type and provider image.
pub const ACCELERATED_NETWORKING: &str = "accelerated networking";

/// Within one version, a flavor identifies the `Image`. Across revisions, the provider's fields do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeSetup<'t, Image> {
    pub image: Image,
    pub accelerated_networking: bool,
    pub boot_disk: BootDisk<'t>,
}

/// A field of [`NodeSetup`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeField {
    Image,
    AcceleratedNetworking,
    BootDisk,
}

/// The root disk of a pool without `volume`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BootDisk<'t> {
    /// Whatever the machine has. An OpenStack flavor may have none.
    Local,
    Volume {
        volume_type: &'t str,
        gigabytes: Option<u64>,
    },
}

impl<Image: PartialEq> NodeSetup<'_, Image> {
    /// Returns the most important field that differs.
    pub fn find_difference(&self, other: &NodeSetup<'_, Image>) -> Option<NodeField> {
        if self.image != other.image {
            Some(NodeField::Image)
        } else if self.accelerated_networking != other.accelerated_networking {
            Some(NodeField::AcceleratedNetworking)
        } else {
            (self.boot_disk != other.boot_disk).then_some(NodeField::BootDisk)
        }
    }

    /// Whether everything that depends on the image version is equal.
    pub fn has_same_build(&self, other: &NodeSetup<'_, Image>) -> bool {
        matches!(self.find_difference(other), None | Some(NodeField::BootDisk))
    }
}

impl<'t> BootDisk<'t> {
    /// Only the OpenStack extension makes a volume of a machine type's `storage`. It reads the digits of
    /// the size, and ignores the unit.
    pub fn new(provider: &str, machine_type: &MachineType<'t>) -> Self {
        let storage = machine_type.storage.as_ref().filter(|storage| {
            provider == openstack::NAME && !matches!(*storage.storage_type, "" | "default")
        });
        storage.map_or(Self::Local, |storage| {
            let size = if storage.has_size {
                storage.size.as_ref().map(ToString::to_string)
            } else {
                None
            };
            let digits = size
                .as_deref()
                .and_then(|size| size.split(|next: char| !next.is_ascii_digit()).next());
            Self::Volume {
                volume_type: *storage.storage_type,
                gigabytes: digits.and_then(|digits| digits.parse().ok()),
            }
        })
    }
}

impl fmt::Display for BootDisk<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Local => f.write_str("the machine's own disk"),
            Self::Volume { volume_type, gigabytes: Some(size) } => {
                write!(f, "a volume of type {volume_type} with {size} GB")
            }
            Self::Volume { volume_type, gigabytes: None } => {
                write!(f, "a volume of type {volume_type} without a size")
            }
        }
    }
}

/// Returns `gains accelerated networking`. `suffix` conjugates the verb.
pub fn describe_networking_change(is_enabled: bool, suffix: &str) -> String {
    format!("{}{suffix} {ACCELERATED_NETWORKING}", if is_enabled { "gain" } else { "lose" })
}
