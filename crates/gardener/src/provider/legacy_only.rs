//! The image validation shared by vsphere and kubevirt, which do not support capabilities
//! (`docs/gardener/providers/README.md#webhooks`).

use std::collections::{BTreeMap, BTreeSet};

use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::path::Path;
use cpcap_base::source::Span;

use crate::provider::config::ProviderImage;
use crate::provider::fault::{
    ImageVersionName, MissingProviderField, TruncatedNames, WebhookErrorKind, WebhookErrors,
};
use crate::provider::mapping::{self, MappedVersion, group_versions_by_image};

/// The versions of each image of a profile.
#[derive(Debug)]
pub(crate) struct KnownVersions<'t>(BTreeMap<&'t str, BTreeSet<&'t str>>);

impl<'t> KnownVersions<'t> {
    /// Collects the versions from `spec.machineImages`.
    pub(crate) fn new(core: &CloudProfile<'t>) -> Self {
        Self(group_versions_by_image(core))
    }

    /// Checks that each provider image exists in the profile and lists exactly the same versions,
    /// each once and with an image reference. Profile images missing from the list are not checked.
    pub(crate) fn validate_images(
        &self,
        images: &[ProviderImage<'t>],
        reference: &'static str,
        path: &Path<'_>,
        errors: &mut WebhookErrors<'t>,
    ) {
        for (index, image) in images.iter().enumerate() {
            self.validate_image(image, reference, &path.index(index), errors);
        }
    }

    fn validate_image(
        &self,
        image: &ProviderImage<'t>,
        reference: &'static str,
        path: &Path<'_>,
        errors: &mut WebhookErrors<'t>,
    ) {
        let listed = self.0.get(*image.name);
        errors.require_name(path, image.name, "machine image");
        if !image.name.is_empty() && listed.is_none() {
            let image_id = ImageVersionName::for_image(*image.name);
            let kind = WebhookErrorKind::ImageNotInProfile(image_id);
            errors.add(&path.field("name"), image.name.span, kind);
        }
        let versions_path = path.field("versions");
        mapping::require_versions(image, &versions_path, errors);
        let mut seen: BTreeMap<&str, Span> = BTreeMap::new();
        for (index, version) in image.versions.iter().enumerate() {
            let path = versions_path.index(index);
            let name_path = path.field("version");
            let name = version.version;
            if name.is_empty() {
                errors.add_missing(&name_path, name.span, MissingProviderField::Version);
                seen.insert("", name.span);
            } else if errors.require_unique(&name_path, name, *name, &mut seen)
                && listed.is_some_and(|listed| !listed.contains(*name))
            {
                let version_id = MappedVersion { image, version }.of();
                let kind = WebhookErrorKind::VersionNotInProfile(version_id);
                errors.add(&name_path, name.span, kind);
            }
            mapping::require_reference(version.first_reference(), reference, &path, errors);
        }
        let Some(listed) = listed else { return };
        let mapped = seen.keys().filter(|version| listed.contains(*version));
        let missing = listed.len() - mapped.count();
        if missing > 0 {
            let unmapped = listed.iter().filter(|version| !seen.contains_key(*version));
            // Truncate the list, because many duplicates of an image could each lack many versions.
            let kind = WebhookErrorKind::VersionsNotMapped {
                image: *image.name,
                versions: TruncatedNames::new(unmapped.copied(), missing),
            };
            let span = if image.name.is_empty() { image.at } else { image.name.span };
            errors.add(path, span, kind);
        }
    }
}
