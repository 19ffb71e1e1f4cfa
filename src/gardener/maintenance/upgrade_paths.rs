//! Computes the upgrade paths of expiring versions, using only the profile.

use std::collections::BTreeMap;

use crate::base::model::time::Time;
use crate::gardener::maintenance::Maintenance;
use crate::gardener::maintenance::dead_ends::by_kubernetes;
use crate::gardener::maintenance::sweep::ExpirationOutcome;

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
        let mut ways = vec![None; listed.len()];
        for (expiring, end) in self.kubernetes_ends(&self.kubernetes_line(now, until)) {
            if let ExpirationOutcome::Moves(to) = end
                && let Some(to) = listed.get(to)
            {
                ways[expiring.entry] = Some(UpgradePath {
                    date: expiring.date,
                    to: *to.version,
                    machines: Vec::new(),
                    kubernetes: Vec::new(),
                });
            }
        }
        ways
    }

    /// Returns the upgrade paths of an image's versions in profile order, ignoring in-place
    /// updates.
    #[must_use]
    pub fn ways_of_image(&self, image: usize, now: Time, until: Time) -> Vec<Vec<UpgradePath<'t>>> {
        let range = self.matcher.range_of(image);
        let mut ways = vec![Vec::new(); range.len()];
        let line = self.image_line(image, now, until);
        if line.expiring.is_empty() {
            return ways;
        }
        let kubelets = self.kubelets(image);
        let mut found: Vec<MachineTypesByTarget<'t>> = vec![BTreeMap::new(); line.expiring.len()];
        for kind in self.machine_kinds(image) {
            let ends = self.ends_of_all(image, &line, kind[0], &kubelets, false);
            let target = |end| match end {
                ExpirationOutcome::Moves(to) => Some(to),
                ExpirationOutcome::Forced
                | ExpirationOutcome::Stays
                | ExpirationOutcome::Fails(_) => None,
            };
            for (number, found) in found.iter_mut().enumerate() {
                for way in by_kubernetes(&kubelets, &ends, number, target) {
                    found.entry(way).or_default().extend(&kind);
                }
            }
        }
        for (expiring, found) in line.expiring.iter().zip(found) {
            ways[expiring.entry] = self.in_order(found, expiring.date);
        }
        ways
    }

    fn in_order(
        &self,
        found: MachineTypesByTarget<'t>,
        date: Option<Time>,
    ) -> Vec<UpgradePath<'t>> {
        let way = |((to, kubernetes), mut machines): ((usize, Vec<&'t str>), Vec<usize>)| {
            machines.sort_unstable();
            UpgradePath {
                date,
                to: self.text(to),
                machines,
                kubernetes,
            }
        };
        found.into_iter().map(way).collect()
    }
}
