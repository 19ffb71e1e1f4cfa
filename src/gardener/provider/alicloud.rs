//! The alicloud provider (`docs/gardener/providers/alicloud.md`). Images are regional, and the
//! legacy format always implies amd64. There is no `WorkerConfig`.

use crate::gardener::provider::checks::ProviderChecks;
use crate::gardener::provider::config::{ArchitectureAt, ProviderFieldNames, ProviderVersion};
use crate::gardener::provider::fault::WebhookErrors;
use crate::gardener::provider::lookup::{
    self, ArtifactLookup, EntrySelection, FlavorCandidate, LookupStrategy,
};
use crate::gardener::provider::mapping::{self, EmptyImages, ImageMapping};
use crate::gardener::provider::merge::VersionMergeStrategy;
use crate::gardener::provider::part::OTHER_KIND;
use crate::gardener::provider::regional::{self, RegionalProvider};
use crate::gardener::provider::settings::ProviderSettings;
use crate::gardener::provider::{CORE_IMAGES, IMAGES, Provider, schema, worker_status};

pub(crate) static PROVIDER: Provider = Provider {
    name: "alicloud",
    title: "Alibaba Cloud",
    api_version: "alicloud.provider.extensions.gardener.cloud/v1alpha1",
    config: Some(&schema::ALICLOUD_CLOUDPROFILECONFIG),
    others: &[
        ("WorkerStatus", &worker_status::ALICLOUD),
        ("InfrastructureConfig", &OTHER_KIND),
        ("InfrastructureStatus", &OTHER_KIND),
        ("ControlPlaneConfig", &OTHER_KIND),
    ],
    tolerates_missing_header: false,
    fields: ProviderFieldNames {
        references: &[],
        in_region: Some("id"),
        of_one_architecture: &["id"],
        architecture: ArchitectureAt::Nowhere,
    },
    adjust: None,
    checks: ProviderChecks::WEBHOOK,
    validate,
    validate_child: Some(|child, faults| REGIONAL.validate_child(child, faults)),
    convert: None,
    merge: VersionMergeStrategy::ByVersion,
    finish_version: None,
    finish: None,
    derive: Some(regional::last_derived),
    shoots: None,
    accelerates: None,
    settings: ProviderSettings::NONE,
    lookup: ArtifactLookup {
        way: LookupStrategy::Flavors,
        vocabulary: &[],
        completes_machine_types: false,
        entries: EntrySelection::FirstInAFormat,
        candidates: regional::candidates,
        direct: Some(direct),
        needs_architecture: false,
        needs_name: true,
        judges_shoots: false,
    },
};

static REGIONAL: RegionalProvider = RegionalProvider {
    reference: "id",
    needs_regions: true,
    both_formats_at: Some("regions"),
    first_architecture_only: false,
    compares_legacy_children: false,
};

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
            } else if version.mapped.last(version.of().version).is_none() {
                // The webhook does not check the architectures of the version.
                version.unmapped(path, faults);
            }
        },
    );
}

/// Returns the first mapping for the region, even if its image ID is empty.
fn direct<'a, 't>(entry: &'a ProviderVersion<'t>, region: &str) -> Option<FlavorCandidate<'a, 't>> {
    let mapping = entry
        .regions
        .iter()
        .find(|mapping| *mapping.name == region)?;
    Some(lookup::legacy_format(entry, Vec::new(), Some(mapping)))
}
