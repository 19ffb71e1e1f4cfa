//! The clauses of the first line that say what was not checked.

use std::collections::{BTreeSet, HashSet};

use cpcap_base::coverage::CoverageGap;
use cpcap_base::model::object::ObjectKind;
use cpcap_compare::verdict::{GapSubject, RecordedGap, ShootEdit, Statement, Summary};

use super::CheckOutcome;
use super::clause::{Clause, Clauses, Topic};
use super::profile_edits::describe_removal;
use super::routine_clauses::{
    describe_missing_shoots, describe_profile_edits, describe_shoot_edits,
};
use super::shoot_edits::{describe_neighbors, describe_reviews};
use super::wording::Wordings;
use crate::views::diff::{list_gap_wordings, name_owners};

/// Adds one clause for each kind of gap, and for each edit to review.
pub(super) fn add_gaps(outcome: CheckOutcome<'_>, statement: Statement, clauses: &mut Clauses) {
    let summary = outcome.summary;
    let shoots = &summary.shoots;
    if !statement.is_finding() {
        clauses.add(Topic::Review, describe_neighbors(&shoots.neighbors));
        clauses.add(Topic::Review, describe_reviews(&shoots.for_review, &shoots.draining));
    }
    let mut gaps = select_gaps(summary);
    gaps.retain(|gap| gap.kind.is_finding() == statement.is_finding());
    for gaps in gaps.chunk_by(|first, second| first.kind == second.kind) {
        let edit = name_unchecked_edit(outcome, gaps);
        let names_edit = edit.is_some();
        let mut wordings = edit.unwrap_or_default();
        if let Some(text) = name_landscape_gap(summary, gaps[0].kind) {
            wordings = wordings.or(text);
        } else {
            wordings = wordings.or_any(word_gaps(summary, gaps));
        }
        let topic = select_topic(gaps[0].kind);
        clauses.insert(Clause { reach: topic.reach(), topic, wordings, names_edit });
    }
}

/// The path of a field does not show which object has it. `gaps` are of one kind.
fn word_gaps(summary: &Summary, gaps: &[&RecordedGap]) -> Wordings {
    let wordings = Wordings::from(list_gap_wordings(gaps));
    let subjects: HashSet<_> = gaps.iter().map(|gap| &gap.subject).collect();
    let fields = summary.unanalyzed_fields.iter().filter(|(field, _)| subjects.contains(field));
    let owners: BTreeSet<_> = fields.map(|(_, owner)| owner.clone()).collect();
    if owners.is_empty() {
        return wordings;
    }
    wordings.map(|text| format!("in {}, {text}", name_owners(&owners)))
}

fn select_topic(kind: CoverageGap) -> Topic {
    match kind {
        CoverageGap::ChangedPolicy => Topic::Policy,
        // What the lost fields do to the nodes matters more.
        CoverageGap::PartlyRemoved => Topic::Drift,
        _ if kind.is_finding() => Topic::Deployment,
        CoverageGap::UnrenderedEdit
        | CoverageGap::PartlyRenderedEdit
        | CoverageGap::UnreadFile
        | CoverageGap::UnreadDocument
        | CoverageGap::UntracedEdit => Topic::UnseenEdit,
        _ => Topic::Gap,
    }
}

/// Leaves out the gaps that another clause states.
fn select_gaps(summary: &Summary) -> Vec<&RecordedGap> {
    let mut reviewed: HashSet<_> =
        summary.shoots.neighbors.iter().map(|neighbor| neighbor.gap.clone()).collect();
    for edit in summary.shoots.for_review.iter().flat_map(|shoot| &shoot.edits) {
        if let ShootEdit::Field { path, .. } = edit {
            reviewed.insert(GapSubject::Field(path.to_string()));
        }
    }
    let unused = summary.gaps().iter().filter(|gap| gap.kind == CoverageGap::NoShoots);
    let without_shoots: HashSet<_> = unused.map(|gap| &gap.subject).collect();
    let is_stated = |gap: &RecordedGap| match gap.kind {
        CoverageGap::PartialFleet => without_shoots.contains(&gap.subject),
        CoverageGap::UnanalyzedField => reviewed.contains(&gap.subject),
        _ => false,
    };
    summary.gaps().iter().filter(|gap| !is_stated(gap)).collect()
}

/// Words a gap together with the edit that it leaves unchecked. `gaps` are of one kind.
fn name_unchecked_edit(outcome: CheckOutcome<'_>, gaps: &[&RecordedGap]) -> Option<Wordings> {
    let summary = outcome.summary;
    let profile_edit = || describe_profile_edits(outcome).into_iter().next();
    let shoot_edit = || {
        let subjects: HashSet<_> = gaps.iter().map(|gap| &gap.subject).collect();
        let mut shoots = summary.shoots.routine.clone();
        shoots.retain(|shoot| {
            let kind = ObjectKind::Shoot.as_str().to_owned();
            subjects.contains(&GapSubject::Object(kind, Some(shoot.id.name.clone())))
        });
        describe_shoot_edits(summary, &shoots).into_iter().next()
    };
    let (gap, edit) = match gaps[0].kind {
        CoverageGap::MissingProfile => ("the profile was not given", shoot_edit()),
        CoverageGap::Placeholder => ("placeholders were not checked", shoot_edit()),
        CoverageGap::NoShoots if summary.lacks_shoots => {
            let risk = || outcome.failures.most_important_potential();
            let edit = describe_removal(&summary.profiles)
                .or_else(|| {
                    let cause = Wordings::from(risk()?.1.cause.clone());
                    Some(cause.or_any(profile_edit().unwrap_or_default()))
                })
                .or_else(profile_edit);
            return name_missing_shoots(summary, edit);
        }
        CoverageGap::PartialFleet if summary.lacks_shoots => {
            return name_missing_shoots(summary, profile_edit());
        }
        CoverageGap::PartialFleet => ("not all Shoots were checked", profile_edit()),
        _ => return None,
    };
    Some(edit?.map(|edit| format!("{gap}; {edit}")))
}

fn name_missing_shoots(summary: &Summary, edit: Option<Wordings>) -> Option<Wordings> {
    let gap = describe_missing_shoots(summary);
    Some(edit?.map(|edit| format!("{gap}; {edit}")))
}

/// Landscapes often share the name of a profile, so that name does not say where Shoots are missing.
fn name_landscape_gap(summary: &Summary, kind: CoverageGap) -> Option<String> {
    let is_about_shoots = matches!(kind, CoverageGap::NoShoots | CoverageGap::PartialFleet);
    (is_about_shoots && !summary.landscapes_without_shoots.is_empty())
        .then(|| describe_missing_shoots(summary))
}
