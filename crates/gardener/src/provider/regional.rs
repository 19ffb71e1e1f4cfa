//! Logic shared by the providers with regional images: aws, openstack, alicloud and stackit
//! (`docs/gardener/providers/README.md#namespacedcloudprofiles`).

use std::collections::{BTreeMap, BTreeSet, HashSet};

use cpcap_base::model::cloudprofile::{Capabilities, Flavor as CoreFlavor};
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::Path;

use crate::capability::CapabilityRow;
use crate::merge::architecture_only;
use crate::provider::child::{ChildVersion, NamespacedProfileConfig};
use crate::provider::config::{ProviderVersion, RegionMapping};
use crate::provider::fault::{
    ImageVersionName, MissingProviderField, TruncatedNames, WebhookErrorKind, WebhookErrors,
};
use crate::provider::lookup::{self, FlavorCandidate};
use crate::provider::mapping::{
    self, CoreVersion, EmptyImages, ImageMapping, InRegion, MappedVersion,
};
use crate::provider::{CORE_IMAGES, IMAGES, derive};

/// Provider-specific options for regional image validation.
#[derive(Debug)]
pub(crate) struct RegionalProvider {
    /// The image reference field of a region mapping.
    pub reference: &'static str,
    /// Whether a version or flavor must have regions.
    pub needs_regions: bool,
    /// The field to report when a version mixes both formats, or `None` to report the version.
    pub both_formats_at: Option<&'static str>,
    /// Whether only a flavor's first architecture is checked against a legacy entry.
    pub first_architecture_only: bool,
    /// Whether architectures are checked for children of a legacy parent.
    pub compares_legacy_children: bool,
}

impl RegionalProvider {
    /// Validates the provider images of a CloudProfile, and checks that its images are mapped.
    /// `compare_legacy` checks a version if the profile defines no capabilities.
    pub(crate) fn validate<'t>(
        &self,
        mapping: &ImageMapping<'_, 't>,
        errors: &mut WebhookErrors<'t>,
        compare_legacy: impl Fn(&CoreVersion<'_, 't>, &Path<'_>, &mut WebhookErrors<'t>),
    ) {
        mapping::require_images(mapping.config, &IMAGES, errors);
        mapping::validate_structure(mapping.config, &IMAGES, errors, |entry, path, errors| {
            self.validate_entry(mapping, entry, path, errors);
        });
        mapping::compare_images(
            mapping,
            &CORE_IMAGES,
            EmptyImages::Skipped,
            errors,
            |core, path, errors| match core.last_entry() {
                _ if !mapping.has_vocabulary() => compare_legacy(core, path, errors),
                None => core.unmapped(path, errors),
                Some(entry) if entry.is_legacy_format() => {
                    let is_mapped = |architecture: &str| has_legacy_artifact(entry, architecture);
                    let first_only = self.first_architecture_only;
                    core.flavor_architectures(mapping, is_mapped, first_only, path, errors);
                }
                Some(entry) => core.flavors(mapping, &entry.flavors, path, errors),
            },
        );
    }

    /// Validates the structure of a `providerConfig` version entry.
    fn validate_entry<'t>(
        &self,
        mapping: &ImageMapping<'_, 't>,
        entry: MappedVersion<'_, 't>,
        path: &Path<'_>,
        errors: &mut WebhookErrors<'t>,
    ) {
        let version = entry.version;
        let version_id = entry.of();
        if !mapping.has_vocabulary() || version.flavors.is_empty() {
            self.validate_regions(&version.regions, InRegion::Known, version_id, path, errors);
            entry.forbid_flavors(path, errors);
        } else if !version.regions.is_empty() {
            let path = self.both_formats_at.map_or(*path, |field| path.field(field));
            let kind = WebhookErrorKind::BothFormats(version_id);
            errors.add(&path, version.regions.span, kind);
        } else {
            mapping.validate_flavors(version, path, errors, |flavor, path, errors| {
                let regions = &flavor.regions;
                self.validate_regions(regions, InRegion::Forbidden, version_id, path, errors);
            });
        }
    }

    /// Validates the `regions` of the version or flavor at `path`.
    fn validate_regions<'t>(
        &self,
        regions: &Spanned<Vec<RegionMapping<'t>>>,
        architecture: InRegion,
        version_id: ImageVersionName<'t>,
        path: &Path<'_>,
        errors: &mut WebhookErrors<'t>,
    ) {
        let path = path.field("regions");
        let field = self.reference;
        if self.needs_regions && regions.is_empty() {
            let missing = MissingProviderField::Regions(version_id);
            errors.add_missing(&path, regions.span, missing);
        }
        mapping::validate_regions(regions, field, architecture, version_id, &path, errors);
    }

    /// Checks the images of a NamespacedCloudProfile.
    pub(crate) fn validate_child<'t>(
        &self,
        child: &NamespacedProfileConfig<'_, 't>,
        errors: &mut WebhookErrors<'t>,
    ) {
        let mapping = &child.mapping;
        mapping::validate_structure(mapping.config, &IMAGES, errors, |entry, path, errors| {
            self.validate_entry(mapping, entry, path, errors);
        });
        child.versions(errors, |version, errors| {
            let Some(entry) = version.core.last_entry() else {
                if !version.in_parent {
                    version.core.unmapped(&IMAGES, errors);
                }
                return;
            };
            if !mapping.has_vocabulary() {
                if self.compares_legacy_children {
                    compare_legacy_architectures(child, &version.core, entry, errors);
                }
            } else if entry.is_legacy_format() {
                self.compare_architectures(child, version, entry, errors);
            } else {
                compare_flavors(child, version, entry, errors);
            }
        });
        child.entries(errors, |_, _, _| {});
    }

    /// Reports missing and excess architectures in a legacy entry when the parent defines
    /// capabilities. Regions are ignored.
    fn compare_architectures<'t>(
        &self,
        child: &NamespacedProfileConfig<'_, 't>,
        version: &ChildVersion<'_, 't>,
        entry: &ProviderVersion<'t>,
        errors: &mut WebhookErrors<'t>,
    ) {
        let version_id = version.core.of();
        let mut listed = HashSet::new();
        let mut unmapped = Vec::new();
        for flavor in child.mapping.core_flavors(version.core.version) {
            let mut architectures = child.mapping.architectures(&flavor.capabilities);
            if self.first_architecture_only {
                architectures.truncate(1);
            }
            let is_unmapped = |architecture: &&str| !has_legacy_artifact(entry, architecture);
            if architectures.iter().any(is_unmapped) {
                unmapped.push(flavor);
            }
            listed.extend(architectures);
        }
        for region in entry.regions.iter() {
            let architecture = Spanned::new(region.architecture(), region.at);
            if !listed.contains(*architecture) {
                child.excess_architecture(version_id, architecture, None, errors);
            }
        }
        for flavor in &unmapped {
            child.missing_flavor(version_id, flavor, errors);
        }
    }
}

/// Whether any legacy region mapping has the given architecture.
pub(crate) fn has_legacy_artifact(entry: &ProviderVersion<'_>, architecture: &str) -> bool {
    entry.regions.iter().any(|region| region.architecture() == architecture)
}

/// Derives flavors for `spec.machineImages`, or returns `None` if the entry uses neither format.
pub(crate) fn derive_flavors<'t>(entry: &ProviderVersion<'t>) -> Option<Vec<CoreFlavor<'t>>> {
    if !entry.flavors.is_empty() {
        return Some(derive::copy_flavors(&entry.flavors));
    }
    let architecture = |region: &RegionMapping<'t>| Spanned::new(region.architecture(), region.at);
    (!entry.regions.is_empty())
        .then(|| derive::flavors_per_architecture(entry.regions.iter().map(architecture)))
}

/// Derives flavors from the last entry that uses either format.
pub(crate) fn derive_from_last<'t>(
    entries: &[&ProviderVersion<'t>],
) -> Option<Vec<CoreFlavor<'t>>> {
    entries.iter().rev().find_map(|entry| derive_flavors(entry))
}

/// The candidates of an entry for a region.
pub(crate) fn add_candidates<'a, 't>(
    entry: &'a ProviderVersion<'t>,
    region: &str,
    candidates: &mut Vec<FlavorCandidate<'a, 't>>,
) {
    if !entry.flavors.is_empty() {
        return lookup::flavors(entry, Some(region), false, candidates);
    }
    for (architecture, mapping) in lookup::by_architecture(entry, region) {
        let capabilities = vec![architecture_only(Spanned::new(architecture, mapping.at))];
        candidates.push(lookup::legacy_format(entry, capabilities, Some(mapping)));
    }
}

/// Checks that every flavor is mapped in all regions that any flavor covers. Applies when the
/// parent defines capabilities.
fn compare_flavors<'t>(
    child: &NamespacedProfileConfig<'_, 't>,
    version: &ChildVersion<'_, 't>,
    entry: &ProviderVersion<'t>,
    errors: &mut WebhookErrors<'t>,
) {
    let version_id = version.core.of();
    let core = child.mapping.core_flavors(version.core.version);
    child.excess_flavors(version_id, &core, &entry.flavors, errors);
    let mut rows: BTreeMap<CapabilityRow<'t>, BTreeSet<&'t str>> = BTreeMap::new();
    for flavor in entry.flavors.iter() {
        rows.entry(child.mapping.row(flavor))
            .or_default()
            .extend(flavor.regions.iter().map(|region| *region.name));
    }
    let regions: BTreeSet<&'t str> = rows.values().flatten().copied().collect();
    for flavor in &core {
        match rows.get(&flavor.row) {
            None => child.missing_flavor(version_id, flavor, errors),
            Some(mapped) => {
                let flavor = Spanned::new(&flavor.capabilities, flavor.span);
                require_regions(version_id, flavor, &regions, mapped, errors);
            }
        }
    }
}

/// Reports a flavor's unmapped regions. The list is truncated, because the total could grow as
/// flavors times regions.
fn require_regions<'t>(
    version_id: ImageVersionName<'t>,
    flavor: Spanned<&Capabilities<'t>>,
    required: &BTreeSet<&'t str>,
    mapped: &BTreeSet<&'t str>,
    errors: &mut WebhookErrors<'t>,
) {
    if mapped.len() < required.len() {
        let unmapped = required.difference(mapped).copied();
        let kind = WebhookErrorKind::UnmappedRegion {
            of: version_id,
            regions: TruncatedNames::new(unmapped, required.len() - mapped.len()),
            flavor: flavor.value.clone(),
        };
        errors.add(&IMAGES, flavor.span, kind);
    }
}

/// Compares architectures when the parent is a legacy profile.
fn compare_legacy_architectures<'t>(
    child: &NamespacedProfileConfig<'_, 't>,
    core: &CoreVersion<'_, 't>,
    entry: &ProviderVersion<'t>,
    errors: &mut WebhookErrors<'t>,
) {
    let listed = &core.version.architectures;
    let regions: BTreeSet<&'t str> = entry.regions.iter().map(|region| *region.name).collect();
    let mut mapped: BTreeMap<&'t str, BTreeSet<&'t str>> = BTreeMap::new();
    for region in entry.regions.iter() {
        let architecture = region.architecture();
        mapped.entry(architecture).or_default().insert(*region.name);
        if !listed.iter().any(|value| value.value == architecture) {
            let architecture = Spanned::new(architecture, region.at);
            child.excess_architecture(core.of(), architecture, Some(*region.name), errors);
        }
    }
    for architecture in listed.iter() {
        if regions.is_empty() {
            core.report_unmapped_architecture(*architecture, &IMAGES, errors);
        }
        let capabilities = vec![architecture_only(*architecture)];
        let flavor = Spanned::new(&capabilities, architecture.span);
        let mapped = mapped.entry(architecture.value).or_default();
        require_regions(core.of(), flavor, &regions, mapped, errors);
    }
}
