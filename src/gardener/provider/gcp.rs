//! The gcp provider, with one global image per flavor or per version and architecture
//! (`docs/gardener/providers/gcp.md`). ironcore-metal reuses everything except the schema, flavor
//! derivation and merging.

use serde_json::{Map, Value as Json};

use crate::base::model::cloudprofile::Flavor as CoreFlavor;
use crate::base::model::path::Path;
use crate::base::source::Span;
use crate::gardener::merge::{DEFAULT_ARCHITECTURE, architecture_only};
use crate::gardener::provider::checks::ProviderChecks;
use crate::gardener::provider::child::NamespacedProfileConfig;
use crate::gardener::provider::config::{
    ArchitectureAt, ImageReference, ProviderFieldNames, ProviderVersion,
};
use crate::gardener::provider::entries::{self, Architectures};
use crate::gardener::provider::fault::{MissingProviderField, WebhookErrorKind, WebhookErrors};
use crate::gardener::provider::lookup::{
    self, ArtifactLookup, EntrySelection, FlavorCandidate, LookupStrategy,
};
use crate::gardener::provider::mapping::{self, EmptyImages, ImageMapping, MappedVersion};
use crate::gardener::provider::merge::VersionMergeStrategy;
use crate::gardener::provider::part::OTHER_KIND;
use crate::gardener::provider::settings::ProviderSettings;
use crate::gardener::provider::{IMAGES, Provider, derive, schema, worker_status};

pub(crate) static PROVIDER: Provider = Provider {
    name: "gcp",
    title: "GCP",
    api_version: "gcp.provider.extensions.gardener.cloud/v1alpha1",
    config: Some(&schema::GCP_CLOUDPROFILECONFIG),
    others: &[
        ("WorkerConfig", &schema::GCP_WORKERCONFIG),
        ("WorkerStatus", &worker_status::GCP),
        ("InfrastructureConfig", &OTHER_KIND),
        ("InfrastructureStatus", &OTHER_KIND),
        ("ControlPlaneConfig", &OTHER_KIND),
    ],
    tolerates_missing_header: false,
    fields: FIELDS,
    adjust: None,
    checks: ProviderChecks::WEBHOOK,
    validate,
    validate_child: Some(validate_child),
    convert: None,
    merge: VersionMergeStrategy::Appended,
    finish_version: Some(defaulted_architecture),
    finish: None,
    derive: Some(flavors),
    shoots: None,
    accelerates: None,
    settings: ProviderSettings::NONE,
    lookup: LOOKUP,
};

pub(super) const FIELDS: ProviderFieldNames = ProviderFieldNames {
    references: &["image"],
    in_region: None,
    of_one_architecture: &["image"],
    architecture: ArchitectureAt::Version,
};

pub(super) const LOOKUP: ArtifactLookup = ArtifactLookup {
    way: LookupStrategy::Flavors,
    vocabulary: lookup::ARCHITECTURE_ONLY,
    completes_machine_types: true,
    entries: EntrySelection::Merged,
    candidates,
    direct: None,
    needs_architecture: false,
    needs_name: false,
    judges_shoots: false,
};

pub(super) fn validate<'t>(mapping: &ImageMapping<'_, 't>, faults: &mut WebhookErrors<'t>) {
    mapping::some_images(mapping.config, &IMAGES, faults);
    mapping::validate_structure(mapping.config, &IMAGES, faults, |entry, path, faults| {
        structure(mapping, entry, path, faults);
    });
    entries::compare(mapping, EmptyImages::Skipped, faults);
}

fn structure<'t>(
    mapping: &ImageMapping<'_, 't>,
    entry: MappedVersion<'_, 't>,
    path: &Path<'_>,
    faults: &mut WebhookErrors<'t>,
) {
    let version = entry.version;
    let (image, flavors) = (path.field("image"), path.field("capabilityFlavors"));
    if !mapping.has_vocabulary() {
        if !version.flavors.is_empty() {
            faults.add(
                &flavors,
                version.flavors.span,
                WebhookErrorKind::FlavorsWithoutVocabulary(entry.of()),
            );
        }
        if !version.has_reference() {
            faults.add(
                &image,
                empty(&version.references, version.at),
                WebhookErrorKind::Missing(MissingProviderField::Reference("image")),
            );
        }
        return entries::known_architecture(version, path, faults);
    }
    match (version.flavors.is_empty(), version.has_reference()) {
        (true, true) => entries::known_architecture(version, path, faults),
        (true, false) => faults.add(
            &image,
            empty(&version.references, version.at),
            WebhookErrorKind::NoFormat(entry.of()),
        ),
        (false, true) => faults.add(
            &image,
            empty(&version.references, version.at),
            WebhookErrorKind::BothFormats(entry.of()),
        ),
        (false, false) => {
            for (index, flavor) in version.flavors.iter().enumerate() {
                let path = flavors.index(index);
                mapping::validate_flavor(
                    flavor,
                    mapping.vocabulary,
                    &path.field("capabilities"),
                    faults,
                );
                if !flavor.has_reference() {
                    let span = empty(&flavor.references, flavor.at);
                    faults.add(
                        &path.field("image"),
                        span,
                        WebhookErrorKind::Missing(MissingProviderField::Reference("image")),
                    );
                }
            }
            if version
                .architecture
                .is_some_and(|architecture| !architecture.is_empty())
            {
                let what = WebhookErrorKind::ArchitectureOutsideCapabilities(entry.of());
                faults.add(&path.field("architecture"), version.architecture.span, what);
            }
        }
    }
}

/// Returns the span of the image reference, falling back to the entry's span.
fn empty(references: &[ImageReference<'_>], at: Span) -> Span {
    references
        .first()
        .map_or(at, |reference| reference.value.span)
}

pub(super) fn validate_child<'t>(
    child: &NamespacedProfileConfig<'_, 't>,
    faults: &mut WebhookErrors<'t>,
) {
    let mapping = &child.mapping;
    let known = Architectures::new(child);
    mapping::validate_structure(mapping.config, &IMAGES, faults, |entry, path, faults| {
        structure(mapping, entry, path, faults);
    });
    child.versions(faults, |version, faults| {
        if version.in_parent {
            return;
        }
        let version_id = version.core.of();
        let group = entries::group(&version.core);
        if !mapping.has_vocabulary() {
            return entries::missing_listed(version, &group, faults);
        }
        match group.decisive() {
            _ if group.entries.is_empty() => return version.core.unmapped(&IMAGES, faults),
            Some(entry) => child.excess_flavors(
                version_id,
                &mapping.core_flavors(version.core.version),
                &entry.flavors,
                faults,
            ),
            None => group
                .entries
                .iter()
                .for_each(|entry| known.excess(child, version_id, entry, faults)),
        }
        entries::missing(child, version, &group, faults);
    });
    child.entries(faults, |entry, named, faults| {
        let legacy_format = entry.version.flavors.is_empty() && entry.version.has_reference();
        if !mapping.has_vocabulary() || named && legacy_format {
            known.excess(child, entry.of(), entry.version, faults);
        }
    });
}

/// Uses the first entry with flavors, or derives flavors from all entries that have an image.
fn flavors<'t>(entries: &[&ProviderVersion<'t>]) -> Option<Vec<CoreFlavor<'t>>> {
    if let Some(entry) = entries::first_with_flavors(entries) {
        return Some(derive::verbatim(&entry.flavors));
    }
    Some(legacy_format(entries))
}

/// Derives one flavor per architecture from legacy entries.
pub(super) fn legacy_format<'t>(entries: &[&ProviderVersion<'t>]) -> Vec<CoreFlavor<'t>> {
    let named = entries
        .iter()
        .filter(|entry| entry.flavors.is_empty() && entry.has_reference());
    derive::one_an_architecture(named.map(|entry| entries::architecture(entry)))
}

fn candidates<'a, 't>(
    entry: &'a ProviderVersion<'t>,
    _: &str,
    out: &mut Vec<FlavorCandidate<'a, 't>>,
) {
    if entry.flavors.is_empty() && entry.has_reference() {
        out.push(lookup::legacy_format(
            entry,
            vec![architecture_only(entries::architecture(entry))],
            None,
        ));
    }
    lookup::flavors(entry, None, false, out);
}

/// Defaults the legacy architecture, as decoding does.
pub(super) fn defaulted_architecture(version: &ProviderVersion<'_>, map: &mut Map<String, Json>) {
    if version.flavors.is_empty() {
        map.entry("architecture")
            .or_insert_with(|| Json::from(DEFAULT_ARCHITECTURE));
    }
}
