//! Presents the effects of an edit by `add` or `retire` as a `diff` report.

use std::collections::BTreeSet;

use crate::analysis::impact::ImpactKind;
use crate::base::finding::Finding;
use crate::base::source::Sources;
use crate::ops::diff::{ChangeVerdict, Diff};
use crate::output::views::diff::{DiffFindings, DiffOutcome, DiffView};

/// Owns the lists that a [`DiffView`] borrows.
#[derive(Debug)]
pub struct EditEffects<'a> {
    diff: &'a Diff<'a>,
    sources: &'a Sources,
    findings: [Vec<&'a Finding>; 4],
    denied: BTreeSet<ImpactKind>,
}

impl<'a> EditEffects<'a> {
    #[must_use]
    pub fn new(diff: &'a Diff<'a>, sources: &'a Sources) -> Self {
        Self {
            diff,
            sources,
            findings: [
                &diff.unreadable,
                &diff.refused,
                &diff.unchecked,
                &diff.notes,
            ]
            .map(|findings| findings.iter().collect()),
            denied: BTreeSet::new(),
        }
    }

    pub(crate) fn view(&'a self) -> DiffView<'a> {
        let [unreadable, refused, unchecked, notes] = &self.findings;
        let verdict = self.diff.verdict();
        DiffView {
            objects: &self.diff.objects,
            findings: DiffFindings {
                unreadable,
                refused,
                unchecked,
                open: &self.diff.open,
                notes,
            },
            denied: &self.denied,
            verdict,
            end: if verdict == ChangeVerdict::Refused {
                DiffOutcome::Denied
            } else {
                DiffOutcome::Fine
            },
            sources: self.sources,
        }
    }
}
