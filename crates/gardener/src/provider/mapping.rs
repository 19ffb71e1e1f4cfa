//! Checks shared by the validating webhooks: image list structure, flavor capabilities, and
//! consistency between `spec.machineImages` and `providerConfig`
//! (`docs/gardener/providers/README.md#image-mappings`).

use std::collections::{BTreeMap, BTreeSet, HashSet};

use cpcap_base::limit::Limit;
use cpcap_base::model::cloudprofile::{
    Capabilities, CloudProfile, MachineImage, MachineImageVersion,
};
use cpcap_base::model::cursor::{Cursor, Spanned};
use cpcap_base::model::path::Path;
use cpcap_base::source::Span;

use crate::capability::{
    ARCHITECTURE, ARCHITECTURES, BitLayout, CapabilityRow, Vocabulary, declared_values,
};
use crate::provider::config::{
    ProviderFlavor, ProviderImage, ProviderImages, ProviderVersion, RegionMapping,
};
use crate::provider::fault::{
    ImageVersionName, MissingProviderField, WebhookErrorKind, WebhookErrors,
};

/// A profile's image versions by image name and version.
pub type VersionsByName<'a, 't> = BTreeMap<(&'t str, &'t str), &'a MachineImageVersion<'t>>;

/// Indexes the versions in `spec.machineImages`. The last duplicate wins.
pub fn index_versions<'a, 't>(profile: &'a CloudProfile<'t>) -> VersionsByName<'a, 't> {
    let entries = profile.machine_images.iter().flat_map(|image| {
        image.versions.iter().map(|version| ((*image.name, *version.version()), version))
    });
    entries.collect()
}

/// Collects the versions of each image in `spec.machineImages`, combining duplicate images.
pub fn group_versions_by_image<'t>(
    profile: &CloudProfile<'t>,
) -> BTreeMap<&'t str, BTreeSet<&'t str>> {
    let mut groups: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
    for image in profile.machine_images.iter() {
        let versions = image.versions.iter().map(|version| *version.version());
        groups.entry(*image.name).or_default().extend(versions);
    }
    groups
}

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
    empty_image: ProviderImage<'t>,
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
        let images =
            config.images.iter().enumerate().map(|(index, image)| (*image.name, index)).collect();
        let versions = config.images.iter().map(|image| {
            let mut entries: BTreeMap<&'t str, Vec<usize>> = BTreeMap::new();
            for (index, version) in image.versions.iter().enumerate() {
                entries.entry(*version.version).or_default().push(index);
            }
            entries
        });
        let versions = versions.collect();
        let empty_image = ProviderImage {
            at: config.at,
            name: Spanned::new("", config.at),
            versions: Spanned::new(Vec::new(), config.at).into(),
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
            empty_image,
            no_versions: BTreeMap::new(),
        }
    }

    /// Whether the profile defines capabilities.
    pub(crate) fn has_vocabulary(&self) -> bool {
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
    pub(crate) fn no_image(&self) -> MappedImage<'_, 't> {
        MappedImage { image: &self.empty_image, versions: &self.no_versions }
    }

    /// Returns a profile version's flavors, or a single unrestricted flavor if it lists none
    /// (`docs/gardener/providers/README.md#image-mappings`).
    pub(crate) fn core_flavors(&self, version: &MachineImageVersion<'t>) -> Vec<ListedFlavor<'t>> {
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
    pub(crate) fn architectures(&self, capabilities: &Capabilities<'t>) -> Vec<&'t str> {
        let values = self.vocabulary.defaulted(capabilities, ARCHITECTURE).unwrap_or_default();
        values.iter().map(|value| value.value).collect()
    }

    /// Validates the capabilities of each flavor of the entry at `path`, then calls `validate` with
    /// the flavor's path.
    pub(super) fn validate_flavors(
        &self,
        entry: &ProviderVersion<'t>,
        path: &Path<'_>,
        errors: &mut WebhookErrors<'t>,
        validate: impl Fn(&ProviderFlavor<'t>, &Path<'_>, &mut WebhookErrors<'t>),
    ) {
        let path = path.field("capabilityFlavors");
        for (index, flavor) in entry.flavors.iter().enumerate() {
            let path = path.index(index);
            validate_flavor(flavor, self.vocabulary, &path.field("capabilities"), errors);
            validate(flavor, &path, errors);
        }
    }
}

/// A flavor in `spec.machineImages`.
#[derive(Debug)]
pub(crate) struct ListedFlavor<'t> {
    /// The capabilities after defaulting.
    pub row: CapabilityRow<'t>,
    /// The capabilities as written in the profile.
    pub capabilities: Capabilities<'t>,
    pub span: Span,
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
    pub(crate) fn last(&self, version: &str) -> Option<&'a ProviderVersion<'t>> {
        self.entries(version).next_back()
    }
}

/// Checks that image names and versions are set, and calls `validate` for each entry.
pub(crate) fn validate_structure<'a, 't>(
    config: &'a ProviderImages<'t>,
    path: &Path<'_>,
    errors: &mut WebhookErrors<'t>,
    mut validate: impl FnMut(MappedVersion<'a, 't>, &Path<'_>, &mut WebhookErrors<'t>),
) {
    for (index, image) in config.images.iter().enumerate() {
        let path = path.index(index);
        errors.require_name(&path, image.name, "machine image");
        let path = path.field("versions");
        require_versions(image, &path, errors);
        for (index, version) in image.versions.iter().enumerate() {
            let path = path.index(index);
            if version.version.is_empty() {
                let missing = MissingProviderField::Version;
                errors.add_missing(&path.field("version"), version.version.span, missing);
            }
            validate(MappedVersion { image, version }, &path, errors);
        }
    }
}

/// Checks that an image's `versions`, which are at `path`, are not empty.
pub(super) fn require_versions<'t>(
    image: &ProviderImage<'t>,
    path: &Path<'_>,
    errors: &mut WebhookErrors<'t>,
) {
    if image.versions.is_empty() {
        let missing = MissingProviderField::Versions(*image.name);
        errors.add_missing(path, image.versions.span, missing);
    }
}

/// Checks that an image reference field of the object at `path` is not empty.
pub(super) fn require_reference(
    reference: Spanned<&str>,
    field: &'static str,
    path: &Path<'_>,
    errors: &mut WebhookErrors<'_>,
) {
    if reference.is_empty() {
        let missing = MissingProviderField::Reference(field);
        errors.add_missing(&path.field(field), reference.span, missing);
    }
}

/// Checks that `providerConfig` lists at least one image.
pub(crate) fn require_images<'t>(
    config: &ProviderImages<'t>,
    path: &Path<'_>,
    errors: &mut WebhookErrors<'t>,
) {
    if config.images.is_empty() {
        errors.add_missing(path, config.images.span, MissingProviderField::Images);
    }
}

/// A version of a provider image.
#[derive(Clone, Copy, Debug)]
pub(crate) struct MappedVersion<'a, 't> {
    pub image: &'a ProviderImage<'t>,
    pub version: &'a ProviderVersion<'t>,
}

impl<'t> MappedVersion<'_, 't> {
    pub(crate) fn of(&self) -> ImageVersionName<'t> {
        ImageVersionName { image: *self.image.name, version: *self.version.version }
    }

    /// Reports the flavors of the entry at `path`, for a profile that defines no capabilities.
    pub(super) fn forbid_flavors(&self, path: &Path<'_>, errors: &mut WebhookErrors<'t>) {
        let flavors = &self.version.flavors;
        if !flavors.is_empty() {
            let kind = WebhookErrorKind::FlavorsWithoutVocabulary(self.of());
            errors.add(&path.field("capabilityFlavors"), flavors.span, kind);
        }
    }
}

/// Validates a provider flavor against the capability definitions
/// (`docs/gardener/providers/README.md#flavor-capabilities`). `path` points to its `capabilities`
/// field.
pub(crate) fn validate_flavor<'t>(
    flavor: &ProviderFlavor<'t>,
    vocabulary: &Vocabulary<'t>,
    path: &Path<'_>,
    errors: &mut WebhookErrors<'t>,
) {
    for capability in flavor.capabilities.iter() {
        let name = capability.name;
        let Some(definition) = vocabulary.get(*name) else {
            let kind = WebhookErrorKind::UnregisteredCapability(*name);
            errors.add(path, name.span, kind);
            continue;
        };
        let path = path.field(*name);
        for (index, value) in capability.values.iter().enumerate() {
            if !definition.has(value.value) {
                let kind =
                    WebhookErrorKind::UnregisteredValue { capability: *name, value: value.value };
                errors.add(&path.index(index), value.span, kind);
            }
        }
    }
    let count = declared_values(&flavor.capabilities, ARCHITECTURE).len();
    if vocabulary.architectures().len() > 1 && count != 1 {
        let mut names = flavor.capabilities.iter().map(|capability| capability.name);
        let name = names.find(|name| name.value == ARCHITECTURE);
        let span = name.map_or(flavor.capabilities.span, |name| name.span);
        let kind = WebhookErrorKind::NotOneArchitecture { count };
        errors.add(&path.field(ARCHITECTURE), span, kind);
    }
}

/// Checks that each region mapping has a name and an image reference, and satisfies the
/// `architecture` rule.
pub(crate) fn validate_regions<'t>(
    regions: &[RegionMapping<'t>],
    reference: &'static str,
    architecture: InRegion,
    version_id: ImageVersionName<'t>,
    path: &Path<'_>,
    errors: &mut WebhookErrors<'t>,
) {
    for (index, region) in regions.iter().enumerate() {
        let path = path.index(index);
        errors.require_name(&path, region.name, "region");
        require_reference(region.reference, reference, &path, errors);
        let path = path.field("architecture");
        let span = region.architecture.span;
        if architecture == InRegion::Known {
            validate_architecture(Spanned::new(region.architecture(), span), &path, errors);
        } else if region.architecture.is_some() {
            let kind = WebhookErrorKind::ArchitectureOutsideCapabilities(version_id);
            errors.add(&path, span, kind);
        }
    }
}

/// The rule for the architecture of a region mapping.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum InRegion {
    /// The architecture must be supported or unset.
    Known,
    Forbidden,
}

/// Checks that Gardener supports an architecture.
pub(crate) fn validate_architecture<'t>(
    architecture: Spanned<&'t str>,
    path: &Path<'_>,
    errors: &mut WebhookErrors<'t>,
) {
    if !ARCHITECTURES.contains(&*architecture) {
        let kind = WebhookErrorKind::UnknownArchitecture(*architecture);
        errors.add(path, architecture.span, kind);
    }
}

/// Reports profile images that are missing from `providerConfig`, and calls `compare` for each
/// version of the remaining images. `path` is the list path used in errors.
pub(crate) fn compare_images<'t>(
    mapping: &ImageMapping<'_, 't>,
    path: &Path<'_>,
    empty_images: EmptyImages,
    errors: &mut WebhookErrors<'t>,
    mut compare: impl FnMut(&CoreVersion<'_, 't>, &Path<'_>, &mut WebhookErrors<'t>),
) {
    for (index, image) in mapping.core.machine_images.iter().enumerate() {
        if image.versions.is_empty() && empty_images == EmptyImages::Skipped {
            continue;
        }
        let path = path.index(index);
        let Some(mapped) = mapping.image(*image.name) else {
            let kind = WebhookErrorKind::UnmappedImage(ImageVersionName::for_image(*image.name));
            errors.add(&path, image.name.span, kind);
            continue;
        };
        let path = path.field("versions");
        for (index, version) in image.versions.iter().enumerate() {
            let core = CoreVersion { image, version, mapped };
            compare(&core, &path.index(index), errors);
        }
    }
}

/// How images without versions are handled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum EmptyImages {
    /// They need no provider image.
    Skipped,
    Compared,
}

/// A profile version whose image exists in `providerConfig`.
#[derive(Debug)]
pub(crate) struct CoreVersion<'a, 't> {
    pub image: &'a MachineImage<'t>,
    pub version: &'a MachineImageVersion<'t>,
    pub mapped: MappedImage<'a, 't>,
}

impl<'a, 't> CoreVersion<'a, 't> {
    pub(crate) fn of(&self) -> ImageVersionName<'t> {
        ImageVersionName { image: *self.image.name, version: *self.version.version() }
    }

    /// Returns the version's last entry in `providerConfig`.
    pub(super) fn last_entry(&self) -> Option<&'a ProviderVersion<'t>> {
        self.mapped.last(*self.version.version())
    }

    /// Reports the version as missing from `providerConfig`.
    pub(crate) fn unmapped(&self, path: &Path<'_>, errors: &mut WebhookErrors<'t>) {
        let kind = WebhookErrorKind::UnmappedVersion(self.of());
        errors.add(path, self.version.version().span, kind);
    }

    /// Reports one of the version's architectures as missing from `providerConfig`.
    pub(super) fn report_unmapped_architecture(
        &self,
        architecture: Spanned<&'t str>,
        path: &Path<'_>,
        errors: &mut WebhookErrors<'t>,
    ) {
        let kind =
            WebhookErrorKind::UnmappedArchitecture { of: self.of(), architecture: *architecture };
        errors.add(path, architecture.span, kind);
    }

    /// Checks that each flavor has an equal provider flavor.
    pub(crate) fn flavors(
        &self,
        mapping: &ImageMapping<'_, 't>,
        provider: &[ProviderFlavor<'t>],
        path: &Path<'_>,
        errors: &mut WebhookErrors<'t>,
    ) {
        let rows: HashSet<CapabilityRow<'t>> =
            provider.iter().map(|flavor| mapping.row(flavor)).collect();
        let path = path.field("capabilityFlavors");
        for (index, flavor) in mapping.core_flavors(self.version).into_iter().enumerate() {
            if !rows.contains(&flavor.row) {
                let kind =
                    WebhookErrorKind::UnmappedFlavor { of: self.of(), flavor: flavor.capabilities };
                errors.add(&path.index(index), flavor.span, kind);
            }
        }
    }

    /// Checks that each flavor's architectures are mapped. `first_only` models webhooks that check
    /// only the first architecture.
    pub(crate) fn flavor_architectures(
        &self,
        mapping: &ImageMapping<'_, 't>,
        is_mapped: impl Fn(&str) -> bool,
        first_only: bool,
        path: &Path<'_>,
        errors: &mut WebhookErrors<'t>,
    ) {
        let path = path.field("capabilityFlavors");
        for (index, flavor) in mapping.core_flavors(self.version).into_iter().enumerate() {
            let checked = mapping
                .architectures(&flavor.capabilities)
                .into_iter()
                .take(Limit::unless(!first_only, 1).to_count());
            for architecture in checked.filter(|architecture| !is_mapped(architecture)) {
                let architecture = Spanned::new(architecture, flavor.span);
                self.report_unmapped_architecture(architecture, &path.index(index), errors);
            }
        }
    }
}
