//! Finds the updates that a change adds to a Shoot's forecast.

use std::sync::Arc;

use cpcap_base::impl_detach;
use cpcap_base::model::time::Time;
use cpcap_gardener::maintenance::Cluster;
use cpcap_gardener::shoot::ImageVersion;

use super::flavors::FlavorChange;
use super::harm::{Harm, Regression};
use super::regressions::{ForecastComparison, WINDOW_INTERVAL_SECONDS};
use super::steps::{Component, UpdateStep};
use super::{Forecast, Forecaster};

/// How a change alters the forecast of a Shoot.
#[derive(Clone, Debug, Default)]
pub struct ForecastDifference<'a> {
    /// The ways in which the Shoot is worse off.
    pub regressions: Vec<Regression<'a>>,
    /// The updates that only the new revision has.
    pub updates: Vec<ScheduledUpdate<'a>>,
}

/// What consecutive windows do to one version of a Shoot.
#[derive(Clone, Debug)]
pub struct ScheduledUpdate<'a> {
    pub component: Component,
    /// The lifecycle date after which it happens. `None` means in the next windows.
    pub date: Option<Time>,
    pub from: ImageVersion<'a>,
    pub to: &'a str,
    pub is_forced: bool,
    /// A target of these windows that is not available yet.
    pub unavailable: Option<&'a str>,
    pub flavor: Option<Arc<FlavorChange>>,
    /// The Kubernetes minor version that a minor upgrade reaches.
    minor: Option<(u64, u64)>,
}

impl_detach!(ScheduledUpdate { from, to, unavailable; component, date, is_forced, flavor, minor });

impl<'a> ScheduledUpdate<'a> {
    /// Whether nodes are drained. A Kubernetes patch only restarts kubelet.
    pub fn drains_nodes(&self) -> bool {
        matches!(self.component, Component::Image(_)) || self.minor.is_some()
    }

    /// Whether the old forecast has this update too. A later one may get a newer target, or be
    /// postponed, without being new.
    fn is_covered_by(&self, old: &Self) -> bool {
        if self.unavailable.is_some() && self.unavailable != old.unavailable {
            return false;
        }
        match self.date {
            None => old.date.is_none() && old.to == self.to,
            Some(_) if self.minor.is_some() => old.date <= self.date && old.minor >= self.minor,
            Some(_) => {
                old.date == self.date
                    || old.date < self.date && (old.from == self.from || old.to == self.to)
            }
        }
    }
}

impl<'a> Forecast<'a> {
    /// The successful updates of a version, one for each date.
    fn list_updates(&self, component: Component) -> Vec<ScheduledUpdate<'a>> {
        let mut updates: Vec<ScheduledUpdate<'a>> = Vec::new();
        for step in self.list_steps(component) {
            let Some(to) = step.target() else {
                continue;
            };
            if step.fails() {
                continue;
            }
            let date = step.window.simulated.date;
            match updates.last_mut().filter(|last| last.date == date) {
                Some(last) => {
                    last.to = to;
                    last.unavailable = last.unavailable.or(step.unavailable_target());
                    last.is_forced |= step.is_forced();
                    last.minor = step.reached_minor().or(last.minor);
                }
                None => updates.push(ScheduledUpdate {
                    component,
                    date,
                    from: step.from,
                    to,
                    is_forced: step.is_forced(),
                    unavailable: step.unavailable_target(),
                    flavor: None,
                    minor: step.reached_minor(),
                }),
            }
        }
        updates
    }
}

impl<'a> ForecastComparison<'_, 'a> {
    pub(super) fn find_difference(mut self) -> ForecastDifference<'a> {
        let regressions = self.find_regressions();
        ForecastDifference { updates: self.find_new_updates(&regressions), regressions }
    }

    /// Every forced upgrade among `regressions` is included.
    fn find_new_updates(&self, regressions: &[Regression<'a>]) -> Vec<ScheduledUpdate<'a>> {
        let is_regression = |update: &ScheduledUpdate<'a>| {
            regressions.iter().any(|regression| {
                matches!(
                    regression.harm,
                    Harm::ForcedUpgrade(forced) | Harm::ConsecutiveUpgrades(forced, _)
                        if forced.component == update.component && regression.date == update.date
                )
            })
        };
        let mut updates = Vec::new();
        for component in Component::list(&self.new.cluster) {
            let Some(previous) = self.find_previous(component) else {
                continue;
            };
            let known = self.old.list_updates(previous);
            for mut update in self.new.list_updates(component) {
                if let Component::Image(pool) = component {
                    update.flavor = self.new.compare_flavors(
                        self.forecasters.new,
                        pool,
                        update.from.1,
                        update.to,
                    );
                }
                let is_known =
                    |old| update.is_covered_by(old) && self.has_same_flavor(old, &update);
                if is_regression(&update) || !known.iter().any(is_known) {
                    updates.push(update);
                }
            }
        }
        updates
    }

    /// Whether the `old` update changes the flavor as the `new` one does, if that changes it at all.
    fn has_same_flavor(&self, old: &ScheduledUpdate<'a>, new: &ScheduledUpdate<'a>) -> bool {
        let (Some(change), Component::Image(previous), Component::Image(pool)) =
            (&new.flavor, old.component, new.component)
        else {
            return true;
        };
        let before = self.old.find_image(previous, old.to);
        let after = self.new.find_image(pool, new.to);
        let known = self.old.compare_flavors(self.forecasters.old, previous, old.from.1, old.to);
        before.zip(after).is_some_and(|(before, after)| before.has_same_build(after))
            || known.is_some_and(|known| change.is_covered_by(&known))
    }

    /// Whether both revisions plan the same update for the next window.
    pub(super) fn shares_next_update(&self) -> bool {
        Component::list(&self.new.cluster).any(|component| {
            let find_next = |forecast: &Forecast<'a>, component| {
                let updates = forecast.list_updates(component);
                let next = updates.first().filter(|update| update.date.is_none());
                next.map(|update| update.to)
            };
            find_next(self.new, component).is_some_and(|target| {
                let previous = self.find_previous(component);
                previous.and_then(|previous| find_next(self.old, previous)) == Some(target)
            })
        })
    }
}

impl<'a> Forecaster<'_, 'a> {
    /// The target of the next window, without admission, if it is not available yet.
    pub fn find_unavailable_target(
        &self,
        cluster: Cluster<'a>,
        component: Component,
    ) -> Option<ImageVersion<'a>> {
        let window = super::ForecastWindow {
            simulated: self.plan_window(cluster, None),
            rejections: Vec::new(),
        };
        let step = UpdateStep::find(&window, component)?;
        Some((step.from.0, step.unavailable_target()?))
    }

    /// The version that the window after `date` forces a cluster to, without admission.
    pub fn find_forced_target(
        &self,
        cluster: Cluster<'a>,
        component: Component,
        date: Option<Time>,
    ) -> Option<&'a str> {
        let window = super::ForecastWindow {
            simulated: self.plan_window(cluster, date),
            rejections: Vec::new(),
        };
        let step = UpdateStep::find(&window, component)?;
        if step.is_forced() { step.target() } else { None }
    }

    /// The Kubernetes versions that a cluster is forced to in the two windows after `date`, if both
    /// are minor upgrades.
    pub fn find_consecutive_upgrades(
        &self,
        cluster: Cluster<'a>,
        date: Option<Time>,
    ) -> Option<[&'a str; 2]> {
        let upgrade = |cluster, date| {
            let window = super::ForecastWindow {
                simulated: self.plan_window(cluster, date),
                rejections: Vec::new(),
            };
            let step = UpdateStep::find(&window, Component::ControlPlane)?;
            step.target().filter(|_| step.is_forced() && step.reached_minor().is_some())
        };
        let first = upgrade(cluster.clone(), date)?;
        let next = Time::from_unix(date.unwrap_or(self.start).unix() + WINDOW_INTERVAL_SECONDS);
        Some([first, upgrade(Cluster { kubernetes: first, ..cluster }, Some(next))?])
    }
}
