//! The azure provider (`docs/gardener/providers/azure.md`). Images are global and referenced by one
//! of four fields. There is one image per flavor, or per version, architecture and networking mode.

use std::collections::BTreeSet;

use serde_json::{Map, Value as Json, json};

use crate::base::finding::Severity;
use crate::base::model::cloudprofile::{
    Capabilities, Capability, CloudProfile, Flavor as CoreFlavor, MachineType,
};
use crate::base::model::cursor::{Cursor, Spanned};
use crate::base::model::path::Path;
use crate::base::source::Span;
use crate::gardener::capability::{ARCHITECTURE, ARCHITECTURES, Vocabulary, declared_values};
use crate::gardener::merge::architecture_only;
use crate::gardener::provider::checks::ProviderChecks;
use crate::gardener::provider::child::NamespacedProfileConfig;
use crate::gardener::provider::config::{
    self, ArchitectureAt, ImageReference, ProviderFieldNames, ProviderImages, ProviderVersion,
};
use crate::gardener::provider::entries::{self, Architectures};
use crate::gardener::provider::fault::{
    MissingProviderField, ValueFormat, WebhookErrorKind, WebhookErrors,
};
use crate::gardener::provider::gcp;
use crate::gardener::provider::lookup::{
    self, Artifact, ArtifactLookup, EntrySelection, FlavorCandidate, LookupStrategy,
};
use crate::gardener::provider::mapping::{self, EmptyImages, ImageMapping, MappedVersion};
use crate::gardener::provider::merge::VersionMergeStrategy;
use crate::gardener::provider::part::{OTHER_KIND, ProviderConfigSection};
use crate::gardener::provider::settings::{OfRegions, ProviderSettings};
use crate::gardener::provider::value_formats;
use crate::gardener::provider::{IMAGES, PROVIDER_CONFIG, Provider, derive, schema, worker_status};

pub static PROVIDER: Provider = Provider {
    name: "azure",
    title: "Azure",
    api_version: "azure.provider.extensions.gardener.cloud/v1alpha1",
    config: Some(&schema::AZURE_CLOUDPROFILECONFIG),
    others: &[
        ("WorkerConfig", &schema::AZURE_WORKERCONFIG),
        ("WorkerStatus", &worker_status::AZURE),
        ("InfrastructureConfig", &OTHER_KIND),
        ("InfrastructureStatus", &OTHER_KIND),
        ("ControlPlaneConfig", &OTHER_KIND),
    ],
    tolerates_missing_header: false,
    fields: ProviderFieldNames {
        references: IDS,
        in_region: None,
        of_one_architecture: IDS,
        architecture: ArchitectureAt::Version,
    },
    adjust: None,
    checks: ProviderChecks::WEBHOOK,
    validate,
    validate_child: Some(validate_child),
    convert: None,
    merge: VersionMergeStrategy::Appended,
    finish_version: Some(gcp::defaulted_architecture),
    finish: Some(machine_types_of),
    derive: Some(flavors),
    shoots: None,
    accelerates: Some(accelerated_networking),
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
        way: LookupStrategy::Flavors,
        vocabulary: &[
            (ARCHITECTURE, &ARCHITECTURES),
            (NETWORKING, &[ACCELERATED, BASIC]),
        ],
        completes_machine_types: true,
        entries: EntrySelection::Merged,
        candidates,
        direct: None,
        needs_architecture: false,
        needs_name: false,
        judges_shoots: false,
    },
};

/// The image reference fields, in the controllers' order of precedence.
const IDS: &[&str] = &[
    "urn",
    "communityGalleryImageID",
    "sharedGalleryImageID",
    "id",
];
/// The fields with the fault and update domain counts per region.
const DOMAINS: [&str; 2] = ["countFaultDomains", "countUpdateDomains"];

/// The capability for accelerated networking.
pub const NETWORKING: &str = "azure-networking";
/// The capability value for accelerated network interfaces.
pub const ACCELERATED: &str = "accelerated";
/// The capability value for non-accelerated network interfaces.
pub const BASIC: &str = "basic";

fn validate<'t>(mapping: &ImageMapping<'_, 't>, faults: &mut WebhookErrors<'t>) {
    if let Some(cursor) = mapping.part {
        DOMAINS
            .iter()
            .for_each(|field| domain_counts(cursor, field, faults));
    }
    mapping::some_images(mapping.config, &IMAGES, faults);
    mapping::validate_structure(mapping.config, &IMAGES, faults, |entry, path, faults| {
        structure(mapping, entry, path, faults);
    });
    if faults.is_empty() {
        entries::compare(mapping, EmptyImages::Compared, faults);
    }
}

fn domain_counts<'t>(config: Cursor<'t>, field: &str, faults: &mut WebhookErrors<'t>) {
    let path = PROVIDER_CONFIG.field(field);
    let counts = config.field(field).list(|count| count);
    if counts.is_empty() {
        faults.add(
            &path,
            counts.span,
            WebhookErrorKind::Missing(MissingProviderField::Value("domain count")),
        );
    }
    for (index, entry) in counts.iter().enumerate() {
        let path = path.index(index);
        let (region, count) = (
            entry.field("region").string(),
            entry.field("count").integer(),
        );
        if region.is_empty() {
            faults.add(
                &path.field("region"),
                region.span,
                WebhookErrorKind::Missing(MissingProviderField::Value("region")),
            );
        }
        if let Some(negative) = count.filter(|count| *count < 0) {
            faults.add(
                &path.field("count"),
                count.span,
                WebhookErrorKind::Negative(negative),
            );
        }
    }
}

fn structure<'t>(
    mapping: &ImageMapping<'_, 't>,
    entry: MappedVersion<'_, 't>,
    path: &Path<'_>,
    faults: &mut WebhookErrors<'t>,
) {
    let version = entry.version;
    // The webhook reports a field path that does not exist.
    let (image, flavors) = (path.field("image"), path.field("capabilityFlavors"));
    if !mapping.has_vocabulary() {
        if !version.flavors.is_empty() {
            faults.add(
                &flavors,
                version.flavors.span,
                WebhookErrorKind::FlavorsWithoutVocabulary(entry.of()),
            );
        }
        references(&version.references, version.at, path, faults);
        return entries::known_architecture(version, path, faults);
    }
    if version.flavors.is_empty() {
        if version.references.is_empty() {
            return faults.add(&image, version.at, WebhookErrorKind::NoFormat(entry.of()));
        }
        entries::known_architecture(version, path, faults);
        return references(&version.references, version.at, path, faults);
    }
    let outside = [
        (
            image,
            version
                .references
                .first()
                .map(|reference| reference.value.span),
        ),
        (
            path.field("architecture"),
            version.architecture.map(|_| version.architecture.span),
        ),
        (
            path.field("acceleratedNetworking"),
            version
                .accelerated_networking
                .map(|_| version.accelerated_networking.span),
        ),
    ];
    if outside.iter().any(|(_, span)| span.is_some()) {
        for (path, span) in outside {
            span.into_iter().for_each(|span| {
                faults.add(&path, span, WebhookErrorKind::BothFormats(entry.of()));
            });
        }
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
        references(&flavor.references, flavor.at, &path, faults);
    }
}

/// Validates the image reference fields of the entry or flavor at `at`.
fn references<'t>(
    references: &[ImageReference<'t>],
    at: Span,
    path: &Path<'_>,
    faults: &mut WebhookErrors<'t>,
) {
    if references.len() != 1 {
        let span = references.get(1).map_or(at, |second| second.value.span);
        faults.add(
            path,
            span,
            WebhookErrorKind::NotOneReference {
                fields: IDS,
                count: references.len(),
            },
        );
    }
    for reference in references {
        let value = reference.value;
        let form = match reference.field {
            "urn" => Some((ValueFormat::Urn, value.split(':').count() == 4)),
            "communityGalleryImageID" => Some((
                ValueFormat::CommunityGallery,
                in_gallery(&value, "CommunityGalleries"),
            )),
            "sharedGalleryImageID" => Some((
                ValueFormat::SharedGallery,
                in_gallery(&value, "SharedGalleries"),
            )),
            _ => None,
        };
        let path = path.field(reference.field);
        if value.is_empty() {
            faults.add(
                &path,
                value.span,
                WebhookErrorKind::Missing(MissingProviderField::Reference(reference.field)),
            );
        } else if let Some((what, false)) = form {
            faults.add(
                &path,
                value.span,
                WebhookErrorKind::Malformed {
                    what,
                    value: *value,
                },
            );
        }
    }
}

/// Whether `id` is a well-formed image ID for this gallery kind, including the leading slash.
fn in_gallery(id: &str, kind: &str) -> bool {
    let parts: Vec<&str> = id.split('/').collect();
    parts.len() == 7 && value_formats::same_in_any_case(parts[1], kind)
}

fn validate_child<'t>(child: &NamespacedProfileConfig<'_, 't>, faults: &mut WebhookErrors<'t>) {
    let mapping = &child.mapping;
    if let Some(cursor) = mapping.part {
        only_in_parent(cursor, faults);
    }
    machine_types(child, faults);
    mapping::validate_structure(mapping.config, &IMAGES, faults, |entry, path, faults| {
        structure(mapping, entry, path, faults);
    });
    child.versions(faults, |version, faults| {
        let group = entries::group(&version.core);
        if !mapping.has_vocabulary() {
            // The webhook accepts a new version of an image that exists in the parent.
            if !child.parent_has_image(version.core.of().image) {
                entries::missing_listed(version, &group, faults);
            }
        } else if !group.entries.is_empty() {
            entries::missing(child, version, &group, faults);
        } else if !version.in_parent {
            version.core.unmapped(&IMAGES, faults);
        }
    });
    let (known, in_flavors) = (Architectures::new(child), entries::in_flavors(child));
    child.entries(faults, |entry, named, faults| {
        let compared = !mapping.has_vocabulary()
            || !in_flavors.contains(&entries::key(&entry)) && !entry.version.references.is_empty();
        if named && compared {
            known.excess(child, entry.of(), entry.version, faults);
        }
    });
    for (version_id, version) in child.own_versions().filter(|(version_id, _)| {
        mapping.has_vocabulary() && in_flavors.contains(&(version_id.image, version_id.version))
    }) {
        // This check uses the last entry, whereas the check for missing flavors uses the first
        // entry with flavors.
        if let Some(last) = mapping
            .image(version_id.image)
            .and_then(|mapped| mapped.last(version_id.version))
        {
            child.excess_flavors(
                version_id,
                &mapping.core_flavors(version),
                &last.flavors,
                faults,
            );
        }
    }
}

fn only_in_parent<'t>(config: Cursor<'t>, faults: &mut WebhookErrors<'t>) {
    let cloud = config.field("cloudConfiguration");
    let set = [("cloudConfiguration", cloud.is_set(), cloud.at())]
        .into_iter()
        .chain(DOMAINS.map(|field| {
            let counts = config.field(field).list(|_| ());
            (field, !counts.is_empty(), counts.span)
        }));
    for (field, _, span) in set.filter(|(_, set, _)| *set) {
        faults.add(
            &PROVIDER_CONFIG.field(field),
            span,
            WebhookErrorKind::OnlyInParent { field },
        );
    }
}

/// Checks that a child's `providerConfig` lists only machine types that the child defines.
fn machine_types<'t>(child: &NamespacedProfileConfig<'_, 't>, faults: &mut WebhookErrors<'t>) {
    let names = |types: &[MachineType<'t>]| {
        types
            .iter()
            .map(|entry| *entry.name)
            .collect::<BTreeSet<_>>()
    };
    let (in_parent, own) = (
        names(&child.parent.machine_types),
        names(&child.mapping.core.machine_types),
    );
    let path = PROVIDER_CONFIG.field("machineTypes");
    for (index, name) in child
        .mapping
        .config
        .machine_types
        .iter()
        .map(|entry| entry.name)
        .enumerate()
    {
        let path = path.index(index);
        if in_parent.contains(*name) {
            faults.add(
                &path,
                name.span,
                WebhookErrorKind::MachineTypeInParent(*name),
            );
        }
        if !own.contains(*name) {
            faults.add(
                &path,
                name.span,
                WebhookErrorKind::MachineTypeNotInChild(*name),
            );
        }
    }
}

/// Renders the merged machine types.
fn machine_types_of(
    part: &mut Map<String, Json>,
    merged: &ProviderImages<'_>,
    _: &ProviderConfigSection<'_>,
) {
    let machine_type = |entry: &config::MachineType<'_>| match entry.accelerated_networking.value {
        Some(accelerated) => json!({"name": *entry.name, "acceleratedNetworking": accelerated}),
        None => json!({"name": *entry.name}),
    };
    if !merged.machine_types.is_empty() {
        part.insert(
            "machineTypes".to_owned(),
            merged.machine_types.iter().map(machine_type).collect(),
        );
    }
}

/// Whether machines of this type get accelerated networking with this image
/// (`docs/gardener/providers/azure.md#workers`).
fn accelerated_networking<'t>(
    core: &CloudProfile<'t>,
    config: &ProviderImages<'t>,
    machine_type: &MachineType<'t>,
    artifact: &Artifact<'t>,
) -> bool {
    let vocabulary = Vocabulary::new(&core.machine_capabilities);
    if vocabulary.is_empty() {
        let marked = |entry: &config::MachineType<'_>| {
            *entry.name == *machine_type.name && entry.accelerated_networking.value == Some(true)
        };
        let image = declared_values(&artifact.capabilities, NETWORKING)
            .iter()
            .any(|value| value.value == ACCELERATED);
        return image && config.machine_types.iter().any(marked);
    }
    // Accelerated networking is disabled unless the capability is defined.
    let has = |capabilities: &Capabilities<'t>| {
        vocabulary
            .defaulted(capabilities, NETWORKING)
            .is_some_and(|values| values.iter().any(|value| value.value == ACCELERATED))
    };
    has(&artifact.capabilities) && has(&machine_type.capabilities)
}

/// Uses the first entry with flavors, or derives one flavor per architecture and networking mode.
fn flavors<'t>(entries: &[&ProviderVersion<'t>]) -> Option<Vec<CoreFlavor<'t>>> {
    if let Some(entry) = entries::first_with_flavors(entries) {
        return Some(derive::verbatim(&entry.flavors));
    }
    let mut seen = BTreeSet::new();
    let distinct = entries
        .iter()
        .filter(|entry| !entry.references.is_empty())
        .filter(|entry| seen.insert((entry.architecture(), accelerated(entry))));
    // Accelerated images support every networking mode, so the capability can be omitted.
    let flavor = |entry: &&ProviderVersion<'t>| {
        let networking = (!accelerated(entry)).then(|| networking(entry, &[BASIC]));
        let capabilities = [architecture_only(entries::architecture(entry))]
            .into_iter()
            .chain(networking)
            .collect();
        CoreFlavor {
            at: entry.at,
            span: Span::default(),
            capabilities,
        }
    };
    Some(distinct.map(flavor).collect())
}

fn candidates<'a, 't>(
    entry: &'a ProviderVersion<'t>,
    _: &str,
    out: &mut Vec<FlavorCandidate<'a, 't>>,
) {
    if !entry.flavors.is_empty() {
        return lookup::flavors(entry, None, false, out);
    }
    let values: &[&str] = if accelerated(entry) {
        &[BASIC, ACCELERATED]
    } else {
        &[BASIC]
    };
    let capabilities: Capabilities<'t> = vec![
        architecture_only(entries::architecture(entry)),
        networking(entry, values),
    ];
    out.push(lookup::legacy_format(entry, capabilities, None));
}

fn accelerated(entry: &ProviderVersion<'_>) -> bool {
    entry.accelerated_networking.value == Some(true)
}

/// Builds the capability equivalent of the legacy `acceleratedNetworking` field.
fn networking<'t>(entry: &ProviderVersion<'t>, values: &[&'static str]) -> Capability<'t> {
    let at = entry.accelerated_networking.span;
    let values = values
        .iter()
        .map(|value| Spanned::new(*value, at))
        .collect();
    Capability {
        name: Spanned::new(NETWORKING, at),
        values: Spanned::new(values, at),
    }
}
