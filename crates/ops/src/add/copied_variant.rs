//! What the copied version says about the images that continue it: their gallery, generation and features.

use super::build_features::{BuildFeatures, selects_build};
use super::release_manifest::{GALLERY_FIELD, PublishedBuild};
use cpcap_analysis::messages::quoted_list;
use cpcap_analysis::resolution::image_locations::ImageReferenceField;
use cpcap_base::hardware_words::{Feature, GENERATION, is_variant_suffix, split_keywords};
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::version::Version;
use cpcap_gardener::hardware::{ImageDescription, ImageIndex, Property};
use cpcap_gardener::provider::lookup::references::are_different_releases;
use std::collections::BTreeSet;

/// A new image version, and the one that it is copied from.
#[derive(Clone, Copy)]
pub(super) struct CopiedVariant<'a> {
    pub profile: &'a CloudProfile<'a>,
    pub image: &'a str,
    pub like: &'a str,
    pub version: &'a str,
}

fn find_suffix(version: &str) -> &str {
    Version::parse(version).map_or("", |number| number.pre)
}

/// Returns the value that the suffix of a version names.
pub(super) fn read_suffix(feature: &Feature, version: &str) -> Option<&'static str> {
    split_keywords(find_suffix(version)).find_map(|word| feature.read_suffix(word))
}

impl<'a> CopiedVariant<'a> {
    fn list_versions(self) -> impl Iterator<Item = &'a str> {
        let images =
            self.profile.machine_images.iter().filter(move |image| *image.name == self.image);
        images.flat_map(|image| image.versions.iter()).map(|entry| *entry.version())
    }

    /// Returns the versions that differ from the copied one only in their suffix.
    fn list_siblings(self) -> impl Iterator<Item = &'a str> {
        self.list_versions().filter(move |version| {
            *version != self.like && !are_different_releases(version, self.like)
        })
    }

    /// Returns the names that the variants of the copied version would have in the new release, unless it has them.
    pub(super) fn list_missing_siblings(self) -> Vec<String> {
        let number = self.version.split(['-', '+']).next().unwrap_or_default();
        let is_variant = |version: &&str| {
            split_keywords(find_suffix(version))
                .all(|word| is_variant_suffix(&word.to_ascii_lowercase()))
        };
        let siblings =
            self.list_siblings().filter(|sibling| is_variant(sibling) && is_variant(&self.version));
        let names = siblings.map(|sibling| match find_suffix(sibling) {
            "" => number.to_owned(),
            suffix => format!("{number}-{suffix}"),
        });
        names
            .filter(|name| {
                self.list_versions().chain([self.version]).all(|version| version != name)
            })
            .collect()
    }

    /// Whether the new version is the same variant as the copied one.
    pub(super) fn has_same_suffix(self) -> bool {
        split_keywords(find_suffix(self.like)).eq(split_keywords(find_suffix(self.version)))
    }

    /// `references` are those of a copied flavor, and `builds` could continue it.
    pub(super) fn find_generation(
        self,
        references: &[&str],
        builds: &[&PublishedBuild],
        index: &ImageIndex,
    ) -> Option<&'static str> {
        let is_same_image = |build: &&&PublishedBuild| {
            build.references.iter().any(|reference| {
                references.iter().any(|old| {
                    strip_version(old).eq_ignore_ascii_case(strip_version(&reference.value))
                })
            })
        };
        if let Some(build) = builds.iter().find(is_same_image) {
            return build.facts.generation;
        }
        let facts = index.list_facts(&ImageDescription {
            image: self.image,
            version: self.like,
            architecture: Some(builds.first()?.facts.architecture),
            references: references.to_vec(),
            capabilities: Vec::new(),
            config: None,
        });
        let fact = facts.iter().find(|fact| fact.property == Property::Generation)?;
        GENERATION.normalize(fact.values.first()?)
    }

    /// Returns what the new version promises by its names, its `inPlaceUpdates`, and the builds that
    /// the copied `references` name.
    pub(super) fn list_promises(self, references: &[&str]) -> BuildFeatures {
        let images = self.profile.machine_images.iter().filter(|image| *image.name == self.image);
        let mut copied = images.flat_map(|image| image.versions.iter());
        let updates = copied
            .find(|entry| *entry.version() == self.like)
            .and_then(|entry| entry.in_place_updates.as_ref());
        // A copy under another suffix is meant to be another build.
        let mut promised = BuildFeatures::from_name(&references.join(" "))
            .without(read_suffix_features(self.like))
            .with(read_suffix_features(self.version))
            .with(BuildFeatures::from_name(self.image));
        if updates.is_some_and(|updates| *updates.supported == Some(true)) {
            promised = promised.with(BuildFeatures::IN_PLACE_UPDATES);
        }
        promised
    }

    /// Whether bare metal has a version of its own beside the copied one.
    pub(super) fn has_bare_metal_sibling(self) -> bool {
        let mut siblings = self.list_siblings();
        siblings.any(|sibling| read_suffix_features(sibling).contains(BuildFeatures::BARE_METAL))
    }

    /// Lists the words in the suffix of the new version that say nothing about its build.
    pub(super) fn list_unknown_suffixes(self) -> Vec<&'a str> {
        split_keywords(find_suffix(self.version)).filter(|word| !selects_build(word)).collect()
    }
}

pub(super) fn read_suffix_features(version: &str) -> BuildFeatures {
    BuildFeatures::from_name(find_suffix(version))
}

/// Returns a gallery image or a URN without its version.
fn strip_version(reference: &str) -> &str {
    reference.rsplit_once(['/', ':']).map_or(reference, |(image, _)| image)
}

/// Says where an image is found: in a gallery, or else by this field.
fn name_location(field: &str, reference: &str) -> String {
    match reference.split('/').nth(2) {
        Some(gallery) if field == GALLERY_FIELD => {
            format!("{field}: /CommunityGalleries/{}/…", gallery.to_ascii_lowercase())
        }
        _ => field.to_owned(),
    }
}

/// Without a version that shows where images are, keeps those in the first place that the manifests
/// have in the profile's cloud: a gallery rather than the marketplace, and IDs rather than names.
pub(super) fn retain_first_location(builds: &mut Vec<PublishedBuild>, profile: &CloudProfile<'_>) {
    let is_in_china = profile.regions.iter().any(|region| region.name.starts_with("china"));
    let references = builds.iter().flat_map(|build| &build.references);
    let first = references
        .filter(|reference| reference.is_in_china == is_in_china)
        .min_by_key(|reference| reference.field != GALLERY_FIELD && reference.region.is_none())
        .map(|reference| name_location(reference.field, &reference.value));
    builds.retain_mut(|build| {
        build
            .references
            .retain(|reference| Some(name_location(reference.field, &reference.value)) == first);
        !build.references.is_empty()
    });
}

/// Keeps the references that have a field and a gallery of the copied version. Fails if none is left.
pub(super) fn retain_copied_locations(
    builds: &mut Vec<PublishedBuild>,
    slots: &[ImageReferenceField<'_>],
) -> Result<(), String> {
    let copied: BTreeSet<_> = slots
        .iter()
        .filter(|slot| !slot.value.is_empty())
        .map(|slot| name_location(slot.field, slot.value))
        .collect();
    let mut published = BTreeSet::new();
    builds.retain_mut(|build| {
        build.references.retain(|reference| {
            let location = name_location(reference.field, &reference.value);
            let is_copied = copied.contains(&location);
            published.insert(location);
            is_copied
        });
        !build.references.is_empty()
    });
    if copied.is_empty() {
        return Err(
            "the image references of the copied version are blank; fill them in, or use --like"
                .to_owned(),
        );
    }
    if builds.is_empty() {
        return Err(format!(
            "the copied version has {}, but the manifests have only {}; write this version by \
             hand once, and later releases can copy it",
            quoted_list(copied.iter().map(String::as_str)),
            quoted_list(published.iter().map(String::as_str))
        ));
    }
    Ok(())
}
