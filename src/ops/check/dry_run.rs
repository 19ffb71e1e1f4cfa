//! Drops the lint errors that a dry run has refuted, and says where the server has overruled cpcap.

use super::neighbors::NeighborChange;
use super::{LintComparison, UnreadFile};
use crate::analysis::source_map::SourceMap;
use crate::base::coverage::CoverageGap;
use crate::base::finding::{Finding, Label, Origin, Severity};
use crate::base::model::object::ObjectKind;
use crate::base::source::Sources;
use crate::ops::assessment::{Assessment, Category};
use crate::ops::diff::{DRY_RUN_ACCEPTED, DryRunOutcome, DryRunResult, is_refutable};

impl LintComparison {
    /// Moves the errors of each accepted object to its result.
    pub(super) fn overrule(&mut self, results: &mut [DryRunResult]) {
        for result in results {
            // The errors of a binding involve its Shoots, whose changes its dry run does not see.
            let is_binding = ObjectKind::from_name(result.subject.kind()).is_none();
            if result.outcome != DryRunOutcome::Accepted || is_binding {
                continue;
            }
            let subject = &result.subject;
            let overruled = &mut result.overruled;
            let is_refuted = |error: &mut Finding| error.subject == *subject && is_refutable(error);
            for errors in [&mut self.errors, &mut self.blockers, &mut self.existing] {
                for error in errors.extract_if(.., is_refuted) {
                    let is_known =
                        |known: &Finding| (known.rule, &known.field) == (error.rule, &error.field);
                    if !overruled.iter().any(is_known) {
                        overruled.push(error);
                    }
                }
            }
        }
    }
}

impl Assessment<'_> {
    /// Names the changed bindings and ConfigMaps that a dry run misses, because no landscape has them.
    pub(crate) fn add_unsent_files(&mut self, files: &[UnreadFile]) {
        for file in files {
            self.summary.record_gap(CoverageGap::NoDryRun, file.name.clone());
        }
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
    let name = format!("{} {}", result.subject.kind(), result.subject.qualified());
    assessment.summary.record_gap(CoverageGap::OverruledError, name);
    if result.lacks_forecast {
        note.help = Some(
            "the forecast for this Shoot rests on the same error, so its risks are unknown"
                .to_owned(),
        );
    }
    assessment.add_findings(Category::Advice, [note]);
}
