//! The ironcore-metal provider. It resembles gcp, but has two additional fields and different
//! mutation and merging, and decoding applies no defaults
//! (`docs/gardener/providers/ironcore-metal.md`).

use cpcap_base::model::cloudprofile::Flavor as CoreFlavor;

use crate::provider::config::{ProviderFieldNames, ProviderVersion};
use crate::provider::ironcore;
use crate::provider::merge::VersionMergeStrategy;
use crate::provider::part::OTHER_KIND;
use crate::provider::setting_lists::{NAME, SettingList};
use crate::provider::{Provider, derive, gcp, schema};

pub(crate) static PROVIDER: Provider = Provider {
    name: schema::ironcore_metal::NAME,
    title: "IronCore Metal",
    api_version: "ironcore-metal.provider.extensions.gardener.cloud/v1alpha1",
    config: Some(&schema::ironcore_metal::CLOUD_PROFILE_CONFIG),
    others: &[
        ("WorkerConfig", &schema::ironcore_metal::WORKER_CONFIG),
        ("InfrastructureConfig", &OTHER_KIND),
        ("ControlPlaneConfig", &OTHER_KIND),
    ],
    fields: ProviderFieldNames { of_one_architecture: &[], ..gcp::FIELDS },
    validate: gcp::validate,
    validate_child: Some(gcp::validate_child),
    merge: VersionMergeStrategy::ByVersion,
    derive: Some(derive_flavors),
    lookup: gcp::LOOKUP,
    lists: &[
        SettingList {
            paths: &["machineTypes"],
            collections: &[("machineTypes", NAME)],
            find_used: |query| query.find_machine_types("machineTypes", "server labels for"),
        },
        ironcore::REGION_CONFIGS,
    ],
    ..Provider::BASE
};

/// Returns the flavors of all entries, followed by one per legacy architecture. The validating
/// webhook compares these only with the first entry that has flavors.
fn derive_flavors<'t>(entries: &[&ProviderVersion<'t>]) -> Option<Vec<CoreFlavor<'t>>> {
    let mut flavors: Vec<CoreFlavor<'t>> =
        entries.iter().flat_map(|entry| derive::copy_flavors(&entry.flavors)).collect();
    flavors.extend(gcp::derive_legacy_flavors(entries));
    Some(flavors)
}
