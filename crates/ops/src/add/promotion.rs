//! Promotes a listed version from `preview` to `supported`.

use cpcap_analysis::landscape::{DecodedObject, InputFile, ParsedFile, parse_files};
use cpcap_analysis::uses::{EntryKey, entry_title};
use cpcap_analysis::{Manifests, messages};
use cpcap_base::config::Settings;
use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::lifecycle::{Classification, classification_rank};
use cpcap_base::model::time::Time;
use cpcap_base::source::Place;
use cpcap_compare::verdict::Assessment;
use cpcap_edit::{Fragment, ObjectEditor};
use serde_json::json;

use super::artifact_matching::ArtifactRemarks;
use super::deprecation::{Deprecations, plan_deprecations};
use super::{
    AddOptions, AddRequest, Addition, EditInputs, LifecycleChange, RelatedChanges, VersionAction,
    find_added,
};
use crate::editing::{AssessmentStorage, EditError, EditedFiles, locate_entry};
use crate::retire::build_stages;

/// A request to make a version that a profile already lists `supported`.
pub(super) struct Promotion<'a> {
    pub item: &'a DecodedObject<'a>,
    pub version: &'a ExpirableVersion<'a>,
    pub request: AddRequest<'a>,
    pub options: AddOptions<'a>,
    pub settings: &'a Settings,
}

impl Promotion<'_> {
    /// Makes the edit and assesses it. `files` are the parsed `inputs`.
    pub(super) fn run<T>(
        &self,
        inputs: EditInputs<'_>,
        files: &[ParsedFile<'_>],
        report: impl FnOnce(&Addition<'_>, RelatedChanges, Option<&Assessment<'_>>) -> T,
    ) -> Result<T, EditError> {
        let item = self.item;
        let entry = self.request.entry;
        let settings = self.settings;
        let uneditable = || EditError::Uneditable { profile: messages::describe_object(item) };
        let spec = item.body.profile().ok_or_else(uneditable)?;
        let superseded = plan_deprecations(spec, entry, self.options.expiration, settings.now);
        let deprecations = if self.options.deprecate_previous {
            superseded.clone()
        } else {
            Deprecations::default()
        };
        let text = self.edit_text(&deprecations).ok_or_else(uneditable)?;
        self.validate(&text)?;
        let note = self.check_unused_option()?;

        let apply = |text: &str| EditedFiles::new(inputs.sources, [(item.file, text)]);
        let edited = apply(&text);
        let errors = edited.new_errors(files, settings);
        let deprecation_helps = !errors.is_empty()
            && self
                .edit_text(&superseded)
                .is_some_and(|text| apply(&text).new_errors(files, settings).is_empty());
        let file = edited.copies.get(&item.file).ok_or_else(uneditable)?.file;
        let output = parse_files(&edited.sources, &[InputFile { file, fault: None }]);
        let manifests = Manifests::new(&output, &[]);
        let (_, promoted) =
            find_added(&manifests.input.items, item, entry).ok_or_else(uneditable)?;
        let span = promoted.version.span;
        let related = RelatedChanges {
            action: if self.is_preview() {
                VersionAction::Promote { expiration: self.version.expiration() }
            } else {
                VersionAction::Keep
            },
            deprecated: deprecations.versions,
            expiration: self.options.expiration,
            deprecation_helps,
            completed_text: text.clone(),
            remarks: ArtifactRemarks { notes: Vec::from_iter(note), ..ArtifactRemarks::default() },
            ..RelatedChanges::default()
        };
        let supported = Classification::Supported.as_str();
        let change = self.is_preview().then(|| LifecycleChange {
            field: match self.version.stages() {
                [] => "classification",
                _ => "lifecycle",
            },
            before: Classification::Preview.to_string(),
            after: Some(supported.to_owned()),
        });
        let mut storage = AssessmentStorage::default();
        let assessment = self
            .options
            .policy
            .map(|policy| edited.assess(inputs.inputs, Some(policy), settings, &mut storage));
        let addition = Addition {
            sources: &edited.sources,
            profile: item,
            entry,
            like: entry.name,
            text: &text,
            place: Place { file, span },
            classification: supported,
            left_out: change.as_slice(),
            artifacts: &[],
            are_reported: true,
            is_part_unknown: false,
            winners: &[],
            errors: &edited.describe_errors(&errors),
            preview_helps: false,
        };
        Ok(report(&addition, related, assessment.as_ref()))
    }

    fn is_preview(&self) -> bool {
        self.version.classification_at(self.settings.now) == Classification::Preview
    }

    /// Fails if the version is past its preview, or if the edited `text` has no changes.
    fn validate(&self, text: &str) -> Result<(), EditError> {
        let profile = messages::describe_object(self.item);
        let entry = entry_title(self.request.entry);
        let current = self.version.classification_at(self.settings.now);
        if !self.is_preview() && current != Classification::Supported {
            return Err(EditError::NotPromotable {
                profile,
                entry,
                classification: current.to_string(),
            });
        }
        if text == self.item.source.text() {
            return Err(EditError::AlreadyListed {
                profile,
                entry,
                classification: Classification::Supported,
                wants_preview: false,
            });
        }
        Ok(())
    }

    /// Fails if an option only applies to a new version. Returns a note instead if another profile
    /// may need it.
    fn check_unused_option(&self) -> Result<Option<String>, EditError> {
        let option = match (self.options.artifacts, self.request.like) {
            (None, "") => return Ok(None),
            (None, _) => "--like",
            (Some(_), _) => "--artifacts",
        };
        let profile = messages::describe_object(self.item);
        let entry = entry_title(self.request.entry);
        if self.options.is_one_of_several {
            return Ok(Some(format!(
                "{profile} in {} already lists {entry}, so {option} is not used there",
                self.item.source.name()
            )));
        }
        Err(EditError::OptionNeedsNewVersion { profile, entry, option })
    }

    fn edit_text(&self, deprecations: &Deprecations) -> Option<String> {
        let item = self.item;
        let entry = self.request.entry;
        let now = self.settings.now;
        let mut editor = ObjectEditor::new(item)?;
        deprecations.apply(&mut editor, item, entry, now)?;
        if self.is_preview() {
            classify_as_supported(&mut editor, item, entry, self.version, now)?;
        }
        editor.finish()
    }
}

/// In a `lifecycle`, the `supported` stage starts now, and the other stages are kept.
fn classify_as_supported(
    editor: &mut ObjectEditor<'_>,
    item: &DecodedObject<'_>,
    entry: EntryKey<'_>,
    version: &ExpirableVersion<'_>,
    now: Time,
) -> Option<()> {
    let path = locate_entry(item.body.profile()?, entry)?.path();
    let supported = Classification::Supported;
    let (field, value) = if version.stages().is_empty() {
        ("classification", Fragment::Flow(json!(supported.as_str())))
    } else {
        let mut stages: Vec<_> = version
            .stages()
            .iter()
            .map(|stage| (*stage.classification, stage.start_time.time()))
            .filter(|(name, _)| *name != supported.as_str())
            .collect();
        let index = stages.partition_point(|(name, _)| classification_rank(name) < supported);
        stages.insert(index, (supported.as_str(), Some(now)));
        ("lifecycle", build_stages(stages))
    };
    let map = item.find_node(&path)?;
    editor.set(&path, map, field, value, ("version", false))
}
