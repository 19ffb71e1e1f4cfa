//! Finds the entry of a profile that a field belongs to.

use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::path::PathStep;
use cpcap_base::model::version::Version;

/// The part of a profile that an error makes unreliable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ErrorScope {
    Profile,
    MachineType(EntryName),
    /// An image and its version.
    Image(EntryName, EntryName, ImagePart),
    KubernetesVersion(EntryName),
    Region(EntryName),
    VolumeType(EntryName),
    Bastion,
    Limits,
}

/// The fields of an image or version, grouped by the answers that read them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ImagePart {
    /// Flavors, provider images, classification, and any field that may be one of them.
    Selection,
    Runtimes,
    /// The kubelet constraint and in-place updates.
    PoolConstraints,
    UpdateStrategy,
}

/// The entries of a list that have an error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EntryName {
    Exact(String),
    /// The error is in this name, so the entry may be meant to have one that the list lacks.
    Invalid(String),
    /// The error is in the list itself, or in the name of an entry that amends another one.
    Any,
}

impl EntryName {
    pub fn matches(&self, name: &str) -> bool {
        match self {
            Self::Exact(written) | Self::Invalid(written) => written == name,
            Self::Any => true,
        }
    }

    /// Whether a reference to `name` may mean this entry. `is_listed` says if any entry has that name.
    pub(super) fn may_be_meant(&self, name: &str, is_listed: bool) -> bool {
        self.matches(name) || !is_listed && matches!(self, Self::Invalid(_))
    }

    pub(super) fn as_version(&self) -> Option<(&str, Version<'_>)> {
        match self {
            Self::Exact(text) => Some((text, Version::parse(text)?)),
            Self::Invalid(_) | Self::Any => None,
        }
    }
}

/// A node on the way to an error, with the remaining steps.
#[derive(Clone, Copy)]
struct Descent<'d> {
    cursor: Cursor<'d>,
    steps: &'d [PathStep],
    /// Whether the entries here add to others of the same name.
    amends: bool,
}

impl<'d> Descent<'d> {
    fn next_field(&mut self) -> Option<&'d str> {
        let name = self.steps.first()?.name()?;
        self.cursor = self.cursor.field(name);
        self.steps = &self.steps[1..];
        Some(name)
    }

    /// Enters a list item, and returns the value of its `key`.
    fn next_entry(&mut self, key: &str) -> EntryName {
        let position = self.steps.first().and_then(PathStep::position);
        let items = self.cursor.node().map_or(&[][..], |list| self.cursor.tree().items(list));
        let Some(node) = position.and_then(|position| items.get(position)) else {
            self.steps = &[];
            return EntryName::Any;
        };
        self.cursor = self.cursor.item(*node);
        self.steps = &self.steps[1..];
        let name = *self.cursor.field(key).string();
        if !name.is_empty() && self.steps.first().and_then(PathStep::name) != Some(key) {
            EntryName::Exact(name.to_owned())
        } else if self.amends {
            EntryName::Any
        } else {
            EntryName::Invalid(name.to_owned())
        }
    }

    fn enter_images(mut self) -> ErrorScope {
        let image = self.next_entry("name");
        let version = match self.next_field() {
            Some("versions") => self.next_entry("version"),
            Some("updateStrategy") => {
                return ErrorScope::Image(image, EntryName::Any, ImagePart::UpdateStrategy);
            }
            _ => return ErrorScope::Image(image, EntryName::Any, ImagePart::Selection),
        };
        let part = match self.next_field() {
            Some("cri") => ImagePart::Runtimes,
            Some("kubeletVersionConstraint" | "inPlaceUpdates" | "minVersionForInPlaceUpdate") => {
                ImagePart::PoolConstraints
            }
            _ => ImagePart::Selection,
        };
        ErrorScope::Image(image, version, part)
    }
}

impl ErrorScope {
    /// Returns the scope of the field at `steps` below `object`, or `None` if no answer reads it.
    pub fn locate(object: Cursor<'_>, steps: &[PathStep], is_child: bool) -> Option<Self> {
        let mut descent = Descent { cursor: object, steps, amends: is_child };
        descent.next_field().filter(|name| *name == "spec")?;
        Some(match descent.next_field() {
            None | Some("machineCapabilities" | "capabilities" | "parent") => Self::Profile,
            // The type selects the extension, which reads the provider images.
            Some("type") if object.field("spec").field("providerConfig").is_set() => Self::Profile,
            Some("machineTypes") => Self::MachineType(descent.next_entry("name")),
            Some("machineImages") => descent.enter_images(),
            Some("providerConfig") => match descent.next_field() {
                None | Some("machineImages") => Descent { amends: true, ..descent }.enter_images(),
                Some(_) => return None,
            },
            Some("kubernetes") => {
                descent.next_field();
                Self::KubernetesVersion(descent.next_entry("version"))
            }
            Some("regions") => {
                let name = descent.next_entry("name");
                return (descent.next_field() != Some("labels")).then_some(Self::Region(name));
            }
            Some("volumeTypes") => Self::VolumeType(descent.next_entry("name")),
            Some("bastion") => Self::Bastion,
            Some("limits") => Self::Limits,
            Some(_) => return None,
        })
    }

    /// Whether the error may be why a machine type, image, version or region is not found.
    pub fn has_uncertain_name(&self) -> bool {
        let is_uncertain = |name: &EntryName| !matches!(name, EntryName::Exact(_));
        match self {
            Self::MachineType(name) | Self::Region(name) => is_uncertain(name),
            Self::Image(image, version, ImagePart::Selection) => {
                is_uncertain(image) || is_uncertain(version)
            }
            _ => false,
        }
    }

    /// Returns the versions of `image` whose compatibility is unreliable.
    pub(super) fn version_of(&self, image: &str) -> Option<&EntryName> {
        match self {
            Self::Image(name, version, ImagePart::Selection) if name.matches(image) => {
                Some(version)
            }
            _ => None,
        }
    }
}
