//! Plans Kubernetes upgrades for the control plane and for worker pools with their own version.

use cpcap_base::model::constraint::Operator;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::normalised::{NormalisedComparison, normalised, number};
use cpcap_base::model::time::Time;
use cpcap_base::model::version::Version;

use crate::maintenance::choose::{CurrentVersion, UpdateCandidate, automatic_target, next_minor};
use crate::maintenance::{
    Absence, ForcedUpdateScope, Maintenance, NoUpdateReason, Outcome, UpdateCause, UpdateFailure,
    UpdateMethod, UpdateScope,
};

/// The planned update of a Kubernetes version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KubernetesStep<'t> {
    /// The index of the current version in the profile.
    pub current: Option<usize>,
    pub outcome: Outcome<'t>,
}

impl<'t> Maintenance<'_, '_, 't> {
    /// Plans the update of a single Kubernetes version in isolation.
    pub(super) fn plan_kubernetes(
        &self,
        version: &'t str,
        auto_update: bool,
        now: Time,
    ) -> KubernetesStep<'t> {
        let listed = &self.matcher.profile().kubernetes_versions;
        let current = self.listed_kubernetes(version);
        let cause = match current.and_then(|current| listed.get(current)) {
            None => UpdateCause::Missing(Absence::Unlisted),
            Some(current) if current.classification_at(now) == Classification::Expired => {
                UpdateCause::Expired
            }
            Some(_) if self.forces_updates => UpdateCause::Expired,
            Some(_) if auto_update => UpdateCause::Automatic,
            Some(_) => {
                return KubernetesStep {
                    current,
                    outcome: Outcome::Stays(NoUpdateReason::NotAsked),
                };
            }
        };
        let outcome = match CurrentVersion::parse(version) {
            None => Outcome::Fails { cause, fault: UpdateFailure::NotAVersion },
            Some(in_use) => {
                select_update(&self.kubernetes_candidates(&in_use.number, now), &in_use, cause)
            }
        };
        KubernetesStep { current, outcome }
    }

    /// Finds the index of a Kubernetes version in the profile, comparing normalised versions.
    pub(super) fn listed_kubernetes(&self, version: &str) -> Option<usize> {
        let complete = normalised(version).split('.').count() == 3;
        if complete && let Some(number) = number(version) {
            return self.kubernetes_by_number.get(&number).copied();
        }
        let same = NormalisedComparison::new(Operator::Exact, version);
        self.kubernetes.iter().position(|number| number.is_some_and(|number| same.admits(&number)))
    }

    /// The versions above `current`.
    fn kubernetes_candidates(&self, current: &Version<'_>, now: Time) -> Vec<UpdateCandidate<'t>> {
        let listed = self
            .matcher
            .profile()
            .kubernetes_versions
            .iter()
            .zip(&self.kubernetes_numbers)
            .enumerate();
        listed
            .filter_map(|(index, (listed, number))| {
                Some(UpdateCandidate {
                    index,
                    text: *listed.version,
                    number: number.filter(|number| number > current)?,
                    state: listed.classification_at(now),
                })
            })
            .collect()
    }

    /// Plans a worker pool's Kubernetes upgrade, capped at the new control plane version.
    pub(super) fn plan_worker_kubernetes(
        &self,
        version: Option<&'t str>,
        control_plane: &'t str,
        auto_update: bool,
        now: Time,
    ) -> KubernetesStep<'t> {
        let Some(version) = version else {
            return KubernetesStep {
                current: None,
                outcome: Outcome::Stays(NoUpdateReason::Nothing),
            };
        };
        let mut step = self.plan_kubernetes(version, auto_update, now);
        if let Outcome::Moves(to) = &mut step.outcome
            && let (Some(target), Some(limit)) =
                (Version::parse(to.to), Version::parse(control_plane))
            && target > limit
        {
            let listed = &self.matcher.profile().kubernetes_versions;
            to.index = listed.iter().position(|entry| *entry.version == control_plane);
            to.state = to
                .index
                .and_then(|index| listed.get(index))
                .map(|entry| entry.classification_at(now));
            to.to = control_plane;
            to.how = UpdateMethod::Capped;
        }
        step
    }
}

fn select_update<'t>(
    candidates: &[UpdateCandidate<'t>],
    in_use: &CurrentVersion<'_>,
    cause: UpdateCause<'t>,
) -> Outcome<'t> {
    if let Some(to) = automatic_target(candidates, in_use, UpdateScope::Minor) {
        return to.to_outcome(cause, UpdateMethod::Automatic(UpdateScope::Minor));
    }
    if !cause.forces() {
        return Outcome::Stays(NoUpdateReason::UpToDate);
    }
    match next_minor(candidates, in_use) {
        Some(to) => to.to_outcome(cause, UpdateMethod::Forced(ForcedUpdateScope::Minor)),
        None => Outcome::Fails { cause, fault: UpdateFailure::NoNextMinor },
    }
}
