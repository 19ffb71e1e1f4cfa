//! The building blocks of the report: its status, sections and entries.

use std::collections::HashMap;

use crate::base::finding::Finding;
use crate::base::source::Sources;

/// The overall result, best first. Only `Passed` is shown in green.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ReportStatus {
    Passed,
    Risky,
    Unknown,
    /// The result is unknown, and that fails the run.
    Incomplete,
    Failed,
}

impl ReportStatus {
    pub fn symbol(self) -> &'static str {
        match self {
            Self::Passed => "✓",
            Self::Risky => "!",
            Self::Unknown | Self::Incomplete => "?",
            Self::Failed => "✗",
        }
    }
}

/// A part of the report, in display order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ReportSection {
    Rejected,
    Risk,
    /// Otherwise routine changes that match `--deny-impact`.
    Denied,
    Unknown,
    Policy,
    Accepted,
    Advice,
    Warning,
    Unanalyzed,
    Routine,
    Existing,
    Note,
}

impl ReportSection {
    pub const ALL: [Self; 12] = [
        Self::Rejected,
        Self::Risk,
        Self::Denied,
        Self::Unknown,
        Self::Policy,
        Self::Accepted,
        Self::Advice,
        Self::Warning,
        Self::Unanalyzed,
        Self::Routine,
        Self::Existing,
        Self::Note,
    ];

    pub fn heading(self) -> &'static str {
        match self {
            Self::Rejected => "Errors",
            Self::Risk => "Risks to running Shoots",
            Self::Denied => "Denied by --deny-impact",
            Self::Unknown => "Could not be checked",
            Self::Policy => "This change modifies the check itself",
            Self::Accepted => "Accepted risks",
            Self::Warning => "New warnings",
            Self::Existing => "Pre-existing errors",
            Self::Advice => "Before you apply",
            Self::Unanalyzed => "Changed fields whose effect is not analyzed",
            Self::Routine => "Changes",
            Self::Note => "Notes",
        }
    }

    /// Returns whether a format may hide the section until the reader expands it.
    pub fn is_collapsible(self) -> bool {
        matches!(self, Self::Routine | Self::Existing | Self::Note)
    }

    fn default_symbol(self) -> &'static str {
        match self {
            Self::Rejected | Self::Denied => "✗",
            Self::Risk | Self::Policy | Self::Accepted | Self::Warning => "!",
            Self::Unknown => "?",
            Self::Unanalyzed | Self::Routine => "~",
            Self::Advice | Self::Existing | Self::Note => "•",
        }
    }
}

/// One item of the report. Its strings are plain text, which each format escapes.
#[derive(Clone, Debug)]
pub(crate) struct ReportEntry {
    pub section: ReportSection,
    /// The heading that the entry is listed under, such as `CloudProfile aws`. May be empty.
    pub object: String,
    pub symbol: &'static str,
    pub text: String,
    /// `file:line:column`, or empty.
    pub location: String,
    /// Additional lines, such as `help: …`.
    pub details: Vec<String>,
    /// Shared by findings that report the same mistake for different list entries.
    pub group: Option<usize>,
}

impl ReportEntry {
    pub fn new(section: ReportSection, object: impl Into<String>, text: impl Into<String>) -> Self {
        Self {
            section,
            object: object.into(),
            symbol: section.default_symbol(),
            text: text.into(),
            location: String::new(),
            details: Vec::new(),
            group: None,
        }
    }

    pub fn from_finding(section: ReportSection, finding: &Finding, sources: &Sources) -> Self {
        let object = format!("{} {}", finding.subject.kind(), finding.subject.qualified());
        let related = finding.related.iter();
        let mut details: Vec<String> = related
            .map(|label| format!("{}: {}", sources.place_of(label.place), label.text))
            .collect();
        details.extend(finding.help.iter().map(|help| format!("help: {help}")));
        // A file that was not read has no position, and its message already names it.
        if finding.rule.starts_with("input/") {
            return Self {
                details,
                ..Self::new(section, "", &finding.message)
            };
        }
        details.push(format!("rule: {}", finding.rule));
        Self {
            location: sources.place_of(finding.place),
            details,
            ..Self::new(
                section,
                object.trim(),
                format!("{}{}", finding.lead(), finding.says()),
            )
        }
    }

    /// Returns whether both entries report the same mistake. HTML lists those together.
    pub fn repeats(&self, other: &Self) -> bool {
        self.group.is_some() && self.group == other.group
    }

    /// Groups entries by their object heading, in order of first appearance.
    pub fn group_by_object<'e>(entries: &[&'e Self]) -> Vec<(&'e str, Vec<&'e Self>)> {
        // Entries without a heading come first, so that they do not appear to belong to an object.
        let mut groups = vec![("", Vec::new())];
        let mut positions = HashMap::from([("", 0)]);
        for &entry in entries {
            let position = *positions.entry(entry.object.as_str()).or_insert_with(|| {
                groups.push((entry.object.as_str(), Vec::new()));
                groups.len() - 1
            });
            groups[position].1.push(entry);
        }
        groups.retain(|(_, entries)| !entries.is_empty());
        groups
    }
}
