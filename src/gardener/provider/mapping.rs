//! Checks shared by the validating webhooks: image list structure, flavor capabilities, and
//! consistency between `spec.machineImages` and `providerConfig`
//! (`docs/gardener/providers/README.md#image-mappings`).

use std::collections::{BTreeMap, BTreeSet};

use crate::base::model::cloudprofile::{
    Capabilities, CloudProfile, MachineImage, MachineImageVersion,
};
use crate::base::model::cursor::{Cursor, Spanned};
use crate::base::model::path::Path;
use crate::gardener::capability::{
    ARCHITECTURE, ARCHITECTURES, BitLayout, CapabilityRow, Vocabulary, declared_values,
};
use crate::gardener::provider::config::{
    ProviderFlavor, ProviderImage, ProviderImages, ProviderVersion, RegionMapping,
};
use crate::gardener::provider::fault::{
    ImageVersionName, MissingProviderField, WebhookErrorKind, WebhookErrors,
};

/// A profile and its `providerConfig`, indexed for comparison.
#[derive(Debug)]
pub struct ImageMapping<'a, 't> {
    pub core: &'a CloudProfile<'t>,
    /// The capability definitions. A NamespacedCloudProfile uses its parent's.
    pub vocabulary: &'a Vocabulary<'t>,
    pub layout: BitLayout<'t>,
    pub config: &'a ProviderImages<'t>,
    /// The raw `providerConfig`, or `None` if a child omits it.
    pub part: Option<Cursor<'t>>,
    /// Provider image indices by name. The last duplicate wins, as in the webhook.
    images: BTreeMap<&'t str, usize>,
    /// Entry indices by provider image and version, in source order.
    versions: Vec<BTreeMap<&'t str, Vec<usize>>>,
    nothing: ProviderImage<'t>,
    no_versions: BTreeMap<&'t str, Vec<usize>>,
}

impl<'a, 't> ImageMapping<'a, 't> {
    #[must_use]
    pub fn new(
        core: &'a CloudProfile<'t>,
        vocabulary: &'a Vocabulary<'t>,
        config: &'a ProviderImages<'t>,
        part: Option<Cursor<'t>>,
    ) -> Self {
        let images = config
            .images
            .iter()
            .enumerate()
            .map(|(index, image)| (*image.name, index))
            .collect();
        let versions = config.images.iter().map(|image| {
            let mut entries: BTreeMap<&'t str, Vec<usize>> = BTreeMap::new();
            for (index, version) in image.versions.iter().enumerate() {
                entries.entry(*version.version).or_default().push(index);
            }
            entries
        });
        let versions = versions.collect();
        let nothing = ProviderImage {
            at: config.at,
            name: Spanned::new("", config.at),
            versions: Spanned::new(Vec::new(), config.at),
            lists_versions: false,
        };
        let layout = BitLayout::new(vocabulary);
        Self {
            core,
            vocabulary,
            layout,
            config,
            part,
            images,
            versions,
            nothing,
            no_versions: BTreeMap::new(),
        }
    }

    /// Whether the profile defines capabilities.
    #[must_use]
    pub fn has_vocabulary(&self) -> bool {
        !self.vocabulary.is_empty()
    }

    /// Returns the last provider image with the given name.
    #[must_use]
    pub fn image(&self, name: &str) -> Option<MappedImage<'_, 't>> {
        let index = *self.images.get(name)?;
        Some(MappedImage {
            image: self.config.images.get(index)?,
            versions: self.versions.get(index)?,
        })
    }

    /// Returns an empty placeholder for an image that is missing from `providerConfig`.
    #[must_use]
    pub fn no_image(&self) -> MappedImage<'_, 't> {
        MappedImage {
            image: &self.nothing,
            versions: &self.no_versions,
        }
    }

    /// Returns a profile version's flavors, or a single unrestricted flavor if it lists none
    /// (`docs/gardener/providers/README.md#image-mappings`).
    #[must_use]
    pub fn core_flavors(&self, version: &MachineImageVersion<'t>) -> Vec<ListedFlavor<'t>> {
        let flavor = |capabilities: Capabilities<'t>, span| ListedFlavor {
            row: self.layout.row(&capabilities),
            capabilities,
            span,
        };
        if version.capability_flavors.is_empty() {
            return vec![flavor(Vec::new(), version.at())];
        }
        version
            .capability_flavors
            .iter()
            .map(|listed| flavor(listed.capabilities.clone(), listed.at))
            .collect()
    }

    /// The row of a provider flavor.
    #[must_use]
    pub fn row(&self, flavor: &ProviderFlavor<'t>) -> CapabilityRow<'t> {
        self.layout.row(&flavor.capabilities)
    }

    /// The architectures of a capability map after defaulting, as listed.
    #[must_use]
    pub fn architectures(&self, capabilities: &Capabilities<'t>) -> Vec<&'t str> {
        let values = self
            .vocabulary
            .defaulted(capabilities, ARCHITECTURE)
            .unwrap_or_default();
        values.iter().map(|value| value.value).collect()
    }
}

/// A flavor in `spec.machineImages`.
#[derive(Debug)]
pub struct ListedFlavor<'t> {
    /// The capabilities after defaulting.
    pub row: CapabilityRow<'t>,
    /// The capabilities as written in the profile.
    pub capabilities: Capabilities<'t>,
    pub span: crate::base::source::Span,
}

/// A provider image and its entries by version.
#[derive(Clone, Copy, Debug)]
pub struct MappedImage<'a, 't> {
    pub image: &'a ProviderImage<'t>,
    versions: &'a BTreeMap<&'t str, Vec<usize>>,
}

impl<'a, 't> MappedImage<'a, 't> {
    /// Returns a version's entries in source order.
    pub fn entries(
        &self,
        version: &str,
    ) -> impl DoubleEndedIterator<Item = &'a ProviderVersion<'t>> + use<'a, 't> {
        let image = self.image;
        self.versions
            .get(version)
            .map_or(&[][..], Vec::as_slice)
            .iter()
            .filter_map(move |index| image.versions.get(*index))
    }

    /// Returns a version's last entry, which wins if the provider expects only one.
    #[must_use]
    pub fn last(&self, version: &str) -> Option<&'a ProviderVersion<'t>> {
        self.entries(version).next_back()
    }
}

/// Checks that image names and versions are set, and calls `version` for each entry.
pub fn validate_structure<'a, 't>(
    config: &'a ProviderImages<'t>,
    at: &Path<'_>,
    faults: &mut WebhookErrors<'t>,
    mut version: impl FnMut(MappedVersion<'a, 't>, &Path<'_>, &mut WebhookErrors<'t>),
) {
    for (index, image) in config.images.iter().enumerate() {
        let path = at.index(index);
        if image.name.is_empty() {
            faults.add(
                &path.field("name"),
                image.name.span,
                WebhookErrorKind::Missing(MissingProviderField::Name("machine image")),
            );
        }
        let versions = path.field("versions");
        if image.versions.is_empty() {
            faults.add(
                &versions,
                image.versions.span,
                WebhookErrorKind::Missing(MissingProviderField::Versions(*image.name)),
            );
        }
        for (index, entry) in image.versions.iter().enumerate() {
            let path = versions.index(index);
            if entry.version.is_empty() {
                faults.add(
                    &path.field("version"),
                    entry.version.span,
                    WebhookErrorKind::Missing(MissingProviderField::Version),
                );
            }
            version(
                MappedVersion {
                    image,
                    version: entry,
                },
                &path,
                faults,
            );
        }
    }
}

/// Checks that `providerConfig` lists at least one image.
pub fn some_images<'t>(config: &ProviderImages<'t>, at: &Path<'_>, faults: &mut WebhookErrors<'t>) {
    if config.images.is_empty() {
        faults.add(
            at,
            config.images.span,
            WebhookErrorKind::Missing(MissingProviderField::Images),
        );
    }
}

/// A version of a provider image.
#[derive(Clone, Copy, Debug)]
pub struct MappedVersion<'a, 't> {
    pub image: &'a ProviderImage<'t>,
    pub version: &'a ProviderVersion<'t>,
}

impl<'t> MappedVersion<'_, 't> {
    #[must_use]
    pub fn of(&self) -> ImageVersionName<'t> {
        ImageVersionName {
            image: *self.image.name,
            version: *self.version.version,
        }
    }
}

/// Validates a provider flavor against the capability definitions
/// (`docs/gardener/providers/README.md#flavor-capabilities`). `path` points to its `capabilities`
/// field.
pub fn validate_flavor<'t>(
    flavor: &ProviderFlavor<'t>,
    vocabulary: &Vocabulary<'t>,
    path: &Path<'_>,
    faults: &mut WebhookErrors<'t>,
) {
    for capability in flavor.capabilities.iter() {
        let Some(definition) = vocabulary.get(*capability.name) else {
            faults.add(
                path,
                capability.name.span,
                WebhookErrorKind::UnregisteredCapability(*capability.name),
            );
            continue;
        };
        let path = path.field(*capability.name);
        for (index, value) in capability
            .values
            .iter()
            .enumerate()
            .filter(|(_, value)| !definition.has(value.value))
        {
            let what = WebhookErrorKind::UnregisteredValue {
                capability: *capability.name,
                value: value.value,
            };
            faults.add(&path.index(index), value.span, what);
        }
    }
    let count = declared_values(&flavor.capabilities, ARCHITECTURE).len();
    if vocabulary.architectures().len() > 1 && count != 1 {
        let named = flavor
            .capabilities
            .iter()
            .find(|capability| *capability.name == ARCHITECTURE);
        let span = named.map_or(flavor.capabilities.span, |capability| capability.name.span);
        faults.add(
            &path.field(ARCHITECTURE),
            span,
            WebhookErrorKind::NotOneArchitecture { count },
        );
    }
}

/// Checks that each region mapping has a name and an image reference, and satisfies the
/// `architecture` rule.
pub fn validate_regions<'t>(
    regions: &[RegionMapping<'t>],
    reference: &'static str,
    architecture: InRegion,
    version_id: ImageVersionName<'t>,
    at: &Path<'_>,
    faults: &mut WebhookErrors<'t>,
) {
    for (index, region) in regions.iter().enumerate() {
        let path = at.index(index);
        if region.name.is_empty() {
            faults.add(
                &path.field("name"),
                region.name.span,
                WebhookErrorKind::Missing(MissingProviderField::Name("region")),
            );
        }
        if region.reference.is_empty() {
            faults.add(
                &path.field(reference),
                region.reference.span,
                WebhookErrorKind::Missing(MissingProviderField::Reference(reference)),
            );
        }
        let path = path.field("architecture");
        match architecture {
            InRegion::Forbidden if region.architecture.is_some() => {
                faults.add(
                    &path,
                    region.architecture.span,
                    WebhookErrorKind::ArchitectureOutsideCapabilities(version_id),
                );
            }
            InRegion::Known => known_architecture(
                Spanned::new(region.architecture(), region.architecture.span),
                &path,
                faults,
            ),
            InRegion::Forbidden => {}
        }
    }
}

/// The rule for the architecture of a region mapping.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InRegion {
    /// The architecture must be supported or unset.
    Known,
    Forbidden,
}

/// Checks that Gardener supports an architecture.
pub fn known_architecture<'t>(
    architecture: Spanned<&'t str>,
    path: &Path<'_>,
    faults: &mut WebhookErrors<'t>,
) {
    if !ARCHITECTURES.contains(&*architecture) {
        faults.add(
            path,
            architecture.span,
            WebhookErrorKind::UnknownArchitecture(*architecture),
        );
    }
}

/// Reports profile images that are missing from `providerConfig`, and calls `version` for each
/// version of the remaining images. `at` is the list path used in errors.
pub fn compare_images<'t>(
    mapping: &ImageMapping<'_, 't>,
    at: &Path<'_>,
    empty_images: EmptyImages,
    faults: &mut WebhookErrors<'t>,
    mut version: impl FnMut(&CoreVersion<'_, 't>, &Path<'_>, &mut WebhookErrors<'t>),
) {
    for (index, image) in mapping.core.machine_images.iter().enumerate() {
        if image.versions.is_empty() && empty_images == EmptyImages::Skipped {
            continue;
        }
        let path = at.index(index);
        let Some(mapped) = mapping.image(*image.name) else {
            faults.add(
                &path,
                image.name.span,
                WebhookErrorKind::UnmappedImage(ImageVersionName {
                    image: *image.name,
                    version: "",
                }),
            );
            continue;
        };
        let path = path.field("versions");
        for (index, listed) in image.versions.iter().enumerate() {
            version(
                &CoreVersion {
                    image,
                    version: listed,
                    mapped,
                },
                &path.index(index),
                faults,
            );
        }
    }
}

/// How images without versions are handled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EmptyImages {
    /// They need no provider image.
    Skipped,
    Compared,
}

/// A profile version whose image exists in `providerConfig`.
#[derive(Debug)]
pub struct CoreVersion<'a, 't> {
    pub image: &'a MachineImage<'t>,
    pub version: &'a MachineImageVersion<'t>,
    pub mapped: MappedImage<'a, 't>,
}

impl<'t> CoreVersion<'_, 't> {
    #[must_use]
    pub fn of(&self) -> ImageVersionName<'t> {
        ImageVersionName {
            image: *self.image.name,
            version: *self.version.version(),
        }
    }

    /// Reports the version as missing from `providerConfig`.
    pub fn unmapped(&self, path: &Path<'_>, faults: &mut WebhookErrors<'t>) {
        faults.add(
            path,
            self.version.version().span,
            WebhookErrorKind::UnmappedVersion(self.of()),
        );
    }

    /// Checks that each flavor has an equal provider flavor.
    pub fn flavors(
        &self,
        mapping: &ImageMapping<'_, 't>,
        provider: &[ProviderFlavor<'t>],
        path: &Path<'_>,
        faults: &mut WebhookErrors<'t>,
    ) {
        let rows: BTreeSet<CapabilityRow<'t>> =
            provider.iter().map(|flavor| mapping.row(flavor)).collect();
        let path = path.field("capabilityFlavors");
        for (index, flavor) in mapping.core_flavors(self.version).into_iter().enumerate() {
            if !rows.contains(&flavor.row) {
                let what = WebhookErrorKind::UnmappedFlavor {
                    of: self.of(),
                    flavor: flavor.capabilities,
                };
                faults.add(&path.index(index), flavor.span, what);
            }
        }
    }

    /// Checks that each flavor's architectures are mapped. `first_only` models webhooks that check
    /// only the first architecture.
    pub fn flavor_architectures(
        &self,
        mapping: &ImageMapping<'_, 't>,
        has: impl Fn(&str) -> bool,
        first_only: bool,
        path: &Path<'_>,
        faults: &mut WebhookErrors<'t>,
    ) {
        let path = path.field("capabilityFlavors");
        for (index, flavor) in mapping.core_flavors(self.version).into_iter().enumerate() {
            let architectures = mapping.architectures(&flavor.capabilities);
            let looked_at = if first_only {
                architectures.get(..1).unwrap_or_default()
            } else {
                &architectures
            };
            for architecture in looked_at.iter().filter(|architecture| !has(architecture)) {
                faults.add(
                    &path.index(index),
                    flavor.span,
                    WebhookErrorKind::UnmappedArchitecture {
                        of: self.of(),
                        architecture,
                    },
                );
            }
        }
    }
}

// Names from earlier releases.
#[doc(hidden)]
pub use self::{
    ImageMapping as Mapping, MappedImage as Mapped, MappedVersion as Entry,
    compare_images as compare, validate_flavor as flavor, validate_regions as regions,
    validate_structure as structure,
};
