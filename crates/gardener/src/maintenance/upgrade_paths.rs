//! Computes the upgrade paths of expiring versions, using only the profile.

use std::collections::BTreeMap;

use cpcap_base::model::time::Time;

use crate::maintenance::Maintenance;
use crate::maintenance::dead_ends::group_by_outcome;
use crate::maintenance::sweep::ExpirationOutcome;

/// An update triggered by a version's expiration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UpgradePath<'t> {
    /// The expiration date, or `None` if the version has already expired.
    pub date: Option<Time>,
    pub to: &'t str,
    /// The machine type indices of the affected pools. Empty for Kubernetes upgrades.
    pub machines: Vec<usize>,
    /// The Kubernetes versions of the affected pools. Empty means any version.
    pub kubernetes: Vec<&'t str>,
}

/// Machine type indices, keyed by update target and the pools' Kubernetes versions.
type MachineTypesByTarget<'t> = BTreeMap<(usize, Vec<&'t str>), Vec<usize>>;

impl<'t> Maintenance<'_, '_, 't> {
    /// Returns the upgrade paths of Kubernetes versions that expire in the range, by version index.
    #[must_use]
    pub fn ways_of_kubernetes(&self, now: Time, until: Time) -> Vec<Option<UpgradePath<'t>>> {
        let listed = &self.matcher.profile().kubernetes_versions;
        let mut paths = vec![None; listed.len()];
        for (expiring, outcome) in self.kubernetes_outcomes(&self.kubernetes_timeline(now, until)) {
            if let ExpirationOutcome::Moves(to) = outcome
                && let Some(to) = listed.get(to)
            {
                paths[expiring.entry] = Some(UpgradePath {
                    date: expiring.date,
                    to: *to.version,
                    machines: Vec::new(),
                    kubernetes: Vec::new(),
                });
            }
        }
        paths
    }

    /// Returns the upgrade paths of an image's versions in profile order, ignoring in-place
    /// updates.
    #[must_use]
    pub fn ways_of_image(&self, image: usize, now: Time, until: Time) -> Vec<Vec<UpgradePath<'t>>> {
        let range = self.matcher.range_of(image);
        let mut paths = vec![Vec::new(); range.len()];
        let timeline = self.image_timeline(image, now, until);
        if timeline.expiring.is_empty() {
            return paths;
        }
        let kubelets = self.group_kubelets(image);
        let mut by_target: Vec<MachineTypesByTarget<'t>> =
            vec![BTreeMap::new(); timeline.expiring.len()];
        for machine_group in self.group_machine_types(image) {
            let outcomes =
                self.outcomes_by_kubelet(image, &timeline, machine_group[0], &kubelets, false);
            let target = |outcome| match outcome {
                ExpirationOutcome::Moves(to) => Some(to),
                ExpirationOutcome::Forced
                | ExpirationOutcome::Stays
                | ExpirationOutcome::Fails(_) => None,
            };
            for (number, by_target) in by_target.iter_mut().enumerate() {
                for path in group_by_outcome(&kubelets, &outcomes, number, target) {
                    by_target.entry(path).or_default().extend(&machine_group);
                }
            }
        }
        for (expiring, by_target) in timeline.expiring.iter().zip(by_target) {
            paths[expiring.entry] = self.build_paths(by_target, expiring.date);
        }
        paths
    }

    fn build_paths(
        &self,
        by_target: MachineTypesByTarget<'t>,
        date: Option<Time>,
    ) -> Vec<UpgradePath<'t>> {
        let path = |((to, kubernetes), mut machines): ((usize, Vec<&'t str>), Vec<usize>)| {
            machines.sort_unstable();
            UpgradePath { date, to: self.version_text(to), machines, kubernetes }
        };
        by_target.into_iter().map(path).collect()
    }
}
