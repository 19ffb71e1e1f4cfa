//! The vsphere provider, with global or regional VM template paths
//! (`docs/gardener/providers/vsphere.md`). There is no webhook, so an invalid profile fails when
//! the controllers read it. Error paths are relative to `providerConfig`.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::model::cursor::{Cursor, Spanned};
use crate::base::model::path::Path;
use crate::gardener::provider::Provider;
use crate::gardener::provider::checks::{Decoding, ProviderChecks, ValidatingComponent};
use crate::gardener::provider::config::{
    ArchitectureAt, ProviderFieldNames, ProviderImage, ProviderImages, ProviderVersion,
    RegionMapping,
};
use crate::gardener::provider::fault::{
    MissingProviderField, ValueFormat, WebhookErrorKind, WebhookErrors,
};
use crate::gardener::provider::legacy_only::{self, KnownVersions};
use crate::gardener::provider::lookup::{
    self, ArtifactLookup, FlavorCandidate, LookupStrategy, NoArtifact,
};
use crate::gardener::provider::mapping::{self, ImageMapping};
use crate::gardener::provider::schema;
use crate::gardener::provider::value_formats::is_name_prefix;

pub(crate) static PROVIDER: Provider = Provider {
    name: "vsphere",
    title: "vSphere",
    api_version: "vsphere.provider.extensions.gardener.cloud/v1alpha1",
    config: Some(&schema::VSPHERE_CLOUDPROFILECONFIG),
    fields: FIELDS,
    adjust: Some(of_regions),
    // The schema is incomplete, so unknown fields are not reported.
    checks: ProviderChecks {
        judge: ValidatingComponent::Controller,
        decoding: Decoding::Lenient,
        needs_config: false,
        relative: true,
        ..ProviderChecks::WEBHOOK
    },
    validate,
    lookup: ArtifactLookup::plain(LookupStrategy::Entries(choose)),
    ..legacy_only::BASE
};

const FIELDS: ProviderFieldNames = ProviderFieldNames {
    references: &["path"],
    in_region: Some("path"),
    of_one_architecture: &[],
    architecture: ArchitectureAt::Nowhere,
};
const SIZES: &[&str] = &["LARGE", "MEDIUM", "SMALL"];
/// The fields that a region must set.
const OF_REGION: [&str; 7] = [
    "name",
    "vsphereHost",
    "nsxtHost",
    "snatIPPool",
    "transportZone",
    "logicalTier0Router",
    "edgeCluster",
];

/// Converts the per-region image lists to region mappings.
fn of_regions<'t>(config: &mut ProviderImages<'t>, part: Cursor<'t>) {
    let in_region = |region: Cursor<'t>| {
        let name = region.field("name").string();
        let mut images = region
            .field("machineImages")
            .list(|image| ProviderImage::read(image, &FIELDS))
            .value;
        for version in images
            .iter_mut()
            .flat_map(|image| &mut image.versions.value)
        {
            *version = for_region(version, name);
        }
        images
    };
    config.of_regions = part
        .field("regions")
        .list(in_region)
        .value
        .into_iter()
        .flatten()
        .collect();
}

fn for_region<'t>(version: &ProviderVersion<'t>, region: Spanned<&'t str>) -> ProviderVersion<'t> {
    let reference = version
        .references
        .first()
        .map_or(Spanned::new("", version.at), |reference| reference.value);
    let mapping = RegionMapping {
        at: version.at,
        name: region,
        reference,
        architecture: Spanned::new(None, version.at),
    };
    ProviderVersion {
        references: Vec::new(),
        regions: Spanned::new(vec![mapping], version.at),
        ..version.clone()
    }
}

fn choose<'a, 't>(
    entries: &[&'a ProviderVersion<'t>],
    region: &str,
    _: &str,
) -> Option<Result<FlavorCandidate<'a, 't>, NoArtifact>> {
    let by_region = entries.iter().find_map(|entry| {
        Some((
            *entry,
            entry
                .regions
                .iter()
                .find(|mapping| *mapping.name == region)?,
        ))
    });
    if let Some((entry, mapping)) = by_region {
        return Some(Ok(lookup::legacy_format(entry, Vec::new(), Some(mapping))));
    }
    let global = entries.iter().find(|entry| entry.regions.is_empty())?;
    Some(Ok(lookup::legacy_format(global, Vec::new(), None)))
}

fn validate<'t>(mapping: &ImageMapping<'_, 't>, faults: &mut WebhookErrors<'t>) {
    let Some(part) = mapping.part else { return };
    let known = KnownVersions::new(mapping.core);
    let at = Path::new("machineImages");
    mapping::some_images(mapping.config, &at, faults);
    known.compare(&mapping.config.images, "path", &at, faults);
    settings(part, faults);
    machine_types(mapping, part, faults);
    let regions = Path::new("regions");
    for (index, entry) in part
        .field("regions")
        .list(|region| region)
        .iter()
        .enumerate()
    {
        let path = regions.index(index);
        region(*entry, part, &path, faults);
        let images = entry
            .field("machineImages")
            .list(|image| ProviderImage::read(image, &FIELDS));
        known.compare(&images, "path", &path.field("machineImages"), faults);
    }
}

fn settings<'t>(part: Cursor<'t>, faults: &mut WebhookErrors<'t>) {
    let config = part.field("constraints").field("loadBalancerConfig");
    let size = config.field("size").string();
    if !SIZES.contains(&*size) {
        let path = Path::new("constraints");
        let path = path.field("loadBalancerConfig");
        let what = WebhookErrorKind::NotAllowed {
            what: "load balancer size",
            value: *size,
            allowed: SIZES,
        };
        faults.add(&path.field("size"), size.span, what);
    }
    let prefix = part.field("namePrefix").string();
    if !is_name_prefix(*prefix) {
        faults.add(
            &Path::new("namePrefix"),
            prefix.span,
            WebhookErrorKind::Malformed {
                what: ValueFormat::NamePrefix,
                value: *prefix,
            },
        );
    }
    required(part, "defaultClassStoragePolicyName", &Path::ROOT, faults);
}

/// Checks that a required string field is set.
fn required<'t>(
    parent: Cursor<'t>,
    field: &'static str,
    path: &Path<'_>,
    faults: &mut WebhookErrors<'t>,
) {
    let text = parent.field(field).string();
    if text.is_empty() {
        faults.add(
            &path.field(field),
            text.span,
            WebhookErrorKind::Missing(MissingProviderField::Value(field)),
        );
    }
}

fn machine_types<'t>(
    mapping: &ImageMapping<'_, 't>,
    part: Cursor<'t>,
    faults: &mut WebhookErrors<'t>,
) {
    let known: BTreeSet<&str> = mapping
        .core
        .machine_types
        .iter()
        .map(|machine_type| *machine_type.name)
        .collect();
    let (path, mut seen) = (Path::new("machineTypeOptions"), BTreeMap::new());
    for (index, name) in part
        .field("machineTypeOptions")
        .list(|options| options.field("name").string())
        .iter()
        .enumerate()
    {
        let path = path.index(index);
        if let Some(first) = seen.get(**name) {
            faults.add(
                &path.field("name"),
                name.span,
                WebhookErrorKind::Repeated {
                    value: **name,
                    first: *first,
                },
            );
        } else if !known.contains(**name) {
            faults.add(
                &path.field("name"),
                name.span,
                WebhookErrorKind::MachineTypeNotInProfile(**name),
            );
        }
        seen.entry(**name).or_insert(name.span);
    }
}

fn region<'t>(
    region: Cursor<'t>,
    part: Cursor<'t>,
    path: &Path<'_>,
    faults: &mut WebhookErrors<'t>,
) {
    for field in OF_REGION {
        required(region, field, path, faults);
    }
    let [own, global] =
        [region, part].map(|parent| parent.field("dnsServers").list(|server| server));
    if own.is_empty() && global.is_empty() {
        faults.add(
            &path.field("dnsServers"),
            own.span,
            WebhookErrorKind::Missing(MissingProviderField::Value("dnsServers")),
        );
    }
    // The extension runs this check per region, so it is skipped if there are no regions.
    for (index, code) in part
        .field("dhcpOptions")
        .list(|option| option.field("code").integer())
        .iter()
        .enumerate()
    {
        if code.is_none_or(|code| code <= 0) {
            let path = Path::new("dhcpOptions");
            let path = path.index(index);
            faults.add(
                &path.field("code"),
                code.span,
                WebhookErrorKind::NotPositive(code.unwrap_or_default()),
            );
        }
    }
    let (zones, path) = (region.field("zones").list(|zone| zone), path.field("zones"));
    if zones.is_empty() {
        faults.add(
            &path,
            zones.span,
            WebhookErrorKind::Missing(MissingProviderField::Value("zones")),
        );
    }
    for (index, entry) in zones.iter().enumerate() {
        zone(*entry, region, &path.index(index), faults);
    }
}

/// Checks that a zone sets each field, unless its region does.
fn zone<'t>(zone: Cursor<'t>, region: Cursor<'t>, path: &Path<'_>, faults: &mut WebhookErrors<'t>) {
    required(zone, "name", path, faults);
    let is_set = |parent: Cursor<'t>, field: &&str| !parent.field(field).string().is_empty();
    if !is_set(region, &"datacenter") {
        required(zone, "datacenter", path, faults);
    }
    let stores: &[&str] = &["datastore", "datastoreCluster"];
    if !stores
        .iter()
        .any(|field| is_set(zone, field) || is_set(region, field))
    {
        faults.add(
            &path.field("datastore"),
            zone.at(),
            WebhookErrorKind::Missing(MissingProviderField::OneOf(stores)),
        );
    }
    let hosts: &[&str] = &["computeCluster", "resourcePool", "hostSystem"];
    if !hosts.iter().any(|field| is_set(zone, field)) {
        faults.add(
            path,
            zone.at(),
            WebhookErrorKind::Missing(MissingProviderField::OneOf(hosts)),
        );
    }
}
