//! Chains maintenance windows. Each starts from the result of the previous one, and is admitted or
//! rejected as a whole.

#![expect(clippy::disallowed_methods, reason = "this is the one place that plans windows")]

use std::sync::Arc;

use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::time::Time;
use cpcap_base::sort::StableSort as _;
use cpcap_gardener::maintenance::{
    Cluster, Maintenance, MaintenancePlan, PlanCache, SimulatedWindow, UpdateCause, just_after,
};
use cpcap_gardener::shoot::Rejection;
use cpcap_gardener::shoot::validation::plan_routine_cleanup;

use super::{ForecastSubject, Forecaster, UpdateSimulator};

/// A maintenance window that updates something or fails, or the first window.
#[derive(Clone, Debug)]
pub struct ForecastWindow<'a> {
    /// The versions before the window, and the controller's plan. Pools have no names, so that
    /// Shoots can share a window.
    pub simulated: SimulatedWindow<'a>,
    /// Why the API server rejects the plan. If it does, no version changes.
    pub rejections: Vec<Rejection<'a>>,
}

impl<'a> ForecastWindow<'a> {
    /// Whether any version changes.
    pub(crate) fn updates_shoot(&self) -> bool {
        self.rejections.is_empty() && self.simulated.plan.moves()
    }

    /// The versions after the window.
    pub fn resulting_cluster(&self) -> Cluster<'a> {
        let SimulatedWindow { cluster, plan, .. } = &self.simulated;
        if self.updates_shoot() { cluster.after(plan) } else { cluster.clone() }
    }

    /// The next date that triggers an update or a failure, unless this window is rejected.
    pub fn find_next_event(&self, maintenance: &Maintenance<'_, '_, 'a>) -> Option<Time> {
        let next = || maintenance.next_event(&self.resulting_cluster(), self.simulated.at);
        self.rejections.is_empty().then(next)?
    }

    /// Compares the targets and whether updates are forced, but not the indexes or states of versions.
    fn has_same_updates(&self, other: &Self) -> bool {
        let results = |window: &'_ Self| -> Vec<_> {
            let outcomes = window.simulated.plan.outcomes();
            outcomes
                .map(|outcome| {
                    (
                        outcome.moves().map(|update| update.to),
                        outcome.cause().map(UpdateCause::forces),
                    )
                })
                .collect()
        };
        results(self) == results(other)
    }

    fn fails(&self) -> bool {
        !self.rejections.is_empty() || self.simulated.plan.fails()
    }
}

/// The controller's plan for the next window, before admission. Lint rules only explain why an
/// update is due, and `linter::lint::shoot_forecast` reports it if a forced one is rejected.
pub fn plan_for_lint<'a>(
    plans: &PlanCache<'a>,
    subject: ForecastSubject<'_, 'a>,
) -> Option<(Cluster<'a>, Arc<MaintenancePlan<'a>>)> {
    subject.is_maintained().then(|| {
        let cluster = subject.cluster();
        let plan = plans.of(&cluster);
        (cluster, plan)
    })
}

/// A change of a version's classification.
#[derive(Clone, Copy)]
pub(super) struct VersionTransition {
    date: Time,
    /// The index of the image, or `None` for Kubernetes.
    image: Option<usize>,
    /// The index in the Kubernetes versions or in `Matcher::versions`.
    version: usize,
    is_expiration: bool,
}

impl VersionTransition {
    /// Whether the transition can change a `plan` that updates nothing. The expiration of another
    /// version never triggers an update, but it can change the target of one that keeps failing.
    fn may_affect(self, plan: &MaintenancePlan<'_>, is_failing: bool) -> bool {
        let is_relevant =
            |current| is_failing || !self.is_expiration || current == Some(self.version);
        match self.image {
            None => std::iter::once(&plan.kubernetes)
                .chain(&plan.workers_kubernetes)
                .any(|step| is_relevant(step.current)),
            Some(_) => plan
                .images
                .iter()
                .flatten()
                .any(|step| step.image == self.image && is_relevant(step.current)),
        }
    }
}

impl<'a> Forecaster<'_, 'a> {
    /// The consecutive windows of a Shoot up to the end of the forecast.
    pub fn forecast_windows(&self, subject: ForecastSubject<'_, 'a>) -> Arc<[ForecastWindow<'a>]> {
        if !subject.is_maintained() {
            return Arc::new([]);
        }
        let schedule = self.plan_schedule(subject.cluster());
        let simulator = UpdateSimulator::new(self, subject);
        let check = |window: &SimulatedWindow<'a>| simulator.check_window(window);
        if plan_routine_cleanup(subject.item.cursor(), subject.shoot, &self.deployment).is_empty() {
            return self.admit_schedule(schedule, &check);
        }
        self.chain_windows(schedule[0].simulated.cluster.clone(), &check, true)
    }

    /// Like [`Self::forecast_windows`], with a last window that shows why the final versions stay.
    pub fn forecast_until_settled(
        &self,
        subject: ForecastSubject<'_, 'a>,
    ) -> Arc<[ForecastWindow<'a>]> {
        let windows = self.forecast_windows(subject);
        let Some(last) = windows.last().filter(|last| last.updates_shoot()) else {
            return windows;
        };
        let settled = ForecastWindow {
            simulated: self.plan_window(last.resulting_cluster(), None),
            rejections: Vec::new(),
        };
        windows.iter().cloned().chain([settled]).collect()
    }

    /// Independent windows for the Shoot's current versions: the next one, and one after each date
    /// that changes the plan.
    pub fn forecast_timeline(&self, subject: ForecastSubject<'_, 'a>) -> Arc<[ForecastWindow<'a>]> {
        if !subject.is_maintained() {
            return Arc::new([]);
        }
        let simulator = UpdateSimulator::new(self, subject);
        let cluster = subject.cluster();
        let timeline = self.maintenance.timeline(&cluster, self.start, self.until);
        let admit = |simulated| ForecastWindow {
            rejections: simulator.check_window(&simulated),
            simulated,
        };
        timeline.into_iter().map(admit).collect()
    }

    /// The window just after `date`, for the versions that `previous` leaves a Shoot with.
    pub fn forecast_later_window(
        &self,
        subject: ForecastSubject<'_, 'a>,
        previous: &ForecastWindow<'a>,
        date: Time,
    ) -> ForecastWindow<'a> {
        let simulated = self.plan_window(previous.resulting_cluster(), Some(date));
        let rejections = UpdateSimulator::new(self, subject).check_window(&simulated);
        ForecastWindow { simulated, rejections }
    }

    /// Plans the window just after `date`, or the next one.
    pub(super) fn plan_window(
        &self,
        cluster: Cluster<'a>,
        date: Option<Time>,
    ) -> SimulatedWindow<'a> {
        let at = date.map_or(self.start, just_after);
        SimulatedWindow { date, at, plan: self.maintenance.plan(&cluster, at), cluster }
    }

    /// The windows that result if every update is admitted.
    pub(super) fn plan_schedule(&self, mut cluster: Cluster<'a>) -> Arc<[ForecastWindow<'a>]> {
        for pool in &mut cluster.pools {
            pool.name = "";
        }
        let plan = || self.chain_windows(cluster.clone(), &|_| Vec::new(), false);
        self.schedules.get_or_compute(cluster.clone(), plan)
    }

    /// Plans again if an update is rejected, because later windows then start from other versions.
    pub(super) fn admit_schedule(
        &self,
        schedule: Arc<[ForecastWindow<'a>]>,
        check: &dyn Fn(&SimulatedWindow<'a>) -> Vec<Rejection<'a>>,
    ) -> Arc<[ForecastWindow<'a>]> {
        match schedule.first() {
            Some(first) if schedule.iter().any(|window| !check(&window.simulated).is_empty()) => {
                self.chain_windows(first.simulated.cluster.clone(), check, false)
            }
            _ => schedule,
        }
    }

    /// Runs windows until nothing changes, at the start and after each lifecycle date. This ends
    /// because versions only increase, except when a pool is capped at the control plane version.
    /// With `needs_cleanup`, the first admitted window changes settings, so it is always listed.
    fn chain_windows(
        &self,
        mut cluster: Cluster<'a>,
        check: &dyn Fn(&SimulatedWindow<'a>) -> Vec<Rejection<'a>>,
        mut needs_cleanup: bool,
    ) -> Arc<[ForecastWindow<'a>]> {
        let mut windows: Vec<ForecastWindow<'a>> = Vec::new();
        let mut transitions = self.transitions.get_or_init(|| self.list_transitions()).iter();
        let mut date = None;
        let mut updates_left = self.maintenance.max_update_windows(&cluster);
        loop {
            let previous =
                windows.last().filter(|last| last.simulated.date == date && last.updates_shoot());
            let simulated = match previous.map(|previous| &previous.simulated) {
                Some(SimulatedWindow { at, plan, .. }) => {
                    let plan = self.maintenance.plan_again(&cluster, plan, *at);
                    SimulatedWindow { date, at: *at, plan, cluster }
                }
                None => self.plan_window(cluster, date),
            };
            let window = ForecastWindow { rejections: check(&simulated), simulated };
            let plan = &window.simulated.plan;
            let continues = if window.updates_shoot() && updates_left > 0 {
                updates_left -= 1;
                true
            } else {
                let next = transitions.find(|transition| {
                    Some(transition.date) > date && transition.may_affect(plan, window.fails())
                });
                date = next.map(|transition| transition.date);
                date.is_some()
            };
            cluster = window.resulting_cluster();
            let is_new = windows.last().is_none_or(|last| {
                let is_repeated =
                    || window.has_same_updates(last) && window.rejections == last.rejections;
                window.updates_shoot() || window.fails() && !is_repeated()
            });
            let cleans_up = window.rejections.is_empty() && std::mem::take(&mut needs_cleanup);
            if is_new || cleans_up {
                windows.push(window);
            }
            if !continues {
                return windows.into();
            }
        }
    }

    /// The transitions that take effect during the forecast, by date.
    fn list_transitions(&self) -> Vec<VersionTransition> {
        let matcher = self.maintenance.matcher();
        let mut transitions = Vec::new();
        let mut add = |image, version, entry: &ExpirableVersion<'_>| {
            for (date, classification) in entry.transitions() {
                if (self.start..self.until).contains(&date) {
                    transitions.push(VersionTransition {
                        date,
                        image,
                        version,
                        is_expiration: classification == Classification::Expired,
                    });
                }
            }
        };
        for (index, entry) in matcher.profile().kubernetes_versions.iter().enumerate() {
            add(None, index, entry);
        }
        for (index, entry) in matcher.versions().iter().enumerate() {
            add(Some(entry.image_index), index, &entry.version.expirable);
        }
        transitions.stable_sort_by_key(|transition| transition.date);
        transitions
    }
}
