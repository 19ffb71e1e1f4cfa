//! The aws provider, with one AMI per region and architecture or flavor
//! (`docs/gardener/providers/aws.md`).

use serde_json::{Map, Value as Json};

use crate::base::model::cursor::Cursor;
use crate::base::model::path::Path;
use crate::gardener::merge::DEFAULT_ARCHITECTURE;
use crate::gardener::provider::checks::ProviderChecks;
use crate::gardener::provider::config::{ArchitectureAt, ProviderFieldNames, ProviderImages};
use crate::gardener::provider::fault::{WebhookErrorKind, WebhookErrors};
use crate::gardener::provider::lookup::{self, ArtifactLookup, EntrySelection, LookupStrategy};
use crate::gardener::provider::mapping::{self, CoreVersion, EmptyImages, ImageMapping};
use crate::gardener::provider::merge::VersionMergeStrategy;
use crate::gardener::provider::part::OTHER_KIND;
use crate::gardener::provider::regional::{self, RegionalProvider};
use crate::gardener::provider::settings::ProviderSettings;
use crate::gardener::provider::{CORE_IMAGES, IMAGES, Provider, schema, worker_status};

pub(crate) static PROVIDER: Provider = Provider {
    name: "aws",
    title: "AWS",
    api_version: "aws.provider.extensions.gardener.cloud/v1alpha1",
    config: Some(&schema::AWS_CLOUDPROFILECONFIG),
    others: &[
        ("WorkerConfig", &schema::AWS_WORKERCONFIG),
        ("WorkerStatus", &worker_status::AWS),
        ("InfrastructureConfig", &OTHER_KIND),
        ("InfrastructureStatus", &OTHER_KIND),
        ("ControlPlaneConfig", &OTHER_KIND),
    ],
    tolerates_missing_header: false,
    fields: ProviderFieldNames {
        references: &[],
        in_region: Some("ami"),
        of_one_architecture: &["ami"],
        architecture: ArchitectureAt::Region,
    },
    adjust: Some(ignored_architectures),
    checks: ProviderChecks::WEBHOOK,
    validate,
    validate_child: Some(|child, faults| REGIONAL.validate_child(child, faults)),
    convert: None,
    merge: VersionMergeStrategy::ByVersion,
    finish_version: Some(|_, version| defaulted_regions(version)),
    finish: None,
    derive: Some(regional::last_derived),
    shoots: None,
    accelerates: None,
    settings: ProviderSettings::NONE,
    lookup: ArtifactLookup {
        way: LookupStrategy::Flavors,
        vocabulary: lookup::ARCHITECTURE_ONLY,
        completes_machine_types: true,
        entries: EntrySelection::Merged,
        candidates: regional::candidates,
        direct: None,
        needs_architecture: true,
        needs_name: false,
        judges_shoots: true,
    },
};

static REGIONAL: RegionalProvider = RegionalProvider {
    reference: "ami",
    needs_regions: true,
    both_formats_at: Some("regions"),
    first_architecture_only: false,
    compares_legacy_children: true,
};

/// A placeholder architecture that is treated as unset.
const IGNORED: &str = "ignore";

fn ignored_architectures<'t>(config: &mut ProviderImages<'t>, _: Cursor<'t>) {
    for version in config
        .images
        .value
        .iter_mut()
        .flat_map(|image| &mut image.versions.value)
    {
        let in_flavors = version
            .flavors
            .value
            .iter_mut()
            .flat_map(|flavor| &mut flavor.regions.value);
        for region in version.regions.value.iter_mut().chain(in_flavors) {
            region.architecture.value = region.architecture.value.filter(|name| *name != IGNORED);
        }
    }
}

fn validate<'t>(mapping: &ImageMapping<'_, 't>, faults: &mut WebhookErrors<'t>) {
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
        let Some(entry) = core.mapped.last(*core.version.version()) else {
            return core.unmapped(path, faults);
        };
        mapping::known_architecture(*architecture, &path.field("architectures"), faults);
        if !regional::has_legacy_artifact(entry, architecture.value) {
            let what = WebhookErrorKind::UnmappedArchitecture {
                of: core.of(),
                architecture: architecture.value,
            };
            faults.add(path, architecture.span, what);
        }
    }
}

/// Mirrors decoding, which defaults the architecture of legacy region mappings and removes `ignore`
/// from all mappings.
fn defaulted_regions(version: &mut Map<String, Json>) {
    fn regions(entry: &mut Map<String, Json>) -> impl Iterator<Item = &mut Map<String, Json>> {
        entry
            .get_mut("regions")
            .and_then(Json::as_array_mut)
            .into_iter()
            .flatten()
            .filter_map(Json::as_object_mut)
    }
    let drop_ignored = |region: &mut Map<String, Json>| {
        region.retain(|name, value| name != "architecture" || *value != IGNORED);
    };
    for region in regions(version) {
        region
            .entry("architecture")
            .or_insert_with(|| Json::from(DEFAULT_ARCHITECTURE));
        drop_ignored(region);
    }
    let flavors = version
        .get_mut("capabilityFlavors")
        .and_then(Json::as_array_mut)
        .into_iter()
        .flatten();
    flavors
        .filter_map(Json::as_object_mut)
        .flat_map(regions)
        .for_each(drop_ignored);
}
