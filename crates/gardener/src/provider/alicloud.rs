//! The alicloud provider (`docs/gardener/providers/alicloud.md`). Images are regional, and the
//! legacy format always implies amd64. There is no `WorkerConfig`.

use cpcap_base::model::path::Path;

use crate::provider::config::{ArchitectureAt, ProviderFieldNames, ProviderVersion};
use crate::provider::fault::WebhookErrors;
use crate::provider::lookup::syntax::ReferenceSyntax;
use crate::provider::lookup::{
    self, ArtifactLookup, EntrySelection, FlavorCandidate, LookupStrategy,
};
use crate::provider::machine_names::Scheme;
use crate::provider::mapping::CoreVersion;
use crate::provider::merge::VersionMergeStrategy;
use crate::provider::part::OTHER_KIND;
use crate::provider::regional::{self, RegionalProvider};
use crate::provider::subnets::NetworkLayout;
use crate::provider::{Provider, schema, worker_status};

pub(crate) static PROVIDER: Provider = Provider {
    name: schema::alicloud::NAME,
    title: "Alibaba Cloud",
    api_version: "alicloud.provider.extensions.gardener.cloud/v1alpha1",
    config: Some(&schema::alicloud::CLOUD_PROFILE_CONFIG),
    others: &[
        ("WorkerStatus", &worker_status::ALICLOUD),
        ("InfrastructureConfig", &OTHER_KIND),
        ("InfrastructureStatus", &OTHER_KIND),
        ("ControlPlaneConfig", &OTHER_KIND),
    ],
    fields: ProviderFieldNames {
        references: &[],
        in_region: Some("id"),
        of_one_architecture: &["id"],
        architecture: ArchitectureAt::Nowhere,
    },
    validate: |mapping, errors| REGIONAL.validate(mapping, errors, compare_legacy),
    validate_child: Some(|child, errors| REGIONAL.validate_child(child, errors)),
    merge: VersionMergeStrategy::ByVersion,
    derive: Some(regional::derive_from_last),
    lookup: ArtifactLookup {
        entries: EntrySelection::FirstInAFormat,
        candidates: regional::add_candidates,
        direct: Some(find_first_mapping),
        needs_name: true,
        ..ArtifactLookup::plain(LookupStrategy::Flavors)
    },
    reference_syntax: |_| ReferenceSyntax::AlicloudId,
    naming: Some(Scheme::Alicloud),
    network: Some(NetworkLayout { zone_workers: &["workers", "worker"], ..NetworkLayout::VPC }),
    ..Provider::BASE
};

static REGIONAL: RegionalProvider = RegionalProvider {
    reference: "id",
    needs_regions: true,
    both_formats_at: Some("regions"),
    first_architecture_only: false,
    compares_legacy_children: false,
};

/// The webhook does not check the architectures of the version.
fn compare_legacy<'t>(core: &CoreVersion<'_, 't>, path: &Path<'_>, errors: &mut WebhookErrors<'t>) {
    if core.last_entry().is_none() {
        core.unmapped(path, errors);
    }
}

/// Returns the first mapping for the region, even if its image ID is empty.
fn find_first_mapping<'a, 't>(
    entry: &'a ProviderVersion<'t>,
    region: &str,
) -> Option<FlavorCandidate<'a, 't>> {
    let mapping = entry.regions.iter().find(|mapping| *mapping.name == region)?;
    Some(lookup::legacy_format(entry, Vec::new(), Some(mapping)))
}
