//! The local provider, with one global container image per version or flavor
//! (`docs/gardener/providers/local.md`). It does not mutate `spec.machineImages`.

use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::Path;
use cpcap_base::source::Span;
use serde_json::{Map, Value as Json, json};

use crate::provider::checks::ProviderChecks;
use crate::provider::child::NamespacedProfileConfig;
use crate::provider::config::{
    ImageReference, ProviderFieldNames, ProviderFlavor, ProviderImages, ProviderVersion,
};
use crate::provider::fault::{WebhookErrorKind, WebhookErrors};
use crate::provider::lookup::{self, ArtifactLookup, LookupStrategy};
use crate::provider::mapping::{self, EmptyImages, ImageMapping, MappedVersion};
use crate::provider::merge::VersionMergeStrategy;
use crate::provider::node_rules::{InPlaceSupport, NodeRules};
use crate::provider::{IMAGES, Provider, schema, worker_status};

pub(crate) static PROVIDER: Provider = Provider {
    name: schema::local::NAME,
    title: "local",
    api_version: "local.provider.extensions.gardener.cloud/v1alpha1",
    config: Some(&schema::local::CLOUD_PROFILE_CONFIG),
    others: &[("WorkerStatus", &worker_status::LOCAL)],
    fields: ProviderFieldNames::for_global_images(&["image"]),
    checks: ProviderChecks {
        unchecked_in_child: Some(validate_unchecked),
        ..ProviderChecks::WEBHOOK
    },
    validate,
    validate_child: Some(validate_child),
    convert: Some(convert_config),
    merge: VersionMergeStrategy::ByVersion,
    finish_version: Some(finish_version),
    lookup: ArtifactLookup {
        candidates: |entry, _, candidates| lookup::flavors(entry, None, false, candidates),
        direct: Some(|entry, _| Some(lookup::legacy_format(entry, Vec::new(), None))),
        ..ArtifactLookup::plain(LookupStrategy::Flavors)
    },
    nodes: NodeRules { in_place: InPlaceSupport::Supported, ..NodeRules::UNKNOWN },
    ..Provider::BASE
};

fn validate<'t>(mapping: &ImageMapping<'_, 't>, errors: &mut WebhookErrors<'t>) {
    if mapping.config.images.is_empty() {
        return mapping::require_images(mapping.config, &IMAGES, errors);
    }
    mapping::validate_structure(mapping.config, &IMAGES, errors, |entry, path, errors| {
        validate_entry(mapping, entry, path, errors);
    });
    if errors.is_empty() {
        // The webhook reports `spec.machineImages` indices under the `providerConfig` path.
        mapping::compare_images(
            mapping,
            &IMAGES,
            EmptyImages::Skipped,
            errors,
            |core, path, errors| match core.last_entry() {
                _ if !mapping.has_vocabulary() => {}
                Some(entry) => core.flavors(mapping, &entry.flavors, path, errors),
                None => core.unmapped(path, errors),
            },
        );
    }
}

fn validate_entry<'t>(
    mapping: &ImageMapping<'_, 't>,
    entry: MappedVersion<'_, 't>,
    path: &Path<'_>,
    errors: &mut WebhookErrors<'t>,
) {
    let version = entry.version;
    if !mapping.has_vocabulary() {
        require_image(&version.references, version.at, path, errors);
        return entry.forbid_flavors(path, errors);
    }
    forbid_image(entry, path, errors);
    let path = path.field("capabilityFlavors");
    for (index, flavor) in version.flavors.iter().enumerate() {
        let path = path.index(index);
        require_image(&flavor.references, flavor.at, &path, errors);
        let path = path.field("capabilities");
        mapping::validate_flavor(flavor, mapping.vocabulary, &path, errors);
    }
}

/// Checks that the version or flavor at `path` has an image.
fn require_image(
    references: &[ImageReference<'_>],
    span: Span,
    path: &Path<'_>,
    errors: &mut WebhookErrors<'_>,
) {
    mapping::require_reference(Spanned::new(image_name(references), span), "image", path, errors);
}

/// Reports an image outside the flavors.
fn forbid_image<'t>(entry: MappedVersion<'_, 't>, path: &Path<'_>, errors: &mut WebhookErrors<'t>) {
    let image = entry.version.first_reference();
    if !image.is_empty() {
        let kind = WebhookErrorKind::ArtifactOutsideFlavors(entry.of());
        errors.add(&path.field("image"), image.span, kind);
    }
}

fn validate_child<'t>(child: &NamespacedProfileConfig<'_, 't>, errors: &mut WebhookErrors<'t>) {
    child.versions(errors, |version, errors| {
        if version.core.last_entry().is_none() && !version.in_parent {
            version.core.unmapped(&IMAGES, errors);
        }
    });
    child.entries(errors, |_, _, _| {});
}

/// The webhook does not validate the structure of a child's `providerConfig`, so the conversion can
/// silently drop image references or apply them more broadly.
fn validate_unchecked<'t>(mapping: &ImageMapping<'_, 't>, errors: &mut WebhookErrors<'t>) {
    mapping::validate_structure(mapping.config, &IMAGES, errors, |entry, path, errors| {
        let version = entry.version;
        match (mapping.has_vocabulary(), version.flavors.first()) {
            (true, None) => {
                require_image(&version.references, version.at, path, errors);
                if mapping.vocabulary.architectures().len() > 1 {
                    forbid_image(entry, path, errors);
                }
            }
            (false, Some(first)) if !first.has_reference() => {
                let path = path.field("capabilityFlavors");
                require_image(&first.references, first.at, &path.index(0), errors);
            }
            (false, Some(_)) if version.flavors.len() == 1 => {}
            (false, Some(_)) => entry.forbid_flavors(path, errors),
            _ => validate_entry(mapping, entry, path, errors),
        }
    });
}

/// Converts a child's `providerConfig` to the parent's format.
fn convert_config(config: &mut ProviderImages<'_>, has_vocabulary: bool) {
    for version in config.versions_mut() {
        if has_vocabulary && version.flavors.is_empty() {
            let at = version.at;
            version.flavors.value.push(ProviderFlavor {
                at,
                span: at,
                capabilities: Spanned::new(Vec::new(), at),
                references: std::mem::take(&mut version.references),
                skip_marketplace_agreement: Spanned::new(None, at),
                regions: Spanned::new(Vec::new(), at),
            });
        } else if !has_vocabulary && let Some(first) = version.flavors.first() {
            version.references.clone_from(&first.references);
            version.flavors.value.clear();
        }
    }
}

fn image_name<'t>(references: &[ImageReference<'t>]) -> &'t str {
    references.first().map_or("", |reference| *reference.value)
}

/// Renders the converted fields of a version, leaving the others as written.
fn finish_version(version: &ProviderVersion<'_>, map: &mut Map<String, Json>) {
    let written = map.get("capabilityFlavors").and_then(Json::as_array).map_or(0, Vec::len);
    match version.flavors.first() {
        Some(flavor) if written == 0 => {
            map.remove("image");
            map.insert(
                "capabilityFlavors".to_owned(),
                json!([{ "image": image_name(&flavor.references) }]),
            );
        }
        None if written > 0 => {
            map.remove("image");
            let image = Some(image_name(&version.references)).filter(|image| !image.is_empty());
            map.extend(image.map(|image| ("image".to_owned(), Json::from(image))));
            map.insert("capabilityFlavors".to_owned(), Json::Null);
        }
        _ => {}
    }
}
