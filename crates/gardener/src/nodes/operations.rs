//! The operation annotations that update nodes: credential rotations, rollouts and maintenance.

use std::collections::HashSet;

use super::causes::kubernetes_effect;
use super::change::{CauseKind, NodeCause, NodeEffect, NodeTiming};
use super::state::{PoolState, ShootState};
use crate::maintenance::Cluster;

const OPERATION: &str = "gardener.cloud/operation";
const MAINTAIN: &str = "maintain";

const ANNOTATIONS: [(&str, NodeTiming); 2] = [
    (OPERATION, NodeTiming::Immediate),
    ("maintenance.gardener.cloud/operation", NodeTiming::MaintenanceWindow),
];

/// Whether a Shoot asks for maintenance to run at once. That operation cannot be combined with others.
pub fn requests_maintenance(shoot: &ShootState<'_>) -> bool {
    shoot.annotation(OPERATION).string().value.trim() == MAINTAIN
}

/// Returns the effect on each pool that a maintenance window updates from `cluster` to `maintained`.
pub fn list_maintenance_effects<'a>(
    cluster: &Cluster<'a>,
    maintained: &Cluster<'a>,
) -> Vec<(&'a str, NodeEffect)> {
    let pools = cluster.pools.iter().zip(&maintained.pools);
    let effects = pools.filter_map(|(old, new)| {
        let before = old.kubernetes.unwrap_or(cluster.kubernetes);
        let after = new.kubernetes.unwrap_or(maintained.kubernetes);
        if old.image == new.image {
            (before != after).then(|| (old.name, kubernetes_effect(before, after)))
        } else {
            Some((old.name, NodeEffect::Update))
        }
    });
    effects.collect()
}

/// The operations that an update newly requests.
pub(super) struct RequestedOperations<'a> {
    /// Each cause with the pools that it names, or `None` for all.
    rollouts: Vec<(NodeCause, Option<HashSet<&'a str>>)>,
    /// Whether one of them reconciles the Shoot at once, which also applies a deferred `spec`.
    pub reconciles: bool,
}

impl<'a> RequestedOperations<'a> {
    pub(crate) fn new(old: &ShootState<'a>, new: &ShootState<'a>) -> Self {
        let mut rollouts = Vec::new();
        let mut reconciles = false;
        for (key, timing) in ANNOTATIONS {
            let split = |shoot: &ShootState<'a>| {
                let operations = shoot.annotation(key).string().value.split(';');
                operations.map(str::trim).filter(|text| !text.is_empty())
            };
            let mut known: HashSet<&str> = split(old).collect();
            for operation in split(new).filter(|operation| known.insert(operation)) {
                reconciles |= timing == NodeTiming::Immediate;
                let (name, pools) = operation.split_once('=').unwrap_or((operation, "*"));
                let cause = |effect| NodeCause {
                    effect,
                    kind: CauseKind::Operation(operation.to_owned()),
                    field: format!("metadata.annotations.{key}"),
                    place: new.place(new.annotation(key)),
                    is_in_profile: false,
                    timing,
                };
                if (key, operation) == (OPERATION, MAINTAIN) {
                    for &(pool, effect) in &new.maintained_pools {
                        rollouts.push((cause(effect), Some(HashSet::from([pool]))));
                    }
                }
                let effect = match name {
                    "rotate-credentials-start"
                    | "rotate-ca-start"
                    | "rotate-serviceaccount-key-start"
                    | "rotate-rollout-workers" => NodeEffect::Update,
                    "rollout-workers" => NodeEffect::Replace,
                    _ => continue,
                };
                let pools = (pools != "*").then(|| pools.split(',').map(str::trim).collect());
                rollouts.push((cause(effect), pools));
            }
        }
        Self { rollouts, reconciles }
    }

    pub(crate) fn causes_for(&self, pool: &PoolState<'_>) -> Vec<NodeCause> {
        let applicable = self.rollouts.iter().filter(|(cause, pools)| {
            pools.as_ref().is_none_or(|pools| pools.contains(pool.name))
                && !(cause.effect == NodeEffect::Replace && pool.is_in_place())
        });
        applicable.map(|(cause, _)| cause.clone()).collect()
    }
}
