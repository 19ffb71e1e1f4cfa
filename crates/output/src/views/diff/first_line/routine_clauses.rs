//! The clauses of the first line about edits and updates that harm nothing.

use cpcap_analysis::messages::{join_with_and, pluralize};
use cpcap_base::coverage::CoverageGap;
use cpcap_compare::verdict::{EditedShoot, EventKind, ShootId, Summary};

use super::CheckOutcome;
use super::clause::{Clauses, Topic};
use super::profile_edits::describe_profiles;
use super::shoot_edits::describe_shoots;
use super::wording::Wordings;
use crate::views::diff::{describe_restarts, describe_updates};

/// More landscapes are counted instead of named.
const MAX_LANDSCAPES: usize = 3;

pub(super) fn add_routine_edits(outcome: CheckOutcome<'_>, clauses: &mut Clauses) {
    let summary = outcome.summary;
    match describe_updates(&summary.timeline) {
        Some(updates) => clauses.add(Topic::Routine, [updates]),
        None => clauses.add(Topic::Routine, describe_routine_edits(outcome)),
    }
    let all_clear = describe_restarts(&summary.timeline);
    let all_clear = all_clear.unwrap_or_else(|| describe_all_clear(outcome));
    clauses.add(Topic::AllClear, [all_clear]);
}

/// Returns the clauses about the edits that harm nothing, most important first.
pub(super) fn describe_routine_edits(outcome: CheckOutcome<'_>) -> Vec<Wordings> {
    let summary = outcome.summary;
    let mut clauses = describe_profile_edits(outcome);
    if let [clause] = clauses.as_mut_slice()
        && summary.shoots.routine.is_empty()
        && let restarted @ 1.. = list_restarted_shoots(summary).len()
    {
        let shoots = pluralize(restarted, "Shoot");
        *clause = clause.clone().map(|edit| format!("{edit}, which restarts kubelet in {shoots}"));
    }
    clauses.extend(describe_shoot_edits(summary, &summary.shoots.routine));
    clauses
}

pub(super) fn describe_profile_edits(outcome: CheckOutcome<'_>) -> Vec<Wordings> {
    if outcome.has_described_edit || skips_edits(outcome.summary) {
        return Vec::new();
    }
    describe_profiles(&outcome.summary.profiles)
}

pub(super) fn describe_shoot_edits(summary: &Summary, shoots: &[EditedShoot]) -> Vec<Wordings> {
    if skips_edits(summary) {
        return Vec::new();
    }
    let restarted = list_restarted_shoots(summary);
    describe_shoots(shoots, &|shoot| restarted.binary_search(&&shoot.id).is_ok())
}

/// The line must not announce an edit that the deployer skips.
fn skips_edits(summary: &Summary) -> bool {
    let mut kinds = summary.gaps().iter().map(|gap| gap.kind);
    kinds.any(|kind| matches!(kind, CoverageGap::NotApplied | CoverageGap::HelmHook))
}

/// Returns them in order.
fn list_restarted_shoots(summary: &Summary) -> Vec<&ShootId> {
    let events = summary.timeline.events();
    let restarts = events.iter().filter(|event| *event.kind == EventKind::RestartKubelet);
    let mut shoots: Vec<_> = restarts.flat_map(|event| event.scope.shoots.keys()).collect();
    shoots.sort_unstable();
    shoots.dedup();
    shoots
}

fn describe_all_clear(outcome: CheckOutcome<'_>) -> String {
    let summary = outcome.summary;
    if !summary.landscapes_without_shoots.is_empty() {
        return format!("no new errors; {}", describe_missing_shoots(summary));
    }
    let text = if summary.changed_objects > 0 && summary.lacks_shoots {
        "no new errors; there were no Shoots to check"
    } else if summary.changed_objects > 0 {
        "no new errors, and no Shoot in the input is disturbed"
    } else if outcome.ignores_templates {
        "no manifest changed; the output of templates was not checked"
    } else if outcome.touches_objects {
        "the edits leave every Gardener object as it is"
    } else if summary.linted_objects == 0 {
        "no Gardener object changed, and none was found"
    } else {
        "no Gardener object changed"
    };
    text.to_owned()
}

pub(super) fn describe_missing_shoots(summary: &Summary) -> String {
    let landscapes = match &summary.landscapes_without_shoots[..] {
        [] => return "no Shoots were given".to_owned(),
        names if names.len() <= MAX_LANDSCAPES => join_with_and(names),
        names => pluralize(names.len(), "landscape"),
    };
    format!("no Shoots were given for {landscapes}")
}
