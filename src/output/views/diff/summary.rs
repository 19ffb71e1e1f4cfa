//! The first and last lines of the report: the verdict and the totals.

use std::collections::HashSet;

use super::hazards::describe_hazards;
use super::{
    describe_gaps, describe_release, describe_updates, list_release_effects, messages, nodes,
};
use crate::analysis::messages::{join_with_and, pluralize};
use crate::base::coverage::CoverageGap;
use crate::base::model::object::ObjectKind;
use crate::base::source::Sources;
use crate::compare::plan::{ChangeState, ChangedObject};
use crate::compare::verdict::{
    AssessedItem, Assessment, Category, ItemContent, SideEffect, Summary, Verdict,
};
use crate::output::findings::format_counts;

const MAX_RELEASE_CLAUSES: usize = 2;

/// Returns the verdict of `diff` as one sentence.
pub(super) fn format_headline(assessment: &Assessment<'_>) -> String {
    let summary = &assessment.summary;
    let verdict = summary.verdict();
    let label = match verdict {
        Verdict::Passed(_) | Verdict::Unchecked | Verdict::Risky => {
            return describe_acceptance(assessment);
        }
        Verdict::Unknown | Verdict::Incomplete => "Unknown",
        Verdict::Denied => "Denied",
        Verdict::Rejected => "Rejected",
    };
    let unknown = unknown_reasons(summary);
    let mut clauses = rejection_reasons(assessment);
    let denied = assessment.denied.join(",");
    let at_risk = describe_shoots_at_risk(summary).filter(|_| verdict != Verdict::Rejected);
    if verdict == Verdict::Denied && unknown.is_empty() {
        let at_risk = at_risk.map(|text| format!(" and {text}"));
        return format!(
            "{label}: the API server would accept this change, but it matches --deny-impact {denied}{}",
            at_risk.unwrap_or_default()
        );
    }
    if !denied.is_empty() {
        clauses.push(format!("the change matches --deny-impact {denied}"));
    }
    if !unknown.is_empty() {
        clauses.push(format!(
            "the change could not be fully checked because {}",
            join_with_and(&unknown)
        ));
    }
    clauses.extend(at_risk.map(|text| format!("the change {text}")));
    format!("{label}: {}", clauses.join("; "))
}

fn describe_shoots_at_risk(summary: &Summary) -> Option<String> {
    let count = summary.shoots_at_risk;
    (count > 0).then(|| format!("puts {} at risk", pluralize(count, "Shoot")))
}

/// Lists what a change that does not fail does to Shoots. Each part continues `the change …`.
fn describe_effects(summary: &Summary) -> Vec<String> {
    let mut effects = Vec::from_iter(describe_shoots_at_risk(summary));
    if summary.may_harm_others {
        effects.push("may harm Shoots that are not in the input".to_owned());
    }
    if !summary.shoots.removed.is_empty() {
        let shoots = nodes::list_shoot_names(&summary.shoots.removed);
        effects.push(format!("removes {shoots}"));
    }
    effects.extend(nodes::describe_totals(&summary.nodes));
    effects.extend(nodes::describe_node_counts(&summary.nodes));
    effects
}

/// Continues `the change …`.
pub(crate) fn describe_side_effect(effect: SideEffect) -> String {
    String::from(match effect {
        SideEffect::ImplicitUpdate => "updates a Shoot outside its maintenance window",
        SideEffect::RejectedOnReapply => "would be rejected if you applied it again",
        SideEffect::VersionDrift => "would overwrite the version that a Shoot is running",
        SideEffect::LikelyDrift => "includes a Shoot manifest that is probably out of date",
    })
}

/// The verdict on a change that the API server accepts, including what was not checked.
fn describe_acceptance(assessment: &Assessment<'_>) -> String {
    let summary = &assessment.summary;
    let objects = &assessment.comparison.diff.objects;
    let mut effects = describe_effects(summary);
    effects.extend(summary.side_effect.map(describe_side_effect));
    if effects.is_empty() && objects.is_empty() && summary.gaps().is_empty() {
        return "No changes".to_owned();
    }
    let hazards = describe_hazards(summary);
    let is_risky = summary.has_findings() && !(effects.is_empty() && hazards.is_empty());
    let label = if is_risky { "Risky" } else { "Accepted" };
    let mut headline = format!("{label}: the API server would accept this change");
    if summary.needs_order {
        headline += " if you apply the objects in the order below";
    }
    if !effects.is_empty() {
        headline += &format!(", but it {}", join_with_and(&effects));
    }
    headline.extend(hazards.iter().map(|clause| format!("; {clause}")));
    for (effect, scope) in list_release_effects(&summary.timeline).take(MAX_RELEASE_CLAUSES) {
        headline += &format!("; {}", describe_release(effect, scope));
    }
    if summary.timeline.releases.0.is_empty() || summary.timeline.has_disturbing_update() {
        let updates = describe_updates(&summary.timeline);
        headline.extend(updates.map(|wordings| format!("; {}", wordings[0])));
    }
    let is_accepted = |item: &&AssessedItem<'_>| {
        let is_scheduled = matches!(&item.content, ItemContent::Risk(risk) if risk.is_scheduled());
        item.category == Category::Accepted && !is_scheduled && !item.is_gap()
    };
    let accepted = assessment.items.iter().filter(is_accepted).count();
    if accepted > 0 {
        headline += &format!("; the policy accepts {}", pluralize(accepted, "risk"));
    }
    for clause in
        describe_gaps(summary, |gap| gap.kind != CoverageGap::NoShoots || !summary.may_harm_others)
    {
        headline += &format!("; {clause}");
    }
    if let Verdict::Passed(_) = summary.verdict() {
        headline += if summary.lacks_shoots {
            "; there were no Shoots to check"
        } else {
            "; no new risks to the Shoots in the input"
        };
    }
    if objects.iter().any(|object| object.item.object.kind == ObjectKind::Shoot) {
        headline += ". Checks that need cluster access were skipped";
    }
    headline
}

fn rejection_reasons(assessment: &Assessment<'_>) -> Vec<String> {
    let diff = &assessment.comparison.diff;
    let mut reasons = Vec::new();
    if !diff.refused.is_empty() {
        reasons.push("the API server would reject this change".to_owned());
    }
    let in_use = diff.objects.iter().filter(|object| object.is_removed_in_use()).count();
    if in_use > 0 {
        reasons.push(format!("the change deletes {} still in use", pluralize(in_use, "profile")));
    }
    let blocked = assessment.summary.blocked_shoots;
    if blocked > 0 {
        reasons.push(format!(
            "the change blocks all further updates of {}",
            pluralize(blocked, "Shoot")
        ));
    }
    reasons
}

fn unknown_reasons(summary: &Summary) -> Vec<String> {
    if summary.count(Category::Unknown) == 0 && !summary.has_unread_input {
        return Vec::new();
    }
    let mut reasons = describe_gaps(summary, |gap| gap.kind != CoverageGap::UnanalyzedField);
    let mut kinds = summary.gaps().iter().map(|gap| gap.kind);
    if summary.has_unread_input
        && !kinds.any(|kind| matches!(kind, CoverageGap::UnreadFile | CoverageGap::UnreadDocument))
    {
        reasons.insert(0, "part of the input could not be read".to_owned());
    }
    reasons
}

/// Returns a line such as `1 object changed; 1 error, 2 risks; 1 Shoot affected`.
pub(super) fn format_totals(assessment: &Assessment<'_>) -> String {
    let states = [
        (ChangeState::Added, "added"),
        (ChangeState::Removed, "removed"),
        (ChangeState::Changed, "changed"),
        (ChangeState::Renamed, "renamed"),
    ];
    let objects = states.into_iter().filter_map(|(state, verb)| {
        let count = assessment
            .comparison
            .diff
            .objects
            .iter()
            .filter(|object| object.state == state)
            .count();
        (count > 0).then(|| format!("{} {verb}", pluralize(count, "object")))
    });
    let problems = format_counts(&[
        (assessment.summary.count(Category::Error), "error"),
        (assessment.summary.count(Category::Risk), "risk"),
    ]);
    let mut parts = vec![
        objects.collect::<Vec<_>>().join(", "),
        problems.join(", "),
        describe_affected(assessment),
    ];
    parts.retain(|part| !part.is_empty());
    parts.join("; ")
}

fn describe_affected(assessment: &Assessment<'_>) -> String {
    let affected = AffectedCounts::new(assessment);
    let shoots = pluralize(affected.shoots, "Shoot");
    let pools = pluralize(affected.pools, "worker pool");
    match affected.shoots_with_pools {
        _ if affected.shoots == 0 => String::new(),
        0 => format!("{shoots} affected"),
        count if count == affected.shoots => format!("{shoots} affected ({pools})"),
        count => format!("{shoots} affected ({pools} in {count} of them)"),
    }
}

/// The number of distinct Shoots and worker pools that a change affects.
pub(super) struct AffectedCounts {
    pub shoots: usize,
    /// The Shoots with at least one affected worker pool.
    shoots_with_pools: usize,
    pub pools: usize,
}

impl AffectedCounts {
    pub(crate) fn new(assessment: &Assessment<'_>) -> Self {
        let changes = assessment.comparison.details.iter().flat_map(|details| &details.changes);
        let at_risk = assessment.items.iter().flat_map(|item| match &item.content {
            ItemContent::Risk(risk) => risk.pools.as_slice(),
            ItemContent::Hazard(hazard) => &hazard.pools,
            ItemContent::NodeRisk(risk) => &risk.pools,
            _ => &[],
        });
        let mut shoots = HashSet::new();
        let mut pools = HashSet::new();
        for pool in changes.flat_map(|change| &change.pools).chain(at_risk) {
            shoots.insert(pool.at);
            if !pool.pool.is_empty() {
                pools.insert((pool.at, pool.pool));
            }
        }
        let shoots_with_pools: HashSet<_> = pools.iter().map(|(shoot, _)| *shoot).collect();
        Self {
            shoots: shoots.len(),
            shoots_with_pools: shoots_with_pools.len(),
            pools: pools.len(),
        }
    }
}

pub(super) fn page_title(objects: &[ChangedObject<'_>], sources: &Sources) -> String {
    match objects {
        [object] => format!("Changes to {}", messages::object_title(object, sources)),
        objects => format!("Changes to {}", pluralize(objects.len(), "object")),
    }
}
