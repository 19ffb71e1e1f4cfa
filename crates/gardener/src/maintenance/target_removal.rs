//! Determines whether a version is the only target of a forced update.

use cpcap_base::model::time::Time;

use crate::maintenance::{Cluster, Maintenance};
use crate::matching::Matcher;

/// Forced updates with and without some versions of a profile.
pub struct TargetRemoval<'m, 'a, 't> {
    before: Maintenance<'m, 'a, 't>,
    after: Maintenance<'m, 'a, 't>,
    versions: &'m [&'m str],
}

impl<'m, 'a, 't> TargetRemoval<'m, 'a, 't> {
    /// `image` is `None` for Kubernetes versions.
    pub fn new(matcher: &'m Matcher<'a, 't>, image: Option<&str>, versions: &'m [&'m str]) -> Self {
        let forcing = || Maintenance { forces_updates: true, ..Maintenance::new(matcher) };
        // A version without a number is never a candidate.
        let mut after = forcing();
        for (listed, number) in
            matcher.profile().kubernetes_versions.iter().zip(&mut after.kubernetes_numbers)
        {
            if image.is_none() && versions.contains(&*listed.version) {
                *number = None;
            }
        }
        for (listed, number) in matcher.versions().iter().zip(&mut after.numbers) {
            if image == Some(*listed.image.name) && versions.contains(&*listed.version.version()) {
                *number = None;
            }
        }
        Self { before: forcing(), after, versions }
    }

    /// Whether the removal leaves one of the cluster's versions without a target when it expires,
    /// or interrupts the way to a later Kubernetes version.
    pub fn strands(&self, cluster: &Cluster<'t>, now: Time) -> bool {
        let before = self.before.plan(cluster, now);
        let after = self.after.plan(cluster, now);
        let mut outcomes = before.outcomes().zip(after.outcomes());
        let last = find_last_kubernetes(&self.before, cluster.kubernetes, now);
        outcomes.any(|(before, after)| after.fails() && !before.fails())
            || !self.versions.contains(&last)
                && last != find_last_kubernetes(&self.after, cluster.kubernetes, now)
    }
}

/// Returns the version that repeated updates end at.
fn find_last_kubernetes<'t>(
    maintenance: &Maintenance<'_, '_, 't>,
    version: &'t str,
    now: Time,
) -> &'t str {
    let update = |version: &&'t str| {
        let step = maintenance.plan_kubernetes(version, false, now);
        step.outcome.moves().map(|update| update.to)
    };
    std::iter::successors(Some(version), update)
        .take(maintenance.kubernetes_numbers.len() + 1)
        .last()
        .unwrap_or(version)
}
