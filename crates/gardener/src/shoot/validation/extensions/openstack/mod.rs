//! The OpenStack webhook. The profile's constraints are compared in `provider::openstack::shoots`.

mod worker;

use cpcap_base::finding::ErrorType::{Invalid, Required};
use cpcap_base::release::Behavior;
use cpcap_base::yaml::NodeValue;

use super::Extension;
use super::decoding::Reaction::{Deny, Fail};
use super::decoding::{ConfigDecoder, ConfigSection, ProviderConfigs};
use super::existing_network::{forbid_with, require_with};
use super::shared::{self, run_checks, worker_range};
use crate::cidr::Cidr;
use crate::provider::openstack::shoots;
use crate::shoot::validation::cidr::{CidrField, DisjointRanges};
use crate::shoot::validation::context::ValidationContext;
use crate::shoot::validation::field::ShootField;
use crate::shoot::validation::formats::{StringFormat, UUID};
use crate::shoot::validation::table::FieldRequirement::{
    Custom, Filled, Format, NotEmpty, Number, OneOf, Unique,
};
use crate::shoot::validation::table::ValueBounds::Between;
use crate::shoot::validation::table::{CheckRow, check_rows, check_section, row};
use crate::shoot::validation::violation::ViolationKind::{Conflict, Network};

pub(super) static EXTENSION: Extension = Extension {
    name: "openstack",
    api_version: "openstack.provider.extensions.gardener.cloud/v1alpha1",
    decoders: &[
        ConfigDecoder::strict(ConfigSection::Infrastructure, Deny).if_unset(Fail(Required)),
        ConfigDecoder::strict(ConfigSection::ControlPlane, Deny).if_unset(Fail(Required)),
        ConfigDecoder {
            infers_kind: true,
            ..ConfigDecoder::strict(ConfigSection::Worker, Fail(Invalid))
        },
    ],
    validate,
    replaced_network_field: find_replaced_overlay,
    ..Extension::DEFAULTS
};

const NAME: StringFormat =
    StringFormat("up to 255 characters without braces, square brackets or line breaks", |text| {
        text.chars().count() <= 255 && !text.contains(['{', '}', '[', ']', '\n'])
    });
const PURPOSES: &[&str] = &["default", "private"];

const INFRASTRUCTURE: &[CheckRow] = &[
    row(&["floatingPoolName"], Filled(NAME)).even_if_unset(),
    row(&["floatingPoolSubnetName"], Filled(NAME)),
    row(&["networks.id"], Format(UUID)),
    row(&["networks.router.id"], Format(UUID)).even_if_unset(),
    row(&["networks.subnetPool.id"], NotEmpty),
    row(&["networks.subnetPool.prefixLength"], NotEmpty).error_type(Invalid),
    row(&["networks.subnetPool.prefixLength"], Number(Between("1", "32"))),
    row(&["networks.ipv6"], Custom(validate_ipv6_ranges)),
];

/// The fields below `networks` that name an existing resource.
const EXISTING_IDS: &[&str] =
    &["subnetId", "securityGroupId", "shareNetworkId", "ipv6.nodeSubnetId"];

const CONTROL_PLANE: &[CheckRow] = &[
    row(&["loadBalancerProvider"], NotEmpty),
    row(&["loadBalancerClasses[].name"], Unique).even_if_unset(),
    row(&["loadBalancerClasses"], Custom(validate_load_balancer_classes)),
];

const LOAD_BALANCER_CLASS: &[CheckRow] = &[
    row(&["purpose"], OneOf(PURPOSES)).error_type(Invalid).reported_as(""),
    row(&["name"], Filled(NAME)).even_if_unset(),
    row(&["floatingSubnetName", "floatingSubnetTags"], Filled(NAME)),
    row(&["floatingNetworkID", "floatingSubnetID"], Format(UUID)),
];

fn validate(context: &ValidationContext<'_, '_>, extension: &'static Extension) -> bool {
    let Some(configs) = &shared::decode_with_overlay(context, extension) else {
        context.collector.defer_remaining();
        context.check_profile(shoots::validate_shoot);
        return true;
    };
    run_checks(context, configs, &[shared::validate_pool_updates]);
    let stopped_early = context.collector.stop_on_error();
    context.check_profile(shoots::validate_shoot);
    check_section(configs.infrastructure, INFRASTRUCTURE);
    check_section(configs.control_plane, CONTROL_PLANE);
    run_checks(
        context,
        configs,
        &[
            shared::validate_cloud_controller,
            shared::require_ipv4,
            shared::require_node_range,
            shared::require_pool_zones,
            shared::validate_worker_range,
            validate_networks,
            validate_existing_resources,
            validate_worker_configs,
            validate_update,
        ],
    );
    stopped_early
}

/// Depending on the operator's settings, the mutator replaces an `overlay` that is not a map.
fn find_replaced_overlay(network_config: ShootField<'_>) -> Option<&'static str> {
    (network_config.get("overlay").read().value() != NodeValue::Mapping).then_some("overlay")
}

/// The webhook skips the configuration of a pool without zones.
fn validate_worker_configs(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    for pool in context.new.workers.items() {
        context.collector.isolate(|| {
            if !pool.get("zones").is_empty()
                && let Some(config) = configs.extension.decode_worker_config(pool)
            {
                worker::validate_worker_config(pool, config);
            }
        });
    }
}

fn validate_networks(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let infrastructure = configs.infrastructure;
    let networks = configs.networks;
    if let Some(router) = networks.find("router")
        && infrastructure.has("floatingPoolSubnetName")
    {
        router
            .forbidden(Conflict, "must not be set together with `floatingPoolSubnetName`")
            .reported_as(infrastructure.get("router"));
    }
    let manila = configs.control_plane.get("storage.csiManila.enabled");
    if manila.is_true()
        && !networks.get("shareNetwork.enabled").is_true()
        && !networks.has("shareNetworkId")
    {
        manila
            .invalid(Conflict, "requires `infrastructureConfig.networks.shareNetwork.enabled`")
            .related(networks, "has no share network");
    }
    let ipv6 = networks.get("ipv6");
    if context.new.is_dual_stack()
        && !ipv6.has("subnetPoolID")
        && !ipv6.has("nodeSubnetId")
        && ipv6.get("nodeCIDR").is_empty()
    {
        ipv6.required("must set `subnetPoolID` or `nodeCIDR` in a dual-stack Shoot")
            .reported_as(infrastructure);
    }
    if networks.has("subnetId") {
        return;
    }
    let workers = worker_range(networks).field;
    let pool = networks.get("subnetPool");
    if workers.is_empty() && !pool.is_set() {
        workers.required("or `networks.subnetPool` is required");
    } else if !workers.is_empty() && pool.is_set() {
        pool.invalid(Conflict, format!("must not be set together with {}", workers.label()));
    }
}

fn validate_existing_resources(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let networks = configs.networks;
    context.collector.report_untyped(|| {
        check_rows(networks, &[row(EXISTING_IDS, Format(UUID))]);
        if let Some(old) = configs.old_infrastructure {
            // `ipv6` is compared as a whole.
            let paths = ["subnetId", "securityGroupId", "shareNetworkId"];
            networks.require_unchanged(old.get("networks"), &paths);
        }
    });
    let find = |path| context.collector.isolate(|| networks.find_present(path));
    if let Some(first) = EXISTING_IDS.iter().copied().find_map(find) {
        require_with(first, networks, &["id"]);
    }
    if let Some(subnet) = find("subnetId") {
        require_with(subnet, networks, &["router"]);
        forbid_with(subnet, networks, &["worker", "workers", "subnetPool"]);
    }
    if let Some(share_network) = find("shareNetworkId") {
        forbid_with(share_network, networks, &["shareNetwork.enabled"]);
    }
    if let Some(subnet) = find("ipv6.nodeSubnetId") {
        require_with(subnet, networks, &["subnetId", "ipv6.podCIDR", "ipv6.serviceCIDR"]);
        forbid_with(subnet, networks, &["ipv6.nodeCIDR", "ipv6.subnetPoolID"]);
    }
}

fn validate_ipv6_ranges(ipv6: ShootField<'_>) {
    let fields = ["nodeCIDR", "podCIDR", "serviceCIDR"].map(|name| ipv6.get(name));
    let is_existing = ipv6.has("nodeSubnetId");
    if fields.iter().all(ShootField::is_empty) && !is_existing {
        if !ipv6.has("subnetPoolID") {
            ipv6.required("must set `subnetPoolID`, or the node, pod and service ranges");
        }
        return;
    }
    let mut ranges = DisjointRanges::default();
    for range in fields.map(CidrField::new) {
        if range.field.is_empty() {
            if !is_existing {
                range.field.required("is required when any other IPv6 range is set");
            }
            continue;
        }
        range.require_valid();
        if range.cidr.is_some_and(Cidr::is_ipv4) {
            range.field.invalid(Network, "must be an IPv6 range");
        }
        ranges.insert(&range);
    }
    let pods = CidrField::new(ipv6.get("podCIDR"));
    if pods.cidr.is_some_and(|cidr| cidr.prefix_length() > 64)
        && ipv6.collector.release().has(Behavior::StricterProviderNetworks)
    {
        pods.field.invalid(Network, "must be at least as large as the /64 that each node gets");
    }
}

fn validate_load_balancer_classes(classes: ShootField<'_>) {
    for class in classes.items() {
        check_rows(class, LOAD_BALANCER_CLASS);
        if class.collector.release().has(Behavior::StricterProviderNetworks) {
            check_rows(class, &[row(&["subnetID"], Format(UUID))]);
        }
        let selectors = ["floatingSubnetID", "floatingSubnetName", "floatingSubnetTags"];
        if selectors.iter().filter(|name| class.has(name)).count() > 1 {
            class.forbidden(Conflict, format!("must set at most one of {}", selectors.join(", ")));
        }
    }
    for purpose in PURPOSES {
        let serves = |class: &ShootField<'_>| {
            class.get("name").text() == *purpose || class.get("purpose").text() == *purpose
        };
        if classes.items().filter(serves).count() > 1 {
            classes.invalid(Conflict, format!("must not have more than one `{purpose}` class"));
        }
    }
}

fn validate_update(_: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let (new, Some(old)) = (configs.infrastructure, configs.old_infrastructure) else {
        return;
    };
    new.require_unchanged(
        old,
        &["floatingPoolSubnetName", "networks.id", "networks.router", "networks.subnetPool"],
    );
    new.require_unchanged_once_set(old, &["networks.ipv6"]);
    if old.get("networks.shareNetwork.enabled").is_true() {
        new.require_unchanged(old, &["networks.shareNetwork"]);
    }
    new.require_unchanged_text(old, &["floatingPoolName", "networks.workers", "networks.worker"]);
}
