//! One entry of the report.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Sources;
use cpcap_compare::impact::AffectedPool;
use cpcap_compare::plan::ChangedObject;
use cpcap_compare::verdict::{Category, EditKey};

use super::EntryMarker;
use super::affected::{AffectedShoot, describe_shoots};
use super::messages::{MAX_NAMES, name_list};
use super::siblings::MAX_UNGROUPED;
use super::status::default_marker;
use super::value_diff::ValueDiffLine;

/// The label of the line that stands for [`ReportEntry::affected`].
pub(super) const AFFECTS: &str = "affects";
/// The label of the line that stands for [`ReportEntry::regions`].
pub(super) const REGIONS: &str = "regions";

/// One item of the report. Its strings are plain text, which each format escapes.
#[derive(Clone, Debug)]
pub struct ReportEntry {
    pub section: Category,
    /// The heading that the entry is listed under, such as `CloudProfile aws`. May be empty.
    pub object: String,
    pub marker: EntryMarker,
    pub text: String,
    /// `file:line:column`, or empty.
    pub location: String,
    /// Where other profiles or landscapes have the same edit.
    pub other_locations: Vec<String>,
    pub details: Vec<EntryDetail>,
    /// The edit itself, if it does not fit in `text`.
    pub diff: Vec<ValueDiffLine>,
    pub affected: Vec<AffectedShoot>,
    /// The regions that the entry is limited to.
    pub regions: Vec<String>,
    /// Further occurrences of the same thing, which only HTML lists.
    pub similar: Vec<Self>,
    /// Whether it is about a file that was not read, and so belongs to no landscape.
    pub is_about_file: bool,
    pub landscape: Option<String>,
    /// What the entry stands for. Entries with the same edits are merged, unless there are none.
    pub edits: Vec<EditKey>,
    /// The object in the heading, for the heading of a merged entry.
    pub subject: Option<EntrySubject>,
    /// Replaces a `text` that is only true of one object, if entries are merged.
    pub merged_text: Option<String>,
}

/// An additional line, such as `help: …`.
#[derive(Clone, Debug, Default)]
pub struct EntryDetail {
    /// Empty for a line without a label.
    pub label: &'static str,
    pub text: String,
    /// `file:line:column`, or empty.
    pub location: String,
    /// Whether it says no more than the entry for the edit at its location.
    pub restates_edit: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct EntrySubject {
    pub kind: String,
    pub name: String,
}

impl EntrySubject {
    pub(super) fn new(item: &DecodedObject<'_>) -> Self {
        Self { kind: item.object.kind.as_str().to_owned(), name: item.object.qualified() }
    }

    /// Returns `None` if another object has the same name, so that only a file tells them apart.
    pub(super) fn if_unique(object: &ChangedObject<'_>) -> Option<Self> {
        (!object.has_namesake).then(|| Self::new(object.item))
    }

    pub(super) fn is_shoot(&self) -> bool {
        self.kind == ObjectKind::Shoot.as_str()
    }
}

impl From<String> for EntryDetail {
    fn from(text: String) -> Self {
        Self { text, ..Self::default() }
    }
}

impl EntryDetail {
    pub(crate) fn line(&self) -> String {
        let text = &self.text;
        match (self.label, self.location.as_str()) {
            ("", "") => text.clone(),
            ("", prefix) | (prefix, "") => format!("{prefix}: {text}"),
            (label, location) => format!("{label}: {text} ({location})"),
        }
    }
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
            marker: default_marker(section),
            text: text.into(),
            location: String::new(),
            other_locations: Vec::new(),
            details: Vec::new(),
            diff: Vec::new(),
            affected: Vec::new(),
            regions: Vec::new(),
            similar: Vec::new(),
            is_about_file: false,
            landscape: None,
            edits: Vec::new(),
            subject: None,
            merged_text: None,
        }
    }

    /// Lists many similar entries as one, unless they are to be expanded.
    pub(crate) fn fold(mut entries: Vec<Self>, expand: bool) -> Vec<Self> {
        if !expand && entries.len() > MAX_UNGROUPED {
            let similar = entries.split_off(1);
            entries[0].add_similar(similar);
        }
        entries
    }

    pub(super) fn add_similar(&mut self, similar: Vec<Self>) {
        let edits = similar.iter().flat_map(|entry| &entry.edits);
        self.edits.extend(edits.cloned());
        self.similar.extend(similar);
    }

    /// Calls `edit` with each text that may quote a value.
    pub(super) fn edit_texts(&mut self, edit: &dyn Fn(&mut String)) {
        edit(&mut self.text);
        self.regions.iter_mut().for_each(edit);
        self.details.iter_mut().for_each(|detail| edit(&mut detail.text));
        self.diff.iter_mut().for_each(|line| edit(&mut line.text));
        self.affected.iter_mut().flat_map(|shoot| &mut shoot.pools).for_each(edit);
        self.similar.iter_mut().for_each(|entry| entry.edit_texts(edit));
    }

    /// Marks a risk that fails the command.
    pub(crate) fn failing(mut self, fails: bool) -> Self {
        if fails {
            self.marker = EntryMarker::Failure;
        }
        self
    }

    pub(crate) fn add_detail(&mut self, label: &'static str, text: Option<String>) {
        self.details.extend(text.map(|text| EntryDetail { label, ..EntryDetail::from(text) }));
    }

    pub(crate) fn add_affected(
        &mut self,
        pools: &[AffectedPool<'_>],
        sources: &Sources,
        expand: bool,
    ) {
        self.affected = AffectedShoot::list(pools, sources);
        self.add_detail(AFFECTS, self.describe_affected(expand));
    }

    /// Whether the details name only some of the affected Shoots.
    pub(crate) fn abbreviates_shoots(&self) -> bool {
        self.affected.len() > MAX_NAMES
    }

    pub(super) fn describe_affected(&self, expand: bool) -> Option<String> {
        describe_shoots(&self.affected, self.is_problem(), expand)
    }

    /// Whether it is an error or a risk.
    pub(super) fn is_problem(&self) -> bool {
        matches!(self.section, Category::Error | Category::Risk | Category::Accepted)
    }

    pub(super) fn add_regions(&mut self, regions: Vec<String>, expand: bool) {
        let list = (!regions.is_empty()).then(|| name_list(&regions, "region", expand));
        self.regions = regions;
        self.add_detail(REGIONS, list);
    }

    /// Returns the location, and how many others there are.
    pub(crate) fn describe_location(&self) -> String {
        match self.other_locations.len() {
            0 => self.location.clone(),
            count => format!("{}, and {count} more", self.location),
        }
    }

    /// Returns the main line with its location.
    pub(crate) fn line(&self) -> String {
        match self.location.as_str() {
            "" => self.text.clone(),
            _ => format!("{} ({})", self.text, self.describe_location()),
        }
    }

    /// Returns the main line and the details as the message of a finding.
    pub(super) fn message(&self) -> String {
        let details = self.details.iter().map(EntryDetail::line);
        let parts: Vec<String> = std::iter::once(self.text.clone()).chain(details).collect();
        parts.join("; ")
    }

    /// Returns the details, followed by a line that stands for the similar entries.
    pub(crate) fn detail_lines(&self) -> Vec<String> {
        let mut lines: Vec<String> = self.details.iter().map(EntryDetail::line).collect();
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
            lines.push(match places.join("; ") {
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
