//! Simulates maintenance over time, across the profile's lifecycle dates.

use std::collections::{BTreeSet, HashSet};

use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::lifecycle::{Classification, CurrentClassification};
use cpcap_base::model::time::Time;

use crate::maintenance::{Cluster, Maintenance, MaintenancePlan};

/// A simulated maintenance window.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SimulatedWindow<'t> {
    /// The lifecycle date immediately before this window, or `None` for the initial windows.
    pub date: Option<Time>,
    pub at: Time,
    pub cluster: Cluster<'t>,
    pub plan: MaintenancePlan<'t>,
}

impl<'t> Maintenance<'_, '_, 't> {
    /// Returns the lifecycle dates of the Kubernetes versions and the Shoot's images that take
    /// effect within the inclusive time range.
    pub(crate) fn dates(&self, cluster: &Cluster<'_>, from: Time, until: Time) -> BTreeSet<Time> {
        let profile = self.matcher.profile();
        let used: HashSet<String> =
            cluster.pools.iter().filter_map(|pool| Some(pool.image?.name.to_lowercase())).collect();
        let images =
            profile.machine_images.iter().filter(|image| used.contains(&image.name.to_lowercase()));
        let versions =
            images.flat_map(|image| image.versions.iter().map(|version| &version.expirable));
        let transitions = profile
            .kubernetes_versions
            .iter()
            .chain(versions)
            .flat_map(ExpirableVersion::transitions);
        transitions.map(|(date, _)| date).filter(|date| (from..until).contains(date)).collect()
    }

    /// Plans a window for the unmodified Shoot at the start of the range and at every date that
    /// changes the outcome.
    #[must_use]
    pub fn timeline(
        &self,
        cluster: &Cluster<'t>,
        from: Time,
        until: Time,
    ) -> Vec<SimulatedWindow<'t>> {
        let window = |date: Option<Time>, at: Time| SimulatedWindow {
            date,
            at,
            cluster: cluster.clone(),
            plan: self.plan(cluster, at),
        };
        let mut windows = vec![window(None, from)];
        for date in self.dates(cluster, from, until) {
            let next = window(Some(date), just_after(date));
            if windows.last().is_none_or(|last| !last.plan.is_equivalent(&next.plan)) {
                windows.push(next);
            }
        }
        windows
    }

    /// Returns the next date at which maintenance would update the Shoot or fail.
    #[must_use]
    pub fn next_event(&self, cluster: &Cluster<'t>, after: Time) -> Option<Time> {
        self.dates(cluster, after, Time::MAX).into_iter().find(|date| {
            let plan = self.plan(cluster, just_after(*date));
            plan.moves() || plan.fails()
        })
    }

    /// Returns an upper bound on the number of windows with updates. At worst, each component steps
    /// through every version in its list.
    pub fn max_update_windows(&self, cluster: &Cluster<'_>) -> usize {
        let versions =
            self.matcher.versions().len() + self.matcher.profile().kubernetes_versions.len() + 2;
        versions.saturating_mul(2 * cluster.pools.len() + 2)
    }
}

/// Returns the first second at which a lifecycle stage applies: its start must be strictly in the
/// past.
#[must_use]
pub fn just_after(date: Time) -> Time {
    Time::from_unix(date.unix().saturating_add(1))
}

/// Finds a version's first expiration in a range. Returns the date (`None` if already expired) and
/// the first second at which it is expired.
pub(super) fn find_expiration(
    version: &ExpirableVersion<'_>,
    now: Time,
    until: Time,
) -> Option<(Option<Time>, Time)> {
    if version.classification_at(now) == Classification::Expired {
        return Some((None, now));
    }
    let expires = |(date, to): &(Time, CurrentClassification<'_>)| {
        *to == Classification::Expired && (now..until).contains(date)
    };
    version.transitions().into_iter().find(expires).map(|(date, _)| (Some(date), just_after(date)))
}
