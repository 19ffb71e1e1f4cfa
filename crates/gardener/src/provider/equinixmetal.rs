//! The equinixmetal provider, which references operating systems by ID or iPXE script
//! (`docs/gardener/providers/others.md`). Its validation code is never called, so workers use
//! the entries unchecked.

use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::Path;

use crate::provider::checks::{ProviderChecks, ValidatingComponent};
use crate::provider::config::ProviderFieldNames;
use crate::provider::fault::WebhookErrors;
use crate::provider::lookup::syntax::ReferenceSyntax;
use crate::provider::lookup::{self, ArtifactLookup, LookupStrategy};
use crate::provider::mapping::{self, ImageMapping};
use crate::provider::{Provider, schema};

pub(crate) static PROVIDER: Provider = Provider {
    name: schema::equinixmetal::NAME,
    title: "Equinix Metal",
    api_version: "equinixmetal.provider.extensions.gardener.cloud/v1alpha1",
    config: Some(&schema::equinixmetal::CLOUD_PROFILE_CONFIG),
    fields: ProviderFieldNames::for_global_images(&["id", "ipxeScriptUrl"]),
    checks: ProviderChecks {
        judge: ValidatingComponent::Nobody,
        needs_config: false,
        relative: true,
        ..ProviderChecks::WEBHOOK
    },
    validate,
    lookup: ArtifactLookup::plain(LookupStrategy::Entries(|entries, _, _| {
        let entry = entries.first()?;
        Some(Ok(lookup::legacy_format(entry, Vec::new(), None)))
    })),
    reference_syntax: |field| {
        if field == "ipxeScriptUrl" { ReferenceSyntax::Url } else { ReferenceSyntax::Opaque }
    },
    ..Provider::BASE
};

fn validate<'t>(mapping: &ImageMapping<'_, 't>, errors: &mut WebhookErrors<'t>) {
    if mapping.part.is_none() {
        return;
    }
    let images = Path::new("machineImages");
    mapping::require_images(mapping.config, &images, errors);
    mapping::validate_structure(mapping.config, &images, errors, |entry, path, errors| {
        let references = &entry.version.references;
        // The extension documents an iPXE script as an alternative, although its rule demands an ID.
        if references.iter().any(|reference| !reference.value.is_empty()) {
            return;
        }
        let id = references.iter().find(|reference| reference.field == "id");
        let id = id.map_or(Spanned::new("", entry.version.at), |id| id.value);
        mapping::require_reference(id, "id", path, errors);
    });
}
