//! NamespacedCloudProfile validation shared by the provider webhooks
//! (`docs/gardener/providers/README.md#namespacedcloudprofiles`). All input is in the parent's
//! format.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::model::cloudprofile::{CloudProfile, MachineImage, MachineImageVersion};
use crate::gardener::provider::config::{ProviderFlavor, ProviderImages};
use crate::gardener::provider::fault::{ImageVersionName, WebhookErrorKind, WebhookErrors};
use crate::gardener::provider::mapping::{self, CoreVersion, ImageMapping, ListedFlavor};
use crate::gardener::provider::{IMAGES, config};

/// A NamespacedCloudProfile with its `providerConfig`, and the parent.
#[derive(Debug)]
pub struct NamespacedProfileConfig<'a, 't> {
    /// The child's images and `providerConfig`, with the parent's capability definitions.
    pub mapping: ImageMapping<'a, 't>,
    pub parent: &'a CloudProfile<'t>,
    parent_images: BTreeMap<&'t str, &'a MachineImage<'t>>,
    parent_versions: BTreeSet<(&'t str, &'t str)>,
    own_images: BTreeMap<&'t str, &'a MachineImage<'t>>,
    own_versions: BTreeMap<(&'t str, &'t str), &'a MachineImageVersion<'t>>,
}

/// A NamespacedCloudProfile image version to be validated.
#[derive(Debug)]
pub struct ChildVersion<'a, 't> {
    /// The version and the provider image.
    pub core: CoreVersion<'a, 't>,
    /// Whether the version exists in the parent.
    pub in_parent: bool,
}

impl<'a, 't> NamespacedProfileConfig<'a, 't> {
    #[must_use]
    pub fn new(mapping: ImageMapping<'a, 't>, parent: &'a CloudProfile<'t>) -> Self {
        let versions = |image: &'a MachineImage<'t>| {
            image.versions.iter().map(move |version| (image, version))
        };
        let name = |(image, version): (&'a MachineImage<'t>, &'a MachineImageVersion<'t>)| {
            (*image.name, *version.version())
        };
        let core = mapping.core;
        Self {
            parent_images: parent
                .machine_images
                .iter()
                .map(|image| (*image.name, image))
                .collect(),
            parent_versions: parent
                .machine_images
                .iter()
                .flat_map(versions)
                .map(name)
                .collect(),
            own_images: core
                .machine_images
                .iter()
                .map(|image| (*image.name, image))
                .collect(),
            own_versions: core
                .machine_images
                .iter()
                .flat_map(versions)
                .map(|entry| (name(entry), entry.1))
                .collect(),
            mapping,
            parent,
        }
    }

    /// Whether the parent has an image.
    #[must_use]
    pub fn parent_has_image(&self, image: &str) -> bool {
        self.parent_images.contains_key(image)
    }

    /// Whether the parent has a version.
    #[must_use]
    pub fn parent_has(&self, version_id: ImageVersionName<'_>) -> bool {
        self.parent_versions
            .contains(&(version_id.image, version_id.version))
    }

    /// Looks up an image version in the child.
    #[must_use]
    pub fn own(&self, version_id: ImageVersionName<'_>) -> Option<&'a MachineImageVersion<'t>> {
        self.own_versions
            .get(&(version_id.image, version_id.version))
            .copied()
    }

    /// Iterates over the child's versions by name. The last duplicate wins.
    pub fn own_versions(
        &self,
    ) -> impl Iterator<Item = (ImageVersionName<'t>, &'a MachineImageVersion<'t>)> + '_ {
        self.own_versions
            .iter()
            .map(|((image, version), entry)| (ImageVersionName { image, version }, *entry))
    }

    /// Visits each version whose image is in `providerConfig`, and reports unmapped images (step
    /// 1).
    pub fn versions(
        &self,
        faults: &mut WebhookErrors<'t>,
        mut compare: impl FnMut(&ChildVersion<'_, 't>, &mut WebhookErrors<'t>),
    ) {
        for image in self.mapping.core.machine_images.iter() {
            let mapped = self.mapping.image(*image.name);
            if mapped.is_none() && !self.parent_has_image(*image.name) {
                faults.add(
                    &IMAGES,
                    image.name.span,
                    WebhookErrorKind::UnmappedImage(ImageVersionName {
                        image: *image.name,
                        version: "",
                    }),
                );
                continue;
            }
            for version in image.versions.iter() {
                let mapped = mapped.unwrap_or_else(|| self.mapping.no_image());
                let core = CoreVersion {
                    image,
                    version,
                    mapped,
                };
                let in_parent = self.parent_has(core.of());
                compare(&ChildVersion { core, in_parent }, faults);
            }
        }
    }

    /// Reports `providerConfig` entries that already exist in the parent (step 5) or are missing
    /// from the child's images (steps 6 and 7). Calls `compare` for each entry whose image the
    /// child lists, passing whether it also lists the version.
    pub fn entries(
        &self,
        faults: &mut WebhookErrors<'t>,
        mut compare: impl FnMut(mapping::MappedVersion<'_, 't>, bool, &mut WebhookErrors<'t>),
    ) {
        for (index, image) in self.mapping.config.images.iter().enumerate() {
            let path = IMAGES.index(index);
            let versions = path.field("versions");
            for (index, version) in image.versions.iter().enumerate() {
                let version_id = ImageVersionName {
                    image: *image.name,
                    version: *version.version,
                };
                if self.parent_has(version_id) {
                    faults.add(
                        &versions.index(index),
                        version.version.span,
                        WebhookErrorKind::InParent(version_id),
                    );
                }
            }
            if !self.own_images.contains_key(*image.name) {
                faults.add(
                    &path,
                    image.name.span,
                    WebhookErrorKind::ImageNotInChild(ImageVersionName {
                        image: *image.name,
                        version: "",
                    }),
                );
                continue;
            }
            for (index, version) in image.versions.iter().enumerate() {
                let entry = mapping::MappedVersion { image, version };
                let named = self.own(entry.of()).is_some();
                if !named {
                    faults.add(
                        &versions.index(index),
                        version.version.span,
                        WebhookErrorKind::VersionNotInChild(entry.of()),
                    );
                }
                compare(entry, named, faults);
            }
        }
    }

    /// Reports provider flavors that the child's version does not declare. Regions are ignored.
    pub fn excess_flavors(
        &self,
        version_id: ImageVersionName<'t>,
        core: &[ListedFlavor<'t>],
        provider: &[ProviderFlavor<'t>],
        faults: &mut WebhookErrors<'t>,
    ) {
        let rows: BTreeSet<_> = core.iter().map(|flavor| &flavor.row).collect();
        for flavor in provider {
            if !rows.contains(&self.mapping.row(flavor)) {
                let what = WebhookErrorKind::ExcessFlavor {
                    of: version_id,
                    flavor: flavor.capabilities.value.clone(),
                };
                faults.add(&IMAGES, flavor.at, what);
            }
        }
    }

    /// Reports a child flavor that is missing from `providerConfig`.
    pub fn missing_flavor(
        &self,
        version_id: ImageVersionName<'t>,
        flavor: &ListedFlavor<'t>,
        faults: &mut WebhookErrors<'t>,
    ) {
        faults.add(
            &IMAGES,
            flavor.span,
            WebhookErrorKind::UnmappedFlavor {
                of: version_id,
                flavor: flavor.capabilities.clone(),
            },
        );
    }

    /// Reports a `providerConfig` architecture that the child's version does not support.
    pub fn excess_architecture(
        &self,
        version_id: ImageVersionName<'t>,
        architecture: crate::base::model::cursor::Spanned<&'t str>,
        region: Option<&'t str>,
        faults: &mut WebhookErrors<'t>,
    ) {
        faults.add(
            &IMAGES,
            architecture.span,
            WebhookErrorKind::ExcessArchitecture {
                of: version_id,
                architecture: architecture.value,
                region,
            },
        );
    }
}

/// An empty `providerConfig`, for children that have none.
#[must_use]
pub fn no_config<'t>(at: crate::base::source::Span) -> ProviderImages<'t> {
    config::ProviderImages {
        at,
        images: crate::base::model::cursor::Spanned::new(Vec::new(), at),
        of_regions: Vec::new(),
        machine_types: Vec::new(),
    }
}

// Names from earlier releases.
#[doc(hidden)]
pub use self::NamespacedProfileConfig as Child;
