//! The equinixmetal provider, which references operating systems by ID
//! (`docs/gardener/providers/equinixmetal.md`). Its validation code is never called, so workers use
//! the entries unchecked.

use crate::base::model::path::Path;
use crate::gardener::provider::checks::{ProviderChecks, ValidatingComponent};
use crate::gardener::provider::config::{ArchitectureAt, ProviderFieldNames};
use crate::gardener::provider::fault::{MissingProviderField, WebhookErrorKind, WebhookErrors};
use crate::gardener::provider::lookup::{self, ArtifactLookup, LookupStrategy};
use crate::gardener::provider::mapping::{self, ImageMapping};
use crate::gardener::provider::{Provider, legacy_only, schema};

pub(crate) static PROVIDER: Provider = Provider {
    name: "equinixmetal",
    title: "Equinix Metal",
    api_version: "equinixmetal.provider.extensions.gardener.cloud/v1alpha1",
    config: Some(&schema::EQUINIXMETAL_CLOUDPROFILECONFIG),
    fields: ProviderFieldNames {
        references: &["id", "ipxeScriptUrl"],
        in_region: None,
        of_one_architecture: &[],
        architecture: ArchitectureAt::Nowhere,
    },
    checks: ProviderChecks {
        judge: ValidatingComponent::Nobody,
        needs_config: false,
        relative: true,
        ..ProviderChecks::WEBHOOK
    },
    validate,
    lookup: ArtifactLookup::plain(LookupStrategy::Entries(|entries, _, _| {
        Some(Ok(lookup::legacy_format(
            entries.first()?,
            Vec::new(),
            None,
        )))
    })),
    ..legacy_only::BASE
};

fn validate<'t>(mapping: &ImageMapping<'_, 't>, faults: &mut WebhookErrors<'t>) {
    if mapping.part.is_none() {
        return;
    }
    let images = Path::new("machineImages");
    mapping::some_images(mapping.config, &images, faults);
    mapping::validate_structure(mapping.config, &images, faults, |entry, path, faults| {
        let id = entry
            .version
            .references
            .iter()
            .find(|reference| reference.field == "id");
        if id.is_none_or(|id| id.value.is_empty()) {
            let span = id.map_or(entry.version.at, |id| id.value.span);
            faults.add(
                &path.field("id"),
                span,
                WebhookErrorKind::Missing(MissingProviderField::Reference("id")),
            );
        }
    });
}
