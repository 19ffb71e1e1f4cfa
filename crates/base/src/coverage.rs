//! The questions that a green verdict must answer, and the ways in which an answer can be missing.

use schemars::JsonSchema;
use serde::Serialize;

/// The name of a finding that has no rule, and the gap that it stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct GapCode {
    pub name: &'static str,
    /// With a gap, even a note rules out a green verdict.
    pub gap: Option<CoverageGap>,
    /// Set if the file only lacks an entry in `landscapes`.
    pub unlisted: Option<Unlisted>,
}

/// What a file is that belongs to no landscape.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unlisted {
    Manifest,
    /// Part of a chart or a kustomization.
    Source,
}

impl GapCode {
    const fn new(name: &'static str, gap: CoverageGap) -> Self {
        Self { name, gap: Some(gap), unlisted: None }
    }

    /// Declares a code that affects the verdict only if its finding leaves the result unknown.
    pub const fn remark(name: &'static str) -> Self {
        Self { name, gap: None, unlisted: None }
    }
}

/// The code of a finding about a file that was not rendered.
pub const UNRENDERED: GapCode = GapCode::remark("input/not-rendered");
/// The same for a manifest that no landscape lists.
pub const UNLISTED_MANIFEST: GapCode = GapCode { unlisted: Some(Unlisted::Manifest), ..UNRENDERED };
/// The same for a chart or a kustomization.
pub const UNLISTED_SOURCE: GapCode = GapCode { unlisted: Some(Unlisted::Source), ..UNRENDERED };
/// The code of a finding about edited lines that reach no rendered object.
pub const UNRENDERED_EDIT: GapCode =
    GapCode::new("input/unrendered-edit", CoverageGap::UnrenderedEdit);
/// The same for a file whose other edits do, or may, change an object.
pub const PARTLY_RENDERED_EDIT: GapCode =
    GapCode::new(UNRENDERED_EDIT.name, CoverageGap::PartlyRenderedEdit);
/// The code of a note about a landscape without Gardener objects.
pub const EMPTY_LANDSCAPE: GapCode = GapCode::remark("input/empty-landscape");
/// The same if no landscape has any.
pub const NO_OBJECTS: GapCode = GapCode::new(EMPTY_LANDSCAPE.name, CoverageGap::NoObjects);
/// The code of a note about commits that only the target branch has.
pub const TARGET_MOVED: GapCode = GapCode::remark("check/target-moved");
/// The same if those commits and the change both edit a Gardener object.
pub const TARGET_CHANGED: GapCode = GapCode::new(TARGET_MOVED.name, CoverageGap::ChangedTarget);
/// The code of a note about a target branch that was not fetched.
pub const TARGET_MISSING: GapCode = GapCode::remark("check/target-missing");
/// The same if the change edits a Gardener object.
pub const TARGET_NEEDED: GapCode = GapCode::new(TARGET_MISSING.name, CoverageGap::MissingTarget);
/// The code of a finding about a changed file that a template may read, which cpcap cannot evaluate.
pub const UNTRACED_EDIT: GapCode = GapCode::new("input/untraced-edit", CoverageGap::UntracedEdit);
/// The code of a finding about a changed file that cannot be read or parsed.
pub const UNREAD_EDIT: GapCode = GapCode::new("input/unread-edit", CoverageGap::UnreadFile);
/// The code of a finding about a submodule that is not at its recorded commit.
pub const SUBMODULE_DIFFERS: GapCode =
    GapCode::new("input/submodule-differs", CoverageGap::DisplacedSubmodule);
/// The code of a finding about a template that reads the state of the cluster or of its release.
pub(crate) const RELEASE_STATE: GapCode =
    GapCode::new("input/release-state", CoverageGap::ReleaseState);
/// The code of a finding about a Gardener object that is a Helm hook.
pub(crate) const HELM_HOOK: GapCode = GapCode::new("input/helm-hook", CoverageGap::HelmHook);
/// The code of a finding about a chart that `helm dependency build` may not complete.
pub const DEPENDENCY_BUILD: GapCode =
    GapCode::new("input/dependency-build", CoverageGap::DependencyBuild);
/// The same for a lock file that Helm could not be asked about.
pub const UNVERIFIED_LOCK: GapCode =
    GapCode::new(DEPENDENCY_BUILD.name, CoverageGap::UnverifiedLock);
/// The code of a finding about a values schema that Helm was not allowed to enforce.
pub const SKIPPED_SCHEMA: GapCode =
    GapCode::new("input/skipped-schema", CoverageGap::SkippedSchema);
/// The code of a finding about a changed, existing Shoot that is not among the stored ones.
pub const SHOOT_NOT_STORED: &str = "input/shoot-not-stored";
/// The code of a finding about a result that depends on Shoots in namespaces that were not read.
pub const PARTIAL_FLEET: GapCode = GapCode::new("input/partial-fleet", CoverageGap::PartialFleet);
/// The code of a finding about a change that undoes an edit which the stored Shoot does not have.
pub const UNDEPLOYED_EDIT: &str = "input/undeployed-edit";
/// The code of a finding about a stored Shoot that differs from the base for an unknown reason.
pub const EXPORT_DIFFERS: &str = "input/export-differs";
/// The code of a finding about a Shoot whose project cannot be told.
pub const MISSING_NAMESPACE: &str = "input/missing-namespace";
/// The code of a finding about a placeholder that is new, or that the result depends on.
pub const PLACEHOLDER: &str = "input/placeholder";
/// The code of a note about the other placeholders in a changed object. It is no gap.
pub const UNCHANGED_PLACEHOLDER: &str = "check/unchanged-placeholder";
/// The code of a finding about a changed object that `--server-dry-run` has no answer for.
pub const NO_DRY_RUN: &str = "check/no-dry-run";
/// The code of a finding about an edit or a removal that the deployer does not carry out.
pub const NOT_APPLIED: GapCode = GapCode::new("check/not-applied", CoverageGap::NotApplied);
/// The same for a removal that takes away only some fields of a value.
pub const PARTLY_REMOVED: GapCode = GapCode::new(NOT_APPLIED.name, CoverageGap::PartlyRemoved);
/// The code of a finding about objects whose unit is renamed, removed, left or resumed.
pub const UNIT_CHANGED: GapCode = GapCode::new("check/unit-changed", CoverageGap::ChangedUnit);
/// The code of a finding about a promotion whose previous stage is not in the input.
pub const UNCHECKED_PROMOTION: &str = "check/unchecked-promotion";

/// A condition for a green verdict.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum CoverageQuestion {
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
pub enum CoverageGap {
    UnrenderedEdit,
    PartlyRenderedEdit,
    UnreadFile,
    UnreadDocument,
    /// The repository has no Gardener object that cpcap can see.
    NoObjects,
    DisplacedSubmodule,
    AmbiguousObject,
    HelmHook,
    DependencyBuild,
    UnverifiedLock,
    SkippedSchema,
    ReleaseState,
    UntracedEdit,
    NotApplied,
    PartlyRemoved,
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
    /// A binding changes, and its users may be among the Shoots that were not read.
    UnusedBinding,
    NoDryRun,
    /// The API server accepts an object that the simulation rejects.
    OverruledError,
    UncheckedPromotion,
    UnanalyzedField,
    /// cpcap has no rules for the extension whose configuration the change adds, or has to match.
    UnknownExtension,
    /// An object of Gardener's API group changes, whose kind cpcap does not validate.
    UnknownKind,
    /// The selected Gardener release is outside the range that cpcap knows.
    UnknownRelease,
    /// The target branch has changed a Gardener object since the merge base.
    ChangedTarget,
    /// The clone lacks the target branch.
    MissingTarget,
    OtherLandscape,
    ChangedPolicy,
}

impl CoverageGap {
    /// Whether cpcap has found something that the reviewer must know, rather than missed something.
    pub fn is_finding(self) -> bool {
        matches!(
            self,
            Self::HelmHook
                | Self::DependencyBuild
                | Self::NotApplied
                | Self::PartlyRemoved
                | Self::ChangedUnit
                | Self::PendingDeletion
                | Self::ChangedPolicy
        )
    }

    pub fn question(self) -> CoverageQuestion {
        match self {
            Self::NotApplied
            | Self::PartlyRemoved
            | Self::ChangedUnit
            | Self::UnreadFile
            | Self::DisplacedSubmodule
            | Self::OtherLandscape
            | Self::HelmHook
            | Self::DependencyBuild
            | Self::UnverifiedLock
            | Self::SkippedSchema
            | Self::ReleaseState
            | Self::UnreadDocument
            | Self::NoObjects
            | Self::UnrenderedEdit
            | Self::PartlyRenderedEdit
            | Self::UntracedEdit => CoverageQuestion::EditsRendered,
            Self::MissingProfile
            | Self::UndeterminedValue
            | Self::Placeholder
            | Self::NoDryRun
            | Self::OverruledError
            | Self::UncheckedPromotion
            | Self::UnknownExtension
            | Self::UnknownKind
            | Self::UnknownRelease
            | Self::UnanalyzedField => CoverageQuestion::FieldsAnalyzed,
            Self::ShootNotStored | Self::UnknownStoredState => CoverageQuestion::ShootsFound,
            Self::NoShoots | Self::PartialFleet | Self::PendingDeletion | Self::UnusedBinding => {
                CoverageQuestion::FleetRead
            }
            Self::AmbiguousObject
            | Self::ChangedTarget
            | Self::MissingTarget
            | Self::ChangedPolicy => CoverageQuestion::InputsTrusted,
        }
    }
}
