//! The azure provider (`docs/gardener/providers/azure.md`). Images are global and referenced by one
//! of four fields. There is one image per flavor, or per version, architecture and networking mode.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use cpcap_base::finding::Severity;
use cpcap_base::model::cloudprofile::{
    Capabilities, Capability, CloudProfile, Flavor as CoreFlavor, MachineType,
};
use cpcap_base::model::cursor::{Cursor, Spanned};
use cpcap_base::model::path::Path;
use cpcap_base::source::Span;
use serde_json::{Map, Value as Json, json};

use crate::capability::{ARCHITECTURE, ARCHITECTURES, Vocabulary, declared_values};
use crate::merge::{architecture_flavor, architecture_only};
use crate::provider::child::NamespacedProfileConfig;
use crate::provider::config::{
    self, ArchitectureAt, ImageReference, ProviderFieldNames, ProviderImages, ProviderVersion,
};
use crate::provider::entries::{self, ChildArchitectures, VersionEntries};
use crate::provider::fault::{ValueFormat, WebhookErrorKind, WebhookErrors};
use crate::provider::lookup::syntax::ReferenceSyntax;
use crate::provider::lookup::{self, Artifact, ArtifactLookup, FlavorCandidate};
use crate::provider::machine_names::Scheme;
use crate::provider::mapping::{self, EmptyImages, ImageMapping, MappedVersion};
use crate::provider::merge::VersionMergeStrategy;
use crate::provider::node_rules::{
    InPlaceSupport, NodeRules, NodeTrigger, TriggerField, prune_empty, reduce_config,
    reduce_data_volumes, to_json,
};
use crate::provider::part::{OTHER_KIND, ProviderConfigSection};
use crate::provider::setting_lists::{NAME, REGION, SettingList, SettingQuery, UsedEntry};
use crate::provider::settings::{OfRegions, ProviderSettings};
use crate::provider::subnets::NetworkLayout;
use crate::provider::{
    IMAGES, PROVIDER_CONFIG, Provider, derive, gcp, schema, value_formats, worker_status,
};

pub static PROVIDER: Provider = Provider {
    name: schema::azure::NAME,
    title: "Azure",
    api_version: "azure.provider.extensions.gardener.cloud/v1alpha1",
    config: Some(&schema::azure::CLOUD_PROFILE_CONFIG),
    others: &[
        ("WorkerConfig", &schema::azure::WORKER_CONFIG),
        ("WorkerStatus", &worker_status::AZURE),
        ("InfrastructureConfig", &OTHER_KIND),
        ("InfrastructureStatus", &OTHER_KIND),
        ("ControlPlaneConfig", &OTHER_KIND),
    ],
    fields: ProviderFieldNames {
        references: REFERENCE_FIELDS,
        in_region: None,
        of_one_architecture: REFERENCE_FIELDS,
        architecture: ArchitectureAt::Version,
    },
    validate,
    validate_child: Some(validate_child),
    merge: VersionMergeStrategy::Appended,
    finish_version: Some(gcp::default_architecture),
    finish: Some(render_machine_types),
    derive: Some(derive_flavors),
    accelerates: Some(has_accelerated_networking),
    settings: ProviderSettings {
        of_regions: &[
            OfRegions {
                name: "countFaultDomains",
                otherwise: None,
                lack: "the extension does not know the number of fault domains, and fails for \
                    Shoots without zones",
                severity: Severity::Note,
            },
            OfRegions {
                name: "countUpdateDomains",
                otherwise: None,
                lack: "the extension does not know the number of update domains, and fails for \
                    Shoots with availability sets",
                severity: Severity::Note,
            },
        ],
        ..ProviderSettings::NONE
    },
    lookup: ArtifactLookup {
        vocabulary: &[(ARCHITECTURE, &ARCHITECTURES), (NETWORKING, &[ACCELERATED, BASIC])],
        ..ArtifactLookup::by_flavor(add_candidates)
    },
    reference_syntax: |field| {
        if field == "urn" { ReferenceSyntax::AzureUrn } else { ReferenceSyntax::AzureId }
    },
    naming: Some(Scheme::Azure),
    lists: &[
        SettingList {
            paths: &["countFaultDomains"],
            collections: &[("countFaultDomains", REGION)],
            find_used: |query| {
                find_domain_count(query, "countFaultDomains", "fault domain count for")
            },
        },
        SettingList {
            paths: &["countUpdateDomains"],
            collections: &[("countUpdateDomains", REGION)],
            find_used: |query| {
                find_domain_count(query, "countUpdateDomains", "update domain count for")
            },
        },
        SettingList {
            paths: &["machineTypes"],
            collections: &[("machineTypes", NAME)],
            find_used: find_accelerated_networking,
        },
    ],
    network: Some(NetworkLayout {
        noun: "VNet",
        network: &["vnet.name", "vnet.resourceGroup"],
        is_named: true,
        workers: &["workers"],
        zone_workers: &["cidr"],
        ..NetworkLayout::VPC
    }),
    nodes: NodeRules {
        in_place: InPlaceSupport::Supported,
        triggers: Some(&[
            NodeTrigger::new(TriggerField::Pool("dataVolumes"), |volumes| {
                reduce_data_volumes(volumes, &["size", "type"], true)
            }),
            NodeTrigger::for_json_config(35),
            NodeTrigger::for_config_values(35, reduce_worker_config),
            NodeTrigger::new(
                TriggerField::Cluster("provider.infrastructureConfig.identity"),
                reduce_identity,
            ),
        ]),
        uses_fault_domains: true,
    },
    ..Provider::BASE
};

/// The image reference fields, in the controllers' order of precedence.
const REFERENCE_FIELDS: &[&str] = &["urn", "communityGalleryImageID", "sharedGalleryImageID", "id"];
/// The fields with the fault and update domain counts per region.
const DOMAINS: [&str; 2] = ["countFaultDomains", "countUpdateDomains"];

/// The capability for accelerated networking.
pub const NETWORKING: &str = "azure-networking";
/// The capability value for accelerated network interfaces.
pub const ACCELERATED: &str = "accelerated";
/// The capability value for non-accelerated network interfaces.
pub const BASIC: &str = "basic";

fn validate<'t>(mapping: &ImageMapping<'_, 't>, errors: &mut WebhookErrors<'t>) {
    if let Some(config) = mapping.part {
        for field in DOMAINS {
            validate_domain_counts(config, field, errors);
        }
    }
    mapping::require_images(mapping.config, &IMAGES, errors);
    mapping::validate_structure(mapping.config, &IMAGES, errors, |entry, path, errors| {
        validate_entry(mapping, entry, path, errors);
    });
    if errors.is_empty() {
        entries::compare_images(mapping, EmptyImages::Compared, errors);
    }
}

fn validate_domain_counts<'t>(config: Cursor<'t>, field: &str, errors: &mut WebhookErrors<'t>) {
    let path = PROVIDER_CONFIG.field(field);
    let counts = config.field(field).list(|count| count);
    errors.require_list(&path, &counts, "domain count");
    for (index, entry) in counts.iter().enumerate() {
        let path = path.index(index);
        errors.require_string(&path, *entry, "region");
        let count = entry.field("count").integer();
        if let Some(negative) = count.filter(|count| *count < 0) {
            let kind = WebhookErrorKind::Negative(negative);
            errors.add(&path.field("count"), count.span, kind);
        }
    }
}

fn validate_entry<'t>(
    mapping: &ImageMapping<'_, 't>,
    entry: MappedVersion<'_, 't>,
    path: &Path<'_>,
    errors: &mut WebhookErrors<'t>,
) {
    let version = entry.version;
    if !mapping.has_vocabulary() {
        entry.forbid_flavors(path, errors);
        validate_references(&version.references, version.at, path, errors);
        return entries::validate_architecture(version, path, errors);
    }
    // The webhook reports errors in `image`, although there is no such field.
    if version.flavors.is_empty() {
        if version.references.is_empty() {
            let kind = WebhookErrorKind::NoFormat(entry.of());
            return errors.add(&path.field("image"), version.at, kind);
        }
        entries::validate_architecture(version, path, errors);
        return validate_references(&version.references, version.at, path, errors);
    }
    let architecture = version.architecture;
    let networking = version.accelerated_networking;
    let reference = version.references.first();
    let legacy_fields = [
        reference.map(|reference| ("image", reference.value.span)),
        architecture.map(|_| ("architecture", architecture.span)),
        networking.map(|_| ("acceleratedNetworking", networking.span)),
    ];
    for (field, span) in legacy_fields.into_iter().flatten() {
        let kind = WebhookErrorKind::BothFormats(entry.of());
        errors.add(&path.field(field), span, kind);
    }
    if legacy_fields.iter().all(Option::is_none) {
        mapping.validate_flavors(version, path, errors, |flavor, path, errors| {
            validate_references(&flavor.references, flavor.at, path, errors);
        });
    }
}

/// Validates the image reference fields of the entry or flavor at `entry_span`.
fn validate_references<'t>(
    references: &[ImageReference<'t>],
    entry_span: Span,
    path: &Path<'_>,
    errors: &mut WebhookErrors<'t>,
) {
    let count = references.len();
    if count != 1 {
        let span = references.get(1).map_or(entry_span, |second| second.value.span);
        let kind = WebhookErrorKind::NotOneReference { fields: REFERENCE_FIELDS, count };
        errors.add(path, span, kind);
    }
    for &ImageReference { field, value } in references {
        mapping::require_reference(value, field, path, errors);
        let violated_format = match field {
            _ if value.is_empty() => continue,
            "urn" if value.split(':').count() != 4 => ValueFormat::Urn,
            "communityGalleryImageID" if !is_gallery_id(&value, "CommunityGalleries") => {
                ValueFormat::CommunityGallery
            }
            "sharedGalleryImageID" if !is_gallery_id(&value, "SharedGalleries") => {
                ValueFormat::SharedGallery
            }
            _ => continue,
        };
        errors.add_malformed(&path.field(field), value, violated_format);
    }
}

/// Whether `id` is a well-formed image ID for this gallery kind, including the leading slash.
fn is_gallery_id(id: &str, kind: &str) -> bool {
    let parts: Vec<&str> = id.split('/').collect();
    parts.len() == 7 && value_formats::equals_ignoring_case(parts[1], kind)
}

fn validate_child<'t>(child: &NamespacedProfileConfig<'_, 't>, errors: &mut WebhookErrors<'t>) {
    let mapping = &child.mapping;
    if let Some(cursor) = mapping.part {
        forbid_parent_fields(cursor, errors);
    }
    validate_machine_types(child, errors);
    mapping::validate_structure(mapping.config, &IMAGES, errors, |entry, path, errors| {
        validate_entry(mapping, entry, path, errors);
    });
    child.versions(errors, |version, errors| {
        let group = VersionEntries::new(&version.core);
        if !mapping.has_vocabulary() {
            // The webhook accepts a new version of an image that exists in the parent.
            if !child.parent_has_image(version.core.of().image) {
                group.require_architectures(&IMAGES, errors);
            }
        } else if !group.entries.is_empty() {
            group.require_flavors(child, errors);
        } else if !version.in_parent {
            version.core.unmapped(&IMAGES, errors);
        }
    });
    // The check for excess flavors uses a version's last entry, whereas the check for missing
    // flavors uses the first entry with flavors.
    let with_flavors: BTreeMap<_, _> = child
        .own_versions()
        .filter_map(|(version_id, version)| {
            let mapped = mapping.image(version_id.image)?;
            let last = mapped.last(version_id.version)?;
            let mut entries = mapped.entries(version_id.version);
            (mapping.has_vocabulary() && entries.any(|entry| !entry.flavors.is_empty()))
                .then_some((version_id.key(), (version_id, version, last)))
        })
        .collect();
    let architectures = ChildArchitectures::new(child);
    child.entries(errors, |entry, is_listed, errors| {
        let is_legacy = !mapping.has_vocabulary()
            || !with_flavors.contains_key(&entry.of().key())
                && entry.version.flavors.is_empty()
                && !entry.version.references.is_empty();
        if is_listed && is_legacy {
            architectures.forbid_excess(child, entry.of(), entry.version, errors);
        }
    });
    for (version_id, version, last) in with_flavors.into_values() {
        let listed = mapping.core_flavors(version);
        child.excess_flavors(version_id, &listed, &last.flavors, errors);
    }
}

fn forbid_parent_fields<'t>(config: Cursor<'t>, errors: &mut WebhookErrors<'t>) {
    let mut forbid = |field, span| {
        let kind = WebhookErrorKind::OnlyInParent { field };
        errors.add(&PROVIDER_CONFIG.field(field), span, kind);
    };
    let cloud = config.field("cloudConfiguration");
    if cloud.is_set() {
        forbid("cloudConfiguration", cloud.at());
    }
    for field in DOMAINS {
        let counts = config.field(field).list(|_| ());
        if !counts.is_empty() {
            forbid(field, counts.span);
        }
    }
}

/// Checks that a child's `providerConfig` lists only machine types that the child defines.
fn validate_machine_types<'t>(
    child: &NamespacedProfileConfig<'_, 't>,
    errors: &mut WebhookErrors<'t>,
) {
    let [in_parent, in_child] = [child.parent, child.mapping.core]
        .map(|profile| BTreeSet::from_iter(profile.machine_types.iter().map(|entry| *entry.name)));
    let path = PROVIDER_CONFIG.field("machineTypes");
    for (index, entry) in child.mapping.config.machine_types.iter().enumerate() {
        let path = path.index(index);
        let Spanned { value: name, span } = entry.name;
        if in_parent.contains(name) {
            errors.add(&path, span, WebhookErrorKind::MachineTypeInParent(name));
        }
        if !in_child.contains(name) {
            errors.add(&path, span, WebhookErrorKind::MachineTypeNotInChild(name));
        }
    }
}

/// Renders the merged machine types.
fn render_machine_types(
    config: &mut Map<String, Json>,
    merged: &ProviderImages<'_>,
    _: &ProviderConfigSection<'_>,
) {
    let machine_type = |entry: &config::MachineType<'_>| match entry.accelerated_networking.value {
        Some(accelerated) => json!({"name": *entry.name, "acceleratedNetworking": accelerated}),
        None => json!({"name": *entry.name}),
    };
    if !merged.machine_types.is_empty() {
        config.insert(
            "machineTypes".to_owned(),
            merged.machine_types.iter().map(machine_type).collect(),
        );
    }
}

/// Whether machines of this type get accelerated networking with this image
/// (`docs/gardener/providers/azure.md#workers`).
fn has_accelerated_networking<'t>(
    core: &CloudProfile<'t>,
    config: &ProviderImages<'t>,
    machine_type: &MachineType<'t>,
    artifact: &Artifact<'t>,
) -> bool {
    let vocabulary = Vocabulary::new(&core.machine_capabilities);
    if vocabulary.is_empty() {
        let is_marked = |entry: &config::MachineType<'_>| {
            *entry.name == *machine_type.name && entry.accelerated_networking.value == Some(true)
        };
        let is_accelerated_image = declared_values(&artifact.capabilities, NETWORKING)
            .iter()
            .any(|value| value.value == ACCELERATED);
        return is_accelerated_image && config.machine_types.iter().any(is_marked);
    }
    // Accelerated networking is disabled unless the capability is defined.
    let is_accelerated = |capabilities: &Capabilities<'t>| {
        vocabulary
            .defaulted(capabilities, NETWORKING)
            .is_some_and(|values| values.iter().any(|value| value.value == ACCELERATED))
    };
    is_accelerated(&artifact.capabilities) && is_accelerated(&machine_type.capabilities)
}

/// Uses the first entry with flavors, or derives one flavor per architecture and networking mode.
fn derive_flavors<'t>(entries: &[&ProviderVersion<'t>]) -> Option<Vec<CoreFlavor<'t>>> {
    if let Some(entry) = entries::first_with_flavors(entries) {
        return Some(derive::copy_flavors(&entry.flavors));
    }
    let mut seen = HashSet::new();
    let distinct = entries
        .iter()
        .filter(|entry| !entry.references.is_empty())
        .filter(|entry| seen.insert((entry.architecture(), entry.is_accelerated())));
    // Accelerated images support every networking mode, so the capability can be omitted.
    let flavor = |entry: &&ProviderVersion<'t>| {
        let networking = (!entry.is_accelerated()).then(|| networking_capability(entry, &[BASIC]));
        let mut flavor = architecture_flavor(entry.spanned_architecture(), entry.at);
        flavor.capabilities.extend(networking);
        flavor
    };
    Some(distinct.map(flavor).collect())
}

fn add_candidates<'a, 't>(
    entry: &'a ProviderVersion<'t>,
    _: &str,
    candidates: &mut Vec<FlavorCandidate<'a, 't>>,
) {
    if !entry.flavors.is_empty() {
        return lookup::flavors(entry, None, false, candidates);
    }
    let values: &[&str] = if entry.is_accelerated() { &[BASIC, ACCELERATED] } else { &[BASIC] };
    let capabilities: Capabilities<'t> =
        vec![architecture_only(entry.spanned_architecture()), networking_capability(entry, values)];
    candidates.push(lookup::legacy_format(entry, capabilities, None));
}

/// Builds the capability equivalent of the legacy `acceleratedNetworking` field.
fn networking_capability<'t>(
    entry: &ProviderVersion<'t>,
    values: &[&'static str],
) -> Capability<'t> {
    let span = entry.accelerated_networking.span;
    let values = values.iter().map(|value| Spanned::new(*value, span)).collect();
    Capability { name: Spanned::new(NETWORKING, span), values: Spanned::new(values, span) }
}

fn reduce_worker_config(config: Cursor<'_>) -> Json {
    reduce_config(config, &["diagnosticsProfile"], |value| {
        if let Some(Json::Object(profile)) = value.get_mut("diagnosticsProfile") {
            profile.entry("enabled").or_insert(false.into());
        }
    })
}

fn reduce_identity(identity: Cursor<'_>) -> Json {
    let fields = ["name", "resourceGroup"].map(|name| (name, to_json(identity.field(name))));
    prune_empty(fields.into_iter().collect())
}

fn find_domain_count(query: SettingQuery<'_>, list: &str, noun: &'static str) -> Vec<UsedEntry> {
    let zoned = *query.provider_section("infrastructureConfig").field("zoned").boolean();
    if zoned == Some(true) || query.find_region(list, "region").is_none() {
        return Vec::new();
    }
    vec![UsedEntry::required(noun, query.region())]
}

fn find_accelerated_networking(query: SettingQuery<'_>) -> Vec<UsedEntry> {
    let accelerated = query.list_machine_types("machineTypes").filter(|(_, entry)| {
        !query.has_capabilities && *entry.field("acceleratedNetworking").boolean() == Some(true)
    });
    accelerated.map(|(name, _)| UsedEntry::optional("accelerated networking for", name)).collect()
}
