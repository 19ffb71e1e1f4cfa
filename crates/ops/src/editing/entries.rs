//! Locates the entries of a profile.

use cpcap_analysis::landscape::{DecodedObject, ObjectSpec};
use cpcap_analysis::uses::{EntryKey, EntryKind, sibling_versions};
use cpcap_base::model::cloudprofile::{CloudProfile, ExpirableVersion};
use cpcap_base::model::path::FieldPath;

/// The position of an entry in its list.
pub(crate) struct EntryLocation<'t> {
    pub list: FieldPath,
    /// The names of all entries in the list.
    pub names: Vec<&'t str>,
    pub index: usize,
}

impl EntryLocation<'_> {
    pub(crate) fn path(&self) -> FieldPath {
        self.list.clone().index(self.index)
    }
}

/// Finds the first occurrence of a version or a machine type.
pub(crate) fn locate_entry<'t>(
    spec: &CloudProfile<'t>,
    entry: EntryKey<'_>,
) -> Option<EntryLocation<'t>> {
    let locate = |list: FieldPath, names: Vec<&'t str>| {
        let index = names.iter().position(|name| *name == entry.name)?;
        Some(EntryLocation { list, names, index })
    };
    match entry.what {
        EntryKind::KubernetesVersion => {
            let names = spec.kubernetes_versions.iter().map(|listed| *listed.version);
            locate("spec.kubernetes.versions".into(), names.collect())
        }
        EntryKind::MachineType => {
            let names = spec.machine_types.iter().map(|machine| *machine.name);
            locate("spec.machineTypes".into(), names.collect())
        }
        EntryKind::ImageVersion => {
            let images = spec.machine_images.iter().enumerate();
            let mut images = images.filter(|(_, image)| *image.name == entry.image);
            images.find_map(|(index, image)| {
                let path = FieldPath::from("spec.machineImages").index(index);
                let names = image.versions.iter().map(|listed| *listed.version());
                locate(path.field("versions"), names.collect())
            })
        }
        EntryKind::MachineImage | EntryKind::VolumeType => None,
    }
}

/// Looks up the version that `entry` refers to.
pub(crate) fn find_version<'p, 't>(
    spec: &'p CloudProfile<'t>,
    entry: EntryKey<'_>,
) -> Option<&'p ExpirableVersion<'t>> {
    sibling_versions(spec, entry).find(|version| *version.version == entry.name)
}

/// Lists the kinds of entry that a CloudProfile needs, but does not have yet.
pub fn list_missing_entries(item: &DecodedObject<'_>) -> Vec<EntryKind> {
    let ObjectSpec::CloudProfile(spec) = &item.body else { return Vec::new() };
    let lacks_images = spec.machine_images.iter().all(|image| image.versions.is_empty());
    let lists = [
        (EntryKind::KubernetesVersion, spec.kubernetes_versions.is_empty()),
        (EntryKind::MachineType, spec.machine_types.is_empty()),
        (EntryKind::ImageVersion, lacks_images && item.source.embedding.is_none()),
    ];
    lists.into_iter().filter(|(_, is_missing)| *is_missing).map(|(kind, _)| kind).collect()
}
