//! The AWS webhook. It runs in stages and returns after the first one that finds an error.

mod worker;

use cpcap_base::finding::ErrorType::Invalid;

use super::Extension;
use super::decoding::Reaction::{Accept, Fail, MutatorDenies};
use super::decoding::{ConfigDecoder, ConfigSection, ProviderConfigs, find_missing_header};
use super::shared::{self, run_checks};
use crate::shoot::validation::cidr::{CidrField, DisjointRanges};
use crate::shoot::validation::context::ValidationContext;
use crate::shoot::validation::field::{SeenValues, ShootField};
use crate::shoot::validation::formats::{
    DNS_SUBDOMAIN, StringFormat, is_alphanumeric_or, is_lowercase_or,
};
use crate::shoot::validation::table::FieldRequirement::{Custom, EmptyOr, Filled, Format, Unique};
use crate::shoot::validation::table::{CheckRow, check_section, row};
use crate::shoot::validation::violation::ViolationKind::{
    Conflict, Disallowed, Immutable, Network,
};

pub(super) static EXTENSION: Extension = Extension {
    name: "aws",
    api_version: "aws.provider.extensions.gardener.cloud/v1alpha1",
    decoders: &[
        // The mutator decodes these two sections itself, and completes their headers.
        ConfigDecoder::strict(ConfigSection::Infrastructure, MutatorDenies).without_header(Accept),
        ConfigDecoder::strict(ConfigSection::ControlPlane, MutatorDenies).without_header(Accept),
        ConfigDecoder::strict(ConfigSection::Worker, Fail(Invalid)),
    ],
    validate,
    ..Extension::DEFAULTS
};

const VPC_ID: StringFormat = StringFormat("an ID such as `vpc-0a1b2c`", |text| is_id(text, "vpc-"));
const SUBNET_ID: StringFormat =
    StringFormat("an ID such as `subnet-0a1b2c`", |text| is_id(text, "subnet-"));
const SECURITY_GROUP_ID: StringFormat =
    StringFormat("an ID such as `sg-0a1b2c`", |text| is_id(text, "sg-"));
const ELASTIC_IP_ID: StringFormat =
    StringFormat("an ID such as `eipalloc-0a1b2c`", |text| is_id(text, "eipalloc-"));
const ZONE_NAME: StringFormat = StringFormat("a zone name such as `eu-west-1a`", |text| {
    text.len() <= 255 && is_lowercase_or(text, "-")
});
const CLASS_NAME: StringFormat =
    StringFormat("up to 253 lowercase letters, digits, `.` and `-`", |text| {
        text.len() <= 253 && is_lowercase_or(text, ".-")
    });
const TAG: StringFormat =
    StringFormat("up to 128 letters, digits, spaces and `_+-=.:/@`", |text| {
        text.len() <= 128 && is_alphanumeric_or(text, " _+-=.:/@")
    });

const NETWORKS: &[CheckRow] = &[
    row(&["nodesSecurityGroupID"], Filled(SECURITY_GROUP_ID)),
    row(&["vpc.gatewayEndpoints[]"], Format(DNS_SUBDOMAIN)),
    row(&["zones[].name"], EmptyOr(ZONE_NAME)),
    row(&["zones[].elasticIPAllocationID"], EmptyOr(ELASTIC_IP_ID)),
    row(&["zones[].elasticIPAllocationID", "zones[].workersSubnetID"], Unique),
];
const IGNORE_TAGS: &[CheckRow] = &[
    row(&["keys[]"], Custom(|tag| validate_ignored_tag(tag, false))),
    row(&["keyPrefixes[]"], Custom(|tag| validate_ignored_tag(tag, true))),
];
const CONTROL_PLANE: &[CheckRow] =
    &[row(&["loadBalancerController.ingressClassName"], Filled(CLASS_NAME))];
const LOAD_BALANCER_SUBNETS: [&str; 2] = ["publicSubnetID", "internalSubnetID"];

fn is_id(text: &str, prefix: &str) -> bool {
    text.len() <= 255 && text.strip_prefix(prefix).is_some_and(|rest| is_lowercase_or(rest, ""))
}

fn validate(context: &ValidationContext<'_, '_>, extension: &'static Extension) -> bool {
    let Some(configs) = &shared::decode_with_overlay(context, extension) else {
        return true;
    };
    let collector = context.collector;
    run_checks(context, configs, &[require_header]);
    if collector.stop_on_error() {
        return true;
    }
    // Most infrastructure errors are reported without the path of `infrastructureConfig`.
    let section = configs.infrastructure;
    let root = context.new.root;
    run_checks(context, configs, &[validate_zone_names]);
    collector.stop_on_error();
    collector.report_under(section, root, || validate_update(configs));
    collector.stop_on_error();
    run_checks(context, configs, &[shared::validate_pool_updates]);
    let stopped_early = collector.stop_on_error();
    if context.request.image_rejected {
        collector.defer_remaining();
    }
    run_checks(context, configs, &[validate_worker_configs]);
    check_section(configs.control_plane, CONTROL_PLANE);
    run_checks(
        context,
        configs,
        &[
            shared::validate_cloud_controller,
            require_node_range,
            shared::validate_ipv6_overlay,
            shared::require_pool_zones,
            validate_volumes,
            shared::validate_pool_subnets,
        ],
    );
    collector.report_under(section, root, || {
        check_section(configs.networks, NETWORKS);
        check_section(section.get("ignoreTags"), IGNORE_TAGS);
        run_checks(context, configs, &[validate_vpc, validate_ranges, validate_zones]);
    });
    stopped_early
}

/// The mutator completes the header only when it defaults `enableMTUCustomizer`, on create.
fn require_header(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let config = configs.infrastructure;
    if context.old.is_some() && !config.is_set() {
        config.required("is required for the provider `aws`");
        return;
    }
    for name in find_missing_header(config) {
        let is_completed = match &context.old {
            Some(old) => old.provider.get("infrastructureConfig").get(name).is_empty(),
            None => !config.has("enableMTUCustomizer"),
        };
        if !is_completed {
            configs
                .extension
                .report_header(ConfigSection::Infrastructure, config, name)
                .error_type(Invalid)
                .reported_as(config);
        }
    }
}

/// The first configuration that does not decode hides all other errors of its stage.
fn validate_worker_configs(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let mut decoded = Vec::new();
    for pool in context.new.workers.items() {
        decoded.extend(configs.extension.decode_worker_config(pool).map(|config| (pool, config)));
        context.collector.stop_on_error();
    }
    for (pool, config) in decoded {
        worker::validate_worker_config(pool, config);
    }
}

fn require_node_range(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    if context.new.single_ip_family() != Some("IPv6") {
        shared::require_node_range(context, configs);
    }
}

fn validate_zone_names(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let mut old_zones =
        configs.old_infrastructure.into_iter().flat_map(|old| old.get("networks.zones").items());
    let mut seen = SeenValues::default();
    // The webhook misspells `networks` in these paths.
    context.collector.report_under(configs.networks, configs.infrastructure.get("network"), || {
        for zone in configs.networks.get("zones").items() {
            let name = zone.get("name");
            let first = seen.insert(name.text(), name);
            if old_zones.next().is_none_or(|old| zone.differs(old)) {
                shared::require_profile_zone(context, name, name.text());
                if let Some(first) = first {
                    name.duplicate_of(first);
                }
            }
        }
    });
}

fn validate_volumes(context: &ValidationContext<'_, '_>, _: &ProviderConfigs<'_>) {
    for pool in context.new.workers.items() {
        let root = pool.get("volume");
        let data = pool.get("dataVolumes");
        shared::require_root_volume(root);
        shared::validate_data_volumes(data, 11);
        for volume_type in data.items().chain([root]).map(|volume| volume.get("type")) {
            if volume_type.text() == "io1" && !pool.has("providerConfig") {
                volume_type
                    .required("is `io1`, which requires IOPS in the pool's `providerConfig`")
                    .reported_as(pool.get("providerConfig"));
            }
        }
    }
}

fn validate_vpc(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let vpc = configs.networks.get("vpc");
    let id = vpc.get("id");
    if id.is_set() == vpc.has("cidr") {
        vpc.invalid(Conflict, "must set exactly one of `id` and `cidr`")
            .help("set `provider.infrastructureConfig.networks.vpc.cidr` to create a new VPC");
    } else if id.is_set() {
        VPC_ID.require(id);
    }
    if let Some(group) = configs.networks.find("nodesSecurityGroupID")
        && !id.is_set()
    {
        group.forbidden(Conflict, "requires `vpc.id`");
    }
    if let Some(block) = vpc.find("ipv6IpamPool.cidrBlock").map(CidrField::new) {
        block.require_valid();
        if block.cidr.is_some_and(|cidr| cidr.prefix_length() != 56) {
            block.field.invalid(Network, "must be a /56 IPv6 range");
        } else if !vpc.has("ipv6IpamPool.id") || !context.new.has_ip_family("IPv6") {
            block.field.invalid(Conflict, "requires `ipv6IpamPool.id`, and IPv6 in `ipFamilies`");
        }
    }
}

fn validate_ranges(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let networks = configs.networks;
    let has_ipv6 = context.new.has_ip_family("IPv6");
    let is_ipv6_only = has_ipv6 && context.new.single_ip_family().is_some();
    let [cidr, id] = ["vpc.cidr", "vpc.id"].map(|path| networks.get(path));
    let is_known = !cidr.is_unknown() && !id.is_unknown();
    let vpc =
        (is_known && cidr.is_set() && !id.is_set() && !has_ipv6).then(|| CidrField::new(cidr));
    if let Some(vpc) = &vpc {
        vpc.require_valid();
        context.collector.isolate(|| shared::validate_cluster_ranges(context, vpc));
    }
    let mut subnets = DisjointRanges::default();
    for zone in networks.get("zones").items() {
        for name in ["public", "internal", "workers"] {
            let subnet = zone.get(name);
            if subnet.is_unknown() || !subnet.is_set() || name == "workers" && is_ipv6_only {
                continue;
            }
            let subnet = CidrField::new(subnet);
            shared::validate_subnet(context, &subnet);
            subnets.insert(&subnet);
            for outer in vpc.iter().chain((name == "workers").then_some(&context.nodes)) {
                subnet.require_within(outer);
            }
        }
    }
}

fn validate_zones(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let zones = configs.networks.get("zones");
    let needs_subnet = context.new.has_ip_family("IPv4");
    let mut any_managed = false;
    let mut any_existing = false;
    for zone in zones.items() {
        let is_managed = zone.has("workers");
        let is_existing = zone.has("workersSubnetID");
        any_managed |= is_managed;
        any_existing |= is_existing;
        if !is_managed && !is_existing && needs_subnet {
            zone.required("must set `workers` or `workersSubnetID`");
        }
        for name in LOAD_BALANCER_SUBNETS {
            if let Some(id) = zone.find(name)
                && !is_existing
            {
                id.forbidden(Conflict, "requires `workersSubnetID`");
            }
        }
        if let Some(address) = zone.find("elasticIPAllocationID")
            && (!is_managed || !zone.has("public"))
        {
            address.forbidden(Conflict, "requires both a `workers` and a `public` subnet");
        }
    }
    if any_managed && any_existing {
        zones.forbidden(Conflict, "must not mix `workers` and `workersSubnetID`");
    } else if !any_managed && !any_existing && (needs_subnet || zones.is_empty()) {
        zones
            .required("must list a zone with a worker subnet")
            .help("add the pools' zones to `provider.infrastructureConfig.networks.zones`");
    }
    if any_existing {
        validate_existing_subnets(configs, zones);
    }
}

/// Validates the zones that bring their own subnets.
fn validate_existing_subnets(configs: &ProviderConfigs<'_>, zones: ShootField<'_>) {
    const EXCLUSIVE: &str = "must not be set together with `workersSubnetID`";
    let in_use = LOAD_BALANCER_SUBNETS.map(|name| zones.items().any(|zone| zone.has(name)));
    let mut seen = SeenValues::default();
    for zone in zones.items().filter(|zone| zone.has("workersSubnetID")) {
        if let Some(workers) = zone.find("workers") {
            workers.invalid(Conflict, EXCLUSIVE);
        }
        for range in ["public", "internal"].iter().filter_map(|name| zone.find(name)) {
            range.forbidden(Conflict, EXCLUSIVE);
        }
        let [public, internal] = LOAD_BALANCER_SUBNETS.map(|name| zone.get(name));
        for id in
            [zone.get("workersSubnetID"), public, internal].into_iter().filter(ShootField::is_set)
        {
            SUBNET_ID.require(id);
            if !configs.networks.has("vpc.id") {
                id.forbidden(Conflict, "requires `vpc.id`");
            }
        }
        for (id, is_in_use) in [public, internal].into_iter().zip(in_use) {
            if id.is_set() {
                seen.require_unique(id.text(), id);
            } else if is_in_use {
                id.required("must be set in all zones or in none");
            }
        }
        if internal.is_set() && !internal.differs(public) {
            internal.invalid(Conflict, "must differ from `publicSubnetID`");
        }
    }
    let endpoints = configs.networks.get("vpc.gatewayEndpoints");
    if !endpoints.is_empty() {
        endpoints.forbidden(Conflict, EXCLUSIVE);
    }
    let file_system = configs.infrastructure.get("elasticFileSystem");
    if file_system.get("enabled").is_true() && !file_system.has("id") {
        file_system.get("id").required("is required when a zone sets `workersSubnetID`");
    }
}

fn validate_ignored_tag(tag: ShootField<'_>, is_prefix: bool) {
    const RESERVED: [&str; 3] = ["Name", "kubernetes.io", "gardener.cloud"];
    let text = tag.text();
    let is_reserved = text == RESERVED[0]
        || RESERVED[1..].iter().any(|prefix| text.starts_with(prefix))
        || is_prefix && RESERVED.iter().any(|reserved| reserved.starts_with(text));
    if !TAG.require(tag).is_reported() && is_reserved {
        tag.invalid(Disallowed, "must not match `Name`, `kubernetes.io*` or `gardener.cloud*`");
    }
}

fn validate_update(configs: &ProviderConfigs<'_>) {
    let (new, Some(old)) = (configs.infrastructure, configs.old_infrastructure) else {
        return;
    };
    new.require_unchanged(
        old,
        &[
            "networks.vpc.id",
            "networks.vpc.cidr",
            "networks.nodesSecurityGroupID",
            "enableDedicatedTenancyForVPC",
        ],
    );
    new.require_unchanged_once_set(old, &["elasticFileSystem", "networks.vpc.ipv6IpamPool"]);
    let zones = new.get("networks.zones");
    let old_zones = old.get("networks.zones");
    if zones.items().len() < old_zones.items().len() {
        zones
            .forbidden(Immutable, "must keep all existing zones")
            .related(old_zones, "previous value");
        return;
    }
    for (zone, previous) in zones.items().zip(old_zones.items()) {
        zone.require_unchanged(previous, &["name", "workersSubnetID"]);
        zone.require_unchanged_once_set(previous, &["workers", "public", "internal"]);
        zone.require_unchanged_once_set(previous, &LOAD_BALANCER_SUBNETS);
    }
    let dual_stack = new.get("dualStack.enabled");
    if old.get("dualStack.enabled").is_true() && !dual_stack.is_true() {
        dual_stack.forbidden(Immutable, "cannot be turned off");
    }
}
