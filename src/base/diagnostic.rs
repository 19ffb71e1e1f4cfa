//! What a finding that is not a rejection means for the verdict of a change.

use crate::base::coverage::CoverageGap;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DiagnosticKind {
    /// Something was not checked.
    Gap(CoverageGap),
    SideEffect(SideEffect),
    /// The objects must be applied in a particular order.
    ApplyOrder,
    /// Something else to know before applying the change.
    Advice,
    /// A profile has no Shoots in the input. Its potential risks are reported instead.
    NoShoots,
    /// It does not affect the verdict.
    Remark,
}

/// A harmful effect of applying Shoot manifests, most certain first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum SideEffect {
    ImplicitUpdate,
    RejectedOnReapply,
    VersionDrift,
    LikelyDrift,
}
