//! Describes why something happens to the nodes of a pool.

use cpcap_compare::plan::{PlannedPool, ShootEvent};
use cpcap_gardener::nodes::{CauseKind, NodeCause, NodeEffect};

pub(super) fn describe_cause(cause: &NodeCause, pool: PlannedPool<'_>) -> String {
    let field = if cause.is_in_profile && !matches!(cause.kind, CauseKind::Resolved { .. }) {
        format!("the profile's `{}`", cause.field)
    } else {
        format!("`{}`", cause.field)
    };
    let kubelet_setting = cause.field.trim_start_matches("spec.kubernetes.kubelet.");
    match &cause.kind {
        CauseKind::Added if cause.effect == NodeEffect::Existence => "the pool is added".to_owned(),
        CauseKind::Removed if cause.effect == NodeEffect::Existence => {
            "the pool is removed".to_owned()
        }
        CauseKind::Value { before, after } => match (before, after) {
            (Some(before), Some(after)) => format!("{field} changes from {before} to {after}"),
            (None, Some(after)) => format!("{field} is set to {after}"),
            (Some(before), None) => format!("{field} is removed (was {before})"),
            (None, None) => format!("{field} changes"),
        },
        CauseKind::Added => format!("{field} is added"),
        CauseKind::Removed => format!("{field} is removed"),
        CauseKind::Modified => format!("{field} changes"),
        CauseKind::DropsClusterKubelet => {
            format!("the new `kubernetes.kubelet` section drops the cluster's `{kubelet_setting}`")
        }
        CauseKind::InheritsClusterKubelet => format!(
            "without its `kubernetes.kubelet` section, the pool gets the cluster's \
             `{kubelet_setting}`, which differs"
        ),
        CauseKind::Resolved { written, before, after } => {
            format!("{field} is only {written}, which resolves to {after} instead of {before}")
        }
        CauseKind::UnresolvedVersion => {
            format!("{field} is omitted or partial in one revision, and could not be resolved")
        }
        CauseKind::ZonesAdded(1) => {
            "an added zone shares the pool's minimum and maximum".to_owned()
        }
        CauseKind::ZonesAdded(count) => {
            format!("{count} added zones share the pool's minimum and maximum")
        }
        CauseKind::ZonesRearranged => "zones are removed or reordered".to_owned(),
        CauseKind::SubnetPerZone => format!(
            "{field} gives each zone a subnet, and only the zone with the old CIDR keeps its nodes"
        ),
        CauseKind::Operation(operation) => format!("the operation `{operation}` is requested"),
        CauseKind::WithShoot => match pool.shoot.event {
            ShootEvent::Created => "the Shoot is added",
            _ => "the Shoot is removed",
        }
        .to_owned(),
        CauseKind::Hibernates => {
            "the Shoot hibernates, which ignores PodDisruptionBudgets".to_owned()
        }
        CauseKind::Wakes => "the Shoot wakes up".to_owned(),
    }
}
