//! What the first line of `check` or `diff` is made from.

use cpcap_compare::verdict::{Failures, Summary};

use super::wording::Room;
use crate::views::diff::{ReportEntry, ReportStatus};

/// The result of a check in one or more landscapes.
#[derive(Clone, Copy)]
pub(crate) struct CheckOutcome<'a> {
    pub summary: &'a Summary,
    pub failures: &'a Failures,
    /// The merged entries of its report.
    pub entries: &'a [ReportEntry],
    /// Whether a changed file has a Gardener object, or is an input of one.
    pub touches_objects: bool,
    /// Whether a changed file counts as unrelated only because the settings allow templates.
    pub ignores_templates: bool,
    /// Whether the command has already said what it does to the profiles.
    pub has_described_edit: bool,
    /// The selected landscape, if a changed file is no input of it.
    pub only_landscape: Option<&'a str>,
}

impl CheckOutcome<'_> {
    pub(crate) fn status(self) -> ReportStatus {
        match ReportStatus::from(self.summary.verdict()) {
            // `check` has no other word for a failure.
            ReportStatus::Incomplete => ReportStatus::Failed,
            status => status,
        }
    }

    pub(super) fn room(self) -> Room {
        if self.has_described_edit { Room::Sentence } else { Room::FirstLine }
    }
}
