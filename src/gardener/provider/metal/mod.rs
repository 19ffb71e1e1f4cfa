//! The metal-stack provider: control planes and network isolation
//! (`docs/gardener/providers/metal.md`). Images are defined in the controller's configuration
//! rather than in `providerConfig`.

pub(crate) mod shoots;

use std::collections::BTreeSet;

use crate::base::model::cursor::{Cursor, Spanned};
use crate::base::model::path::{FieldPath, Path};
use crate::gardener::provider::checks::ProviderChecks;
use crate::gardener::provider::fault::{ValueFormat, WebhookErrorKind, WebhookErrors};
use crate::gardener::provider::mapping::ImageMapping;
use crate::gardener::provider::settings::ProviderSettings;
use crate::gardener::provider::value_formats::{self, ParsedUrl};
use crate::gardener::provider::{PROVIDER_CONFIG, Provider, legacy_only, schema};

pub(crate) static PROVIDER: Provider = Provider {
    name: "metal",
    title: "metal-stack",
    api_version: "metal.provider.extensions.gardener.cloud/v1alpha1",
    config: Some(&schema::METAL_CLOUDPROFILECONFIG),
    checks: ProviderChecks {
        update: Some(validate_update),
        ..ProviderChecks::WEBHOOK
    },
    validate,
    shoots: Some(shoots::validate_shoot),
    settings: ProviderSettings {
        in_text: control_plane_in_text,
        ..ProviderSettings::NONE
    },
    ..legacy_only::BASE
};

/// Maps an error path to its control plane. The webhook omits `partitions` from its paths, so the
/// remainder does not exist in the manifest.
fn control_plane_in_text(path: &FieldPath) -> Vec<FieldPath> {
    let below = path.after(["spec", "providerConfig", "metalControlPlanes"]);
    let beyond = below.map_or(0, |below| below.len().saturating_sub(1));
    match beyond {
        0 => Vec::new(),
        _ => vec![FieldPath::of(&path.steps()[..path.steps().len() - beyond])],
    }
}

/// The maximum number of DNS servers.
const MOST_DNS_SERVERS: usize = 3;
/// The classifications of firewall controller versions, sorted.
const CLASSIFICATIONS: &[&str] = &["deprecated", "preview", "supported"];

fn validate<'t>(mapping: &ImageMapping<'_, 't>, faults: &mut WebhookErrors<'t>) {
    let zones: BTreeSet<&str> = mapping
        .core
        .regions
        .iter()
        .flat_map(|region| region.zones.iter())
        .map(|zone| *zone.name)
        .collect();
    let Some(part) = mapping.part else { return };
    control_planes(part, |_, plane, path| {
        controller_versions(plane.field("firewallControllerVersions"), path, faults);
        partitions(plane, path, |name, partition, isolation| {
            if !zones.contains(*name) {
                let what = WebhookErrorKind::NotAZone {
                    partition: *name,
                    zones: zones.iter().copied().collect(),
                };
                faults.add(path, name.span, what);
            }
            if partition.field("networkIsolation").is_set() {
                self::isolation(partition.field("networkIsolation"), isolation, faults);
            }
        });
    });
}

/// Visits each control plane with its name and path.
fn control_planes<'t>(part: Cursor<'t>, mut each: impl FnMut(&'t str, Cursor<'t>, &Path<'_>)) {
    let path = PROVIDER_CONFIG.field("metalControlPlanes");
    for (name, plane) in part
        .field("metalControlPlanes")
        .map(|name, plane| (name, plane))
        .iter()
    {
        each(**name, *plane, &path.field(**name));
    }
}

/// Visits each partition with its name and its network isolation path, which omits `partitions`.
fn partitions<'t>(
    plane: Cursor<'t>,
    path: &Path<'_>,
    mut each: impl FnMut(Spanned<&'t str>, Cursor<'t>, &Path<'_>),
) {
    for (name, partition) in plane
        .field("partitions")
        .map(|name, partition| (name, partition))
        .iter()
    {
        each(
            *name,
            *partition,
            &path.field(**name).field("networkIsolation"),
        );
    }
}

fn controller_versions<'t>(versions: Cursor<'t>, path: &Path<'_>, faults: &mut WebhookErrors<'t>) {
    let mut seen = BTreeSet::new();
    for entry in versions.list(|entry| entry).iter() {
        let (version, classification) = (
            entry.field("version").string(),
            entry.field("classification").optional_string(),
        );
        if let Some(value) = classification
            .value
            .filter(|value| !CLASSIFICATIONS.contains(value))
        {
            let what = WebhookErrorKind::NotKnown {
                what: "firewall controller version classification",
                value,
                known: CLASSIFICATIONS,
            };
            faults.add(
                &path
                    .field("firewallControllerVersions")
                    .field("classification"),
                classification.span,
                what,
            );
        }
        if !seen.insert(*version) {
            faults.add(
                &path.field("firewallcontrollerversions"),
                version.span,
                WebhookErrorKind::RepeatedVersion(*version),
            );
        }
    }
}

/// Checks that a string list is non-empty and that each element has the required format.
fn texts<'t>(
    list: Cursor<'t>,
    name: &'static str,
    what: ValueFormat,
    has_form: fn(&str) -> bool,
    path: &Path<'_>,
    faults: &mut WebhookErrors<'t>,
) -> usize {
    let (list, path) = (list.field(name).list(Cursor::string), path.field(name));
    if list.is_empty() {
        faults.add(&path, list.span, WebhookErrorKind::Empty(name));
    }
    for (index, text) in list.iter().enumerate().filter(|(_, text)| !has_form(text)) {
        faults.add(
            &path.index(index),
            text.span,
            WebhookErrorKind::Malformed {
                what,
                value: **text,
            },
        );
    }
    list.len()
}

fn isolation<'t>(isolation: Cursor<'t>, path: &Path<'_>, faults: &mut WebhookErrors<'t>) {
    let count = texts(
        isolation,
        "dnsServers",
        ValueFormat::Ip,
        value_formats::is_ip,
        path,
        faults,
    );
    if count > MOST_DNS_SERVERS {
        let what = WebhookErrorKind::TooMany {
            list: "dnsServers",
            limit: MOST_DNS_SERVERS,
            count,
        };
        faults.add(
            &path.field("dnsServers"),
            isolation.field("dnsServers").at(),
            what,
        );
    }
    texts(
        isolation,
        "ntpServers",
        ValueFormat::Ip,
        value_formats::is_ip,
        path,
        faults,
    );
    let networks = path.field("allowedNetworks");
    for direction in ["egress", "ingress"] {
        texts(
            isolation.field("allowedNetworks"),
            direction,
            ValueFormat::Cidr,
            value_formats::is_cidr,
            &networks,
            faults,
        );
    }
    let (mirrors, path) = (
        isolation.field("registryMirrors").list(|mirror| mirror),
        path.field("registryMirrors"),
    );
    if mirrors.is_empty() {
        faults.add(
            &path,
            mirrors.span,
            WebhookErrorKind::Empty("registryMirrors"),
        );
    }
    for (index, entry) in mirrors.iter().enumerate() {
        mirror(*entry, &path.index(index), faults);
    }
}

fn mirror<'t>(mirror: Cursor<'t>, path: &Path<'_>, faults: &mut WebhookErrors<'t>) {
    let [name, endpoint, ip] = ["name", "endpoint", "ip"].map(|field| mirror.field(field).string());
    if name.is_empty() {
        faults.add(
            &path.field("name"),
            name.span,
            WebhookErrorKind::Empty("name"),
        );
    }
    let wrong = match value_formats::parse_url(*endpoint) {
        ParsedUrl::Http => None,
        ParsedUrl::Other => Some(ValueFormat::HttpUrl),
        ParsedUrl::Broken => Some(ValueFormat::Url),
    };
    if let Some(what) = wrong {
        faults.add(
            &path.field("endpoint"),
            endpoint.span,
            WebhookErrorKind::Malformed {
                what,
                value: *endpoint,
            },
        );
    }
    if !value_formats::is_ip(*ip) {
        faults.add(
            &path.field("ip"),
            ip.span,
            WebhookErrorKind::Malformed {
                what: ValueFormat::Ip,
                value: *ip,
            },
        );
    }
    let port = mirror.field("port").integer();
    if port.value.is_none_or(|port| port == 0) {
        faults.add(
            &path.field("port"),
            port.span,
            WebhookErrorKind::Empty("port"),
        );
    }
    let (replaced, path) = (
        mirror.field("mirrorOf").list(Cursor::string),
        path.field("mirrorOf"),
    );
    if replaced.is_empty() {
        faults.add(&path, replaced.span, WebhookErrorKind::Empty("mirrorOf"));
    }
    for (index, host) in replaced.iter().enumerate() {
        let path = path.index(index);
        if host.is_empty() {
            faults.add(&path, host.span, WebhookErrorKind::Empty("registry"));
        } else if !value_formats::is_host(host) {
            faults.add(
                &path,
                host.span,
                WebhookErrorKind::Malformed {
                    what: ValueFormat::RegistryHost,
                    value: **host,
                },
            );
        }
    }
}

/// Checks that isolated partitions keep their isolation and DNS servers. Removed partitions are not
/// checked.
fn validate_update<'t>(old: Cursor<'t>, new: Cursor<'t>, faults: &mut WebhookErrors<'t>) {
    control_planes(old, |plane, old, path| {
        let new = new.field("metalControlPlanes").field(plane);
        partitions(old, path, |partition, old, path| {
            let new = new.field("partitions").field(*partition);
            let [old, isolation] = [old, new].map(|partition| partition.field("networkIsolation"));
            if !old.is_set() || new.node().is_none() {
                return;
            }
            if !isolation.is_set() {
                return faults.add(
                    path,
                    isolation.at(),
                    WebhookErrorKind::IsolationRemoved {
                        partition: *partition,
                    },
                );
            }
            let [old, new] = [old, isolation]
                .map(|isolation| isolation.field("dnsServers").list(Cursor::string));
            let path = path.field("dnsServers");
            if old.len() != new.len() {
                let what = WebhookErrorKind::CountChanged {
                    list: "dnsServers",
                    old: old.len(),
                    new: new.len(),
                };
                return faults.add(&path, new.span, what);
            }
            for (index, (old, new)) in old
                .iter()
                .zip(new.iter())
                .enumerate()
                .filter(|(_, (old, new))| old.value != new.value)
            {
                faults.add(
                    &path.index(index),
                    new.span,
                    WebhookErrorKind::Changed {
                        old: **old,
                        new: **new,
                    },
                );
            }
        });
    });
}
