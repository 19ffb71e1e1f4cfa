//! Decides which edit a retirement needs next, and validates it.

use super::usage::EntryUsage;
use super::{EntryRemoval, RetireRequest, RetirementState, deprecation, removal};
use crate::analysis::landscape::{DecodedObject, ParsedFile};
use crate::analysis::resolution::extension::ProfileExtension;
use crate::analysis::uses::EntryKind;
use crate::base::config::Settings;
use crate::base::model::cloudprofile::CloudProfile;
use crate::base::model::lifecycle::Classification;
use crate::base::model::time::Time;
use crate::base::source::{FileId, Sources};
use crate::edit::find_dropped_comments;
use crate::linter::lint::{introduced_errors, lint_as_update};
use crate::ops::editing::{EditedFiles, expiration_date, find_version, locate_entry};

/// See the fields of [`super::Retirement`].
pub(super) struct NextEdit {
    pub state: RetirementState,
    pub is_override: bool,
    pub date: Option<Time>,
    pub until: Option<Time>,
    pub text: Option<String>,
    pub removal: Option<EntryRemoval>,
    pub rejections: Vec<String>,
    pub existing_errors: usize,
    pub remaining_errors: usize,
    pub lost_comments: Vec<String>,
    /// The file and document index of each edited object.
    documents: Vec<(FileId, usize)>,
}

impl NextEdit {
    pub(crate) fn new<'a>(
        item: &'a DecodedObject<'a>,
        spec: &CloudProfile<'a>,
        parent: Option<&CloudProfile<'a>>,
        usage: &EntryUsage<'a>,
        request: RetireRequest<'_>,
        allow_removal: bool,
        settings: &Settings,
    ) -> Self {
        let entry = request.entry;
        let now = settings.now;
        let provider_type = *parent.unwrap_or(spec).provider_type;
        let extension = ProfileExtension::new(item, provider_type, &settings.provider_rules);
        let provider = extension.map(|extension| extension.provider);
        let version = find_version(spec, entry);
        let expires = version.and_then(expiration_date);
        let has_ended = match version {
            Some(version) => version.classification_at(now) == Classification::Expired,
            None => deprecation::is_unusable(spec, entry.name),
        };
        let is_unused = usage.is_unused_by_shoots() && usage.children.is_empty();
        let is_override = parent.is_some_and(|parent| locate_entry(parent, entry).is_some());
        let state = match expires {
            _ if is_unused && (allow_removal || has_ended) => RetirementState::Removable,
            _ if has_ended => RetirementState::InUse,
            Some(date) if date == request.notice || !request.replaces => {
                RetirementState::Wait(date)
            }
            _ => RetirementState::Announce,
        };
        let (text, date) = match state {
            RetirementState::Announce
                if is_override && version.is_some_and(|version| version.stages().is_empty()) =>
            {
                (
                    deprecation::set_expiration_date(item, entry, request.notice),
                    Some(request.notice),
                )
            }
            RetirementState::Announce => (
                deprecation::deprecate_entry(item, spec, entry, request.notice, now),
                version.map(|_| request.notice),
            ),
            _ => (None, expires),
        };
        // A NamespacedCloudProfile can extend a version beyond its parent's expiration date.
        let extensions = usage
            .children
            .iter()
            .filter_map(|child| expiration_date(find_version(child.body.profile()?, entry)?));
        let until = extensions.chain(date).max().filter(|until| *until > now);
        // The API server rejects the removal while a child lists the version, so children go first.
        let remove_from = match state {
            _ if !allow_removal => None,
            RetirementState::Removable => Some(vec![item]),
            RetirementState::InUse if usage.is_unused_by_shoots() && until.is_none() => {
                Some(usage.children.clone())
            }
            _ => None,
        };
        let removal = remove_from.as_ref().map(|items| {
            let is_inherited = parent.is_some_and(|parent| {
                parent.machine_images.iter().any(|image| *image.name == entry.image)
            });
            // The zones also restrict a child's machine type of the same name.
            let cleaned = (entry.what == EntryKind::MachineType && !usage.is_redefined)
                .then(|| removal::remove_with_references(item, entry))
                .flatten();
            EntryRemoval {
                texts: cleaned
                    .or_else(|| removal::remove_entry(items, entry, provider, is_inherited)),
                refused: Vec::new(),
                remaining: 0,
            }
        });
        let mut documents: Vec<_> = remove_from
            .unwrap_or_else(|| vec![item])
            .iter()
            .map(|item| (item.file, item.document.index))
            .collect();
        documents.dedup();
        Self {
            state,
            is_override,
            date,
            until,
            text,
            removal,
            rejections: Vec::new(),
            existing_errors: 0,
            remaining_errors: 0,
            lost_comments: Vec::new(),
            documents,
        }
    }

    pub(crate) fn is_possible(&self) -> bool {
        match &self.removal {
            Some(removal) => removal.texts.is_some(),
            None => self.text.is_some() || self.state != RetirementState::Announce,
        }
    }

    /// Applies the edit in memory, and records the errors that it introduces or leaves.
    pub(crate) fn validate(
        &mut self,
        profile: &DecodedObject<'_>,
        sources: &Sources,
        files: &[ParsedFile<'_>],
        settings: &Settings,
    ) -> EditedFiles {
        let texts = list_texts(profile.file, self.text.as_deref(), self.removal.as_ref());
        let texts: Vec<_> = texts.collect();
        self.lost_comments = texts
            .iter()
            .flat_map(|(file, new)| find_dropped_comments(sources.get(*file).text(), new))
            .collect();
        let edited = EditedFiles::new(sources, texts);
        let is_edited = |file: FileId| edited.copies.contains_key(&file);
        let is_relevant = |file: FileId| file == profile.file || is_edited(file);
        let old: Vec<_> = files.iter().filter(|file| is_relevant(file.file)).collect();
        let before = lint_as_update(sources, files, &old, is_relevant, settings);
        self.existing_errors =
            before.errors_in_document(profile.file, profile.document.index).len();
        if edited.copies.is_empty() {
            return edited;
        }
        if self
            .documents
            .iter()
            .any(|(file, document)| !before.errors_in_document(*file, *document).is_empty())
        {
            let new = edited.parse();
            let after = lint_as_update(
                &edited.sources,
                files,
                &new.iter().collect::<Vec<_>>(),
                is_edited,
                settings,
            );
            for (file, document) in &self.documents {
                let errors = after.errors_in_document(edited.copies[file].file, *document);
                self.remaining_errors += errors.len()
                    - introduced_errors(&before.errors_in_document(*file, *document), errors).len();
            }
        }
        let rejections = edited.describe_errors(&edited.new_errors(files, settings));
        match &mut self.removal {
            Some(removal) => {
                removal.refused = rejections;
                removal.remaining = self.remaining_errors;
            }
            None => self.rejections = rejections,
        }
        edited
    }
}

/// Lists the edited files: that of the `profile` after deprecation, or those of a removal.
pub(super) fn list_texts<'t>(
    profile: FileId,
    deprecated: Option<&'t str>,
    removal: Option<&'t EntryRemoval>,
) -> impl Iterator<Item = (FileId, &'t str)> {
    let removed = removal.and_then(|removal| removal.texts.as_ref()).into_iter().flatten();
    deprecated
        .map(|text| (profile, text))
        .into_iter()
        .chain(removed.map(|(file, text)| (*file, text.as_str())))
}
