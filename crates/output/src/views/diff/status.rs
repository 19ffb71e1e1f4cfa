//! The overall result of a report, its sections, and their signs.

use crate::compare::verdict::{Category, Verdict};
use crate::output::Color;

/// The overall result, best first. Only `Passed` is shown in green.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ReportStatus {
    #[default]
    Passed,
    /// Nothing was found, but something was not checked.
    Unknown,
    /// Something was found.
    Risky,
    /// The result is unknown, and that fails the run.
    Incomplete,
    Failed,
}

impl ReportStatus {
    pub(crate) fn symbol(self) -> &'static str {
        match self {
            Self::Passed => "✓",
            Self::Risky => "!",
            Self::Unknown | Self::Incomplete => "?",
            Self::Failed => "✗",
        }
    }

    pub(crate) fn color(self) -> Color {
        match self {
            Self::Passed => Color::Green,
            Self::Unknown => Color::Cyan,
            Self::Risky => Color::Yellow,
            Self::Incomplete | Self::Failed => Color::Red,
        }
    }
}

impl From<Verdict> for ReportStatus {
    fn from(verdict: Verdict) -> Self {
        match verdict {
            Verdict::Passed(_) => Self::Passed,
            Verdict::Risky => Self::Risky,
            Verdict::Unchecked => Self::Unknown,
            Verdict::Incomplete => Self::Incomplete,
            Verdict::Denied | Verdict::Rejected => Self::Failed,
        }
    }
}

/// The sign in front of an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum EntryMarker {
    Failure,
    Warning,
    Unknown,
    Note,
    Added,
    Removed,
    Changed,
    /// Nodes are drained, and then replaced or updated.
    Rollout,
}

impl EntryMarker {
    pub(crate) fn symbol(self) -> &'static str {
        match self {
            Self::Failure => "✗",
            Self::Warning => "!",
            Self::Unknown => "?",
            Self::Note => "•",
            Self::Added => "+",
            Self::Removed => "-",
            Self::Changed => "~",
            Self::Rollout => "↻",
        }
    }
}

/// Each category is a section of the report.
impl Category {
    pub(crate) fn heading(self) -> &'static str {
        match self {
            Self::Error => "Errors",
            Self::Risk => "Risks to running Shoots",
            Self::Denied => "Denied by --deny-impact",
            Self::Unknown => "Could not be checked",
            Self::NotApplied => "Not applied",
            Self::Gap => "Not checked",
            Self::Blocker => "Existing errors that block the deployment",
            Self::Policy => "This change modifies the check itself",
            Self::Accepted => "Accepted risks",
            Self::Nodes => "Nodes",
            Self::Warning => "New warnings",
            Self::Existing => "Existing problems, which do not fail the check",
            Self::Advice => "Before you apply",
            Self::Unanalyzed => "Review by hand",
            Self::Routine => "Changes",
            Self::Note => "Notes",
        }
    }

    /// Returns whether a format may hide the section until the reader expands it.
    pub(crate) fn is_collapsible(self) -> bool {
        matches!(self, Self::Routine | Self::Existing | Self::Note)
    }

    pub(super) fn default_marker(self) -> EntryMarker {
        match self {
            Self::Error | Self::Denied => EntryMarker::Failure,
            Self::Risk | Self::Policy | Self::Accepted | Self::Warning => EntryMarker::Warning,
            Self::NotApplied | Self::Blocker => EntryMarker::Warning,
            Self::Unknown | Self::Gap => EntryMarker::Unknown,
            Self::Nodes | Self::Unanalyzed | Self::Routine => EntryMarker::Changed,
            Self::Advice | Self::Existing | Self::Note => EntryMarker::Note,
        }
    }
}
