//! Gives each flavor the capability values that its image is known to have. A flavor that omits a
//! capability claims every value, so Gardener can reject a pair only if both sides state it.

use std::collections::{BTreeSet, HashMap};

use super::documents::EditedProfile;
use super::image_options::{ImageAssignment, find_image_assignment};
use super::images::{DeclaredCapabilities, capability_entries, keep_entries};
use super::merge_versions::ImageSection;
use super::selection::SelectedCapabilities;
use super::steps::describe_lost_comments;
use super::suggest::is_built_in;
use super::{MigrationChanges, MigrationFailure};
use crate::analysis::landscape::DecodedObject;
use crate::analysis::messages::describe_object;
use crate::analysis::resolution::extension::ProfileExtension;
use crate::base::config::ProviderRules;
use crate::base::model::cloudprofile::{Capabilities, CloudProfile};
use crate::base::model::path::FieldPath;
use crate::base::yaml::NodeId;
use crate::edit::{Fragment, FragmentEntry, FragmentItem, ObjectEditor, SourceLayout};
use crate::gardener::capability::{ARCHITECTURE, Vocabulary, declared_values};
use crate::gardener::hardware::{
    CapabilityMeaning, ImageDescription, ImageEvidence, ImageFact, ImageIndex,
};

/// What decides the labels, besides the profile itself.
#[derive(Clone, Copy)]
pub(super) struct LabelSources<'s> {
    pub assignments: &'s [ImageAssignment],
    pub selected: &'s SelectedCapabilities,
    /// The migrated parent of a NamespacedCloudProfile.
    pub parent: Option<&'s CloudProfile<'s>>,
    pub rules: &'s ProviderRules,
}

/// A flavor in either section of the profile.
struct WrittenFlavor<'f> {
    capabilities: &'f Capabilities<'f>,
    references: Vec<&'f str>,
}

struct FlavorLabeler<'l> {
    sources: LabelSources<'l>,
    vocabulary: Vocabulary<'l>,
    index: ImageIndex,
}

/// `original` is the profile before the migration.
pub(super) fn label_flavors(
    mut changes: MigrationChanges,
    profile: EditedProfile<'_>,
    original: &DecodedObject<'_>,
    sources: LabelSources<'_>,
) -> Result<MigrationChanges, MigrationFailure> {
    let root = sources.parent.or(original.body.profile());
    let defined = root.into_iter().flat_map(|root| root.machine_capabilities.iter());
    let added = changes.vocabulary.iter().map(|(name, _)| name.as_str());
    let has_versions = original.body.profile().is_some_and(|own| !own.machine_images.is_empty());
    let mut names = defined.map(|definition| *definition.name).chain(added);
    if !has_versions || names.all(is_built_in) && sources.assignments.is_empty() {
        return Ok(changes);
    }
    let is_labeled = profile.edit(&mut changes, &|item| write_labels(item, sources)).is_some();
    // Otherwise the report lists the flavors that remain without a label.
    let is_required =
        !sources.assignments.is_empty() || !sources.selected.version_merges().is_empty();
    if is_required && !is_labeled {
        return Err(format!(
            "cannot set capabilities on the flavors of {}, probably because of a YAML anchor; \
             expand the anchor first",
            describe_object(original)
        )
        .into());
    }
    Ok(changes)
}

fn write_labels(
    item: &DecodedObject<'_>,
    sources: LabelSources<'_>,
) -> Option<(String, Vec<String>)> {
    let own = item.body.profile()?;
    let root = sources.parent.unwrap_or(own);
    let catalogs = item.source.machine_catalogs.as_deref();
    let labeler = FlavorLabeler {
        sources,
        vocabulary: Vocabulary::new(&root.machine_capabilities),
        index: ImageIndex::new(root, own, catalogs.map_or(&[], |catalogs| &catalogs.mappings)),
    };
    let extension = ProfileExtension::new(item, *root.provider_type, sources.rules);
    let part = extension.as_ref().and_then(|extension| extension.part.as_ref());
    let mut editor = ObjectEditor::new(item)?;
    // The labels of the flavors in `providerConfig`, which have the references.
    let mut decided = HashMap::new();
    for ((i, j), image, entry) in part.iter().flat_map(|part| part.config.entries()) {
        let flavors = entry.flavors.iter().map(|flavor| {
            let global = flavor.references.iter().map(|reference| *reference.value);
            let regional = flavor.regions.iter().map(|region| *region.reference);
            WrittenFlavor {
                capabilities: &flavor.capabilities,
                references: global.chain(regional).collect(),
            }
        });
        let flavors: Vec<_> = flavors.collect();
        let labels = labeler.decide(*image.name, *entry.version, &flavors);
        let path = ImageSection::Provider.path().index(i).field("versions").index(j);
        set_labels(&mut editor, item, &path, ImageSection::Provider, &labels)?;
        for (flavor, labels) in flavors.iter().zip(labels) {
            let key =
                (*image.name, *entry.version, labeler.list_effective_values(flavor.capabilities));
            decided.entry(key).or_insert(labels);
        }
    }
    for (i, image) in own.machine_images.iter().enumerate() {
        for (j, version) in image.versions.iter().enumerate() {
            let flavors = version.capability_flavors.iter();
            let flavors: Vec<_> = flavors
                .map(|flavor| WrittenFlavor {
                    capabilities: &flavor.capabilities,
                    references: Vec::new(),
                })
                .collect();
            let mut labels = labeler.decide(*image.name, *version.version(), &flavors);
            for (flavor, labels) in flavors.iter().zip(&mut labels) {
                let key = (
                    *image.name,
                    *version.version(),
                    labeler.list_effective_values(flavor.capabilities),
                );
                if let Some(same) = decided.get(&key) {
                    labels.clone_from(same);
                }
            }
            let path = ImageSection::Core.path().index(i).field("versions").index(j);
            set_labels(&mut editor, item, &path, ImageSection::Core, &labels)?;
        }
    }
    if editor.edits.is_empty() {
        return Some((item.text.to_owned(), Vec::new()));
    }
    let text = editor.finish()?;
    let lost = describe_lost_comments(item.text, &text);
    Some((text, lost))
}

impl<'l> FlavorLabeler<'l> {
    /// Returns the values to write in each flavor of a version.
    fn decide(
        &self,
        image: &str,
        version: &str,
        flavors: &[WrittenFlavor<'l>],
    ) -> Vec<DeclaredCapabilities> {
        let read = |flavor: &WrittenFlavor<'l>| {
            let architectures = self.vocabulary.defaulted(flavor.capabilities, ARCHITECTURE);
            let architecture =
                architectures.filter(|values| values.len() == 1).map(|values| values[0].value);
            let references = flavor.references.clone();
            let description = ImageDescription {
                image,
                version,
                architecture,
                references,
                capabilities: Vec::new(),
            };
            self.index.list_facts(&description)
        };
        let facts: Vec<Vec<ImageFact>> = flavors.iter().map(read).collect();
        let mut labels = vec![DeclaredCapabilities::new(); flavors.len()];
        for meaning in &self.index.meanings {
            let name = meaning.capability.as_str();
            let assignment = find_image_assignment(self.sources.assignments, name, image, version);
            let find_fact =
                |index: usize| facts[index].iter().find(|fact| fact.property == meaning.property);
            let is_arm = |index: &usize| {
                find_fact(*index).is_some_and(|fact| fact.evidence == ImageEvidence::Arm)
            };
            let mut others = (0..flavors.len()).filter(|index| !is_arm(index));
            // An exact name corrects a flavor, if it is clear which one is meant.
            let corrected = others.next().filter(|_| others.next().is_none());
            let corrected = corrected.filter(|_| assignment.is_some_and(ImageAssignment::is_exact));
            for (index, flavor) in flavors.iter().enumerate() {
                let current = declared_values(flavor.capabilities, name);
                let stated = assignment.map(|assignment| assignment.values.clone());
                let values = if corrected == Some(index) {
                    stated
                } else if current.is_empty() {
                    let merged = self.find_merged_value(name, image, version);
                    select_values(meaning, find_fact(index), stated, merged)
                } else {
                    None
                };
                let is_new = |values: &Vec<String>| {
                    let current: BTreeSet<&str> = current.iter().map(|value| value.value).collect();
                    !values.is_empty() && current != values.iter().map(String::as_str).collect()
                };
                labels[index].extend(values.filter(is_new).map(|values| (name.to_owned(), values)));
            }
        }
        labels
    }

    /// Returns the value that the suffix of a version stands for in a selected suggestion.
    fn find_merged_value(&self, capability: &str, image: &str, version: &str) -> Option<String> {
        let suggestion = self.sources.selected.applied().find(|own| own.axis.name == capability)?;
        let merges = suggestion.united.iter().filter(|merge| merge.image == image);
        let (_, value) =
            merges.flat_map(|merge| &merge.members).find(|(name, _)| name == version)?;
        Some(value.clone()).filter(|_| !is_built_in(capability))
    }

    /// Returns what identifies a flavor in both sections.
    fn list_effective_values(&self, capabilities: &Capabilities<'l>) -> Vec<BTreeSet<String>> {
        let values = self.vocabulary.definitions().iter().map(|definition| {
            let values = self.vocabulary.defaulted(capabilities, *definition.name);
            values.unwrap_or_default().iter().map(|value| value.value.to_owned()).collect()
        });
        values.collect()
    }
}

/// What the image itself shows comes first, then `--set-image`, and then what its siblings suggest.
fn select_values(
    meaning: &CapabilityMeaning,
    fact: Option<&ImageFact>,
    stated: Option<Vec<String>>,
    merged: Option<String>,
) -> Option<Vec<String>> {
    let known = fact.map(|fact| meaning.list_values(&fact.values));
    if fact.is_some_and(|fact| !matches!(fact.evidence, ImageEvidence::Variant(_))) {
        return known;
    }
    stated.or(merged.map(|value| vec![value])).or(known)
}

/// Rewrites the flavors of the version at `path`, if any of them gets a label.
fn set_labels(
    editor: &mut ObjectEditor<'_>,
    item: &DecodedObject<'_>,
    path: &FieldPath,
    section: ImageSection,
    labels: &[DeclaredCapabilities],
) -> Option<()> {
    if labels.iter().all(Vec::is_empty) {
        return Some(());
    }
    let layout = editor.layout;
    let node = item.find_node(path)?;
    let list = layout.tree.get(node, "capabilityFlavors")?.value;
    let build = |(flavor, labels): (&NodeId, &DeclaredCapabilities)| FragmentItem {
        comment_source: Some(*flavor),
        value: match section {
            _ if labels.is_empty() => Fragment::Node(*flavor),
            ImageSection::Core => extend_map(layout, Some(*flavor), labels),
            ImageSection::Provider => extend_provider_flavor(layout, *flavor, labels),
        },
    };
    let flavors = Fragment::List(layout.tree.items(list).iter().zip(labels).map(build).collect());
    editor.set(path, node, "capabilityFlavors", flavors.flow_if(layout.is_flow(list)), ("", false))
}

fn extend_map(
    layout: SourceLayout<'_>,
    map: Option<NodeId>,
    labels: &DeclaredCapabilities,
) -> Fragment {
    let is_kept = |key: &str| labels.iter().all(|(name, _)| name != key);
    let mut entries = map.map(|map| keep_entries(layout.tree, map, is_kept)).unwrap_or_default();
    entries.extend(capability_entries(labels));
    Fragment::Map(entries).flow_if(map.is_some_and(|map| layout.is_flow(map)))
}

fn extend_provider_flavor(
    layout: SourceLayout<'_>,
    flavor: NodeId,
    labels: &DeclaredCapabilities,
) -> Fragment {
    let tree = layout.tree;
    let map = tree.get(flavor, "capabilities").map(|entry| entry.value);
    let position = tree.entries(flavor).position(|entry| tree.key(entry.key) == "capabilities");
    let mut entries = keep_entries(tree, flavor, |key| key != "capabilities");
    let capabilities = FragmentEntry::New("capabilities", extend_map(layout, map, labels));
    entries.insert(position.unwrap_or_default(), capabilities);
    Fragment::Map(entries).flow_if(layout.is_flow(flavor))
}
