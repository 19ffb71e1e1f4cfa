//! The operation annotations that update nodes: credential rotations and manual rollouts.

use std::collections::HashSet;

use super::change::{CauseKind, NodeCause, NodeEffect, NodeTiming};
use super::state::{PoolState, ShootState};

const ANNOTATIONS: [(&str, NodeTiming); 2] = [
    ("gardener.cloud/operation", NodeTiming::Immediate),
    (
        "maintenance.gardener.cloud/operation",
        NodeTiming::MaintenanceWindow,
    ),
];

/// The operations that an update newly requests.
pub(super) struct RequestedOperations<'a> {
    /// Each cause with the pools that it names, or `None` for all.
    rollouts: Vec<(NodeCause, Option<HashSet<&'a str>>)>,
    /// Whether one of them reconciles the Shoot at once, which also applies a deferred `spec`.
    pub reconciles: bool,
}

impl<'a> RequestedOperations<'a> {
    pub(crate) fn new(old: &ShootState<'a>, new: &ShootState<'a>) -> Self {
        let (mut rollouts, mut reconciles) = (Vec::new(), false);
        for (key, timing) in ANNOTATIONS {
            let split = |shoot: &ShootState<'a>| {
                let operations = shoot.annotation(key).string().value.split(';');
                operations.map(str::trim).filter(|text| !text.is_empty())
            };
            let mut known: HashSet<&str> = split(old).collect();
            for operation in split(new).filter(|operation| known.insert(operation)) {
                reconciles |= timing == NodeTiming::Immediate;
                let (name, pools) = operation.split_once('=').unwrap_or((operation, "*"));
                let effect = match name {
                    "rotate-credentials-start"
                    | "rotate-ca-start"
                    | "rotate-serviceaccount-key-start"
                    | "rotate-rollout-workers" => NodeEffect::Update,
                    "rollout-workers" => NodeEffect::Replace,
                    _ => continue,
                };
                let cause = NodeCause {
                    effect,
                    kind: CauseKind::Operation(operation.to_owned()),
                    field: format!("metadata.annotations.{key}"),
                    place: new.place(new.annotation(key)),
                    is_in_profile: false,
                    timing,
                };
                let pools = (pools != "*").then(|| pools.split(',').map(str::trim).collect());
                rollouts.push((cause, pools));
            }
        }
        Self {
            rollouts,
            reconciles,
        }
    }

    pub(crate) fn causes_for(&self, pool: &PoolState<'_>) -> Vec<NodeCause> {
        let applicable = self.rollouts.iter().filter(|(cause, pools)| {
            pools.as_ref().is_none_or(|pools| pools.contains(pool.name))
                && !(cause.effect == NodeEffect::Replace && pool.is_in_place())
        });
        applicable.map(|(cause, _)| cause.clone()).collect()
    }
}
