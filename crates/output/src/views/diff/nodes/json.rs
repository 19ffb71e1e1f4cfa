//! The node plan in the JSON output of `check` and `diff`.

use cpcap_base::source::Sources;
use cpcap_compare::plan::{NodePlan, PlannedPool};
use cpcap_gardener::nodes::{NodeAction, NodeRange, NodeTiming, SurgeShortfall};
use schemars::JsonSchema;
use serde::Serialize;

use super::causes::describe_cause;

/// What a change does to the nodes of a worker pool.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "PoolPlan")]
pub(crate) struct JsonPoolPlan {
    /// The Shoot, as `NAMESPACE/NAME`.
    shoot: String,
    /// The name of the pool.
    pool: String,
    /// `roll` replaces every node, and `inPlace` drains and updates it. `unknown` means that the
    /// nodes may be replaced. Zones can shrink whatever the action is.
    #[schemars(with = "String", extend("enum" = NodeAction::CODES))]
    action: NodeAction,
    /// Whether kubelet restarts on nodes that are not drained.
    kubelet_restart: bool,
    /// When the action takes effect.
    #[schemars(with = "String", extend("enum" = NodeTiming::CODES))]
    timing: NodeTiming,
    /// The edits that cause the action, then those that change the size.
    causes: Vec<JsonNodeCause>,
    /// The size of each zone of the pool.
    zones: Vec<JsonZoneSize>,
    /// Set if the nodes are replaced, and some zones drain a node before its replacement exists.
    #[serde(skip_serializing_if = "Option::is_none")]
    surge_shortfall: Option<JsonSurgeShortfall>,
}

/// The zones whose shares of `maxSurge` and `maxUnavailable` are both 0.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "SurgeShortfall")]
struct JsonSurgeShortfall {
    /// The names of the zones.
    zones: Vec<String>,
    /// The lowest `maxSurge` that gives every zone with nodes a surge node.
    sufficient_max_surge: usize,
}

impl From<&SurgeShortfall> for JsonSurgeShortfall {
    fn from(shortfall: &SurgeShortfall) -> Self {
        Self { zones: shortfall.zones.clone(), sufficient_max_surge: shortfall.sufficient_surge }
    }
}

/// An edit that affects the nodes of a pool.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(rename = "NodeCause")]
struct JsonNodeCause {
    /// The field. The path starts at the pool, unless it starts with `spec` or `metadata`.
    field: String,
    /// A human-readable description.
    message: String,
    /// The file path, or `REVISION:PATH` for a file in git.
    file: String,
    /// The one-based line number.
    line: u32,
    /// The one-based column, in characters.
    column: u32,
}

/// The bounds of a pool in one zone.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[schemars(rename = "ZoneSize")]
struct JsonZoneSize {
    /// The zone. Empty for a pool without zones.
    name: String,
    /// Null if the pool did not have the zone. Both bounds are 0 while the Shoot hibernates.
    before: Option<NodeRange>,
    /// Null if the pool no longer has the zone.
    after: Option<NodeRange>,
}

pub(crate) fn pool_plans(plan: &NodePlan<'_>, sources: &Sources) -> Vec<JsonPoolPlan> {
    plan.pools().map(|pool| pool_plan(pool, sources)).collect()
}

fn pool_plan(pool: PlannedPool<'_>, sources: &Sources) -> JsonPoolPlan {
    let change = pool.change;
    let causes = change.action_causes().chain(change.size_causes()).map(|cause| {
        let source = sources.get(cause.place.file);
        let position = source.position(cause.place.span.start);
        JsonNodeCause {
            field: cause.field.clone(),
            message: describe_cause(cause, pool),
            file: source.name().to_owned(),
            line: position.line,
            column: position.column,
        }
    });
    let zones = change.zones.iter().map(|zone| JsonZoneSize {
        name: zone.name.clone(),
        before: zone.before,
        after: zone.after,
    });
    JsonPoolPlan {
        shoot: pool.shoot.item.object.qualified(),
        pool: change.name.clone(),
        action: change.action,
        kubelet_restart: change.restarts_kubelet,
        timing: change.timing,
        causes: causes.collect(),
        zones: zones.collect(),
        surge_shortfall: change.surge_shortfall.as_ref().map(Into::into),
    }
}
