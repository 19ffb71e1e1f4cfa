//! The first line of a check that passes: its most important clause, and a count of the others.

use cpcap_analysis::messages::pluralize;
use cpcap_base::coverage::CoverageGap;
use cpcap_base::diagnostic::DiagnosticKind;
use cpcap_compare::verdict::{Category, EditKey};
use cpcap_linter::rules::find_diagnostic_kind;

use super::CheckOutcome;
use super::clause::{Clause, ClauseKind, Lead, Reach, Topic};
use super::finding_clauses::list_clauses;
use super::routine_clauses::{add_routine_edits, describe_routine_edits};
use crate::views::diff::{ReportEntry, ReportStatus, describe_gaps};

/// Continues `Passed`, `Accepted` or `Risky`.
pub(super) fn describe_pass(outcome: CheckOutcome<'_>, lead: Lead) -> String {
    let mut clauses = list_clauses(outcome);
    if outcome.status() == ReportStatus::Passed {
        add_routine_edits(outcome, &mut clauses);
    }
    let Some((first, others)) = clauses.split_first() else {
        return String::new();
    };
    first.wordings.select(
        first.topic.link(lead),
        &count_others(outcome, first, others),
        outcome.room(),
    )
}

/// Continues `Unknown` with the most important thing that was not checked.
pub(super) fn describe_gap(outcome: CheckOutcome<'_>) -> String {
    let gaps = describe_gaps(outcome.summary, |gap| gap.kind != CoverageGap::UnanalyzedField);
    let Some((first, others)) = gaps.split_first() else {
        return ": part of the input could not be read".to_owned();
    };
    match others.len() {
        0 => format!(": {first}"),
        count => format!(": {first} ({} not checked)", pluralize(count, "more thing")),
    }
}

/// Returns the endings of the line, the most informative first.
fn count_others(outcome: CheckOutcome<'_>, first: &Clause, others: &[Clause]) -> Vec<String> {
    let count = |kind| {
        let listed = others.iter().filter(|clause| clause.topic != Topic::AllClear);
        listed.filter(|clause| clause.topic.kind() == kind).count()
    };
    let warnings = list_warning_kinds(outcome.entries);
    let mistakes = warnings.iter().filter(|kind| matches!(kind, Some(DiagnosticKind::Mistake(_))));
    let mistakes = mistakes.count();
    let warnings = warnings.len();
    let is_mistake = |clause: &Clause| clause.topic == Topic::Mistake;
    // An expected rollout must not make the mistakes behind it look routine.
    let counts_mistakes = first.reach == Reach::RunningShoots && others.iter().any(is_mistake);
    let counts = match first.topic.kind() {
        ClauseKind::Finding if counts_mistakes => {
            vec![
                (mistakes.max(1), "likely mistake", ""),
                (count(ClauseKind::Finding) - 1 + warnings - mistakes, "more finding", ""),
                (count(ClauseKind::Gap), "thing", " not checked"),
            ]
        }
        ClauseKind::Finding => {
            // The clause about a mistake replaces one of the warnings.
            let has_mistake = others.iter().chain([first]).any(is_mistake);
            let findings = count(ClauseKind::Finding) + warnings.saturating_sub(has_mistake.into());
            vec![(findings, "more finding", ""), (count(ClauseKind::Gap), "thing", " not checked")]
        }
        ClauseKind::Gap => {
            let edits = if first.names_edit { describe_routine_edits(outcome).len() } else { 0 };
            vec![
                (edits.saturating_sub(1), "more edit", ""),
                (count(ClauseKind::Gap), "more thing", " not checked"),
                (warnings, "new warning", ""),
            ]
        }
        ClauseKind::Routine => {
            vec![(count(ClauseKind::Routine), "more edit", ""), (warnings, "new warning", "")]
        }
    };
    let total: usize = counts.iter().map(|(count, ..)| count).sum();
    let (leading, noun, _) = counts[0];
    let full = counts.into_iter().filter(|(count, ..)| *count > 0);
    let full = full.map(|(count, noun, suffix)| pluralize(count, noun) + suffix).collect();
    let brief = Vec::from_iter((total > 0).then(|| format!("{total} more")));
    let scope =
        if outcome.status() == ReportStatus::Passed { outcome.only_landscape } else { None };
    let format = |mut parts: Vec<String>| {
        parts.extend(scope.map(|name| format!("only {name} was checked")));
        if parts.is_empty() { String::new() } else { format!(" ({})", parts.join(", ")) }
    };
    let mut endings = vec![format(full)];
    if counts_mistakes && total > leading {
        endings.push(format(vec![pluralize(leading, noun), format!("{} more", total - leading)]));
    }
    endings.push(format(brief));
    endings
}

/// Returns the kind of each warning, if it has a rule. A hazard is left to its own clause.
fn list_warning_kinds(entries: &[ReportEntry]) -> Vec<Option<DiagnosticKind>> {
    entries
        .iter()
        .filter(|entry| entry.section == Category::Warning)
        .map(|entry| entry.edits.first().and_then(EditKey::rule).map(find_diagnostic_kind))
        .filter(|kind| *kind != Some(DiagnosticKind::Hazard))
        .collect()
}
