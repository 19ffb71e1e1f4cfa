//! The kubevirt provider, with one source URL per version (`docs/gardener/providers/kubevirt.md`).
//! Its webhook ignores unknown fields and reports paths relative to `providerConfig`.

use crate::base::model::path::Path;
use crate::gardener::provider::Provider;
use crate::gardener::provider::checks::{Decoding, ProviderChecks};
use crate::gardener::provider::config::{ArchitectureAt, ProviderFieldNames};
use crate::gardener::provider::fault::WebhookErrors;
use crate::gardener::provider::legacy_only::{self, KnownVersions};
use crate::gardener::provider::mapping::{self, ImageMapping};
use crate::gardener::provider::schema;

pub(crate) static PROVIDER: Provider = Provider {
    name: "kubevirt",
    title: "KubeVirt",
    api_version: "kubevirt.provider.extensions.gardener.cloud/v1alpha1",
    config: Some(&schema::KUBEVIRT_CLOUDPROFILECONFIG),
    fields: ProviderFieldNames {
        references: &["sourceURL"],
        in_region: None,
        of_one_architecture: &[],
        architecture: ArchitectureAt::Nowhere,
    },
    checks: ProviderChecks {
        decoding: Decoding::Lenient,
        relative: true,
        ..ProviderChecks::WEBHOOK
    },
    validate,
    ..legacy_only::BASE
};

fn validate<'t>(mapping: &ImageMapping<'_, 't>, faults: &mut WebhookErrors<'t>) {
    let images = Path::new("machineImages");
    mapping::some_images(mapping.config, &images, faults);
    KnownVersions::new(mapping.core).compare(&mapping.config.images, "sourceURL", &images, faults);
}
