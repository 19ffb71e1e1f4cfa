//! Gives each flavor the capability values that its image is known to have. A flavor that omits a
//! capability claims every value, so Gardener can reject a pair only if both sides state it.

use std::collections::HashMap;
use std::ops::Range;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::{describe_object, image_version, quoted, quoted_list};
use cpcap_analysis::resolution::extension::ProfileExtension;
use cpcap_base::model::path::FieldPath;
use cpcap_base::yaml::NodeId;
use cpcap_edit::{Fragment, FragmentEntry, FragmentItem, ObjectEditor, SourceLayout};
use cpcap_gardener::capability::declared_values;
use cpcap_gardener::provider::is_built_in;

use super::documents::EditedProfile;
use super::flavor_values::{FlavorLabeler, LabelSources, WrittenFlavor, list_references};
use super::images::{DeclaredCapabilities, capability_entries, keep_entries};
use super::merge_versions::ImageSection;
use super::steps::describe_lost_comments;
use super::{MigrationChanges, MigrationFailure};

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
    let has_versions = original.body.profile().is_some_and(|spec| !spec.machine_images.is_empty());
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
    let extension = ProfileExtension::new(item, *root.provider_type, sources.rules);
    let part = extension.as_ref().and_then(|extension| extension.part.as_ref());
    let config = part.map(|part| &*part.config);
    let labeler = FlavorLabeler::new(item, root, own, sources, config);
    let mut provided = SectionFlavors::new(ImageSection::Provider);
    for ((i, j), image, entry) in part.iter().flat_map(|part| part.config.entries()) {
        let flavors = entry.flavors.iter().map(|flavor| WrittenFlavor {
            references: list_references(flavor),
            ..labeler.read_flavor(*image.name, *entry.version, &flavor.capabilities)
        });
        provided.add_version(i, j, flavors.collect());
    }
    let mut core = SectionFlavors::new(ImageSection::Core);
    for (i, image) in own.machine_images.iter().enumerate() {
        for (j, version) in image.versions.iter().enumerate() {
            let flavors = version.capability_flavors.iter();
            let flavors = flavors.map(|flavor| {
                labeler.read_flavor(*image.name, *version.version(), &flavor.capabilities)
            });
            core.add_version(i, j, flavors.collect());
        }
    }
    // The flavors in `providerConfig` have the references, so they decide for both sections.
    let provided_labels = labeler.decide(&provided.flavors);
    let mut decided = HashMap::new();
    for (flavor, labels) in provided.flavors.iter().zip(&provided_labels) {
        decided.entry(labeler.identify(flavor, None)).or_insert(labels);
    }
    let mut core_labels = labeler.decide(&core.flavors);
    for (flavor, labels) in core.flavors.iter().zip(&mut core_labels) {
        if let Some(same) = decided.get(&labeler.identify(flavor, None)) {
            labels.clone_from(same);
        }
    }
    let mut editor = ObjectEditor::new(item)?;
    provided.write(&mut editor, item, &provided_labels)?;
    core.write(&mut editor, item, &core_labels)?;
    if editor.edits.is_empty() {
        return Some((item.text.to_owned(), Vec::new()));
    }
    let text = editor.finish()?;
    let mut lost = describe_replaced_values(&core.flavors, &core_labels);
    lost.extend(describe_lost_comments(item.text, &text));
    Some((text, lost))
}

/// The flavors of all versions in one section.
struct SectionFlavors<'f> {
    section: ImageSection,
    flavors: Vec<WrittenFlavor<'f>>,
    /// The path of each version, with the indices of its flavors.
    versions: Vec<(FieldPath, Range<usize>)>,
}

impl<'f> SectionFlavors<'f> {
    fn new(section: ImageSection) -> Self {
        Self { section, flavors: Vec::new(), versions: Vec::new() }
    }

    fn add_version(&mut self, image: usize, version: usize, flavors: Vec<WrittenFlavor<'f>>) {
        let start = self.flavors.len();
        self.flavors.extend(flavors);
        let path = self.section.path().index(image).field("versions").index(version);
        self.versions.push((path, start..self.flavors.len()));
    }

    /// `labels` is parallel to the flavors.
    fn write(
        &self,
        editor: &mut ObjectEditor<'_>,
        item: &DecodedObject<'_>,
        labels: &[DeclaredCapabilities],
    ) -> Option<()> {
        self.versions.iter().try_for_each(|(path, range)| {
            set_labels(editor, item, path, self.section, &labels[range.clone()])
        })
    }
}

/// Describes the values that flavors declared, and that `--set-image` removes or adds to.
fn describe_replaced_values(
    flavors: &[WrittenFlavor<'_>],
    labels: &[DeclaredCapabilities],
) -> Vec<String> {
    let mut replaced = Vec::new();
    for (flavor, labels) in flavors.iter().zip(labels) {
        let version = image_version(flavor.build.image, flavor.build.version);
        for (name, values) in labels {
            let declared =
                declared_values(flavor.capabilities, name).iter().map(|value| value.value);
            let declared: Vec<&str> = declared.collect();
            let (kept, removed): (Vec<&str>, Vec<&str>) =
                declared.iter().partition(|declared| values.iter().any(|value| value == *declared));
            if removed.is_empty() && !kept.is_empty() {
                replaced.push(format!(
                    "the restriction of {} to {} in {version}, because --set-image replaces it",
                    quoted(name),
                    quoted_list(kept)
                ));
            }
            for value in removed {
                replaced.push(format!(
                    "the value {} of {} in {version}, because --set-image replaces it",
                    quoted(value),
                    quoted(name)
                ));
            }
        }
    }
    replaced.dedup();
    replaced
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
    let capabilities = FragmentEntry::new("capabilities", extend_map(layout, map, labels));
    entries.insert(position.unwrap_or_default(), capabilities);
    Fragment::Map(entries).flow_if(layout.is_flow(flavor))
}
