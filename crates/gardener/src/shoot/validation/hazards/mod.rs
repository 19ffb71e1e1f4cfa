//! Settings that the API server accepts, but that break nodes or reconciliation later.

mod addons;
mod control_plane;
mod nodes;
mod ranges;
mod rotation;

use super::context::{ShootCheck, ValidationContext};
use super::violation::{ValidationPhase, Violation};
use HazardKind::{
    DisabledAddon, FailingNodes, FailingReconciliation, SkippedRotation, UnusableRange,
};

/// What goes wrong. Each kind is reported by one lint rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum HazardKind {
    FailingNodes,
    FailingReconciliation,
    DisabledAddon,
    UnusableRange,
    SkippedRotation,
}

impl HazardKind {
    /// Most harmful first.
    pub const ALL: [Self; 5] =
        [FailingNodes, FailingReconciliation, DisabledAddon, UnusableRange, SkippedRotation];
}

/// A harmful setting. It never affects admission.
#[derive(Debug)]
pub struct Hazard {
    pub kind: HazardKind,
    pub warning: Violation,
}

const CHECKS: &[(HazardKind, ShootCheck)] = &[
    (FailingNodes, nodes::check_reservations),
    (FailingNodes, nodes::check_eviction_threshold),
    (FailingNodes, nodes::check_creation_timeout),
    (FailingNodes, nodes::check_sysctls),
    (FailingNodes, nodes::check_image_gc),
    (FailingNodes, nodes::check_volume_throughput),
    (FailingNodes, nodes::check_stated_gpus),
    (FailingReconciliation, control_plane::check_minimums),
    (FailingReconciliation, control_plane::check_pod_security),
    (DisabledAddon, addons::check_nginx_ingress),
    (UnusableRange, ranges::check_node_capacity),
    (UnusableRange, ranges::check_reserved_ranges),
    (UnusableRange, ranges::check_default_ranges),
    (SkippedRotation, rotation::check_etcd_key_rotation),
];

/// Runs after the violations of the request have been taken from the collector.
pub(super) fn find_hazards(context: &ValidationContext<'_, '_>) -> Vec<Hazard> {
    let mut hazards = Vec::new();
    context.collector.begin(ValidationPhase::Warning);
    for &(kind, check) in CHECKS {
        context.run(&[check]);
        for warning in context.collector.take() {
            hazards.push(Hazard { kind, warning });
        }
    }
    hazards
}
