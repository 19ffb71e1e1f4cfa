//! Whether the rollout budget of a pool keeps any of its nodes running.

use cpcap_base::model::shoot::UpdateStrategy;

use super::range::{NodeRange, RolloutBudget};
use super::state::PoolState;

impl PoolState<'_> {
    /// The sizes at which a rollout may drain all nodes together. A pool that runs a single node,
    /// or none, is not expected to stay available, so it counts only if every size is affected.
    pub fn outage_sizes(&self) -> Option<NodeRange> {
        if self.strategy == UpdateStrategy::ManualInPlace {
            return None;
        }
        let mut sizes = NodeRange::default();
        for ((_, size), index) in self.zones.iter().zip(0..) {
            let drained = self.largest_drained_zone(index).min(size.maximum);
            if drained < size.minimum {
                return None;
            }
            sizes += NodeRange { minimum: size.minimum, maximum: drained };
        }
        (sizes.minimum > 1 || sizes == self.size && sizes.maximum > 1).then_some(sizes)
    }

    /// The highest number of nodes with which the zone at `index` may be drained completely.
    fn largest_drained_zone(&self, index: u64) -> u64 {
        let share = |count| NodeRange::exactly(count).share(index, self.zones.len() as u64).maximum;
        let has_surge = match self.max_surge {
            RolloutBudget::Nodes(count) => share(count) > 0,
            RolloutBudget::Percent(percent) => percent > 0,
        };
        let unavailable = match self.max_unavailable {
            RolloutBudget::Nodes(count) => share(count),
            RolloutBudget::Percent(100..) => u64::MAX,
            RolloutBudget::Percent(_) => 0,
        };
        // A zone without any budget is rolled one node at a time.
        unavailable.max(u64::from(!has_surge && !self.is_in_place()))
    }
}
