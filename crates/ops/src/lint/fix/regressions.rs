//! Indexes the findings that a set of fixes introduced, to find the fixes responsible.

use std::collections::{HashMap, HashSet};

use cpcap_base::finding::Finding;
use cpcap_base::model::path::PathStep;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::{FileId, Span};

#[derive(Default)]
pub(super) struct RegressionIndex<'a> {
    /// Sorted by start. Each end is extended to the largest end so far.
    spans: HashMap<FileId, Vec<Span>>,
    /// The field of each finding and all its ancestors, by file and document.
    fields: HashSet<(FileId, usize, &'a [PathStep])>,
}

impl<'a> RegressionIndex<'a> {
    pub(crate) fn new(findings: &[&'a Finding]) -> Self {
        let mut findings = findings.to_vec();
        findings.stable_sort_by_key(|finding| finding.place.span);
        let mut index = Self::default();
        for finding in findings {
            let file = finding.place.file;
            let span = finding.place.span;
            let steps = finding.field.steps();
            let spans = index.spans.entry(file).or_default();
            let end = spans.last().map_or(span.end, |last| last.end.max(span.end));
            spans.push(Span { end, ..span });
            index.fields.extend(
                (0..=steps.len()).map(|depth| (file, finding.subject.document, &steps[..depth])),
            );
        }
        index
    }

    /// Whether a new finding overlaps a range or is adjacent to it.
    pub(crate) fn touches(&self, file: FileId, (start, end): (u32, u32)) -> bool {
        let spans = self.spans.get(&file).map_or(&[][..], Vec::as_slice);
        spans[..spans.partition_point(|span| span.start <= end)]
            .last()
            .is_some_and(|span| start <= span.end)
    }

    /// Whether there is a new finding at or below the field of `fixed`.
    pub(crate) fn is_below(&self, fixed: &Finding) -> bool {
        self.fields.contains(&(fixed.place.file, fixed.subject.document, fixed.field.steps()))
    }
}
