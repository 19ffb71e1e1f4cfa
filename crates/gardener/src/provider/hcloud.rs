//! The hcloud provider, which uses named or public cloud images
//! (`docs/gardener/providers/others.md`). The webhook checks only zones and reports no field path.
//! `providerConfig` is not decoded until a worker is created.

use crate::provider::checks::{Decoding, ProviderChecks, ValidatingComponent};
use crate::provider::config::{ProviderFieldNames, ProviderVersion};
use crate::provider::fault::{WebhookErrorKind, WebhookErrors};
use crate::provider::lookup::syntax::ReferenceSyntax;
use crate::provider::lookup::{self, ArtifactLookup, FlavorCandidate, LookupStrategy, NoArtifact};
use crate::provider::mapping::ImageMapping;
use crate::provider::{Provider, SPEC};

pub(crate) static PROVIDER: Provider = Provider {
    name: "hcloud",
    title: "Hetzner Cloud",
    api_version: "hcloud.provider.extensions.gardener.cloud/v1alpha1",
    fields: ProviderFieldNames::for_global_images(&["imageName"]),
    checks: ProviderChecks {
        judge: ValidatingComponent::WebhookInWords,
        decoding: Decoding::Nobody,
        needs_config: false,
        ..ProviderChecks::WEBHOOK
    },
    validate,
    lookup: ArtifactLookup::plain(LookupStrategy::Entries(find_entry)),
    reference_syntax: |_| ReferenceSyntax::Name,
    ..Provider::BASE
};

fn validate<'t>(mapping: &ImageMapping<'_, 't>, errors: &mut WebhookErrors<'t>) {
    let regions = SPEC.field("regions");
    for (index, region) in mapping.core.regions.iter().enumerate() {
        let path = regions.index(index);
        if let [_, second, ..] = region.zones.as_slice() {
            let kind =
                WebhookErrorKind::SeveralZones { region: *region.name, count: region.zones.len() };
            errors.add(&path.field("zones"), second.at, kind);
        }
    }
}

/// The image name defaults to `<image>-<version>`. The extension searches the public images for
/// unlisted versions.
fn find_entry<'a, 't>(
    entries: &[&'a ProviderVersion<'t>],
    _: &str,
    _: &str,
) -> Option<Result<FlavorCandidate<'a, 't>, NoArtifact>> {
    let first = entries.first().map(|entry| lookup::legacy_format(entry, Vec::new(), None));
    Some(first.ok_or(NoArtifact::Elsewhere))
}
