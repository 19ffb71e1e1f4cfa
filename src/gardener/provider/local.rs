//! The local provider, with one global container image per version or flavor
//! (`docs/gardener/providers/local.md`). It does not mutate `spec.machineImages`.

use serde_json::{Map, Value as Json, json};

use crate::base::model::cursor::Spanned;
use crate::base::model::path::Path;
use crate::gardener::provider::checks::ProviderChecks;
use crate::gardener::provider::child::NamespacedProfileConfig;
use crate::gardener::provider::config::{
    ArchitectureAt, ImageReference, ProviderFieldNames, ProviderFlavor, ProviderImages,
    ProviderVersion,
};
use crate::gardener::provider::fault::{MissingProviderField, WebhookErrorKind, WebhookErrors};
use crate::gardener::provider::lookup::{self, ArtifactLookup, EntrySelection, LookupStrategy};
use crate::gardener::provider::mapping::{
    self, CoreVersion, EmptyImages, ImageMapping, MappedVersion,
};
use crate::gardener::provider::merge::VersionMergeStrategy;
use crate::gardener::provider::settings::ProviderSettings;
use crate::gardener::provider::{IMAGES, Provider, schema, worker_status};

pub(crate) static PROVIDER: Provider = Provider {
    name: "local",
    title: "local",
    api_version: "local.provider.extensions.gardener.cloud/v1alpha1",
    config: Some(&schema::LOCAL_CLOUDPROFILECONFIG),
    others: &[("WorkerStatus", &worker_status::LOCAL)],
    tolerates_missing_header: false,
    fields: ProviderFieldNames {
        references: &["image"],
        in_region: None,
        of_one_architecture: &[],
        architecture: ArchitectureAt::Nowhere,
    },
    adjust: None,
    checks: ProviderChecks {
        unchecked_in_child: Some(unchecked_in_child),
        ..ProviderChecks::WEBHOOK
    },
    validate,
    validate_child: Some(validate_child),
    convert: Some(convert),
    merge: VersionMergeStrategy::ByVersion,
    finish_version: Some(finish_version),
    finish: None,
    derive: None,
    shoots: None,
    accelerates: None,
    settings: ProviderSettings::NONE,
    lookup: ArtifactLookup {
        way: LookupStrategy::Flavors,
        vocabulary: &[],
        completes_machine_types: false,
        entries: EntrySelection::First,
        candidates: |entry, _, out| lookup::flavors(entry, None, false, out),
        direct: Some(|entry, _| Some(lookup::legacy_format(entry, Vec::new(), None))),
        needs_architecture: false,
        needs_name: false,
        judges_shoots: false,
    },
};

fn validate<'t>(mapping: &ImageMapping<'_, 't>, faults: &mut WebhookErrors<'t>) {
    if mapping.config.images.is_empty() {
        return mapping::some_images(mapping.config, &IMAGES, faults);
    }
    mapping::validate_structure(mapping.config, &IMAGES, faults, |entry, path, faults| {
        structure(mapping, entry, path, faults);
    });
    if !faults.is_empty() {
        return;
    }
    // The webhook reports `spec.machineImages` indices under the `providerConfig` path.
    mapping::compare_images(
        mapping,
        &IMAGES,
        EmptyImages::Skipped,
        faults,
        |version, path, faults| {
            if mapping.has_vocabulary() {
                compare(mapping, version, path, faults);
            }
        },
    );
}

fn structure<'t>(
    mapping: &ImageMapping<'_, 't>,
    entry: MappedVersion<'_, 't>,
    path: &Path<'_>,
    faults: &mut WebhookErrors<'t>,
) {
    let version = entry.version;
    let (image, flavors) = (path.field("image"), path.field("capabilityFlavors"));
    if !mapping.has_vocabulary() {
        if !version.has_reference() {
            faults.add(
                &image,
                version.at,
                WebhookErrorKind::Missing(MissingProviderField::Reference("image")),
            );
        }
        if !version.flavors.is_empty() {
            faults.add(
                &flavors,
                version.flavors.span,
                WebhookErrorKind::FlavorsWithoutVocabulary(entry.of()),
            );
        }
        return;
    }
    if let Some(reference) = version
        .references
        .first()
        .filter(|reference| !reference.value.is_empty())
    {
        faults.add(
            &image,
            reference.value.span,
            WebhookErrorKind::ArtifactOutsideFlavors(entry.of()),
        );
    }
    for (index, flavor) in version.flavors.iter().enumerate() {
        let path = flavors.index(index);
        if !flavor.has_reference() {
            faults.add(
                &path.field("image"),
                flavor.at,
                WebhookErrorKind::Missing(MissingProviderField::Reference("image")),
            );
        }
        mapping::validate_flavor(
            flavor,
            mapping.vocabulary,
            &path.field("capabilities"),
            faults,
        );
    }
}

fn compare<'t>(
    mapping: &ImageMapping<'_, 't>,
    core: &CoreVersion<'_, 't>,
    path: &Path<'_>,
    faults: &mut WebhookErrors<'t>,
) {
    match core.mapped.last(*core.version.version()) {
        Some(entry) => core.flavors(mapping, &entry.flavors, path, faults),
        None => core.unmapped(path, faults),
    }
}

fn validate_child<'t>(child: &NamespacedProfileConfig<'_, 't>, faults: &mut WebhookErrors<'t>) {
    child.versions(faults, |version, faults| {
        if version
            .core
            .mapped
            .last(version.core.of().version)
            .is_none()
            && !version.in_parent
        {
            version.core.unmapped(&IMAGES, faults);
        }
    });
    child.entries(faults, |_, _, _| {});
}

/// The webhook does not validate the structure of a child's `providerConfig`, so `convert` can
/// silently drop image references or apply them more broadly.
fn unchecked_in_child<'t>(mapping: &ImageMapping<'_, 't>, faults: &mut WebhookErrors<'t>) {
    mapping::validate_structure(mapping.config, &IMAGES, faults, |entry, path, faults| {
        let version = entry.version;
        match (mapping.has_vocabulary(), version.flavors.first()) {
            (true, None) => match version
                .references
                .first()
                .filter(|reference| !reference.value.is_empty())
            {
                None => faults.add(
                    &path.field("image"),
                    version.at,
                    WebhookErrorKind::Missing(MissingProviderField::Reference("image")),
                ),
                Some(reference) if mapping.vocabulary.architectures().len() > 1 => {
                    faults.add(
                        &path.field("image"),
                        reference.value.span,
                        WebhookErrorKind::ArtifactOutsideFlavors(entry.of()),
                    );
                }
                Some(_) => {}
            },
            (false, Some(first)) if !first.has_reference() => {
                let path = path.field("capabilityFlavors");
                faults.add(
                    &path.index(0).field("image"),
                    first.at,
                    WebhookErrorKind::Missing(MissingProviderField::Reference("image")),
                );
            }
            (false, Some(_)) if version.flavors.len() == 1 => {}
            (false, Some(_)) => {
                faults.add(
                    &path.field("capabilityFlavors"),
                    version.flavors.span,
                    WebhookErrorKind::FlavorsWithoutVocabulary(entry.of()),
                );
            }
            _ => structure(mapping, entry, path, faults),
        }
    });
}

/// Converts a child's `providerConfig` to the parent's format.
fn convert(config: &mut ProviderImages<'_>, has_vocabulary: bool) {
    for version in config
        .images
        .value
        .iter_mut()
        .flat_map(|image| &mut image.versions.value)
    {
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

fn image<'t>(references: &[ImageReference<'t>]) -> &'t str {
    references.first().map_or("", |reference| *reference.value)
}

/// Renders the converted fields of a version, leaving the others as written.
fn finish_version(version: &ProviderVersion<'_>, map: &mut Map<String, Json>) {
    let written = map
        .get("capabilityFlavors")
        .and_then(Json::as_array)
        .map_or(0, Vec::len);
    match version.flavors.first() {
        Some(flavor) if written == 0 => {
            map.remove("image");
            map.insert(
                "capabilityFlavors".to_owned(),
                json!([{ "image": image(&flavor.references) }]),
            );
        }
        None if written > 0 => {
            map.remove("image");
            let image = Some(image(&version.references)).filter(|image| !image.is_empty());
            map.extend(image.map(|image| ("image".to_owned(), Json::from(image))));
            map.insert("capabilityFlavors".to_owned(), Json::Null);
        }
        _ => {}
    }
}
