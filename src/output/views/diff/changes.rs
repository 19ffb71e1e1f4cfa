//! Presents the effects of an edit by `add`, `retire` or `migrate` as a `diff` report.

use std::fmt;

use super::DiffReport;
use super::released::copy_objects;
use crate::base::source::Sources;
use crate::compare::plan::{Comparison, Diff};
use crate::compare::verdict::{Assessment, ExitPolicy, LandscapePolicy};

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
        Self { diff, assessment: None, sources }
    }

    pub(crate) fn from_assessment(assessment: &'a Assessment<'a>, sources: &'a Sources) -> Self {
        Self { assessment: Some(assessment), ..Self::new(&assessment.comparison.diff, sources) }
    }

    pub(crate) fn json(&self) -> DiffReport<'a> {
        if let Some(assessment) = self.assessment {
            return DiffReport::new(assessment, self.sources);
        }
        self.with_assessment(|assessment| {
            DiffReport::from_diff(self.diff, assessment, self.sources)
        })
    }

    fn with_assessment<T>(&self, render: impl FnOnce(&Assessment<'_>) -> T) -> T {
        if let Some(assessment) = self.assessment {
            return render(assessment);
        }
        let diff = self.diff;
        let comparison = Comparison::from_released(Diff {
            objects: copy_objects(&diff.objects),
            has_objects: true,
            unreadable: diff.unreadable.clone(),
            refused: diff.refused.clone(),
            unchecked: diff.unchecked.clone(),
            open: diff.open.clone(),
            notes: diff.notes.clone(),
        });
        let policy = LandscapePolicy::strict();
        render(&Assessment::new(&comparison, self.sources, policy, ExitPolicy::Edit))
    }
}

impl fmt::Debug for EditEffects<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.diff.fmt(out)
    }
}
