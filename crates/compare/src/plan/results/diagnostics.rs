//! The findings of a comparison that are not rejections, with what each means for the verdict.

use cpcap_base::coverage::{CoverageGap, GapCode};
use cpcap_base::diagnostic::{DiagnosticKind, SideEffect};
use cpcap_base::finding::Finding;

#[derive(Clone, Debug)]
pub struct Diagnostic {
    pub finding: Finding,
    pub kind: DiagnosticKind,
}

impl Diagnostic {
    pub(crate) fn gap(gap: CoverageGap, finding: Finding) -> Self {
        Self { finding, kind: DiagnosticKind::Gap(gap) }
    }

    pub(crate) fn remark(finding: Finding) -> Self {
        Self { finding, kind: DiagnosticKind::Remark }
    }

    pub(crate) fn with_code(code: GapCode, finding: Finding) -> Self {
        Self { finding, kind: code.gap.map_or(DiagnosticKind::Remark, DiagnosticKind::Gap) }
    }

    pub(crate) fn is_gap(&self, gap: CoverageGap) -> bool {
        self.kind == DiagnosticKind::Gap(gap)
    }
}

#[derive(Debug, Default)]
pub struct Diagnostics {
    /// Those that leave the result unknown.
    pub unknown: Vec<Diagnostic>,
    pub notes: Vec<Diagnostic>,
}

impl Diagnostics {
    pub(crate) fn is_empty(&self) -> bool {
        self.unknown.is_empty() && self.notes.is_empty()
    }

    pub(crate) fn append(&mut self, other: Self) {
        self.unknown.extend(other.unknown);
        self.notes.extend(other.notes);
    }

    pub fn list_notes(&self, gap: CoverageGap) -> impl Iterator<Item = &Finding> {
        self.notes.iter().filter(move |note| note.is_gap(gap)).map(|note| &note.finding)
    }

    /// Returns the most certain one, with the name of its object.
    pub(crate) fn find_side_effect(&self) -> Option<(SideEffect, String)> {
        self.notes
            .iter()
            .filter_map(|note| match note.kind {
                DiagnosticKind::SideEffect(effect) => {
                    Some((effect, note.finding.subject.kind_and_name()))
                }
                _ => None,
            })
            .min()
    }
}
