//! The gcp provider, with one global image per flavor or per version and architecture
//! (`docs/gardener/providers/gcp.md`). ironcore-metal reuses everything except the schema, flavor
//! derivation and merging.

use cpcap_base::model::cloudprofile::Flavor as CoreFlavor;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::Path;
use serde_json::{Map, Value as Json};

use crate::merge::{DEFAULT_ARCHITECTURE, architecture_only};
use crate::provider::child::NamespacedProfileConfig;
use crate::provider::config::{ArchitectureAt, ProviderFieldNames, ProviderVersion};
use crate::provider::entries::{self, ChildArchitectures, VersionEntries};
use crate::provider::fault::{WebhookErrorKind, WebhookErrors};
use crate::provider::lookup::syntax::ReferenceSyntax;
use crate::provider::lookup::{self, ArtifactLookup, FlavorCandidate};
use crate::provider::machine_names::Scheme;
use crate::provider::mapping::{self, EmptyImages, ImageMapping, MappedVersion};
use crate::provider::merge::VersionMergeStrategy;
use crate::provider::node_rules::{
    InPlaceSupport, NodeRules, NodeTrigger, TriggerField, entries_mut, reduce_config,
    reduce_data_volumes,
};
use crate::provider::part::OTHER_KIND;
use crate::provider::subnets::NetworkLayout;
use crate::provider::{IMAGES, Provider, derive, schema, worker_status};

pub(crate) static PROVIDER: Provider = Provider {
    name: schema::gcp::NAME,
    title: "GCP",
    api_version: "gcp.provider.extensions.gardener.cloud/v1alpha1",
    config: Some(&schema::gcp::CLOUD_PROFILE_CONFIG),
    others: &[
        ("WorkerConfig", &schema::gcp::WORKER_CONFIG),
        ("WorkerStatus", &worker_status::GCP),
        ("InfrastructureConfig", &OTHER_KIND),
        ("InfrastructureStatus", &OTHER_KIND),
        ("ControlPlaneConfig", &OTHER_KIND),
    ],
    fields: FIELDS,
    validate,
    validate_child: Some(validate_child),
    merge: VersionMergeStrategy::Appended,
    finish_version: Some(default_architecture),
    derive: Some(derive_flavors),
    lookup: LOOKUP,
    reference_syntax: |_| ReferenceSyntax::GcpImage,
    naming: Some(Scheme::Gcp),
    network: Some(NetworkLayout {
        network: &["vpc.name"],
        is_named: true,
        is_global: true,
        workers: &["workers", "worker"],
        others: &["internal"],
        ..NetworkLayout::VPC
    }),
    nodes: NodeRules {
        in_place: InPlaceSupport::Supported,
        triggers: Some(&[
            NodeTrigger::new(TriggerField::Pool("dataVolumes"), |volumes| {
                reduce_data_volumes(volumes, &["name", "size", "type"], true)
            }),
            NodeTrigger::for_json_config(35),
            NodeTrigger::for_config_values(35, reduce_worker_config),
        ]),
        uses_fault_domains: false,
    },
    ..Provider::BASE
};

pub(super) const FIELDS: ProviderFieldNames = ProviderFieldNames {
    references: &["image"],
    in_region: None,
    of_one_architecture: &["image"],
    architecture: ArchitectureAt::Version,
};

pub(super) const LOOKUP: ArtifactLookup = ArtifactLookup::by_flavor(add_candidates);

pub(super) fn validate<'t>(mapping: &ImageMapping<'_, 't>, errors: &mut WebhookErrors<'t>) {
    mapping::require_images(mapping.config, &IMAGES, errors);
    mapping::validate_structure(mapping.config, &IMAGES, errors, |entry, path, errors| {
        validate_entry(mapping, entry, path, errors);
    });
    entries::compare_images(mapping, EmptyImages::Skipped, errors);
}

fn validate_entry<'t>(
    mapping: &ImageMapping<'_, 't>,
    entry: MappedVersion<'_, 't>,
    path: &Path<'_>,
    errors: &mut WebhookErrors<'t>,
) {
    let version = entry.version;
    let image_path = path.field("image");
    let image = version.first_reference();
    if !mapping.has_vocabulary() {
        entry.forbid_flavors(path, errors);
        mapping::require_reference(image, "image", path, errors);
        return entries::validate_architecture(version, path, errors);
    }
    match (version.flavors.is_empty(), version.has_reference()) {
        (true, true) => entries::validate_architecture(version, path, errors),
        (true, false) => {
            errors.add(&image_path, image.span, WebhookErrorKind::NoFormat(entry.of()));
        }
        (false, true) => {
            errors.add(&image_path, image.span, WebhookErrorKind::BothFormats(entry.of()));
        }
        (false, false) => {
            mapping.validate_flavors(version, path, errors, |flavor, path, errors| {
                let image = flavor.references.first();
                let image = image.map_or(Spanned::new("", flavor.at), |image| image.value);
                mapping::require_reference(image, "image", path, errors);
            });
            if version.architecture.is_some_and(|name| !name.is_empty()) {
                let kind = WebhookErrorKind::ArchitectureOutsideCapabilities(entry.of());
                errors.add(&path.field("architecture"), version.architecture.span, kind);
            }
        }
    }
}

pub(super) fn validate_child<'t>(
    child: &NamespacedProfileConfig<'_, 't>,
    errors: &mut WebhookErrors<'t>,
) {
    let mapping = &child.mapping;
    let architectures = ChildArchitectures::new(child);
    mapping::validate_structure(mapping.config, &IMAGES, errors, |entry, path, errors| {
        validate_entry(mapping, entry, path, errors);
    });
    child.versions(errors, |version, errors| {
        if version.in_parent {
            return;
        }
        let version_id = version.core.of();
        let group = VersionEntries::new(&version.core);
        if !mapping.has_vocabulary() {
            return group.require_architectures(&IMAGES, errors);
        }
        if group.entries.is_empty() {
            return version.core.unmapped(&IMAGES, errors);
        }
        if let Some(entry) = entries::first_with_flavors(&group.entries) {
            let listed = mapping.core_flavors(version.core.version);
            child.excess_flavors(version_id, &listed, &entry.flavors, errors);
        } else {
            for entry in &group.entries {
                architectures.forbid_excess(child, version_id, entry, errors);
            }
        }
        group.require_flavors(child, errors);
    });
    child.entries(errors, |entry, is_listed, errors| {
        let is_legacy = entry.version.flavors.is_empty() && entry.version.has_reference();
        if !mapping.has_vocabulary() || is_listed && is_legacy {
            architectures.forbid_excess(child, entry.of(), entry.version, errors);
        }
    });
}

/// Uses the first entry with flavors, or derives flavors from all entries that have an image.
fn derive_flavors<'t>(entries: &[&ProviderVersion<'t>]) -> Option<Vec<CoreFlavor<'t>>> {
    if let Some(entry) = entries::first_with_flavors(entries) {
        return Some(derive::copy_flavors(&entry.flavors));
    }
    Some(derive_legacy_flavors(entries))
}

/// Derives one flavor per architecture from legacy entries.
pub(super) fn derive_legacy_flavors<'t>(entries: &[&ProviderVersion<'t>]) -> Vec<CoreFlavor<'t>> {
    let legacy_entries =
        entries.iter().filter(|entry| entry.flavors.is_empty() && entry.has_reference());
    derive::flavors_per_architecture(legacy_entries.map(|entry| entry.spanned_architecture()))
}

fn add_candidates<'a, 't>(
    entry: &'a ProviderVersion<'t>,
    _: &str,
    candidates: &mut Vec<FlavorCandidate<'a, 't>>,
) {
    if entry.flavors.is_empty() && entry.has_reference() {
        let capabilities = vec![architecture_only(entry.spanned_architecture())];
        candidates.push(lookup::legacy_format(entry, capabilities, None));
    }
    lookup::flavors(entry, None, false, candidates);
}

/// Defaults the legacy architecture, as decoding does.
pub(super) fn default_architecture(version: &ProviderVersion<'_>, map: &mut Map<String, Json>) {
    if version.flavors.is_empty() {
        map.entry("architecture").or_insert_with(|| Json::from(DEFAULT_ARCHITECTURE));
    }
}

fn reduce_worker_config(config: Cursor<'_>) -> Json {
    reduce_config(config, &["volume", "bootVolume"], |value| {
        for volume in entries_mut(value, "dataVolumes") {
            volume.remove("storagePool");
        }
    })
}
