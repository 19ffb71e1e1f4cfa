//! Reports where the dry run of the API server has overruled cpcap.

use cpcap_analysis::source_map::SourceMap;
use cpcap_base::coverage::CoverageGap;
use cpcap_base::finding::{Finding, Label, Origin, Severity};
use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::Sources;
use cpcap_compare::plan::{DRY_RUN_ACCEPTED, DryRunOutcome, DryRunResult, is_refutable};
use cpcap_compare::verdict::GapSubject;
use cpcap_compare::verdict::{Assessment, Category};

use super::UnreadFile;
use super::neighbors::NeighborChange;

/// Whether the API server has accepted the object that a lint error is about.
pub(super) fn refutes(result: &DryRunResult, error: &Finding) -> bool {
    // The errors of a binding involve its Shoots, whose changes its dry run does not see.
    let is_binding = ObjectKind::from_name(result.subject.kind()).is_none();
    result.outcome == DryRunOutcome::Accepted
        && !is_binding
        && error.subject == result.subject
        && is_refutable(error)
}

pub(super) fn add_overruled(result: &mut DryRunResult, error: Finding) {
    let is_known = |known: &Finding| known.rule == error.rule && known.field == error.field;
    if !result.overruled.iter().any(is_known) {
        result.overruled.push(error);
    }
}

/// Names the changed bindings and ConfigMaps that a dry run misses, because no landscape has them.
pub fn add_unsent_files(assessment: &mut Assessment<'_>, files: &[UnreadFile]) {
    for file in files.iter().filter(|file| file.is_validated_by_gardener()) {
        assessment.summary.record_gap(CoverageGap::NoDryRun, GapSubject::File(file.name.clone()));
    }
}

/// Counts the changed objects that neither the comparison nor `neighbors` has.
pub(super) fn count_other_objects(results: &[DryRunResult], neighbors: &[NeighborChange]) -> usize {
    results
        .iter()
        .filter(|result| ObjectKind::from_name(result.subject.kind()).is_none())
        .filter(|result| !neighbors.iter().any(|edit| edit.finding.subject == result.subject))
        .count()
}

/// Passes on the warnings of the API server. They change no verdict, because it repeats them for
/// every update of an object.
pub(super) fn add_server_warnings(
    assessment: &mut Assessment<'_>,
    result: &DryRunResult,
    sources: &Sources,
) {
    for warning in &result.warnings {
        let message = format!("the API server accepted the dry run, but warns: {warning}");
        let mut note = build_note(result, message);
        SourceMap::new(sources).relocate(&mut note);
        assessment.add_findings(Category::Advice, [note]);
    }
}

fn build_note(result: &DryRunResult, message: String) -> Finding {
    let place = result.place;
    Finding {
        subject: result.subject.clone(),
        ..Finding::without_rule(DRY_RUN_ACCEPTED, Severity::Note, Origin::Change, place, message)
    }
}

/// Reports that the server accepts what cpcap expected it to reject. The verdict is not green then,
/// because cpcap's model of the object is wrong.
pub(super) fn add_disagreement(
    assessment: &mut Assessment<'_>,
    result: &DryRunResult,
    sources: &Sources,
) {
    let describe = |error: &Finding| Label {
        place: error.place,
        text: format!("{}{} ({})", error.relative_prefix(), error.message, error.rule),
    };
    let message = match result.overruled.len() {
        0 => return,
        1 => "the API server accepted the dry run, which overrules this error of cpcap",
        _ => "the API server accepted the dry run, which overrules these errors of cpcap",
    };
    let mut note = Finding {
        related: result.overruled.iter().map(describe).collect(),
        ..build_note(result, message.to_owned())
    };
    SourceMap::new(sources).relocate(&mut note);
    assessment.summary.record_gap(CoverageGap::OverruledError, GapSubject::from(&*result.subject));
    if result.lacks_forecast {
        note.help = Some(
            "the forecast for this Shoot rests on the same error, so its risks are unknown"
                .to_owned(),
        );
    }
    assessment.add_findings(Category::Advice, [note]);
}
