//! What `rule!` declares about the meaning of a finding.

use cpcap_base::coverage::CoverageGap;
use cpcap_base::diagnostic::DiagnosticKind;

use super::{Rule, RuleRole};

/// What a finding means for the acceptance of its object in `lint`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RuleImplication {
    /// It follows from the finding's severity and admission stage.
    ByStage,
    /// As an error, it is a rejection although it belongs to no admission stage.
    Rejection,
    /// As a warning, it reports something that was not checked.
    GapIfWarning,
    /// The API server accepts the object only under some condition.
    Condition,
    /// It is an error only with the target version of Kubernetes.
    UpgradeBlocker,
}

/// What a finding rests on, and therefore which unreadable values make it uncertain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Evidence {
    /// The value of its field, and the fields that the rule `reads`.
    Values,
    /// That its field is set, whatever the value.
    Presence,
    /// That its field is set, and the Shoot's Kubernetes version.
    PresenceInVersion,
    /// Only the reference to the profile.
    ProfileReference,
    /// For the control plane, only its old and its new version.
    KubernetesVersions,
    /// The values, and that the stored Shoot lacks the pool. An unreadable document may be that Shoot.
    NewPool,
}

impl Rule {
    /// Whether every finding reports something that was not checked.
    pub(crate) fn is_gap(&self) -> bool {
        matches!(self.verdict, DiagnosticKind::Gap(_))
    }

    pub(crate) fn role(&self) -> Option<RuleRole> {
        use CoverageGap::{MissingProfile, UnknownStoredState};
        match self.verdict {
            DiagnosticKind::Gap(MissingProfile | UnknownStoredState) => Some(RuleRole::Unchecked),
            _ => self.role,
        }
    }
}

/// What an error in a profile makes unreliable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Invalidation {
    /// The meaning of every entry stays clear. A missing provider image is part of the answer, and
    /// so is a bastion that cannot start.
    Nothing,
    /// The machine type, version or other entry that has the error.
    Entry,
    /// The entry in which kubectl drops a value. The API server never sees this error.
    DroppedValue,
    /// An entry of `spec` that `providerConfig` lacks. That is part of the answer, unless
    /// `providerConfig` has an [`Self::UnusedName`] too: either may be the misspelled one.
    UnmappedName,
    /// An entry of `providerConfig` that `spec` lacks.
    UnusedName,
    /// The parent's version that an override replaces, and which then seems to lack its other fields.
    InheritedVersion,
}
