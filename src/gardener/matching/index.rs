//! Builds a [`Matcher`], alone or from that of a related profile.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use super::{
    IndexedImageVersion, IndexedMachineType, MachineClassId, Matcher, VersionClassId,
    count_occurrence, empty_cache,
};
use crate::base::model::cloudprofile::{CloudProfile, MachineImageVersion, MachineType};
use crate::base::yaml::NodeId;
use crate::gardener::capability::worker::{complete_flavor, implies_update_type};
use crate::gardener::capability::{BitLayout, CapabilityRow, Vocabulary, architecture};

impl<'a, 't> Matcher<'a, 't> {
    /// Indexes a profile, which must already be defaulted and canonicalised.
    #[must_use]
    pub fn new(profile: &'a CloudProfile<'t>) -> Self {
        Self::build(profile, None)
    }

    /// Indexes a child that is merged into this profile. Only its own entries are encoded.
    pub(crate) fn inherit(&self, merged: &'a CloudProfile<'t>) -> Self {
        Self::build(merged, Some(self))
    }

    fn build(profile: &'a CloudProfile<'t>, parent: Option<&Self>) -> Self {
        let vocabulary = Vocabulary::new(&profile.machine_capabilities);
        let layout = BitLayout::new(&vocabulary);
        let (machines, machine_classes) =
            index_machine_types(profile, &vocabulary, &layout, parent);
        let (versions, version_classes) = index_versions(profile, &vocabulary, &layout, parent);
        let answers = empty_cache(version_classes.len());
        Self {
            profile,
            vocabulary,
            layout,
            machines: machines.into(),
            versions: versions.into(),
            machine_classes,
            version_classes,
            results: answers.into(),
            worker_results: Vec::new(),
            demand: None,
            flavor_names: Arc::default(),
            projects: None,
        }
    }

    /// Shares this index with a profile that has the same capabilities, machine types and images.
    pub(crate) fn share_with(&self, profile: &'a CloudProfile<'t>) -> Self {
        Self {
            profile,
            vocabulary: self.vocabulary.clone(),
            layout: self.layout.clone(),
            machines: Arc::clone(&self.machines),
            versions: Arc::clone(&self.versions),
            machine_classes: self.machine_classes.clone(),
            version_classes: self.version_classes.clone(),
            results: Arc::clone(&self.results),
            worker_results: self.worker_results.clone(),
            demand: self.demand,
            flavor_names: Arc::clone(&self.flavor_names),
            projects: None,
        }
    }

    /// Returns the row of `entry`, if a child inherits it from position `index`.
    fn find_inherited_row(
        &self,
        index: usize,
        entry: &MachineType<'t>,
    ) -> Option<CapabilityRow<'t>> {
        let original = self.machines.get(index)?;
        if entry.is_inherited() && is_same_node(entry.node, original.machine_type.node) {
            Some(original.row.clone())
        } else {
            None
        }
    }

    /// Returns the flavors of `entry`, if a child inherits it from this position.
    fn find_inherited_flavors(
        &self,
        (image, version): (usize, usize),
        entry: &MachineImageVersion<'t>,
    ) -> Option<Vec<CapabilityRow<'t>>> {
        let original = self.versions[self.range_of(image)].get(version)?;
        if entry.is_inherited()
            && is_same_node(entry.expirable.node, original.version.expirable.node)
        {
            Some(original.flavors.clone())
        } else {
            None
        }
    }
}

/// Returns the machine types, and the index of the first one of each class.
fn index_machine_types<'a, 't>(
    profile: &'a CloudProfile<'t>,
    vocabulary: &Vocabulary<'t>,
    layout: &BitLayout<'t>,
    parent: Option<&Matcher<'a, 't>>,
) -> (Vec<IndexedMachineType<'a, 't>>, Vec<usize>) {
    let mut occurrences = BTreeMap::new();
    let mut classes = HashMap::new();
    let mut representatives = Vec::new();
    let mut machines = Vec::with_capacity(profile.machine_types.len());
    for (index, machine_type) in profile.machine_types.iter().enumerate() {
        let row = parent
            .and_then(|parent| parent.find_inherited_row(index, machine_type))
            .unwrap_or_else(|| layout.machine_row(&machine_type.capabilities));
        let architecture = architecture::resolve_for_machine_type(machine_type, vocabulary);
        let class = *classes.entry((row.clone(), architecture)).or_insert_with(|| {
            representatives.push(index);
            MachineClassId(representatives.len() - 1)
        });
        machines.push(IndexedMachineType {
            machine_type,
            nth: count_occurrence(&mut occurrences, *machine_type.name),
            row,
            architecture,
            class,
        });
    }
    (machines, representatives)
}

/// Returns the versions of all images, and the index of the first one of each class.
fn index_versions<'a, 't>(
    profile: &'a CloudProfile<'t>,
    vocabulary: &Vocabulary<'t>,
    layout: &BitLayout<'t>,
    parent: Option<&Matcher<'a, 't>>,
) -> (Vec<IndexedImageVersion<'a, 't>>, Vec<usize>) {
    let mut occurrences = BTreeMap::new();
    let mut classes = HashMap::new();
    let mut representatives = Vec::new();
    let mut versions = Vec::new();
    for (image_index, image) in profile.machine_images.iter().enumerate() {
        for (version_index, version) in image.versions.iter().enumerate() {
            let position = (image_index, version_index);
            let flavors = parent
                .and_then(|parent| parent.find_inherited_flavors(position, version))
                .unwrap_or_else(|| encode_flavors(version, vocabulary, layout));
            let architectures = architecture::list_for_version(version, vocabulary);
            let key =
                (flavors.clone(), architectures.clone(), implies_update_type(vocabulary, version));
            let class = *classes.entry(key).or_insert_with(|| {
                representatives.push(versions.len());
                VersionClassId(representatives.len() - 1)
            });
            versions.push(IndexedImageVersion {
                image,
                image_index,
                version,
                version_index,
                nth: count_occurrence(&mut occurrences, (*image.name, *version.version())),
                flavors,
                architectures,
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

/// Whether a merged entry was read from the same YAML node as the parent's `original`.
fn is_same_node(node: Option<NodeId>, original: Option<NodeId>) -> bool {
    node.is_some() && node == original
}
