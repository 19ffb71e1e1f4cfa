//! Merges a NamespacedCloudProfile's `providerConfig` into its parent's
//! (`docs/gardener/providers/README.md#merging`). The webhook's output order is random; here,
//! parent entries come first.

use cpcap_base::grouping::group_by_key;
use cpcap_base::model::canonical::{self, SerializationPurpose};
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::schema::Type;
use cpcap_base::yaml::NodeId;
use foldhash::{HashMap, HashSet};
use serde_json::{Map, Value as Json};

use crate::merge::{array_or_null, keep_last_duplicates, replace_by_name};
use crate::provider::Provider;
use crate::provider::config::{MachineType, ProviderImage, ProviderImages, ProviderVersion};
use crate::provider::part::ProviderConfigSection;

/// How versions present in both parent and child are merged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VersionMergeStrategy {
    /// The child's entry replaces the parent's. The last duplicate wins.
    ByVersion,
    /// The child's entries are appended to the parent's.
    Appended,
    /// The parent's config is unchanged, because the extension has no NamespacedCloudProfile
    /// webhook.
    Never,
}

/// Merges the child's images into the parent's and adds its new machine types. Within one manifest,
/// the last duplicate image or machine type wins. The parent's spans are marked as external.
pub(crate) fn merge_images<'t>(
    merge: VersionMergeStrategy,
    parent: &ProviderImages<'t>,
    child: &ProviderImages<'t>,
) -> ProviderImages<'t> {
    if merge == VersionMergeStrategy::Never {
        return parent.clone();
    }
    let mut images = parent.images.value.clone();
    keep_last_duplicates(&mut images, |image| *image.name);
    let mut child_images = child.images.value.clone();
    keep_last_duplicates(&mut child_images, |image| *image.name);
    let positions: HashMap<&str, usize> = images.iter().map(|image| *image.name).zip(0..).collect();
    for image in child_images {
        let Some(&index) = positions.get(*image.name) else {
            images.push(image);
            continue;
        };
        let versions = &mut images[index].versions.value;
        if merge == VersionMergeStrategy::ByVersion {
            replace_by_name(versions, &image.versions.value);
        } else {
            image.versions.iter().for_each(|version| versions.push(version.clone()));
        }
    }
    let name = |machine_type: &MachineType<'t>| *machine_type.name;
    let in_parent: HashSet<&str> = parent.machine_types.iter().map(name).collect();
    let added =
        child.machine_types.iter().filter(|machine_type| !in_parent.contains(*machine_type.name));
    let mut machine_types = parent.machine_types.iter().chain(added).copied().collect();
    keep_last_duplicates(&mut machine_types, name);
    ProviderImages {
        at: parent.at,
        images: Spanned::new(images, parent.images.span),
        of_regions: parent.of_regions.clone(),
        machine_types,
    }
}

/// A version entry that the merge discards.
#[derive(Clone, Copy, Debug)]
pub struct LostEntry<'c, 't> {
    /// The (image, entry) indices in the source manifest.
    pub position: (usize, usize),
    pub image: &'c ProviderImage<'t>,
    pub version: &'c ProviderVersion<'t>,
    /// The entry kept for this version, or `None` if the whole image is discarded.
    pub kept: Option<&'c ProviderVersion<'t>>,
}

/// Returns the entries of one input that have no equivalent in the merged config, excluding those
/// that the other input overrides.
#[must_use]
pub fn lost_entries<'c, 't>(
    provider: &Provider,
    merged: &'c ProviderImages<'t>,
    section: &'c ProviderConfigSection<'t>,
) -> Vec<LostEntry<'c, 't>> {
    // A merge has each image once, unless the provider merges nothing.
    let images = group_by_key(merged.images.iter().map(|image| (*image.name, image)));
    let images: HashMap<&str, Vec<&ProviderImage<'t>>> = images.into_iter().collect();
    let schema_type = provider.config.and_then(|config| config.at(&["machineImages", "versions"]));
    let content =
        |version: &ProviderVersion<'t>| encode_object(section, version.node, schema_type?);
    let mut lost = Vec::new();
    for (image_index, image) in section.config.images.iter().enumerate() {
        let namesakes = images.get(*image.name).map_or(&[][..], Vec::as_slice);
        for (index, version) in image.versions.iter().enumerate() {
            let is_same = |kept: &ProviderVersion<'t>| kept.at == version.at;
            // The parent's entries usually keep their positions.
            if namesakes.iter().any(|kept| kept.versions.get(index).is_some_and(is_same)) {
                continue;
            }
            let entries =
                namesakes.iter().flat_map(|kept| kept.versions.find_all(*version.version));
            let kept = entries.clone().last();
            let replaces = |kept: &ProviderVersion<'t>| {
                kept.at.is_elsewhere() != version.at.is_elsewhere()
                    || content(kept) == content(version)
            };
            if !entries.clone().any(is_same) && !kept.is_some_and(replaces) {
                lost.push(LostEntry { position: (image_index, index), image, version, kept });
            }
        }
    }
    lost
}

/// Renders the merged `providerConfig` as the webhook writes it.
#[must_use]
pub fn render(
    provider: &Provider,
    merged: &ProviderImages<'_>,
    parent: &ProviderConfigSection<'_>,
    child: &ProviderConfigSection<'_>,
) -> Option<Json> {
    render_sharing(provider, merged, parent, child, &|_, encode| encode())
}

/// Returns the JSON of a node of the parent, which the second argument computes, or a reference to it.
pub type ShareValue<'s> = &'s dyn Fn(NodeId, &dyn Fn() -> Json) -> Json;

/// Like [`render`], and passes each version entry of the parent through `share`.
pub fn render_sharing(
    provider: &Provider,
    merged: &ProviderImages<'_>,
    parent: &ProviderConfigSection<'_>,
    child: &ProviderConfigSection<'_>,
    share: ShareValue<'_>,
) -> Option<Json> {
    let schema_type = provider.config?;
    let version_type = schema_type.at(&["machineImages", "versions"])?;
    let mut map = canonical::object_to_json_without(
        parent.cursor.tree(),
        parent.cursor.node()?,
        schema_type,
        SerializationPurpose::Encode,
        &["machineImages"],
    );
    let encode_version = |section: &ProviderConfigSection<'_>, version: &ProviderVersion<'_>| {
        let mut map = encode_object(section, version.node, version_type).unwrap_or_default();
        if let Some(finish) = provider.finish_version {
            finish(version, &mut map);
        }
        Json::Object(map)
    };
    let render_version = |version: &ProviderVersion<'_>| match version.node {
        Some(node) if version.at.is_elsewhere() => share(node, &|| encode_version(parent, version)),
        _ => encode_version(child, version),
    };
    let images = merged.images.iter().map(|image| {
        let versions: Vec<Json> = image.versions.iter().map(render_version).collect();
        let is_listed = !versions.is_empty() || image.lists_versions;
        Json::from_iter([
            ("name", Json::from(*image.name)),
            ("versions", is_listed.then_some(versions).into()),
        ])
    });
    map.insert("machineImages".to_owned(), array_or_null(images));
    if let Some(finish) = provider.finish {
        finish(&mut map, merged, child);
    }
    Some(Json::Object(map))
}

/// Serializes an object of a `providerConfig` as the webhook does.
fn encode_object(
    section: &ProviderConfigSection<'_>,
    node: Option<NodeId>,
    schema_type: &'static Type,
) -> Option<Map<String, Json>> {
    let tree = section.cursor.tree();
    let purpose = SerializationPurpose::Encode;
    Some(canonical::object_to_json(tree, node?, schema_type, purpose))
}
