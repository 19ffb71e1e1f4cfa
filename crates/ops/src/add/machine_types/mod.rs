//! Adds machine types from a catalog to a profile.

mod facts;
mod images;
mod insertion;

use std::collections::{BTreeMap, BTreeSet};

use schemars::JsonSchema;
use serde::Serialize;

pub use facts::NewMachineType;

use cpcap_analysis::landscape::forms::ShootForm;
use cpcap_analysis::landscape::{DecodedObject, parse_files};
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_analysis::uses::EntryKind;
use cpcap_analysis::{Manifests, messages};
use cpcap_base::config::Settings;
use cpcap_base::machine_catalog::Availability;
use cpcap_base::model::cloudprofile::MachineType;
use cpcap_base::source::FileId;
use cpcap_edit::{ObjectEditor, finish_all};
use cpcap_gardener::hardware::HardwareIndex;
use cpcap_gardener::matching::NamePattern;

use crate::editing::{
    EditError, EditInputs, EditedFiles, EditedProfile, ProfileChoice, list_missing_entries,
};

#[derive(Clone, Copy)]
pub struct MachineTypeRequest<'r> {
    /// A name or a glob, as it was given.
    pub name: &'r str,
    pub pattern: &'r NamePattern,
    /// The machine type that supplies what the catalog lacks.
    pub like: Option<&'r str>,
    pub profiles: ProfileChoice<'r>,
}

/// The machine types that one profile gains.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct MachineTypeAddition {
    /// The profile.
    pub profile: EditedProfile,
    /// The new machine types.
    pub added: Vec<NewMachineType>,
    /// The matching machine types that the profile already has.
    pub existing: Vec<String>,
    /// The fields that the closest existing machine types have, but the new ones lack.
    pub omitted_fields: BTreeSet<String>,
    /// The machine types that a glob matches, but that cannot be Linux nodes, with the reason.
    pub skipped: BTreeMap<String, Availability>,
    /// The kinds of entry that the profile lacked before the edit.
    #[serde(skip)]
    pub missing_entries: Vec<EntryKind>,
    #[serde(skip)]
    pub file_id: FileId,
    /// The profile's position among the objects.
    #[serde(skip)]
    position: usize,
}

impl MachineTypeAddition {
    /// Whether the profile has an image yet.
    pub fn has_images(&self) -> bool {
        !self.missing_entries.contains(&EntryKind::ImageVersion)
    }

    /// Whether no node of a new type would start.
    pub fn fails(&self) -> bool {
        self.added.iter().any(|new| {
            new.availability > Availability::Restricted
                || new.images.is_empty() && self.has_images()
                || new.images.iter().any(|image| image.problem.is_some())
        })
    }
}

/// Returns the additions to each selected profile, and the edited files.
pub fn add_machine_types(
    inputs: EditInputs<'_>,
    request: MachineTypeRequest<'_>,
    settings: &Settings,
) -> Result<(Vec<MachineTypeAddition>, BTreeMap<FileId, String>), EditError> {
    let files = parse_files(inputs.sources, inputs.inputs);
    let manifests = Manifests::new(&files, &[]).with_shoot_form(ShootForm::Stored);
    let snapshot = manifests.snapshot(inputs.sources, &settings.provider_rules);
    let mut positions = request.profiles.list_candidates(inputs, &snapshot)?;
    // Among several profiles, a catalog has to show which of them it describes.
    let is_alone = positions.len() == 1;
    let index_hardware = |position: usize| {
        let item = snapshot.objects()[position];
        let spec = snapshot
            .profile_for(item)
            .map_or(item.body.profile(), |effective| Some(&effective.profile))?;
        let catalogs = item.source.machine_catalogs.as_deref();
        Some(if is_alone {
            HardwareIndex::for_new_types(spec, catalogs)
        } else {
            item.hardware(spec)
        })
    };
    let indexes: BTreeMap<usize, HardwareIndex<'_>> = positions
        .iter()
        .filter_map(|position| Some((*position, index_hardware(*position)?)))
        .collect();
    positions.retain(|position| {
        list_names(&indexes[position]).any(|name| request.pattern.matches(name))
    });
    if positions.is_empty() {
        let reason = describe_unlisted(request.name, &indexes);
        return Err(EditError::Unresolved { reason });
    }
    request.profiles.require_editable(&positions, &messages::quoted(request.name), &snapshot)?;

    let mut additions = Vec::new();
    let mut editors: BTreeMap<FileId, Vec<ObjectEditor<'_>>> = BTreeMap::new();
    for position in positions {
        let item = snapshot.objects()[position];
        let effective = snapshot.profile_for(item).map_err(|_| EditError::undecodable(item))?;
        let mut addition = plan_addition(effective, &indexes[&position], request, position)?;
        if !addition.added.is_empty() {
            let editor = insertion::insert_machine_types(effective, &mut addition);
            editors.entry(item.file).or_default().push(editor.ok_or_else(|| uneditable(item))?);
        }
        additions.push(addition);
    }
    let mut texts = BTreeMap::new();
    for (file, editors) in editors {
        let first = additions.iter().find(|addition| addition.file_id == file);
        let profile = first.map(|addition| addition.profile.to_string()).unwrap_or_default();
        texts.insert(file, finish_all(&editors).ok_or(EditError::Uneditable { profile })?);
    }
    let edited =
        EditedFiles::new(inputs.sources, texts.iter().map(|(file, text)| (*file, text.as_str())));
    edited.with_snapshot(&files, settings, |snapshot| {
        for addition in &mut additions {
            if let Ok(profile) = snapshot.profile_for(snapshot.objects()[addition.position]) {
                images::add_selected_images(profile, &mut addition.added, settings.now);
            }
        }
    });
    Ok((additions, texts))
}

fn uneditable(item: &DecodedObject<'_>) -> EditError {
    EditError::Uneditable { profile: messages::describe_object(item) }
}

fn list_names<'i>(index: &'i HardwareIndex<'_>) -> impl Iterator<Item = &'i str> {
    index.catalogs.iter().flat_map(|catalog| catalog.types.keys().map(String::as_str))
}

fn describe_unlisted(name: &str, indexes: &BTreeMap<usize, HardwareIndex<'_>>) -> String {
    let listed: BTreeSet<&str> = indexes.values().flat_map(list_names).collect();
    if listed.is_empty() && indexes.values().any(|index| !index.coincidences.is_empty()) {
        return "the catalog has other sizes for the profile's machine types, so it seems to describe \
                another cloud; correct the sizes, or remove those rows"
            .to_owned();
    }
    if listed.is_empty() && indexes.len() > 1 {
        return "no machine catalog describes one of the profiles; pass a cloud's catalog with \
                --machine-catalog, and select its profile with --profile"
            .to_owned();
    }
    if listed.is_empty() {
        return "no machine catalog describes the profile; pass its cloud's catalog with --machine-catalog, \
                or a CSV file with the columns name, cpu, gpu and memory".to_owned();
    }
    let hint = messages::suggest_alternatives(name, "machine types", &listed);
    format!("the catalog has no machine type {}{hint}", messages::quoted(name))
}

fn plan_addition(
    profile: &EffectiveProfile<'_>,
    index: &HardwareIndex<'_>,
    request: MachineTypeRequest<'_>,
    position: usize,
) -> Result<MachineTypeAddition, EditError> {
    let listed = &profile.profile.machine_types;
    let names: BTreeSet<&str> =
        list_names(index).filter(|name| request.pattern.matches(name)).collect();
    let (existing, mut new): (Vec<&str>, Vec<&str>) =
        names.into_iter().partition(|name| listed.find(name).is_some());
    let mut skipped = BTreeMap::new();
    if request.pattern.is_glob() {
        new.retain(|name| match index.look_up(name).determine_availability() {
            Availability::Available => true,
            reason => {
                skipped.insert((*name).to_owned(), reason);
                false
            }
        });
    }
    let like = request.like.map(|name| find_model(profile, name)).transpose()?;
    let added = facts::describe_machine_types(profile, index, &new, like)
        .map_err(|reason| EditError::Unresolved { reason })?;
    Ok(MachineTypeAddition {
        profile: EditedProfile::new(profile.item),
        added,
        existing: existing.into_iter().map(str::to_owned).collect(),
        omitted_fields: BTreeSet::new(),
        skipped,
        missing_entries: list_missing_entries(profile.item),
        file_id: profile.item.file,
        position,
    })
}

fn find_model<'p, 'a>(
    profile: &'p EffectiveProfile<'a>,
    name: &str,
) -> Result<&'p MachineType<'a>, EditError> {
    let listed = &profile.profile.machine_types;
    listed.find(name).ok_or_else(|| {
        let known = listed.iter().map(|entry| *entry.name).collect();
        let reason = format!(
            "--like: {} has no machine type {}{}",
            messages::describe_object(profile.item),
            messages::quoted(name),
            messages::suggest_alternatives(name, "machine types", &known)
        );
        EditError::Unresolved { reason }
    })
}
