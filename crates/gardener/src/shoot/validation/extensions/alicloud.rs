//! The Alibaba Cloud webhook. It runs in stages and returns after the first one that finds an error.

use cpcap_base::finding::ErrorType::{Forbidden, Invalid, Required};
use cpcap_base::release::Behavior;

use super::Extension;
use super::decoding::Reaction::{Fail, MutatorDenies};
use super::decoding::{ConfigDecoder, ConfigSection, ProviderConfigs};
use super::existing_network::{self, forbid_with, reject_switch, require_with};
use super::shared::{self, run_checks};
use crate::cidr::Cidr;
use crate::shoot::validation::cidr::{CidrField, DisjointRanges};
use crate::shoot::validation::context::ValidationContext;
use crate::shoot::validation::field::ShootField;
use crate::shoot::validation::formats::{StringFormat, is_alphanumeric_or};
use crate::shoot::validation::table::FieldRequirement::{Format, NotEmpty};
use crate::shoot::validation::table::{CheckRow, check_rows, row};
use crate::shoot::validation::violation::ViolationKind::{Conflict, Immutable, Missing, Network};

pub(super) static EXTENSION: Extension = Extension {
    name: "alicloud",
    api_version: "alicloud.provider.extensions.gardener.cloud/v1alpha1",
    decoders: &[
        ConfigDecoder::strict(ConfigSection::Infrastructure, Fail(Forbidden))
            .if_unset(Fail(Required)),
        ConfigDecoder::strict(ConfigSection::ControlPlane, MutatorDenies)
            .if_unset(Fail(Invalid))
            .without_header(Fail(Invalid)),
    ],
    validate,
    replaced_network_field: shared::find_replaced_dns_snat,
    ..Extension::DEFAULTS
};

/// The range that Alibaba Cloud uses for its own services.
const RESERVED_RANGE: &str = "100.64.0.0/10";
const VOLUME_NAME: StringFormat =
    StringFormat("at least 2 letters, digits and `_.:-`, starting with a letter", |text| {
        text.len() >= 2
            && text.starts_with(|c: char| c.is_ascii_alphabetic())
            && is_alphanumeric_or(text, "_.:-")
    });

const POOL: &[CheckRow] =
    &[row(&["dataVolumes[].type"], NotEmpty), row(&["dataVolumes[].name"], Format(VOLUME_NAME))];

fn validate(context: &ValidationContext<'_, '_>, extension: &'static Extension) -> bool {
    let collector = context.collector;
    let crashes = shared::uses_calico(context) && shared::crashes_on_overlay(context);
    let Some(configs) = extension.decode_provider_configs(context) else {
        return true;
    };
    if crashes {
        return true;
    }
    let run_stage = |checks: &[shared::ProviderCheck]| {
        run_checks(context, &configs, checks);
        collector.stop_on_error();
    };
    // Infrastructure errors are reported without the path of `infrastructureConfig`.
    let run_infrastructure_stage = |checks: &[shared::ProviderCheck]| {
        collector.report_under(configs.infrastructure, context.new.root, || {
            run_stage(checks);
        });
    };
    run_infrastructure_stage(&[validate_vpc_update, validate_zone_update]);
    run_stage(&[shared::validate_pool_updates]);
    run_stage(&[validate_range_update]);
    run_infrastructure_stage(&[validate_vpc, validate_zones, validate_existing_vswitches]);
    run_stage(&[shared::require_pool_zones, validate_volumes, shared::validate_pool_subnets]);
    run_stage(&[shared::validate_cloud_controller]);
    if context.request.is_create {
        run_stage(&[shared::require_node_range, validate_reserved_range]);
    }
    collector.stop_on_error()
}

fn validate_vpc(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let vpc = configs.networks.get("vpc");
    if let Some(vswitch) = find_vswitch(configs.networks) {
        require_with(vswitch, vpc, &["id"]);
        let paths = ["cidr", "gardenerManagedNATGateway", "useCustomRouteTable"];
        return forbid_with(vswitch, vpc, &paths);
    }
    if let Some(group) = configs.networks.find("nodesSecurityGroupID") {
        require_with(group, vpc, &["id"]);
    }
    let range = CidrField::new(vpc.get("cidr"));
    if vpc.has("id") == range.field.is_set() {
        vpc.invalid(Conflict, "must set exactly one of `id` and `cidr`");
    } else if range.field.is_set() {
        range.require_valid();
        shared::validate_cluster_ranges(context, &range);
    }
    let gateway = vpc.get("gardenerManagedNATGateway");
    if vpc.has("id") && vpc.get("useCustomRouteTable").is_true() && !gateway.is_true() {
        gateway.required("must be true to use a custom route table in an existing VPC");
    }
}

fn validate_zones(context: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let zones = configs.networks.get("zones");
    if zones.is_empty() {
        zones.required("must list at least one zone");
    }
    let vpc = configs.networks.get("vpc");
    let vpc_range = (!vpc.has("id")).then(|| CidrField::new(vpc.get("cidr")));
    let mut subnets = DisjointRanges::default();
    for zone in zones.items() {
        zone.collector.isolate(|| {
            let has_range = ["worker", "workers"].iter().any(|name| !zone.get(name).is_empty());
            if !has_range
                && !zone.has("workersVSwitchID")
                && context.has_behavior(Behavior::StricterProviderNetworks)
            {
                zone.required("must set `workers` or `workersVSwitchID`");
            }
        });
        validate_nat_gateway(zone);
        for field in ["worker", "workers"].map(|name| zone.get(name)) {
            if field.is_unknown() || field.is_empty() {
                continue;
            }
            let subnet = CidrField::new(field);
            shared::validate_subnet(context, &subnet);
            subnets.insert(&subnet);
            for outer in vpc_range.iter().chain([&context.nodes]) {
                subnet.require_within(outer);
            }
        }
    }
}

/// The first existing vSwitch that a zone names.
fn find_vswitch(networks: ShootField<'_>) -> Option<ShootField<'_>> {
    let mut zones = networks.get("zones").items();
    zones.find_map(|zone| zone.find_present("workersVSwitchID"))
}

fn validate_existing_vswitches(_: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    if find_vswitch(configs.networks).is_none() {
        return;
    }
    for zone in configs.networks.get("zones").items() {
        let vswitch = zone.get("workersVSwitchID");
        zone.collector.isolate(|| {
            if vswitch.is_empty() {
                vswitch.flag(Missing, "must be set in all zones or in none");
            } else {
                forbid_with(vswitch, zone, &["worker", "workers", "natGateway"]);
            }
        });
    }
}

fn validate_nat_gateway(zone: ShootField<'_>) {
    zone.collector.isolate(|| {
        if let Some(gateway) = zone.find("natGateway")
            && gateway.get("eipAllocationID").is_empty()
        {
            gateway.required("must set `eipAllocationID`").error_type(Invalid);
        }
    });
}

fn validate_volumes(context: &ValidationContext<'_, '_>, _: &ProviderConfigs<'_>) {
    for pool in context.new.workers.items() {
        check_rows(pool, POOL);
        shared::require_root_volume(pool.get("volume"));
    }
}

fn validate_reserved_range(context: &ValidationContext<'_, '_>, _: &ProviderConfigs<'_>) {
    let reserved = Cidr::parse(RESERVED_RANGE);
    for range in [&context.nodes, &context.pods, &context.services] {
        if range.cidr.zip(reserved).is_some_and(|(cidr, reserved)| cidr.overlaps(reserved)) {
            let predicate = format!("overlaps {RESERVED_RANGE}, which Alibaba Cloud reserves");
            range.field.invalid(Network, predicate);
        }
    }
}

fn validate_vpc_update(_: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let Some(old) = configs.old_infrastructure else {
        return;
    };
    existing_network::require_unchanged(
        configs.networks,
        old.get("networks"),
        &["nodesSecurityGroupID"],
    );
    let vpc = configs.networks.get("vpc");
    let old_vpc = old.get("networks.vpc");
    for name in ["id", "cidr", "gardenerManagedNATGateway"] {
        if vpc.get(name).differs(old_vpc.get(name)) {
            vpc.get(name).immutable(old_vpc.get(name)).reported_as(vpc);
        }
    }
    let [table, old_table] = [vpc, old_vpc].map(|vpc| vpc.get("useCustomRouteTable"));
    if table.is_true() != old_table.is_true() {
        table.immutable(old_table).error_type(Forbidden);
    }
}

fn validate_zone_update(_: &ValidationContext<'_, '_>, configs: &ProviderConfigs<'_>) {
    let Some(old) = configs.old_infrastructure else {
        return;
    };
    let zones = configs.networks.get("zones");
    let old_zones = old.get("networks.zones");
    if zones.items().len() < old_zones.items().len() {
        zones
            .forbidden(Immutable, "must keep all existing zones")
            .related(old_zones, "previous value");
        return;
    }
    for (zone, previous) in zones.items().zip(old_zones.items()) {
        // Whether the ID itself may change depends on the cloud account.
        if reject_switch(zone.get("workersVSwitchID"), previous.get("workersVSwitchID")) {
            continue;
        }
        // The range may move from the legacy `worker` to `workers`.
        let is_moved = previous.get("workers").is_empty()
            && !previous.get("worker").is_empty()
            && zone.get("worker").is_empty();
        let pairs: &[_] = if is_moved {
            &[("name", "name"), ("workers", "worker")]
        } else {
            &[("name", "name"), ("workers", "workers"), ("worker", "worker")]
        };
        for (name, old_name) in pairs {
            let field = zone.get(name);
            let old_field = previous.get(old_name);
            if field.text() != old_field.text() {
                field.immutable(old_field).reported_as(zone);
            }
        }
    }
    zones.items().for_each(validate_nat_gateway);
}

fn validate_range_update(context: &ValidationContext<'_, '_>, _: &ProviderConfigs<'_>) {
    let Some(old) = &context.old else { return };
    context.new.networking.require_unchanged_once_set(old.networking, &["nodes"]);
    context.require_unchanged_ranges(old);
}
