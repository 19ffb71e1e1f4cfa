//! Presents the effects of an edit by `add`, `retire` or `migrate` as a `diff` report.

use std::collections::BTreeSet;
use std::fmt;

use super::released::with_assessment;
use super::{ChangeReport, DiffFindings, DiffOutcome, DiffReport, DiffView};
use crate::base::source::Sources;
use crate::ops::assessment::Assessment;
use crate::ops::diff::Diff;

/// The effects of an edit on the Shoots in the input.
pub struct EditEffects<'a> {
    diff: &'a Diff<'a>,
    /// `None` if a caller of the library has only the `diff`.
    assessment: Option<&'a Assessment<'a>>,
    sources: &'a Sources,
}

impl<'a> EditEffects<'a> {
    #[must_use]
    pub fn new(diff: &'a Diff<'a>, sources: &'a Sources) -> Self {
        Self {
            diff,
            assessment: None,
            sources,
        }
    }

    pub(crate) fn assessed(assessment: &'a Assessment<'a>, sources: &'a Sources) -> Self {
        Self {
            assessment: Some(assessment),
            ..Self::new(&assessment.comparison.diff, sources)
        }
    }

    pub(crate) fn report(&self) -> ChangeReport {
        self.with(|assessment| ChangeReport {
            // The editing commands state their coverage themselves.
            coverage: Vec::new(),
            ..ChangeReport::from_assessment(assessment, self.sources, false)
        })
    }

    pub(crate) fn json(&self) -> DiffReport<'a> {
        self.with(|assessment| DiffReport::from_diff(self.diff, assessment, self.sources))
    }

    fn with<T>(&self, render: impl FnOnce(&Assessment<'_>) -> T) -> T {
        if let Some(assessment) = self.assessment {
            return render(assessment);
        }
        let diff = self.diff;
        let [unreadable, rejected, unchecked, notes] = &[
            &diff.unreadable,
            &diff.refused,
            &diff.unchecked,
            &diff.notes,
        ]
        .map(|findings| findings.iter().collect::<Vec<_>>());
        let view = DiffView {
            objects: &diff.objects,
            findings: DiffFindings {
                unreadable,
                refused: rejected,
                unchecked,
                open: &diff.open,
                notes,
            },
            denied: &BTreeSet::new(),
            verdict: diff.verdict(),
            end: DiffOutcome::Fine,
            sources: self.sources,
        };
        with_assessment(view, render)
    }
}

impl fmt::Debug for EditEffects<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.diff.fmt(out)
    }
}
