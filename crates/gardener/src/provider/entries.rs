//! Image mapping checks for azure, gcp and the ironcore providers, whose legacy format has one
//! entry per version and architecture (`docs/gardener/providers/azure.md` and
//! `docs/gardener/providers/gcp.md`).

use std::collections::{BTreeSet, HashSet};

use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::Path;

use crate::provider::child::NamespacedProfileConfig;
use crate::provider::config::ProviderVersion;
use crate::provider::fault::{ImageVersionName, WebhookErrors};
use crate::provider::mapping::{self, CoreVersion, EmptyImages, ImageMapping};
use crate::provider::{CORE_IMAGES, IMAGES};

/// A profile version and all its `providerConfig` entries.
pub(super) struct VersionEntries<'a, 't> {
    core: &'a CoreVersion<'a, 't>,
    /// The entries in source order.
    pub entries: Vec<&'a ProviderVersion<'t>>,
    /// The legacy architectures of the entries.
    architectures: BTreeSet<&'t str>,
}

impl<'a, 't> VersionEntries<'a, 't> {
    pub(super) fn new(core: &'a CoreVersion<'a, 't>) -> Self {
        let entries: Vec<_> = core.mapped.entries(*core.version.version()).collect();
        let architectures = entries.iter().map(|entry| entry.architecture()).collect();
        Self { core, entries, architectures }
    }

    /// Checks that each of the version's legacy `architectures` has an entry.
    pub(super) fn require_architectures(&self, path: &Path<'_>, errors: &mut WebhookErrors<'t>) {
        for architecture in self.core.version.architectures.iter() {
            self.require_architecture(*architecture, path, errors);
        }
    }

    /// Checks that each flavor of a child's version has an equal provider flavor, or an entry for
    /// each of its architectures (parent with capabilities).
    pub(super) fn require_flavors(
        &self,
        child: &NamespacedProfileConfig<'_, 't>,
        errors: &mut WebhookErrors<'t>,
    ) {
        let mapping = &child.mapping;
        let flavors = mapping.core_flavors(self.core.version);
        if let Some(entry) = first_with_flavors(&self.entries) {
            let rows = entry.flavors.iter().map(|flavor| mapping.row(flavor));
            let rows: HashSet<_> = rows.collect();
            for flavor in flavors.iter().filter(|flavor| !rows.contains(&flavor.row)) {
                child.missing_flavor(self.core.of(), flavor, errors);
            }
            return;
        }
        for flavor in flavors {
            for architecture in mapping.architectures(&flavor.capabilities) {
                self.require_architecture(Spanned::new(architecture, flavor.span), &IMAGES, errors);
            }
        }
    }

    /// Reports an unmapped architecture, or an unmapped version if it has no entries at all.
    fn require_architecture(
        &self,
        architecture: Spanned<&'t str>,
        path: &Path<'_>,
        errors: &mut WebhookErrors<'t>,
    ) {
        if self.entries.is_empty() {
            self.core.unmapped(path, errors);
        } else if !self.architectures.contains(*architecture) {
            self.core.report_unmapped_architecture(architecture, path, errors);
        }
    }
}

/// Returns the first entry with flavors, which takes precedence over all others.
pub(super) fn first_with_flavors<'a, 't>(
    entries: &[&'a ProviderVersion<'t>],
) -> Option<&'a ProviderVersion<'t>> {
    let mut entries = entries.iter().copied();
    entries.find(|entry| !entry.flavors.is_empty())
}

/// Checks that the legacy entry at `path` has a supported architecture.
pub(super) fn validate_architecture<'t>(
    entry: &ProviderVersion<'t>,
    path: &Path<'_>,
    errors: &mut WebhookErrors<'t>,
) {
    let architecture = entry.spanned_architecture();
    mapping::validate_architecture(architecture, &path.field("architecture"), errors);
}

/// Checks that the profile's images are mapped in `providerConfig`.
pub(super) fn compare_images<'t>(
    mapping: &ImageMapping<'_, 't>,
    empty_images: EmptyImages,
    errors: &mut WebhookErrors<'t>,
) {
    mapping::compare_images(mapping, &CORE_IMAGES, empty_images, errors, |core, path, errors| {
        let group = VersionEntries::new(core);
        if !mapping.has_vocabulary() {
            let list_path = path.field("architectures");
            for architecture in core.version.architectures.iter() {
                mapping::validate_architecture(*architecture, &list_path, errors);
                group.require_architecture(*architecture, path, errors);
            }
        } else if group.entries.is_empty() {
            core.unmapped(path, errors);
        } else if let Some(entry) = first_with_flavors(&group.entries) {
            core.flavors(mapping, &entry.flavors, path, errors);
        } else {
            let is_mapped = |architecture: &str| group.architectures.contains(architecture);
            core.flavor_architectures(mapping, is_mapped, false, path, errors);
        }
    });
}

/// The (image, version) keys of a child with each of their architectures, taken from the flavors if
/// the parent defines capabilities and from the legacy list otherwise.
pub(super) struct ChildArchitectures<'t>(BTreeSet<((&'t str, &'t str), &'t str)>);

impl<'t> ChildArchitectures<'t> {
    pub(super) fn new(child: &NamespacedProfileConfig<'_, 't>) -> Self {
        let mapping = &child.mapping;
        let mut supported = BTreeSet::new();
        for (version_id, version) in child.own_versions() {
            let key = version_id.key();
            if mapping.has_vocabulary() {
                for flavor in mapping.core_flavors(version) {
                    let architectures = mapping.architectures(&flavor.capabilities);
                    supported.extend(architectures.into_iter().map(|name| (key, name)));
                }
            } else {
                supported.extend(version.architectures.iter().map(|name| (key, name.value)));
            }
        }
        Self(supported)
    }

    /// Reports an entry whose architecture the child's version does not support.
    pub(super) fn forbid_excess(
        &self,
        child: &NamespacedProfileConfig<'_, 't>,
        version_id: ImageVersionName<'t>,
        entry: &ProviderVersion<'t>,
        errors: &mut WebhookErrors<'t>,
    ) {
        let architecture = entry.spanned_architecture();
        if !self.0.contains(&(version_id.key(), *architecture)) {
            child.excess_architecture(version_id, architecture, None, errors);
        }
    }
}
