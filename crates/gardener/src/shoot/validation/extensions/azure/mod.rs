//! The Azure webhook. A network has one subnet (`workers`), one per zone (`zones`), or an existing
//! one (`subnet`).

mod resource_id;
mod worker;

use std::collections::{HashMap, HashSet};

use super::Extension;
use super::decoding::Reaction::{Deny, Fail};
use super::decoding::{ConfigDecoder, ConfigSection, ProviderConfigs};
use super::existing_network::{self, forbid_with, reject_switch, require_with};
use super::shared::{self, run_checks};
use crate::shoot::validation::cidr::{CidrField, DisjointRanges};
use crate::shoot::validation::context::ValidationContext;
use crate::shoot::validation::field::{SeenValues, ShootField};
use crate::shoot::validation::formats::{StringFormat, is_alphanumeric_or};
use crate::shoot::validation::table::FieldRequirement::{
    EmptyOr, Filled, Format, NotEmpty, Number, OneOf,
};
use crate::shoot::validation::table::ValueBounds::Between;
use crate::shoot::validation::table::{CheckRow, check_rows, check_section, row};
use crate::shoot::validation::violation::ViolationKind::{
    Conflict, Disallowed, Immutable, Missing,
};
use cpcap_base::finding::ErrorType::{Forbidden, Invalid, Required};
use resource_id::ResourceId;

pub(super) static EXTENSION: Extension = Extension {
    name: "azure",
    api_version: "azure.provider.extensions.gardener.cloud/v1alpha1",
    decoders: &[
        ConfigDecoder::strict(ConfigSection::Infrastructure, Fail(Forbidden))
            .if_unset(Fail(Required)),
        ConfigDecoder::strict(ConfigSection::ControlPlane, Deny),
        ConfigDecoder::strict(ConfigSection::Worker, Fail(Invalid)),
    ],
    validate,
    ..Extension::DEFAULTS
};

const GROUP_NAME: StringFormat =
    StringFormat("2 to 90 letters, digits and `_().-`, not ending in a dot", |text| {
        (2..=90).contains(&text.len()) && is_alphanumeric_or(text, "_().-") && !text.ends_with('.')
    });
const VNET_NAME: StringFormat =
    StringFormat("2 to 64 letters, digits and inner `_`, `.` or `-`", |text| {
        (2..=64).contains(&text.len()) && is_name(text, "_.-") && !text.ends_with(['.', '-'])
    });
const SUBNET_NAME: StringFormat =
    StringFormat("up to 80 letters, digits and inner `_`, `.` or `-`", |text| {
        text.len() <= 80 && is_name(text, "_.-") && !text.ends_with(['.', '-'])
    });
const DISABLE_OUTBOUND_ACCESS: &str =
    "azure.provider.extensions.gardener.cloud/disable-default-outbound-access";
const RESOURCE_NAME: StringFormat = StringFormat(
    "3 to 120 letters, digits, `_` and `-`, starting with a letter or digit",
    |text| (3..=120).contains(&text.len()) && is_name(text, "_-"),
);
const IP_NAME: StringFormat = StringFormat(
    "up to 80 letters, digits, `_` and `-`, starting with a letter or digit",
    |text| text.len() <= 80 && is_name(text, "_-"),
);
const ENDPOINT: StringFormat =
    StringFormat("a service endpoint such as `Microsoft.Storage`", |text| {
        text.len() <= 120
            && text.strip_prefix("Microsoft.").is_some_and(|rest| is_alphanumeric_or(rest, "."))
    });

const INFRASTRUCTURE: &[CheckRow] = &[
    row(&["resourceGroup.name", "identity.resourceGroup"], Filled(GROUP_NAME)).even_if_unset(),
    row(&["identity.name"], Format(RESOURCE_NAME)).even_if_unset(),
];
const EXISTING_VNET: &[CheckRow] = &[
    row(&["name"], NotEmpty),
    row(&["name"], Format(VNET_NAME)),
    row(&["resourceGroup"], Filled(GROUP_NAME)),
];
const EXISTING_SUBNET: &[CheckRow] = &[
    row(&["vnet.name"], EmptyOr(VNET_NAME)),
    row(&["vnet.resourceGroup"], EmptyOr(GROUP_NAME)),
    row(&["subnet.name"], Filled(SUBNET_NAME)).even_if_unset(),
];
const IP_ADDRESSES: &[CheckRow] = &[
    row(&["ipAddresses[].name"], Filled(IP_NAME)).even_if_unset(),
    row(&["ipAddresses[].resourceGroup"], Filled(GROUP_NAME)).even_if_unset(),
];
const ENDPOINTS: CheckRow = row(&["serviceEndpoints[]"], Format(ENDPOINT));
const IDLE_TIMEOUT: CheckRow = row(&["idleConnectionTimeoutMinutes"], Number(Between("4", "120")));
const SKU: CheckRow = row(&["sku"], OneOf(&["Standard", "StandardV2"]));

fn is_name(text: &str, punctuation: &str) -> bool {
    text.starts_with(|c: char| c.is_ascii_alphanumeric()) && is_alphanumeric_or(text, punctuation)
}

/// Zone names are integers here, and strings in pools and profiles.
fn zone_name(zone: ShootField<'_>) -> String {
    zone.get("name").integer().unwrap_or(0).to_string()
}

fn gateway_sku(gateway: ShootField<'_>) -> &str {
    gateway.get("sku").optional_text().unwrap_or("Standard")
}

fn validate(context: &ValidationContext<'_, '_>, extension: &'static Extension) -> bool {
    let Some(configs) = &extension.decode_provider_configs(context) else {
        return true;
    };
    if shared::uses_calico(context)
        && context.collector.isolate(|| shared::validate_overlay_switch(context))
    {
        return true;
    }
    check_section(configs.infrastructure, INFRASTRUCTURE);
    shared::validate_worker_configs(context, configs, worker::validate_worker_config);
    run_checks(
        context,
        configs,
        &[
            shared::validate_cloud_controller,
            shared::require_ipv4,
            shared::require_node_range,
            shared::validate_pool_updates,
            validate_unsupported_settings,
            validate_volumes,
            validate_zones,
            validate_layout,
            validate_update,
            validate_subnet_update,
        ],
    );
    false
}

fn validate_unsupported_settings(
    context: &ValidationContext<'_, '_>,
    configs: &ProviderConfigs<'_>,
) {
    let networking = context.new.networking;
    if context.new.single_ip_family().is_none() {
        networking.get("ipFamilies").invalid(Disallowed, "cannot be dual-stack on Azure");
    }
    let overlay = networking.get("providerConfig.overlay.enabled");
    if overlay.is_true() && networking.get("type").text() == "calico" {
        overlay.forbidden(Disallowed, "must be false for Calico on Azure");
    }
    if let Some(group) = configs.infrastructure.find("resourceGroup") {
        group.invalid(Disallowed, "must not be set: existing resource groups are not supported");
    }
}

fn validate_volumes(context: &ValidationContext<'_, '_>, _: &ProviderConfigs<'_>) {
    for pool in context.new.workers.items() {
        let root = pool.get("volume");
        let data = pool.get("dataVolumes");
        shared::require_root_volume(root);
        shared::validate_data_volumes(data, 64);
        for encrypted in data.items().chain([root]).filter_map(|volume| volume.find("encrypted")) {
            encrypted.unsupported("is not supported on Azure").help("remove it").removable();
        }
    }
}

fn validate_zones(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let zones = configs.networks.get("zones");
    let names: Vec<_> = zones.items().map(zone_name).collect();
    if configs.infrastructure.get("zoned").is_true() {
        shared::require_pool_zones(context, configs);
        if !names.is_empty() {
            shared::require_subnets(context, &names.iter().map(String::as_str).collect(), zones);
        }
    } else {
        for zones in context.new.pool_fields("zones") {
            if !zones.is_empty() {
                zones
                    .invalid(Conflict, "requires `infrastructureConfig.zoned: true`")
                    .error_type(Required);
            }
        }
    }
    let existing: HashSet<_> = configs
        .old_infrastructure
        .iter()
        .flat_map(|old| old.get("networks.zones").items())
        .map(zone_name)
        .collect();
    for (zone, name) in zones.items().zip(&names).filter(|(_, name)| !existing.contains(*name)) {
        shared::require_profile_zone(context, zone.get("name"), name);
    }
}

fn validate_layout(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    if let Some(subnet) = configs.networks.find("subnet") {
        return validate_existing_subnet(context, configs.networks, subnet);
    }
    let workers = configs.networks.get("workers");
    match (workers.is_set(), !configs.networks.get("zones").is_empty()) {
        (true, false) => run_checks(context, configs, &[validate_single_subnet, validate_vnet]),
        (false, true) => run_checks(context, configs, &[validate_zonal_subnets, validate_vnet]),
        (true, true) => {
            workers.forbidden(Conflict, "must not be set together with `networks.zones`");
        }
        (false, false) => {
            workers.forbidden(Missing, "or `networks.zones` is required");
        }
    }
}

fn validate_existing_subnet(
    context: &ValidationContext<'_, '_>,
    networks: ShootField<'_>,
    subnet: ShootField<'_>,
) {
    require_with(subnet, networks, &["vnet.name", "vnet.resourceGroup"]);
    forbid_with(
        subnet,
        networks,
        &[
            "workers",
            "zones",
            "natGateway",
            "serviceEndpoints",
            "vnet.cidr",
            "vnet.ddosProtectionPlanID",
        ],
    );
    context.collector.report_untyped(|| check_rows(networks, EXISTING_SUBNET));
    if context.new.is_annotation_true(DISABLE_OUTBOUND_ACCESS) {
        let annotation = context.new.annotations.key(DISABLE_OUTBOUND_ACCESS);
        annotation.flag(Conflict, "must not be set together with `networks.subnet`");
    }
}

fn validate_vnet(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let vnet = configs.networks.get("vnet");
    let workers = configs.networks.get("workers");
    let group = vnet.get("resourceGroup");
    let range = CidrField::new(vnet.get("cidr"));
    let plan = vnet.get("ddosProtectionPlanID");
    if vnet.has("name") != group.is_set() {
        vnet.invalid(Conflict, "must set both `name` and `resourceGroup`, or neither");
        return;
    }
    if plan.is_set() {
        let Some(id) = ResourceId::parse(plan) else {
            return;
        };
        id.validate_subscription();
        id.validate_name();
        id.validate_group();
    }
    if group.is_set() {
        check_rows(vnet, EXISTING_VNET);
        if plan.is_set() {
            plan.forbidden(Conflict, "must not be set for an existing VNet");
        }
        if range.field.is_set() {
            range.field.invalid(Conflict, "must not be set for an existing VNet");
        }
        if configs
            .infrastructure
            .find("resourceGroup")
            .is_some_and(|cluster_group| cluster_group.get("name").text() == group.text())
        {
            group.invalid(Conflict, "must differ from the resource group of the cluster");
        }
    } else if range.field.is_set() {
        range.require_valid();
        shared::validate_cluster_ranges(context, &range);
        for subnet in
            configs.networks.get("zones").items().map(|zone| zone.get("cidr")).chain([workers])
        {
            CidrField::new(subnet).require_within(&range);
        }
    } else if workers.is_set() {
        shared::validate_cluster_ranges(context, &CidrField::new(workers));
    } else {
        range.field.forbidden(Missing, "or an existing VNet is required with `networks.zones`");
    }
}

/// Returns whether a NAT gateway is enabled, and reports one that is configured but disabled.
fn check_gateway_enabled(gateway: ShootField<'_>) -> bool {
    let is_enabled = gateway.get("enabled").is_true();
    if !is_enabled && gateway.entries().any(|(name, value)| name != "enabled" && value.is_set()) {
        gateway.invalid(Conflict, "must not have settings unless `enabled` is true");
    }
    is_enabled
}

fn validate_single_subnet(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let workers = CidrField::new(configs.networks.get("workers"));
    workers.require_valid();
    workers.require_within(&context.nodes);
    check_rows(configs.networks, &[ENDPOINTS]);
    let gateway = configs.networks.get("natGateway");
    if !check_gateway_enabled(gateway) {
        return;
    }
    check_rows(gateway, &[IDLE_TIMEOUT, SKU]);
    let zone = gateway.get("zone");
    let addresses = gateway.get("ipAddresses");
    let address_zones = addresses.items().filter_map(|address| address.find("zone"));
    match gateway_sku(gateway) {
        "StandardV2" => {
            for zone in address_zones.chain(gateway.find("zone")) {
                zone.forbidden(Conflict, "must not be set for the SKU `StandardV2`");
            }
        }
        "Standard" if zone.is_set() => {
            check_rows(gateway, IP_ADDRESSES);
            for other in address_zones.filter(|other| other.integer() != zone.integer()) {
                other.invalid(Conflict, "must be the zone of the NAT gateway");
            }
        }
        "Standard" if !addresses.is_empty() => {
            zone.invalid(Missing, "is required when `ipAddresses` is set");
        }
        _ => {}
    }
}

fn validate_zonal_subnets(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let networks = configs.networks;
    let zones = networks.get("zones");
    if !configs.infrastructure.get("zoned").is_true() {
        zones.forbidden(Conflict, "requires `zoned: true`");
    }
    let endpoints = networks.find("serviceEndpoints").filter(|list| !list.is_empty());
    for setting in networks.find("natGateway").into_iter().chain(endpoints) {
        setting
            .forbidden(Conflict, "must be set per zone when `networks.zones` is used")
            .reported_as(networks.get("workers"));
    }
    let mut names = SeenValues::default();
    let mut subnets = DisjointRanges::default();
    for zone in zones.items() {
        let name = zone.get("name");
        names.require_unique(name.text(), name).error_type(Invalid).reported_as(zone);
        let subnet = CidrField::new(zone.get("cidr"));
        shared::validate_subnet(context, &subnet);
        subnet.require_within(&context.nodes);
        subnets.insert(&subnet);
        context.collector.report_under(zone, zones, || check_rows(zone, &[ENDPOINTS]));
        let gateway = zone.get("natGateway");
        check_section(gateway, &[IDLE_TIMEOUT]);
        if check_gateway_enabled(gateway) {
            check_rows(gateway, IP_ADDRESSES);
            check_rows(gateway, &[SKU]);
            if gateway_sku(gateway) != "Standard" {
                gateway
                    .get("sku")
                    .forbidden(Conflict, "must be `Standard` for the NAT gateway of a zone");
            }
        }
    }
}

fn validate_update(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let (new, Some(old)) = (configs.infrastructure, configs.old_infrastructure) else {
        return;
    };
    new.require_unchanged(old, &["resourceGroup"]);
    if new.get("zoned").is_true() != old.get("zoned").is_true() {
        new.get("zoned").immutable(old.get("zoned"));
    }
    let vnet = new.get("networks.vnet");
    let old_vnet = old.get("networks.vnet");
    let range = vnet.get("cidr");
    let old_range = old_vnet.get("cidr");
    if !old_range.is_set() || old_vnet.has("name") && old_vnet.has("resourceGroup") {
        vnet.require_unchanged(old_vnet, &["name", "resourceGroup"]);
    } else if range.is_set() {
        CidrField::new(range).require_superset_of(&CidrField::new(old_range));
    } else {
        range.invalid(Immutable, "cannot be removed");
    }
    if context.old.as_ref().is_some_and(|old| old.pools().any(|(_, pool)| pool.is_in_place())) {
        for path in ["identity", "networks.zones"] {
            if new.get(path).differs(old.get(path)) {
                new.get(path)
                    .invalid(Immutable, "cannot change while a worker pool is updated in place");
            }
        }
    }
}

fn validate_subnet_update(_: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let (new, Some(old)) =
        (configs.networks, configs.old_infrastructure.map(|old| old.get("networks")))
    else {
        return;
    };
    if reject_switch(new.get("subnet"), old.get("subnet")) {
        return;
    }
    if new.has("subnet") {
        return existing_network::require_unchanged(new, old, &["subnet.name"]);
    }
    let zones = new.get("zones");
    let old_zones = old.get("zones");
    let count = zones.items().len();
    let old_count = old_zones.items().len();
    if new.has("workers") && old.has("workers") || count + old_count == 0 {
        new.require_unchanged(old, &["workers"]);
    }
    if count < old_count {
        let violation = zones
            .forbidden(Immutable, "must keep all existing zones")
            .related(old_zones, "previous value");
        if count == 0 {
            violation.reported_as(new.get("worker"));
        }
    } else if old_count == 0
        && count > 0
        && zones.items().all(|zone| zone.get("cidr").differs(old.get("workers")))
    {
        zones
            .forbidden(Immutable, "must include a zone with the previous `workers` range")
            .related(old.get("workers"), "previous value");
    }
    require_same_sku(new, old);
    let previous: HashMap<_, _> = old_zones.items().map(|zone| (zone_name(zone), zone)).collect();
    for zone in zones.items() {
        if let Some(previous) = previous.get(&zone_name(zone)) {
            zone.require_unchanged(*previous, &["cidr"]);
            require_same_sku(zone, *previous);
        }
    }
}

fn require_same_sku(subnet: ShootField<'_>, old_subnet: ShootField<'_>) {
    if let Some((new, old)) = subnet.find("natGateway").zip(old_subnet.find("natGateway"))
        && gateway_sku(new) != gateway_sku(old)
    {
        new.get("sku").immutable(old.get("sku"));
    }
}
