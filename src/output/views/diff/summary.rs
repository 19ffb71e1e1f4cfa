//! The first and last lines of the report: the verdict and the totals.

use std::collections::HashSet;

use super::{DiffOutcome, DiffView, ReportEntry, ReportSection, ReportStatus, messages};
use crate::analysis::impact::ImpactKind;
use crate::analysis::messages::{join_with_and, pluralize};
use crate::base::model::object::ObjectKind;
use crate::check::rules::change::{
    apply_order, implicit_update, rejected_on_reapply, unknown_stored_state, version_drift,
};
use crate::check::rules::{self, RuleRole};
use crate::ops::diff::{ChangeState, ChangeVerdict, ChangedObject, NO_SHOOTS, OpenReason};

/// Returns the status and the headline.
pub(super) fn verdict(view: DiffView<'_>, shoots_at_risk: usize) -> (ReportStatus, String) {
    let unknown = unknown_reasons(view);
    let mut clauses = rejection_reasons(view);
    let (status, label) = if view.verdict == ChangeVerdict::Refused {
        (ReportStatus::Failed, "Rejected")
    } else if !view.denied.is_empty() {
        (ReportStatus::Failed, "Denied")
    } else if view.end != DiffOutcome::Fine {
        (ReportStatus::Incomplete, "Unknown")
    } else if view.verdict == ChangeVerdict::NotKnown {
        (ReportStatus::Unknown, "Unknown")
    } else {
        return accepted(view, shoots_at_risk);
    };
    if !view.denied.is_empty() {
        let kinds: Vec<&str> = view.denied.iter().map(ImpactKind::code).collect();
        if view.verdict == ChangeVerdict::Accepted && unknown.is_empty() {
            let mut headline = format!(
                "{label}: the API server would accept this change, but it matches --deny-impact {}",
                kinds.join(",")
            );
            if shoots_at_risk > 0 {
                headline += &format!(" and puts {} at risk", pluralize(shoots_at_risk, "Shoot"));
            }
            return (status, headline);
        }
        clauses.push(format!(
            "the change matches --deny-impact {}",
            kinds.join(",")
        ));
    }
    if view.verdict == ChangeVerdict::Accepted && unknown.is_empty() {
        clauses.push("the API server would accept this change".to_owned());
    }
    if !unknown.is_empty() {
        clauses.push(format!(
            "the change could not be fully checked because {}",
            join_with_and(&unknown)
        ));
    }
    if shoots_at_risk > 0 && view.verdict != ChangeVerdict::Refused {
        clauses.push(format!(
            "the change puts {} at risk",
            pluralize(shoots_at_risk, "Shoot")
        ));
    }
    (status, format!("{label}: {}", clauses.join("; ")))
}

/// Describes a certain or likely harmful effect of applying Shoot manifests.
fn apply_side_effect(view: DiffView<'_>) -> Option<&'static str> {
    let notes = view.findings.notes;
    let certain = notes.iter().find_map(|note| {
        if note.rule == implicit_update::RULE.name {
            Some("applying it updates a Shoot outside its maintenance window")
        } else if note.rule == rejected_on_reapply::RULE.name {
            Some("would reject the manifests if you applied them again")
        } else {
            // Drift that is only likely has no stored version to point to.
            (note.rule == version_drift::RULE.name && !note.related.is_empty()).then_some(
                "an outdated manifest would overwrite the version that a Shoot is running",
            )
        }
    });
    certain.or_else(|| {
        notes
            .iter()
            .any(|note| note.rule == version_drift::RULE.name)
            .then_some("a Shoot manifest is probably out of date")
    })
}

/// The verdict on a change that the API server accepts, including what was not checked.
fn accepted(view: DiffView<'_>, shoots_at_risk: usize) -> (ReportStatus, String) {
    let risk = match shoots_at_risk {
        0 if view
            .findings
            .notes
            .iter()
            .any(|note| note.rule == NO_SHOOTS) =>
        {
            Some("it may harm Shoots that are not in the input".to_owned())
        }
        0 => apply_side_effect(view).map(str::to_owned),
        shoots => Some(format!("it puts {} at risk", pluralize(shoots, "Shoot"))),
    };
    if risk.is_none() && view.objects.is_empty() {
        return (ReportStatus::Passed, "No changes".to_owned());
    }
    let mut headline = "the API server would accept this change".to_owned();
    if view
        .findings
        .notes
        .iter()
        .any(|note| note.rule == apply_order::RULE.name)
    {
        headline += " if you apply the objects in the order below";
    }
    let mut conclusion = match view
        .objects
        .iter()
        .map(|object| object.not_judged.len())
        .sum::<usize>()
    {
        0 if risk.is_some() => String::new(),
        0 => "; no new risks to the Shoots in the input".to_owned(),
        fields => format!(
            "; the effect of {} was not analyzed",
            pluralize(fields, "changed field")
        ),
    };
    if view
        .objects
        .iter()
        .any(|object| object.item.object.kind == ObjectKind::Shoot)
    {
        conclusion += ". Checks that need cluster access were skipped";
    }
    match risk {
        Some(risk) => (
            ReportStatus::Risky,
            format!("Risky: {headline}, but {risk}{conclusion}"),
        ),
        None => (
            ReportStatus::Passed,
            format!("Accepted: {headline}{conclusion}"),
        ),
    }
}

fn rejection_reasons(view: DiffView<'_>) -> Vec<String> {
    let mut reasons = Vec::new();
    if !view.findings.refused.is_empty() {
        reasons.push("the API server would reject this change".to_owned());
    }
    let in_use = view
        .objects
        .iter()
        .filter(|object| object.is_removed_in_use())
        .count();
    if in_use > 0 {
        reasons.push(format!(
            "the change deletes {} still in use",
            pluralize(in_use, "profile")
        ));
    }
    let blocked = view.objects.iter().flat_map(ChangedObject::broken);
    let blocked: HashSet<_> = blocked.map(|(pool, _)| pool.at).collect();
    if !blocked.is_empty() {
        reasons.push(format!(
            "the change blocks all further updates of {}",
            pluralize(blocked.len(), "Shoot")
        ));
    }
    reasons
}

fn unknown_reasons(view: DiffView<'_>) -> Vec<String> {
    let findings = view.findings;
    let unchecked = findings.unchecked.iter();
    let without_profile = unchecked
        .filter(|finding| rules::role(finding.rule) == Some(RuleRole::Unchecked))
        .count();
    let skipped = findings
        .unchecked
        .iter()
        .filter(|finding| finding.rule.starts_with("input/"))
        .count();
    let unreadable =
        findings.unreadable.len() + findings.unchecked.len() - without_profile - skipped;
    let mut reasons = Vec::new();
    if skipped > 0 {
        reasons.push("some files were not rendered or read".to_owned());
    }
    if unreadable > 0 {
        reasons.push(format!(
            "{} could not be read",
            pluralize(unreadable, "document")
        ));
    } else if view.end == DiffOutcome::Failed {
        reasons.push("part of the input could not be read".to_owned());
    }
    let without_state = findings
        .unchecked
        .iter()
        .filter(|finding| finding.rule == unknown_stored_state::RULE.name)
        .count();
    if without_state > 0 {
        reasons.push("the result depends on the live objects".to_owned());
    }
    if without_profile > without_state {
        reasons.push(format!(
            "the profile of {} is not in the input",
            pluralize(without_profile - without_state, "object")
        ));
    }
    for open in findings.open {
        let reason = match open.why {
            OpenReason::Pairing(_) => "several objects have the same name",
            OpenReason::Reference => "a profile reference is ambiguous",
            OpenReason::Unreadable(_) => "some values cannot be determined",
            OpenReason::UnnamedVersions { .. } => "some Shoots do not specify a full version",
            OpenReason::NoShoots { removed: false, .. } => {
                "the input has no Shoots for the profile"
            }
            OpenReason::NoShoots { removed: true, .. } => "the removed Shoots may still exist",
            OpenReason::MissingProfiles(_) => "some NamespacedCloudProfiles are not in the input",
            OpenReason::RemovedUsers => "other objects must be deleted first",
        };
        if !reasons.iter().any(|known| known == reason) {
            reasons.push(reason.to_owned());
        }
    }
    reasons
}

/// Returns a line such as `1 object changed; 1 error, 2 risks; 1 Shoot affected`.
pub(super) fn totals(view: DiffView<'_>, entries: &[ReportEntry]) -> String {
    let states = [
        (ChangeState::Added, "added"),
        (ChangeState::Removed, "removed"),
        (ChangeState::Changed, "changed"),
        (ChangeState::Renamed, "renamed"),
    ];
    let objects = states.into_iter().filter_map(|(state, verb)| {
        let number = view
            .objects
            .iter()
            .filter(|object| object.state == state)
            .count();
        (number > 0).then(|| format!("{} {verb}", pluralize(number, "object")))
    });
    let sections = [
        (ReportSection::Rejected, "error"),
        (ReportSection::Risk, "risk"),
    ];
    let problems = sections.into_iter().filter_map(|(section, noun)| {
        let number = entries
            .iter()
            .filter(|entry| entry.section == section)
            .count();
        (number > 0).then(|| pluralize(number, noun))
    });
    let mut parts = vec![
        objects.collect::<Vec<_>>().join(", "),
        problems.collect::<Vec<_>>().join(", "),
        affected(view),
    ];
    parts.retain(|part| !part.is_empty());
    parts.join("; ")
}

fn affected(view: DiffView<'_>) -> String {
    let affected = view.count_affected();
    let (shoots, pools) = (
        pluralize(affected.shoots, "Shoot"),
        pluralize(affected.pools, "worker pool"),
    );
    match affected.shoots_with_pools {
        _ if affected.shoots == 0 => String::new(),
        0 => format!("{shoots} affected"),
        all if all == affected.shoots => format!("{shoots} affected ({pools})"),
        some => format!("{shoots} affected ({pools} in {some} of them)"),
    }
}

pub(super) fn page_title(view: DiffView<'_>) -> String {
    match view.objects {
        [object] => format!(
            "Changes to {}",
            messages::object_title(object, view.sources)
        ),
        objects => format!("Changes to {}", pluralize(objects.len(), "object")),
    }
}
