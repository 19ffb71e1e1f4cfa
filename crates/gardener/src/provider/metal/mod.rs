//! The metal-stack provider: control planes and network isolation
//! (`docs/gardener/providers/metal.md`). Images are defined in the controller's configuration
//! rather than in `providerConfig`.

pub mod shoots;

use std::collections::{BTreeSet, HashSet};

use self::shoots::Partition;
use crate::provider::checks::ProviderChecks;
use crate::provider::fault::{ValueFormat, WebhookErrorKind, WebhookErrors};
use crate::provider::mapping::ImageMapping;
use crate::provider::node_rules::{InPlaceSupport, NodeRules};
use crate::provider::setting_lists::{SettingList, SettingQuery, UsedEntry, list_items, to_json};
use crate::provider::settings::ProviderSettings;
use crate::provider::value_formats;
use crate::provider::{PROVIDER_CONFIG, Provider, schema};
use cpcap_base::model::cursor::{Cursor, Spanned};
use cpcap_base::model::path::{FieldPath, Path};
use cpcap_base::model::url::GoUrl;
use cpcap_base::model::version::Version;
use serde_json::json;

pub(crate) static PROVIDER: Provider = Provider {
    name: schema::metal::NAME,
    title: "metal-stack",
    api_version: "metal.provider.extensions.gardener.cloud/v1alpha1",
    config: Some(&schema::metal::CLOUD_PROFILE_CONFIG),
    checks: ProviderChecks { update: Some(validate_update), ..ProviderChecks::WEBHOOK },
    validate,
    shoots: Some(shoots::validate_shoot),
    settings: ProviderSettings { in_text: locate_control_plane, ..ProviderSettings::NONE },
    lists: &[SettingList {
        paths: &["metalControlPlanes"],
        collections: &[
            ("metalControlPlanes", &[]),
            ("partitions", &[]),
            ("firewallTypes", &[]),
            ("firewallImages", &[]),
            ("firewallControllerVersions", &["version"]),
        ],
        find_used: find_partition,
    }],
    nodes: NodeRules { in_place: InPlaceSupport::Ignored, ..NodeRules::UNKNOWN },
    ..Provider::BASE
};

/// Maps an error path to its control plane. The webhook omits `partitions` from its paths, so the
/// remainder does not exist in the manifest.
fn locate_control_plane(path: &FieldPath) -> Vec<FieldPath> {
    let below = path.after(["spec", "providerConfig", "metalControlPlanes"]);
    match below.map_or(0, |below| below.len().saturating_sub(1)) {
        0 => Vec::new(),
        excess => vec![FieldPath::of(&path.steps()[..path.steps().len() - excess])],
    }
}

/// The maximum number of DNS servers.
const MAX_DNS_SERVERS: usize = 3;
/// The classifications of firewall controller versions, sorted.
const CLASSIFICATIONS: &[&str] = &["deprecated", "preview", "supported"];

fn validate<'t>(mapping: &ImageMapping<'_, 't>, errors: &mut WebhookErrors<'t>) {
    let zones: BTreeSet<&str> = mapping
        .core
        .regions
        .iter()
        .flat_map(|region| region.zones.iter())
        .map(|zone| *zone.name)
        .collect();
    let Some(config) = mapping.part else { return };
    visit_control_planes(config, |_, plane, path| {
        validate_controller_versions(plane.field("firewallControllerVersions"), path, errors);
        visit_partitions(plane, path, |name, partition, isolation| {
            if !zones.contains(*name) {
                let kind = WebhookErrorKind::NotAZone {
                    partition: *name,
                    zones: zones.iter().copied().collect(),
                };
                errors.add(path, name.span, kind);
            }
            if partition.field("networkIsolation").is_set() {
                self::validate_isolation(partition.field("networkIsolation"), isolation, errors);
            }
        });
    });
}

/// Visits each control plane with its name and path.
fn visit_control_planes<'t>(
    config: Cursor<'t>,
    mut visit: impl FnMut(&'t str, Cursor<'t>, &Path<'_>),
) {
    let path = PROVIDER_CONFIG.field("metalControlPlanes");
    let planes = config.field("metalControlPlanes");
    for (name, plane) in planes.map(|name, plane| (*name, plane)).value {
        visit(name, plane, &path.field(name));
    }
}

/// Visits each partition with its name and its network isolation path, which omits `partitions`.
fn visit_partitions<'t>(
    plane: Cursor<'t>,
    path: &Path<'_>,
    mut visit: impl FnMut(Spanned<&'t str>, Cursor<'t>, &Path<'_>),
) {
    let partitions = plane.field("partitions");
    for (name, partition) in partitions.map(|name, partition| (name, partition)).value {
        let path = path.field(*name);
        visit(name, partition, &path.field("networkIsolation"));
    }
}

fn validate_controller_versions<'t>(
    versions: Cursor<'t>,
    path: &Path<'_>,
    errors: &mut WebhookErrors<'t>,
) {
    let mut seen = HashSet::new();
    for entry in versions.list(|entry| entry).iter() {
        let version = entry.field("version").string();
        let classification = entry.field("classification").optional_string();
        if let Some(value) = classification.value.filter(|value| !CLASSIFICATIONS.contains(value)) {
            let kind = WebhookErrorKind::NotKnown {
                what: "firewall controller version classification",
                value,
                known: CLASSIFICATIONS,
            };
            let path = path.field("firewallControllerVersions");
            errors.add(&path.field("classification"), classification.span, kind);
        }
        if !seen.insert(*version) {
            errors.add(
                &path.field("firewallcontrollerversions"),
                version.span,
                WebhookErrorKind::RepeatedVersion(*version),
            );
        }
    }
}

/// Reads a list field of the object at `path`, and checks that it is not empty.
fn read_required_list<'t>(
    object: Cursor<'t>,
    name: &'static str,
    path: &Path<'_>,
    errors: &mut WebhookErrors<'t>,
) -> Vec<Cursor<'t>> {
    let list = object.field(name).list(|entry| entry);
    if list.is_empty() {
        errors.add(&path.field(name), list.span, WebhookErrorKind::Empty(name));
    }
    list.value
}

/// Validates a required list of IP addresses or networks, and returns its length.
fn validate_addresses<'t>(
    object: Cursor<'t>,
    name: &'static str,
    format: ValueFormat,
    path: &Path<'_>,
    errors: &mut WebhookErrors<'t>,
) -> usize {
    let list = read_required_list(object, name, path, errors);
    for (index, address) in list.iter().map(|entry| entry.string()).enumerate() {
        let is_valid = match format {
            ValueFormat::Cidr => value_formats::is_cidr(*address),
            _ => value_formats::is_ip(*address),
        };
        if !is_valid {
            errors.add_malformed(&path.field(name).index(index), address, format);
        }
    }
    list.len()
}

fn validate_isolation<'t>(isolation: Cursor<'t>, path: &Path<'_>, errors: &mut WebhookErrors<'t>) {
    let count = validate_addresses(isolation, "dnsServers", ValueFormat::Ip, path, errors);
    if count > MAX_DNS_SERVERS {
        let list = "dnsServers";
        let limit = MAX_DNS_SERVERS;
        let kind = WebhookErrorKind::TooMany { list, limit, count };
        errors.add(&path.field(list), isolation.field(list).at(), kind);
    }
    validate_addresses(isolation, "ntpServers", ValueFormat::Ip, path, errors);
    let networks = isolation.field("allowedNetworks");
    for direction in ["egress", "ingress"] {
        let path = path.field("allowedNetworks");
        validate_addresses(networks, direction, ValueFormat::Cidr, &path, errors);
    }
    let mirrors = read_required_list(isolation, "registryMirrors", path, errors);
    for (index, entry) in mirrors.into_iter().enumerate() {
        validate_mirror(entry, &path.field("registryMirrors").index(index), errors);
    }
}

fn validate_mirror<'t>(mirror: Cursor<'t>, path: &Path<'_>, errors: &mut WebhookErrors<'t>) {
    let [name, endpoint, ip] = ["name", "endpoint", "ip"].map(|field| mirror.field(field).string());
    if name.is_empty() {
        let kind = WebhookErrorKind::Empty("name");
        errors.add(&path.field("name"), name.span, kind);
    }
    let endpoint_path = path.field("endpoint");
    match GoUrl::parse(*endpoint) {
        Some(url) if url.is_http_or_https() => {}
        Some(_) => errors.add_malformed(&endpoint_path, endpoint, ValueFormat::HttpUrl),
        None => errors.add_malformed(&endpoint_path, endpoint, ValueFormat::Url),
    }
    if !value_formats::is_ip(*ip) {
        errors.add_malformed(&path.field("ip"), ip, ValueFormat::Ip);
    }
    let port = mirror.field("port").integer();
    if port.value.is_none_or(|port| port == 0) {
        let kind = WebhookErrorKind::Empty("port");
        errors.add(&path.field("port"), port.span, kind);
    }
    let hosts = read_required_list(mirror, "mirrorOf", path, errors);
    let path = path.field("mirrorOf");
    for (index, host) in hosts.into_iter().map(Cursor::string).enumerate() {
        let path = path.index(index);
        if host.is_empty() {
            errors.add(&path, host.span, WebhookErrorKind::Empty("registry"));
        } else if !value_formats::is_host(*host) {
            errors.add_malformed(&path, host, ValueFormat::RegistryHost);
        }
    }
}

/// Checks that isolated partitions keep their isolation and DNS servers. Removed partitions are not
/// checked.
fn validate_update<'t>(old: Cursor<'t>, new: Cursor<'t>, errors: &mut WebhookErrors<'t>) {
    visit_control_planes(old, |plane, old, path| {
        let new = new.field("metalControlPlanes").field(plane);
        visit_partitions(old, path, |partition, old, path| {
            let new = new.field("partitions").field(*partition);
            let [old, isolation] = [old, new].map(|partition| partition.field("networkIsolation"));
            if !old.is_set() || new.node().is_none() {
                return;
            }
            if !isolation.is_set() {
                let partition = *partition;
                let kind = WebhookErrorKind::IsolationRemoved { partition };
                return errors.add(path, isolation.at(), kind);
            }
            let [old, new] = [old, isolation]
                .map(|isolation| isolation.field("dnsServers").list(Cursor::string));
            let path = path.field("dnsServers");
            if old.len() != new.len() {
                let kind = WebhookErrorKind::CountChanged {
                    list: "dnsServers",
                    old: old.len(),
                    new: new.len(),
                };
                return errors.add(&path, new.span, kind);
            }
            for (index, (old, new)) in old.iter().zip(new.iter()).enumerate() {
                if old.value != new.value {
                    let kind = WebhookErrorKind::Changed { old: **old, new: **new };
                    errors.add(&path.index(index), new.span, kind);
                }
            }
        });
    });
}

/// The webhook decides about the firewall's image, size and pinned controller version.
fn find_partition(query: SettingQuery<'_>) -> Vec<UsedEntry> {
    let infrastructure = query.provider_section("infrastructureConfig");
    let name = *infrastructure.field("partitionID").string();
    let Some(partition) = Partition::find(query.config, name) else {
        return Vec::new();
    };
    let version = *infrastructure.field("firewall").field("controllerVersion").string();
    let automatic = if matches!(version, "" | "auto") {
        list_items(partition.control_plane.field("firewallControllerVersions"))
            .into_iter()
            .filter(|entry| *entry.field("classification").string() == "supported")
            .filter_map(|entry| Version::parse(*entry.field("version").string()))
            .max()
    } else {
        None
    };
    let settings = json!([
        *partition.control_plane.field("endpoint").string(),
        to_json(partition.settings.field("networkIsolation")),
        automatic.map(|version| version.to_string()),
    ]);
    vec![UsedEntry::required("partition", name).with_settings(settings)]
}
