//! `spec.networking`, and the size of the pod range that each node gets.

use cpcap_base::release::Behavior;

use super::context::{ShootCheck, ShootSections, ValidationContext};
use super::extensions::Extension;
use super::field::ShootField;
use super::formats::LABEL_VALUE;
use super::table::FieldRequirement::{OneOf, Unique};
use super::table::{CheckRow, check_section, row};
use super::violation::ViolationKind::{Conflict, Immutable, Network, OutOfRange};
use crate::shoot::admission::minimum_node_count;

pub(super) const CHECKS: &[ShootCheck] = &[validate_type, validate_ranges, validate_mask_sizes];

const MASK: &str = "kubernetes.kubeControllerManager.nodeCIDRMaskSize";
const IPV6_MASK: &str = "kubernetes.kubeControllerManager.nodeCIDRMaskSizeIPv6";
const DEFAULT_MAX_PODS: i64 = 110;
const SMALLEST_MASK_SIZE: i64 = 16;
const IP_FAMILIES: &[CheckRow] =
    &[row(&["ipFamilies[]"], OneOf(&["IPv4", "IPv6"])), row(&["ipFamilies[]"], Unique)];

/// Whether the provider's mutator supplies `networking.type`, with a value that is not known.
fn is_type_defaulted(context: &ValidationContext<'_, '_>, shoot: &ShootSections<'_>) -> bool {
    Extension::for_provider(context).is_some_and(|provider| provider.defaults_network_type)
        && !shoot.networking.has("type")
}

fn validate_type(context: &ValidationContext<'_, '_>) {
    if context.new.is_workerless() || is_type_defaulted(context, &context.new) {
        return;
    }
    let plugin = context.new.networking.get("type");
    if plugin.is_empty() {
        plugin
            .required("is required for a Shoot with workers")
            .help("set it to a network plugin such as `calico` or `cilium`");
    }
    LABEL_VALUE.check(plugin);
}

fn validate_ranges(context: &ValidationContext<'_, '_>) {
    let errors = context.collector.count();
    check_section(context.new.networking, IP_FAMILIES);
    if context.collector.count() > errors {
        return;
    }
    let family = context.new.single_ip_family();
    for range in [&context.nodes, &context.pods, &context.services] {
        if !range.field.is_unknown() && range.field.is_set() {
            range.require_valid();
        }
        if let Some((cidr, family)) = range.cidr.zip(family)
            && cidr.is_ipv4() != (family == "IPv4")
        {
            range
                .field
                .invalid(Network, format!("must be an {family} range to match `ipFamilies`"));
        }
    }
}

/// The largest `maxPods` of the cluster and its pools.
fn largest_max_pods<'a>(shoot: &ShootSections<'a>) -> Option<(i64, ShootField<'a>)> {
    let settings = shoot
        .workers
        .items()
        .chain([shoot.spec])
        .map(|owner| owner.get("kubernetes.kubelet.maxPods"));
    settings.filter_map(|field| Some((field.integer()?, field))).max_by_key(|(pods, _)| *pods)
}

fn defaults_ipv6_masks(shoot: &ShootSections<'_>) -> bool {
    !shoot.root.collector.release().has(Behavior::NoIpv6MaskDefault)
}

fn mask_size(shoot: &ShootSections<'_>, has_ipv6_mask: bool) -> Option<i64> {
    let written = shoot.spec.get(MASK).integer();
    if written.is_some() || shoot.is_workerless() {
        return written;
    }
    if shoot.single_ip_family() == Some("IPv6") {
        return (!has_ipv6_mask && defaults_ipv6_masks(shoot)).then_some(64);
    }
    let cluster = shoot.kubernetes.get("kubelet.maxPods").integer().unwrap_or(DEFAULT_MAX_PODS);
    let pods = largest_max_pods(shoot).map_or(cluster, |(pods, _)| pods.max(cluster));
    // Room for twice as many addresses as pods. The server's result for zero pods is invalid too.
    let bits = pods.saturating_mul(2).saturating_sub(1).checked_ilog2().map_or(0, |bits| bits + 1);
    Some(32 - i64::from(bits))
}

fn ipv6_mask_size(shoot: &ShootSections<'_>) -> Option<i64> {
    shoot.spec.get(IPV6_MASK).integer().or_else(|| {
        (shoot.is_dual_stack() && !shoot.is_workerless() && defaults_ipv6_masks(shoot))
            .then_some(64)
    })
}

fn stored_mask_size(old: &ShootSections<'_>) -> Option<i64> {
    mask_size(old, old.spec.has(IPV6_MASK))
}

/// Both mask sizes of the new Shoot: written, retained from the old Shoot, or defaulted.
fn effective_mask_sizes(context: &ValidationContext<'_, '_>) -> (Option<i64>, Option<i64>) {
    let ipv6 = context
        .retained_from(IPV6_MASK)
        .and_then(ipv6_mask_size)
        .or_else(|| ipv6_mask_size(&context.new));
    let size = context
        .retained_from(MASK)
        .and_then(stored_mask_size)
        .or_else(|| mask_size(&context.new, ipv6.is_some()));
    (size, ipv6)
}

fn validate_mask_sizes(context: &ValidationContext<'_, '_>) {
    let shoot = &context.new;
    let max_pods = largest_max_pods(shoot);
    if max_pods.is_none() && context.old.is_none() && !shoot.kubernetes.has("kubeControllerManager")
    {
        return;
    }
    let (size, ipv6_size) = effective_mask_sizes(context);
    let mask = shoot.spec.get(MASK);
    let ipv6_mask = shoot.spec.get(IPV6_MASK);
    let family = shoot.single_ip_family();
    let is_ipv6 = family == Some("IPv6");
    let has_workers = !shoot.is_workerless();
    if let Some(size) = size {
        let (bits, min, max) =
            if is_ipv6 { (128_i64, 64, 124) } else { (32, SMALLEST_MASK_SIZE, 28) };
        let capacity = (1_i64 << bits.saturating_sub(size).clamp(0, 62)) - 2;
        let pods =
            max_pods.map(|(pods, _)| pods).filter(|pods| *pods > 0).unwrap_or(DEFAULT_MAX_PODS);
        let cause = match max_pods {
            Some((_, field)) if !mask.is_set() => field,
            _ => mask,
        };
        if has_workers && matches!(family, Some("IPv4" | "IPv6")) && !(min..=max).contains(&size) {
            let predicate =
                format!("gives each node a /{size} pod range; it must be /{min} to /{max}");
            cause.invalid(OutOfRange, predicate).reported_as(mask);
        } else if capacity < pods {
            let predicate =
                format!("is invalid: a node's /{size} range is too small for {pods} pods");
            cause
                .invalid(Network, predicate)
                .reported_as(mask)
                .help("lower `maxPods`, or use a smaller `nodeCIDRMaskSize` in a new Shoot");
        }
    }
    if !has_workers {
        return;
    }
    let Some(ipv6_size) = ipv6_size else {
        return;
    };
    if is_ipv6 && size.is_some() {
        mask.forbidden(Conflict, "must not be combined with `nodeCIDRMaskSizeIPv6` on IPv6 only");
    }
    if family == Some("IPv4") {
        ipv6_mask.forbidden(Conflict, format!("({ipv6_size}) requires IPv6 in `ipFamilies`"));
    } else if !(64..=124).contains(&ipv6_size) {
        ipv6_mask.invalid(OutOfRange, "must be between 64 and 124");
    }
}

/// The API server accepts a pod range that is too small, but the surplus nodes get no addresses.
pub(super) fn warn_about_pod_range(context: &ValidationContext<'_, '_>) {
    let Some(range) = context.pods.cidr.filter(|range| range.is_ipv4()) else {
        return;
    };
    let nodes = minimum_node_count(context.new.defaulted);
    let count_nodes = |mask_size: i64| {
        let bits = mask_size.min(32).saturating_sub(range.prefix_length().into());
        if bits < 0 { 0 } else { 1_i64 << bits }
    };
    if nodes <= count_nodes(SMALLEST_MASK_SIZE) {
        return;
    }
    if let (Some(size), _) = effective_mask_sizes(context)
        && nodes > count_nodes(size)
    {
        let predicate = format!(
            "({range}) has room for {} of the {nodes} nodes that the pools' minimums add up to",
            count_nodes(size)
        );
        context.pods.field.flag(Network, predicate).help(format!(
            "each node takes a /{size}; lower the minimums, or use a larger range in a new Shoot"
        ));
    }
}

pub(super) fn validate_mask_size_update(context: &ValidationContext<'_, '_>) {
    let Some(old) = &context.old else { return };
    let (size, ipv6_size) = effective_mask_sizes(context);
    let may_add_ipv6_mask = defaults_ipv6_masks(old) || !old.has_ip_family("IPv6");
    let added_ipv6_size = if may_add_ipv6_mask { ipv6_size } else { None };
    for (path, new, previous) in [
        (MASK, size, stored_mask_size(old)),
        (IPV6_MASK, ipv6_size, ipv6_mask_size(old).or(added_ipv6_size)),
    ] {
        if new != previous {
            let previous = previous.map_or("not set".to_owned(), |size| size.to_string());
            context
                .new
                .spec
                .get(path)
                .invalid(Immutable, format!("is immutable (was {previous})"))
                .related(old.spec.get(path), "previous value");
        }
    }
}

pub(super) fn validate_networking_update(context: &ValidationContext<'_, '_>) {
    let (new, Some(old)) = (&context.new, &context.old) else {
        return;
    };
    if !is_type_defaulted(context, new) && !is_type_defaulted(context, old) {
        new.networking.require_unchanged(old.networking, &["type"]);
    }
    context.require_unchanged_ranges(old);
    let families = new.networking.get("ipFamilies");
    let previous = old.networking.get("ipFamilies");
    let can_migrate =
        |list: ShootField<'_>| ["IPv4", "IPv6"].starts_with(&list.texts().collect::<Vec<_>>());
    if families.differs(previous) && !(can_migrate(families) && can_migrate(previous)) {
        families
            .forbidden(Immutable, "can change only between [IPv4] and [IPv4, IPv6]")
            .related(previous, "previous value");
    }
}
