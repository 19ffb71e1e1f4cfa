//! Adds, completes or promotes a version, and reports the impact.

mod artifact_cells;
mod artifact_matching;
mod artifact_table;
mod artifacts;
mod boot_warnings;
mod build_facts;
mod build_features;
mod build_selection;
mod copied_variant;
mod copy;
mod deprecation;
mod flavor_edits;
mod flavor_keys;
mod flavors;
mod from_list;
mod inherited;
mod losses;
pub mod machine_types;
mod previous_stage;
mod profile_rows;
mod promotion;
mod region_edits;
mod release_manifest;
mod row_flavors;
mod selection;

use std::collections::HashMap;
use std::fmt;

pub use artifact_matching::ArtifactRemarks;
pub(crate) use artifact_table::ArtifactError;
pub use artifact_table::ArtifactTable;
pub use artifacts::BlankReference;
pub use boot_warnings::BootWarning;
pub use flavors::{FlavorChange, FlavorGroup};
pub use losses::ImageLoss;
pub use previous_stage::PreviousStage;

pub use crate::editing::EditInputs;
use crate::editing::{
    AssessmentStorage, EditError, EditedFiles, find_version, require_editable, require_unpaused,
};
use cpcap_analysis::landscape::{DecodedObject, InputFile, ParsedFile, parse_files};
use cpcap_analysis::resolution::image_locations::ImageReferenceField;
use cpcap_analysis::uses::{EntryKey, EntryKind, entry_title};
use cpcap_analysis::{Manifests, Snapshot, messages};
use cpcap_base::config::{Preview, Settings};
use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::time::Time;
use cpcap_base::source::{Place, Sources};
use cpcap_compare::verdict::{Assessment, LandscapePolicy};
use cpcap_linter::lint::introduced_errors;

use artifact_matching::{ArtifactRequest, MatchedArtifacts};
use artifacts::{find_reference_slots, list_blank_references};
use copy::VersionCopier;
use deprecation::{Deprecations, plan_deprecations};
use flavor_edits::FlavorEdits;
use promotion::Promotion;
use selection::{
    check_profile, find_listed, find_template_profile, has_supported_patch, is_unreleased_line,
    read_profile, select_template,
};

#[derive(Clone, Copy, Debug)]
pub struct AddRequest<'r> {
    /// The new entry: a Kubernetes version or an image version.
    pub entry: EntryKey<'r>,
    /// The version to copy. If empty, the nearest lower version is used.
    pub like: &'r str,
    /// Defaults to `preview` for a copy of a preview version and for a patch of a minor that is only
    /// in preview, and otherwise to `supported`.
    pub classification: Option<Classification>,
    /// The profile's name. Required if several list the copied version.
    pub profile: Option<&'r str>,
    /// Whether a new image may have a name that looks like a typo of another.
    pub allows_similar_name: bool,
}

impl<'r> AddRequest<'r> {
    /// The entry to copy.
    fn template(self) -> EntryKey<'r> {
        EntryKey { name: self.like, ..self.entry }
    }
}

/// A lifecycle field that is not copied verbatim.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LifecycleChange {
    /// `expirationDate`, `classification` or `lifecycle`.
    pub field: &'static str,
    /// The value in the copied version.
    pub before: String,
    /// The value in the new version, if any.
    pub after: Option<String>,
}

/// A new version in a profile.
#[derive(Debug)]
pub struct Addition<'a> {
    /// The original and the edited files.
    pub sources: &'a Sources,
    /// The profile before the edit.
    pub profile: &'a DecodedObject<'a>,
    pub entry: EntryKey<'a>,
    pub like: &'a str,
    /// The new text of the profile's file.
    pub text: &'a str,
    /// The new entry in it.
    pub place: Place,
    /// The new version's current classification.
    pub classification: &'a str,
    pub left_out: &'a [LifecycleChange],
    /// The blank image references, in file order.
    pub artifacts: &'a [BlankReference],
    /// Whether `lint` reports an error for each of them until it is filled in.
    pub are_reported: bool,
    /// Whether the provider is unsupported, so that `providerConfig` was not updated.
    pub is_part_unknown: bool,
    /// The machine types, grouped by selected flavor.
    pub winners: &'a [FlavorGroup],
    /// The errors that the edit introduces, apart from blank image references.
    pub errors: &'a [String],
    /// Whether classifying the version as preview would resolve those errors.
    pub preview_helps: bool,
}

/// Further changes to make together with the new version.
#[derive(Clone, Copy, Default)]
pub struct AddOptions<'a> {
    pub artifacts: Option<&'a ArtifactTable>,
    /// Whether a copied flavor for which `artifacts` has no rows is left out.
    pub allows_missing_flavors: bool,
    /// The same for a region of a flavor.
    pub allows_missing_regions: bool,
    /// The source of the image references if there are no `artifacts`.
    pub previous_stage: Option<PreviousStage<'a>>,
    /// Whether a version that is already listed is made `supported`.
    pub promotes: bool,
    /// Whether the options may be meant for another profile.
    pub is_one_of_several: bool,
    pub deprecate_previous: bool,
    /// The expiration date for the deprecated versions.
    pub expiration: Option<Time>,
    /// If set, the edit of this one profile is compared with the input, and assessed by this policy.
    pub policy: Option<LandscapePolicy<'a>>,
}

/// What an edit does to the requested version.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum VersionAction {
    #[default]
    Add,
    /// Writes the first version of a list, without a template.
    Create,
    /// Adds image references to a listed version.
    Fill,
    /// Makes a preview version `supported`. It keeps its `expiration`.
    Promote { expiration: Option<Time> },
    /// The version is already supported, so only its predecessors change.
    Keep,
}

/// The outcome of [`AddOptions`].
#[derive(Debug, Default)]
pub struct RelatedChanges {
    pub action: VersionAction,
    /// Whether the new version is a preview by default, and therefore supersedes no other.
    pub stays_in_preview: bool,
    pub filled_references: usize,
    /// The landscape that they were copied from.
    pub source_landscape: Option<String>,
    pub flavor_changes: Vec<FlavorChange>,
    pub losses: Vec<ImageLoss>,
    /// The machine types that get an image which they cannot boot.
    pub unbootable: Vec<String>,
    pub boot_warnings: Vec<BootWarning>,
    /// The variants, such as `2.2.0-gen2`, that the copied release has and the new one lacks.
    pub missing_siblings: Vec<String>,
    /// The offered regions that some flavor loses.
    pub lost_regions: Vec<String>,
    pub gained_regions: Vec<String>,
    /// The name of each flavor, by the capabilities that JSON has for it.
    pub flavor_names: std::collections::BTreeMap<String, String>,
    pub remarks: ArtifactRemarks,
    /// The deprecated versions, each with its new expiration date, if it gets one.
    pub deprecated: Vec<(String, Option<Time>)>,
    pub expiration: Option<Time>,
    /// Whether deprecating the previous version would resolve all new errors.
    pub deprecation_helps: bool,
    /// The edited file, with the copied references in place of the blank ones.
    pub completed_text: String,
}

impl RelatedChanges {
    fn for_images(matched: &MatchedArtifacts, flavors: flavors::AddedFlavors) -> Self {
        let replaced = matched.values.values().filter(|value| !value.is_empty()).count();
        Self {
            filled_references: replaced
                + matched.flavors.count_references()
                + matched.regions.added.len(),
            flavor_changes: flavors.changes,
            losses: flavors.losses,
            unbootable: flavors.unbootable,
            boot_warnings: flavors.boot_warnings,
            missing_siblings: flavors.missing_siblings,
            lost_regions: matched.regions.lost.iter().cloned().collect(),
            gained_regions: matched.regions.gained.iter().cloned().collect(),
            flavor_names: flavors.names,
            remarks: matched.remarks.clone(),
            ..Self::default()
        }
    }

    /// Returns the name of the flavor with these capabilities. An architecture names itself.
    pub fn name_flavor<'a>(&'a self, capabilities: &'a str) -> &'a str {
        self.flavor_names.get(capabilities).map_or(capabilities, String::as_str)
    }
}

#[derive(Debug)]
pub enum AddError {
    Edit(EditError),
    /// The profile has a provider for which Garden Linux publishes no images.
    Unpublished {
        profile: String,
    },
    /// The suffix of the version names a variant that only another provider has.
    NoSuchVariant {
        profile: String,
    },
    Artifacts {
        profile: String,
        errors: Vec<ArtifactError>,
        remarks: ArtifactRemarks,
    },
}

impl fmt::Display for AddError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Edit(error) => error.fmt(f),
            Self::Unpublished { profile } => write!(
                f,
                "the release manifests have no images for the provider of {profile}; pass them as CSV"
            ),
            Self::NoSuchVariant { profile } => {
                write!(f, "the release has no such variant for the provider of {profile}")
            }
            Self::Artifacts { profile, .. } => {
                write!(f, "--artifacts does not match {profile}; no files were changed")
            }
        }
    }
}

impl std::error::Error for AddError {}

impl From<EditError> for AddError {
    fn from(error: EditError) -> Self {
        Self::Edit(error)
    }
}

/// Adds a version. The result borrows temporary data, so it is passed to `report`. Fails unless exactly
/// one profile lists the version to copy, if the new version exists, or if the file cannot be edited safely.
pub fn add_version<T>(
    inputs: EditInputs<'_>,
    request: AddRequest<'_>,
    options: AddOptions<'_>,
    settings: &Settings,
    report: impl FnOnce(&Addition<'_>, RelatedChanges, Option<&Assessment<'_>>) -> T,
) -> Result<T, AddError> {
    let sources = inputs.sources;
    let entry = request.entry;
    let now = settings.now;
    let files = parse_files(sources, inputs.inputs);
    let manifests = Manifests::new(&files, &[]);
    let snapshot = manifests.snapshot(sources, &settings.provider_rules);
    let is_promotable = |item: &DecodedObject<'_>| {
        options.promotes
            && find_listed(item, entry)
                .is_some_and(|version| version.classification_at(now) == Classification::Preview)
    };
    let (item, like) = select_template(&snapshot, inputs, request, &is_promotable)?;
    let own = NewVersion { item, template: item, request, options, settings };
    if like.is_empty() {
        return from_list::write_first(own, &snapshot)?.report(own, inputs, &files, report);
    }
    let Some(version) = find_listed(item, entry) else {
        let request = AddRequest { like, ..request };
        let template = find_template_profile(item, request, &snapshot)?;
        // A minor has only one supported version, and a project cannot deprecate its parent's.
        let is_taken = !template.is_same_object(item)
            && template
                .body
                .profile()
                .is_some_and(|parent| has_supported_patch(parent, entry, now));
        let classification = request.classification.or(is_taken.then_some(Classification::Preview));
        let request = AddRequest { classification, ..request };
        let copy = NewVersion { item, template, request, options, settings };
        return copy_version(copy, inputs, &files, &snapshot, report);
    };
    if let Some(filled) = from_list::fill_listed(own, &snapshot)? {
        return filled.report(own, inputs, &files, report);
    }
    if !options.promotes {
        return Err(AddError::Edit(EditError::AlreadyListed {
            profile: messages::describe_object(item),
            entry: entry_title(entry),
            classification: version.classification_at(now).rank(),
            wants_preview: request.classification == Some(Classification::Preview),
        }));
    }
    require_editable(item, &snapshot)?;
    require_unpaused(item, entry)?;
    let promotion = Promotion { item, version, request, options, settings };
    Ok(promotion.run(inputs, &files, report)?)
}

/// A request to write a version.
#[derive(Clone, Copy)]
struct NewVersion<'a, 'r> {
    item: &'a DecodedObject<'a>,
    /// The profile that defines the copied version: `item`, or its parent.
    template: &'a DecodedObject<'a>,
    /// Its `like` is set if a version is copied.
    request: AddRequest<'r>,
    options: AddOptions<'r>,
    settings: &'r Settings,
}

/// Adds a version and assesses the edit. `files` and `snapshot` are those of the `inputs`.
fn copy_version<'a, T>(
    new: NewVersion<'a, '_>,
    inputs: EditInputs<'_>,
    files: &[ParsedFile<'_>],
    snapshot: &Snapshot<'a>,
    report: impl FnOnce(&Addition<'_>, RelatedChanges, Option<&Assessment<'_>>) -> T,
) -> Result<T, AddError> {
    let item = new.item;
    let request = new.request;
    let options = new.options;
    let settings = new.settings;
    let sources = inputs.sources;
    let entry = request.entry;
    let like = request.like;
    let now = settings.now;
    let template = new.template;
    let is_inherited = !template.is_same_object(item);
    check_profile(item, snapshot, entry)?;
    let (spec, extension) = read_profile(template, snapshot, entry)?;
    if is_inherited && options.deprecate_previous {
        let reason = format!(
            "{} cannot deprecate the versions of its parent; remove --deprecate-previous",
            messages::describe_object(item)
        );
        return Err(EditError::Unresolved { reason }.into());
    }
    let fields = extension.as_ref().map(|extension| &extension.provider.fields);
    let slots = find_reference_slots(template, fields, entry.image, like);
    let mut matched = new_references(new, &slots, snapshot)?;
    let previous_stage = if is_inherited { None } else { options.previous_stage };
    if let Some(stage) = previous_stage {
        stage.fill_in(item, &snapshot.input.all(), fields, request, &mut matched);
    }
    let copier_for = |classification: Option<Classification>, deprecate: bool| {
        let request = AddRequest { classification, ..request };
        // A patch of an unreleased minor does not replace the released versions.
        let supersedes = classification.is_some() || !is_unreleased_line(spec, entry, now);
        let deprecations = if deprecate && supersedes && !is_inherited {
            plan_deprecations(spec, entry, options.expiration, now)
        } else {
            Deprecations::default()
        };
        VersionCopier::new(template, spec, extension.as_ref(), request, deprecations, now)
            .with_flavors(&matched.flavors)
            .with_regions(&matched.regions)
    };
    let deprecate = options.deprecate_previous;
    let copier = copier_for(request.classification, deprecate);
    let uneditable = || EditError::Uneditable { profile: messages::describe_object(item) };
    let edit_text = |copier: &VersionCopier<'_>, references: &HashMap<FieldPath, String>| {
        let text = copier.edit_text(references)?;
        if is_inherited {
            inherited::move_to_child(template, &text, item, entry)
        } else {
            Some(text)
        }
    };
    let text = edit_text(&copier, &matched.values).ok_or_else(uneditable)?;
    // For validation, the copied references stand in for those that are left blank.
    let mut known_references = matched.values.clone();
    known_references.retain(|_, value| !value.is_empty());
    let completed_text = if known_references.len() == matched.values.len() {
        text.clone()
    } else {
        edit_text(&copier, &known_references).ok_or_else(uneditable)?
    };
    let apply = |text: &str| EditedFiles::new(sources, [(item.file, text)]);
    let mut edited = apply(&completed_text);
    let errors = edited.new_errors(files, settings);
    let resolves_errors = |classification, deprecate| {
        !errors.is_empty()
            && edit_text(&copier_for(classification, deprecate), &known_references)
                .is_some_and(|text| apply(&text).new_errors(files, settings).is_empty())
    };

    let file = edited.sources.add(item.source.with_text(text.as_str()));
    let output = parse_files(&edited.sources, &[InputFile { file, fault: None }]);
    let new_manifests = Manifests::new(&output, &[]);
    let (new_item, version) =
        find_added(&new_manifests.input.items, item, entry).ok_or_else(uneditable)?;
    let blanks = match options.artifacts {
        Some(_) => Vec::new(),
        None => {
            list_blank_references(new_item, fields, (entry.image, entry.name), (template, like))
        }
    };
    let are_reported = blanks.is_empty()
        || introduced_errors(&errors, apply(&text).new_errors(files, settings)).len()
            >= blanks.len();
    let mut flavors = describe_flavors(new, &matched, &edited, files).ok_or_else(uneditable)?;
    let groups = std::mem::take(&mut flavors.groups);
    let related = RelatedChanges {
        stays_in_preview: request.classification.is_none()
            && copier.classification == Classification::Preview,
        source_landscape: previous_stage.map(|stage| stage.name.to_owned()),
        deprecated: copier.deprecations.versions.clone(),
        expiration: options.expiration,
        deprecation_helps: resolves_errors(request.classification, true),
        completed_text,
        ..RelatedChanges::for_images(&matched, flavors)
    };
    let span = version.version.span;
    let mut storage = AssessmentStorage::default();
    let assessment = options
        .policy
        .map(|policy| edited.assess(inputs.inputs, Some(policy), settings, &mut storage));
    let addition = Addition {
        sources: &edited.sources,
        profile: item,
        entry,
        like,
        text: &text,
        place: Place { file, span },
        classification: version.classification_at(now).as_str(),
        left_out: &copier.lifecycle_changes,
        artifacts: &blanks,
        are_reported,
        is_part_unknown: copier.is_provider_unsupported(),
        winners: &groups,
        errors: &edited.describe_errors(&errors),
        preview_helps: resolves_errors(Some(Classification::Preview), deprecate),
    };
    Ok(report(&addition, related, assessment.as_ref()))
}

/// Describes the flavors of the new version in the `edited` copies of `files`.
fn describe_flavors(
    new: NewVersion<'_, '_>,
    matched: &MatchedArtifacts,
    edited: &EditedFiles,
    files: &[ParsedFile<'_>],
) -> Option<flavors::AddedFlavors> {
    if new.request.entry.what != EntryKind::ImageVersion {
        return Some(flavors::AddedFlavors::default());
    }
    let output = edited.parse();
    let context = files.iter().filter(|file| file.file != new.item.file);
    let manifests = Manifests::with_preview(&output, context, Preview::default());
    let snapshot = manifests.snapshot(&edited.sources, &new.settings.provider_rules);
    let (item, _) = find_added(&snapshot.input.items, new.item, new.request.entry)?;
    Some(flavors::describe_added_flavors(item, &snapshot, new.request, matched))
}

/// Returns the value for each image reference, from the table or else blank, and remarks on the table.
fn new_references<'a>(
    NewVersion { item, template, request, options, .. }: NewVersion<'a, '_>,
    slots: &[ImageReferenceField<'_>],
    snapshot: &Snapshot<'a>,
) -> Result<MatchedArtifacts, AddError> {
    let Some(table) = options.artifacts else {
        let blanks = slots.iter().map(|slot| (slot.path.clone(), String::new()));
        return Ok(MatchedArtifacts {
            values: blanks.collect(),
            flavors: FlavorEdits::new(template, slots),
            ..MatchedArtifacts::default()
        });
    };
    let effective = snapshot.profile_for(item).ok();
    let profile = effective.map(|effective| &effective.profile);
    let extension = snapshot.parents().provided(item, snapshot.sources);
    let provider = extension.map_or("", |extension| extension.provider.name);
    let artifacts = ArtifactRequest {
        table,
        image: request.entry.image,
        like: request.like,
        version: request.entry.name,
        item: template,
        slots,
        effective: profile,
        provider,
        allows_missing_flavors: options.allows_missing_flavors,
        allows_missing_regions: options.allows_missing_regions,
    };
    if artifacts.is_unpublished() {
        return Err(AddError::Unpublished { profile: messages::describe_object(item) });
    }
    if options.is_one_of_several && artifacts.is_variant_of_other_provider() {
        return Err(AddError::NoSuchVariant { profile: messages::describe_object(item) });
    }
    let matched = artifacts.run();
    if matched.errors.is_empty() {
        return Ok(matched);
    }
    Err(AddError::Artifacts {
        profile: messages::describe_object(item),
        errors: matched.errors,
        remarks: matched.remarks,
    })
}

/// Finds the edited counterpart of `original`, and the new version in it.
fn find_added<'a>(
    items: &'a [DecodedObject<'a>],
    original: &DecodedObject<'_>,
    entry: EntryKey<'_>,
) -> Option<(&'a DecodedObject<'a>, &'a ExpirableVersion<'a>)> {
    let item = items.iter().find(|item| {
        (item.document.index, &item.object.prefix)
            == (original.document.index, &original.object.prefix)
    })?;
    Some((item, find_version(item.body.profile()?, entry)?))
}
