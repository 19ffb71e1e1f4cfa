//! Names the cause of an error, a risk or an unknown result, for the first line of a report.

use cpcap_analysis::messages::rejections::format_version;
use cpcap_analysis::messages::{describe_ambiguous_pairing, join_truncated};
use cpcap_base::config::risk::RiskKind;
use cpcap_base::coverage::UNRENDERED;
use cpcap_base::finding::Finding;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::Sources;
use cpcap_compare::changed_files::DELETED_IN_USE;
use cpcap_compare::impact::{ChangeValue, Impact, ImpactCause, ImpactKind, Lifecycle};
use cpcap_compare::plan::{ChangedObject, OpenQuestion, OpenReason};
use cpcap_compare::verdict::{
    AssessedItem, AssessedRisk, Category, ItemContent, RiskDecision, RiskEffect, name_subject,
};
use cpcap_linter::rules;

use super::coverage::shorten_path;
use super::impacts::{ChangeDescription, describe_cause, describe_stages};
use super::messages::object_name;
use super::siblings::{CombinedChange, collect_distinct};
use super::{hazards, nodes};

/// Returns an empty text for the items that cannot fail a check.
pub(crate) fn summarize_cause<'a>(
    item: &AssessedItem<'a>,
    effect: Option<&RiskEffect<'a>>,
    sources: &Sources,
) -> String {
    match &item.content {
        ItemContent::Finding(finding) if item.category == Category::Unknown => {
            summarize_gap(finding, sources)
        }
        ItemContent::Finding(finding) if finding.rule == DELETED_IN_USE => {
            format!("{} {}", name_subject(&finding.subject), finding.summary())
        }
        ItemContent::Question(question) => summarize_question(question, sources),
        ItemContent::Change(object, _) if object.is_removed_in_use() => {
            let users: Vec<_> = object.lost.all().map(|user| user.object.qualified()).collect();
            let users = join_truncated(&users, 1, 2);
            format!("{} is removed, but is still the profile of {users}", object_name(object.item))
        }
        ItemContent::Finding(finding) => finding.summary().to_owned(),
        ItemContent::Risk(risk) => summarize_risk(risk, effect.unwrap_or(&risk.effects[0])),
        ItemContent::NodeRisk(node) => nodes::summarize_cause(&node.risk),
        ItemContent::Hazard(hazard) => hazards::summarize_cause(hazard).to_owned(),
        ItemContent::SkippedStage(stage, _) => stage.finding.summary().to_owned(),
        ItemContent::Change(object, change) => describe_edit(object, change),
        ItemContent::Object(_)
        | ItemContent::NodeStep(_)
        | ItemContent::Release(..)
        | ItemContent::Field(..) => String::new(),
    }
}

fn summarize_gap(finding: &Finding, sources: &Sources) -> String {
    let summary = finding.summary();
    if finding.subject.kind.is_some() {
        format!("for {}, {summary}", name_subject(&finding.subject))
    } else if is_about_repository(finding) {
        summary.to_owned()
    } else {
        format!("at {}, {summary}", shorten_path(&sources.place_of(finding.place)))
    }
}

fn summarize_question(question: &OpenQuestion, sources: &Sources) -> String {
    let subject = name_subject(&question.subject);
    match &question.why {
        OpenReason::NoShoots { removed: true, .. } | OpenReason::RemovedUsers => {
            format!("the users of {subject} must be deleted before its entries are removed")
        }
        OpenReason::NoShoots { .. } => {
            format!("the change removes entries from {subject}, but no Shoots were given")
        }
        OpenReason::MissingProfiles(profiles) => format!(
            "Shoots may use {subject} through {}, which the input lacks",
            join_truncated(profiles, 1, 2)
        ),
        OpenReason::UnnamedVersions { versions, by_maintenance: true, .. } => {
            format!("{} is removed, but probably in use", join_truncated(versions, 1, 2))
        }
        OpenReason::UnnamedVersions { versions, .. } => format!(
            "{subject} loses {}, which Shoots without a full version may use",
            join_truncated(versions, 1, 2)
        ),
        OpenReason::Unreadable(fields) => format!(
            "{subject} depends on a placeholder or an unreadable value in {}",
            join_truncated(fields, 1, 2)
        ),
        OpenReason::Pairing(pairing) => {
            describe_ambiguous_pairing(pairing, sources).summary().to_owned()
        }
        OpenReason::Reference => format!("{subject} refers to a profile with several definitions"),
    }
}

fn summarize_risk<'a>(assessed: &AssessedRisk<'a>, effect: &RiskEffect<'a>) -> String {
    let risk = effect.risk;
    let cause = effect.changes.first().and_then(|change| change.causes.first().copied());
    let entry = risk.entries.first().map(ToString::to_string);
    match (risk.kind, &entry, &risk.short_reason) {
        // A date with enough notice, or in the past, says more than the forced upgrade.
        _ if risk.pools.is_empty()
            && assessed.decision != RiskDecision::HasNotice
            && assessed.edit.is_none_or(|edit| edit.past_expiration.is_none()) =>
        {
            return risk.short_reason.clone().unwrap_or_else(|| risk.effect.clone());
        }
        (RiskKind::NoArtifact, Some(entry), _) => {
            let regions = collect_distinct(risk.pools.iter().map(|pool| pool.region));
            let regions = join_truncated(&regions, 1, 2);
            return format!("`providerConfig` has no matching image of {entry} in {regions}");
        }
        (RiskKind::WrongArchitecture | RiskKind::ArtifactChanged, Some(entry), Some(reason)) => {
            return format!("in {entry}, {reason}");
        }
        (RiskKind::FlavorChanged, Some(entry), Some(reason)) if assessed.edit.is_none() => {
            let cause = cause.and_then(describe_cause).map(|cause| format!(", because {cause}"));
            return format!("in {entry}, {reason}{}", cause.unwrap_or_default());
        }
        // The rejection says more than the edit, unless that is a removal.
        (RiskKind::UpdatesBlocked | RiskKind::Unavailable, _, Some(reason))
            if !assessed.edit.is_some_and(Impact::is_removed) =>
        {
            return reason.clone();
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

fn describe_edit<'a>(object: &'a ChangedObject<'a>, edit: &Impact<'a>) -> String {
    if let (Some(ChangeValue::Lifecycle(old)), Some(ChangeValue::Lifecycle(new))) =
        (&edit.before, &edit.after)
        && let (ImpactKind::Classification, Some(entry)) = (edit.kind(), &edit.entry)
    {
        let version = format_version((entry.of, &entry.name));
        return match edit.past_expiration {
            Some(date) => format!("{version} gets an expiration date in the past, {}", date.date()),
            None => {
                format!("{version} {}", describe_reclassification(Revisions::new(old, new), false))
            }
        };
    }
    let text = ChangeDescription::new(object, &CombinedChange::new(&[edit]), false).text();
    match edit.kind() {
        ImpactKind::Added => format!("the change {text}"),
        ImpactKind::Removed if edit.entry.is_some() && edit.pools.is_empty() => {
            format!("the change {text}")
        }
        _ => text,
    }
}

/// Continues the names of one or more versions.
pub(crate) fn describe_reclassification(
    Revisions { old, new }: Revisions<&Lifecycle>,
    is_plural: bool,
) -> String {
    let (is, suffix) = if is_plural { ("are", "") } else { ("is", "s") };
    let becomes = format!("become{suffix} {}", new.current);
    let is_same = old.current == new.current;
    match &new.later[..] {
        [] if is_same => format!("{is} no longer scheduled to change"),
        [] => becomes,
        [(date, stage)] if stage == Classification::Expired.as_str() => {
            let expires = format!("expire{suffix} on {}", date.date());
            if is_same { format!("now {expires}") } else { format!("{becomes} and {expires}") }
        }
        later if is_same => format!("get{suffix} new dates ({})", describe_stages(later)),
        later => format!("{becomes} ({})", describe_stages(later)),
    }
}

/// Whether a finding concerns a whole file or the repository. It then has no position and no
/// landscape, and its message names its subject.
pub(super) fn is_about_repository(finding: &Finding) -> bool {
    finding.rule == UNRENDERED.name
        || finding.subject.kind.is_none() && rules::find(finding.rule).is_none()
}
