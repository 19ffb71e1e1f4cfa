//! The vsphere provider, with global or regional VM template paths
//! (`docs/gardener/providers/vsphere.md`). There is no webhook, so an invalid profile fails when
//! the controllers read it. Error paths are relative to `providerConfig`.

use std::collections::{BTreeMap, HashSet};

use cpcap_base::model::cursor::{Cursor, Spanned};
use cpcap_base::model::path::Path;

use crate::provider::checks::{Decoding, ProviderChecks, ValidatingComponent};
use crate::provider::config::{
    ArchitectureAt, ProviderFieldNames, ProviderImage, ProviderImages, ProviderVersion,
    RegionMapping,
};
use crate::provider::fault::{MissingProviderField, ValueFormat, WebhookErrorKind, WebhookErrors};
use crate::provider::legacy_only::KnownVersions;
use crate::provider::lookup::syntax::ReferenceSyntax;
use crate::provider::lookup::{self, ArtifactLookup, FlavorCandidate, LookupStrategy, NoArtifact};
use crate::provider::mapping::{self, ImageMapping};
use crate::provider::setting_lists::{
    MACHINE_TYPE_OPTIONS, NAME, SettingList, SettingQuery, UsedEntry, find_item,
};
use crate::provider::value_formats::is_name_prefix;
use crate::provider::{Provider, schema};

pub(crate) static PROVIDER: Provider = Provider {
    name: schema::vsphere::NAME,
    title: "vSphere",
    api_version: "vsphere.provider.extensions.gardener.cloud/v1alpha1",
    config: Some(&schema::vsphere::CLOUD_PROFILE_CONFIG),
    fields: FIELDS,
    adjust: Some(read_regional_images),
    // The schema is incomplete, so unknown fields are not reported.
    checks: ProviderChecks {
        judge: ValidatingComponent::Controller,
        decoding: Decoding::Lenient,
        needs_config: false,
        relative: true,
        ..ProviderChecks::WEBHOOK
    },
    validate,
    lookup: ArtifactLookup::plain(LookupStrategy::Entries(find_entry)),
    reference_syntax: |_| ReferenceSyntax::Name,
    lists: &[
        MACHINE_TYPE_OPTIONS,
        SettingList {
            paths: &["regions"],
            collections: &[("regions", NAME), ("zones", NAME)],
            find_used: find_zones,
        },
    ],
    ..Provider::BASE
};

const FIELDS: ProviderFieldNames = ProviderFieldNames {
    references: &["path"],
    in_region: Some("path"),
    of_one_architecture: &[],
    architecture: ArchitectureAt::Nowhere,
};
const SIZES: &[&str] = &["LARGE", "MEDIUM", "SMALL"];
/// The fields that a region must set.
const REQUIRED_REGION_FIELDS: [&str; 7] = [
    "name",
    "vsphereHost",
    "nsxtHost",
    "snatIPPool",
    "transportZone",
    "logicalTier0Router",
    "edgeCluster",
];

/// Converts the per-region image lists to region mappings.
fn read_regional_images<'t>(provider_images: &mut ProviderImages<'t>, config: Cursor<'t>) {
    let in_region = |region: Cursor<'t>| {
        let name = region.field("name").string();
        let mut images =
            region.field("machineImages").list(|image| ProviderImage::read(image, &FIELDS)).value;
        for version in images.iter_mut().flat_map(|image| image.versions.value.to_mut()) {
            *version = to_regional_entry(version, name);
        }
        images
    };
    let images = config.field("regions").list(in_region).value;
    provider_images.of_regions = images.into_iter().flatten().collect();
}

fn to_regional_entry<'t>(
    version: &ProviderVersion<'t>,
    region: Spanned<&'t str>,
) -> ProviderVersion<'t> {
    let mapping = RegionMapping {
        at: version.at,
        name: region,
        reference: version.first_reference(),
        architecture: Spanned::new(None, version.at),
    };
    ProviderVersion {
        references: Vec::new(),
        regions: Spanned::new(vec![mapping], version.at),
        ..version.clone()
    }
}

fn find_entry<'a, 't>(
    entries: &[&'a ProviderVersion<'t>],
    region: &str,
    _: &str,
) -> Option<Result<FlavorCandidate<'a, 't>, NoArtifact>> {
    for entry in entries {
        if let Some(mapping) = entry.regions.iter().find(|mapping| *mapping.name == region) {
            return Some(Ok(lookup::legacy_format(entry, Vec::new(), Some(mapping))));
        }
    }
    let global = entries.iter().find(|entry| entry.regions.is_empty())?;
    Some(Ok(lookup::legacy_format(global, Vec::new(), None)))
}

fn validate<'t>(mapping: &ImageMapping<'_, 't>, errors: &mut WebhookErrors<'t>) {
    let Some(config) = mapping.part else { return };
    let known = KnownVersions::new(mapping.core);
    let images_path = Path::new("machineImages");
    mapping::require_images(mapping.config, &images_path, errors);
    known.validate_images(&mapping.config.images, "path", &images_path, errors);
    validate_settings(config, errors);
    validate_machine_types(mapping, config, errors);
    let regions_path = Path::new("regions");
    let regions = config.field("regions").list(|region| region);
    for (index, entry) in regions.iter().enumerate() {
        let path = regions_path.index(index);
        validate_region(*entry, config, &path, errors);
        let images = entry.field("machineImages").list(|image| ProviderImage::read(image, &FIELDS));
        known.validate_images(&images, "path", &path.field("machineImages"), errors);
    }
}

fn validate_settings<'t>(config: Cursor<'t>, errors: &mut WebhookErrors<'t>) {
    let load_balancer = config.field("constraints").field("loadBalancerConfig");
    let size = load_balancer.field("size").string();
    if !SIZES.contains(&*size) {
        let path = Path::new("constraints");
        let path = path.field("loadBalancerConfig");
        let kind = WebhookErrorKind::NotAllowed {
            what: "load balancer size",
            value: *size,
            allowed: SIZES,
        };
        errors.add(&path.field("size"), size.span, kind);
    }
    let prefix = config.field("namePrefix").string();
    if !is_name_prefix(*prefix) {
        errors.add_malformed(&Path::new("namePrefix"), prefix, ValueFormat::NamePrefix);
    }
    errors.require_string(&Path::ROOT, config, "defaultClassStoragePolicyName");
}

fn validate_machine_types<'t>(
    mapping: &ImageMapping<'_, 't>,
    config: Cursor<'t>,
    errors: &mut WebhookErrors<'t>,
) {
    let listed: HashSet<&str> =
        mapping.core.machine_types.iter().map(|machine_type| *machine_type.name).collect();
    let path = Path::new("machineTypeOptions");
    let mut seen = BTreeMap::new();
    let options = config.field("machineTypeOptions").list(|entry| entry);
    for (index, entry) in options.iter().enumerate() {
        let path = path.index(index);
        let path = path.field("name");
        let name = entry.field("name").string();
        if errors.require_unique(&path, name, *name, &mut seen) && !listed.contains(*name) {
            let kind = WebhookErrorKind::MachineTypeNotInProfile(*name);
            errors.add(&path, name.span, kind);
        }
    }
}

fn validate_region<'t>(
    region: Cursor<'t>,
    config: Cursor<'t>,
    path: &Path<'_>,
    errors: &mut WebhookErrors<'t>,
) {
    for field in REQUIRED_REGION_FIELDS {
        errors.require_string(path, region, field);
    }
    let [regional, global] =
        [region, config].map(|parent| parent.field("dnsServers").list(|server| server));
    if global.is_empty() {
        errors.require_list(&path.field("dnsServers"), &regional, "dnsServers");
    }
    // The extension runs this check per region, so it is skipped if there are no regions.
    let options = config.field("dhcpOptions").list(|option| option);
    for (index, option) in options.iter().enumerate() {
        let code = option.field("code").integer();
        if code.is_none_or(|code| code <= 0) {
            let path = Path::new("dhcpOptions");
            let kind = WebhookErrorKind::NotPositive(code.unwrap_or_default());
            errors.add(&path.index(index).field("code"), code.span, kind);
        }
    }
    let zones = region.field("zones").list(|zone| zone);
    let path = path.field("zones");
    errors.require_list(&path, &zones, "zones");
    for (index, entry) in zones.iter().enumerate() {
        validate_zone(*entry, region, &path.index(index), errors);
    }
}

/// Checks that a zone sets each field, unless its region does.
fn validate_zone<'t>(
    zone: Cursor<'t>,
    region: Cursor<'t>,
    path: &Path<'_>,
    errors: &mut WebhookErrors<'t>,
) {
    errors.require_string(path, zone, "name");
    let is_set = |parent: Cursor<'t>, field: &&str| !parent.field(field).string().is_empty();
    if !is_set(region, &"datacenter") {
        errors.require_string(path, zone, "datacenter");
    }
    let stores: &[&str] = &["datastore", "datastoreCluster"];
    let is_inherited_or_set = |field| is_set(zone, field) || is_set(region, field);
    if !stores.iter().any(is_inherited_or_set) {
        let missing = MissingProviderField::OneOf(stores);
        errors.add_missing(&path.field("datastore"), zone.at(), missing);
    }
    let hosts: &[&str] = &["computeCluster", "resourcePool", "hostSystem"];
    if !hosts.iter().any(|field| is_set(zone, field)) {
        errors.add_missing(path, zone.at(), MissingProviderField::OneOf(hosts));
    }
}

fn find_zones(query: SettingQuery<'_>) -> Vec<UsedEntry> {
    let Some(region) = query.find_region("regions", "name") else {
        return Vec::new();
    };
    let pools = query.pools().into_iter();
    let zones = pools.flat_map(|pool| pool.field("zones").list(|zone| *zone.string()).value);
    let zones = zones.filter(|zone| find_item(region.field("zones"), "name", zone).is_some());
    let mut entries = vec![UsedEntry::required("settings for region", query.region())];
    entries.extend(zones.map(|zone| UsedEntry::required("settings for zone", zone)));
    entries
}
