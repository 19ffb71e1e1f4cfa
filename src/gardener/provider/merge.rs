//! Merges a NamespacedCloudProfile's `providerConfig` into its parent's
//! (`docs/gardener/providers/README.md#merging`). The webhook's output order is random; here,
//! parent entries come first.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Map, Value as Json};

use crate::base::model::canonical::{self, SerializationPurpose};
use crate::base::model::cursor::Spanned;
use crate::base::model::schema::Type;
use crate::base::source::Span;
use crate::gardener::provider::Provider;
use crate::gardener::provider::config::{
    MachineType, ProviderImage, ProviderImages, ProviderVersion,
};
use crate::gardener::provider::part::ProviderConfigSection;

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
#[must_use]
pub fn merge_images<'t>(
    merge: VersionMergeStrategy,
    parent: &ProviderImages<'t>,
    child: &ProviderImages<'t>,
) -> ProviderImages<'t> {
    if merge == VersionMergeStrategy::Never {
        return parent.clone();
    }
    let name = |image: &ProviderImage<'t>| *image.name;
    let mut images = last_of_each(&parent.images, name);
    let positions: BTreeMap<&str, usize> = images
        .iter()
        .enumerate()
        .map(|(at, image)| (*image.name, at))
        .collect();
    for image in last_of_each(&child.images, name) {
        match positions
            .get(*image.name)
            .and_then(|at| images.get_mut(*at))
        {
            Some(known) => {
                known.versions = Spanned::new(
                    versions(merge, &known.versions, &image.versions),
                    known.versions.span,
                );
            }
            None => images.push(image),
        }
    }
    let name = |machine_type: &MachineType<'t>| *machine_type.name;
    let mut machine_types = last_of_each(&parent.machine_types, name);
    let names: BTreeSet<&str> = machine_types.iter().map(name).collect();
    machine_types.extend(
        last_of_each(&child.machine_types, name)
            .into_iter()
            .filter(|machine_type| !names.contains(*machine_type.name)),
    );
    ProviderImages {
        at: parent.at,
        images: Spanned::new(images, parent.images.span),
        of_regions: parent.of_regions.clone(),
        machine_types,
    }
}

fn versions<'t>(
    merge: VersionMergeStrategy,
    parent: &[ProviderVersion<'t>],
    child: &[ProviderVersion<'t>],
) -> Vec<ProviderVersion<'t>> {
    let all = parent.iter().chain(child);
    if merge == VersionMergeStrategy::Appended {
        return all.cloned().collect();
    }
    let all: Vec<ProviderVersion<'t>> = all.cloned().collect();
    last_of_each(&all, |version| *version.version)
}

/// Deduplicates by name, keeping the last entry at the position of the first.
fn last_of_each<'t, T: Clone>(all: &[T], name: impl Fn(&T) -> &'t str) -> Vec<T> {
    let mut kept: Vec<T> = Vec::new();
    let mut positions: BTreeMap<&str, usize> = BTreeMap::new();
    for entry in all {
        let at = *positions.entry(name(entry)).or_insert(kept.len());
        match kept.get_mut(at) {
            Some(known) => *known = entry.clone(),
            None => kept.push(entry.clone()),
        }
    }
    kept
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
    part: &'c ProviderConfigSection<'t>,
) -> Vec<LostEntry<'c, 't>> {
    let entries = || {
        merged.images.iter().flat_map(|image| {
            image
                .versions
                .iter()
                .map(move |version| (*image.name, version))
        })
    };
    let stay: BTreeSet<(&str, Span)> = entries()
        .map(|(image, version)| (image, version.at))
        .collect();
    let kept: BTreeMap<(&str, &str), &ProviderVersion<'t>> = entries()
        .map(|(image, version)| ((image, *version.version), version))
        .collect();
    let schema_type = provider
        .config
        .and_then(|config| config.at(&["machineImages", "versions"]));
    let content = |version: &ProviderVersion<'t>| {
        Some(canonical::object_to_json(
            part.cursor.tree(),
            version.node?,
            schema_type?,
            SerializationPurpose::Encode,
        ))
    };
    let mut lost = Vec::new();
    for (at, image) in part.config.images.iter().enumerate() {
        for (index, version) in image.versions.iter().enumerate() {
            let kept = kept.get(&(*image.name, *version.version)).copied();
            let replaced = |kept: &ProviderVersion<'t>| {
                kept.at.is_elsewhere() != version.at.is_elsewhere()
                    || content(kept) == content(version)
            };
            if !stay.contains(&(*image.name, version.at)) && !kept.is_some_and(replaced) {
                lost.push(LostEntry {
                    position: (at, index),
                    image,
                    version,
                    kept,
                });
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
    let schema_type = provider.config?;
    let version_type = schema_type.at(&["machineImages", "versions"])?;
    let mut map = canonical::object_to_json(
        parent.cursor.tree(),
        parent.cursor.node()?,
        schema_type,
        SerializationPurpose::Encode,
    );
    let images = merged.images.iter().map(|image| {
        let versions = image.versions.iter().map(|version| {
            let part = if version.at.is_elsewhere() {
                parent
            } else {
                child
            };
            self::version(provider, version, part, version_type)
        });
        let mut map = Map::new();
        map.insert("name".to_owned(), Json::from(*image.name));
        let versions: Vec<Json> = versions.collect();
        let listed = !versions.is_empty() || image.lists_versions;
        map.insert(
            "versions".to_owned(),
            if listed {
                Json::Array(versions)
            } else {
                Json::Null
            },
        );
        Json::Object(map)
    });
    map.insert("machineImages".to_owned(), list(images.collect()));
    if let Some(finish) = provider.finish {
        finish(&mut map, merged, child);
    }
    Some(Json::Object(map))
}

fn version(
    provider: &Provider,
    version: &ProviderVersion<'_>,
    part: &ProviderConfigSection<'_>,
    schema_type: &'static Type,
) -> Json {
    let mut map = version.node.map_or_else(Map::new, |node| {
        canonical::object_to_json(
            part.cursor.tree(),
            node,
            schema_type,
            SerializationPurpose::Encode,
        )
    });
    if let Some(finish) = provider.finish_version {
        finish(version, &mut map);
    }
    Json::Object(map)
}

fn list(items: Vec<Json>) -> Json {
    if items.is_empty() {
        Json::Null
    } else {
        Json::Array(items)
    }
}

// Names from earlier releases.
#[doc(hidden)]
pub use self::{
    LostEntry as Lost, VersionMergeStrategy as Merge, lost_entries as lost, merge_images as images,
};
