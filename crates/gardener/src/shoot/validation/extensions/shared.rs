//! Checks that several provider extensions have in common.

use std::collections::{HashMap, HashSet};

use cpcap_base::finding::ErrorType::{NotSupported, TooMany};
use cpcap_base::model::quantity::Quantity;
use cpcap_base::yaml::NodeValue;

use super::Extension;
use super::decoding::ProviderConfigs;
use crate::shoot::validation::cidr::CidrField;
use crate::shoot::validation::context::ValidationContext;
use crate::shoot::validation::features::validate_feature_gates;
use crate::shoot::validation::field::{ShootField, ViolationHandle};
use crate::shoot::validation::table::FieldRequirement::{Amount, Custom};
use crate::shoot::validation::table::ValueBounds::AtLeast;
use crate::shoot::validation::table::{CheckRow, check_rows, row};
use crate::shoot::validation::violation::ValidationPhase;
use crate::shoot::validation::violation::ViolationKind::{
    Conflict, Disallowed, Immutable, OutOfRange, TooManyVolumes, UndecodableConfig, UnknownZone,
    ZoneWithoutSubnet,
};

/// The row for the `nodeTemplate` of a `WorkerConfig`.
pub(super) const NODE_TEMPLATE: CheckRow =
    row(&["nodeTemplate"], Custom(|template| check_rows(template, CAPACITIES)));
const CAPACITIES: &[CheckRow] = &[
    row(
        &["capacity.cpu", "capacity.gpu", "capacity.memory", "virtualCapacity.*"],
        Amount(AtLeast("0")),
    ),
    row(&["virtualCapacity.*"], Custom(require_whole_amount)),
];

/// A check of the decoded sections that is independent of the others.
pub(super) type ProviderCheck = fn(&ValidationContext<'_, '_>, &ProviderConfigs<'_>);

pub(super) fn run_checks(
    context: &ValidationContext<'_, '_>,
    configs: &ProviderConfigs<'_>,
    checks: &[ProviderCheck],
) {
    for check in checks {
        context.collector.isolate(|| check(context, configs));
    }
}

/// Runs `check` on each pool and its `providerConfig`, if that is set and decodes.
pub(super) fn validate_worker_configs(
    context: &ValidationContext<'_, '_>,
    configs: &ProviderConfigs<'_>,
    check: fn(ShootField<'_>, ShootField<'_>),
) {
    context.collector.isolate(|| {
        for pool in context.new.workers.items() {
            if let Some(config) = configs.extension.decode_worker_config(pool) {
                context.collector.isolate(|| check(pool, config));
            }
        }
    });
}

fn require_whole_amount(amount: ShootField<'_>) {
    let is_fractional = |quantity: Quantity| {
        let rounded =
            quantity.whole_units().and_then(|units| Quantity::parse(&units.to_string()).ok());
        rounded.is_some_and(|rounded| rounded.cmp(&quantity).is_ne())
    };
    if amount.read().quantity().value.is_some_and(is_fractional) {
        amount.invalid(OutOfRange, "must be a whole number");
    }
}

/// Indexes the items of a list by their `name`. The first of equal names wins.
pub(super) fn index_by_name(list: ShootField<'_>) -> HashMap<&str, ShootField<'_>> {
    let mut items = HashMap::new();
    for item in list.items() {
        items.entry(item.get("name").text()).or_insert(item);
    }
    items
}

pub(super) fn uses_calico(context: &ValidationContext<'_, '_>) -> bool {
    context.collector.isolate(|| context.new.networking.get("type").text() == "calico")
}

/// Reports an `overlay` without a boolean `enabled`, on which several webhooks crash.
pub(super) fn validate_overlay_switch(context: &ValidationContext<'_, '_>) -> bool {
    let overlay = context.new.networking.get("providerConfig.overlay");
    let enabled = overlay.get("enabled");
    overlay.read().value() == NodeValue::Mapping
        && enabled.read().boolean().is_none()
        && enabled.flag(UndecodableConfig, "must be set to true or false").is_reported()
}

/// Like [`validate_overlay_switch`], for an extension whose mutator reads the overlay.
pub(super) fn crashes_on_overlay(context: &ValidationContext<'_, '_>) -> bool {
    context
        .collector
        .report_in(ValidationPhase::ProviderMutation, || validate_overlay_switch(context))
}

/// Decodes the configurations of an extension whose mutator always reads the overlay.
pub(super) fn decode_with_overlay<'a>(
    context: &ValidationContext<'a, '_>,
    extension: &'static Extension,
) -> Option<ProviderConfigs<'a>> {
    let crashes = crashes_on_overlay(context);
    // Decoding reports its errors even if the mutator crashes.
    let configs = extension.decode_provider_configs(context);
    if crashes { None } else { configs }
}

/// For a mutator that overwrites `snatToUpstreamDNS` unless the overlay is enabled.
pub(super) fn find_replaced_dns_snat(network_config: ShootField<'_>) -> Option<&'static str> {
    (!network_config.get("overlay.enabled").is_true()).then_some("snatToUpstreamDNS")
}

pub(super) fn validate_cloud_controller(
    context: &ValidationContext<'_, '_>,
    configs: &ProviderConfigs<'_>,
) {
    validate_feature_gates(
        configs.control_plane.get("cloudControllerManager"),
        context.new.version,
    );
}

pub(super) fn require_ipv4(context: &ValidationContext<'_, '_>, _: &ProviderConfigs<'_>) {
    if context.new.single_ip_family() == Some("IPv6") {
        let families = context.new.networking.get("ipFamilies");
        families.invalid(Disallowed, "must include IPv4 on this provider");
    }
}

pub(super) fn require_node_range(context: &ValidationContext<'_, '_>, _: &ProviderConfigs<'_>) {
    if !context.nodes.field.is_set() {
        context
            .nodes
            .field
            .required("is required by the provider")
            .help("set it to a CIDR that contains the worker subnets");
    }
}

pub(super) fn validate_ipv6_overlay(context: &ValidationContext<'_, '_>, _: &ProviderConfigs<'_>) {
    const OVERLAY: &str = "providerConfig.overlay";
    if !context.new.has_ip_family("IPv6") {
        return;
    }
    let networking = context.new.networking;
    let help = "set `networking.providerConfig.overlay.enabled: false`";
    // The mutator disables the overlay on create, and copies the stored setting on update.
    match networking.find(OVERLAY).or_else(|| context.old.as_ref()?.networking.find(OVERLAY)) {
        Some(overlay) if overlay.get("enabled").is_true() => {
            networking
                .get(OVERLAY)
                .get("enabled")
                .invalid(Conflict, "must be false with IPv6")
                .help(help);
        }
        None if context.status.is_some() => {
            networking
                .get("ipFamilies")
                .invalid(Conflict, "can include IPv6 only without an overlay network")
                .help(help);
        }
        _ => {}
    }
}

pub(super) fn require_pool_zones(context: &ValidationContext<'_, '_>, _: &ProviderConfigs<'_>) {
    for zones in context.new.pool_fields("zones") {
        if zones.is_empty() {
            zones.required("must list at least one zone on this provider");
        }
    }
}

pub(super) fn require_root_volume(volume: ShootField<'_>) {
    let required = if volume.is_set() { volume.get("type") } else { volume };
    if !required.is_set() {
        required.required("is required by the provider");
    }
}

pub(super) fn validate_data_volumes(volumes: ShootField<'_>, limit: usize) {
    if volumes.items().len() > limit {
        volumes
            .invalid(TooManyVolumes, format!("must not have more than {limit} entries"))
            .error_type(TooMany);
    }
    for volume in volumes.items().filter(|volume| !volume.has("type")) {
        volume.get("type").required("is required by the provider");
    }
}

/// Requires that every zone of every pool is in `configured`.
pub(super) fn require_subnets(
    context: &ValidationContext<'_, '_>,
    configured: &HashSet<&str>,
    subnets: ShootField<'_>,
) {
    for zone in context.new.pool_fields("zones").flat_map(ShootField::items) {
        if !zone.is_unknown() && !configured.contains(zone.text()) {
            zone.invalid(ZoneWithoutSubnet, format!("is `{}`, which has no subnet", zone.text()))
                .related(subnets, "the configured zones")
                .help("append the zone to `infrastructureConfig.networks.zones`");
        }
    }
}

/// Requires an entry of `networks.zones` for every zone of every pool.
pub(super) fn validate_pool_subnets(
    context: &ValidationContext<'_, '_>,
    configs: &ProviderConfigs<'_>,
) {
    let zones = configs.networks.get("zones");
    let names = zones.items().map(|zone| zone.get("name").text()).collect();
    require_subnets(context, &names, zones);
}

/// Requires a zone of the Shoot's region. Skipped if the profile or the region is unknown.
pub(super) fn require_profile_zone<'a>(
    context: &ValidationContext<'_, '_>,
    field: ShootField<'a>,
    name: &str,
) -> ViolationHandle<'a> {
    let region = context.profile.and_then(|profile| profile.region(*context.new.defaulted.region));
    let Some(region) = region.filter(|region| region.zones.iter().all(|zone| *zone.name != name))
    else {
        return ViolationHandle::default();
    };
    let available: Vec<_> = region.zones.iter().map(|zone| *zone.name).take(20).collect();
    let help = if available.is_empty() {
        "the profile lists no zones for this region".to_owned()
    } else {
        format!("available zones: {}", available.join(", "))
    };
    field
        .invalid(UnknownZone, format!("is `{name}`, which is not in region `{}`", *region.name))
        .error_type(NotSupported)
        .help(help)
}

/// Requires that the node range lies inside a network, and the pod and service ranges outside.
pub(super) fn validate_cluster_ranges(
    context: &ValidationContext<'_, '_>,
    network: &CidrField<'_>,
) {
    context.nodes.require_within(network).reported_as("networking.nodes");
    context.pods.require_disjoint(network).reported_as("networking.pods");
    context.services.require_disjoint(network).reported_as("networking.services");
}

pub(super) fn validate_subnet(context: &ValidationContext<'_, '_>, subnet: &CidrField<'_>) {
    subnet.require_valid();
    subnet.require_disjoint(&context.pods);
    subnet.require_disjoint(&context.services);
}

/// `networks.workers`, or the legacy `networks.worker` if only that is set.
pub(super) fn worker_range(networks: ShootField<'_>) -> CidrField<'_> {
    let current = networks.get("workers");
    let legacy = networks.get("worker");
    CidrField::new(if current.is_empty() && !legacy.is_empty() { legacy } else { current })
}

pub(super) fn validate_worker_range(
    context: &ValidationContext<'_, '_>,
    configs: &ProviderConfigs<'_>,
) {
    for field in ["workers", "worker"].map(|name| configs.networks.get(name)) {
        if !field.is_empty() {
            CidrField::new(field).require_valid();
        }
    }
    worker_range(configs.networks).require_within(&context.nodes);
}

pub(super) fn validate_pool_updates(context: &ValidationContext<'_, '_>, _: &ProviderConfigs<'_>) {
    const IN_PLACE: &str = "cannot change in a worker pool that is updated in place";
    let Some(old) = &context.old else { return };
    let old_pools = old.pools_by_name();
    for (pool, defaulted) in context.new.pools() {
        let Some((previous, _)) = old_pools.get(pool.get("name").text()) else {
            continue;
        };
        let zones = pool.get("zones");
        let old_zones = previous.get("zones");
        if !zones.texts().take(old_zones.items().len()).eq(old_zones.texts()) {
            zones
                .invalid(Immutable, "can only be appended to; zones cannot be removed or reordered")
                .related(old_zones, "previous value")
                .help(
                    "to leave a zone, add a new pool first, and remove this one in a later change",
                );
        }
        if !defaulted.is_in_place() {
            continue;
        }
        let [volumes, old_volumes] = [pool, *previous].map(|pool| pool.get("dataVolumes"));
        if volumes.differs(old_volumes) {
            volumes.invalid(Immutable, IN_PLACE);
        }
        // The webhooks compare the JSON, so even a zero value differs from an omitted one.
        let [config, old_config] = [pool, *previous].map(|pool| pool.get("providerConfig"));
        if config.to_json() != old_config.to_json() {
            config.invalid(Immutable, IN_PLACE).related(old_config, "previous value");
        }
    }
}
