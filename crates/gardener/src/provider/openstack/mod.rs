//! The openstack provider, with regional image IDs or a global image name per architecture or
//! flavor (`docs/gardener/providers/openstack.md`). `constraints` and `settings` validate the other
//! profile fields, and `shoots` validates Shoots. stackit reuses everything except `shoots`.

mod constraints;
pub(super) mod floating_pools;
pub(super) mod lists;
mod settings;
pub(crate) mod shoots;

pub(crate) use constraints::is_uuid;

use std::collections::BTreeMap;

use crate::merge::{DEFAULT_ARCHITECTURE, architecture_only};
use crate::provider::child::NamespacedProfileConfig;
use crate::provider::config::{ArchitectureAt, ProviderFieldNames, ProviderVersion};
use crate::provider::fault::{WebhookErrorKind, WebhookErrors};
use crate::provider::lookup::syntax::ReferenceSyntax;
use crate::provider::lookup::{self, ArtifactLookup, FlavorCandidate};
use crate::provider::mapping::{self, CoreVersion, ImageMapping};
use crate::provider::merge::VersionMergeStrategy;
use crate::provider::node_rules::{InPlaceSupport, NodeRules, NodeTrigger, to_json};
use crate::provider::part::OTHER_KIND;
use crate::provider::regional::{self, RegionalProvider};
use crate::provider::settings::{OfRegions, ProviderSettings};
use crate::provider::subnets::NetworkLayout;
use crate::provider::{PROVIDER_CONFIG, Provider, schema, worker_status};
use cpcap_base::finding::Severity;
use cpcap_base::model::canonical;
use cpcap_base::model::cloudprofile::Flavor as CoreFlavor;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::Path;
use cpcap_base::model::schema::Type;
use serde_json::Value as Json;
use serde_json::json;
use settings::locate_keystone;

pub(crate) use constraints::validate_pools;
pub(crate) use settings::validate_settings;

/// The settings shared with stackit.
pub(crate) const SETTINGS: ProviderSettings = ProviderSettings {
    of_regions: &[],
    patterns: Some(&["constraints", "floatingPools"]),
    in_text: locate_keystone,
};

pub(crate) static PROVIDER: Provider = Provider {
    name: schema::openstack::NAME,
    title: "OpenStack",
    api_version: "openstack.provider.extensions.gardener.cloud/v1alpha1",
    config: Some(&schema::openstack::CLOUD_PROFILE_CONFIG),
    others: &[
        ("WorkerConfig", &schema::openstack::WORKER_CONFIG),
        ("WorkerStatus", &worker_status::OPENSTACK),
        ("InfrastructureConfig", &OTHER_KIND),
        ("InfrastructureStatus", &OTHER_KIND),
        ("ControlPlaneConfig", &OTHER_KIND),
    ],
    fields: FIELDS,
    validate,
    validate_child: Some(|child, errors| {
        allow_only_images(child, &schema::openstack::CLOUD_PROFILE_CONFIG, &[], errors);
        REGIONAL.validate_child(child, errors);
    }),
    merge: VersionMergeStrategy::ByVersion,
    derive: Some(derive_flavors),
    shoots: Some(shoots::validate_shoot),
    settings: ProviderSettings {
        of_regions: &[OfRegions {
            name: "keystoneURLs",
            otherwise: Some("keystoneURL"),
            lack: "the extension needs a Keystone URL to create Shoots there",
            severity: Severity::Warning,
        }],
        ..SETTINGS
    },
    lookup: ArtifactLookup::by_flavor(add_candidates),
    reference_syntax: find_reference_syntax,
    lists: &[
        lists::FLOATING_POOLS,
        lists::LOAD_BALANCER_PROVIDERS,
        lists::SERVER_GROUP_POLICIES,
        lists::KEYSTONE,
        lists::STORAGE_CLASSES,
    ],
    network: Some(NetworkLayout {
        noun: "network",
        network: &["id"],
        workers: &["workers", "worker"],
        ..NetworkLayout::VPC
    }),
    nodes: NodeRules {
        in_place: InPlaceSupport::Supported,
        triggers: Some(&[NodeTrigger::for_config_values(0, reduce_worker_config)]),
        uses_fault_domains: false,
    },
    ..Provider::BASE
};

pub(crate) const FIELDS: ProviderFieldNames = ProviderFieldNames {
    references: &["image"],
    in_region: Some("id"),
    of_one_architecture: &["id"],
    architecture: ArchitectureAt::Region,
};

/// Both region mappings and the global image name are optional.
pub(crate) static REGIONAL: RegionalProvider = RegionalProvider {
    reference: "id",
    needs_regions: false,
    both_formats_at: None,
    first_architecture_only: true,
    compares_legacy_children: true,
};

fn validate<'t>(mapping: &ImageMapping<'_, 't>, errors: &mut WebhookErrors<'t>) {
    if let Some(config) = mapping.part {
        constraints::validate(config, errors);
        settings::require_keystone(config, errors);
        validate_settings(config, errors);
    }
    validate_images(mapping, errors);
}

/// Validates the provider images and checks that the profile's images are mapped.
pub(crate) fn validate_images<'t>(mapping: &ImageMapping<'_, 't>, errors: &mut WebhookErrors<'t>) {
    REGIONAL.validate(mapping, errors, compare_legacy);
}

fn compare_legacy<'t>(core: &CoreVersion<'_, 't>, path: &Path<'_>, errors: &mut WebhookErrors<'t>) {
    for architecture in core.version.architectures.iter() {
        mapping::validate_architecture(*architecture, &path.field("architectures"), errors);
        let Some(entry) = core.last_entry() else {
            core.unmapped(path, errors);
            continue;
        };
        // A global image name covers every architecture.
        if !entry.regions.is_empty() && !regional::has_legacy_artifact(entry, architecture.value) {
            core.report_unmapped_architecture(*architecture, path, errors);
        }
    }
}

/// Checks that a child's `providerConfig` sets only images and the explicitly allowed fields.
pub(crate) fn allow_only_images<'t>(
    child: &NamespacedProfileConfig<'_, 't>,
    schema_type: &'static Type,
    allowed: &'static [&'static str],
    errors: &mut WebhookErrors<'t>,
) {
    let Some(config) = child.mapping.part else {
        return;
    };
    let Some(node) = config.node() else { return };
    let is_allowed = |field: &str| {
        ["apiVersion", "kind", "machineImages"].contains(&field) || allowed.contains(&field)
    };
    let fields: Vec<&'static str> = canonical::set_fields(config.tree(), node, schema_type)
        .filter(|field| !is_allowed(field))
        .collect();
    if let Some(first) = fields.first() {
        errors.add(
            &PROVIDER_CONFIG,
            config.field(first).at(),
            WebhookErrorKind::OnlyImages { fields, allowed },
        );
    }
}

/// Derives flavors from the last entry. An entry in neither format clears the version's flavors.
pub(crate) fn derive_flavors<'t>(entries: &[&ProviderVersion<'t>]) -> Option<Vec<CoreFlavor<'t>>> {
    let entry = entries.last()?;
    Some(regional::derive_flavors(entry).unwrap_or_default())
}

/// Collects an entry's candidates for a region, including the global image name.
pub(crate) fn add_candidates<'a, 't>(
    entry: &'a ProviderVersion<'t>,
    region: &str,
    candidates: &mut Vec<FlavorCandidate<'a, 't>>,
) {
    if !entry.flavors.is_empty() {
        return lookup::flavors(entry, Some(region), true, candidates);
    }
    let mut architectures = BTreeMap::new();
    for mapping in entry.regions.iter() {
        architectures.entry(mapping.architecture()).or_insert(mapping.at);
    }
    if entry.regions.is_empty() {
        architectures.insert(DEFAULT_ARCHITECTURE, entry.at);
    }
    let in_region = lookup::by_architecture(entry, region);
    for (architecture, span) in architectures {
        let mapping = in_region.get(architecture).copied();
        if mapping.is_some() || entry.has_reference() {
            let capabilities = vec![architecture_only(Spanned::new(architecture, span))];
            candidates.push(lookup::legacy_format(entry, capabilities, mapping));
        }
    }
}

fn reduce_worker_config(config: Cursor<'_>) -> Json {
    let groups = config.field("additionalSecurityGroups");
    let mut groups = groups.list(|group| *group.string()).value;
    groups.sort_unstable();
    let labels = config.field("machineLabels").list(|label| label).value;
    let mut labels: Vec<_> = labels
        .into_iter()
        .filter(|label| *label.field("triggerRollingOnUpdate").boolean() == Some(true))
        .map(|label| ["name", "value"].map(|name| *label.field(name).string()))
        .collect();
    labels.sort_unstable();
    json!({
        "serverGroup": {"policy": to_json(config.field("serverGroup").field("policy"))},
        "additionalSecurityGroups": groups,
        "machineLabels": labels,
    })
}

pub(super) fn find_reference_syntax(field: &str) -> ReferenceSyntax {
    if field == "id" { ReferenceSyntax::Uuid } else { ReferenceSyntax::Name }
}
