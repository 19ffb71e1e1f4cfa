//! Explains a missing upgrade path: which newer versions the profile has, and what rules them out.

use std::cmp::Reverse;

use cpcap_base::model::constraint::Operator;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::normalised::NormalisedComparison;
use cpcap_base::model::time::Time;
use cpcap_base::model::version::Version;
use cpcap_base::sort::StableSort as _;

use crate::capability::worker::Requirement;
use crate::maintenance::image::is_same_name;
use crate::maintenance::{
    CandidateExclusion, CandidateSkipReason, DEFAULT_CRI, DeadEndVersion, MaintainedPool,
    Maintenance, PoolImage, Strategy, StuckOn, UpdateScope, just_after,
};

/// Longer lists are not searched, because every one of their versions may ask for an explanation.
const MAX_VERSIONS: usize = 500;

/// The newer versions that a forced update cannot use.
#[derive(Clone, Debug)]
pub struct ExcludedTargets<'t> {
    /// The most promising version comes first. Empty if the profile has no newer version.
    pub versions: Vec<ExcludedTarget<'t>>,
    /// `None` for a Kubernetes version.
    pub pool: Option<MaintainedPool<'t>>,
    /// The Kubernetes version of the control plane.
    pub kubernetes: &'t str,
    pub strategy: Strategy,
}

#[derive(Clone, Debug)]
pub struct ExcludedTarget<'t> {
    pub version: &'t str,
    pub exclusion: CandidateExclusion<'t>,
    /// See [`Maintenance::list_unmet_requirements`].
    pub unmet: Vec<Requirement>,
}

impl<'t> Maintenance<'_, '_, 't> {
    /// Returns the requirements of a pool that rule out a version which suits its machine type.
    pub fn list_unmet_requirements(
        &self,
        pool: &MaintainedPool<'_>,
        version: usize,
    ) -> Vec<Requirement> {
        let version = &self.matcher.versions()[version];
        self.machine(pool.machine_type).map_or_else(Vec::new, |machine| {
            self.matcher.list_unmet_requirements(machine, version, pool.demand)
        })
    }

    /// Returns `None` if some newer version is not ruled out, or if that cannot be determined.
    pub fn find_excluded_images(
        &self,
        pool: MaintainedPool<'t>,
        kubernetes: &'t str,
        time: Time,
    ) -> Option<ExcludedTargets<'t>> {
        let in_use = pool.image?;
        let machine = self.machine(pool.machine_type)?;
        let images = &self.matcher.profile().machine_images;
        let image = images.iter().position(|image| is_same_name(*image.name, in_use.name))?;
        let strategy = Strategy::of(*images[image].update_strategy);
        let range =
            Some(self.matcher.range_of(image)).filter(|range| range.len() <= MAX_VERSIONS)?;
        let current = Version::parse(in_use.version)?;
        let kubelet = Version::parse(pool.kubernetes.unwrap_or(kubernetes));
        let at_most = NormalisedComparison::new(Operator::LessEqual, in_use.version);
        let mut newer: Vec<_> = range
            .filter_map(|index| {
                Some((self.numbers[index].filter(|number| *number > current)?, index))
            })
            .collect();
        // The next major version comes before later ones, which are further from the pool.
        newer.stable_sort_by_key(|(number, _)| (number.major, Reverse(*number)));
        let exclude = |(number, index): (Version<'t>, usize)| {
            let state = self.matcher.current(index, time);
            // A forced update goes one step beyond its strategy.
            let exclusion = if strategy == Strategy::Patch && number.major != current.major {
                CandidateExclusion::Aside(CandidateSkipReason::Beyond(UpdateScope::Major))
            } else if state == Classification::Preview {
                // Whatever else a preview lacks, maintenance would not select it.
                CandidateExclusion::Aside(CandidateSkipReason::Preview)
            } else if let Some(filter) = self.find_excluding_filter(
                index,
                machine,
                &pool,
                (in_use, &at_most),
                kubelet.as_ref(),
            ) {
                CandidateExclusion::By(filter)
            } else if state == Classification::Expired {
                CandidateExclusion::Aside(CandidateSkipReason::Expired)
            } else {
                return None;
            };
            let unmet = self.list_unmet_requirements(&pool, index);
            Some(ExcludedTarget { version: self.version_text(index), exclusion, unmet })
        };
        let mut versions: Vec<_> = newer.into_iter().map(exclude).collect::<Option<_>>()?;
        versions.stable_sort_by_key(|target| match target.exclusion {
            CandidateExclusion::By(_) => None,
            CandidateExclusion::Aside(reason) => Some(reason),
        });
        Some(ExcludedTargets { versions, pool: Some(pool), kubernetes, strategy })
    }

    /// Covers the minor version of `version` and the next one, because no upgrade skips a minor.
    pub fn find_excluded_kubernetes(
        &self,
        version: &'t str,
        time: Time,
    ) -> Option<ExcludedTargets<'t>> {
        let current = Version::parse(version)?;
        let listed = &self.matcher.profile().kubernetes_versions;
        if listed.len() > MAX_VERSIONS {
            return None;
        }
        let excluded = listed.iter().zip(&self.kubernetes_numbers).filter_map(|(entry, number)| {
            number.filter(|number| {
                *number > current
                    && number.major == current.major
                    && number.minor - current.minor <= 1
            })?;
            let reason = match entry.classification_at(time) {
                state if state == Classification::Preview => CandidateSkipReason::Preview,
                state if state == Classification::Expired => CandidateSkipReason::Expired,
                _ => return None,
            };
            let exclusion = CandidateExclusion::Aside(reason);
            Some(ExcludedTarget { version: *entry.version, exclusion, unmet: Vec::new() })
        });
        Some(ExcludedTargets {
            versions: excluded.collect(),
            pool: None,
            kubernetes: version,
            strategy: Strategy::Patch,
        })
    }

    /// Explains a dead end for the first of its machine types and Kubernetes versions.
    pub fn explain_dead_end(
        &self,
        dead_end: &DeadEndVersion<'t>,
        now: Time,
    ) -> Option<ExcludedTargets<'t>> {
        let time = dead_end.date.map_or(now, just_after);
        let listed = &self.matcher.profile().kubernetes_versions;
        match &dead_end.on {
            StuckOn::Kubernetes(index) => {
                self.find_excluded_kubernetes(*listed.get(*index)?.version, time)
            }
            StuckOn::Image { version, machines, kubernetes, in_place } => {
                let entry = self.matcher.versions().get(*version)?;
                let machine = self.matcher.machines().get(*machines.first()?)?;
                let cri = entry.version.cri.first().map_or(DEFAULT_CRI, |cri| *cri.name);
                let pool = MaintainedPool {
                    image: Some(PoolImage {
                        name: *entry.image.name,
                        version: self.version_text(*version),
                    }),
                    ..MaintainedPool::for_machine_type(machine, cri, *in_place)?
                };
                let can_run = |text: &&str| {
                    Version::parse(text)
                        .is_some_and(|kubelet| self.allows_kubelet(*version, &kubelet))
                };
                let any = listed.iter().map(|entry| *entry.version);
                let kubelet = kubernetes.iter().copied().chain(any).find(can_run);
                self.find_excluded_images(pool, kubelet.unwrap_or_default(), time)
            }
        }
    }
}
