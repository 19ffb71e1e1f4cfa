//! Compares the forecasts of a Shoot under two revisions, and skips what an edit cannot reach.

use std::cell::Cell;

use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::shoot::Shoot;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::maintenance::{
    Cluster, MaintainedPool, MaintenancePlan, Outcome, SimulatedWindow, UpdateCause,
};

use super::new_updates::ForecastDifference;
use super::regressions::ForecastComparison;
use super::steps::{Component, UpdateStep};
use super::{Forecast, ForecastSubject, ForecastWindow, Forecaster, ProfileEdits, UpdateChange};

/// Compares the forecasts of a Shoot.
///
/// If both revisions of the Shoot are the same, `edits` saves the checks that have the same result
/// in both.
pub fn compare_forecasts<'a>(
    forecasters: Revisions<&Forecaster<'_, 'a>>,
    Revisions { old, new }: Revisions<ForecastSubject<'_, 'a>>,
    edits: Option<&ProfileEdits<'_>>,
) -> ForecastDifference<'a> {
    if !old.is_maintained() || !new.is_maintained() {
        return ForecastDifference::default();
    }
    let old_forecaster = forecasters.old;
    let forecaster = forecasters.new;
    let is_affected =
        |cluster: &Cluster<'a>| edits.is_none_or(|edits| edits.affects(new.shoot, cluster));
    let checks_state = is_affected(&Cluster::new(new.shoot));
    // If nothing is worse than the best that could have happened, the old Shoot is not validated.
    // Nor is a later window that the old revision has too: if it fails, it fails in both.
    let mut best = old_forecaster.forecast_optimistically(old);
    let has_skipped = Cell::new(false);
    let is_unchanged = |window: &SimulatedWindow<'a>| {
        let is_known =
            |known: &ForecastWindow<'a>| forecaster.is_equivalent(&known.simulated, window);
        let at_same_time = || best.windows.iter().filter(|known| known.simulated.at == window.at);
        let is_unchanged = window.date.is_some()
            && edits.is_some_and(|edits| {
                !checks_state
                    && at_same_time()
                        .any(|known| repeats_image_updates(&known.simulated, window, edits))
                    || !edits.affects_window(new.shoot, window) && best.windows.iter().any(is_known)
            });
        has_skipped.set(has_skipped.get() || is_unchanged);
        is_unchanged
    };
    let mut after = forecaster.forecast(new, checks_state, &is_unchanged);
    // Nor are the images of the updates that both revisions start with. They can only excuse a harm.
    let shared = match edits {
        Some(edits) if !checks_state => count_shared_updates(&best, &after, edits),
        _ => Vec::new(),
    };
    old_forecaster.select_images(&mut best, &shared);
    forecaster.select_images(&mut after, &shared);
    let comparison = ForecastComparison::new(forecasters, &best, &after);
    // The change may unblock an update that was already due.
    let mut next = after.windows.iter().filter(|window| window.simulated.date.is_none());
    let may_unblock = comparison.shares_next_update()
        && (checks_state
            || next.any(|window| {
                edits.is_none_or(|edits| edits.affects_window(new.shoot, &window.simulated))
            }));
    let difference = comparison.find_difference();
    if difference.regressions.is_empty() && !may_unblock {
        return difference;
    }
    if has_skipped.get() {
        after = forecaster.forecast(new, checks_state, &|_| false);
    }

    let is_admitted = |window: &SimulatedWindow<'a>| {
        let result = window.cluster.after(&window.plan);
        let is_same = |known: &ForecastWindow<'a>| {
            known.simulated.date.is_some() == window.date.is_some()
                && known.simulated.cluster == window.cluster
                && known.resulting_cluster() == result
        };
        !is_affected(&window.cluster) && !is_affected(&result) && after.windows.iter().any(is_same)
    };
    let mut before = old_forecaster.forecast(old, checks_state, &is_admitted);
    old_forecaster.select_images(&mut before, &[]);
    forecaster.select_images(&mut after, &[]);
    ForecastComparison::new(forecasters, &before, &after).find_difference()
}

/// Whether `new` only updates unedited images, as `old` does. The other pools may differ, because
/// they were validated when they reached their versions.
fn repeats_image_updates<'a>(
    old: &SimulatedWindow<'a>,
    new: &SimulatedWindow<'a>,
    edits: &ProfileEdits<'_>,
) -> bool {
    let (Ok(before), Ok(after)) = (&old.plan.images, &new.plan.images) else {
        return false;
    };
    let is_repeated = |pool: usize| {
        let Some(update) = after[pool].outcome.moves() else { return true };
        UpdateSummary::new(&before[pool].outcome) == UpdateSummary::new(&after[pool].outcome)
            && old.cluster.pools[pool] == new.cluster.pools[pool]
            && new.cluster.pools[pool].image.is_some_and(|image| {
                !edits.is_edited((image.name, image.version))
                    && !edits.is_edited((image.name, update.to))
            })
    };
    (0..after.len()).all(is_repeated)
        && old.cluster.kubernetes == new.cluster.kubernetes
        && !old.plan.updates_kubernetes()
        && !new.plan.updates_kubernetes()
}

/// Counts the leading image updates of each pool that are the same in both forecasts of an unchanged
/// Shoot, and whose targets no later comparison reads.
fn count_shared_updates<'a>(
    old: &Forecast<'a>,
    new: &Forecast<'a>,
    edits: &ProfileEdits<'_>,
) -> Vec<usize> {
    let count = |pool| {
        let before = old.list_steps(Component::Image(pool));
        let after = new.list_steps(Component::Image(pool));
        let is_shared = |(old, new): &(&UpdateStep<'_, 'a>, &UpdateStep<'_, 'a>)| {
            // A suffix can name other hardware, which only the images tell.
            let is_plain =
                |version: &str| !version.contains('-') && !edits.is_edited((new.from.0, version));
            old.time() == new.time()
                && old.target() == new.target()
                && !old.fails()
                && !new.fails()
                && is_plain(new.from.1)
                && new.target().is_some_and(is_plain)
        };
        let shared = before.iter().zip(&after).take_while(is_shared).count();
        // The first update that differs starts from the target of the one before it.
        if shared == before.len().max(after.len()) { shared } else { shared.saturating_sub(1) }
    };
    (0..new.cluster.pools.len()).map(count).collect()
}

/// Lists the versions of an unchanged Shoot for which the next window has a different result.
pub fn find_update_changes<'a>(
    forecasters: Revisions<&Forecaster<'_, 'a>>,
    subject: ForecastSubject<'_, 'a>,
    edits: &ProfileEdits<'_>,
) -> Vec<UpdateChange<'a>> {
    let cluster = subject.cluster();
    let Revisions { old, new } =
        forecasters.map(|forecaster| forecaster.plan_window(cluster.clone(), None));
    if forecasters.new.is_equivalent(&old, &new) && !edits.affects_window(subject.shoot, &new) {
        return Vec::new();
    }
    let windows = forecasters.map(|forecaster| forecaster.forecast_next_window(subject));
    windows.transpose().map_or_else(Vec::new, |Revisions { old, new }| new.compare_all(&old))
}

/// Whether a profile change certainly leaves the next window of an unchanged Shoot as it is, and
/// makes no later one worse.
///
/// The control plane and each pool are planned separately, because far more Shoots share those.
/// Without `plans_pools`, a pool whose image is edited counts as affected.
pub fn is_unaffected<'a>(
    forecasters: Revisions<&Forecaster<'_, 'a>>,
    edits: &ProfileEdits<'_>,
    shoot: &Shoot<'a>,
    plans_pools: bool,
) -> bool {
    let cluster = Cluster::new(shoot);
    let keeps_schedule = |pools: Vec<MaintainedPool<'a>>| {
        let part = Cluster { pools, ..cluster };
        let Revisions { old, new } =
            forecasters.map(|forecaster| forecaster.plan_schedule(part.clone()));
        old.len() == new.len()
            && old.iter().zip(new.iter()).all(|(old, new)| {
                let old = &old.simulated;
                let new = &new.simulated;
                old.at == new.at
                    && forecasters.new.is_equivalent(old, new)
                    && !edits.affects_window(shoot, new)
            })
    };
    let has_edited_image =
        |pool: &MaintainedPool<'a>| pool.image.is_some_and(|image| edits.affects_image(image.name));
    let mut pools =
        cluster.pools.iter().filter(|pool| pool.kubernetes.is_some() || has_edited_image(pool));
    (plans_pools || !cluster.pools.iter().any(has_edited_image))
        && !edits.affects(shoot, &cluster)
        && keeps_schedule(Vec::new())
        && pools.all(|pool| keeps_schedule(vec![pool.clone()]))
}

/// What admission and the search for regressions read of an outcome.
#[derive(Clone, Copy, PartialEq)]
struct UpdateSummary<'a> {
    target: Option<&'a str>,
    is_forced: Option<bool>,
    /// The target's classification, if it can get the update rejected.
    inactive: Option<Classification>,
}

impl<'a> UpdateSummary<'a> {
    fn new(outcome: &Outcome<'a>) -> Self {
        let state = outcome.moves().and_then(|update| update.state);
        Self {
            target: outcome.moves().map(|update| update.to),
            is_forced: outcome.cause().map(UpdateCause::forces),
            inactive: [Classification::Unavailable, Classification::Expired]
                .into_iter()
                .find(|name| state.is_some_and(|state| state == *name)),
        }
    }

    fn list_pools(plan: &MaintenancePlan<'a>) -> impl Iterator<Item = Self> {
        let images = plan.images.iter().flatten().map(|step| &step.outcome);
        let kubelets = plan.workers_kubernetes.iter().map(|step| &step.outcome);
        images.chain(kubelets).map(Self::new)
    }
}

impl<'a> Forecaster<'_, 'a> {
    /// Whether two windows make the same request. A later window may have another patch version of
    /// the control plane, unless a kubelet constraint or a pool's own version can tell them apart.
    fn is_equivalent(&self, old: &SimulatedWindow<'a>, new: &SimulatedWindow<'a>) -> bool {
        let pools = &new.cluster.pools;
        let is_alike = |before: &str, after: &str| {
            before == after
                || new.date.is_some()
                    && pools.iter().all(|pool| pool.kubernetes.is_none())
                    && self.maintenance.are_interchangeable(before, after)
        };
        let before = UpdateSummary::new(&old.plan.kubernetes.outcome);
        let after = UpdateSummary::new(&new.plan.kubernetes.outcome);
        old.date.is_some() == new.date.is_some()
            && (before.is_forced, before.inactive) == (after.is_forced, after.inactive)
            && old.cluster.pools == *pools
            && UpdateSummary::list_pools(&old.plan).eq(UpdateSummary::list_pools(&new.plan))
            && is_alike(old.cluster.kubernetes, new.cluster.kubernetes)
            && is_alike(before.target.unwrap_or_default(), after.target.unwrap_or_default())
    }
}
