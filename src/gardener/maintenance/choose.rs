//! Selects the target version of automatic and forced updates
//! (`docs/gardener/maintenance.md#machine-images`). Callers filter the candidates first.

use crate::base::model::constraint::Operator;
use crate::base::model::lifecycle::{Classification, CurrentClassification};
use crate::base::model::normalised::NormalisedComparison;
use crate::base::model::version::Version;
use crate::gardener::maintenance::{CandidateSkipReason, ForcedUpdateScope, UpdateScope};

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
pub(super) struct InUse<'t> {
    pub number: Version<'t>,
    /// A constraint that matches versions of the same minor, parsed once for all candidates.
    same_minor: NormalisedComparison,
}

impl<'t> InUse<'t> {
    /// Parses the current version. Returns `None` if it is invalid.
    pub(crate) fn parse(text: &'t str) -> Option<Self> {
        Version::parse(text).map(|number| Self {
            number,
            same_minor: NormalisedComparison::new(Operator::Tilde, text),
        })
    }

    /// Whether `number`, which must not be lower than this version, has the same minor.
    pub(crate) fn is_same_minor(&self, number: &Version<'_>) -> bool {
        self.same_minor.admits(number)
    }
}

impl UpdateCandidate<'_> {
    fn is(&self, classification: Classification) -> bool {
        self.state == CurrentClassification::Known(classification)
    }

    fn qualifies(&self) -> bool {
        !self.is(Classification::Preview)
    }
}

/// Returns why a version is ineligible for an automatic update, or `None` if it is eligible.
pub(super) fn skip_reason(
    candidate: &UpdateCandidate<'_>,
    current: &InUse<'_>,
    reach: UpdateScope,
) -> Option<CandidateSkipReason> {
    let order = candidate.number.cmp_precedence(&current.number);
    if order.is_eq() {
        Some(CandidateSkipReason::Current)
    } else if order.is_lt() {
        Some(CandidateSkipReason::Lower)
    } else if !candidate.qualifies() {
        Some(CandidateSkipReason::Preview)
    } else if candidate.is(Classification::Expired) {
        Some(CandidateSkipReason::Expired)
    } else {
        let within = match reach {
            UpdateScope::Minor => current.is_same_minor(&candidate.number),
            UpdateScope::Major => candidate.number.major == current.number.major,
            UpdateScope::Everything => true,
        };
        (!within).then_some(CandidateSkipReason::Beyond(reach))
    }
}

/// Selects the automatic update target: the highest non-deprecated version, otherwise the highest
/// deprecated one. The first entry wins a tie.
pub(super) fn automatic_target<'c, 't>(
    candidates: &'c [UpdateCandidate<'t>],
    current: &InUse<'_>,
    reach: UpdateScope,
) -> Option<&'c UpdateCandidate<'t>> {
    let highest = |deprecated: bool| {
        let mut best: Option<&UpdateCandidate<'_>> = None;
        for candidate in candidates
            .iter()
            .filter(|candidate| candidate.is(Classification::Deprecated) == deprecated)
        {
            let higher = best.is_none_or(|best| candidate.number > best.number);
            if higher && skip_reason(candidate, current, reach).is_none() {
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
    current: &InUse<'_>,
    next: ForcedUpdateScope,
) -> Option<&'c UpdateCandidate<'t>> {
    let group = |number: &Version<'_>| match next {
        ForcedUpdateScope::Minor => number.minor,
        ForcedUpdateScope::Major => number.major,
    };
    let higher = |candidate: &UpdateCandidate<'_>| {
        let reachable =
            next == ForcedUpdateScope::Major || candidate.number.major == current.number.major;
        reachable && group(&candidate.number) > group(&current.number)
    };
    let counts = |candidate: &UpdateCandidate<'_>, expired: bool| {
        candidate.qualifies()
            && (expired || !candidate.is(Classification::Expired))
            && higher(candidate)
    };
    let take = |expired: bool| {
        let lowest = candidates
            .iter()
            .filter(|candidate| counts(candidate, expired))
            .map(|candidate| group(&candidate.number))
            .min()?;
        let in_lowest = candidates
            .iter()
            .filter(|candidate| counts(candidate, expired) && group(&candidate.number) == lowest);
        // The last entry wins a tie.
        in_lowest.max_by(|a, b| a.number.cmp_precedence(&b.number))
    };
    let skips = |taken: &UpdateCandidate<'_>| {
        let mut ascending: Vec<&UpdateCandidate<'_>> = candidates.iter().collect();
        ascending.sort_by(|a, b| a.number.cmp_precedence(&b.number));
        let below = ascending
            .into_iter()
            .take_while(|met| !(counts(met, false) && group(&met.number) > group(&taken.number)));
        let between = |met: &UpdateCandidate<'_>| {
            (group(&current.number) + 1..group(&taken.number)).contains(&group(&met.number))
        };
        below.into_iter().any(between)
    };
    take(false)
        .filter(|taken| !skips(taken))
        .or_else(|| take(true))
}

/// Selects the forced Kubernetes upgrade target: the highest version of the consecutive minor. An
/// expired version is used only as a last resort.
pub(super) fn next_minor<'c, 't>(
    candidates: &'c [UpdateCandidate<'t>],
    current: &InUse<'_>,
) -> Option<&'c UpdateCandidate<'t>> {
    let next = (current.number.major, current.number.minor.checked_add(1)?);
    let highest = |expired: bool| {
        let next_minor = candidates.iter().filter(|candidate| {
            candidate.qualifies()
                && candidate.is(Classification::Expired) == expired
                && (candidate.number.major, candidate.number.minor) == next
        });
        next_minor.max_by(|a, b| a.number.cmp_precedence(&b.number))
    };
    highest(false).or_else(|| highest(true))
}
