//! One entry of the report.

use cpcap_base::finding::Subject;
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::{Place, Sources};
use cpcap_compare::impact::{AffectedPool, FlavorEffect};
use cpcap_compare::plan::{ChangeState, ChangedObject};
use cpcap_compare::verdict::{Category, EditKey};

use super::affected::{AffectedShoot, describe_shoots};
use super::messages::{MAX_NAMES, name_list};
use super::siblings::MAX_UNGROUPED;
use super::status::default_marker;
use super::value_diff::ValueDiffLine;
use super::{DetailLabel, EntryDetail, EntryLocation, EntryMarker};

/// One item of the report. Its strings are plain text, which each format escapes.
#[derive(Clone, Debug)]
pub struct ReportEntry {
    pub section: Category,
    /// The heading that the entry is listed under, such as `CloudProfile aws`. May be empty.
    pub object: String,
    pub marker: EntryMarker,
    pub text: String,
    pub location: Option<EntryLocation>,
    /// Where other profiles or landscapes have the same edit.
    pub other_locations: Vec<EntryLocation>,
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
    /// The object in the heading. A merged entry has that of its first part.
    pub subject: Option<EntrySubject>,
    /// What the heading stands for, once entries are merged.
    pub owners: Vec<EntryOwner>,
    /// Replaces a `text` that is only true of one object, if entries are merged.
    pub merged_text: Option<String>,
    /// The flavors that `text` names, if the edit is an addition.
    pub added_flavors: Option<FlavorEffect>,
}

/// The object that an entry is about.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct EntrySubject {
    pub kind: String,
    pub name: String,
    /// Set if another object has the same name, so that only its place tells them apart.
    pub definition: Option<Place>,
    /// Whether it is a project's profile that only inherits the edit.
    pub is_inherited: bool,
}

/// An object in one landscape. Either may be absent.
pub(super) type EntryOwner = (Option<String>, Option<EntrySubject>);

impl EntrySubject {
    pub(super) fn new(subject: &Subject) -> Self {
        Self {
            kind: subject.kind().to_owned(),
            name: subject.qualified(),
            definition: None,
            is_inherited: false,
        }
    }

    pub(super) fn for_object(object: &ChangedObject<'_>) -> Self {
        Self {
            definition: object.has_namesake.then(|| object.item.name_at()),
            is_inherited: object.state == ChangeState::Same,
            ..Self::new(object.item.subject())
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
            location: None,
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
            owners: Vec::new(),
            merged_text: None,
            added_flavors: None,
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

    pub(crate) fn add_detail(&mut self, label: DetailLabel, text: Option<String>) {
        self.details.extend(text.map(|text| EntryDetail::new(label, text)));
    }

    pub(crate) fn add_affected(
        &mut self,
        pools: &[AffectedPool<'_>],
        sources: &Sources,
        expand: bool,
    ) {
        self.affected = AffectedShoot::list(pools, sources);
        self.add_detail(DetailLabel::Affects, self.describe_affected(expand));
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

    pub(super) fn is_about_profile(&self) -> bool {
        self.subject.as_ref().is_some_and(|subject| subject.kind != ObjectKind::Shoot.as_str())
    }

    /// Returns the location, unless it stands for a whole file or line.
    pub(super) fn exact_location(&self) -> Option<&EntryLocation> {
        self.location.as_ref().filter(|location| location.is_exact())
    }

    pub(super) fn add_regions(&mut self, regions: Vec<String>, expand: bool) {
        let list = (!regions.is_empty()).then(|| name_list(&regions, "region", expand));
        self.regions = regions;
        self.add_detail(DetailLabel::Regions, list);
    }

    /// Returns the location, and how many others there are.
    pub(crate) fn describe_location(&self) -> Option<String> {
        let location = self.location.as_ref()?;
        Some(match self.other_locations.len() {
            0 => location.to_string(),
            count => format!("{location}, and {count} more"),
        })
    }

    /// Returns the main line with its location.
    pub(crate) fn line(&self) -> String {
        match self.describe_location() {
            None => self.text.clone(),
            Some(location) => format!("{} ({location})", self.text),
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
            let places = self.similar.iter().filter_map(|entry| {
                if entry.owners == self.owners {
                    entry.location.as_ref().map(ToString::to_string)
                } else {
                    Some(entry.object.clone())
                }
            });
            let mut places: Vec<String> = places.collect();
            places.retain(|place| !place.is_empty());
            places.dedup();
            if places.len() > MAX_NAMES {
                places.splice(MAX_NAMES - 1.., ["…".to_owned()]);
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
