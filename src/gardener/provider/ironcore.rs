//! The ironcore provider, with one global image per version and architecture
//! (`docs/gardener/providers/ironcore.md`). It does not support capabilities or mutate
//! `spec.machineImages`.

use crate::base::model::cursor::{Cursor, Spanned};
use crate::base::model::name::label_faults;
use crate::base::model::path::{FieldPath, Path};
use crate::gardener::capability::ARCHITECTURE;
use crate::gardener::provider::child::NamespacedProfileConfig;
use crate::gardener::provider::config::{ArchitectureAt, ProviderFieldNames, ProviderVersion};
use crate::gardener::provider::fault::{
    MissingProviderField, ValueFormat, WebhookError, WebhookErrorKind, WebhookErrors,
};
use crate::gardener::provider::lookup::{
    self, ArtifactLookup, FlavorCandidate, LookupStrategy, NoArtifact,
};
use crate::gardener::provider::mapping::{
    self, CoreVersion, EmptyImages, ImageMapping, MappedVersion,
};
use crate::gardener::provider::merge::VersionMergeStrategy;
use crate::gardener::provider::{
    CORE_IMAGES, IMAGES, PROVIDER_CONFIG, Provider, legacy_only, schema,
};

pub(crate) static PROVIDER: Provider = Provider {
    name: "ironcore",
    title: "IronCore",
    api_version: "ironcore.provider.extensions.gardener.cloud/v1alpha1",
    config: Some(&schema::IRONCORE_CLOUDPROFILECONFIG),
    fields: ProviderFieldNames {
        references: &["image"],
        in_region: None,
        of_one_architecture: &[],
        architecture: ArchitectureAt::Version,
    },
    validate,
    validate_child: Some(validate_child),
    merge: VersionMergeStrategy::ByVersion,
    lookup: ArtifactLookup::plain(LookupStrategy::Entries(choose)),
    ..legacy_only::BASE
};

fn validate<'t>(mapping: &ImageMapping<'_, 't>, faults: &mut WebhookErrors<'t>) {
    mapping::validate_structure(mapping.config, &IMAGES, faults, structure);
    mapping::compare_images(mapping, &CORE_IMAGES, EmptyImages::Skipped, faults, compare);
    if let Some(part) = mapping.part {
        storage_classes(part.field("storageClasses"), faults);
    }
}

fn structure<'t>(entry: MappedVersion<'_, 't>, path: &Path<'_>, faults: &mut WebhookErrors<'t>) {
    let version = entry.version;
    if !version.has_reference() {
        let span = version
            .references
            .first()
            .map_or(version.at, |reference| reference.value.span);
        faults.add(
            &path.field("image"),
            span,
            WebhookErrorKind::Missing(MissingProviderField::Reference("image")),
        );
    }
    mapping::known_architecture(
        Spanned::new(version.architecture(), version.architecture.span),
        &path.field("architecture"),
        faults,
    );
}

/// Checks each of a version's architectures, which the API server derives from its flavors.
fn compare<'t>(core: &CoreVersion<'_, 't>, path: &Path<'_>, faults: &mut WebhookErrors<'t>) {
    for fault in missing(core) {
        faults.add(path, fault.span, fault.what);
    }
}

/// The entries that `providerConfig` lacks for a version of the profile.
fn missing<'t>(core: &CoreVersion<'_, 't>) -> Vec<WebhookError<'t>> {
    let mut entries = core.mapped.entries(*core.version.version()).peekable();
    let fault = |span, what| WebhookError {
        field: FieldPath::ROOT,
        span,
        what,
    };
    let architectures = core.version.architectures.iter();
    if entries.peek().is_none() {
        return architectures
            .take(1)
            .map(|_| {
                fault(
                    core.version.version().span,
                    WebhookErrorKind::UnmappedVersion(core.of()),
                )
            })
            .collect();
    }
    let has: Vec<&str> = entries.map(ProviderVersion::architecture).collect();
    let lacks = architectures.filter(|architecture| !has.contains(&architecture.value));
    let what = |architecture: &Spanned<&'t str>| WebhookErrorKind::UnmappedArchitecture {
        of: core.of(),
        architecture: architecture.value,
    };
    lacks
        .map(|architecture| fault(architecture.span, what(architecture)))
        .collect()
}

/// Validates the storage classes. The webhook reports field paths that do not exist.
fn storage_classes<'t>(classes: Cursor<'t>, faults: &mut WebhookErrors<'t>) {
    let path = PROVIDER_CONFIG.field("storageClasses");
    let mut class = |class: Cursor<'t>, path: &Path<'_>| {
        let name = class.field("name").string();
        if !label_faults(*name).is_empty() {
            faults.add(
                &path.field("name"),
                name.span,
                WebhookErrorKind::Malformed {
                    what: ValueFormat::DnsLabel,
                    value: *name,
                },
            );
        }
    };
    if classes.field("default").is_set() {
        class(
            classes.field("default"),
            &path.field("defaultStorageClasses"),
        );
    }
    let additional = path.field("additionalStorageClasses");
    for (index, entry) in classes
        .field("additional")
        .list(|entry| entry)
        .iter()
        .enumerate()
    {
        class(*entry, &additional.index(index));
    }
}

fn validate_child<'t>(child: &NamespacedProfileConfig<'_, 't>, faults: &mut WebhookErrors<'t>) {
    mapping::validate_structure(child.mapping.config, &IMAGES, faults, structure);
    child.versions(faults, |version, faults| {
        if !version.in_parent {
            compare(&version.core, &IMAGES, faults);
        }
    });
    child.entries(faults, |entry, _, faults| {
        let architecture = entry.version.architecture();
        let listed = child.own(entry.of()).is_some_and(|own| {
            own.architectures
                .iter()
                .any(|value| value.value == architecture)
        });
        if !listed {
            child.excess_architecture(
                entry.of(),
                Spanned::new(architecture, entry.version.architecture.span),
                None,
                faults,
            );
        }
    });
}

/// An entry without an architecture never matches: the extension does not default it, and pools
/// always have one.
fn choose<'a, 't>(
    entries: &[&'a ProviderVersion<'t>],
    _: &str,
    architecture: &str,
) -> Option<Result<FlavorCandidate<'a, 't>, NoArtifact>> {
    if let Some(entry) = entries
        .iter()
        .find(|entry| entry.architecture.value == Some(architecture))
    {
        return Some(Ok(lookup::legacy_format(entry, Vec::new(), None)));
    }
    if let Some(entry) = entries.iter().find(|entry| entry.architecture.is_none()) {
        return Some(Err(NoArtifact::NoArchitecture(entry.at)));
    }
    let flavors: Vec<_> = entries
        .iter()
        .map(|entry| (entry.at, vec![ARCHITECTURE.to_owned()]))
        .collect();
    (!flavors.is_empty()).then_some(Err(NoArtifact::Incompatible { flavors }))
}
