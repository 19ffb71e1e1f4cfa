//! Shoots that share an existing VPC need disjoint subnets and node ranges.

use std::collections::HashMap;

use cpcap_analysis::messages::quoted;
use cpcap_analysis::neighbors::Neighbors;
use cpcap_analysis::neighbors::object::{InputObject, literal};
use cpcap_base::finding::Finding;
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::path::FieldPath;
use cpcap_base::sort::StableSort as _;
use cpcap_gardener::apply::field_at;
use cpcap_gardener::cidr::Cidr;
use cpcap_gardener::provider::subnets::{NetworkLayout, SubnetField};

use super::{NeighborCheck, NeighborScope};
use crate::rules::FindingBuilder;
use crate::rules::shoot::unusable_network_range;

const NETWORKS: &str = "spec.provider.infrastructureConfig.networks";
const NODES: &str = "spec.networking.nodes";

/// Identifies an existing network. The parts that do not apply to a provider are empty.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct NetworkKey<'a> {
    provider: &'a str,
    region: &'a str,
    name: &'a str,
    resource_group: &'a str,
    /// The namespace and name of the binding, which stand for the cloud account.
    namespace: &'a str,
    binding: &'a str,
}

/// A Shoot in an existing network.
#[derive(Clone, Copy)]
struct NetworkUser<'a> {
    shoot: InputObject<'a>,
    layout: &'static NetworkLayout,
    network: NetworkKey<'a>,
}

/// A range that a Shoot takes in its network.
#[derive(Clone, Copy)]
struct ClaimedRange<'t, 'a> {
    user: &'t NetworkUser<'a>,
    cidr: Cidr,
    /// `None` for the node range.
    subnet: Option<SubnetField<'a>>,
}

/// Since when a Shoot has a range, oldest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Seniority {
    Stored,
    InBase,
    New,
}

/// Reads an ID or a name, unless it is a placeholder or a hint such as `<vpc-id>`.
fn read_identifier(field: Cursor<'_>) -> Option<&str> {
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-_.()".contains(&byte);
    literal(field).filter(|text| text.bytes().all(is_plain))
}

impl<'a> NetworkUser<'a> {
    fn read(shoot: InputObject<'a>) -> Option<Self> {
        let spec = shoot.cursor().field("spec");
        let provider = spec.field("provider");
        let provider_type = provider.field("type").string().value;
        let layout = NetworkLayout::find(provider_type)?;
        let networks = provider.field("infrastructureConfig").field("networks");
        let read = |path: &str| read_identifier(field_at(networks, path));
        let mut network = NetworkKey {
            provider: provider_type,
            name: read(layout.network.first()?)?,
            ..NetworkKey::default()
        };
        if let Some(path) = layout.network.get(1) {
            network.resource_group = read(path)?;
        }
        if !layout.is_global {
            network.region = literal(spec.field("region"))?;
        }
        if layout.is_named {
            let binding = literal(spec.field("credentialsBindingName"));
            network.binding = binding.or_else(|| literal(spec.field("secretBindingName")))?;
            network.namespace = shoot.namespace;
        }
        let is_present = shoot.is_readable && !shoot.get("metadata.deletionTimestamp").is_set();
        is_present.then_some(Self { shoot, layout, network })
    }

    /// Shoots in subnets that their owner created may share those, so they claim nothing.
    fn list_ranges(&self) -> Vec<ClaimedRange<'_, 'a>> {
        let subnets = self.layout.list_subnets(self.shoot.get(NETWORKS));
        let nodes = (!subnets.is_empty()).then_some(None);
        let claim = |subnet: Option<SubnetField<'a>>| {
            let field = subnet.map_or_else(|| self.shoot.get(NODES), |subnet| subnet.value);
            Some(ClaimedRange { user: self, cidr: Cidr::parse(field.string().value)?, subnet })
        };
        let fields = subnets.into_iter().map(Some).chain(nodes);
        fields.filter_map(claim).collect()
    }
}

impl<'a> ClaimedRange<'_, 'a> {
    fn field(self) -> Cursor<'a> {
        let nodes = || self.user.shoot.get(NODES);
        self.subnet.map_or_else(nodes, |subnet| subnet.value)
    }

    fn path(self) -> FieldPath {
        let Some(subnet) = self.subnet else {
            return NODES.into();
        };
        let networks = FieldPath::from(NETWORKS);
        match subnet.zone {
            Some(index) => networks.field("zones").index(index).field(subnet.name),
            None => networks.field(subnet.name),
        }
    }

    /// Whether another form of the Shoot claims the same range.
    fn is_in(self, form: Option<InputObject<'a>>) -> bool {
        let is_same = |range: &ClaimedRange<'_, '_>| {
            range.cidr == self.cidr && range.subnet.is_some() == self.subnet.is_some()
        };
        // The binding of a Shoot can change, but its network cannot.
        form.and_then(NetworkUser::read).is_some_and(|form| {
            form.network.name == self.user.network.name && form.list_ranges().iter().any(is_same)
        })
    }

    fn seniority(self, neighbors: &Neighbors<'a>) -> Seniority {
        if self.is_in(neighbors.in_store(self.user.shoot)) {
            Seniority::Stored
        } else if self.is_in(neighbors.in_base(self.user.shoot)) {
            Seniority::InBase
        } else {
            Seniority::New
        }
    }
}

/// Reports each Shoot whose ranges overlap those of an older Shoot, or of an earlier manifest.
pub(super) fn check_shared_networks(check: NeighborCheck<'_, '_>, out: &mut Vec<Finding>) {
    if check.shoots.is_empty() || matches!(check.scope, NeighborScope::Change) {
        return;
    }
    let users = check.neighbors.shoots().filter_map(NetworkUser::read);
    let mut networks = group_by_key(users.map(|user| (user.network, user)));
    let mut overlaps = HashMap::new();
    for (_, users) in networks.iter_mut().filter(|(_, users)| users.len() > 1) {
        users.stable_sort_by_key(|user| order_in_input(user.shoot));
        for (newer, older) in find_overlaps(check, users) {
            let id = newer.user.shoot.id();
            overlaps.entry(id).or_insert_with(|| describe_overlap(newer, older));
        }
    }
    if overlaps.is_empty() {
        return;
    }
    for item in check.shoots {
        if let Some(report) = overlaps.remove(&InputObject::from(*item).id()) {
            let rule = &unusable_network_range::RULE;
            rule.object_reporter(item, out).report(report);
        }
    }
}

fn order_in_input(shoot: InputObject<'_>) -> impl Ord {
    (shoot.source.path(), shoot.id())
}

/// Returns pairs of a newer and an older range, subnets first.
fn find_overlaps<'t, 'a>(
    check: NeighborCheck<'_, 'a>,
    users: &'t [NetworkUser<'a>],
) -> Vec<(ClaimedRange<'t, 'a>, ClaimedRange<'t, 'a>)> {
    let neighbors = check.neighbors;
    let mut ranges: Vec<_> = users.iter().flat_map(NetworkUser::list_ranges).collect();
    ranges.stable_sort_by_key(|range| (range.subnet.is_none(), range.cidr.outermost_first()));
    let mut overlaps = Vec::new();
    let mut rest = &ranges[..];
    // Two CIDRs are either disjoint or nested, so those that overlap one follow it.
    while let [outer, others @ ..] = rest {
        let is_nested = |inner: &&ClaimedRange<'_, '_>| {
            inner.subnet.is_some() == outer.subnet.is_some() && outer.cidr.contains(inner.cidr)
        };
        let (nested, after) = others.split_at(others.iter().take_while(is_nested).count());
        rest = after;
        for inner in nested {
            if !share_network(check, outer.user, inner.user) {
                continue;
            }
            let rank = |range: &ClaimedRange<'t, 'a>| {
                let shoot = range.user.shoot;
                let is_editable = check.is_editable(shoot);
                (range.seniority(neighbors), is_editable, order_in_input(shoot))
            };
            // An overlap that the base has too does not belong to the change.
            let existed = |range: &ClaimedRange<'t, 'a>| {
                let shoot = range.user.shoot;
                range.is_in(neighbors.in_base(shoot)) || range.is_in(neighbors.in_store(shoot))
            };
            if neighbors.base.is_some() && existed(outer) && existed(inner) {
                continue;
            }
            overlaps.push(if rank(outer) < rank(inner) {
                (*inner, *outer)
            } else {
                (*outer, *inner)
            });
        }
    }
    overlaps
}

/// Whether two Shoots certainly are different ones, in the same network.
fn share_network(
    check: NeighborCheck<'_, '_>,
    one: &NetworkUser<'_>,
    other: &NetworkUser<'_>,
) -> bool {
    let left = one.shoot;
    let right = other.shoot;
    let is_same_shoot = left.name == right.name
        && (left.namespace == right.namespace
            || left.namespace.is_empty()
            || right.namespace.is_empty());
    // In another garden, a binding of the same name may be for another account.
    let is_same_garden = || {
        check.neighbors.sources.deployment().is_one_landscape
            || check.is_stored(left) != check.is_stored(right)
            || left.is_deployed_with(right)
            || left.shares_directory(right)
    };
    !is_same_shoot && (!one.layout.is_named || is_same_garden())
}

fn describe_overlap(newer: ClaimedRange<'_, '_>, older: ClaimedRange<'_, '_>) -> FindingBuilder {
    let (noun, consequence) = match newer.subnet {
        Some(_) => ("subnet", "the one that is created second cannot be set up"),
        None => ("node range", "each can take the other's machines for its own nodes"),
    };
    let message = format!(
        "the {noun} {} of Shoot {} overlaps {} of Shoot {} in {} {}, so {consequence}",
        newer.cidr,
        quoted(&newer.user.shoot.qualified()),
        older.cidr,
        quoted(&older.user.shoot.qualified()),
        newer.user.layout.noun,
        quoted(newer.user.network.name),
    );
    FindingBuilder::new(newer.field().span(), newer.path(), message)
        .value(newer.cidr)
        .also_in(older.user.shoot.place(older.field().span()), "used here")
        .help("Shoots in one network need disjoint subnets and disjoint `networking.nodes`")
}
