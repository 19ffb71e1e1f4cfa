//! The overall result of a report, its sections, and their signs.

use cpcap_compare::verdict::{Category, Verdict};

use crate::Color;

/// The overall result, best first. Only `Passed` is shown in green.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReportStatus {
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
            Self::Unknown => "?",
            Self::Incomplete | Self::Failed => "✗",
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
pub enum EntryMarker {
    Failure,
    /// The result depends on input that is missing, which fails the run.
    Missing,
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
            Self::Failure | Self::Missing => "✗",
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
pub(crate) fn section_heading(section: Category) -> &'static str {
    match section {
        Category::Error => "Errors",
        Category::Risk => "Risks to running Shoots",
        Category::Denied => "Denied by --deny-impact",
        Category::Unknown => "Missing input",
        Category::NotApplied => "Not applied",
        Category::Gap => "Not checked",
        Category::Blocker => "Existing errors that block the deployment",
        Category::Policy => "This change modifies the check itself",
        Category::Accepted => "Accepted risks",
        Category::Nodes => "Nodes",
        Category::Warning => "New warnings",
        Category::Existing => "Existing problems, which do not fail the check",
        Category::Advice => "Before you apply",
        Category::Unanalyzed => "Review by hand",
        Category::Routine => "Changes",
        Category::Note => "Notes",
    }
}

/// Returns whether a format may hide the section until the reader expands it.
pub(crate) fn is_collapsible(section: Category) -> bool {
    matches!(section, Category::Routine | Category::Existing | Category::Note)
}

pub(super) fn default_marker(section: Category) -> EntryMarker {
    match section {
        Category::Error | Category::Denied => EntryMarker::Failure,
        Category::Risk | Category::Policy | Category::Accepted | Category::Warning => {
            EntryMarker::Warning
        }
        Category::NotApplied | Category::Blocker => EntryMarker::Warning,
        Category::Unknown => EntryMarker::Missing,
        Category::Gap => EntryMarker::Unknown,
        Category::Nodes | Category::Unanalyzed | Category::Routine => EntryMarker::Changed,
        Category::Advice | Category::Existing | Category::Note => EntryMarker::Note,
    }
}
