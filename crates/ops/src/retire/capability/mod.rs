//! Plans the removal of a capability, or of one of its values.

mod edit;
mod effects;

use std::collections::{BTreeMap, BTreeSet};

use cpcap_analysis::landscape::forms::ShootForm;
use cpcap_analysis::landscape::{DecodedObject, parse_files};
use cpcap_analysis::{Manifests, Snapshot, messages};
use cpcap_base::advice::Call;
use cpcap_base::config::Settings;
use cpcap_base::model::cloudprofile::CapabilityDefinition;
use cpcap_base::source::FileId;
use cpcap_edit::{ObjectEditor, finish_all};
use cpcap_gardener::capability::ARCHITECTURE;
use cpcap_gardener::matching::{CapabilityRequirement, CapabilitySelector};
use schemars::JsonSchema;
use serde::Serialize;

use crate::editing::{EditError, EditInputs, EditedFiles, EditedProfile, ProfileChoice};

/// A capability, or only one of its values.
#[derive(Clone, Copy, Debug, Serialize, JsonSchema)]
pub struct RetiredCapability<'r> {
    /// The name of the capability.
    pub capability: &'r str,
    /// The value. Omitted if the whole capability is retired.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<&'r str>,
}

impl<'r> RetiredCapability<'r> {
    /// Reads `NAME` or `NAME=VALUE`.
    pub fn parse(text: &'r str) -> Self {
        match text.split_once('=') {
            Some((capability, value)) => Self { capability, value: Some(value) },
            None => Self { capability: text, value: None },
        }
    }

    pub fn title(self) -> String {
        match self.value {
            Some(value) => format!("value `{value}` of capability `{}`", self.capability),
            None => format!("capability `{}`", self.capability),
        }
    }
}

/// The plan for one profile.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct CapabilityPlan {
    /// The profile.
    pub profile: EditedProfile,
    /// What has to be resolved before the removal. Empty if it is possible now.
    pub needs: Vec<CapabilityNeed>,
    /// What the removal deletes.
    pub removal: CapabilityRemoval,
    #[serde(skip)]
    pub file_id: FileId,
    /// Selects the machine types that have only the retired value.
    #[serde(skip)]
    pub selector: CapabilitySelector,
}

/// Something that still needs the capability or value.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(tag = "kind", rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum CapabilityNeed {
    /// A machine type has no other value.
    MachineType {
        /// Its name.
        name: String,
        /// The pools that use it.
        pools: Vec<String>,
    },
    /// An image version has no flavor with another value.
    Version {
        /// The name of the image.
        image: String,
        /// The version.
        version: String,
        /// The architecture to which this applies. Omitted if it applies to all.
        #[serde(skip_serializing_if = "Option::is_none")]
        architecture: Option<String>,
    },
    /// Machine types would get another flavor because they omit the capability, and may not boot it.
    UnknownValue {
        /// Their names.
        machine_types: Vec<String>,
    },
    /// Pools would get another image.
    Pools {
        /// The Shoots, each with its pool.
        pools: Vec<String>,
        /// The flavor that they run.
        before: String,
        /// The flavor that they would get. Omitted if there is none.
        #[serde(skip_serializing_if = "Option::is_none")]
        after: Option<String>,
    },
    /// Machine types would get another answer, or none.
    Answers {
        /// Their names.
        machine_types: Vec<String>,
        /// The first image version in which that happens.
        version: String,
        /// The flavor that they get now. Omitted if the version is incompatible.
        #[serde(skip_serializing_if = "Option::is_none")]
        before: Option<String>,
        /// What would happen instead.
        after: String,
    },
    /// Machine types would get another image, and the input does not show which pools run it.
    UnknownPools,
    /// A NamespacedCloudProfile names it.
    Project {
        /// Its namespace and name.
        name: String,
        /// The name of its file.
        file: String,
        /// Whether it comes from an export, so that it has no manifest.
        is_stored: bool,
        /// The file, unless it is rendered.
        #[serde(skip)]
        path: Option<String>,
    },
}

/// What the removal deletes.
#[derive(Debug, Default, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct CapabilityRemoval {
    /// The number of machine types that list the capability or value.
    pub machine_types: usize,
    /// The number of flavors that list it and stay.
    pub edited_flavors: usize,
    /// The image versions that lose a flavor, together with its provider images.
    pub versions_with_removed_flavors: BTreeSet<String>,
}

/// Returns the plan for each selected profile, and the files with the removals that are possible now.
pub fn plan_capability_retirement(
    inputs: EditInputs<'_>,
    retired: RetiredCapability<'_>,
    profiles: ProfileChoice<'_>,
    settings: &Settings,
    assumes_no_other_pools: bool,
) -> Result<(Vec<CapabilityPlan>, BTreeMap<FileId, String>), EditError> {
    if retired.capability == ARCHITECTURE && retired.value.is_none() {
        let reason =
            "`architecture` is mandatory; to retire one of its values, use `architecture=VALUE`"
                .to_owned();
        return Err(EditError::Unresolved { reason });
    }
    let files = parse_files(inputs.sources, inputs.inputs);
    let manifests = Manifests::new(&files, &[]).with_shoot_form(ShootForm::Stored);
    let snapshot = manifests.snapshot(inputs.sources, &settings.provider_rules);
    let positions = select_profiles(inputs, retired, profiles, &snapshot, &settings.call)?;
    let mut plans = Vec::new();
    let mut possible: BTreeMap<FileId, Vec<ObjectEditor<'_>>> = BTreeMap::new();
    let mut texts = BTreeMap::new();
    for position in positions {
        let item = snapshot.objects()[position];
        let uneditable = || EditError::Uneditable { profile: messages::describe_object(item) };
        let draft = edit::draft_removal(item, retired, &snapshot).ok_or_else(uneditable)?;
        let text = draft.editor.finish().ok_or_else(uneditable)?;
        let edited = EditedFiles::new(inputs.sources, [(item.file, text.as_str())]);
        let mut needs = edited.with_snapshot(&files, settings, |after| {
            effects::list_needs(position, retired, &draft, (&snapshot, after), settings.now)
        });
        needs.retain(|need| {
            !(assumes_no_other_pools && matches!(need, CapabilityNeed::UnknownPools))
        });
        if needs.is_empty() && !draft.editor.edits.is_empty() {
            let editors = possible.entry(item.file).or_default();
            editors.push(draft.editor);
            let text = if editors.len() == 1 {
                text
            } else {
                finish_all(editors).ok_or_else(uneditable)?
            };
            texts.insert(item.file, text);
        }
        plans.push(CapabilityPlan {
            profile: EditedProfile::new(item),
            needs,
            removal: draft.removal,
            file_id: item.file,
            selector: select_exclusive_types(retired, list_definitions(item, &snapshot)),
        });
    }
    Ok((plans, texts))
}

/// Returns the positions of the profiles that define the capability or value, or inherit its definition.
fn select_profiles(
    inputs: EditInputs<'_>,
    retired: RetiredCapability<'_>,
    profiles: ProfileChoice<'_>,
    snapshot: &Snapshot<'_>,
    call: &Call,
) -> Result<Vec<usize>, EditError> {
    let mut positions = profiles.list_candidates(inputs, snapshot)?;
    let definitions_at =
        |position: &usize| list_definitions(snapshot.objects()[*position], snapshot);
    let all: Vec<_> = positions.iter().flat_map(definitions_at).collect();
    let is_named = |definition: &&CapabilityDefinition<'_>| *definition.name == retired.capability;
    let has_value = |definition: &CapabilityDefinition<'_>| {
        retired.value.is_none_or(|value| definition.values.iter().any(|known| known.value == value))
    };
    positions.retain(|position| definitions_at(position).iter().filter(is_named).any(has_value));
    if positions.is_empty() {
        for position in profiles.list_candidates(inputs, snapshot)? {
            profiles.require_editable(&[position], "", snapshot)?;
        }
        let values: BTreeSet<&str> = all
            .iter()
            .copied()
            .filter(is_named)
            .flat_map(|definition| definition.values.iter())
            .map(|value| value.value)
            .collect();
        let hint = match retired.value {
            Some(value) if !values.is_empty() => {
                messages::suggest_alternatives(value, "values", &values)
            }
            _ => {
                let names = all.iter().map(|definition| *definition.name).collect();
                messages::suggest_alternatives(retired.capability, "capabilities", &names)
            }
        };
        return Err(EditError::Unlisted { kind: "profile", entry: retired.title(), hint });
    }
    profiles.require_editable(&positions, &retired.title(), snapshot)?;
    let is_last = |position: &usize| {
        definitions_at(position)
            .iter()
            .filter(is_named)
            .any(|definition| definition.values.len() == 1)
    };
    if retired.value.is_some() && positions.iter().any(is_last) {
        let advice = if retired.capability == ARCHITECTURE {
            String::new()
        } else {
            let retire = call.advise("retire").word("capability").word(retired.capability);
            format!("; use {retire} to remove the whole capability")
        };
        return Err(EditError::Unresolved {
            reason: format!("{} is its only one{advice}", retired.title()),
        });
    }
    Ok(positions)
}

fn select_exclusive_types(
    retired: RetiredCapability<'_>,
    definitions: &[CapabilityDefinition<'_>],
) -> CapabilitySelector {
    let named = definitions.iter().filter(|definition| *definition.name == retired.capability);
    let values = named.flat_map(|definition| definition.values.iter());
    let others = values.filter(|value| Some(value.value) != retired.value);
    let lack = others.map(|value| CapabilityRequirement {
        capability: retired.capability.to_owned(),
        value: Some(value.value.to_owned()),
        is_negated: true,
    });
    CapabilitySelector(lack.collect())
}

fn list_definitions<'s, 'a>(
    item: &'a DecodedObject<'a>,
    snapshot: &'s Snapshot<'a>,
) -> &'s [CapabilityDefinition<'a>] {
    snapshot.profile_for(item).map_or(&[], |effective| &effective.profile.machine_capabilities)
}
