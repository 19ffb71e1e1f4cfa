//! What the findings of a rule mean for other commands than `lint`.

use crate::base::diagnostic::DiagnosticKind;

/// The fields of `rule!` that the released `Rule` has no room for.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RuleEffects {
    pub verdict: DiagnosticKind,
    pub invalidates: Invalidation,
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
