//! The building blocks of the report: its status, sections and entries.

use super::messages::{MAX_NAMES, list_shoots};
use super::siblings::MAX_UNGROUPED;
use crate::analysis::impact::AffectedPool;
use crate::analysis::messages::{group_by_key, join_truncated, pluralize};
use crate::base::sort::StableSort as _;
use crate::base::source::Sources;
use crate::ops::assessment::{Category, Verdict};

/// The overall result, best first. Only `Passed` is shown in green.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ReportStatus {
    #[default]
    Passed,
    Risky,
    Unknown,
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
}

impl From<Verdict> for ReportStatus {
    fn from(verdict: Verdict) -> Self {
        match verdict {
            Verdict::Passed(_) => Self::Passed,
            Verdict::Risky => Self::Risky,
            Verdict::Unknown => Self::Unknown,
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
            Self::Gap => "Not checked",
            Self::Blocker => "Existing errors that block the deployment",
            Self::Policy => "This change modifies the check itself",
            Self::Accepted => "Accepted risks",
            Self::Nodes => "Nodes",
            Self::Warning => "New warnings",
            Self::Existing => "Pre-existing errors",
            Self::Advice => "Before you apply",
            Self::Unanalyzed => "Changed fields whose effect is not analyzed",
            Self::Routine => "Changes",
            Self::Note => "Notes",
        }
    }

    /// Returns whether a format may hide the section until the reader expands it.
    pub(crate) fn is_collapsible(self) -> bool {
        matches!(self, Self::Routine | Self::Existing | Self::Note)
    }

    fn default_marker(self) -> EntryMarker {
        match self {
            Self::Error | Self::Denied => EntryMarker::Failure,
            Self::Risk | Self::Policy | Self::Accepted | Self::Warning => EntryMarker::Warning,
            Self::Blocker => EntryMarker::Warning,
            Self::Unknown | Self::Gap => EntryMarker::Unknown,
            Self::Nodes | Self::Unanalyzed | Self::Routine => EntryMarker::Changed,
            Self::Advice | Self::Existing | Self::Note => EntryMarker::Note,
        }
    }
}

/// One item of the report. Its strings are plain text, which each format escapes.
#[derive(Clone, Debug)]
pub(crate) struct ReportEntry {
    pub section: Category,
    /// The heading that the entry is listed under, such as `CloudProfile aws`. May be empty.
    pub object: String,
    pub marker: EntryMarker,
    pub text: String,
    /// `file:line:column`, or empty.
    pub location: String,
    /// Additional lines, such as `help: …`.
    pub details: Vec<String>,
    /// Every affected Shoot with its pools, if the details name only some of them.
    pub affected: Vec<String>,
    /// Further occurrences of the same thing, which only HTML lists.
    pub similar: Vec<Self>,
    /// Whether it is about a file that was not read, and so belongs to no landscape.
    pub is_about_file: bool,
}

impl ReportEntry {
    pub(crate) fn new(
        section: Category,
        object: impl Into<String>,
        text: impl Into<String>,
    ) -> Self {
        Self {
            section,
            object: object.into(),
            marker: section.default_marker(),
            text: text.into(),
            location: String::new(),
            details: Vec::new(),
            affected: Vec::new(),
            similar: Vec::new(),
            is_about_file: false,
        }
    }

    /// Lists many similar entries as one, unless they are to be expanded.
    pub(crate) fn fold(mut entries: Vec<Self>, expand: bool) -> Vec<Self> {
        if !expand && entries.len() > MAX_UNGROUPED {
            entries[0].similar = entries.split_off(1);
        }
        entries
    }

    /// Marks a risk that fails the command.
    pub(crate) fn failing(mut self, fails: bool) -> Self {
        if fails {
            self.marker = EntryMarker::Failure;
        }
        self
    }

    pub(crate) fn add_detail(&mut self, label: &str, text: Option<String>) {
        self.details
            .extend(text.map(|text| format!("{label}: {text}")));
    }

    pub(crate) fn add_affected(
        &mut self,
        pools: &[AffectedPool<'_>],
        sources: &Sources,
        expand: bool,
    ) {
        let shoots = list_shoots(pools, sources);
        let shown = if expand { pools.len() } else { MAX_NAMES - 1 };
        let described = shoots.iter().map(|(name, pools)| match pools.as_slice() {
            [] => name.clone(),
            [pool] => format!("{name} (pool {pool})"),
            pools => format!("{name} (pools {})", join_truncated(pools, shown, shown + 1)),
        });
        if expand || shoots.len() <= MAX_NAMES {
            let list = described.collect::<Vec<_>>().join(", ");
            return self.add_detail("affects", (!list.is_empty()).then_some(list));
        }
        self.affected = described.collect();
        let mut total = pluralize(shoots.len(), "Shoot");
        let count = shoots.iter().map(|(_, pools)| pools.len()).sum();
        if count > shoots.len() && shoots.iter().all(|(_, pools)| !pools.is_empty()) {
            total = format!("{} in {total}", pluralize(count, "worker pool"));
        }
        let first: Vec<_> = (shoots.into_iter().take(MAX_NAMES - 1))
            .map(|(name, _)| name)
            .collect();
        self.add_detail(
            "affects",
            Some(format!("{total} ({}, …)", first.join(", "))),
        );
    }

    /// Returns the main line with its location.
    pub(crate) fn line(&self) -> String {
        match self.location.as_str() {
            "" => self.text.clone(),
            location => format!("{} ({location})", self.text),
        }
    }

    /// Returns the details, followed by a line that stands for the similar entries.
    pub(crate) fn detail_lines(&self) -> Vec<String> {
        let mut lines = self.details.clone();
        if !self.similar.is_empty() {
            let places = self.similar.iter().map(|entry| match &entry.object {
                object if *object != self.object => object,
                _ => &entry.location,
            });
            let mut places: Vec<&str> = places.map(String::as_str).collect();
            places.retain(|place| !place.is_empty());
            places.dedup();
            if places.len() > MAX_NAMES {
                places.splice(MAX_NAMES - 1.., ["…"]);
            }
            let count = self.similar.len();
            lines.push(match places.join(", ") {
                places if places.is_empty() => format!("and {count} more like this (use --expand)"),
                places => format!("and {count} more like this: {places} (use --expand)"),
            });
        }
        lines
    }

    /// Groups entries by their object heading, in order of first appearance.
    pub(crate) fn group_by_object<'e>(entries: &[&'e Self]) -> Vec<(&'e str, Vec<&'e Self>)> {
        let mut groups = group_by_key(entries.iter().map(|&entry| (entry.object.as_str(), entry)));
        // Entries without a heading come first, so that they do not appear to belong to an object.
        groups.stable_sort_by_key(|(object, _)| !object.is_empty());
        groups
    }
}
