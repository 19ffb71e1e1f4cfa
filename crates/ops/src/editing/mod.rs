//! Shared by the editing commands: selects the profiles to edit, and validates an edit.

mod entries;
mod families;
mod review;
mod selection;
mod targets;
mod values;

use std::collections::BTreeMap;

pub use entries::list_missing_entries;
pub(super) use entries::{find_version, locate_entry};
pub use families::ProfileFamilies;
pub(crate) use review::find_broken_maintenance;
pub use review::{EditObstacle, ReviewRequest, ReviewStorage, find_rejections};
pub use selection::{EditError, EditInputs, EditTarget, list_edit_targets};
pub(super) use selection::{require_editable, require_unpaused};
pub use targets::{EditedProfile, ProfileChoice};
pub(crate) use values::{enter_image, enter_list, enter_map, find_or_append, list_versions_mut};

use cpcap_analysis::landscape::forms::ShootForm;
use cpcap_analysis::landscape::{InputFile, ParsedFile, parse_files};
use cpcap_analysis::{Manifests, Snapshot};
use cpcap_apply::rejections_caused_by;
use cpcap_base::config::{Preview, Settings};
use cpcap_base::finding::Finding;
use cpcap_base::source::{FileId, Sources};
use cpcap_compare::plan::{
    BaseComparison, Comparison, ComparisonStorage, ParsedRevisions, compare_with_base,
};
use cpcap_compare::verdict::{Assessment, ExitPolicy, LandscapePolicy};
use cpcap_gardener::flavor_map::comparison::EditTrust;

/// The original files, together with edited copies of some of them.
pub struct EditedFiles {
    pub sources: Sources,
    /// The edited copies, by the ID of their original.
    pub copies: BTreeMap<FileId, InputFile>,
}

/// Owns what the result of [`EditedFiles::assess`] borrows.
#[derive(Default)]
pub(crate) struct AssessmentStorage<'a> {
    intermediate: ComparisonStorage<'a>,
    comparison: Option<Comparison<'a>>,
}

impl EditedFiles {
    pub fn new<'t>(original: &Sources, texts: impl IntoIterator<Item = (FileId, &'t str)>) -> Self {
        let mut sources = original.clone();
        sources.has_planned_edits = true;
        let mut copies = BTreeMap::new();
        for (id, text) in texts {
            let file = sources.add(original.get(id).with_text(text));
            sources.record_change(Some(id), Some(file));
            copies.insert(id, InputFile { file, fault: None });
        }
        Self { sources, copies }
    }

    /// Parses the edited copies.
    pub(crate) fn parse(&self) -> Vec<ParsedFile<'_>> {
        parse_files(&self.sources, &self.copies.values().copied().collect::<Vec<_>>())
    }

    /// Calls `visit` with the objects of `files` after the edit. They have their former positions.
    pub(super) fn with_snapshot<R>(
        &self,
        files: &[ParsedFile<'_>],
        settings: &Settings,
        visit: impl FnOnce(&Snapshot<'_>) -> R,
    ) -> R {
        let parsed = self.parse();
        let copies: BTreeMap<_, _> = self.copies.keys().zip(&parsed).collect();
        let files = files.iter().map(|file| copies.get(&file.file).copied().unwrap_or(file));
        let manifests = Manifests::with_preview(files, [], Preview::default())
            .with_shoot_form(ShootForm::Stored);
        visit(&manifests.snapshot(&self.sources, &settings.provider_rules))
    }

    /// Returns the errors that applying the edit to the deployed `files` causes, in any object.
    pub(crate) fn new_errors(&self, files: &[ParsedFile<'_>], settings: &Settings) -> Vec<Finding> {
        let edited = self.parse();
        rejections_caused_by(
            &self.sources,
            files,
            &edited.iter().collect::<Vec<_>>(),
            |file| self.copies.contains_key(&file),
            settings,
        )
    }

    /// Formats errors, with the location of those outside the edited files.
    pub(crate) fn describe_errors(&self, errors: &[Finding]) -> Vec<String> {
        let is_edited = |file| self.copies.values().any(|copy| copy.file == file);
        let describe = |error: &Finding| match error.field_and_message() {
            text if is_edited(error.place.file) => text,
            text => format!("{}: {text}", self.sources.place_of(error.place)),
        };
        errors.iter().map(describe).collect()
    }

    /// Compares `inputs` with the edit, for the plan of one profile. Without a `policy`, the default one applies.
    pub(crate) fn assess<'a>(
        &'a self,
        inputs: &[InputFile],
        policy: Option<LandscapePolicy<'a>>,
        settings: &'a Settings,
        storage: &'a mut AssessmentStorage<'a>,
    ) -> Assessment<'a> {
        let policy = policy.unwrap_or_else(|| LandscapePolicy::new(None, None, settings.now));
        let revisions = self.parse_revisions(inputs);
        let BaseComparison { comparison, .. } = compare_with_base(
            revisions,
            settings,
            EditTrust::None,
            None,
            &mut storage.intermediate,
        );
        let comparison = storage.comparison.insert(comparison);
        Assessment::new(comparison, &self.sources, policy, ExitPolicy::Edit)
    }

    fn parse_revisions(&self, inputs: &[InputFile]) -> ParsedRevisions<'_> {
        let (old, context): (Vec<InputFile>, Vec<InputFile>) =
            inputs.iter().partition(|input| self.copies.contains_key(&input.file));
        ParsedRevisions {
            sources: &self.sources,
            old: parse_files(&self.sources, &old),
            new: self.parse(),
            context: parse_files(&self.sources, &context),
            are_files: false,
            asked: None,
        }
    }
}
