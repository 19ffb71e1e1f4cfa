//! The `providerConfig` image model shared by all extensions: images, versions in either format,
//! flavors and region mappings. Parsing here is lenient; `part` implements strict decoding.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_base::model::cloudprofile::{self, Capabilities};
use cpcap_base::model::cursor::{Cursor, Spanned};
use cpcap_base::model::shared_list::{Named, Referencing, SharedList};
use cpcap_base::source::Span;
use cpcap_base::yaml::NodeId;

use crate::merge::DEFAULT_ARCHITECTURE;

/// A provider's image field names. Fields that the provider does not support are not read.
#[derive(Debug)]
pub struct ProviderFieldNames {
    /// The image reference fields of a version or flavor.
    pub references: &'static [&'static str],
    /// The image reference field of a region mapping, or `None` if images are global.
    pub in_region: Option<&'static str>,
    /// The fields that reference a single-architecture image. Container images and image names can
    /// cover several architectures.
    pub of_one_architecture: &'static [&'static str],
    /// The location of the legacy architecture field.
    pub architecture: ArchitectureAt,
}

impl ProviderFieldNames {
    /// The fields of a provider whose images depend on neither region nor architecture.
    pub(super) const fn for_global_images(references: &'static [&'static str]) -> Self {
        Self {
            references,
            in_region: None,
            of_one_architecture: &[],
            architecture: ArchitectureAt::Nowhere,
        }
    }
}

/// Where the legacy format specifies an image's architecture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArchitectureAt {
    /// There is no such field: images are either amd64 or architecture-independent.
    Nowhere,
    /// On the version entry, so a version may have several entries.
    Version,
    Region,
}

/// The images of a `providerConfig`.
#[derive(Clone, Debug, Default)]
pub struct ProviderImages<'t> {
    /// The `providerConfig` key, or the nearest enclosing one.
    pub at: Span,
    pub images: Spanned<Vec<ProviderImage<'t>>>,
    /// vSphere's per-region image lists, converted to region mappings. Used only for lookups.
    pub of_regions: Vec<ProviderImage<'t>>,
    /// Azure's `machineTypes`.
    pub machine_types: Vec<MachineType<'t>>,
}

/// A machine type of a `providerConfig`.
#[derive(Clone, Copy, Debug)]
pub struct MachineType<'t> {
    pub name: Spanned<&'t str>,
    pub accelerated_networking: Spanned<Option<bool>>,
}

#[derive(Clone, Debug)]
pub struct ProviderImage<'t> {
    /// The span of the list element's first field.
    pub at: Span,
    pub name: Spanned<&'t str>,
    pub versions: Spanned<SharedList<ProviderVersion<'t>>>,
    /// Whether `versions` is present, even if empty.
    pub lists_versions: bool,
}

/// An image version entry. Some providers allow several entries per version.
#[derive(Clone, Debug)]
pub struct ProviderVersion<'t> {
    /// The span of the list element's first field.
    pub at: Span,
    pub node: Option<NodeId>,
    pub version: Spanned<&'t str>,
    /// The version-level image references of the legacy format.
    pub references: Vec<ImageReference<'t>>,
    /// `architecture`, legacy format.
    pub architecture: Spanned<Option<&'t str>>,
    /// Azure's `acceleratedNetworking`, legacy format.
    pub accelerated_networking: Spanned<Option<bool>>,
    /// Azure's `skipMarketplaceAgreement`.
    pub skip_marketplace_agreement: Spanned<Option<bool>>,
    /// `regions`, legacy format.
    pub regions: Spanned<Vec<RegionMapping<'t>>>,
    /// `capabilityFlavors`, capability format.
    pub flavors: Spanned<Vec<ProviderFlavor<'t>>>,
}

/// A capability flavor with its image references.
#[derive(Clone, Debug)]
pub struct ProviderFlavor<'t> {
    /// The span of the list element's first field.
    pub at: Span,
    pub span: Span,
    pub capabilities: Spanned<Capabilities<'t>>,
    /// The global image references.
    pub references: Vec<ImageReference<'t>>,
    /// Azure's `skipMarketplaceAgreement`.
    pub skip_marketplace_agreement: Spanned<Option<bool>>,
    pub regions: Spanned<Vec<RegionMapping<'t>>>,
}

/// An image reference field that is present in the manifest.
#[derive(Clone, Copy, Debug)]
pub struct ImageReference<'t> {
    pub field: &'static str,
    /// The field value, which may be empty.
    pub value: Spanned<&'t str>,
}

/// The image reference for one region.
#[derive(Clone, Debug)]
pub struct RegionMapping<'t> {
    /// The span of the list element's first field.
    pub at: Span,
    /// The region name.
    pub name: Spanned<&'t str>,
    /// The value of `ami` or `id`.
    pub reference: Spanned<&'t str>,
    pub architecture: Spanned<Option<&'t str>>,
}

impl<'t> ProviderImages<'t> {
    pub(crate) fn read(config: Cursor<'t>, fields: &ProviderFieldNames) -> Self {
        let machine_type = |node: Cursor<'t>| MachineType {
            name: node.field("name").string(),
            accelerated_networking: node.field("acceleratedNetworking").boolean(),
        };
        Self {
            at: config.at(),
            images: config.field("machineImages").list(|node| ProviderImage::read(node, fields)),
            of_regions: Vec::new(),
            machine_types: config.field("machineTypes").list(machine_type).value,
        }
    }

    /// Iterates over the version entries of all images, each with its (image, version) indices.
    pub fn entries(
        &self,
    ) -> impl Iterator<Item = ((usize, usize), &ProviderImage<'t>, &ProviderVersion<'t>)> {
        let images = self.images.iter().enumerate();
        images.flat_map(|(image_index, image)| {
            let versions = image.versions.iter().enumerate();
            versions.map(move |(index, version)| ((image_index, index), image, version))
        })
    }

    /// Lists the version entries that have any of some image references, each with its image.
    pub fn find_referencing(
        &self,
        references: &BTreeSet<&str>,
    ) -> Vec<(&ProviderImage<'t>, &ProviderVersion<'t>)> {
        let mut entries = Vec::new();
        for image in self.images.iter() {
            let versions = image.versions.find_referencing(references);
            entries.extend(versions.into_iter().map(|(_, version)| (image, version)));
        }
        entries
    }

    pub(super) fn versions_mut(&mut self) -> impl Iterator<Item = &mut ProviderVersion<'t>> {
        self.images.value.iter_mut().flat_map(|image| image.versions.value.to_mut())
    }
}

impl Named for ProviderVersion<'_> {
    fn name(&self) -> &str {
        self.version.value
    }
}

impl Referencing for ProviderVersion<'_> {
    fn list_references(&self) -> impl Iterator<Item = &str> {
        let global = self.global_references().map(|reference| *reference.value);
        global.chain(self.mappings().map(|mapping| *mapping.reference))
    }
}

impl<'t> ProviderImage<'t> {
    /// Parses an element of `machineImages`.
    pub(crate) fn read(node: Cursor<'t>, fields: &ProviderFieldNames) -> Self {
        let versions =
            node.field("versions").optional_list(|node| ProviderVersion::read(node, fields));
        let lists_versions = versions.is_some();
        let versions = Spanned::new(versions.value.unwrap_or_default().into(), versions.span);
        Self { at: node.at(), name: node.field("name").string(), versions, lists_versions }
    }

    /// Groups the entries by version, keeping their order.
    pub(super) fn group_by_version(&self) -> BTreeMap<&'t str, Vec<&ProviderVersion<'t>>> {
        let mut groups: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for entry in self.versions.iter() {
            groups.entry(*entry.version).or_default().push(entry);
        }
        groups
    }
}

impl<'t> ProviderVersion<'t> {
    fn read(node: Cursor<'t>, fields: &ProviderFieldNames) -> Self {
        Self {
            at: node.at(),
            node: node.node(),
            version: node.field("version").string(),
            references: read_references(node, fields),
            architecture: match fields.architecture {
                ArchitectureAt::Version => node.field("architecture").optional_string(),
                ArchitectureAt::Nowhere | ArchitectureAt::Region => Spanned::new(None, node.at()),
            },
            accelerated_networking: node.field("acceleratedNetworking").boolean(),
            skip_marketplace_agreement: node.field("skipMarketplaceAgreement").boolean(),
            regions: read_regions(node, fields),
            flavors: node.field("capabilityFlavors").list(|node| ProviderFlavor {
                at: node.at(),
                span: node.span(),
                capabilities: cloudprofile::read_capabilities(node.field("capabilities")),
                references: read_references(node, fields),
                skip_marketplace_agreement: node.field("skipMarketplaceAgreement").boolean(),
                regions: read_regions(node, fields),
            }),
        }
    }

    /// Whether the entry has version-level regions and no flavors.
    pub(crate) fn is_legacy_format(&self) -> bool {
        self.flavors.is_empty() && !self.regions.is_empty()
    }

    /// Returns the legacy architecture, or the default if it is unset.
    #[must_use]
    pub fn architecture(&self) -> &'t str {
        self.architecture.unwrap_or(DEFAULT_ARCHITECTURE)
    }

    /// Whether any image reference is non-empty.
    #[must_use]
    pub fn has_reference(&self) -> bool {
        has_non_empty_reference(&self.references)
    }

    /// Returns the legacy architecture with its span.
    pub(super) fn spanned_architecture(&self) -> Spanned<&'t str> {
        Spanned::new(self.architecture(), self.architecture.span)
    }

    /// Returns the first image reference, or an empty one at the entry's span.
    pub(super) fn first_reference(&self) -> Spanned<&'t str> {
        let first = self.references.first();
        first.map_or(Spanned::new("", self.at), |reference| reference.value)
    }

    /// Whether Azure's legacy `acceleratedNetworking` is enabled.
    pub fn is_accelerated(&self) -> bool {
        self.accelerated_networking.value == Some(true)
    }

    /// Returns the legacy region list, followed by each flavor's list with the flavor index.
    pub fn region_lists(&self) -> impl Iterator<Item = (Option<usize>, &[RegionMapping<'t>])> {
        let flavors = self.flavors.iter().enumerate();
        let flavor_lists = flavors.map(|(index, flavor)| (Some(index), flavor.regions.as_slice()));
        std::iter::once((None, self.regions.as_slice())).chain(flavor_lists)
    }

    /// The references that apply to every region, in both formats.
    pub fn global_references(&self) -> impl Iterator<Item = &ImageReference<'t>> {
        self.references.iter().chain(self.flavors.iter().flat_map(|flavor| &flavor.references))
    }

    /// All region mappings, in both formats.
    pub fn mappings(&self) -> impl Iterator<Item = &RegionMapping<'t>> {
        self.region_lists().flat_map(|(_, list)| list)
    }
}

impl ProviderFlavor<'_> {
    /// Whether any image reference is non-empty.
    pub(crate) fn has_reference(&self) -> bool {
        has_non_empty_reference(&self.references)
    }
}

impl<'t> RegionMapping<'t> {
    /// Returns the legacy architecture.
    #[must_use]
    pub fn architecture(&self) -> &'t str {
        self.architecture.unwrap_or(DEFAULT_ARCHITECTURE)
    }
}

fn has_non_empty_reference(references: &[ImageReference<'_>]) -> bool {
    references.iter().any(|reference| !reference.value.is_empty())
}

fn read_references<'t>(node: Cursor<'t>, fields: &ProviderFieldNames) -> Vec<ImageReference<'t>> {
    let present = fields.references.iter().filter_map(|field| {
        let Spanned { value, span } = node.field(field).optional_string();
        Some(ImageReference { field, value: Spanned::new(value?, span) })
    });
    present.collect()
}

fn read_regions<'t>(
    node: Cursor<'t>,
    fields: &ProviderFieldNames,
) -> Spanned<Vec<RegionMapping<'t>>> {
    let Some(reference) = fields.in_region else {
        return Spanned::new(Vec::new(), node.at());
    };
    node.field("regions").list(|node| RegionMapping {
        at: node.at(),
        name: node.field("name").string(),
        reference: node.field(reference).string(),
        architecture: match fields.architecture {
            ArchitectureAt::Region => node.field("architecture").optional_string(),
            ArchitectureAt::Nowhere | ArchitectureAt::Version => Spanned::new(None, node.at()),
        },
    })
}
