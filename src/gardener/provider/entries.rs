//! Image mapping checks for azure, gcp and ironcore-metal, whose legacy format has one entry per
//! version and architecture (`docs/gardener/providers/azure.md` and
//! `docs/gardener/providers/gcp.md`).

use std::collections::{BTreeMap, BTreeSet};

use crate::base::model::cursor::Spanned;
use crate::gardener::capability::CapabilityRow;
use crate::gardener::provider::child::{ChildVersion, NamespacedProfileConfig};
use crate::gardener::provider::config::ProviderVersion;
use crate::gardener::provider::fault::{ImageVersionName, WebhookErrorKind, WebhookErrors};
use crate::gardener::provider::mapping::{
    self, CoreVersion, EmptyImages, ImageMapping, MappedImage, MappedVersion,
};
use crate::gardener::provider::{CORE_IMAGES, IMAGES};

/// All `providerConfig` entries for one version.
#[derive(Debug)]
pub(crate) struct VersionEntries<'a, 't> {
    /// The entries in source order.
    pub entries: Vec<&'a ProviderVersion<'t>>,
    architectures: BTreeSet<&'t str>,
}

impl<'a, 't> VersionEntries<'a, 't> {
    #[must_use]
    pub(crate) fn new(mapped: MappedImage<'a, 't>, version: &str) -> Self {
        let entries: Vec<&'a ProviderVersion<'t>> = mapped.entries(version).collect();
        let architectures = entries.iter().map(|entry| entry.architecture()).collect();
        Self {
            entries,
            architectures,
        }
    }

    /// Returns the first entry with flavors, which takes precedence, or `None` if all are legacy
    /// entries.
    #[must_use]
    pub(crate) fn decisive(&self) -> Option<&'a ProviderVersion<'t>> {
        first_with_flavors(&self.entries)
    }

    /// Whether any entry has this legacy architecture.
    #[must_use]
    pub(crate) fn has(&self, architecture: &str) -> bool {
        self.architectures.contains(architecture)
    }
}

/// The first entry with flavors.
#[must_use]
pub(crate) fn first_with_flavors<'a, 't>(
    entries: &[&'a ProviderVersion<'t>],
) -> Option<&'a ProviderVersion<'t>> {
    entries
        .iter()
        .find(|entry| !entry.flavors.is_empty())
        .copied()
}

/// Checks that the legacy entry at `path` has a supported architecture.
pub(crate) fn known_architecture<'t>(
    entry: &ProviderVersion<'t>,
    path: &crate::base::model::path::Path<'_>,
    faults: &mut WebhookErrors<'t>,
) {
    mapping::known_architecture(architecture(entry), &path.field("architecture"), faults);
}

/// Checks that the profile's images are mapped in `providerConfig`.
pub(crate) fn compare<'t>(
    mapping: &ImageMapping<'_, 't>,
    empty_images: EmptyImages,
    faults: &mut WebhookErrors<'t>,
) {
    mapping::compare_images(
        mapping,
        &CORE_IMAGES,
        empty_images,
        faults,
        |version, path, faults| {
            let group = group(version);
            if !mapping.has_vocabulary() {
                for architecture in version.version.architectures.iter() {
                    mapping::known_architecture(
                        *architecture,
                        &path.field("architectures"),
                        faults,
                    );
                    unmapped_architecture(version, &group, *architecture, path, faults);
                }
            } else if group.entries.is_empty() {
                version.unmapped(path, faults);
            } else if let Some(entry) = group.decisive() {
                version.flavors(mapping, &entry.flavors, path, faults);
            } else {
                version.flavor_architectures(
                    mapping,
                    |architecture| group.has(architecture),
                    false,
                    path,
                    faults,
                );
            }
        },
    );
}

/// Returns the `providerConfig` entries for a profile version.
#[must_use]
pub(crate) fn group<'a, 't>(version: &CoreVersion<'a, 't>) -> VersionEntries<'a, 't> {
    VersionEntries::new(version.mapped, *version.version.version())
}

/// Checks that each architecture of a child's version has an entry (legacy parent).
pub(crate) fn missing_listed<'t>(
    version: &ChildVersion<'_, 't>,
    group: &VersionEntries<'_, 't>,
    faults: &mut WebhookErrors<'t>,
) {
    for architecture in version.core.version.architectures.iter() {
        unmapped_architecture(&version.core, group, *architecture, &IMAGES, faults);
    }
}

/// Checks that each flavor of a child's version has an equal provider flavor, or an entry for each
/// of its architectures (parent with capabilities).
pub(crate) fn missing<'t>(
    child: &NamespacedProfileConfig<'_, 't>,
    version: &ChildVersion<'_, 't>,
    group: &VersionEntries<'_, 't>,
    faults: &mut WebhookErrors<'t>,
) {
    let version_id = version.core.of();
    let rows = group.decisive().map(|entry| {
        entry
            .flavors
            .iter()
            .map(|flavor| child.mapping.row(flavor))
            .collect::<BTreeSet<CapabilityRow<'t>>>()
    });
    for flavor in child.mapping.core_flavors(version.core.version) {
        let Some(rows) = &rows else {
            for architecture in child.mapping.architectures(&flavor.capabilities) {
                unmapped_architecture(
                    &version.core,
                    group,
                    Spanned::new(architecture, flavor.span),
                    &IMAGES,
                    faults,
                );
            }
            continue;
        };
        if !rows.contains(&flavor.row) {
            child.missing_flavor(version_id, &flavor, faults);
        }
    }
}

/// Reports an unmapped architecture, or an unmapped version if it has no entries at all.
fn unmapped_architecture<'t>(
    version: &CoreVersion<'_, 't>,
    group: &VersionEntries<'_, 't>,
    architecture: Spanned<&'t str>,
    path: &crate::base::model::path::Path<'_>,
    faults: &mut WebhookErrors<'t>,
) {
    if group.entries.is_empty() {
        version.unmapped(path, faults);
    } else if !group.has(*architecture) {
        faults.add(
            path,
            architecture.span,
            WebhookErrorKind::UnmappedArchitecture {
                of: version.of(),
                architecture: *architecture,
            },
        );
    }
}

/// The architectures of each child version, taken from its flavors if the parent defines
/// capabilities and from the legacy list otherwise.
#[derive(Debug)]
pub(crate) struct Architectures<'t> {
    by_version: BTreeMap<(&'t str, &'t str), BTreeSet<&'t str>>,
}

impl<'t> Architectures<'t> {
    #[must_use]
    pub(crate) fn new(child: &NamespacedProfileConfig<'_, 't>) -> Self {
        let mapping = &child.mapping;
        let by_version = child.own_versions().map(|(version_id, version)| {
            let listed = || {
                version
                    .architectures
                    .iter()
                    .map(|value| value.value)
                    .collect()
            };
            let flavors = || {
                mapping
                    .core_flavors(version)
                    .iter()
                    .flat_map(|flavor| mapping.architectures(&flavor.capabilities))
                    .collect()
            };
            (
                (version_id.image, version_id.version),
                if mapping.has_vocabulary() {
                    flavors()
                } else {
                    listed()
                },
            )
        });
        Self {
            by_version: by_version.collect(),
        }
    }

    /// Reports an entry whose architecture the child's version does not support.
    pub(crate) fn excess(
        &self,
        child: &NamespacedProfileConfig<'_, 't>,
        version_id: ImageVersionName<'t>,
        entry: &ProviderVersion<'t>,
        faults: &mut WebhookErrors<'t>,
    ) {
        let architecture = architecture(entry);
        if !self
            .by_version
            .get(&(version_id.image, version_id.version))
            .is_some_and(|known| known.contains(*architecture))
        {
            child.excess_architecture(version_id, architecture, None, faults);
        }
    }
}

/// The versions of a child whose entries have flavors.
#[must_use]
pub(crate) fn in_flavors<'t>(
    child: &NamespacedProfileConfig<'_, 't>,
) -> BTreeSet<(&'t str, &'t str)> {
    let versions = child
        .own_versions()
        .map(|(version_id, _)| version_id)
        .filter(|version_id| {
            let mapped = child.mapping.image(version_id.image);
            mapped.is_some_and(|mapped| {
                mapped
                    .entries(version_id.version)
                    .any(|entry| !entry.flavors.is_empty())
            })
        });
    versions
        .map(|version_id| (version_id.image, version_id.version))
        .collect()
}

/// Returns an entry's (image, version) key.
#[must_use]
pub(crate) fn key<'t>(entry: &MappedVersion<'_, 't>) -> (&'t str, &'t str) {
    (entry.of().image, entry.of().version)
}

/// Returns the legacy architecture with its span.
#[must_use]
pub(crate) fn architecture<'t>(entry: &ProviderVersion<'t>) -> Spanned<&'t str> {
    Spanned::new(entry.architecture(), entry.architecture.span)
}
