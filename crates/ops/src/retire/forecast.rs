//! Forecasts what maintenance does to the Shoots that use a retired entry.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::merged::visit_merged;
use cpcap_analysis::resolution::prepared::PreparedProfile;
use cpcap_analysis::uses::{EntryKey, EntryKind};
use cpcap_base::config::Preview;
use cpcap_base::model::shoot::Shoot;
use cpcap_base::model::time::Time;
use cpcap_base::pool::Detach as _;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::maintenance::just_after;

use super::{AffectedShoots, Retirement};
use crate::maintain::{
    FleetSimulator, ForecastOptions, ShootForecast, UnbootableTarget, UpdateOutcome,
    VersionComponent, VersionForecast, WindowForecast,
};

/// What maintenance does to a Shoot's use of the entry.
pub enum ShootOutlook<'f> {
    /// The window, the versions that consecutive windows update to, and the kind of update.
    Updated(&'f WindowForecast<'f>, Vec<&'f str>, UpdateOutcome),
    /// The failing window and the reason.
    Fails(&'f WindowForecast<'f>, &'f str),
    Unchanged,
}

impl<'f> ShootOutlook<'f> {
    /// Finds the first window that updates `entry`, which `pools` use, or fails to.
    pub fn new(entry: EntryKey<'_>, pools: &[&str], shoot: &'f ShootForecast<'_>) -> Self {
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

/// The maintenance of a Shoot from now until a retired version expires.
pub struct UserForecast<'a> {
    pub item: &'a DecodedObject<'a>,
    /// Whether the control plane uses the entry.
    pub control_plane: bool,
    /// The worker pools that use the entry.
    pub pools: &'a [&'a str],
    pub maintenance: ShootForecast<'a>,
    pub unbootable: Vec<UnbootableTarget>,
}

impl Retirement<'_> {
    pub(super) fn simulator(&self, now: Time) -> FleetSimulator<'_> {
        let options = ForecastOptions {
            start: now,
            until: self.until.map(just_after),
            settle: true,
            explain: true,
        };
        FleetSimulator::new(options, self.sources)
    }
}

impl AffectedShoots<'_, '_> {
    pub fn forecast(&self, plan: &Retirement<'_>, now: Time) -> Vec<UserForecast<'_>> {
        let Revisions { old, new } = self.snapshots;
        let forecasts = visit_merged(
            [old, new],
            &self.shoots,
            |shoot| [Some(shoot.profiles.old), Some(shoot.profiles.new)],
            |[before, after], group| {
                let Some(profiles) = Revisions::new(before, after).transpose() else {
                    return group.iter().map(|_| None).collect();
                };
                let matchers = profiles.map(|profile| profile.matcher(Preview::default()));
                let prepared = Revisions::from_fn(|side| {
                    PreparedProfile::new(profiles[side], &matchers[side], now)
                });
                let mut simulator = plan.simulator(now);
                let forecasts = group.iter().map(|shoot| {
                    // The stored Shoot was defaulted before the edit.
                    let stored = prepared.old.stored(&Shoot::read(shoot.item.cursor())).shoot;
                    let (maintenance, unsuitable, _) =
                        simulator.forecast_with_remarks(shoot.item, &stored, &prepared.new);
                    Some(UserForecast {
                        item: shoot.item,
                        control_plane: shoot.control_plane,
                        pools: &shoot.pools,
                        maintenance: maintenance.detach(&new.text),
                        unbootable: unsuitable.unbootable,
                    })
                });
                forecasts.collect()
            },
        );
        forecasts.into_iter().flatten().collect()
    }
}
