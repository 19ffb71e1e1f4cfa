//! Makes the next edits of several entries of one profile together, and validates the result.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use cpcap_analysis::landscape::{DecodedObject, ParsedFile};
use cpcap_analysis::resolution::extension::ProfileExtension;
use cpcap_analysis::uses::{EntryKey, EntryKind};
use cpcap_base::config::Settings;
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::source::{FileId, Sources};
use cpcap_edit::{ObjectEditor, find_dropped_comments, finish_all};
use cpcap_linter::lint::{introduced_errors, lint_as_update};

use super::next_edit::{NextEdit, NextEditKind};
use super::{EntryRemoval, deprecation, removal};
use crate::editing::EditedFiles;

/// The edits of entries that are in the same list.
#[derive(Clone, Copy)]
pub(super) struct CombinedEdit<'e, 'a> {
    pub profile: &'a DecodedObject<'a>,
    pub parent: Option<&'a CloudProfile<'a>>,
    pub edits: &'e [NextEdit<'a>],
    pub settings: &'e Settings,
}

/// See the fields of [`super::Retirement`].
pub(super) struct ValidatedEdit {
    /// `None` if an object cannot be edited safely.
    pub texts: Option<BTreeMap<FileId, String>>,
    pub files: EditedFiles,
    pub rejections: Vec<String>,
    pub existing_errors: usize,
    pub remaining_errors: usize,
    pub lost_comments: Vec<String>,
}

impl ValidatedEdit {
    /// Whether the edit is impossible, or the API server would reject it.
    pub(super) fn has_problem(&self) -> bool {
        self.texts.is_none() || !self.rejections.is_empty() || self.remaining_errors > 0
    }

    /// Returns the `text` and the `removal` of one entry's plan.
    pub(super) fn describe(
        &self,
        edit: &NextEdit<'_>,
        profile: &DecodedObject<'_>,
    ) -> (Option<String>, Option<EntryRemoval>) {
        let texts = self.texts.as_ref();
        match &edit.action {
            NextEditKind::Nothing => (None, None),
            NextEditKind::Deprecate | NextEditKind::Reschedule => {
                (texts.map(|texts| texts[&profile.file].clone()), None)
            }
            NextEditKind::Remove(items) => {
                let files: BTreeSet<FileId> = items.iter().map(|item| item.file).collect();
                let select = |texts: &BTreeMap<FileId, String>| {
                    files.iter().map(|file| (*file, texts[file].clone())).collect()
                };
                let removal = EntryRemoval {
                    texts: texts.map(select),
                    refused: self.rejections.clone(),
                    remaining: self.remaining_errors,
                };
                (None, Some(removal))
            }
        }
    }
}

impl<'a> CombinedEdit<'_, 'a> {
    /// Applies the edit in memory, and records the errors that it introduces or leaves.
    pub(super) fn validate(self, sources: &Sources, files: &[ParsedFile<'_>]) -> ValidatedEdit {
        let Self { profile, settings, .. } = self;
        let references = self.list_removed_machine_types();
        let mut texts = self.write(&references);
        if texts.is_none() && !references.is_empty() && self.edits.len() == 1 {
            texts = self.write(&HashSet::new());
        }
        let written = texts.iter().flatten().map(|(file, text)| (*file, text.as_str()));
        let lost_comments = written
            .clone()
            .flat_map(|(file, new)| find_dropped_comments(sources.get(file).text(), new))
            .collect();
        let edited = EditedFiles::new(sources, written);
        let is_edited = |file: FileId| edited.copies.contains_key(&file);
        let is_relevant = |file: FileId| file == profile.file || is_edited(file);
        let old: Vec<_> = files.iter().filter(|file| is_relevant(file.file)).collect();
        let before = lint_as_update(sources, files, &old, is_relevant, settings);
        let existing_errors = before.errors_in_document(profile.file, profile.document.index).len();
        let objects = self.list_objects().into_iter().filter(|(item, _)| is_edited(item.file));
        let documents: BTreeSet<_> =
            objects.map(|(item, _)| (item.file, item.document.index)).collect();
        let mut remaining_errors = 0;
        if documents
            .iter()
            .any(|(file, index)| !before.errors_in_document(*file, *index).is_empty())
        {
            let new = edited.parse();
            let new: Vec<_> = new.iter().collect();
            let after = lint_as_update(&edited.sources, files, &new, is_edited, settings);
            for (file, index) in documents {
                let errors = after.errors_in_document(edited.copies[&file].file, index);
                remaining_errors += errors.len()
                    - introduced_errors(&before.errors_in_document(file, index), errors).len();
            }
        }
        let rejections = if edited.copies.is_empty() {
            Vec::new()
        } else {
            edited.describe_errors(&edited.new_errors(files, settings))
        };
        ValidatedEdit {
            texts,
            files: edited,
            rejections,
            existing_errors,
            remaining_errors,
            lost_comments,
        }
    }

    /// Returns the edited files. Removes the zones' references to the machine types in `references`.
    fn write(self, references: &HashSet<&str>) -> Option<BTreeMap<FileId, String>> {
        let provider_type = *self.parent.or(self.profile.body.profile())?.provider_type;
        let provider = ProfileExtension::find_provider(
            self.profile,
            provider_type,
            &self.settings.provider_rules,
        );
        let mut editors: BTreeMap<FileId, Vec<ObjectEditor<'_>>> = BTreeMap::new();
        for (item, edits) in self.list_objects() {
            let mut editor = ObjectEditor::new(item)?;
            let mut removed: Vec<EntryKey<'_>> = Vec::new();
            for edit in edits {
                let entry = edit.request.entry;
                let date = edit.request.notice;
                match edit.action {
                    NextEditKind::Nothing => {}
                    NextEditKind::Deprecate => {
                        deprecation::deprecate_entry(
                            &mut editor,
                            item,
                            entry,
                            date,
                            self.settings.now,
                        )?;
                    }
                    NextEditKind::Reschedule => {
                        deprecation::set_expiration_date(&mut editor, item, entry, date)?;
                    }
                    NextEditKind::Remove(_) => removed.push(entry),
                }
            }
            // A removal shifts the other entries, so it comes last.
            let mut inherited = self.parent.iter().flat_map(|parent| parent.machine_images.iter());
            let is_inherited = inherited
                .any(|image| removed.first().is_some_and(|entry| *image.name == entry.image));
            removal::remove_entries(&mut editor, item, &removed, provider, is_inherited)?;
            if !references.is_empty() && item.is_same_object(self.profile) {
                removal::remove_references(&mut editor, item, references)?;
            }
            editors.entry(item.file).or_default().push(editor);
        }
        editors.into_iter().map(|(file, editors)| Some((file, finish_all(&editors)?))).collect()
    }

    /// Lists each edited object with its edits.
    fn list_objects(&self) -> Vec<(&'a DecodedObject<'a>, Vec<&NextEdit<'a>>)> {
        let targets = self.edits.iter().flat_map(|edit| {
            let items = match &edit.action {
                NextEditKind::Nothing => Vec::new(),
                NextEditKind::Deprecate | NextEditKind::Reschedule => vec![self.profile],
                NextEditKind::Remove(items) => items.clone(),
            };
            items.into_iter().map(move |item| (item.object_id(), (item, edit)))
        });
        let groups = group_by_key(targets).into_iter();
        groups
            .map(|(_, group)| (group[0].0, group.iter().map(|(_, edit)| *edit).collect()))
            .collect()
    }

    /// Leaves out a type that a child defines too, because the zones also restrict that one.
    fn list_removed_machine_types(self) -> HashSet<&'a str> {
        let removed = self.edits.iter().filter(|edit| {
            edit.request.entry.what == EntryKind::MachineType
                && matches!(edit.action, NextEditKind::Remove(_))
                && !edit.is_redefined
        });
        removed.map(|edit| edit.request.entry.name).collect()
    }
}
