//! Finds the pools in which a rollout may stop every node at the same time.
//!
//! If a pool's `minimum` is below 2, it is evaluated at its `maximum` instead. A pool that cannot
//! grow beyond one node is exempt.

use std::collections::{HashMap, HashSet};

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::Place;
use cpcap_gardener::apply::field_at;
use cpcap_gardener::nodes::PoolState;
use cpcap_gardener::shoot::unmanaged::read_shoot;

use super::Harm;
use crate::plan::ShootPlan;

/// Reports a pool if the change starts such a rollout, or permits one for the first time.
pub(super) fn find_outages(
    shoots: Revisions<&DecodedObject<'_>>,
    manifest: &DecodedObject<'_>,
    plan: Option<&ShootPlan<'_>>,
) -> Vec<(Harm, Place)> {
    let pools =
        shoots.map(|shoot| PoolState::read_all(&read_shoot(shoot.cursor(), shoot.release())));
    let previous: HashMap<_, _> = pools.old.iter().map(|pool| (pool.name, pool)).collect();
    let workers = field_at(manifest.cursor(), "spec.provider.workers")
        .list(|worker| (*worker.field("name").string(), worker));
    let workers: HashMap<_, _> = workers.value.into_iter().collect();
    let rollouts: HashSet<_> = plan
        .into_iter()
        .flat_map(|plan| &plan.pools)
        .filter(|change| change.updates_nodes() && change.nodes.maximum > 0)
        .map(|change| change.name.as_str())
        .collect();
    let find_outage = |pool: &PoolState<'_>| {
        let nodes = pool.outage_sizes()?;
        let worker = workers.get(pool.name).filter(|worker| has_known_budget(**worker))?;
        let is_rolling = rollouts.contains(pool.name);
        let is_new = previous.get(pool.name)?.outage_sizes().is_none();
        let place = Place { file: manifest.file, span: worker.field("maxUnavailable").at() };
        let harm = Harm::PoolStops { pool: pool.name.to_owned(), nodes, is_rolling };
        (is_rolling || is_new).then_some((harm, place))
    };
    pools.new.iter().filter_map(find_outage).collect()
}

fn has_known_budget(worker: Cursor<'_>) -> bool {
    ["minimum", "maximum", "maxUnavailable"]
        .into_iter()
        .all(|name| !worker.tree().is_unknown_text(*worker.field(name).string()))
}

/// Whether the change leaves no pool for pods without a toleration. The taint of a single pool is
/// taken to be meant for the whole Shoot.
pub(super) fn taints_last_pool(shoots: Revisions<Cursor<'_>>) -> bool {
    let is_tainted = |pool: Cursor<'_>| {
        pool.field("taints").list(|taint| *taint.field("effect").string()).contains(&"NoSchedule")
    };
    let Revisions { old, new } =
        shoots.map(|shoot| field_at(shoot, "spec.provider.workers").list(is_tainted).value);
    old.len() > 1 && old.contains(&false) && !new.is_empty() && !new.contains(&false)
}
