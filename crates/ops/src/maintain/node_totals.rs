//! Counts the nodes that maintenance drains, per pool and per date.

use std::collections::{BTreeMap, HashSet};

use cpcap_base::model::shoot::Shoot;
use cpcap_base::model::time::Time;
use cpcap_gardener::nodes::{NodeAction, NodeRange};
use schemars::JsonSchema;
use serde::Serialize;

use super::nodes::{list_node_actions, running_pools};
use super::{MaintenanceForecast, ShootForecast, SimulationMode, VersionForecast, WindowForecast};
use crate::maintain::SimulatedShoot;

/// What one window does to the nodes of one pool.
#[derive(Clone, Copy, Debug)]
pub struct PoolUpdate<'v> {
    pub shoot: &'v ShootForecast<'v>,
    pub window: &'v WindowForecast<'v>,
    pub pool: &'v str,
    /// `None` means that kubelet restarts.
    pub action: NodeAction,
    pub nodes: NodeRange,
}

/// The nodes that are drained on one date. They count once for each window that updates them.
#[derive(Debug, Default, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct NodesOnDate {
    /// The lifecycle date that triggers the updates. Null for the first windows.
    #[schemars(with = "Option<String>")]
    pub date: Option<Time>,
    /// The nodes that are replaced.
    pub replaced: NodeRange,
    /// The nodes that are updated in place.
    pub updated_in_place: NodeRange,
    /// The number of worker pools.
    pub worker_pools: usize,
    /// The number of Shoots.
    pub shoots: usize,
}

impl<'v> MaintenanceForecast<'v> {
    /// Lists each pool once for each window that updates it, with the strongest action.
    #[doc(hidden)]
    pub fn pool_updates(&'v self) -> Vec<PoolUpdate<'v>> {
        let mut updates = Vec::new();
        for (shoot, SimulatedShoot { item, .. }) in self.report.shoots.iter().zip(&self.shoots) {
            let pools = running_pools(item, &Shoot::read(item.cursor()));
            let mut previous: &[VersionForecast<'_>] = &[];
            for window in &shoot.windows {
                let mut strongest = BTreeMap::new();
                for (position, version) in window.versions.iter().enumerate() {
                    // Independent windows repeat the updates of earlier dates.
                    if previous
                        .get(position)
                        .is_some_and(|other| other.becomes == version.becomes && other.is_updated())
                    {
                        continue;
                    }
                    for (index, action) in list_node_actions(window, version, &pools) {
                        let known = strongest.entry(index).or_insert(action);
                        *known = action.min(*known);
                    }
                }
                updates.extend(strongest.into_iter().map(|(index, action)| PoolUpdate {
                    shoot,
                    window,
                    pool: pools[index].name,
                    action,
                    nodes: pools[index].size,
                }));
                if shoot.windows_are == SimulationMode::Timeline {
                    previous = &window.versions;
                }
            }
        }
        updates
    }

    /// Sums the drained nodes by date, starting with the first windows.
    #[doc(hidden)]
    pub fn nodes_by_date(&'v self) -> Vec<NodesOnDate> {
        let mut dates: BTreeMap<_, NodesOnDate> = BTreeMap::new();
        let mut counted = HashSet::new();
        for update in
            self.pool_updates().into_iter().filter(|update| update.action != NodeAction::None)
        {
            let shoot = update.shoot;
            let date = update.window.date;
            let totals = dates.entry(date).or_default();
            totals.date = date;
            match update.action {
                NodeAction::InPlace => totals.updated_in_place += update.nodes,
                _ => totals.replaced += update.nodes,
            }
            let id = (date.map(Time::unix), shoot.place.file, shoot.namespace, shoot.name);
            totals.shoots += usize::from(counted.insert((id, None)));
            totals.worker_pools += usize::from(counted.insert((id, Some(update.pool))));
        }
        dates.into_values().collect()
    }
}
