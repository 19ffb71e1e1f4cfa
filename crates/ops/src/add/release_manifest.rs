//! Reads Garden Linux's release manifests. Each describes one build for one platform and architecture.
//!
//! Without `require_uefi`, an amd64 image boots in both modes, but on Alibaba Cloud only with BIOS.
//! If the profile has no capability for `secureboot`, such an image counts as requiring UEFI.

use std::rc::Rc;

use cpcap_analysis::messages::quoted;
use cpcap_base::hardware_words::{Feature, GENERATION, HOST_TYPE, METAL, PROCESSOR};
use cpcap_base::model::schema::extensions::{alicloud, aws, azure, gcp, openstack};
use cpcap_base::source::Source;
use cpcap_base::yaml::{NodeId, NodeKind, NodeValue, Tree};

use super::build_features::BuildFeatures;

const IMAGES: &str = "published_image_metadata";
const BARE_METAL_PLATFORM: &str = "openstackbaremetal";
pub(super) const GALLERY_FIELD: &str = "communityGalleryImageID";

/// The providers for which there are images. Most platforms have the name of their provider.
const PROVIDERS: [&str; 5] = [alicloud::NAME, aws::NAME, azure::NAME, gcp::NAME, openstack::NAME];

/// A list of images in a manifest.
struct ImageList {
    provider: &'static str,
    key: &'static str,
    region: Option<&'static str>,
    reference: &'static str,
    /// The field of `providerConfig` that takes the reference.
    field: &'static str,
}

const LISTS: [ImageList; 5] = [
    ImageList {
        provider: alicloud::NAME,
        key: "published_alicloud_images",
        region: Some("region_id"),
        reference: "image_id",
        field: "id",
    },
    ImageList {
        provider: aws::NAME,
        key: "published_aws_images",
        region: Some("aws_region_id"),
        reference: "ami_id",
        field: "ami",
    },
    ImageList {
        provider: azure::NAME,
        key: "published_gallery_images",
        region: None,
        reference: "community_gallery_image_id",
        field: GALLERY_FIELD,
    },
    ImageList {
        provider: azure::NAME,
        key: "published_marketplace_images",
        region: None,
        reference: "urn",
        field: "urn",
    },
    ImageList {
        provider: openstack::NAME,
        key: "published_openstack_images",
        region: Some("region_name"),
        reference: "image_id",
        field: "id",
    },
];

/// What the publisher says about an image.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct BuildFacts {
    pub architecture: &'static str,
    /// Only Azure has generations.
    pub generation: Option<&'static str>,
    pub provider: &'static str,
    pub requires_uefi: bool,
    pub features: BuildFeatures,
    /// The features that the manifest says nothing about, because it has no `modifiers`.
    pub unknown_features: BuildFeatures,
}

/// One image of a manifest, in all its regions or galleries.
#[derive(Clone, Debug)]
pub(super) struct PublishedBuild {
    pub file: Rc<str>,
    pub facts: BuildFacts,
    pub references: Vec<PublishedReference>,
}

#[derive(Clone, Debug)]
pub(super) struct PublishedReference {
    pub line: u32,
    pub region: Option<String>,
    /// Whether the gallery is in Azure's separate cloud for China.
    pub is_in_china: bool,
    pub field: &'static str,
    pub value: String,
}

#[derive(Debug)]
pub(super) struct ReleaseManifest {
    pub file: Rc<str>,
    pub version: String,
    pub version_line: u32,
    /// Empty for another platform, and for a build that was not published.
    pub builds: Vec<PublishedBuild>,
}

pub(super) struct ManifestError {
    pub line: u32,
    pub message: String,
}

pub(super) fn is_release_manifest(tree: &Tree<'_>, root: NodeId) -> bool {
    let has = |key| tree.get(root, key).is_some();
    // A list that was derived from the manifests may have kept their other fields.
    (has(IMAGES) || has("modifiers")) && !has("image") && LISTS.iter().all(|list| !has(list.field))
}

pub(super) fn is_published_for(provider: &str) -> bool {
    PROVIDERS.contains(&provider)
}

pub(super) struct ManifestReader<'r> {
    pub source: &'r Source,
    pub tree: &'r Tree<'r>,
    pub root: NodeId,
}

impl ManifestReader<'_> {
    pub(super) fn read(&self) -> Result<ReleaseManifest, ManifestError> {
        let mut manifest = ReleaseManifest {
            file: self.source.name().into(),
            version: self.require(self.root, "version")?.to_owned(),
            version_line: self.find_line(self.find(self.root, "version").unwrap_or(self.root)),
            builds: Vec::new(),
        };
        let platform = self.require(self.root, "platform")?;
        let provider = match platform {
            "ali" => Some(alicloud::NAME),
            BARE_METAL_PLATFORM => Some(openstack::NAME),
            _ => PROVIDERS.into_iter().find(|provider| *provider == platform),
        };
        let Some((provider, images)) = provider.zip(self.find(self.root, IMAGES)) else {
            return Ok(manifest);
        };
        for (entry, reference) in self.list_references(provider, images)? {
            let facts = self.read_facts(provider, platform, entry)?;
            match manifest.builds.iter_mut().find(|build| build.facts == facts) {
                Some(build) => build.references.push(reference),
                None => manifest.builds.push(PublishedBuild {
                    file: Rc::clone(&manifest.file),
                    facts,
                    references: vec![reference],
                }),
            }
        }
        Ok(manifest)
    }

    /// Returns each reference with the map that it is in.
    fn list_references(
        &self,
        provider: &str,
        images: NodeId,
    ) -> Result<Vec<(NodeId, PublishedReference)>, ManifestError> {
        let build = |entry, region: Option<&str>, field, value: &str| {
            (
                entry,
                PublishedReference {
                    line: self.find_line(entry),
                    region: region.map(str::to_owned),
                    is_in_china: self.read_text(entry, "azure_cloud") == Some("china"),
                    field,
                    value: value.to_owned(),
                },
            )
        };
        if self.tree.value(images) != NodeValue::Mapping {
            return Err(self.report(images, &format!("`{IMAGES}` is not a map")));
        }
        if provider == gcp::NAME && self.tree.entries(images).next().is_some() {
            let project = self.require(images, "gcp_project_name")?;
            let name = self.require(images, "gcp_image_name")?;
            return Ok(vec![build(
                images,
                None,
                "image",
                &format!("projects/{project}/global/images/{name}"),
            )]);
        }
        let mut references = Vec::new();
        for member in self.tree.entries(images) {
            let key = self.tree.key(member.key);
            let list = LISTS.iter().find(|list| list.provider == provider && list.key == key);
            let (Some(list), NodeValue::Sequence | NodeValue::Null) =
                (list, self.tree.value(member.value))
            else {
                return Err(self.report(
                    member.key,
                    &format!("{} is not a known list of {provider} images", quoted(key)),
                ));
            };
            for &entry in self.tree.items(member.value) {
                let region = list.region.map(|key| self.require(entry, key)).transpose()?;
                references.push(build(
                    entry,
                    region,
                    list.field,
                    self.require(entry, list.reference)?,
                ));
                if provider == openstack::NAME
                    && let Some(name) = self.read_text(entry, "image_name")
                {
                    references.push(build(entry, None, "image", name));
                }
            }
        }
        Ok(references)
    }

    fn read_facts(
        &self,
        provider: &'static str,
        platform: &str,
        entry: NodeId,
    ) -> Result<BuildFacts, ManifestError> {
        let read_value = |map, key, feature: &Feature| {
            let text = self.require(map, key)?;
            feature.normalize(text).ok_or_else(|| {
                self.report(map, &format!("`{key}` has the unknown value {}", quoted(text)))
            })
        };
        let variant = self.read_text(entry, "variant").and_then(|text| HOST_TYPE.normalize(text));
        let modifiers: Option<Vec<&str>> = self
            .find(self.root, "modifiers")
            .map(|list| self.tree.items(list).iter().map(|item| self.tree.key(*item)).collect());
        let mut features = BuildFeatures::from_modifiers(modifiers.as_deref().unwrap_or_default());
        if self.read_flag("secureboot")? {
            features = features.with(BuildFeatures::SECURE_BOOT);
        }
        // One manifest can list the images for both host types.
        if platform == BARE_METAL_PLATFORM || variant == Some(METAL) {
            features = features.with(BuildFeatures::BARE_METAL);
        } else if variant.is_some() {
            features = features.without(BuildFeatures::BARE_METAL);
        }
        Ok(BuildFacts {
            architecture: read_value(self.root, "architecture", &PROCESSOR)?,
            generation: (provider == azure::NAME)
                .then(|| read_value(entry, "hyper_v_generation", &GENERATION))
                .transpose()?,
            provider,
            requires_uefi: self.read_flag("require_uefi")?
                || features.contains(BuildFeatures::SECURE_BOOT),
            features,
            unknown_features: match modifiers {
                Some(_) => BuildFeatures::NONE,
                None => BuildFeatures::IN_PLACE_UPDATES.with(BuildFeatures::FIPS),
            },
        })
    }

    /// Newer manifests leave out a flag that is false.
    fn read_flag(&self, key: &str) -> Result<bool, ManifestError> {
        self.find(self.root, key).map_or(Ok(false), |node| match self.tree.value(node) {
            NodeValue::Bool(value) => Ok(value),
            _ => Err(self.report(node, &format!("`{key}` is not a Boolean"))),
        })
    }

    fn find(&self, map: NodeId, key: &str) -> Option<NodeId> {
        Some(self.tree.get(map, key)?.value)
            .filter(|node| self.tree.value(*node) != NodeValue::Null)
    }

    /// Returns a scalar as it is written, so that the version `1877.10` keeps its zero.
    fn read_text(&self, map: NodeId, key: &str) -> Option<&str> {
        match self.tree.node(self.tree.target(self.find(map, key)?)).kind {
            NodeKind::Scalar { text, .. } => Some(text.trim()).filter(|text| !text.is_empty()),
            _ => None,
        }
    }

    fn require(&self, map: NodeId, key: &str) -> Result<&str, ManifestError> {
        self.read_text(map, key).ok_or_else(|| self.report(map, &format!("`{key}` is missing")))
    }

    fn find_line(&self, node: NodeId) -> u32 {
        self.source.position(self.tree.span(node).start).line
    }

    fn report(&self, node: NodeId, problem: &str) -> ManifestError {
        ManifestError {
            line: self.find_line(node),
            message: format!(
                "unknown form of a Garden Linux release manifest: {problem}; pass its images as \
                 CSV instead"
            ),
        }
    }
}
