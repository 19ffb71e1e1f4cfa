//! The questions that a green verdict must answer, and the ways in which an answer can be missing.

use schemars::JsonSchema;
use serde::Serialize;

/// The code of a finding about edited lines that reach no rendered object.
pub(crate) const UNRENDERED_EDIT: &str = "input/unrendered-edit";
/// The code of a finding about a changed file that a template may read, which cpcap cannot evaluate.
pub(crate) const UNTRACED_EDIT: &str = "input/untraced-edit";
/// The code of a finding about a changed file that cannot be read or parsed.
pub(crate) const UNREAD_EDIT: &str = "input/unread-edit";
/// The code of a finding about a changed, existing Shoot that is not among the stored ones.
pub(crate) const SHOOT_NOT_STORED: &str = "input/shoot-not-stored";
/// The code of a finding about a result that depends on Shoots in namespaces that were not read.
pub(crate) const PARTIAL_FLEET: &str = "input/partial-fleet";
/// The code of a finding about a change that undoes an edit which the stored Shoot does not have.
pub(crate) const UNDEPLOYED_EDIT: &str = "input/undeployed-edit";
/// The code of a finding about a stored Shoot that differs from the base for an unknown reason.
pub(crate) const EXPORT_DIFFERS: &str = "input/export-differs";
/// The code of a finding about a Shoot whose project cannot be told.
pub(crate) const MISSING_NAMESPACE: &str = "input/missing-namespace";
/// The code of a finding about a placeholder that is new, or that the result depends on.
pub(crate) const PLACEHOLDER: &str = "input/placeholder";
/// The code of a note about the other placeholders in a changed object. It is no gap.
pub(crate) const UNCHANGED_PLACEHOLDER: &str = "check/unchanged-placeholder";
/// The code of a finding about a changed object that `--server-dry-run` has no answer for.
pub(crate) const NO_DRY_RUN: &str = "check/no-dry-run";
/// The code of a finding about an edit or a removal that the deployer does not carry out.
pub(crate) const NOT_APPLIED: &str = "check/not-applied";
/// The code of a finding about objects whose unit is renamed, removed, left or resumed.
pub(crate) const UNIT_CHANGED: &str = "check/unit-changed";
/// The code of a finding about a promotion whose previous stage is not in the input.
pub(crate) const UNCHECKED_PROMOTION: &str = "check/unchecked-promotion";

/// A condition for a green verdict.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) enum CoverageQuestion {
    /// Every edit to a file that feeds a Gardener object reached a render.
    EditsRendered,
    /// The effect of every changed field is known.
    FieldsAnalyzed,
    /// Every changed, existing Shoot was found among the stored ones, if there are any.
    ShootsFound,
    /// The whole fleet was read, if the result depends on who uses an entry.
    FleetRead,
    /// Every object is defined once, and the settings and exports are those of the base.
    InputsTrusted,
}

/// Something that was not checked, most important first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum CoverageGap {
    UnreadFile,
    UnreadDocument,
    AmbiguousObject,
    UnrenderedEdit,
    UntracedEdit,
    NotApplied,
    ChangedUnit,
    MissingProfile,
    UndeterminedValue,
    Placeholder,
    ShootNotStored,
    UnknownStoredState,
    NoShoots,
    PartialFleet,
    /// A removed entry is used by objects that the change deletes, and that may still exist.
    PendingDeletion,
    NoDryRun,
    /// The API server accepts an object that the simulation rejects.
    OverruledError,
    UncheckedPromotion,
    UnanalyzedField,
    ChangedPolicy,
}

impl CoverageGap {
    /// Returns the gap that a finding with one of the codes above stands for. As a note, such a
    /// finding only rules out a green verdict. As an unknown, it fails the check.
    pub(crate) fn from_code(code: &str) -> Option<Self> {
        match code {
            UNRENDERED_EDIT => Some(Self::UnrenderedEdit),
            UNTRACED_EDIT => Some(Self::UntracedEdit),
            UNREAD_EDIT => Some(Self::UnreadFile),
            NOT_APPLIED => Some(Self::NotApplied),
            UNIT_CHANGED => Some(Self::ChangedUnit),
            SHOOT_NOT_STORED => Some(Self::ShootNotStored),
            PARTIAL_FLEET => Some(Self::PartialFleet),
            UNDEPLOYED_EDIT | EXPORT_DIFFERS => Some(Self::UnknownStoredState),
            MISSING_NAMESPACE => Some(Self::UndeterminedValue),
            PLACEHOLDER => Some(Self::Placeholder),
            NO_DRY_RUN => Some(Self::NoDryRun),
            _ => None,
        }
    }

    pub(crate) fn question(self) -> CoverageQuestion {
        match self {
            Self::NotApplied
            | Self::ChangedUnit
            | Self::UnreadFile
            | Self::UnreadDocument
            | Self::UnrenderedEdit
            | Self::UntracedEdit => CoverageQuestion::EditsRendered,
            Self::MissingProfile
            | Self::UndeterminedValue
            | Self::Placeholder
            | Self::NoDryRun
            | Self::OverruledError
            | Self::UncheckedPromotion
            | Self::UnanalyzedField => CoverageQuestion::FieldsAnalyzed,
            Self::ShootNotStored | Self::UnknownStoredState => CoverageQuestion::ShootsFound,
            Self::NoShoots | Self::PartialFleet | Self::PendingDeletion => {
                CoverageQuestion::FleetRead
            }
            Self::AmbiguousObject | Self::ChangedPolicy => CoverageQuestion::InputsTrusted,
        }
    }
}
