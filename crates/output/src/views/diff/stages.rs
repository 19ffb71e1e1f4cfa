//! Describes a version that skips a stage of the promotion order.

use cpcap_base::config::risk::RiskKind;
use cpcap_compare::verdict::{AssessedItem, EditKey, RiskDecision, SkippedStage};

use super::context::ReportContext;
use super::entry::EntrySubject;
use super::risks::describe_acceptance;
use super::{DetailLabel, ReportEntry, ReportFinding};

const KIND: RiskKind = RiskKind::StageSkipped;

pub(super) fn describe_stage(
    context: ReportContext<'_>,
    item: &AssessedItem<'_>,
    stage: &SkippedStage,
    decision: &RiskDecision<'_>,
) -> ReportEntry {
    let finding = &stage.finding;
    let subject = EntrySubject::new(&finding.subject);
    let heading = format!("{} {}", subject.kind, subject.name);
    let mut entry = ReportEntry {
        location: context.location(Some(finding.place)),
        edits: vec![EditKey::for_finding(context.assessment, finding)],
        subject: Some(subject),
        ..ReportEntry::new(item.category, heading, &finding.message)
    };
    entry.add_detail(DetailLabel::Risk, Some(KIND.code().to_owned()));
    entry.add_detail(DetailLabel::Accepted, describe_acceptance(context, KIND, decision));
    entry.failing(item.fails)
}

pub(super) fn build_finding(item: &AssessedItem<'_>, stage: &SkippedStage) -> ReportFinding {
    ReportFinding::for_risk(item, KIND, &[], stage.finding.clone())
}
