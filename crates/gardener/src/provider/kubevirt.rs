//! The kubevirt provider, with one source URL per version (`docs/gardener/providers/others.md`).
//! Its webhook ignores unknown fields and reports paths relative to `providerConfig`.

use cpcap_base::model::path::Path;

use crate::provider::checks::{Decoding, ProviderChecks};
use crate::provider::config::ProviderFieldNames;
use crate::provider::fault::WebhookErrors;
use crate::provider::legacy_only::KnownVersions;
use crate::provider::lookup::syntax::ReferenceSyntax;
use crate::provider::mapping::{self, ImageMapping};
use crate::provider::setting_lists::{NAME, SettingList};
use crate::provider::{Provider, schema};

pub(crate) static PROVIDER: Provider = Provider {
    name: schema::kubevirt::NAME,
    title: "KubeVirt",
    api_version: "kubevirt.provider.extensions.gardener.cloud/v1alpha1",
    config: Some(&schema::kubevirt::CLOUD_PROFILE_CONFIG),
    fields: ProviderFieldNames::for_global_images(&["sourceURL"]),
    checks: ProviderChecks {
        decoding: Decoding::Lenient,
        relative: true,
        ..ProviderChecks::WEBHOOK
    },
    validate,
    reference_syntax: |field| {
        if field == "sourceURL" { ReferenceSyntax::Url } else { ReferenceSyntax::Opaque }
    },
    lists: &[SettingList {
        paths: &["machineTypes"],
        collections: &[("machineTypes", NAME)],
        find_used: |query| query.find_machine_types("machineTypes", "resource limits for"),
    }],
    ..Provider::BASE
};

fn validate<'t>(mapping: &ImageMapping<'_, 't>, errors: &mut WebhookErrors<'t>) {
    let images = Path::new("machineImages");
    mapping::require_images(mapping.config, &images, errors);
    KnownVersions::new(mapping.core).validate_images(
        &mapping.config.images,
        "sourceURL",
        &images,
        errors,
    );
}
