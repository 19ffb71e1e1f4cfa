//! The ironcore provider, with one global image per version and architecture
//! (`docs/gardener/providers/ironcore.md`). It does not support capabilities or mutate
//! `spec.machineImages`.

use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::name::label_faults;
use cpcap_base::model::path::Path;

use crate::capability::ARCHITECTURE;
use crate::provider::child::NamespacedProfileConfig;
use crate::provider::config::{ArchitectureAt, ProviderFieldNames, ProviderVersion};
use crate::provider::entries::{self, VersionEntries};
use crate::provider::fault::{ValueFormat, WebhookErrors};
use crate::provider::lookup::{self, ArtifactLookup, FlavorCandidate, LookupStrategy, NoArtifact};
use crate::provider::mapping::{self, CoreVersion, EmptyImages, ImageMapping, MappedVersion};
use crate::provider::merge::VersionMergeStrategy;
use crate::provider::setting_lists::{NAME, SettingList, UsedEntry, list_storage_classes};
use crate::provider::{CORE_IMAGES, IMAGES, PROVIDER_CONFIG, Provider, schema};

pub(crate) static PROVIDER: Provider = Provider {
    name: schema::ironcore::NAME,
    title: "IronCore",
    api_version: "ironcore.provider.extensions.gardener.cloud/v1alpha1",
    config: Some(&schema::ironcore::CLOUD_PROFILE_CONFIG),
    fields: ProviderFieldNames {
        references: &["image"],
        in_region: None,
        of_one_architecture: &[],
        architecture: ArchitectureAt::Version,
    },
    validate,
    validate_child: Some(validate_child),
    merge: VersionMergeStrategy::ByVersion,
    lookup: ArtifactLookup::plain(LookupStrategy::Entries(find_entry)),
    lists: &[
        SettingList {
            paths: &["storageClasses.additional"],
            collections: &[("additional", NAME)],
            find_used: |query| {
                list_storage_classes(query.config.field("storageClasses").field("additional"))
            },
        },
        REGION_CONFIGS,
    ],
    ..Provider::BASE
};

fn validate<'t>(mapping: &ImageMapping<'_, 't>, errors: &mut WebhookErrors<'t>) {
    mapping::validate_structure(mapping.config, &IMAGES, errors, validate_entry);
    mapping::compare_images(mapping, &CORE_IMAGES, EmptyImages::Skipped, errors, compare_version);
    if let Some(config) = mapping.part {
        validate_storage_classes(config.field("storageClasses"), errors);
    }
}

fn validate_entry<'t>(
    entry: MappedVersion<'_, 't>,
    path: &Path<'_>,
    errors: &mut WebhookErrors<'t>,
) {
    mapping::require_reference(entry.version.first_reference(), "image", path, errors);
    entries::validate_architecture(entry.version, path, errors);
}

/// Checks each of a version's architectures, which the API server derives from its flavors.
fn compare_version<'t>(
    core: &CoreVersion<'_, 't>,
    path: &Path<'_>,
    errors: &mut WebhookErrors<'t>,
) {
    VersionEntries::new(core).require_architectures(path, errors);
}

/// Validates the storage classes. The webhook reports field paths that do not exist.
fn validate_storage_classes<'t>(classes: Cursor<'t>, errors: &mut WebhookErrors<'t>) {
    let mut validate_name = |class: Cursor<'t>, path: &Path<'_>| {
        let name = class.field("name").string();
        if !label_faults(*name).is_empty() {
            errors.add_malformed(&path.field("name"), name, ValueFormat::DnsLabel);
        }
    };
    let path = PROVIDER_CONFIG.field("storageClasses");
    let default = classes.field("default");
    if default.is_set() {
        validate_name(default, &path.field("defaultStorageClasses"));
    }
    let path = path.field("additionalStorageClasses");
    let additional = classes.field("additional").list(|class| class);
    for (index, class) in additional.iter().enumerate() {
        validate_name(*class, &path.index(index));
    }
}

fn validate_child<'t>(child: &NamespacedProfileConfig<'_, 't>, errors: &mut WebhookErrors<'t>) {
    mapping::validate_structure(child.mapping.config, &IMAGES, errors, validate_entry);
    child.versions(errors, |version, errors| {
        if !version.in_parent {
            compare_version(&version.core, &IMAGES, errors);
        }
    });
    child.entries(errors, |entry, _, errors| {
        let architecture = entry.version.spanned_architecture();
        let version = child.own(entry.of());
        let listed = version.map_or(&[][..], |version| &version.architectures);
        if !listed.iter().any(|name| name.value == *architecture) {
            child.excess_architecture(entry.of(), architecture, None, errors);
        }
    });
}

/// An entry without an architecture never matches: the extension does not default it, and pools
/// always have one.
fn find_entry<'a, 't>(
    entries: &[&'a ProviderVersion<'t>],
    _: &str,
    architecture: &str,
) -> Option<Result<FlavorCandidate<'a, 't>, NoArtifact>> {
    if let Some(entry) = entries.iter().find(|entry| entry.architecture.value == Some(architecture))
    {
        return Some(Ok(lookup::legacy_format(entry, Vec::new(), None)));
    }
    if let Some(entry) = entries.iter().find(|entry| entry.architecture.is_none()) {
        return Some(Err(NoArtifact::NoArchitecture(entry.at)));
    }
    let flavors: Vec<_> =
        entries.iter().map(|entry| (entry.at, vec![ARCHITECTURE.to_owned()])).collect();
    (!flavors.is_empty()).then_some(Err(NoArtifact::Incompatible { flavors }))
}

pub(super) const REGION_CONFIGS: SettingList = SettingList {
    paths: &["regionConfigs"],
    collections: &[("regionConfigs", NAME)],
    find_used: |query| {
        let region = query.find_region("regionConfigs", "name");
        Vec::from_iter(region.map(|_| UsedEntry::required("settings for region", query.region())))
    },
};
