//! Writes a version that has no template, or completes a listed one, from `--artifacts` alone.

mod entries;
mod images;

use cpcap_analysis::landscape::{DecodedObject, InputFile, ParsedFile, parse_files};
use cpcap_analysis::uses::{EntryKind, entry_title};
use cpcap_analysis::{Manifests, Snapshot, messages};
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::source::Place;
use cpcap_compare::verdict::Assessment;
use cpcap_edit::extend_object;

use super::artifact_matching::{ArtifactRequest, MatchedArtifacts};
use super::artifacts::find_reference_slots;
use super::selection::{check_profile, find_listed};
use super::{
    AddError, AddRequest, Addition, EditInputs, FlavorChange, NewVersion, RelatedChanges,
    VersionAction, describe_flavors, find_added,
};
use crate::editing::{
    AssessmentStorage, EditError, EditedFiles, require_editable, require_unpaused,
};

use entries::VersionWriter;
use images::{NewImages, list_new_images};

/// An edit that only adds to a profile.
pub(super) struct WrittenVersion {
    text: String,
    action: VersionAction,
    images: NewImages,
}

/// Writes the first version of a list.
pub(super) fn write_first<'a>(
    new: NewVersion<'a, '_>,
    snapshot: &Snapshot<'a>,
) -> Result<WrittenVersion, AddError> {
    let NewVersion { item, request, options, .. } = new;
    check_profile(item, snapshot, request.entry)?;
    if request.entry.what == EntryKind::ImageVersion && options.artifacts.is_none() {
        let reason = format!(
            "{} has no version to copy for {}; to write the first one, pass its images with --artifacts",
            messages::describe_object(item),
            entry_title(request.entry)
        );
        return Err(EditError::Unresolved { reason }.into());
    }
    write(new, VersionAction::Create, snapshot)
}

/// Adds the regions and flavors that a listed version lacks. Returns `None` if it lacks none, or if
/// the request is for something else.
pub(super) fn fill_listed<'a>(
    new: NewVersion<'a, '_>,
    snapshot: &Snapshot<'a>,
) -> Result<Option<WrittenVersion>, AddError> {
    let NewVersion { item, request, options, settings, .. } = new;
    let current = find_listed(item, request.entry)
        .map(|version| version.classification_at(settings.now).rank());
    let parent = snapshot.locate_profile(item).ok().and_then(|objects| objects.parent);
    if options.artifacts.is_none()
        || options.deprecate_previous
        || request.classification.is_some_and(|wanted| Some(wanted) != current)
        || parent.is_some_and(|parent| find_listed(parent, request.entry).is_some())
    {
        return Ok(None);
    }
    require_editable(item, snapshot)?;
    require_unpaused(item, request.entry)?;
    let written = write(new, VersionAction::Fill, snapshot)?;
    Ok((!written.images.mappings.is_empty()).then_some(written))
}

fn write<'a>(
    new: NewVersion<'a, '_>,
    action: VersionAction,
    snapshot: &Snapshot<'a>,
) -> Result<WrittenVersion, AddError> {
    let NewVersion { item, request, options, .. } = new;
    let entry = request.entry;
    let profile = messages::describe_object(item);
    let effective = snapshot.profile_for(item).map_err(|_| EditError::undecodable(item))?;
    let provider = snapshot.parents().provided(item, snapshot.sources).map(|found| found.provider);
    let slots = find_reference_slots(
        item,
        provider.map(|provider| &provider.fields),
        entry.image,
        entry.name,
    );
    let mut images = NewImages::default();
    if let Some(table) = options.artifacts {
        let Some(provider) = provider else {
            let reason = format!(
                "the provider of {profile} is not supported; write its `providerConfig` by hand"
            );
            return Err(EditError::Unresolved { reason }.into());
        };
        let artifacts = ArtifactRequest {
            table,
            image: entry.image,
            like: entry.name,
            version: entry.name,
            item,
            slots: &slots,
            effective: Some(&effective.profile),
            provider: provider.name,
            allows_missing_flavors: true,
            allows_missing_regions: options.allows_missing_regions || action == VersionAction::Fill,
        };
        if effective.profile.regions.is_empty() {
            let reason = format!("{profile} has no regions; add them to `spec.regions` first");
            return Err(EditError::Unresolved { reason }.into());
        }
        images = list_new_images(artifacts, &effective.profile, provider);
        if action == VersionAction::Create && images.mappings.is_empty() && images.errors.is_empty()
        {
            let message = format!(
                "no image is for the provider `{}` and a region of the profile",
                provider.name
            );
            images.errors.push(table.error(None, message));
        }
        if !images.errors.is_empty() {
            return Err(AddError::Artifacts {
                profile,
                errors: images.errors,
                remarks: images.remarks,
            });
        }
    }
    let writer = VersionWriter {
        item,
        entry,
        provider,
        has_capabilities: !effective.profile.machine_capabilities.is_empty(),
        is_new_image: effective
            .profile
            .machine_images
            .iter()
            .all(|image| *image.name != entry.image),
        classification: request.classification.unwrap_or(Classification::Supported),
    };
    let text = writer.build_object(&images).and_then(|object| extend_object(item, &object));
    Ok(WrittenVersion { text: text.ok_or(EditError::Uneditable { profile })?, action, images })
}

impl WrittenVersion {
    /// Assesses the edit. `files` are the parsed `inputs`.
    pub(super) fn report<T>(
        self,
        new: NewVersion<'_, '_>,
        inputs: EditInputs<'_>,
        files: &[ParsedFile<'_>],
        report: impl FnOnce(&Addition<'_>, RelatedChanges, Option<&Assessment<'_>>) -> T,
    ) -> Result<T, AddError> {
        let NewVersion { item, request, options, settings, .. } = new;
        let Self { text, action, images } = self;
        let entry = request.entry;
        let uneditable = || uneditable(item);
        let edited = EditedFiles::new(inputs.sources, [(item.file, text.as_str())]);
        let errors = edited.new_errors(files, settings);
        let file = edited.copies.get(&item.file).ok_or_else(uneditable)?.file;
        let output = parse_files(&edited.sources, &[InputFile { file, fault: None }]);
        let manifests = Manifests::new(&output, &[]);
        let (_, version) =
            find_added(&manifests.input.items, item, entry).ok_or_else(uneditable)?;

        let gained_regions = images.list_gained_regions();
        let added_flavors = images.list_added_flavors().into_iter().map(FlavorChange::Added);
        let matched = MatchedArtifacts {
            published: images.published,
            remarks: images.remarks,
            ..MatchedArtifacts::default()
        };
        let own = NewVersion { request: AddRequest { like: entry.name, ..request }, ..new };
        let mut flavors = describe_flavors(own, &matched, &edited, files).ok_or_else(uneditable)?;
        let groups = std::mem::take(&mut flavors.groups);
        let related = RelatedChanges {
            action,
            filled_references: images.mappings.len(),
            flavor_changes: if action == VersionAction::Fill {
                added_flavors.collect()
            } else {
                Vec::new()
            },
            gained_regions,
            lost_regions: Vec::from_iter(images.lacking_regions),
            missing_siblings: Vec::new(),
            completed_text: text.clone(),
            ..RelatedChanges::for_images(&matched, flavors)
        };
        let mut storage = AssessmentStorage::default();
        let assessment = options
            .policy
            .map(|policy| edited.assess(inputs.inputs, Some(policy), settings, &mut storage));
        let addition = Addition {
            sources: &edited.sources,
            profile: item,
            entry,
            like: entry.name,
            text: &text,
            place: Place { file, span: version.version.span },
            classification: version.classification_at(settings.now).as_str(),
            left_out: &[],
            artifacts: &[],
            are_reported: true,
            is_part_unknown: false,
            winners: &groups,
            errors: &edited.describe_errors(&errors),
            preview_helps: false,
        };
        Ok(report(&addition, related, assessment.as_ref()))
    }
}

fn uneditable(item: &DecodedObject<'_>) -> EditError {
    EditError::Uneditable { profile: messages::describe_object(item) }
}
