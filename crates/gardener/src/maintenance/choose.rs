//! Selects the target version of automatic and forced updates
//! (`docs/gardener/maintenance.md#machine-images`). Callers filter the candidates first.

use std::cell::OnceCell;

use cpcap_base::model::constraint::Operator;
use cpcap_base::model::lifecycle::{Classification, CurrentClassification};
use cpcap_base::model::normalised::NormalisedComparison;
use cpcap_base::model::version::Version;
use cpcap_base::sort::StableSort as _;

use crate::maintenance::{
    CandidateSkipReason, ForcedUpdateScope, Outcome, UpdateCause, UpdateMethod, UpdateScope,
    VersionUpdate,
};

/// A possible update target.
#[derive(Clone, Copy, Debug)]
pub(super) struct UpdateCandidate<'t> {
    /// The index in the caller's list.
    pub index: usize,
    /// The version as written in the profile.
    pub text: &'t str,
    pub number: Version<'t>,
    /// The current classification.
    pub state: CurrentClassification<'t>,
}

#[derive(Debug)]
pub(super) struct CurrentVersion<'t> {
    pub number: Version<'t>,
    /// A constraint that matches versions of the same minor, parsed once for all candidates.
    same_minor: OnceCell<NormalisedComparison>,
    text: &'t str,
}

impl<'t> CurrentVersion<'t> {
    /// Parses the current version. Returns `None` if it is invalid.
    pub(crate) fn parse(text: &'t str) -> Option<Self> {
        Version::parse(text).map(|number| Self { number, same_minor: OnceCell::new(), text })
    }

    /// Whether `number`, which must not be lower than this version, has the same minor.
    pub(crate) fn is_same_minor(&self, number: &Version<'_>) -> bool {
        self.same_minor
            .get_or_init(|| NormalisedComparison::new(Operator::Tilde, self.text))
            .admits(number)
    }
}

impl<'t> UpdateCandidate<'t> {
    /// The outcome of an update to this version.
    pub(super) fn to_outcome(self, cause: UpdateCause<'t>, how: UpdateMethod) -> Outcome<'t> {
        Outcome::Moves(VersionUpdate {
            to: self.text,
            state: Some(self.state),
            index: Some(self.index),
            cause,
            how,
        })
    }

    fn is_classified(&self, classification: Classification) -> bool {
        self.state == CurrentClassification::Known(classification)
    }

    fn is_not_preview(&self) -> bool {
        !self.is_classified(Classification::Preview)
    }
}

/// Returns why a version is ineligible for an automatic update, or `None` if it is eligible.
pub(super) fn skip_reason(
    candidate: &UpdateCandidate<'_>,
    current: &CurrentVersion<'_>,
    scope: UpdateScope,
) -> Option<CandidateSkipReason> {
    let order = candidate.number.cmp_precedence(&current.number);
    if order.is_eq() {
        Some(CandidateSkipReason::Current)
    } else if order.is_lt() {
        Some(CandidateSkipReason::Lower)
    } else if !candidate.is_not_preview() {
        Some(CandidateSkipReason::Preview)
    } else if candidate.is_classified(Classification::Expired) {
        Some(CandidateSkipReason::Expired)
    } else {
        let within = match scope {
            UpdateScope::Minor => current.is_same_minor(&candidate.number),
            UpdateScope::Major => candidate.number.major == current.number.major,
            UpdateScope::Everything => true,
        };
        (!within).then_some(CandidateSkipReason::Beyond(scope))
    }
}

/// Selects the automatic update target: the highest non-deprecated version, otherwise the highest
/// deprecated one. The first entry wins a tie.
pub(super) fn automatic_target<'c, 't>(
    candidates: &'c [UpdateCandidate<'t>],
    current: &CurrentVersion<'_>,
    scope: UpdateScope,
) -> Option<&'c UpdateCandidate<'t>> {
    let highest = |deprecated: bool| {
        let mut best: Option<&UpdateCandidate<'_>> = None;
        for candidate in candidates
            .iter()
            .filter(|candidate| candidate.is_classified(Classification::Deprecated) == deprecated)
        {
            let is_higher = best.is_none_or(|best| candidate.number > best.number);
            if is_higher && skip_reason(candidate, current, scope).is_none() {
                best = Some(candidate);
            }
        }
        best
    };
    highest(false).or_else(|| highest(true))
}

/// Selects the forced update target: the highest version of the next available minor or major.
/// Expired versions are used only as a last resort, or to avoid skipping a minor or major.
pub(super) fn forced_target<'c, 't>(
    candidates: &'c [UpdateCandidate<'t>],
    current: &CurrentVersion<'_>,
    next: ForcedUpdateScope,
) -> Option<&'c UpdateCandidate<'t>> {
    let group = |number: &Version<'_>| next.component(number);
    let is_higher = |candidate: &UpdateCandidate<'_>| {
        let reachable =
            next == ForcedUpdateScope::Major || candidate.number.major == current.number.major;
        reachable && group(&candidate.number) > group(&current.number)
    };
    let is_eligible = |candidate: &UpdateCandidate<'_>, expired: bool| {
        candidate.is_not_preview()
            && (expired || !candidate.is_classified(Classification::Expired))
            && is_higher(candidate)
    };
    let select = |expired: bool| {
        let lowest = candidates
            .iter()
            .filter(|candidate| is_eligible(candidate, expired))
            .map(|candidate| group(&candidate.number))
            .min()?;
        let in_lowest = candidates.iter().filter(|candidate| {
            is_eligible(candidate, expired) && group(&candidate.number) == lowest
        });
        // The last entry wins a tie.
        in_lowest.max_by(|a, b| a.number.cmp_precedence(&b.number))
    };
    let skips_a_group = |target: &UpdateCandidate<'_>| {
        let mut ascending: Vec<&UpdateCandidate<'_>> = candidates.iter().collect();
        ascending.stable_sort_by(|a, b| a.number.cmp_precedence(&b.number));
        let below = ascending.into_iter().take_while(|candidate| {
            !(is_eligible(candidate, false) && group(&candidate.number) > group(&target.number))
        });
        let between = |candidate: &UpdateCandidate<'_>| {
            (group(&current.number) + 1..group(&target.number)).contains(&group(&candidate.number))
        };
        below.into_iter().any(between)
    };
    select(false).filter(|target| !skips_a_group(target)).or_else(|| select(true))
}

/// Selects the forced Kubernetes upgrade target: the highest version of the consecutive minor. An
/// expired version is used only as a last resort.
pub(super) fn next_minor<'c, 't>(
    candidates: &'c [UpdateCandidate<'t>],
    current: &CurrentVersion<'_>,
) -> Option<&'c UpdateCandidate<'t>> {
    let next = (current.number.major, current.number.minor.checked_add(1)?);
    let highest = |expired: bool| {
        let next_minor = candidates.iter().filter(|candidate| {
            candidate.is_not_preview()
                && candidate.is_classified(Classification::Expired) == expired
                && (candidate.number.major, candidate.number.minor) == next
        });
        next_minor.max_by(|a, b| a.number.cmp_precedence(&b.number))
    };
    highest(false).or_else(|| highest(true))
}
