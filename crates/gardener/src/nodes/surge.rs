//! Finds the zones of a pool that drain a node before its replacement exists.

use super::change::SurgeShortfall;
use super::range::{NodeRange, RolloutBudget};
use super::state::PoolState;

impl PoolState<'_> {
    /// The zones that lack a surge node in any rolling update of this pool.
    pub(crate) fn surge_shortfall(&self) -> Option<SurgeShortfall> {
        if self.is_in_place() || self.zones.len() < 2 {
            return None;
        }
        let lacks_budget = |index: usize, size: NodeRange| {
            // A surge is rounded up, and the number of unavailable nodes is rounded down.
            let has_surge = match self.max_surge {
                RolloutBudget::Nodes(count) => count > index as u64,
                RolloutBudget::Percent(percent) => percent > 0,
            };
            let may_be_unavailable = match self.max_unavailable {
                RolloutBudget::Nodes(count) => count > index as u64,
                RolloutBudget::Percent(percent) => {
                    percent.saturating_mul(size.minimum.max(1)) >= 100
                }
            };
            size.maximum > 0 && !has_surge && !may_be_unavailable
        };
        let zones = self.zones.iter().enumerate();
        let zones: Vec<_> =
            zones.filter(|(index, (_, size))| lacks_budget(*index, *size)).collect();
        Some(SurgeShortfall {
            sufficient_surge: zones.last()?.0 + 1,
            zones: zones.iter().map(|(_, (name, _))| (*name).to_owned()).collect(),
        })
    }
}
