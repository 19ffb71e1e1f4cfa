//! The openstack provider, with regional image IDs or a global image name per architecture or
//! flavor (`docs/gardener/providers/openstack.md`). `constraints` and `settings` validate the other
//! profile fields, and `shoots` validates Shoots. stackit reuses everything except `shoots`.

mod constraints;
mod floating_pools;
mod settings;
pub(crate) mod shoots;

pub(crate) use constraints::is_uuid;

use std::collections::BTreeMap;

use crate::base::finding::Severity;
use crate::base::model::canonical;
use crate::base::model::cloudprofile::Flavor as CoreFlavor;
use crate::base::model::cursor::Spanned;
use crate::base::model::path::Path;
use crate::base::model::schema::Type;
use crate::gardener::merge::{DEFAULT_ARCHITECTURE, architecture_only};
use crate::gardener::provider::checks::ProviderChecks;
use crate::gardener::provider::child::NamespacedProfileConfig;
use crate::gardener::provider::config::{ArchitectureAt, ProviderFieldNames, ProviderVersion};
use crate::gardener::provider::fault::{WebhookErrorKind, WebhookErrors};
use crate::gardener::provider::lookup::{
    self, ArtifactLookup, EntrySelection, FlavorCandidate, LookupStrategy,
};
use crate::gardener::provider::mapping::{self, CoreVersion, EmptyImages, ImageMapping};
use crate::gardener::provider::merge::VersionMergeStrategy;
use crate::gardener::provider::part::OTHER_KIND;
use crate::gardener::provider::regional::{self, RegionalProvider};
use crate::gardener::provider::settings::{OfRegions, ProviderSettings};
use crate::gardener::provider::{
    CORE_IMAGES, IMAGES, PROVIDER_CONFIG, Provider, schema, worker_status,
};

pub(crate) use constraints::pools;
use settings::keystone_in_text;
pub(crate) use settings::settings;

/// The settings shared with stackit.
pub(crate) const SETTINGS: ProviderSettings = ProviderSettings {
    of_regions: &[],
    patterns: Some(&["constraints", "floatingPools"]),
    in_text: keystone_in_text,
};

pub(crate) static PROVIDER: Provider = Provider {
    name: "openstack",
    title: "OpenStack",
    api_version: "openstack.provider.extensions.gardener.cloud/v1alpha1",
    config: Some(&schema::OPENSTACK_CLOUDPROFILECONFIG),
    others: &[
        ("WorkerConfig", &schema::OPENSTACK_WORKERCONFIG),
        ("WorkerStatus", &worker_status::OPENSTACK),
        ("InfrastructureConfig", &OTHER_KIND),
        ("InfrastructureStatus", &OTHER_KIND),
        ("ControlPlaneConfig", &OTHER_KIND),
    ],
    tolerates_missing_header: false,
    fields: FIELDS,
    adjust: None,
    checks: ProviderChecks::WEBHOOK,
    validate,
    validate_child: Some(|child, faults| {
        only_images(child, &schema::OPENSTACK_CLOUDPROFILECONFIG, &[], faults);
        REGIONAL.validate_child(child, faults);
    }),
    convert: None,
    merge: VersionMergeStrategy::ByVersion,
    finish_version: None,
    finish: None,
    derive: Some(derived),
    shoots: Some(shoots::validate_shoot),
    accelerates: None,
    settings: ProviderSettings {
        of_regions: &[OfRegions {
            name: "keystoneURLs",
            otherwise: Some("keystoneURL"),
            lack: "the extension needs a Keystone URL to create Shoots there",
            severity: Severity::Warning,
        }],
        ..SETTINGS
    },
    lookup: ArtifactLookup {
        candidates,
        ..LOOKUP
    },
};

pub(crate) const FIELDS: ProviderFieldNames = ProviderFieldNames {
    references: &["image"],
    in_region: Some("id"),
    of_one_architecture: &["id"],
    architecture: ArchitectureAt::Region,
};

/// How images are looked up.
pub(crate) const LOOKUP: ArtifactLookup = ArtifactLookup {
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

/// Both region mappings and the global image name are optional.
pub(crate) static REGIONAL: RegionalProvider = RegionalProvider {
    reference: "id",
    needs_regions: false,
    both_formats_at: None,
    first_architecture_only: true,
    compares_legacy_children: true,
};

fn validate<'t>(mapping: &ImageMapping<'_, 't>, faults: &mut WebhookErrors<'t>) {
    if let Some(part) = mapping.part {
        constraints::validate(part, faults);
        settings::some_keystone(part, faults);
        settings(part, faults);
    }
    validate_images(mapping, faults);
}

/// Validates the provider images and checks that the profile's images are mapped.
pub(crate) fn validate_images<'t>(mapping: &ImageMapping<'_, 't>, faults: &mut WebhookErrors<'t>) {
    mapping::some_images(mapping.config, &IMAGES, faults);
    mapping::validate_structure(mapping.config, &IMAGES, faults, |entry, path, faults| {
        REGIONAL.structure(mapping, entry, path, faults);
    });
    mapping::compare_images(
        mapping,
        &CORE_IMAGES,
        EmptyImages::Skipped,
        faults,
        |version, path, faults| {
            if mapping.has_vocabulary() {
                REGIONAL.compare(mapping, version, path, faults);
            } else {
                compare_legacy(version, path, faults);
            }
        },
    );
}

fn compare_legacy<'t>(core: &CoreVersion<'_, 't>, path: &Path<'_>, faults: &mut WebhookErrors<'t>) {
    for architecture in core.version.architectures.iter() {
        mapping::known_architecture(*architecture, &path.field("architectures"), faults);
        let Some(entry) = core.mapped.last(*core.version.version()) else {
            core.unmapped(path, faults);
            continue;
        };
        // A global image name covers every architecture.
        if !entry.regions.is_empty() && !regional::has_legacy_artifact(entry, architecture.value) {
            faults.add(
                path,
                architecture.span,
                WebhookErrorKind::UnmappedArchitecture {
                    of: core.of(),
                    architecture: architecture.value,
                },
            );
        }
    }
}

/// Checks that a child's `providerConfig` sets only images and the explicitly allowed fields.
pub(crate) fn only_images<'t>(
    child: &NamespacedProfileConfig<'_, 't>,
    schema_type: &'static Type,
    allowed: &'static [&'static str],
    faults: &mut WebhookErrors<'t>,
) {
    let Some(part) = child.mapping.part else {
        return;
    };
    let Some(node) = part.node() else { return };
    let belongs = |field: &str| {
        ["apiVersion", "kind", "machineImages"].contains(&field) || allowed.contains(&field)
    };
    let fields: Vec<&'static str> = canonical::set_fields(part.tree(), node, schema_type)
        .filter(|field| !belongs(field))
        .collect();
    if let Some(first) = fields.first() {
        faults.add(
            &PROVIDER_CONFIG,
            part.field(first).at(),
            WebhookErrorKind::OnlyImages { fields, allowed },
        );
    }
}

/// Derives flavors from the last entry. An entry in neither format clears the version's flavors.
pub(crate) fn derived<'t>(entries: &[&ProviderVersion<'t>]) -> Option<Vec<CoreFlavor<'t>>> {
    let entry = entries.last()?;
    Some(regional::derive_flavors(entry).unwrap_or_default())
}

/// Collects an entry's candidates for a region, including the global image name.
pub(crate) fn candidates<'a, 't>(
    entry: &'a ProviderVersion<'t>,
    region: &str,
    out: &mut Vec<FlavorCandidate<'a, 't>>,
) {
    if !entry.flavors.is_empty() {
        return lookup::flavors(entry, Some(region), true, out);
    }
    let mut first = BTreeMap::new();
    for mapping in entry.regions.iter() {
        first.entry(mapping.architecture()).or_insert(mapping.at);
    }
    if entry.regions.is_empty() {
        first.insert(DEFAULT_ARCHITECTURE, entry.at);
    }
    let here = lookup::by_architecture(entry, region);
    for (architecture, at) in first {
        let mapping = here.get(architecture).copied();
        if mapping.is_some() || entry.has_reference() {
            out.push(lookup::legacy_format(
                entry,
                vec![architecture_only(Spanned::new(architecture, at))],
                mapping,
            ));
        }
    }
}
