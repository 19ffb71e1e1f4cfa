//! Presents the effects of an edit by `add` or `retire` as a `diff` report.

use std::collections::BTreeSet;

use crate::analysis::impact::Kind;
use crate::base::finding::Finding;
use crate::base::source::Sources;
use crate::ops::diff::{Diff, Verdict};
use crate::output::views::diff::{End, Findings, View};

/// Owns the lists that a [`View`] borrows.
#[derive(Debug)]
pub struct Changes<'a> {
    diff: &'a Diff<'a>,
    sources: &'a Sources,
    findings: [Vec<&'a Finding>; 4],
    denied: BTreeSet<Kind>,
}

impl<'a> Changes<'a> {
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

    pub(crate) fn view(&'a self) -> View<'a> {
        let [unreadable, refused, unchecked, notes] = &self.findings;
        let verdict = self.diff.verdict();
        View {
            objects: &self.diff.objects,
            findings: Findings {
                unreadable,
                refused,
                unchecked,
                open: &self.diff.open,
                notes,
            },
            denied: &self.denied,
            verdict,
            end: if verdict == Verdict::Refused {
                End::Denied
            } else {
                End::Fine
            },
            sources: self.sources,
        }
    }
}
