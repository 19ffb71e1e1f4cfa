//! Released simulations of consecutive windows without admission. Commands use `analysis::forecast`.

#![expect(clippy::disallowed_methods, reason = "released API")]

use crate::base::model::time::Time;
use crate::gardener::maintenance::{Cluster, Maintenance, SimulatedWindow, just_after};

impl<'t> Maintenance<'_, '_, 't> {
    /// Simulates consecutive windows at a fixed time, ending with the first one that updates
    /// nothing. This terminates because versions only increase, except when a pool is capped at the
    /// control plane version.
    #[must_use]
    pub fn settle(&self, cluster: &Cluster<'t>, at: Time) -> Vec<SimulatedWindow<'t>> {
        let mut windows = Vec::new();
        let mut cluster = cluster.clone();
        for _ in 0..=self.max_update_windows(&cluster) {
            let plan = self.plan(&cluster, at);
            let after = cluster.after(&plan);
            windows.push(SimulatedWindow { date: None, at, cluster, plan });
            if windows.last().is_some_and(|last| !last.plan.moves()) {
                break;
            }
            cluster = after;
        }
        windows
    }

    /// Simulates consecutive windows at the start of the range and after each lifecycle date,
    /// carrying updates forward. A window without updates is included only if it is the first or
    /// fails differently from the previous one.
    #[must_use]
    pub fn settle_over(
        &self,
        cluster: &Cluster<'t>,
        from: Time,
        until: Time,
    ) -> Vec<SimulatedWindow<'t>> {
        let mut windows: Vec<SimulatedWindow<'t>> = Vec::new();
        let mut cluster = cluster.clone();
        let dates = self.dates(&cluster, from, until);
        for (date, at) in std::iter::once((None, from))
            .chain(dates.into_iter().map(|date| (Some(date), just_after(date))))
        {
            for window in self.settle(&cluster, at) {
                cluster = window.cluster.after(&window.plan);
                let has_changes = match windows.last() {
                    None => true,
                    Some(last) => {
                        window.plan.moves()
                            || (window.plan.fails() && !window.plan.is_equivalent(&last.plan))
                    }
                };
                if has_changes {
                    windows.push(SimulatedWindow { date, ..window });
                }
            }
        }
        windows
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `next_event`")]
    pub fn next_news(&self, cluster: &Cluster<'t>, after: Time) -> Option<Time> {
        self.next_event(cluster, after)
    }
}
