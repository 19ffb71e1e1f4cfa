//! The clauses of the first line for each statement about a change that does not fail.

use cpcap_analysis::messages::{join_with_and, pluralize};
use cpcap_base::limit::Limit;
use cpcap_compare::impact::{ReleaseEffect, ReleaseEffectKind};
use cpcap_compare::plan::{NodeTotals, SideEffect};
use cpcap_compare::verdict::{Category, LikelyMistake, ReleaseScope, Statement, Summary};
use cpcap_gardener::flavor_map::losses::Loss;

use super::CheckOutcome;
use super::clause::{ClauseKind, Clauses, Reach, Topic};
use super::failure_line::describe_consequence;
use super::gap_clauses::add_gaps;
use super::profile_edits::{describe_moves, list_type_wordings};
use super::shoot_edits::describe_draining;
use super::wording::Wordings;
use crate::views::diff::{
    describe_harm, describe_node_counts, describe_release, describe_totals, describe_updates,
    list_release_effects, list_shoot_names, name_owners, shorten_path,
};

/// A longer summary quotes a long value, and is cut short.
const MAX_MISTAKE_CHARS: usize = 170;

/// Words each statement about the change.
pub(super) fn list_clauses(outcome: CheckOutcome<'_>) -> Clauses {
    let summary = outcome.summary;
    let statements = summary.list_statements();
    let mut clauses = Clauses::default();
    for statement in &statements {
        add_statement(outcome, *statement, &mut clauses);
    }
    let first = clauses.split_first().map(|(first, _)| first.topic.kind());
    if statements.first().is_some_and(|statement| statement.is_finding())
        && first != Some(ClauseKind::Finding)
    {
        clauses.add(Topic::Effect, ["the change affects running Shoots".to_owned()]);
    }
    clauses
}

fn add_statement(outcome: CheckOutcome<'_>, statement: Statement, clauses: &mut Clauses) {
    let summary = outcome.summary;
    match statement {
        Statement::Hazards => {
            for (harm, shoots) in &summary.hazards.0 {
                let wordings =
                    [3, 1].map(|limit| describe_harm(harm, shoots, limit, Limit::AtMost(limit)));
                clauses.add(Topic::Hazard, [wordings.to_vec()]);
            }
        }
        Statement::RemovedShoots => {
            let removed = &summary.shoots.removed;
            let names = [list_shoot_names(removed), pluralize(removed.len(), "Shoot")];
            let wordings = names.map(|names| format!("the change removes {names}"));
            clauses.add(Topic::RemovedShoot, [wordings.to_vec()]);
        }
        Statement::Blocker => {
            let first = outcome.entries.iter().find(|entry| entry.section == Category::Blocker);
            let place = first
                .and_then(|entry| entry.location.as_ref())
                .map(|location| format!(" at {}", shorten_path(&location.to_string())));
            clauses.add(
                Topic::Blocker,
                [format!(
                    "the change cannot be deployed until an existing error{} is fixed",
                    place.unwrap_or_default()
                )],
            );
        }
        Statement::Risks => add_risks(outcome, clauses),
        Statement::Moves => clauses.add(Topic::Move, describe_moves(summary)),
        Statement::Mistakes => {
            let mistake = select_mistake(summary);
            clauses.add(Topic::Mistake, mistake.map(|first| describe_mistake(first, summary)));
        }
        Statement::Releases => {
            for (effect, scope) in list_release_effects(&summary.timeline) {
                let is_total = effect.loss().is_some_and(Loss::is_total);
                let topic = if is_total { Topic::LastImage } else { Topic::Release };
                let reach = Reach::of_shoots(scope.shoots.len());
                clauses.add_with_reach(reach, topic, word_release(effect, scope));
            }
        }
        Statement::Deployment | Statement::Gaps => add_gaps(outcome, statement, clauses),
        Statement::Nodes => {
            let effects = describe_totals(&summary.nodes).into_iter();
            clauses.add(Topic::Effect, effects.map(|effect| format!("the change {effect}")));
            add_node_counts(summary, statement, clauses);
        }
        Statement::UnknownNodes => add_node_counts(summary, statement, clauses),
        Statement::Events if summary.timeline.has_disturbing_update() => {
            clauses.add(Topic::Maintenance, describe_updates(&summary.timeline));
        }
        // The other events are stated with their causes.
        Statement::Events => {}
        Statement::SideEffect => {
            if let Some((effect, object)) = &summary.side_effect {
                let reach = match effect {
                    SideEffect::ImplicitUpdate | SideEffect::VersionDrift => Reach::RunningShoots,
                    SideEffect::RejectedOnReapply | SideEffect::LikelyDrift => Reach::Manifests,
                };
                let wordings = describe_side_effect(*effect, object).into();
                clauses.add_with_reach(reach, Topic::Drift, wordings);
            }
        }
    }
}

fn add_risks(outcome: CheckOutcome<'_>, clauses: &mut Clauses) {
    let accepted = outcome.failures.most_important_accepted();
    let open = outcome.failures.most_important_open();
    for (topic, risk) in [(Topic::AcceptedRisk, accepted), (Topic::Effect, open)] {
        if let Some((kind, scope)) = risk {
            let wordings = describe_consequence(kind, scope, outcome);
            clauses.add_with_reach(Reach::of_shoots(scope.shoots.len()), topic, wordings);
        }
    }
    if open.is_none()
        && let count @ 1.. = outcome.summary.shoots_at_risk
    {
        clauses
            .add(Topic::Effect, [format!("the change puts {} at risk", pluralize(count, "Shoot"))]);
    }
}

fn describe_side_effect(effect: SideEffect, object: &str) -> String {
    match effect {
        SideEffect::ImplicitUpdate => {
            format!("the change updates {object} outside its maintenance window")
        }
        SideEffect::RejectedOnReapply => {
            format!("{object} can be applied once, but a second apply would fail")
        }
        SideEffect::VersionDrift => {
            format!("the change would overwrite the version that {object} is running")
        }
        SideEffect::LikelyDrift => {
            format!("maintenance has probably updated {object}, so its manifest is out of date")
        }
    }
}

fn select_mistake(summary: &Summary) -> Option<&LikelyMistake> {
    // Naming the machine types that get another flavor says more than a warning that follows from it.
    let names_selection = !summary.profiles.moves.is_empty()
        || summary.timeline.releases.0.keys().any(ReleaseEffect::changes_selection);
    let mistakes = summary.mistakes.iter();
    let mistakes = mistakes.filter(|mistake| !(names_selection && mistake.follows_from_selection));
    mistakes.min_by_key(|mistake| mistake.kind)
}

fn describe_mistake(mistake: &LikelyMistake, change: &Summary) -> Wordings {
    let summary = &mistake.summary;
    let alike = change.mistakes.iter().filter(|other| other.summary == *summary);
    let owners = name_owners(&alike.map(|other| other.owner.clone()).collect());
    let wordings = Wordings::from(summary.clone()).with_optional_prefix(&format!("in {owners}, "));
    if summary.chars().count() <= MAX_MISTAKE_CHARS {
        return wordings;
    }
    let beginning: String = summary.chars().take(MAX_MISTAKE_CHARS / 2).collect();
    wordings.with_fallbacks(vec![format!("{}…", beginning.trim_end())])
}

fn word_release(effect: &ReleaseEffect, scope: &ReleaseScope) -> Wordings {
    let clause = describe_release(effect, scope);
    if let ReleaseEffectKind::LostProperty(property) = &effect.kind {
        return Wordings::from(format!("{clause}, so {}", property.describe_consequence()))
            .or(clause);
    }
    let mut wordings = Wordings::from(clause);
    let shoots = pluralize(scope.shoots.len(), "Shoot");
    if !scope.shoots.is_empty() && !effect.lacks_flavor() {
        let names: Vec<_> = scope.shoots.keys().map(|(_, name)| name.clone()).collect();
        return wordings
            .or(effect.describe(&list_shoot_names(&names)))
            .or(effect.describe(&shoots));
    }
    let types = list_type_wordings(&scope.machine_types);
    if !scope.shoots.is_empty() {
        for types in &types {
            wordings =
                wordings.or(format!("{}, so {shoots} cannot update to it", effect.describe(types)));
        }
    }
    types.iter().fold(wordings, |wordings, types| wordings.or(effect.describe(types)))
}

/// Whether nodes are drained at all may be unknown, and is then left to the reviewer.
fn add_node_counts(summary: &Summary, statement: Statement, clauses: &mut Clauses) {
    let shoots = &summary.shoots;
    let select_topic = |topic| if statement.is_finding() { topic } else { Topic::Review };
    let is_stated = |nodes: &NodeTotals| nodes.drains() == statement.is_finding();
    let counts = describe_node_counts(&shoots.other_nodes);
    if !counts.is_empty() && is_stated(&shoots.other_nodes) {
        let clause = format!("the change {}", join_with_and(&counts));
        clauses.add(select_topic(Topic::Effect), [clause]);
    }
    let draining = describe_draining(&shoots.draining).filter(|(nodes, _)| is_stated(nodes));
    clauses.add(select_topic(Topic::Draining), draining.map(|(_, wordings)| wordings));
}
