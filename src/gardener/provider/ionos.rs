//! The ionos provider. Its webhook decodes `providerConfig` strictly but performs no further
//! validation (`docs/gardener/providers/ionos.md`).

use crate::gardener::provider::checks::ProviderChecks;
use crate::gardener::provider::{Provider, schema};

pub(crate) static PROVIDER: Provider = Provider {
    name: "ionos",
    title: "IONOS",
    api_version: "ionos.provider.extensions.gardener.cloud/v1alpha1",
    config: Some(&schema::ionos::CLOUD_PROFILE_CONFIG),
    checks: ProviderChecks { needs_config: false, ..ProviderChecks::WEBHOOK },
    ..Provider::BASE
};
