//! Network ranges that cannot hold the nodes, or that no Seed accepts.

use std::collections::HashMap;
use std::sync::LazyLock;

use crate::cidr::{Cidr, USUAL_POD_RANGE, USUAL_SERVICE_RANGE};
use crate::provider::subnets::NetworkLayout;
use crate::shoot::admission::minimum_node_count;
use crate::shoot::validation::admission::RESERVED_RANGES;
use crate::shoot::validation::cidr::CidrField;
use crate::shoot::validation::context::ValidationContext;
use crate::shoot::validation::violation::ViolationKind::Network;

/// The capacity of a /29, the smallest subnet that the cloud providers offer.
const SMALLEST_SUBNET_CAPACITY: i64 = 6;

/// The number of nodes that Gardener counts for an IPv4 range. A provider may reserve a few more.
fn capacity(range: &CidrField<'_>) -> Option<i64> {
    let cidr = range.cidr.filter(|cidr| cidr.is_ipv4())?;
    Some(((1_i64 << (32 - cidr.prefix_length())) - 2).max(0))
}

/// Reports a range that cannot hold `nodes`, and returns whether it is one.
fn flag_shortage(range: &CidrField<'_>, nodes: i64, place: &str) -> bool {
    let Some(capacity) = capacity(range).filter(|capacity| *capacity < nodes) else {
        return false;
    };
    let predicate = format!(
        "({}) has room for at most {capacity} of the {nodes} nodes that the pools' minimums \
         require{place}, so the others cannot be created",
        range.field.text()
    );
    range
        .field
        .flag(Network, predicate)
        .help("lower the minimums, or use a larger range; a rolling update needs spare addresses");
    true
}

pub(super) fn check_node_capacity(context: &ValidationContext<'_, '_>) {
    let shoot = &context.new;
    let nodes = minimum_node_count(shoot.defaulted);
    let is_short = |range: &CidrField<'_>| capacity(range).is_some_and(|room| room < nodes);
    if nodes <= SMALLEST_SUBNET_CAPACITY && !is_short(&context.nodes)
        || !shoot.has_ip_family("IPv4")
    {
        return;
    }
    let networks = shoot.provider.get("infrastructureConfig.networks");
    // A provider with a list of networks adds them all to the node ranges.
    let has_one_network = || networks.items().len() <= 1;
    if is_short(&context.nodes) && has_one_network() && flag_shortage(&context.nodes, nodes, "") {
        return;
    }
    let Some(layout) = context.request.provider.and_then(NetworkLayout::find) else {
        return;
    };
    for name in layout.workers {
        if flag_shortage(&CidrField::new(networks.get(name)), nodes, "") {
            return;
        }
    }
    let mut shares = None;
    for zone in networks.get("zones").items() {
        let mut subnets = layout.zone_workers.iter().map(|name| CidrField::new(zone.get(name)));
        if let Some(subnet) = subnets.find(|subnet| subnet.cidr.is_some())
            && is_short(&subnet)
        {
            let name = zone.get("name").text();
            let shares = shares.get_or_insert_with(|| count_nodes_by_zone(context));
            let share = shares.get(name).copied().unwrap_or(0);
            flag_shortage(&subnet, share, &format!(" in zone `{name}`"));
        }
    }
}

/// Divides each pool's minimum among its zones. The first zones get the remainder.
fn count_nodes_by_zone<'a>(context: &ValidationContext<'a, '_>) -> HashMap<&'a str, i64> {
    let mut counts: HashMap<&str, i64> = HashMap::new();
    for (pool, worker) in context.new.pools() {
        let minimum = worker.minimum.unwrap_or(0);
        let zones = pool.get("zones").items();
        let length = i64::try_from(zones.len()).unwrap_or(i64::MAX);
        for (zone, index) in zones.zip(0..) {
            let share = minimum / length + i64::from(index < minimum % length);
            let count = counts.entry(zone.text()).or_default();
            *count = count.saturating_add(share);
        }
    }
    counts
}

/// Admission checks these ranges only for a Shoot that names its Seed. Running Shoots keep them.
pub(super) fn check_reserved_ranges(context: &ValidationContext<'_, '_>) {
    if !context.request.is_create
        || context.is_scheduled()
        || context.new.control_plane_pool().is_some()
    {
        return;
    }
    for range in [&context.nodes, &context.pods, &context.services] {
        let mut reserved = RESERVED_RANGES.into_iter().filter_map(Cidr::parse);
        if let Some(cidr) = range.cidr
            && let Some(reserved) = reserved.find(|reserved| cidr.overlaps(*reserved))
        {
            let predicate = format!(
                "overlaps {reserved}, which Gardener reserves, so no Seed accepts this Shoot and \
                 it is never created"
            );
            context.collector.isolate(|| {
                let violation = range.field.flag(Network, predicate);
                violation.help("choose another range before you create the Shoot");
            });
        }
    }
}

/// The Seed fills an omitted range. A range that a running Shoot already has fits that Seed.
pub(super) fn check_default_ranges(context: &ValidationContext<'_, '_>) {
    static DEFAULTS: LazyLock<Vec<(&str, Cidr)>> = LazyLock::new(|| {
        [("networking.pods", USUAL_POD_RANGE), ("networking.services", USUAL_SERVICE_RANGE)]
            .into_iter()
            .filter_map(|(path, range)| Some((path, Cidr::parse(range)?)))
            .collect()
    });
    let shoot = &context.new;
    if context.request.is_stored || shoot.is_workerless() {
        return;
    }
    for (name, range) in
        [("nodes", &context.nodes), ("pods", &context.pods), ("services", &context.services)]
    {
        for &(omitted, default) in DEFAULTS.iter() {
            context.collector.isolate(|| {
                if range.cidr.is_some_and(|cidr| cidr.overlaps(default))
                    && range.field.is_set()
                    && !context.effective(omitted).is_set()
                    && shoot.control_plane_pool().is_none()
                    && context
                        .old
                        .as_ref()
                        .is_none_or(|old| range.field.differs(old.networking.get(name)))
                {
                    let predicate = format!(
                        "overlaps {default}, the usual default of `{omitted}`, so a Seed with that \
                         default does not accept this Shoot"
                    );
                    range.field.flag(Network, predicate).help(format!(
                        "choose another range, or set `{omitted}` before you create the Shoot"
                    ));
                }
            });
        }
    }
}
