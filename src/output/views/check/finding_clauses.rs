//! The clauses of the first line about what a passing check has found.

use super::CheckOutcome;
use super::clause::{Clauses, Topic};
use super::failure_line::describe_consequence;
use super::profile_edits::{describe_moves, list_type_wordings};
use super::shoot_edits::describe_draining;
use super::wording::Wordings;
use crate::analysis::messages::{join_with_and, pluralize};
use crate::compare::impact::ReleaseEffect;
use crate::compare::plan::NodeTotals;
use crate::compare::verdict::{Category, FailureKind, LikelyMistake, ReleaseScope, Summary};
use crate::output::views::diff::{
    describe_harm, describe_node_counts, describe_release, describe_side_effect, describe_totals,
    describe_updates, list_release_effects, list_shoot_names,
};

/// A longer summary quotes a long value, and is left to its entry.
const MAX_MISTAKE_CHARS: usize = 170;

pub(super) fn add_findings(outcome: CheckOutcome<'_>, clauses: &mut Clauses) {
    let summary = outcome.summary;
    for (harm, shoots) in &summary.hazards.0 {
        let wordings = [3, 1].map(|limit| describe_harm(harm, shoots, limit, limit));
        clauses.add(Topic::Hazard, [wordings.to_vec()]);
    }
    if summary.count(Category::Blocker) > 0 {
        clauses.add(Topic::Blocker, ["an existing error blocks the deployment".to_owned()]);
    }
    if let Some((kind, scope)) = outcome.failures.most_important_accepted() {
        // Such a risk passes by default, so it does not count as accepted.
        let is_advisory = matches!(kind, FailureKind::Risk(risk) if risk.is_advisory());
        let topic = if is_advisory { Topic::Hazard } else { Topic::AcceptedRisk };
        clauses.add(topic, [describe_consequence(kind, scope, outcome.entries)]);
    }
    clauses.add(Topic::Move, describe_moves(summary));
    clauses.add(Topic::Mistake, select_mistake(summary).map(describe_mistake));
    let releases = list_release_effects(&summary.timeline);
    clauses.add(Topic::Release, releases.map(|(effect, scope)| word_release(effect, scope)));
    add_effects(summary, clauses);
    if summary.timeline.has_disturbing_update() {
        clauses.add(Topic::Maintenance, describe_updates(&summary.timeline));
    }
    let drift = summary.side_effect.map(describe_side_effect);
    clauses.add(Topic::Drift, drift.map(|effect| format!("the change {effect}")));
}

fn select_mistake(summary: &Summary) -> Option<&LikelyMistake> {
    // Naming the machine types that get another flavor says more than a warning that follows from it.
    let names_selection = !summary.profiles.moves.is_empty()
        || summary.timeline.releases.0.keys().any(ReleaseEffect::changes_selection);
    let mistakes = summary.mistakes.iter();
    let mistakes = mistakes.filter(|mistake| !(names_selection && mistake.follows_from_selection));
    mistakes.min_by_key(|mistake| mistake.kind)
}

fn describe_mistake(mistake: &LikelyMistake) -> Wordings {
    let summary = &mistake.summary;
    let located = mistake.object.iter().map(|object| format!("in {object}, {summary}"));
    let wordings = Wordings::from(Vec::from_iter(located)).or(summary.clone());
    if summary.chars().count() <= MAX_MISTAKE_CHARS {
        return wordings;
    }
    wordings.with_fallbacks(vec!["the change has a likely mistake".to_owned()])
}

fn word_release(effect: &ReleaseEffect, scope: &ReleaseScope) -> Wordings {
    let mut wordings = Wordings::from(describe_release(effect, scope));
    let shoots = pluralize(scope.shoots.len(), "Shoot");
    if !scope.shoots.is_empty() && !effect.lacks_flavor() {
        let names: Vec<_> = scope.shoots.keys().map(|(_, name)| name.clone()).collect();
        return wordings
            .or(effect.describe(&list_shoot_names(&names)))
            .or(effect.describe(&shoots));
    }
    let types = list_type_wordings(&scope.machine_types);
    for types in types.iter().filter(|_| !scope.shoots.is_empty()) {
        wordings = wordings.or(format!("{}, which leaves {shoots} behind", effect.describe(types)));
    }
    types.iter().fold(wordings, |wordings, types| wordings.or(effect.describe(types)))
}

fn add_effects(summary: &Summary, clauses: &mut Clauses) {
    let shoots = &summary.shoots;
    if !shoots.removed.is_empty() {
        let names = [list_shoot_names(&shoots.removed), pluralize(shoots.removed.len(), "Shoot")];
        let wordings = names.map(|names| format!("the change removes {names}"));
        clauses.add(Topic::RemovedShoot, [wordings.to_vec()]);
    }
    let mut effects = Vec::new();
    if summary.shoots_at_risk > 0 {
        effects.push(format!("puts {} at risk", pluralize(summary.shoots_at_risk, "Shoot")));
    }
    effects.extend(describe_totals(&summary.nodes));
    clauses.add(Topic::Effect, effects.into_iter().map(|effect| format!("the change {effect}")));
    // Whether nodes are drained at all may be unknown, and is then left to the reviewer.
    let select_topic =
        |nodes: &NodeTotals, topic| if nodes.drains() { topic } else { Topic::Review };
    let counts = describe_node_counts(&shoots.other_nodes);
    if !counts.is_empty() {
        let topic = select_topic(&shoots.other_nodes, Topic::Effect);
        clauses.add(topic, [format!("the change {}", join_with_and(&counts))]);
    }
    if let Some((nodes, wordings)) = describe_draining(&shoots.draining) {
        clauses.add(select_topic(&nodes, Topic::Draining), [wordings]);
    }
}
