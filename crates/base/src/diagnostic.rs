//! What a finding that is not a rejection means for the verdict of a change.

use crate::coverage::CoverageGap;

/// The value of `verdict` in `rule!`. The kinds up to `Drift` rule out `✓`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DiagnosticKind {
    /// A reviewer who trusts `✓` would regret the merge. The first line shows the finding's summary.
    Mistake(MistakeKind),
    /// A Shoot setting with a `HazardKind`, which the first line words.
    Hazard,
    /// Something was not checked. The comparison decides whether the change depends on it.
    Gap(CoverageGap),
    SideEffect(SideEffect),
    /// A [`SideEffect`] where the simulation finds that a version drifts, and otherwise advice.
    Drift,
    /// The objects must be applied in a particular order.
    ApplyOrder,
    /// Something else to know before applying the change.
    Advice,
    /// A profile has no Shoots in the input. Its potential risks are reported instead.
    NoShoots,
    /// It does not affect the verdict.
    Remark,
}

impl DiagnosticKind {
    pub fn rules_out_tick(self) -> bool {
        match self {
            Self::Mistake(_) | Self::Hazard | Self::Gap(_) | Self::SideEffect(_) | Self::Drift => {
                true
            }
            Self::ApplyOrder | Self::Advice | Self::NoShoots | Self::Remark => false,
        }
    }
}

/// What a likely mistake leads to. Of several, the first line names the one that sorts first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MistakeKind {
    /// Machines get another image than the author intends.
    WrongImage,
    /// A value is not the one that the author intends.
    WrongValue,
    /// Shoots, pools or bastions cannot be created or updated.
    Unusable,
    /// Maintenance updates Shoots to the wrong version, or too early.
    WrongUpdate,
    /// Something that the author wrote is ignored or lost.
    NoEffect,
}

/// A harmful effect of applying Shoot manifests, most certain first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SideEffect {
    ImplicitUpdate,
    RejectedOnReapply,
    VersionDrift,
    LikelyDrift,
}
