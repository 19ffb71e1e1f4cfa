//! What the updates of a maintenance forecast do to the nodes.

use std::collections::HashSet;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::join_truncated;
use cpcap_base::model::shoot::Shoot;
use cpcap_gardener::nodes::{NodeAction, NodeRange, PoolState, is_hibernated};

use super::{ShootForecast, VersionComponent, VersionForecast, WindowForecast};

/// The pools that have nodes.
pub(super) fn running_pools<'v>(item: &DecodedObject<'_>, shoot: &Shoot<'v>) -> Vec<PoolState<'v>> {
    let mut pools = PoolState::read_all(shoot);
    pools.retain(|pool| pool.size.maximum > 0 && !is_hibernated(item.cursor()));
    pools
}

/// Returns the positions of the pools that an update reaches, with its action in each.
pub(super) fn list_node_actions(
    window: &WindowForecast<'_>,
    version: &VersionForecast<'_>,
    pools: &[PoolState<'_>],
) -> Vec<(usize, NodeAction)> {
    let Some(after) = &version.after else {
        return Vec::new();
    };
    if version.moves_to_nothing {
        return Vec::new();
    }
    // A pool without its own Kubernetes version follows the control plane.
    let pinned: HashSet<&str> = window
        .versions
        .iter()
        .filter(|other| version.pool.is_none() && other.what == VersionComponent::Kubernetes)
        .filter_map(|other| other.pool)
        .collect();
    let reached = pools.iter().enumerate().filter(|(_, pool)| match version.pool {
        Some(name) => name == pool.name,
        None => !pinned.contains(pool.name),
    });
    let action = |pool: &PoolState<'_>| match version.what {
        VersionComponent::Image => NodeAction::for_image_update(pool),
        VersionComponent::Kubernetes => {
            NodeAction::for_kubernetes_update(version.before.version, after.version, pool)
        }
    };
    reached.map(|(index, pool)| (index, action(pool))).collect()
}

/// Adds the effect on the nodes to the reason of each update.
pub(super) fn explain_node_effects(
    forecast: &mut ShootForecast<'_>,
    item: &DecodedObject<'_>,
    shoot: &Shoot<'_>,
) {
    let pools = running_pools(item, shoot);
    for window in &mut forecast.windows {
        for position in 0..window.versions.len() {
            let actions = list_node_actions(window, &window.versions[position], &pools);
            let version = &mut window.versions[position];
            for action in
                [NodeAction::Roll, NodeAction::InPlace, NodeAction::Unknown, NodeAction::None]
            {
                let affected = actions.iter().filter(|(_, other)| *other == action);
                let affected: Vec<_> = affected.map(|(index, _)| &pools[*index]).collect();
                if !affected.is_empty() {
                    version.reason += &describe_action(action, &affected, version.pool.is_none());
                }
            }
        }
    }
}

fn describe_action(action: NodeAction, pools: &[&PoolState<'_>], names_pools: bool) -> String {
    let nodes = pools.iter().map(|pool| pool.size).sum::<NodeRange>().describe();
    let mut text = match action {
        NodeAction::Roll => format!("; replaces {nodes}"),
        NodeAction::InPlace => format!("; updates {nodes} in place"),
        NodeAction::Unknown => format!("; replaces {nodes}, unless the provider updates in place"),
        _ => "; restarts kubelet".to_owned(),
    };
    if names_pools {
        let names: Vec<&str> = pools.iter().map(|pool| pool.name).collect();
        let noun = if names.len() == 1 { "pool" } else { "pools" };
        text += &format!(" ({noun} {})", join_truncated(&names, 3, 4));
    }
    text
}
