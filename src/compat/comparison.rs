//! Converts between a [`Comparison`] and the released [`Diff`].

use super::impact_risks::label_changes;
use crate::apply::Decisions;
use crate::base::coverage::{self, CoverageGap};
use crate::base::finding::Finding;
use crate::base::reported::from_released;
use crate::compare::impact::{
    Change, ImpactEntry, ImpactEntryKind, Risk, ShootRisk, find_potential_risk,
};
use crate::compare::plan::{
    ChangedObject, Comparison, Diagnostic, DiagnosticKind, Diagnostics, Diff, FieldEdit, NO_SHOOTS,
    NodePlan, ObjectDetails, SideEffect,
};
use crate::linter::rules;
use crate::linter::rules::change::version_drift;

impl<'a> Comparison<'a> {
    /// Fills in the released impacts, once the changes are final.
    pub(crate) fn derive_impacts(&mut self) {
        for (object, details) in self.diff.objects.iter_mut().zip(&self.details) {
            object.impacts = details.changes.iter().map(Change::to_impact).collect();
        }
    }

    /// Rebuilds a comparison from the part that a caller of the library passes in. That has no
    /// forecasts, so the labels of the impacts stand in for their risks.
    pub(crate) fn from_released(diff: Diff<'a>) -> Self {
        let details = diff.objects.iter().map(|object| {
            let mut notes = diff.notes.iter().filter(|note| note.rule == NO_SHOOTS);
            let lacks_shoots = notes.any(|note| note.subject == *object.item.subject());
            rebuild_details(object, lacks_shoots)
        });
        Self {
            details: details.collect(),
            rejections: from_released(&diff.refused),
            unreadable: from_released(&diff.unreadable),
            coverage: None,
            nodes: NodePlan::default(),
            neighbor_hazards: Vec::new(),
            diagnostics: Diagnostics {
                unknown: diff.unchecked.iter().map(rebuild_unknown).collect(),
                notes: diff.notes.iter().map(rebuild_note).collect(),
            },
            decisions: Decisions::new(),
            diff,
        }
    }
}

/// A released [`Diff`] has no kinds, so they are recovered from the names of its findings.
fn rebuild_kind(finding: &Finding) -> DiagnosticKind {
    let codes = [
        coverage::UNRENDERED_EDIT,
        coverage::UNTRACED_EDIT,
        coverage::UNREAD_EDIT,
        coverage::NOT_APPLIED,
        coverage::UNIT_CHANGED,
        coverage::PARTIAL_FLEET,
    ];
    let gap = match finding.rule {
        coverage::SHOOT_NOT_STORED => Some(CoverageGap::ShootNotStored),
        coverage::UNDEPLOYED_EDIT | coverage::EXPORT_DIFFERS => {
            Some(CoverageGap::UnknownStoredState)
        }
        coverage::MISSING_NAMESPACE => Some(CoverageGap::UndeterminedValue),
        coverage::PLACEHOLDER => Some(CoverageGap::Placeholder),
        coverage::NO_DRY_RUN => Some(CoverageGap::NoDryRun),
        name => codes.iter().find(|code| code.name == name).and_then(|code| code.gap),
    };
    gap.map_or_else(|| rules::find_diagnostic_kind(finding.rule), DiagnosticKind::Gap)
}

fn rebuild_unknown(finding: &Finding) -> Diagnostic {
    let gap = match rebuild_kind(finding) {
        DiagnosticKind::Gap(gap) => gap,
        _ if finding.rule.starts_with("input/") => CoverageGap::UnreadFile,
        _ => CoverageGap::UnreadDocument,
    };
    Diagnostic::gap(gap, finding.clone().into())
}

fn rebuild_note(finding: &Finding) -> Diagnostic {
    let is_drift = finding.rule == version_drift::RULE.name && finding.value.is_some();
    let kind = match rebuild_kind(finding) {
        _ if finding.rule == NO_SHOOTS => DiagnosticKind::NoShoots,
        // Drift that is only likely has no stored version to point to.
        _ if is_drift && finding.related.is_empty() => {
            DiagnosticKind::SideEffect(SideEffect::LikelyDrift)
        }
        _ if is_drift => DiagnosticKind::SideEffect(SideEffect::VersionDrift),
        DiagnosticKind::Gap(CoverageGap::MissingProfile) => DiagnosticKind::Remark,
        kind => kind,
    };
    Diagnostic { finding: finding.clone().into(), kind }
}

fn rebuild_details<'a>(object: &ChangedObject<'a>, lacks_shoots: bool) -> ObjectDetails<'a> {
    let changes: Vec<_> = object.impacts.iter().cloned().map(Change::from).collect();
    let labels = changes.iter().zip(label_changes(object, &changes));
    let risks = labels.filter_map(|(change, label)| match label {
        _ if object.is_removed_in_use() => None,
        Some(label) => Some(rebuild_risk(change, label)),
        None if lacks_shoots => find_potential_risk(change),
        None => None,
    });
    let unanalyzed =
        object.not_judged.iter().map(|path| FieldEdit::without_values(path, object.item.name_at()));
    ObjectDetails {
        risks: risks.collect(),
        unanalyzed: unanalyzed.collect(),
        changes,
        ..ObjectDetails::default()
    }
}

fn rebuild_risk<'a>(change: &Change<'a>, label: Risk) -> ShootRisk<'a> {
    let images = change.images.iter().map(|&(image, version)| {
        ImpactEntry::nested(ImpactEntryKind::ImageVersion, image, version)
    });
    let entries: Vec<_> = change.entry.iter().cloned().chain(images).collect();
    let subject = entries.first().map(|entry| format!("{entry}: "));
    ShootRisk {
        is_networking: false,
        short_reason: None,
        release: None,
        kind: label.kind,
        date: label.date,
        effect: subject.unwrap_or_default() + label.kind.summary(),
        reason: None,
        entries,
        place: change.new,
        pools: change.pools.clone(),
    }
}
