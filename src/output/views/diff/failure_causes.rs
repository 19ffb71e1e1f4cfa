//! Names the cause of an error or a risk, for the first line of a report.

use super::impacts::{ChangeDescription, describe_cause};
use super::siblings::{CombinedChange, collect_distinct};
use super::{hazards, nodes};
use crate::analysis::impact::{Change, ImpactCause, ImpactKind};
use crate::analysis::messages::join_truncated;
use crate::base::config::risk::RiskKind;
use crate::ops::assessment::{AssessedItem, AssessedRisk, ItemContent, RiskEffect};
use crate::ops::diff::ComparedObject;

/// Returns an empty text for the items that are neither errors nor risks.
pub(crate) fn summarize_cause<'a>(
    item: &AssessedItem<'a>,
    effect: Option<&RiskEffect<'a>>,
) -> String {
    match &item.content {
        ItemContent::Finding(finding) => finding.message.clone(),
        ItemContent::Risk(risk) => summarize_risk(risk, effect.unwrap_or(&risk.effects[0])),
        ItemContent::NodeRisk(node) => nodes::summarize_cause(&node.risk),
        ItemContent::Hazard(hazard) => hazards::summarize_cause(hazard).to_owned(),
        ItemContent::SkippedStage(stage, _) => stage.finding.message.clone(),
        ItemContent::Change(object, change) => describe_edit(*object, change),
        ItemContent::Question(_)
        | ItemContent::Object(_)
        | ItemContent::NodeStep(_)
        | ItemContent::Release(..)
        | ItemContent::Field(..) => String::new(),
    }
}

fn summarize_risk<'a>(assessed: &AssessedRisk<'a>, effect: &RiskEffect<'a>) -> String {
    let risk = effect.risk;
    let cause = effect.changes.first().and_then(|change| change.causes.first().copied());
    let entry = risk.entries.first().map(ToString::to_string);
    match (risk.kind, &entry, &risk.reason) {
        (RiskKind::NoArtifact, Some(entry), _) if !risk.pools.is_empty() => {
            let regions = collect_distinct(risk.pools.iter().map(|pool| pool.region));
            let regions = join_truncated(&regions, 1, 2);
            return format!("`providerConfig` has no matching image of {entry} in {regions}");
        }
        (RiskKind::WrongArchitecture | RiskKind::ArtifactChanged, Some(entry), Some(reason)) => {
            let clause = reason.split("; ").next().unwrap_or(reason);
            return format!("in {entry}, {clause}");
        }
        // The rejection says more than the edit, unless that is a removal.
        (RiskKind::UpdatesBlocked, ..) if !assessed.edit.is_some_and(Change::is_removed) => {
            return risk
                .effect
                .split_once(": ")
                .map_or(&*risk.effect, |(_, reason)| reason)
                .to_owned();
        }
        _ => {}
    }
    if let Some(edit) = assessed.edit {
        return describe_edit(assessed.object, edit);
    }
    // A changed list is the fallback if no cause was found.
    let cause = cause.filter(|cause| *cause != ImpactCause::ChangedLists).and_then(describe_cause);
    match (cause, entry) {
        (Some(cause), Some(entry)) => format!("for {entry}, {cause}"),
        (Some(cause), None) => cause.to_owned(),
        (None, _) => risk.reason.clone().unwrap_or_else(|| risk.effect.clone()),
    }
}

fn describe_edit<'a>(object: ComparedObject<'a>, edit: &Change<'a>) -> String {
    let text = ChangeDescription::new(object, &CombinedChange::new(&[edit]), false).text();
    match edit.kind() {
        ImpactKind::Added => format!("the change {text}"),
        ImpactKind::Removed if edit.entry.is_some() && edit.pools.is_empty() => {
            format!("the change {text}")
        }
        _ => text,
    }
}
