//! The result of a failed check.

use cpcap_base::finding::ErrorType;
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::Span;

/// An error or warning about one field of a Shoot.
#[derive(Clone, Debug)]
pub struct Violation {
    pub kind: ViolationKind,
    pub phase: ValidationPhase,
    /// `None` for warnings, and for rejections that carry no field error.
    pub error_type: Option<ErrorType>,
    /// The path that the API server reports. It does not always exist in the manifest.
    pub reported_path: FieldPath,
    /// The path of the field in the manifest.
    pub manifest_path: FieldPath,
    pub span: Span,
    pub value: Option<String>,
    pub message: String,
    pub help: Option<String>,
    pub related: Option<RelatedField>,
    pub remedy: Option<Remedy>,
    /// Whether an earlier error of the same phase ends the request before this check runs.
    pub deferred: bool,
}

/// The kind of mistake. Each is reported by one lint rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ViolationKind {
    Missing,
    Malformed,
    MalformedName,
    MalformedVersion,
    NameTooLong,
    Unsupported,
    OutOfRange,
    Duplicate,
    /// A duplicate in the lists of worker pools.
    DuplicateName,
    NodeCount,
    RolloutBudget,
    SystemComponents,
    DisabledInPlace,
    Label,
    Sysctl,
    CaBundle,
    Volume,
    TooManyVolumes,
    Disallowed,
    Conflict,
    Workerless,
    UnavailableInVersion,
    UnknownFeature,
    Network,
    UnknownZone,
    ZoneWithoutSubnet,
    UndecodableConfig,
    Operation,
    Immutable,
    BlockedUpdate,
    Deprecated,
    OverdueRotation,
    UpgradeBlocker,
}

/// The step of a request that finds a violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ValidationPhase {
    ProviderMutation,
    Static,
    /// A warning that does not fail the request.
    Warning,
    Admission,
    ProviderValidation,
    /// Not part of this request: the error would occur after a Kubernetes upgrade.
    Upgrade,
}

/// A second location that explains a violation.
#[derive(Clone, Copy, Debug)]
pub struct RelatedField {
    pub span: Span,
    pub in_old_shoot: bool,
    pub label: &'static str,
}

/// A mechanical edit that resolves a violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Remedy {
    /// Remove a field that has no effect.
    RemoveUnused,
    /// Remove a field, which may change how the cluster behaves.
    Remove,
    /// Remove the list item that has the field.
    RemoveItem,
    RenameKey(&'static str),
    ReplaceValue(&'static str),
    /// Refer to this name, which the manifest defines.
    ReplaceReference(String),
    /// Replace `cloudProfileName` with `cloudProfile`.
    UseProfileReference,
    /// Replace `secretName` with `credentialsRef`.
    UseCredentialsReference,
}
