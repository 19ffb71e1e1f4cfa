//! Defaults for providers without capability support, and the image validation shared by vsphere
//! and kubevirt (`docs/gardener/providers/README.md#webhooks`).

use std::collections::{BTreeMap, BTreeSet};

use crate::base::model::cloudprofile::CloudProfile;
use crate::base::model::path::Path;
use crate::base::source::Span;
use crate::gardener::provider::Provider;
use crate::gardener::provider::checks::ProviderChecks;
use crate::gardener::provider::config::{ArchitectureAt, ProviderFieldNames, ProviderImage};
use crate::gardener::provider::fault::{
    ImageVersionName, MissingProviderField, TruncatedNames, WebhookErrorKind, WebhookErrors,
};
use crate::gardener::provider::lookup::{ArtifactLookup, LookupStrategy};
use crate::gardener::provider::merge::VersionMergeStrategy;
use crate::gardener::provider::settings::ProviderSettings;

/// A base provider with no validation, NamespacedCloudProfile support or image lookup.
pub(crate) const BASE: Provider = Provider {
    name: "",
    title: "",
    api_version: "",
    config: None,
    others: &[],
    tolerates_missing_header: false,
    fields: ProviderFieldNames {
        references: &[],
        in_region: None,
        of_one_architecture: &[],
        architecture: ArchitectureAt::Nowhere,
    },
    adjust: None,
    checks: ProviderChecks::WEBHOOK,
    validate: |_, _| {},
    validate_child: None,
    convert: None,
    merge: VersionMergeStrategy::Never,
    finish_version: None,
    finish: None,
    derive: None,
    shoots: None,
    accelerates: None,
    settings: ProviderSettings::NONE,
    lookup: ArtifactLookup::plain(LookupStrategy::Elsewhere),
};

/// The versions of each image of a profile.
#[derive(Debug)]
pub(crate) struct KnownVersions<'t>(BTreeMap<&'t str, BTreeSet<&'t str>>);

impl<'t> KnownVersions<'t> {
    /// Collects the versions from `spec.machineImages`.
    #[must_use]
    pub(crate) fn new(core: &CloudProfile<'t>) -> Self {
        let mut known: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
        for image in core.machine_images.iter() {
            known
                .entry(*image.name)
                .or_default()
                .extend(image.versions.iter().map(|version| *version.version()));
        }
        Self(known)
    }

    /// Checks that each provider image exists in the profile and lists exactly the same versions,
    /// each once and with an image reference. Profile images missing from the list are not checked.
    pub(crate) fn compare(
        &self,
        images: &[ProviderImage<'t>],
        reference: &'static str,
        at: &Path<'_>,
        faults: &mut WebhookErrors<'t>,
    ) {
        for (index, image) in images.iter().enumerate() {
            self.image(image, reference, &at.index(index), faults);
        }
    }

    fn image(
        &self,
        image: &ProviderImage<'t>,
        reference: &'static str,
        path: &Path<'_>,
        faults: &mut WebhookErrors<'t>,
    ) {
        let known = self.0.get(*image.name);
        let name = path.field("name");
        if image.name.is_empty() {
            faults.add(
                &name,
                image.name.span,
                WebhookErrorKind::Missing(MissingProviderField::Name("machine image")),
            );
        } else if known.is_none() {
            faults.add(
                &name,
                image.name.span,
                WebhookErrorKind::ImageNotInProfile(ImageVersionName {
                    image: *image.name,
                    version: "",
                }),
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
        let mut seen: BTreeMap<&str, Span> = BTreeMap::new();
        for (index, entry) in image.versions.iter().enumerate() {
            let path = versions.index(index);
            let (at, version_id) = (
                path.field("version"),
                ImageVersionName {
                    image: *image.name,
                    version: *entry.version,
                },
            );
            if entry.version.is_empty() {
                faults.add(
                    &at,
                    entry.version.span,
                    WebhookErrorKind::Missing(MissingProviderField::Version),
                );
            } else if let Some(first) = seen.get(*entry.version) {
                faults.add(
                    &at,
                    entry.version.span,
                    WebhookErrorKind::Repeated {
                        value: *entry.version,
                        first: *first,
                    },
                );
            } else if known.is_some_and(|known| !known.contains(*entry.version)) {
                faults.add(
                    &at,
                    entry.version.span,
                    WebhookErrorKind::VersionNotInProfile(version_id),
                );
            }
            seen.entry(*entry.version).or_insert(entry.version.span);
            if !entry.has_reference() {
                let span = entry
                    .references
                    .first()
                    .map_or(entry.at, |reference| reference.value.span);
                faults.add(
                    &path.field(reference),
                    span,
                    WebhookErrorKind::Missing(MissingProviderField::Reference(reference)),
                );
            }
        }
        let Some(known) = known else { return };
        let missing = known.len()
            - seen
                .keys()
                .filter(|version| known.contains(*version))
                .count();
        if missing > 0 {
            // Truncate the list, because many duplicates of an image could each lack many versions.
            let versions = TruncatedNames::new(
                known
                    .iter()
                    .copied()
                    .filter(|version| !seen.contains_key(version)),
                missing,
            );
            let span = if image.name.is_empty() {
                image.at
            } else {
                image.name.span
            };
            faults.add(
                path,
                span,
                WebhookErrorKind::VersionsNotMapped {
                    image: *image.name,
                    versions,
                },
            );
        }
    }
}
