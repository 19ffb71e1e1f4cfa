//! Tracks each object's verdict independently of which findings are displayed.

use std::collections::HashMap;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::finding::{Finding, Severity, SubjectId};
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::FileId;

/// The verdict for an object, based on default severities and before any filtering or suppression.
#[derive(Clone, Debug)]
pub struct LintVerdict {
    /// The file that contains the object.
    pub file: FileId,
    /// The zero-based document index.
    pub document: usize,
    /// The object's path within a `List`, otherwise empty.
    pub path: FieldPath,
    /// Whether the API server would reject it.
    pub refused: bool,
    /// Whether it has any error or warning.
    pub doubtful: bool,
    /// The number of its findings that were filtered out.
    pub hidden: FilteredCounts,
    /// The indices of its remaining findings in the outcome.
    pub findings: Vec<usize>,
}

/// The number of findings that were filtered out.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FilteredCounts {
    /// Findings suppressed by a comment, an annotation or a baseline.
    pub silenced: usize,
    /// Findings from disabled rules or below the minimum severity.
    pub not_shown: usize,
}

impl FilteredCounts {
    fn record(&mut self, reason: FilterReason, count: usize) {
        match reason {
            FilterReason::Suppressed => self.silenced += count,
            FilterReason::NotSelected => self.not_shown += count,
        }
    }
}

/// The reason why a filter removes findings.
#[derive(Clone, Copy, Debug)]
pub(super) enum FilterReason {
    /// They are suppressed.
    Suppressed,
    /// Their rule or severity is not selected.
    NotSelected,
}

/// The verdicts for all objects.
#[derive(Clone, Debug, Default)]
pub struct LintVerdicts {
    /// The verdicts, in input order.
    pub of_objects: Vec<LintVerdict>,
    /// The totals, including findings that belong to no object.
    pub hidden: FilteredCounts,
}

impl LintVerdicts {
    /// The verdict for an object, which may come from a separate decoding of the same files.
    #[must_use]
    pub fn of(&self, item: &DecodedObject<'_>) -> Option<&LintVerdict> {
        let is_same = |verdict: &&LintVerdict| {
            (verdict.file, verdict.document, &verdict.path) == item.object_id()
        };
        self.of_objects.iter().find(is_same)
    }
}

/// Counts how many findings of each object the successive filters remove.
pub(super) struct FindingTracker {
    is_enabled: bool,
    verdicts: LintVerdicts,
    /// Object indices, by the subject that their findings point to.
    by_subject: HashMap<SubjectId, usize>,
    /// The only object in each document, to which syntax findings are attributed.
    by_document: HashMap<(FileId, usize), Option<usize>>,
    /// The findings left after the last filter: per object, and without an object.
    remaining: (Vec<usize>, usize),
}

impl FindingTracker {
    /// Starts tracking. Pass `None` to disable the tracker.
    pub(crate) fn new(items: Option<&[&DecodedObject<'_>]>, findings: &[Finding]) -> Self {
        let mut new = Self {
            is_enabled: items.is_some(),
            verdicts: LintVerdicts::default(),
            by_subject: HashMap::new(),
            by_document: HashMap::new(),
            remaining: (Vec::new(), 0),
        };
        for (index, item) in items.into_iter().flatten().enumerate() {
            let document = item.document.index;
            new.verdicts.of_objects.push(LintVerdict {
                file: item.file,
                document,
                path: item.object.prefix.clone(),
                refused: false,
                doubtful: false,
                hidden: FilteredCounts::default(),
                findings: Vec::new(),
            });
            new.by_subject.insert(item.subject_id(), index);
            new.by_document
                .entry((item.file, document))
                .and_modify(|object_index| *object_index = None)
                .or_insert(Some(index));
        }
        new.recount(findings);
        for finding in findings {
            let Some(index) = new.find_object(finding) else {
                continue;
            };
            let verdict = &mut new.verdicts.of_objects[index];
            let is_error = finding.severity == Severity::Error;
            verdict.refused |= is_error && finding.stage.is_some();
            verdict.doubtful |= finding.severity > Severity::Note;
        }
        new
    }

    fn find_object(&self, finding: &Finding) -> Option<usize> {
        if let Some(&index) = self.by_subject.get(&finding.subject_id()) {
            return Some(index);
        }
        let subject = &finding.subject;
        if subject.kind.is_some() || subject.name.is_some() {
            return None;
        }
        *self.by_document.get(&(finding.place.file, subject.document))?
    }

    fn count(&self, findings: &[Finding]) -> (Vec<usize>, usize) {
        let mut counts = vec![0; self.verdicts.of_objects.len()];
        let mut others = 0;
        for finding in findings {
            match self.find_object(finding) {
                Some(index) => counts[index] += 1,
                None => others += 1,
            }
        }
        (counts, others)
    }

    /// Records the findings that a filter removed.
    pub(crate) fn record_filter(&mut self, findings: &[Finding], reason: FilterReason) {
        if !self.is_enabled {
            return;
        }
        let left = self.count(findings);
        let (before, others) = &self.remaining;
        for ((verdict, before), left) in
            self.verdicts.of_objects.iter_mut().zip(before).zip(&left.0)
        {
            let removed = before.saturating_sub(*left);
            verdict.hidden.record(reason, removed);
            self.verdicts.hidden.record(reason, removed);
        }
        self.verdicts.hidden.record(reason, others.saturating_sub(left.1));
        self.remaining = left;
    }

    /// Recounts after an internal step, without recording anything as filtered out.
    pub(crate) fn recount(&mut self, findings: &[Finding]) {
        if self.is_enabled {
            self.remaining = self.count(findings);
        }
    }

    /// Links the remaining findings to their objects and returns the verdicts.
    pub(crate) fn finish(mut self, findings: &[Finding]) -> LintVerdicts {
        for (position, finding) in findings.iter().enumerate() {
            if let Some(index) = self.find_object(finding) {
                self.verdicts.of_objects[index].findings.push(position);
            }
        }
        self.verdicts
    }
}
