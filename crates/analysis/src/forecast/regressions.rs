//! Compares two forecasts of a Shoot. Every risk of a change is a way in which the second is worse.
//!
//! An event is a regression unless the old forecast has an event like it no later.
//!
//! - `wrongArchitecture`: a provider image is also mapped to another architecture, or its name has
//!   another one.
//! - `maintenanceFails`: a window is rejected, or the next one cannot update a version.
//! - `consecutiveUpgrades`: two forced minor upgrades of Kubernetes happen within a day.
//! - `forcedUpgrade`: an update is forced. A different target in the same minor version is not new.
//! - `variantChanged`: an update changes the hardware features in the version suffix.
//! - `flavorChanged`, `artifactChanged`: the version that a pool runs gets a different provider
//!   image. For the version that it will be updated to, only swapped provider images count.

use cpcap_base::model::time::Time;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::maintenance::{ImagesFault, Outcome, UpdateCause};
use cpcap_gardener::shoot::{Rejection, RejectionCause, TypeName};

use super::harm::{Harm, Regression, VersionMove, describe_step};
use super::image_regressions::PoolComparison;
use super::steps::{Component, UpdateStep};
use super::{Forecast, Forecaster};

/// Maintenance runs daily, so upgrades this close together happen in consecutive windows.
pub(super) const WINDOW_INTERVAL_SECONDS: i64 = 86_400;

/// The old and the new forecast of one Shoot, and the regressions found so far.
pub(super) struct ForecastComparison<'f, 'a> {
    pub forecasters: Revisions<&'f Forecaster<'f, 'a>>,
    pub old: &'f Forecast<'a>,
    pub new: &'f Forecast<'a>,
    pub regressions: Vec<Regression<'a>>,
}

impl<'f, 'a> ForecastComparison<'f, 'a> {
    pub(super) fn new(
        forecasters: Revisions<&'f Forecaster<'f, 'a>>,
        old: &'f Forecast<'a>,
        new: &'f Forecast<'a>,
    ) -> Self {
        Self { forecasters, old, new, regressions: Vec::new() }
    }

    pub(super) fn find_regressions(&mut self) -> Vec<Regression<'a>> {
        self.compare_admission();
        self.compare_rejected_windows();
        self.compare_blocked_images();
        let cluster = &self.new.cluster;
        for component in Component::list(cluster) {
            // The entry for the control plane covers a pool that has the same version.
            let version = component.find_version(cluster);
            let is_covered =
                component.pool().is_some() && version == Some(("", cluster.kubernetes));
            if !is_covered && let Some(previous) = self.find_previous(component) {
                let steps =
                    Revisions::new(self.old.list_steps(previous), self.new.list_steps(component));
                self.compare_failures(component, &steps);
                self.compare_forced_upgrades(component, &steps);
                if let (Component::Image(old), Component::Image(new)) = (previous, component) {
                    let comparison = PoolComparison {
                        forecasters: self.forecasters,
                        old: self.old,
                        new: self.new,
                        previous: old,
                        pool: new,
                    };
                    for (date, harm) in comparison.compare_images(&steps) {
                        self.add(Some(new), date, harm);
                    }
                }
            }
        }
        std::mem::take(&mut self.regressions)
    }

    fn add(&mut self, pool: Option<usize>, date: Option<Time>, harm: Harm<'a>) {
        self.regressions.push(Regression { pool, date, harm });
    }

    /// Pools are matched by name. A new pool has no counterpart, so it cannot get worse.
    fn find_previous_pool(&self, index: usize) -> Option<usize> {
        let old = &self.old.cluster.pools;
        let name = self.new.cluster.pools.get(index)?.name;
        let in_place = old.get(index).is_some_and(|pool| pool.name == name);
        in_place.then_some(index).or_else(|| old.iter().position(|pool| pool.name == name))
    }

    pub(super) fn find_previous(&self, component: Component) -> Option<Component> {
        Some(match component {
            Component::ControlPlane => component,
            Component::Image(pool) => Component::Image(self.find_previous_pool(pool)?),
            Component::Kubelet(pool) => {
                let previous = Component::Kubelet(self.find_previous_pool(pool)?);
                match previous.find_version(&self.old.cluster) {
                    Some(_) => previous,
                    None => Component::ControlPlane,
                }
            }
        })
    }

    /// Whether a rejection of the new revision is missing from those of the old one.
    fn is_new(&self, rejection: &Rejection<'a>, known: &[Rejection<'a>]) -> bool {
        let pool = match rejection.pool.map(|pool| self.find_previous_pool(pool)) {
            Some(None) => return false,
            previous => previous.flatten(),
        };
        !known.iter().any(|known| known.pool == pool && known.cause.is_like(&rejection.cause))
    }

    fn compare_admission(&mut self) {
        let old = self.old;
        let new = self.new;
        for rejection in &new.blockers {
            // The API server rejects a limit that a Shoot exceeds, so that never takes effect.
            if self.is_new(rejection, &old.blockers) && rejection.cause != RejectionCause::NodeLimit
            {
                self.add(rejection.pool, None, Harm::Blocked(rejection.cause.clone()));
            }
        }
        // Nothing in a region was available if the region itself was not.
        let is_region =
            |known: &Rejection<'_>| matches!(known.cause, RejectionCause::UnknownRegion(_));
        let lacked_region = old.unavailable.iter().any(is_region);
        let control_plane = RejectionCause::UnknownKubernetesVersion(new.cluster.kubernetes);
        for rejection in &new.unavailable {
            let is_covered = match &rejection.cause {
                RejectionCause::UnknownZone(_) | RejectionCause::UnavailableInZone(..) => {
                    lacked_region
                }
                cause => rejection.pool.is_some() && *cause == control_plane,
            };
            if is_covered
                || new.blockers.contains(rejection)
                || !self.is_new(rejection, &old.unavailable)
            {
                continue;
            }
            let harm = || Harm::Unavailable(rejection.cause.clone());
            match (is_region(rejection), rejection.pool, new.cluster.pools.len()) {
                (true, Some(_), _) => {}
                (true, None, pools @ 1..) => {
                    (0..pools).for_each(|pool| self.add(Some(pool), None, harm()));
                }
                (_, pool, _) => self.add(pool, None, harm()),
            }
        }
    }

    fn compare_rejected_windows(&mut self) {
        let old = self.old;
        let new = self.new;
        let Some(window) = new.windows.iter().find(|window| !window.rejections.is_empty()) else {
            return;
        };
        let time = window.simulated.at;
        let mut moves = Vec::new();
        let mut failed_before =
            old.windows.iter().any(|old| !old.rejections.is_empty() && old.simulated.at <= time);
        for component in Component::list(&new.cluster) {
            if let Some(step) =
                UpdateStep::find(window, component).filter(|step| step.target().is_some())
            {
                moves.push(describe_step(component, step));
                let previous = self.find_previous(component);
                let steps = previous.map(|previous| old.list_steps(previous));
                failed_before |= has_failed_by(&steps.unwrap_or_default(), time);
            }
        }
        // Blocked updates are reported as such, and so is an update to a missing provider image.
        let is_reported = |rejection: &Rejection<'a>| {
            new.blockers.contains(rejection) && self.is_new(rejection, &old.blockers)
        };
        let lacks_target = |update: &VersionMove<'a>| {
            window.rejections.iter().any(|rejection| {
                matches!(rejection.cause, RejectionCause::NoArtifact((_, version), _) if update.to == Some(version))
                    && rejection.pool == update.component.pool()
            })
        };
        let mut rejections = window.rejections.clone();
        rejections.retain(|rejection| !is_reported(rejection));
        moves.retain(|update| !lacks_target(update));
        if !failed_before && !rejections.is_empty() && !moves.is_empty() {
            self.add(None, window.simulated.date, Harm::WindowRejected(moves, rejections));
        }
    }

    fn compare_blocked_images(&mut self) {
        let find_lookup_error = |forecast: &Forecast<'a>| {
            let plan = &forecast.windows.first()?.simulated.plan;
            plan.images.as_ref().err().copied()
        };
        let (None, Some(problem)) = (find_lookup_error(self.old), find_lookup_error(self.new))
        else {
            return;
        };
        let (ImagesFault::UnknownMachineType(first_pool) | ImagesFault::UnknownImage(first_pool)) =
            problem;
        let pools = &self.new.cluster.pools;
        let find_cause = |index: usize| match problem {
            ImagesFault::UnknownMachineType(_) => {
                Some(RejectionCause::UnknownType(TypeName::Machine(pools.get(index)?.machine_type)))
            }
            ImagesFault::UnknownImage(_) => {
                let image = pools.get(index)?.image?;
                Some(RejectionCause::UnknownImage((image.name, image.version)))
            }
        };
        let Some(cause) = find_cause(first_pool) else {
            return;
        };
        for index in first_pool..pools.len() {
            if find_cause(index).as_ref() == Some(&cause) {
                self.add(Some(index), None, Harm::ImagesBlocked(cause.clone()));
            }
        }
    }

    fn compare_failures(
        &mut self,
        component: Component,
        Revisions { old, new }: &Revisions<Vec<UpdateStep<'_, 'a>>>,
    ) {
        for step in new {
            let Outcome::Fails { cause, fault: failure } = step.outcome else {
                continue;
            };
            if !has_failed_by(old, step.time()) {
                let update = describe_step(component, *step);
                let date = step.window.simulated.date;
                if date.is_none() {
                    self.add(component.pool(), date, Harm::UpdateFails(update, *failure));
                }
                if date.is_some() || *cause == UpdateCause::Expired {
                    self.add(component.pool(), date, Harm::NoUpgradePath(update, *failure));
                }
            }
            return;
        }
    }

    fn compare_forced_upgrades(
        &mut self,
        component: Component,
        steps: &Revisions<Vec<UpdateStep<'_, 'a>>>,
    ) {
        let Revisions { old, new } = steps.as_ref().map(|steps| {
            let mut forced: Vec<_> =
                steps.iter().copied().filter(|step| step.is_forced()).collect();
            // A failing update is tried again in later windows.
            forced.dedup_by_key(|step| step.from);
            forced
        });
        let is_consecutive = |first: UpdateStep<'_, '_>, second: UpdateStep<'_, '_>| {
            first.reached_minor().is_some()
                && second.reached_minor().is_some()
                && second.time().unix() - first.time().unix() <= WINDOW_INTERVAL_SECONDS
        };
        for (position, &step) in new.iter().enumerate() {
            let minor = step.reached_minor();
            let date = step.window.simulated.date;
            let earlier = || old.iter().filter(|known| known.time() <= step.time());
            if let Some(&first) = position.checked_sub(1).and_then(|previous| new.get(previous))
                && let Some(target) = step.target()
                && is_consecutive(first, step)
                && !old.windows(2).any(|pair| {
                    is_consecutive(pair[0], pair[1]) && pair[1].reached_minor() == minor
                })
                && !earlier().any(|known| known.fails())
            {
                let harm = Harm::ConsecutiveUpgrades(describe_step(component, first), target);
                self.add(component.pool(), date, harm);
                continue;
            }
            // A new patch release can add a step to the way, or change the target of one.
            let is_known = match minor {
                Some(_) => earlier().any(|known| known.reached_minor() >= minor),
                None => earlier().count() > position,
            };
            // Without a target, the upgrade is due but its failure may be reported instead.
            let is_attempted = step.window.rejections.is_empty()
                && (!step.fails() || step.outcome.cause() == Some(&UpdateCause::Expired));
            if is_attempted && !is_known && !earlier().any(|known| known.fails()) {
                self.add(
                    component.pool(),
                    date,
                    Harm::ForcedUpgrade(describe_step(component, step)),
                );
            }
        }
    }
}

fn has_failed_by(steps: &[UpdateStep<'_, '_>], time: Time) -> bool {
    steps.iter().any(|step| step.fails() && step.time() <= time)
}
