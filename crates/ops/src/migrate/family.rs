//! The dependencies between the migrations of a CloudProfile and its NamespacedCloudProfiles.

use std::collections::BTreeSet;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::extension::ProfileExtension;
use cpcap_analysis::resolution::parents::ParentProfile;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::source::FileId;
use cpcap_gardener::capability::ARCHITECTURES;
use cpcap_gardener::effective;
use cpcap_gardener::merge::DEFAULT_ARCHITECTURE;

/// The capability values that a CloudProfile's children require.
#[derive(Clone, Debug, Default)]
pub(super) struct ChildRequirements {
    pub architectures: BTreeSet<String>,
    /// Whether one of their image versions enables accelerated networking.
    pub accelerates: bool,
}

impl ChildRequirements {
    /// Adds a child's requirements.
    pub(crate) fn add(
        &mut self,
        child: &CloudProfile<'_>,
        extension: Option<&ProfileExtension<'_>>,
    ) {
        let architectures = used_architectures(&effective::stored(child));
        self.architectures.extend(architectures);
        self.accelerates |= enables_acceleration(extension);
    }
}

/// Whether a legacy image version enables accelerated networking.
pub(super) fn enables_acceleration(extension: Option<&ProfileExtension<'_>>) -> bool {
    let part = extension.and_then(|extension| extension.part.as_ref());
    part.iter()
        .flat_map(|part| part.config.images.iter())
        .flat_map(|image| image.versions.iter())
        .any(|version| {
            version.flavors.is_empty() && version.accelerated_networking.value == Some(true)
        })
}

/// A profile's role in a migration.
#[derive(Clone, Copy, Debug)]
pub(super) enum MigrationRole<'a> {
    /// A CloudProfile, with the requirements of its children.
    Parent(&'a ChildRequirements),
    /// A NamespacedCloudProfile, with its parent.
    Child(MigratedParent<'a>),
}

/// The parent of a NamespacedCloudProfile that is migrated.
#[derive(Clone, Copy, Debug)]
pub(super) struct MigratedParent<'a> {
    /// The parent after its own migration.
    pub parent: &'a ParentProfile<'a>,
    pub origin: OriginalParent,
}

/// The parent of a NamespacedCloudProfile before anything is migrated.
#[derive(Clone, Copy, Debug)]
pub(super) struct OriginalParent {
    pub file: FileId,
    /// The index of its document among the inputs. `None` if it is in the context.
    pub input: Option<usize>,
    pub is_legacy: bool,
}

/// Whether `item` is a child with a machine type or an own image version in the legacy format.
pub(super) fn has_unmigrated_entries(
    item: &DecodedObject<'_>,
    parent: Option<MigratedParent<'_>>,
) -> bool {
    let Some((child, migrated)) = item.body.profile().zip(parent) else {
        return false;
    };
    child.machine_types.iter().any(|machine| machine.capabilities.is_empty())
        || child.machine_images.iter().any(|image| {
            let mut bare =
                image.versions.iter().filter(|entry| entry.capability_flavors.is_empty());
            bare.any(|entry| !has_version(&migrated.parent.profile, *image.name, *entry.version()))
        })
}

fn has_version(profile: &CloudProfile<'_>, image: &str, version: &str) -> bool {
    let images = profile.machine_images.iter().filter(|entry| *entry.name == image);
    images.flat_map(|image| image.versions.iter()).any(|entry| *entry.version() == version)
}

/// The architectures of machine types and image versions.
pub(super) fn used_architectures(profile: &CloudProfile<'_>) -> Vec<String> {
    let image_architectures = profile
        .machine_images
        .iter()
        .flat_map(|image| image.versions.iter())
        .flat_map(|version| version.architectures.iter());
    let machine_architectures =
        profile.machine_types.iter().filter_map(|machine| machine.architecture.value);
    let used: Vec<&str> =
        image_architectures.map(|value| value.value).chain(machine_architectures).collect();
    let architectures: Vec<String> = ARCHITECTURES
        .iter()
        .filter(|name| used.contains(name))
        .map(|name| (*name).to_owned())
        .collect();
    if architectures.is_empty() { vec![DEFAULT_ARCHITECTURE.to_owned()] } else { architectures }
}
