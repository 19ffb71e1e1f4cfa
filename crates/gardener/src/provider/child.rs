//! NamespacedCloudProfile validation shared by the provider webhooks
//! (`docs/gardener/providers/README.md#namespacedcloudprofiles`). All input is in the parent's
//! format.

use std::collections::{BTreeSet, HashSet};

use cpcap_base::model::cloudprofile::{CloudProfile, MachineImage, MachineImageVersion};
use cpcap_base::model::cursor::Spanned;
use cpcap_base::source::Span;

use crate::provider::IMAGES;
use crate::provider::config::{ProviderFlavor, ProviderImages};
use crate::provider::fault::{ImageVersionName, WebhookErrorKind, WebhookErrors};
use crate::provider::mapping::{
    CoreVersion, ImageMapping, ListedFlavor, MappedVersion, VersionsByName, index_versions,
};

/// A NamespacedCloudProfile with its `providerConfig`, and the parent.
#[derive(Debug)]
pub struct NamespacedProfileConfig<'a, 't> {
    /// The child's images and `providerConfig`, with the parent's capability definitions.
    pub mapping: ImageMapping<'a, 't>,
    pub parent: &'a CloudProfile<'t>,
    parent_images: BTreeSet<&'t str>,
    parent_versions: VersionsByName<'a, 't>,
    own_images: BTreeSet<&'t str>,
    own_versions: VersionsByName<'a, 't>,
}

/// A NamespacedCloudProfile image version to be validated.
#[derive(Debug)]
pub(crate) struct ChildVersion<'a, 't> {
    /// The version and the provider image.
    pub core: CoreVersion<'a, 't>,
    /// Whether the version exists in the parent.
    pub in_parent: bool,
}

impl<'a, 't> NamespacedProfileConfig<'a, 't> {
    pub(crate) fn new(mapping: ImageMapping<'a, 't>, parent: &'a CloudProfile<'t>) -> Self {
        let image_names = |images: &[MachineImage<'t>]| -> BTreeSet<&'t str> {
            images.iter().map(|image| *image.name).collect()
        };
        Self {
            parent_images: image_names(&parent.machine_images),
            parent_versions: index_versions(parent),
            own_images: image_names(&mapping.core.machine_images),
            own_versions: index_versions(mapping.core),
            mapping,
            parent,
        }
    }

    /// Whether the parent has an image.
    pub(crate) fn parent_has_image(&self, image: &str) -> bool {
        self.parent_images.contains(image)
    }

    /// Whether the parent has a version.
    pub(crate) fn parent_has(&self, version_id: ImageVersionName<'_>) -> bool {
        self.parent_versions.contains_key(&version_id.key())
    }

    /// Looks up an image version in the child.
    pub(crate) fn own(
        &self,
        version_id: ImageVersionName<'_>,
    ) -> Option<&'a MachineImageVersion<'t>> {
        self.own_versions.get(&version_id.key()).copied()
    }

    /// Iterates over the child's versions by name. The last duplicate wins.
    pub(crate) fn own_versions(
        &self,
    ) -> impl Iterator<Item = (ImageVersionName<'t>, &'a MachineImageVersion<'t>)> + '_ {
        self.own_versions
            .iter()
            .map(|((image, version), entry)| (ImageVersionName { image, version }, *entry))
    }

    /// Visits each version whose image is in `providerConfig`, and reports unmapped images (step
    /// 1).
    pub(crate) fn versions(
        &self,
        errors: &mut WebhookErrors<'t>,
        mut compare: impl FnMut(&ChildVersion<'_, 't>, &mut WebhookErrors<'t>),
    ) {
        for image in self.mapping.core.machine_images.iter() {
            let mapped = self.mapping.image(*image.name);
            if mapped.is_none() && !self.parent_has_image(*image.name) {
                let kind =
                    WebhookErrorKind::UnmappedImage(ImageVersionName::for_image(*image.name));
                errors.add(&IMAGES, image.name.span, kind);
                continue;
            }
            for version in image.versions.iter() {
                let mapped = mapped.unwrap_or_else(|| self.mapping.no_image());
                let core = CoreVersion { image, version, mapped };
                let in_parent = self.parent_has(core.of());
                compare(&ChildVersion { core, in_parent }, errors);
            }
        }
    }

    /// Reports `providerConfig` entries that already exist in the parent (step 5) or are missing
    /// from the child's images (steps 6 and 7). Calls `compare` for each entry whose image the
    /// child lists, passing whether it also lists the version.
    pub(crate) fn entries(
        &self,
        errors: &mut WebhookErrors<'t>,
        mut compare: impl FnMut(MappedVersion<'_, 't>, bool, &mut WebhookErrors<'t>),
    ) {
        for (index, image) in self.mapping.config.images.iter().enumerate() {
            let path = IMAGES.index(index);
            let versions = path.field("versions");
            for (index, version) in image.versions.iter().enumerate() {
                let version_id = MappedVersion { image, version }.of();
                if self.parent_has(version_id) {
                    let kind = WebhookErrorKind::InParent(version_id);
                    errors.add(&versions.index(index), version.version.span, kind);
                }
            }
            if !self.own_images.contains(*image.name) {
                let image_id = ImageVersionName::for_image(*image.name);
                let kind = WebhookErrorKind::ImageNotInChild(image_id);
                errors.add(&path, image.name.span, kind);
                continue;
            }
            for (index, version) in image.versions.iter().enumerate() {
                let entry = MappedVersion { image, version };
                let is_listed = self.own(entry.of()).is_some();
                if !is_listed {
                    let kind = WebhookErrorKind::VersionNotInChild(entry.of());
                    errors.add(&versions.index(index), version.version.span, kind);
                }
                compare(entry, is_listed, errors);
            }
        }
    }

    /// Reports provider flavors that the child's version does not declare. Regions are ignored.
    pub(crate) fn excess_flavors(
        &self,
        version_id: ImageVersionName<'t>,
        core: &[ListedFlavor<'t>],
        provider: &[ProviderFlavor<'t>],
        errors: &mut WebhookErrors<'t>,
    ) {
        let rows: HashSet<_> = core.iter().map(|flavor| &flavor.row).collect();
        for flavor in provider {
            if !rows.contains(&self.mapping.row(flavor)) {
                let kind = WebhookErrorKind::ExcessFlavor {
                    of: version_id,
                    flavor: flavor.capabilities.value.clone(),
                };
                errors.add(&IMAGES, flavor.at, kind);
            }
        }
    }

    /// Reports a child flavor that is missing from `providerConfig`.
    pub(crate) fn missing_flavor(
        &self,
        version_id: ImageVersionName<'t>,
        flavor: &ListedFlavor<'t>,
        errors: &mut WebhookErrors<'t>,
    ) {
        let kind = WebhookErrorKind::UnmappedFlavor {
            of: version_id,
            flavor: flavor.capabilities.clone(),
        };
        errors.add(&IMAGES, flavor.span, kind);
    }

    /// Reports a `providerConfig` architecture that the child's version does not support.
    pub(crate) fn excess_architecture(
        &self,
        version_id: ImageVersionName<'t>,
        architecture: Spanned<&'t str>,
        region: Option<&'t str>,
        errors: &mut WebhookErrors<'t>,
    ) {
        let kind = WebhookErrorKind::ExcessArchitecture {
            of: version_id,
            architecture: architecture.value,
            region,
        };
        errors.add(&IMAGES, architecture.span, kind);
    }
}

/// An empty `providerConfig`, for children that have none.
#[must_use]
pub fn no_config<'t>(at: Span) -> ProviderImages<'t> {
    ProviderImages {
        at,
        images: Spanned::new(Vec::new(), at),
        of_regions: Vec::new(),
        machine_types: Vec::new(),
    }
}
