//! The findings of a comparison that are not rejections, with what each means for the verdict.
//!
//! The released [`Finding`] has no room for that, so the lists in a `Diff` are copies of these.

use crate::base::coverage::CoverageGap;
use crate::base::finding::Finding;
use crate::check::rules::change::{
    apply_order, implicit_update, rejected_on_reapply, unknown_stored_state, version_drift,
};
use crate::check::rules::provider::uncertain_rejection;
use crate::check::rules::{self, Rule, RuleCheck, RuleRole};

#[derive(Clone, Debug)]
pub(crate) struct Diagnostic {
    pub finding: Finding,
    pub kind: DiagnosticKind,
}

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

static RULE_KINDS: [(&Rule, DiagnosticKind); 5] = [
    (&apply_order::RULE, DiagnosticKind::ApplyOrder),
    (&implicit_update::RULE, DiagnosticKind::SideEffect(SideEffect::ImplicitUpdate)),
    (&rejected_on_reapply::RULE, DiagnosticKind::SideEffect(SideEffect::RejectedOnReapply)),
    (&uncertain_rejection::RULE, DiagnosticKind::Gap(CoverageGap::UndeterminedValue)),
    (&unknown_stored_state::RULE, DiagnosticKind::Gap(CoverageGap::UnknownStoredState)),
];

impl Diagnostic {
    pub(crate) fn gap(gap: CoverageGap, finding: Finding) -> Self {
        Self { finding, kind: DiagnosticKind::Gap(gap) }
    }

    pub(crate) fn remark(finding: Finding) -> Self {
        Self { finding, kind: DiagnosticKind::Remark }
    }

    /// Gives a finding the kind that its rule or code declares. Rules can only report a [`Finding`].
    pub(crate) fn from_rule(finding: Finding) -> Self {
        let declared = RULE_KINDS.iter().find(|(rule, _)| rule.name == finding.rule);
        let kind = if let Some((_, kind)) = declared {
            *kind
        } else if let Some(gap) = CoverageGap::from_code(finding.rule) {
            DiagnosticKind::Gap(gap)
        } else if rules::role(finding.rule) == Some(RuleRole::Unchecked) {
            DiagnosticKind::Gap(CoverageGap::MissingProfile)
        } else if finding.rule == version_drift::RULE.name && finding.value.is_some() {
            DiagnosticKind::SideEffect(SideEffect::LikelyDrift)
        } else if rules::find(finding.rule)
            .is_some_and(|rule| matches!(rule.check, RuleCheck::Apply))
        {
            DiagnosticKind::Advice
        } else {
            DiagnosticKind::Remark
        };
        Self { finding, kind }
    }

    /// Records that the stored version is known, if this is about drift.
    pub(crate) fn confirm_drift(&mut self) {
        if self.kind == DiagnosticKind::SideEffect(SideEffect::LikelyDrift) {
            self.kind = DiagnosticKind::SideEffect(SideEffect::VersionDrift);
        }
    }

    pub(crate) fn is_gap(&self, gap: CoverageGap) -> bool {
        self.kind == DiagnosticKind::Gap(gap)
    }
}

#[derive(Debug, Default)]
pub(crate) struct Diagnostics {
    /// Those that leave the result unknown.
    pub unknown: Vec<Diagnostic>,
    pub notes: Vec<Diagnostic>,
}

impl Diagnostics {
    pub(crate) fn is_empty(&self) -> bool {
        self.unknown.is_empty() && self.notes.is_empty()
    }

    pub(crate) fn append(&mut self, other: Self) {
        self.unknown.extend(other.unknown);
        self.notes.extend(other.notes);
    }

    pub(crate) fn list_notes(&self, gap: CoverageGap) -> impl Iterator<Item = &Finding> {
        self.notes.iter().filter(move |note| note.is_gap(gap)).map(|note| &note.finding)
    }

    /// Returns the most certain one.
    pub(crate) fn find_side_effect(&self) -> Option<SideEffect> {
        self.notes
            .iter()
            .filter_map(|note| match note.kind {
                DiagnosticKind::SideEffect(effect) => Some(effect),
                _ => None,
            })
            .min()
    }
}
