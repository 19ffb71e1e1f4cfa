//! The GCP webhook.

mod worker;

use cpcap_base::finding::ErrorType::{Invalid, Required};
use cpcap_base::model::quantity::Quantity;

use super::Extension;
use super::decoding::Reaction::{Deny, Fail};
use super::decoding::{ConfigDecoder, ConfigSection, ProviderConfigs};
use super::existing_network::{self, forbid_with, reject_switch, require_with};
use super::shared::{self, run_checks, worker_range};
use crate::shoot::validation::cidr::CidrField;
use crate::shoot::validation::context::ValidationContext;
use crate::shoot::validation::field::ShootField;
use crate::shoot::validation::formats::{DNS_LABEL, StringFormat};
use crate::shoot::validation::table::FieldRequirement::{Custom, Format, Number, OneOf};
use crate::shoot::validation::table::ValueBounds::{Above, Between};
use crate::shoot::validation::table::{CheckRow, check_rows, check_section, row};
use crate::shoot::validation::violation::ViolationKind::{
    Conflict, Disallowed, Immutable, Missing, OutOfRange,
};

pub(super) static EXTENSION: Extension = Extension {
    name: "gcp",
    api_version: "gcp.provider.extensions.gardener.cloud/v1alpha1",
    decoders: &[
        ConfigDecoder::strict(ConfigSection::Infrastructure, Deny).if_unset(Fail(Required)),
        ConfigDecoder::strict(ConfigSection::ControlPlane, Deny).if_unset(Fail(Required)),
        ConfigDecoder::strict(ConfigSection::Worker, Fail(Invalid)),
    ],
    validate,
    replaced_network_field: shared::find_replaced_dns_snat,
    ..Extension::DEFAULTS
};

const NAME: StringFormat = StringFormat(
    "1 to 63 lowercase letters, digits and inner hyphens, starting with a letter",
    |text| text.starts_with(|c: char| c.is_ascii_lowercase()) && DNS_LABEL.accepts(text),
);
const QUANTITY: StringFormat =
    StringFormat("a quantity such as `140Mi`", |text| Quantity::parse(text).is_ok());

const NETWORKS: &[CheckRow] = &[
    row(&["vpc.name", "cloudNAT.natIPNames[].name"], Format(NAME)).even_if_unset(),
    row(&["mtu"], Number(Between("1300", "8896"))),
    row(&["flowLogs"], Custom(validate_flow_logs)),
    row(
        &["flowLogs.aggregationInterval"],
        OneOf(&[
            "INTERVAL_5_SEC",
            "INTERVAL_30_SEC",
            "INTERVAL_1_MIN",
            "INTERVAL_5_MIN",
            "INTERVAL_10_MIN",
            "INTERVAL_15_MIN",
        ]),
    ),
    row(
        &["flowLogs.metadata"],
        OneOf(&["INCLUDE_ALL_METADATA", "EXCLUDE_ALL_METADATA", "CUSTOM_METADATA"]),
    ),
    row(&["flowLogs.flowSampling"], Number(Between("0", "1"))),
    row(&["cloudNAT"], Custom(validate_cloud_nat)),
];

const CONTROL_PLANE: &[CheckRow] = &[
    row(
        &["storage.defaultStorageClass"],
        OneOf(&[
            "default",
            "gce-sc-hdd",
            "gce-sc-fast",
            "gce-sc-hd-balanced",
            "gce-sc-hd-throughput",
            "gce-sc-hd-extreme",
        ]),
    ),
    row(&["storage"], Custom(validate_hyperdisks)),
];

const IOPS: &str = "provisionedIopsOnCreate";
const THROUGHPUT: &str = "provisionedThroughputOnCreate";
/// Each section, its storage class, and the parameters that it takes.
const HYPERDISKS: &[(&str, &str, &[&str])] = &[
    ("hyperDiskBalanced", "gce-sc-hd-balanced", &[IOPS, THROUGHPUT]),
    ("hyperDiskThroughput", "gce-sc-hd-throughput", &[THROUGHPUT]),
    ("hyperDiskExtreme", "gce-sc-hd-extreme", &[IOPS]),
];

fn validate(context: &ValidationContext<'_, '_>, extension: &'static Extension) -> bool {
    let Some(configs) = &shared::decode_with_overlay(context, extension) else {
        return true;
    };
    run_checks(context, configs, &[validate_networks]);
    check_section(configs.control_plane, CONTROL_PLANE);
    shared::validate_worker_configs(context, configs, worker::validate_worker_config);
    run_checks(
        context,
        configs,
        &[
            shared::validate_cloud_controller,
            shared::require_ipv4,
            shared::require_node_range,
            shared::validate_ipv6_overlay,
            shared::require_pool_zones,
            shared::validate_pool_updates,
            validate_volumes,
            validate_managed_subnet,
            validate_zone,
            validate_update,
        ],
    );
    false
}

fn validate_volumes(context: &ValidationContext<'_, '_>, _: &ProviderConfigs<'_>) {
    for volume in context.new.pool_fields("volume") {
        shared::require_root_volume(volume);
        if volume.get("type").text() == "SCRATCH" {
            volume.get("type").invalid(Disallowed, "must not be `SCRATCH` for a root volume");
        }
    }
}

fn validate_networks(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let networks = configs.networks;
    if let Some(subnet) = networks.find("subnetWorkers") {
        return validate_existing_subnet(context, networks, subnet);
    }
    run_checks(context, configs, &[validate_ranges]);
    check_section(networks, NETWORKS);
    if let Some(services) = networks.find("subnetServices") {
        services.flag(Conflict, "requires `subnetWorkers`");
    }
}

fn validate_managed_subnet(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    if !configs.networks.has("subnetWorkers") {
        run_checks(context, configs, &[shared::validate_worker_range, validate_vpc]);
    }
}

fn validate_existing_subnet(
    context: &ValidationContext<'_, '_>,
    networks: ShootField<'_>,
    subnet: ShootField<'_>,
) {
    require_with(subnet, networks, &["vpc.name", "subnetWorkers.name"]);
    forbid_with(
        subnet,
        networks,
        &["worker", "workers", "internal", "cloudNAT", "flowLogs", "mtu", "vpc.cloudRouter"],
    );
    let services = networks.get("subnetServices");
    let pod_range = subnet.get("podSecondaryRangeName");
    if !context.new.has_ip_family("IPv6") {
        for field in [services, pod_range].into_iter().filter(|field| !field.is_empty()) {
            field.flag(Conflict, "requires IPv6 in `networking.ipFamilies`");
        }
        return;
    }
    for field in [services.get("name"), pod_range].into_iter().filter(ShootField::is_empty) {
        field.flag(Missing, "is required for IPv6 in an existing subnet");
    }
    if let Some(range) = services.find("podSecondaryRangeName") {
        range.flag(Disallowed, "can be set only in `subnetWorkers`");
    }
}

fn validate_ranges(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let workers = worker_range(configs.networks);
    let internal = configs.networks.find("internal").map(CidrField::new);
    if workers.field.is_empty() {
        let violation = workers.field.required("is required");
        if internal.is_some() {
            // The webhook crashes, so the request fails without a field error.
            violation.update(|violation| violation.error_type = None);
            context.collector.stop_on_error();
        }
    }
    if let Some(internal) = internal {
        shared::validate_subnet(context, &internal);
        internal.require_disjoint(&workers);
        internal.require_disjoint(&context.nodes);
    }
}

fn validate_vpc(_: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let router = configs.networks.get("vpc.cloudRouter");
    let is_existing = !configs.networks.get("vpc.name").is_empty();
    match (is_existing, router.is_set()) {
        (true, true) => NAME.check(router.get("name")),
        (true, false) => router.invalid(Missing, "is required for an existing VPC"),
        (false, true) => router.invalid(Conflict, "requires `vpc.name`"),
        (false, false) => return,
    };
    if let Some(mtu) = configs.networks.find("mtu")
        && is_existing
    {
        mtu.forbidden(Conflict, "must not be set for an existing VPC");
    }
}

fn validate_flow_logs(logs: ShootField<'_>) {
    if !logs.entries().any(|(_, value)| value.is_set()) {
        logs.required("must set `aggregationInterval`, `flowSampling` or `metadata`");
    }
}

fn validate_cloud_nat(nat: ShootField<'_>) {
    if let Some(names) = nat.find("natIPNames").filter(ShootField::is_empty) {
        names.invalid(Missing, "must not be an empty list");
    }
    let dynamic = nat.get("enableDynamicPortAllocation");
    let min = nat.get("minPortsPerVM");
    let max = nat.get("maxPortsPerVM");
    if !dynamic.is_true() {
        if max.is_set() {
            max.invalid(Conflict, "requires `enableDynamicPortAllocation: true`");
        }
        return;
    }
    if nat.get("endpointIndependentMapping.enabled").is_true() {
        dynamic.invalid(Conflict, "cannot be combined with `endpointIndependentMapping`");
    }
    for ports in [min, max] {
        if ports.integer().is_some_and(|count| count.count_ones() > 1) {
            ports.invalid(OutOfRange, "must be a power of two with dynamic port allocation");
        }
    }
    if max.is_set() && min.integer() > max.integer() {
        min.invalid(OutOfRange, "must not exceed `maxPortsPerVM`");
    }
}

fn validate_zone(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let zone = configs.control_plane.get("zone");
    if zone.is_empty() {
        zone.required("is required");
    } else {
        shared::require_profile_zone(context, zone, zone.text());
    }
    let mut pool_zones = context.new.pool_fields("zones").flat_map(ShootField::texts);
    if !pool_zones.any(|name| name == zone.text()) {
        zone.invalid(Conflict, "must be a zone of at least one worker pool");
    }
}

fn validate_hyperdisks(storage: ShootField<'_>) {
    let default_class = storage.get("defaultStorageClass");
    for (name, class, parameters) in HYPERDISKS {
        let section = storage.get(name);
        if !section.get("enabled").is_true() {
            if default_class.text() == *class {
                default_class.invalid(Conflict, format!("requires `{name}.enabled: true`"));
            }
            continue;
        }
        for (parameter, check) in [
            (IOPS, row(&[IOPS], Number(Above("0")))),
            (THROUGHPUT, row(&[THROUGHPUT], Format(QUANTITY))),
        ] {
            let field = section.get(parameter);
            let is_required = parameters.contains(&parameter);
            if is_required == field.is_set() {
                check_rows(section, &[check]);
            } else if is_required {
                field.required(format!("is required for `{name}`"));
            } else {
                field.forbidden(Disallowed, format!("is not supported by `{name}`"));
            }
        }
    }
}

fn validate_update(_: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    if let Some(old) = configs.old_control_plane {
        configs.control_plane.require_unchanged(old, &["zone"]);
    }
    let (new, Some(old)) =
        (configs.networks, configs.old_infrastructure.map(|old| old.get("networks")))
    else {
        return;
    };
    if reject_switch(new.get("subnetWorkers"), old.get("subnetWorkers")) {
        return;
    }
    if new.has("subnetWorkers") {
        let paths = ["subnetWorkers", "subnetServices", "vpc"];
        return existing_network::require_unchanged(new, old, &paths);
    }
    new.require_unchanged(old, &["mtu"]);
    if old.has("vpc") && new.has("vpc") {
        new.require_unchanged(old, &["vpc.name", "vpc.cloudRouter"]);
        new.require_unchanged_once_set(old, &["internal"]);
    } else if old.has("vpc") {
        new.get("vpc").invalid(Immutable, "cannot be removed");
    }
    worker_range(new).require_superset_of(&worker_range(old));
}
