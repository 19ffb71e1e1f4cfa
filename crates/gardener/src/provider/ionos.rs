//! The ionos provider. Its webhook decodes `providerConfig` strictly but performs no further
//! validation (`docs/gardener/providers/others.md`).

use crate::provider::checks::ProviderChecks;
use crate::provider::setting_lists::{MACHINE_TYPE_OPTIONS, NAME, SettingList, UsedEntry};
use crate::provider::{Provider, schema};

pub(crate) static PROVIDER: Provider = Provider {
    name: schema::ionos::NAME,
    title: "IONOS",
    api_version: "ionos.provider.extensions.gardener.cloud/v1alpha1",
    config: Some(&schema::ionos::CLOUD_PROFILE_CONFIG),
    checks: ProviderChecks { needs_config: false, ..ProviderChecks::WEBHOOK },
    lists: &[
        MACHINE_TYPE_OPTIONS,
        SettingList {
            paths: &["regions"],
            collections: &[("regions", NAME)],
            find_used: |query| {
                let region = query.find_region("regions", "name");
                Vec::from_iter(
                    region.map(|_| UsedEntry::optional("settings for region", query.region())),
                )
            },
        },
    ],
    ..Provider::BASE
};
