//! Forecasts what maintenance does to the Shoots that use a retired entry.

use super::{Retirement, RetirementDetails};
use crate::analysis::uses::{EntryKey, EntryKind};
use crate::base::model::time::Time;
use crate::gardener::maintenance::just_after;
use crate::ops::maintain::{
    FleetSimulator, ForecastOptions, ShootForecast, UpdateOutcome, VersionComponent,
    VersionForecast, WindowForecast,
};

/// What maintenance does to a Shoot's use of the entry.
pub(crate) enum ShootOutlook<'f> {
    /// The window, the versions that consecutive windows update to, and the kind of update.
    Updated(&'f WindowForecast<'f>, Vec<&'f str>, UpdateOutcome),
    /// The failing window and the reason.
    Fails(&'f WindowForecast<'f>, &'f str),
    Unchanged,
}

impl<'f> ShootOutlook<'f> {
    /// Finds the first window that updates `entry`, which `pools` use, or fails to.
    pub(crate) fn new(entry: EntryKey<'_>, pools: &[&str], shoot: &'f ShootForecast<'_>) -> Self {
        if entry.what == EntryKind::MachineType {
            return Self::Unchanged;
        }
        let is_retired = |version: &VersionForecast<'_>| {
            version.before.version == entry.name
                && version.image.unwrap_or_default() == entry.image
                && (version.what == VersionComponent::Kubernetes)
                    == (entry.what == EntryKind::KubernetesVersion)
                && version.pool.is_none_or(|pool| pools.is_empty() || pools.contains(&pool))
        };
        for (index, window) in shoot.windows.iter().enumerate() {
            let mut versions = window.versions.iter().filter(|version| is_retired(version));
            let Some(first) = versions.find(|version| version.is_updated() || version.fails())
            else {
                continue;
            };
            // If the target has expired too, the following windows update the Shoot again.
            let updates = shoot.windows[index..]
                .iter()
                .take_while(|next| next.date == window.date)
                .flat_map(|next| &next.versions)
                .filter(|version| (version.what, version.pool) == (first.what, first.pool));
            let mut targets = Vec::new();
            for version in updates {
                match &version.after {
                    Some(after) => targets.push(after.version),
                    None if version.fails() => return Self::Fails(window, &version.reason),
                    None => {}
                }
            }
            return Self::Updated(window, targets, first.outcome);
        }
        Self::Unchanged
    }
}

/// The maintenance from now until a retired version expires.
pub(crate) struct RetirementForecast<'a> {
    /// One entry for each of [`Retirement::shoots`].
    pub shoots: Vec<ShootForecast<'a>>,
    /// Whether maintenance fails at any point of the plan.
    pub fails: bool,
}

impl<'a> Retirement<'a> {
    pub(crate) fn forecast(
        &'a self,
        details: &RetirementDetails,
        now: Time,
    ) -> RetirementForecast<'a> {
        let options = ForecastOptions {
            start: now,
            until: self.until.map(just_after),
            settle: true,
            explain: true,
        };
        let mut simulator = FleetSimulator::new(options, self.sources);
        let mut fails = details.breaks_maintenance || self.fails_for_unknown_shoots();
        let mut shoots = Vec::new();
        for user in &self.shoots {
            let shoot = simulator.forecast(user.item, &user.stored, user.profile);
            let outlook = ShootOutlook::new(self.entry, &user.pools, &shoot);
            fails |= matches!(outlook, ShootOutlook::Fails(..));
            shoots.push(shoot);
        }
        RetirementForecast { shoots, fails }
    }

    /// Whether the version has no upgrade path and no known Shoots.
    pub(crate) fn fails_for_unknown_shoots(&self) -> bool {
        self.is_before_expiration() && self.user_count() == 0 && !self.stuck.is_empty()
    }
}
