//! Builds a [`Matcher`], with one encoding for all entries that have equal capabilities.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::sync::OnceLock;

use cpcap_base::memo::Memo;
use cpcap_base::model::cloudprofile::{CloudProfile, MachineImageVersion};

use super::{
    IndexedImageVersion, IndexedMachineType, MachineClassId, Matcher, VersionClassId,
    count_occurrence, empty_cache,
};
use crate::capability::worker::{complete_flavor, implies_update_type};
use crate::capability::{BitLayout, CapabilityRow, Vocabulary, architecture};

impl<'a, 't> Matcher<'a, 't> {
    /// Indexes a profile, which must already be defaulted and canonicalised.
    #[must_use]
    pub fn new(profile: &'a CloudProfile<'t>) -> Self {
        let vocabulary = Vocabulary::new(&profile.machine_capabilities);
        let layout = BitLayout::new(&vocabulary);
        let (machines, machine_classes) = index_machine_types(profile, &vocabulary, &layout);
        let (versions, version_classes) = index_versions(profile, &vocabulary, &layout);
        let answers = empty_cache(version_classes.len());
        Self {
            profile,
            vocabulary,
            layout,
            machines,
            versions,
            machine_classes,
            usable_members: OnceLock::new(),
            unusable_members: OnceLock::new(),
            unexpired_members: Memo::default(),
            version_classes,
            results: answers,
            worker_results: Vec::new(),
            demand: None,
            flavor_names: OnceLock::new(),
            projects: None,
        }
    }
}

/// Returns the machine types, and the index of the first one of each class.
fn index_machine_types<'a, 't>(
    profile: &'a CloudProfile<'t>,
    vocabulary: &Vocabulary<'t>,
    layout: &BitLayout<'t>,
) -> (Vec<IndexedMachineType<'a, 't>>, Vec<usize>) {
    let mut occurrences = BTreeMap::new();
    let mut classes = HashMap::new();
    let mut representatives = Vec::new();
    let machine_types = &profile.machine_types;
    let has_duplicates = machine_types.has_duplicates();
    let mut machines: Vec<IndexedMachineType<'a, 't>> = Vec::with_capacity(machine_types.len());
    for (index, machine_type) in machine_types.iter().enumerate() {
        let nth =
            if has_duplicates { count_occurrence(&mut occurrences, *machine_type.name) } else { 1 };
        if let Some(equal) = machines.get(machine_types.first_equal(index)) {
            machines.push(IndexedMachineType { machine_type, nth, ..equal.clone() });
            continue;
        }
        let row = layout.machine_row(&machine_type.capabilities);
        let architecture = architecture::resolve_for_machine_type(machine_type, vocabulary);
        let class = *classes.entry((row.clone(), architecture)).or_insert_with(|| {
            representatives.push(index);
            MachineClassId(representatives.len() - 1)
        });
        machines.push(IndexedMachineType {
            machine_type,
            nth,
            row: row.into(),
            architecture,
            class,
            is_usable: machine_type.usable.value != Some(false),
            is_inherited: machine_type.is_inherited(),
        });
    }
    (machines, representatives)
}

/// Returns the versions of all images, and the index of the first one of each class.
fn index_versions<'a, 't>(
    profile: &'a CloudProfile<'t>,
    vocabulary: &Vocabulary<'t>,
    layout: &BitLayout<'t>,
) -> (Vec<IndexedImageVersion<'a, 't>>, Vec<usize>) {
    let mut occurrences = BTreeMap::new();
    let mut classes = HashMap::new();
    let mut representatives = Vec::new();
    let mut versions: Vec<IndexedImageVersion<'a, 't>> = Vec::new();
    let images = &profile.machine_images;
    let mut names = HashSet::new();
    let has_duplicates =
        images.iter().any(|image| !names.insert(*image.name) || image.versions.has_duplicates());
    for (image_index, image) in images.iter().enumerate() {
        let start = versions.len();
        for (version_index, version) in image.versions.iter().enumerate() {
            let name = (*image.name, *version.version());
            let nth = if has_duplicates { count_occurrence(&mut occurrences, name) } else { 1 };
            if let Some(equal) = versions.get(start + image.versions.first_equal(version_index)) {
                versions.push(IndexedImageVersion { version, version_index, nth, ..equal.clone() });
                continue;
            }
            let flavors = encode_flavors(version, vocabulary, layout);
            let architectures = architecture::list_for_version(version, vocabulary);
            let key = (
                flavors.clone(),
                architectures.clone(),
                implies_update_type(vocabulary, version),
                architecture::has_several_in_flavor(version),
            );
            let class = *classes.entry(key).or_insert_with(|| {
                representatives.push(versions.len());
                VersionClassId(representatives.len() - 1)
            });
            versions.push(IndexedImageVersion {
                image,
                image_index,
                version,
                version_index,
                nth,
                flavors: flavors.into(),
                architectures: architectures.into(),
                class,
            });
        }
    }
    (versions, representatives)
}

fn encode_flavors<'t>(
    version: &MachineImageVersion<'t>,
    vocabulary: &Vocabulary<'t>,
    layout: &BitLayout<'t>,
) -> Vec<CapabilityRow<'t>> {
    version
        .capability_flavors
        .iter()
        .map(|flavor| layout.row(&complete_flavor(vocabulary, version, &flavor.capabilities)))
        .collect()
}
