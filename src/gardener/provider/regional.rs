//! Logic shared by the providers with regional images: aws, openstack, alicloud and stackit
//! (`docs/gardener/providers/README.md#namespacedcloudprofiles`).

use std::collections::{BTreeMap, BTreeSet};

use crate::base::model::cloudprofile::{Capabilities, Flavor as CoreFlavor};
use crate::base::model::cursor::Spanned;
use crate::base::model::path::Path;
use crate::base::source::Span;
use crate::gardener::capability::CapabilityRow;
use crate::gardener::merge::architecture_only;
use crate::gardener::provider::child::{ChildVersion, NamespacedProfileConfig};
use crate::gardener::provider::config::{ProviderVersion, RegionMapping};
use crate::gardener::provider::fault::{
    ImageVersionName, MissingProviderField, TruncatedNames, WebhookErrorKind, WebhookErrors,
};
use crate::gardener::provider::lookup::{self, FlavorCandidate};
use crate::gardener::provider::mapping::{
    self, CoreVersion, ImageMapping, InRegion, ListedFlavor, MappedVersion,
};
use crate::gardener::provider::{IMAGES, derive};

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
    /// Validates the structure of a `providerConfig` version entry.
    pub(crate) fn structure<'t>(
        &self,
        mapping: &ImageMapping<'_, 't>,
        entry: MappedVersion<'_, 't>,
        path: &Path<'_>,
        faults: &mut WebhookErrors<'t>,
    ) {
        let version = entry.version;
        let (regions, flavors) = (path.field("regions"), path.field("capabilityFlavors"));
        if !mapping.has_vocabulary() || version.flavors.is_empty() {
            self.regions(
                &version.regions,
                InRegion::Known,
                entry.of(),
                &regions,
                faults,
            );
            if !version.flavors.is_empty() {
                faults.add(
                    &flavors,
                    version.flavors.span,
                    WebhookErrorKind::FlavorsWithoutVocabulary(entry.of()),
                );
            }
            return;
        }
        if !version.regions.is_empty() {
            let path = self
                .both_formats_at
                .map_or(*path, |field| path.field(field));
            faults.add(
                &path,
                version.regions.span,
                WebhookErrorKind::BothFormats(entry.of()),
            );
            return;
        }
        for (index, flavor) in version.flavors.iter().enumerate() {
            let path = flavors.index(index);
            mapping::validate_flavor(
                flavor,
                mapping.vocabulary,
                &path.field("capabilities"),
                faults,
            );
            self.regions(
                &flavor.regions,
                InRegion::Forbidden,
                entry.of(),
                &path.field("regions"),
                faults,
            );
        }
    }

    fn regions<'t>(
        &self,
        regions: &Spanned<Vec<RegionMapping<'t>>>,
        architecture: InRegion,
        version_id: ImageVersionName<'t>,
        path: &Path<'_>,
        faults: &mut WebhookErrors<'t>,
    ) {
        if self.needs_regions && regions.is_empty() {
            faults.add(
                path,
                regions.span,
                WebhookErrorKind::Missing(MissingProviderField::Regions(version_id)),
            );
        }
        mapping::validate_regions(
            regions,
            self.reference,
            architecture,
            version_id,
            path,
            faults,
        );
    }

    /// Checks that a version of a profile with capabilities is mapped in `providerConfig`.
    pub(crate) fn compare<'t>(
        &self,
        mapping: &ImageMapping<'_, 't>,
        core: &CoreVersion<'_, 't>,
        path: &Path<'_>,
        faults: &mut WebhookErrors<'t>,
    ) {
        let Some(entry) = core.mapped.last(*core.version.version()) else {
            return core.unmapped(path, faults);
        };
        if entry.is_legacy_format() {
            core.flavor_architectures(
                mapping,
                |architecture| has_legacy_artifact(entry, architecture),
                self.first_architecture_only,
                path,
                faults,
            );
        } else {
            core.flavors(mapping, &entry.flavors, path, faults);
        }
    }

    /// Checks the images of a NamespacedCloudProfile.
    pub(crate) fn validate_child<'t>(
        &self,
        child: &NamespacedProfileConfig<'_, 't>,
        faults: &mut WebhookErrors<'t>,
    ) {
        let mapping = &child.mapping;
        mapping::validate_structure(mapping.config, &IMAGES, faults, |entry, path, faults| {
            self.structure(mapping, entry, path, faults);
        });
        child.versions(faults, |version, faults| {
            let Some(entry) = version.core.mapped.last(version.core.of().version) else {
                if !version.in_parent {
                    version.core.unmapped(&IMAGES, faults);
                }
                return;
            };
            if !mapping.has_vocabulary() {
                if self.compares_legacy_children {
                    legacy_architectures(version, entry, faults);
                }
            } else if entry.is_legacy_format() {
                self.architectures(child, version, entry, faults);
            } else {
                flavors_by_region(child, version, entry, faults);
            }
        });
        child.entries(faults, |_, _, _| {});
    }

    /// Reports missing and excess architectures in a legacy entry when the parent defines
    /// capabilities. Regions are ignored.
    fn architectures<'t>(
        &self,
        child: &NamespacedProfileConfig<'_, 't>,
        version: &ChildVersion<'_, 't>,
        entry: &ProviderVersion<'t>,
        faults: &mut WebhookErrors<'t>,
    ) {
        let version_id = version.core.of();
        let core = child.mapping.core_flavors(version.core.version);
        let named = |flavor: &ListedFlavor<'t>| {
            let mut architectures = child.mapping.architectures(&flavor.capabilities);
            if self.first_architecture_only {
                architectures.truncate(1);
            }
            architectures
        };
        let named: Vec<(Vec<&str>, &ListedFlavor<'t>)> =
            core.iter().map(|flavor| (named(flavor), flavor)).collect();
        for region in entry.regions.iter() {
            let architecture = region.architecture();
            if !named
                .iter()
                .any(|(architectures, _)| architectures.contains(&architecture))
            {
                child.excess_architecture(
                    version_id,
                    Spanned::new(architecture, region.at),
                    None,
                    faults,
                );
            }
        }
        for (architectures, flavor) in named {
            if architectures
                .iter()
                .any(|architecture| !has_legacy_artifact(entry, architecture))
            {
                child.missing_flavor(version_id, flavor, faults);
            }
        }
    }
}

/// Whether any legacy region mapping has the given architecture.
#[must_use]
pub(crate) fn has_legacy_artifact(entry: &ProviderVersion<'_>, architecture: &str) -> bool {
    entry
        .regions
        .iter()
        .any(|region| region.architecture() == architecture)
}

/// Derives flavors for `spec.machineImages`, or returns `None` if the entry uses neither format.
#[must_use]
pub(crate) fn derive_flavors<'t>(entry: &ProviderVersion<'t>) -> Option<Vec<CoreFlavor<'t>>> {
    if !entry.flavors.is_empty() {
        return Some(derive::verbatim(&entry.flavors));
    }
    let architecture = |region: &RegionMapping<'t>| Spanned::new(region.architecture(), region.at);
    (!entry.regions.is_empty())
        .then(|| derive::one_an_architecture(entry.regions.iter().map(architecture)))
}

/// Derives flavors from the last entry that uses either format.
#[must_use]
pub(crate) fn last_derived<'t>(entries: &[&ProviderVersion<'t>]) -> Option<Vec<CoreFlavor<'t>>> {
    entries.iter().rev().find_map(|entry| derive_flavors(entry))
}

/// The candidates of an entry for a region.
pub(crate) fn candidates<'a, 't>(
    entry: &'a ProviderVersion<'t>,
    region: &str,
    out: &mut Vec<FlavorCandidate<'a, 't>>,
) {
    if !entry.flavors.is_empty() {
        return lookup::flavors(entry, Some(region), false, out);
    }
    for (architecture, mapping) in lookup::by_architecture(entry, region) {
        let capabilities = vec![architecture_only(Spanned::new(architecture, mapping.at))];
        out.push(lookup::legacy_format(entry, capabilities, Some(mapping)));
    }
}

/// Checks that every flavor is mapped in all regions that any flavor covers. Applies when the
/// parent defines capabilities.
fn flavors_by_region<'t>(
    child: &NamespacedProfileConfig<'_, 't>,
    version: &ChildVersion<'_, 't>,
    entry: &ProviderVersion<'t>,
    faults: &mut WebhookErrors<'t>,
) {
    let version_id = version.core.of();
    let core = child.mapping.core_flavors(version.core.version);
    child.excess_flavors(version_id, &core, &entry.flavors, faults);
    let mut rows: BTreeMap<CapabilityRow<'t>, BTreeSet<&'t str>> = BTreeMap::new();
    for flavor in entry.flavors.iter() {
        rows.entry(child.mapping.row(flavor))
            .or_default()
            .extend(flavor.regions.iter().map(|region| *region.name));
    }
    let regions: BTreeSet<&'t str> = rows.values().flatten().copied().collect();
    for flavor in &core {
        match rows.get(&flavor.row) {
            None => child.missing_flavor(version_id, flavor, faults),
            Some(has) => {
                missing_regions(
                    version_id,
                    flavor.span,
                    &flavor.capabilities,
                    &regions,
                    has,
                    faults,
                );
            }
        }
    }
}

/// Reports a flavor's unmapped regions. The list is truncated, because the total could grow as
/// flavors times regions.
fn missing_regions<'t>(
    version_id: ImageVersionName<'t>,
    at: Span,
    flavor: &Capabilities<'t>,
    all: &BTreeSet<&'t str>,
    has: &BTreeSet<&'t str>,
    faults: &mut WebhookErrors<'t>,
) {
    if has.len() < all.len() {
        let lacks = all.iter().filter(|region| !has.contains(*region)).copied();
        let regions = TruncatedNames::new(lacks, all.len() - has.len());
        faults.add(
            &IMAGES,
            at,
            WebhookErrorKind::UnmappedRegion {
                of: version_id,
                regions,
                flavor: flavor.clone(),
            },
        );
    }
}

/// Compares architectures when the parent is a legacy profile.
fn legacy_architectures<'t>(
    version: &ChildVersion<'_, 't>,
    entry: &ProviderVersion<'t>,
    faults: &mut WebhookErrors<'t>,
) {
    let version_id = version.core.of();
    let listed = &version.core.version.architectures;
    let regions: BTreeSet<&'t str> = entry.regions.iter().map(|region| *region.name).collect();
    let mut has: BTreeMap<&'t str, BTreeSet<&'t str>> = BTreeMap::new();
    for region in entry.regions.iter() {
        let architecture = region.architecture();
        has.entry(architecture).or_default().insert(*region.name);
        if !listed.iter().any(|value| value.value == architecture) {
            faults.add(
                &IMAGES,
                region.at,
                WebhookErrorKind::ExcessArchitecture {
                    of: version_id,
                    architecture,
                    region: Some(*region.name),
                },
            );
        }
    }
    let nowhere = BTreeSet::new();
    for architecture in listed.iter() {
        if regions.is_empty() {
            faults.add(
                &IMAGES,
                architecture.span,
                WebhookErrorKind::UnmappedArchitecture {
                    of: version_id,
                    architecture: architecture.value,
                },
            );
        }
        let has = has.get(architecture.value).unwrap_or(&nowhere);
        missing_regions(
            version_id,
            architecture.span,
            &vec![architecture_only(*architecture)],
            &regions,
            has,
            faults,
        );
    }
}
